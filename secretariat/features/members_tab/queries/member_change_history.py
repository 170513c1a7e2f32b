"""Describe the changes to a member's record, field by field, with old and new values."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from sqlalchemy import ColumnElement, and_, or_, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.db.change_journal import (
    journal_change,
    journal_entry,
    unpack_row_values,
)
from secretariat.features.members.models import (
    Consent,
    Contact,
    Headcount,
    MemberActivity,
    MemberDiscount,
    Membership,
    Party,
    PartyAddress,
    PartyDomain,
    PartyMerge,
    Turnover,
)
from secretariat.features.members.rules.members import State
from secretariat.features.members_tab.queries.change_formatter import MemberChangeFormatter
from secretariat.features.members_tab.rows import MemberHistoryEntry

_MAX_ENTRIES = 200
_MERGE_TABLE = PartyMerge.__tablename__
_INSERT_OPERATIONS = ("insert", "block")
_CHILD_MODELS = {
    kind.__tablename__: kind
    for kind in (PartyAddress, PartyDomain, Headcount, Turnover, MemberActivity, MemberDiscount)
}


class _RowChange(NamedTuple):
    entry_id: int
    table_name: str
    row_id: int
    operation: str


def load_member_history(session: Session, party_id: int) -> tuple[MemberHistoryEntry, ...]:
    """Load the latest changes to a member and its child rows, newest first, leaving out undone ones."""
    entry_ids = _load_recent_entry_ids(session, party_id)
    if not entry_ids:
        return ()

    changes = _load_insertions_or_deletions(session, entry_ids, party_id)
    inserts = [change for change in changes if change.operation in _INSERT_OPERATIONS]
    merge_entry_ids = {change.entry_id for change in inserts if change.table_name == _MERGE_TABLE}
    creation_entry_id = min((change.entry_id for change in inserts if change.table_name != _MERGE_TABLE), default=None)
    details = _describe_entries(session, entry_ids, party_id, merge_entry_ids)

    # A merge and its separation cancel out, so show only their labels.
    for entry_id in _iter_reverted_merge_entries(changes):
        details.pop(entry_id, None)
        merge_entry_ids.discard(entry_id)

    entry = journal_entry.c
    query = select(journal_entry).where(entry.id.in_(entry_ids)).order_by(entry.id.desc())
    return tuple(
        MemberHistoryEntry(
            entry_id=row.id,
            at=row.at,
            actor=row.actor,
            label=_(row.message, **json.loads(row.message_values)),
            details=tuple(details.get(row.id, ())),
            is_creation=row.id == creation_entry_id,
            is_merge=row.id in merge_entry_ids,
        )
        for row in session.execute(query)
    )


def _is_party_change(party_id: int) -> ColumnElement[bool]:
    """Build the condition that a journal change covers the party's own row."""
    change = journal_change.c
    return and_(change.table_name == Party.__tablename__, change.first_id <= party_id, change.last_id >= party_id)


def _load_recent_entry_ids(session: Session, party_id: int) -> list[int]:
    """Load the ids of the latest journal entries that changed the party or a row that belongs to it."""
    entry = journal_entry.c
    change = journal_change.c
    owner_columns = (
        (Membership, Membership.party_id),
        (Headcount, Headcount.party_id),
        (Turnover, Turnover.party_id),
        (PartyAddress, PartyAddress.party_id),
        (PartyDomain, PartyDomain.party_id),
        (Consent, Consent.party_id),
        (Contact, Contact.organisation_id),
    )

    conditions = [_is_party_change(party_id)]
    for model, owner_column in owner_columns:
        ids = select(model.id).where(owner_column == party_id)
        name = model.__tablename__
        conditions.append(and_(change.table_name == name, change.first_id == change.last_id, change.first_id.in_(ids)))

    query = (
        select(change.entry_id)
        .join(journal_entry, entry.id == change.entry_id)
        .where(or_(*conditions), entry.kind == "do", entry.undone_by.is_(None), entry.message != "")
        .group_by(change.entry_id)
        .order_by(change.entry_id.desc())
        .limit(_MAX_ENTRIES)
    )
    return list(session.scalars(query))


