"""Query the custom fields that the association adds to member records."""

from __future__ import annotations

from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.features.members.models import CustomField, Party
from secretariat.features.members.rows import CustomFieldRow
from secretariat.features.members.rules.extra_fields import PROGRAM_FIELDS, ExtraField


def load_custom_fields(session: Session) -> tuple[CustomFieldRow, ...]:
    """Load all custom fields in display order, each with the number of records that use it."""
    rows = session.scalars(select(CustomField).order_by(CustomField.position, CustomField.id)).all()
    used_names = (
        [extra.keys() for extra in session.scalars(select(Party.extra).where(Party.extra != {}))] if rows else []
    )
    return tuple(
        copy_fields(
            CustomFieldRow, row, choices=tuple(row.choices), used_count=sum(row.name in names for names in used_names)
        )
        for row in rows
    )


def load_extra_values(session: Session) -> dict[int, dict[str, Any]]:
    """Load the non-empty ``Party.extra`` dicts by party id."""
    return dict(session.execute(select(Party.id, Party.extra).where(Party.extra != {})).all())


def load_extra_fields(session: Session) -> tuple[ExtraField, ...]:
    """Load the definitions of the fields stored in ``Party.extra``: built-in ones, then custom ones."""
    rows = session.scalars(select(CustomField).order_by(CustomField.position, CustomField.id))
    custom = (ExtraField(name=row.name, kind=row.kind, choices=tuple(row.choices)) for row in rows)
    return (*PROGRAM_FIELDS, *custom)
