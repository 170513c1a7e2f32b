"""Reject writes to an absorbed record, such as those of a form opened before the merge."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.id_chunks import MAX_IDS_IN_QUERY
from secretariat.db.model_base import Base
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import Party, PartyMerge

# Columns that may change as a side effect of an action on another record.
_SIDE_EFFECT_COLUMNS = frozenset(column.key for column in (Party.extra, Party.parent_id, Party.version))


def check_no_write_to_absorbed(unit: WriteUnit) -> None:
    """Raise ``UserError`` if an action changes or links a row to a record absorbed by a merge.

    Rows of meetings may still refer to it.
    """
    if unit.kind != "do" or any(change.table == PartyMerge.__tablename__ for change in unit.row_changes):
        return
    references = set(_iter_party_references(unit))
    if not references:
        return

    query = select(PartyMerge.absorbed_id, PartyMerge.kept_id)
    if len(references) <= MAX_IDS_IN_QUERY:
        query = query.where(PartyMerge.absorbed_id.in_({id_ for _table, id_ in references}))
    for absorbed_id, kept_id in unit.session.execute(query):
        from secretariat.features.merge.policies import SEALED_TABLES

        if any(id_ == absorbed_id and table not in SEALED_TABLES for table, id_ in references):
            raise UserError(
                N_("“{name}” has just been merged into “{kept}”. Try again on that record."),
                name=unit.get(Party, absorbed_id).name,
                kept=unit.get(Party, kept_id).name,
            )


def _iter_party_references(unit: WriteUnit) -> Iterator[tuple[str, int]]:
    """Yield (table, party id) for each party that the action changed or linked a row to."""
    for change in unit.row_changes:
        if change.operation not in ("insert", "update") or not change.after:
            continue

        is_party_update = change.table == Party.__tablename__ and change.operation == "update"
        if is_party_update and change.after.keys() - _SIDE_EFFECT_COLUMNS:
            yield change.table, change.first_id
        for name in _get_party_columns(change.table):
            if party_id := change.after.get(name):
                yield change.table, party_id


@cache
def _get_party_columns(table: str) -> tuple[str, ...]:
    keys = Base.metadata.tables[table].foreign_keys
    return tuple(key.parent.name for key in keys if key.column.table is Party.__table__)
