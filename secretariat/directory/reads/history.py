"""The history of one member as sentences: every change of its record, field by field, before and after."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from functools import cache
from typing import Any

from sqlalchemy import and_, or_, select
from sqlalchemy.orm import Session

from secretariat.base.formats import NOTHING, short_date
from secretariat.base.i18n import N_, _
from secretariat.directory.rows import HistoryLine
from secretariat.members.records import (
    CompetenceDomain,
    Consent,
    Contact,
    Headcount,
    Membership,
    Party,
    PartyAddress,
    PartyDomain,
    PartyMerge,
)
from secretariat.members.rules import AddressKind
from secretariat.members.rules.extra import extra_text, extra_title
from secretariat.members.rules.facts import ADDRESS_FACTS
from secretariat.members.transfer.current import shown
from secretariat.members.transfer.fields import BY_KEY, KEPT_AS_EXTRA
from secretariat.store.journal import journal_change, journal_entry, unpack
from secretariat.store.types import Word

_HISTORY = 200
_MERGES, _MAKING = PartyMerge.__tablename__, ("insert", "block")
_HIDDEN_VALUES = frozenset({"iban", "notes"})
_COLUMNS = {column.name: column for kind in (Membership, Party) for column in kind.__table__.columns}
_OWNED = {kind.__tablename__: kind for kind in (PartyAddress, PartyDomain, Headcount)}
_ADDRESS_TITLES = {AddressKind.POSTAL: N_("Postal address"), AddressKind.BILLING: N_("Billing address")}


def history_of(session: Session, party_id: int) -> tuple[HistoryLine, ...]:
    """What was changed in the record of a member and in its parts, latest first; what was undone is left out."""
    entry, change = journal_entry.c, journal_change.c
    touching = [and_(change.table_name == Party.__tablename__, change.first_id <= party_id, change.last_id >= party_id)]
    owned = (
        (Membership, Membership.party_id),
        (Headcount, Headcount.party_id),
        (PartyAddress, PartyAddress.party_id),
        (PartyDomain, PartyDomain.party_id),
        (Consent, Consent.party_id),
        (Contact, Contact.organisation_id),
    )
    for kind, owner in owned:
        ids = select(kind.id).where(owner == party_id)
        name = kind.__tablename__
        touching.append(and_(change.table_name == name, change.first_id == change.last_id, change.first_id.in_(ids)))
    lately = (
        select(change.entry_id)
        .join(journal_entry, entry.id == change.entry_id)
        .where(or_(*touching), entry.kind == "do", entry.undone_by.is_(None), entry.message != "")
        .group_by(change.entry_id)
        .order_by(change.entry_id.desc())
        .limit(_HISTORY)
    )
    entry_ids = list(session.scalars(lately))
    if not entry_ids:
        return ()
    makers = select(change.entry_id, change.table_name, change.first_id, change.operation).order_by(change.id)
    makers = makers.where(or_(touching[0], change.table_name == _MERGES), change.entry_id.in_(entry_ids))
    written = session.execute(makers.where(change.operation.in_((*_MAKING, "delete")))).all()
    made = [(id_, table) for id_, table, _row, how in written if how in _MAKING]
    merges = {id_ for id_, table in made if table == _MERGES}
    made_by = min((id_ for id_, table in made if table != _MERGES), default=None)
    details = _details(session, entry_ids, party_id, merges)
    for id_ in _separated(written):  # the two acts are told by their names: nothing is left of their writes
        details.pop(id_, None)
        merges.discard(id_)
    query = select(journal_entry).where(entry.id.in_(entry_ids)).order_by(entry.id.desc())
    return tuple(
        HistoryLine(
            entry_id=row.id,
            at=row.at,
            actor=row.actor,
            label=_(row.message, **json.loads(row.message_values)),
            details=tuple(details.get(row.id, ())),
            is_creation=row.id == made_by,
            is_merge=row.id in merges,
        )
        for row in session.execute(query)
    )


def _separated(written: Sequence[Any]) -> Iterator[int]:
    """Of these changes in their order, the actions that separated two records and the merges that they took back."""
    made: dict[int, int] = {}
    for id_, table, row_id, how in written:
        if table == _MERGES and how in _MAKING:
            made[row_id] = id_
        elif table == _MERGES:
            yield from (id_, made.get(row_id, id_))


def changes_of(session: Session, entry_ids: list[int]) -> dict[int, list[str]]:
    """What these actions changed in the records of members and persons, field by field."""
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
    names = _Names(session, 0)
    found: dict[int, list[str]] = {}
    for id_, before, after in session.execute(query).all():
        found.setdefault(id_, []).extend(names.fields(unpack(before) or {}, unpack(after) or {}))
    return found


def _details(session: Session, entry_ids: list[int], party_id: int, merges: set[int]) -> dict[int, list[str]]:
    """Rows that only went from one record to another, as ``merges`` make them, changed nothing that has a name."""
    change = journal_change.c
    mine = select(Membership.id).where(Membership.party_id == party_id)
    query = (
        select(change.entry_id, change.table_name, change.first_id, change.before, change.after)
        .where(
            change.entry_id.in_(entry_ids),
            or_(
                and_(
                    change.operation == "update",
                    or_(
                        and_(change.table_name == Party.__tablename__, change.first_id == party_id),
                        and_(change.table_name == Membership.__tablename__, change.first_id.in_(mine)),
                    ),
                ),
                and_(change.operation != "block", change.table_name.in_([*_OWNED])),
            ),
        )
        .order_by(change.id)
    )
    names = _Names(session, party_id)
    details: dict[int, list[str]] = {}
    for entry_id, table, row_id, before, after in session.execute(query).all():
        old, new = unpack(before) or {}, unpack(after) or {}
        if table in _OWNED and (entry_id in merges or (old and new and "party_id" in new)):
            continue
        lines = names.owned(_OWNED[table], row_id, old, new) if table in _OWNED else names.fields(old, new)
        for line in lines:
            details.setdefault(entry_id, []).append(line)
    return details


class _Names:
    """Changes as they are said: ids by their names, words by their labels, dates in French."""

    def __init__(self, session: Session, party_id: int) -> None:
        self._party_id = party_id
        self._name_in = cache(lambda table, id_: session.scalar(select(table.c.name).where(table.c.id == id_)))
        domains = select(CompetenceDomain.id, CompetenceDomain.name)
        self._domains = {row.id: row.name for row in session.execute(domains)}
        addresses = select(PartyAddress.id, PartyAddress.kind).where(PartyAddress.party_id == party_id)
        self._addresses: dict[int, AddressKind] = {row.id: row.kind for row in session.execute(addresses)}
        counted = select(Headcount.id).where(Headcount.party_id == party_id)
        self._owned = {Headcount: set(session.scalars(counted)), PartyAddress: self._addresses, PartyDomain: ()}

    def fields(self, old: Mapping[str, Any], new: Mapping[str, Any]) -> Iterator[str]:
        """What changed in the record itself; what the program computes from it (sort key, version) has no title."""
        for name, value in new.items():
            if name == KEPT_AS_EXTRA:
                before, after = old.get(name) or {}, value or {}
                for title in [*after, *(each for each in before if each not in after)]:
                    if before.get(title) != after.get(title):
                        yield _line(extra_title(title), extra_text(before.get(title)), extra_text(after.get(title)))
                continue
            field = BY_KEY.get(name.removesuffix("_id"))
            if field is None:
                continue
            if name in _HIDDEN_VALUES:
                yield _("{field} changed", field=field.label)
            else:
                yield _line(field.label, self._value(name, old.get(name)), self._value(name, value))

    def owned(self, kind: Any, row_id: int, old: Mapping[str, Any], new: Mapping[str, Any]) -> Iterator[str]:
        """What changed in a row that belongs to the record: another address, a domain, a headcount."""
        owner = (new or old).get("party_id")
        if owner != self._party_id and (owner is not None or row_id not in self._owned[kind]):
            return
        if kind is PartyDomain:
            before, after = (self._domains.get(each.get("domain_id", 0), NOTHING) for each in (old, new))
            yield _line(BY_KEY["domains"].label, before, after)
        elif kind is Headcount:
            yield _line(BY_KEY["headcount"].label, _shown("", old.get("count")), _shown("", new.get("count")))
        else:
            title = _ADDRESS_TITLES[AddressKind((new or old).get("kind") or self._addresses[row_id])]
            before, after = (
                ", ".join(str(each[part]) for part in ADDRESS_FACTS if each.get(part)) for each in (old, new)
            )
            yield _line(_(title), before or NOTHING, after or NOTHING)

    def _value(self, name: str, value: Any) -> str:
        column = _COLUMNS[name]
        if value and isinstance(column.type, Word):
            return shown(name, column.type.words(value))
        for key in column.foreign_keys:
            value = self._name_in(key.column.table, value) or value
        return _shown(name, value)


def _line(title: str, before: str, after: str) -> str:
    return _("{field}: {before} → {after}", field=title, before=before, after=after)


def _shown(name: str, value: Any) -> str:
    if value is None or value == "":
        return NOTHING
    return short_date(date.fromisoformat(value)) if name.endswith("_on") else str(value)
