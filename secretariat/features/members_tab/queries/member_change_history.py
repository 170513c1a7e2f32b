"""Describe the changes to a member's record, field by field, with old and new values."""

from __future__ import annotations

import json
from collections.abc import Container, Iterator, Mapping, Sequence
from datetime import date
from functools import cache
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, and_, or_, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import NOTHING, format_short_date
from secretariat.db.change_journal import (
    HISTORY_COLUMNS,
    from_journal_value,
    journal_change,
    journal_entry,
    unpack_row_values,
)
from secretariat.db.column_types import EnumType
from secretariat.features.association.queries import load_currency, load_member_kind, load_year_starting_in
from secretariat.features.members.fields.importable_fields import BY_KEY, KEPT_AS_EXTRA
from secretariat.features.members.fields.value_text import format_field_value
from secretariat.features.members.models import (
    Activity,
    CompetenceDomain,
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
)
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.extra_fields import format_extra_value, get_extra_title
from secretariat.features.members.rules.field_definitions import ADDRESS_FACTS
from secretariat.features.members.rules.members import AddressKind, State, get_category_title
from secretariat.features.members.text import format_discount
from secretariat.features.members_tab.rows import MemberHistoryEntry

_MAX_ENTRIES = 200
_MERGE_TABLE = PartyMerge.__tablename__
_INSERT_OPERATIONS = ("insert", "block")
_HIDDEN_VALUES = frozenset({"iban", "notes"})
_COLUMNS = {column.name: column for kind in (Membership, Party) for column in kind.__table__.columns}
_CHILD_MODELS = {
    kind.__tablename__: kind for kind in (PartyAddress, PartyDomain, Headcount, MemberActivity, MemberDiscount)
}
_ADDRESS_TITLES = {AddressKind.POSTAL: N_("Postal address"), AddressKind.BILLING: N_("Billing address")}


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
    query = select(*HISTORY_COLUMNS).where(entry.id.in_(entry_ids)).order_by(entry.id.desc())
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

    formatter = _ChangeFormatter(session, party_id=0)  # only child rows need a party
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

    formatter = _ChangeFormatter(session, party_id)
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


class _ChangeFormatter:
    """Format changes for display: ids as names, enum values as labels, dates in French format."""

    def __init__(self, session: Session, party_id: int) -> None:
        self._party_id = party_id
        self._category_title = cache(lambda: get_category_title(load_member_kind(session)))
        self._name_in = cache(lambda table, id_: session.scalar(select(table.c.name).where(table.c.id == id_)))
        self._currency = cache(lambda: load_currency(session))
        self._season = cache(lambda year: load_year_starting_in(session, year))

        domains = select(CompetenceDomain.id, CompetenceDomain.name)
        self._domains = {row.id: row.name for row in session.execute(domains)}
        addresses = select(PartyAddress.id, PartyAddress.kind).where(PartyAddress.party_id == party_id)
        self._addresses: dict[int, AddressKind] = {row.id: row.kind for row in session.execute(addresses)}
        counted = select(Headcount).where(Headcount.party_id == party_id).order_by(Headcount.counted_on.desc())
        self._headcounts = session.scalars(counted).all()
        self._child_ids: dict[type, Container[int]] = {
            Headcount: {headcount.id for headcount in self._headcounts},
            PartyAddress: self._addresses,
        }

    def describe_fields(self, old: Mapping[str, Any], new: Mapping[str, Any]) -> Iterator[str]:
        """Yield a text for each changed field. Computed columns (sort key, version) have no label and are skipped."""
        for name, value in new.items():
            if name == KEPT_AS_EXTRA:
                yield from _describe_custom_fields(old.get(name) or {}, value or {})
                continue

            field = BY_KEY.get(name.removesuffix("_id"))
            if field is None:
                continue
            if name in _HIDDEN_VALUES:
                yield _("{field} changed", field=field.label)
            else:
                yield _format_change(
                    self._category_title() if name == "category_id" else field.label,
                    self._format_column_value(name, old.get(name)),
                    self._format_column_value(name, value),
                )

    def describe_child_row(
        self, kind: Any, row_id: int, old: Mapping[str, Any], new: Mapping[str, Any]
    ) -> Iterator[str]:
        """Yield the text for a change to one of the party's addresses, domains, activities, discounts or headcounts."""
        values = new or old
        if not self._belongs_to_party(kind, row_id, values):
            return

        if kind is PartyDomain:
            yield _format_change(BY_KEY["domains"].label, self._get_domain_name(old), self._get_domain_name(new))
        elif kind is MemberActivity:
            name = self._name_in(Activity.__table__, values["activity_id"]) or NOTHING
            yield _("{name}: {value}", name=_("Activity added") if new else _("Activity removed"), value=name)
        elif kind is MemberDiscount:
            title = _("Discount added") if new else _("Discount removed")
            yield _("{name}: {value}", name=title, value=self._format_discount(values))
        elif kind is Headcount:
            former_count = old.get("count") if old else self._find_former_headcount(row_id, new["counted_on"])
            yield _format_change(
                BY_KEY["headcount"].label, _format_value("", former_count), _format_value("", new.get("count"))
            )
        else:
            title = _ADDRESS_TITLES[AddressKind(values.get("kind") or self._addresses[row_id])]
            yield _format_change(_(title), _format_address(old), _format_address(new))

    def _belongs_to_party(self, kind: Any, row_id: int, values: Mapping[str, Any]) -> bool:
        """Return whether a child row is the party's. A change that does not name the owner is judged by its row."""
        owner_id = values.get("party_id")
        if owner_id is None:
            return row_id in self._child_ids.get(kind, ())
        return bool(owner_id == self._party_id)

    def _get_domain_name(self, values: Mapping[str, Any]) -> str:
        name: str = self._domains.get(values.get("domain_id", 0), NOTHING)
        return name

    def _find_former_headcount(self, row_id: int, counted_on: str) -> int | None:
        """Return the count that a new row follows, among those entered before it; each date has its own row."""
        for headcount in self._headcounts:
            if headcount.id < row_id and headcount.counted_on < date.fromisoformat(counted_on):
                return headcount.count
        return None

    def _format_discount(self, values: Mapping[str, Any]) -> str:
        amount = from_journal_value(MemberDiscount.__table__.c.amount, values["amount"])
        discount = Discount(percent=values["percent"], amount=amount, reason=values["reason"], year=values["year"])
        return format_discount(discount, self._currency(), self._season(discount.year) if discount.year else None)

    def _format_column_value(self, name: str, value: Any) -> str:
        column = _COLUMNS[name]
        if value and isinstance(column.type, EnumType):
            return format_field_value(name, column.type.enum_class(value))
        for key in column.foreign_keys:
            value = self._name_in(key.column.table, value) or value
        return _format_value(name, value)


def _describe_custom_fields(before: Mapping[str, Any], after: Mapping[str, Any]) -> Iterator[str]:
    removed_names = [name for name in before if name not in after]
    for name in (*after, *removed_names):
        if before.get(name) != after.get(name):
            yield _format_change(
                get_extra_title(name), format_extra_value(before.get(name)), format_extra_value(after.get(name))
            )


def _format_address(values: Mapping[str, Any]) -> str:
    return ", ".join(str(values[part]) for part in ADDRESS_FACTS if values.get(part)) or NOTHING


def _format_change(title: str, before: str, after: str) -> str:
    return _("{field}: {before} → {after}", field=title, before=before, after=after)


def _format_value(name: str, value: Any) -> str:
    if value is None or value == "":
        return NOTHING
    return format_short_date(date.fromisoformat(value)) if name.endswith("_on") else str(value)
