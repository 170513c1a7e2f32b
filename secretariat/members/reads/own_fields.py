"""The fields that the association adds to those of its members."""

from __future__ import annotations

from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.base.fields import made_from
from secretariat.members.records import OwnField, Party
from secretariat.members.rows import OwnFieldRow
from secretariat.members.rules.extra import PROGRAM_FIELDS, ExtraField


def own_fields(session: Session) -> tuple[OwnFieldRow, ...]:
    """Every field of the association's own, in its order, with how many records hold it."""
    rows = session.scalars(select(OwnField).order_by(OwnField.position, OwnField.id)).all()
    held = [extra.keys() for extra in session.scalars(select(Party.extra).where(Party.extra != {}))] if rows else []
    return tuple(
        made_from(OwnFieldRow, row, choices=tuple(row.choices), used_count=sum(row.name in names for names in held))
        for row in rows
    )


def extras(session: Session) -> dict[int, dict[str, Any]]:
    """What records hold beside their columns, for those that hold anything."""
    return dict(session.execute(select(Party.id, Party.extra).where(Party.extra != {})).all())


def extra_fields(session: Session) -> tuple[ExtraField, ...]:
    """The fields kept beside the columns: the program's, then the association's own."""
    rows = session.scalars(select(OwnField).order_by(OwnField.position, OwnField.id))
    own = (ExtraField(name=row.name, kind=row.kind, choices=tuple(row.choices)) for row in rows)
    return (*PROGRAM_FIELDS, *own)