def _load_insertions_or_deletions(session: Session, entry_ids: list[int], party_id: int) -> list[_RowChange]:
    """Load in order the changes of these entries that insert or delete the party or a merge."""
    change = journal_change.c
    query = (
        select(change.entry_id, change.table_name, change.first_id, change.operation)
        .where(
            or_(_is_party_change(party_id), change.table_name == _MERGE_TABLE),
            change.entry_id.in_(entry_ids),
            change.operation.in_((*_INSERT_OPERATIONS, "delete")),
        )
        .order_by(change.id)
    )
    return [_RowChange(*row) for row in session.execute(query)]


def _iter_reverted_merge_entries(changes: Sequence[_RowChange]) -> Iterator[int]:
    """Yield the entry ids of separations and of the merges that they reverted. ``changes`` must be in order."""
    entry_by_merge: dict[int, int] = {}
    for change in changes:
        if change.table_name != _MERGE_TABLE:
            continue
        if change.operation in _INSERT_OPERATIONS:
            entry_by_merge[change.row_id] = change.entry_id
        else:
            yield change.entry_id
            yield entry_by_merge.get(change.row_id, change.entry_id)


def describe_party_changes(session: Session, entry_ids: list[int]) -> dict[int, list[str]]:
    """Return, by journal entry id, one text for each party or membership field that the entry changed."""
    change = journal_change.c
    query = (
        select(change.entry_id, change.before, change.after)
        .where(
            change.entry_id.in_(entry_ids),
            change.operation == "update",
            change.table_name.in_((Party.__tablename__, Membership.__tablename__)),
        )
        .order_by(change.id)
    )

    merges_query = select(change.entry_id).where(change.entry_id.in_(entry_ids), change.table_name == _MERGE_TABLE)
    merges = set(session.scalars(merges_query))

    formatter = MemberChangeFormatter(session, party_id=None)
    descriptions: dict[int, list[str]] = {}
    for id_, before, after in session.execute(query).all():
        old = unpack_row_values(before) or {}
        new = unpack_row_values(after) or {}
        if id_ in merges and State.DISSOLVED in (old.get("state"), new.get("state")):
            continue  # a merge ends the duplicate's membership with this state, but nobody has left
        descriptions.setdefault(id_, []).extend(formatter.describe_fields(old, new))
    return descriptions


def _describe_entries(session: Session, entry_ids: list[int], party_id: int, merges: set[int]) -> dict[int, list[str]]:
    """Describe each entry's changes to one party, skipping child rows that a merge only moved."""
    change = journal_change.c
    membership_ids = select(Membership.id).where(Membership.party_id == party_id)
    is_party_row = and_(change.table_name == Party.__tablename__, change.first_id == party_id)
    is_membership_row = and_(change.table_name == Membership.__tablename__, change.first_id.in_(membership_ids))
    changes_fields = and_(change.operation == "update", or_(is_party_row, is_membership_row))
    changes_child_row = and_(change.operation != "block", change.table_name.in_([*_CHILD_MODELS]))
    query = (
        select(change.entry_id, change.table_name, change.first_id, change.before, change.after)
        .where(change.entry_id.in_(entry_ids), or_(changes_fields, changes_child_row))
        .order_by(change.id)
    )

    formatter = MemberChangeFormatter(session, party_id)
    details: dict[int, list[str]] = {}
    for entry_id, table, row_id, before, after in session.execute(query).all():
        old = unpack_row_values(before) or {}
        new = unpack_row_values(after) or {}
        if table in _CHILD_MODELS:
            changes_owner = bool(old) and "party_id" in new
            if entry_id in merges or changes_owner:
                continue
            lines = formatter.describe_child_row(_CHILD_MODELS[table], row_id, old, new)
        else:
            lines = formatter.describe_fields(old, new)
        for line in lines:
            details.setdefault(entry_id, []).append(line)
    return details
