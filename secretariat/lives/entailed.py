"""An absorbed record takes nothing more: a form that was open before the merge would write where nobody looks."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache

from sqlalchemy import select

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.members.records import Party, PartyMerge
from secretariat.store.base import Base
from secretariat.store.units import WriteUnit

# What follows from an action on another record.
_IN_PASSING = frozenset(each.key for each in (Party.extra, Party.parent_id, Party.version))
_FEW = 500
"""Beyond so many links, as in an import, reading every merge is shorter than naming them."""


def refuse_absorbed(unit: WriteUnit) -> None:
    """Raise ``Refusal`` where an action changes an absorbed record, or gives it a row; its meetings still name it."""
    if unit.kind != "do" or any(each.table == PartyMerge.__tablename__ for each in unit.images):
        return
    if not (named := set(_named(unit))):
        return
    query = select(PartyMerge.absorbed_id, PartyMerge.kept_id)
    if len(named) <= _FEW:
        query = query.where(PartyMerge.absorbed_id.in_({id_ for _table, id_ in named}))
    for absorbed_id, kept_id in unit.session.execute(query):
        from secretariat.lives.reads.fates import SEALED

        if any(id_ == absorbed_id and table not in SEALED for table, id_ in named):
            raise Refusal(
                N_("The record “{name}” was merged with “{kept}” meanwhile: do this on that one."),
                name=unit.get(Party, absorbed_id).name,
                kept=unit.get(Party, kept_id).name,
            )


def _named(unit: WriteUnit) -> Iterator[tuple[str, int]]:
    """The parties that an action changed or linked a row to, each with the table of that row."""
    for image in (each for each in unit.images if each.operation in ("insert", "update") and each.after):
        if image.table == Party.__tablename__ and image.operation == "update" and image.after.keys() - _IN_PASSING:
            yield image.table, image.first_id
        yield from ((image.table, id_) for name in _links(image.table) if (id_ := image.after.get(name)))


@cache
def _links(table: str) -> tuple[str, ...]:
    keys = Base.metadata.tables[table].foreign_keys
    return tuple(key.parent.name for key in keys if key.column.table is Party.__table__)
