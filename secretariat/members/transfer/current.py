"""What the members that a file may change hold today, by the same fields as the file's columns."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from typing import Any, NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import InstrumentedAttribute, Session

from secretariat.base import formats
from secretariat.base.i18n import _
from secretariat.members import reads
from secretariat.members.changes.insertion import ADDED_BY_HAND, PROSPECT_ADDED
from secretariat.members.records import (
    Category,
    College,
    CompetenceDomain,
    Contact,
    Headcount,
    Membership,
    Party,
    PartyAddress,
    PartyDomain,
)
from secretariat.members.rows import ContactRow
from secretariat.members.rules import (
    CHANNEL_LABELS,
    PARTY_KIND_LABELS,
    ROLE_LABELS,
    STATE_LABELS,
    Channel,
    PartyKind,
    Role,
    State,
)
from secretariat.members.rules.facts import ADDRESS_FACTS, PARTY_FACTS
from secretariat.members.rules.names import FullName
from secretariat.members.transfer.fields import BY_KEY, meaning
from secretariat.store.journal import journal_change, journal_entry, unpack

FEW = 900
"""So many members are asked for by their ids."""

PARTY_FIELDS = ("kind", *PARTY_FACTS)
MEMBERSHIP_FIELDS = tuple(each.name for each in Membership.__table__.columns if each.name in BY_KEY)


@dataclass(slots=True, kw_only=True)
class Current:
    """A member as it is: ``values`` by field key, its contacts, and its headcounts by day."""

    party_id: int
    version: int
    membership_version: int
    values: dict[str, Any]
    parent_id: int | None = None
    is_departement_manual: bool = False
    former_names: tuple[str, ...] = ()
    contacts: list[ContactRow] = field(default_factory=list)
    headcounts: dict[date, int] = field(default_factory=dict)


def current_members(session: Session, party_ids: Collection[int] | None, on: date) -> dict[int, Current]:
    """The members of these ids by id (None: all, in the order of lists), with nine statements at most."""
    if party_ids is not None and not party_ids:
        return {}
    found = {row.party_id: row for row in _parties(session, party_ids)}
    ids = list(found)
    if not ids:
        return {}
    parents = {each.parent_id for each in found.values() if each.parent_id}
    names = {row.id: row.name for row in _chosen(session, select(Party.id, Party.name), Party.id, parents)}
    for each in found.values():
        if each.parent_id:
            each.values["parent"] = names.get(each.parent_id, "")
    headcounts = select(Headcount.party_id, Headcount.counted_on, Headcount.count)
    for row in _chosen(session, headcounts, Headcount.party_id, ids):
        if row.party_id in found:
            found[row.party_id].headcounts[row.counted_on] = row.count
    for each in found.values():
        if each.headcounts:
            latest = max(each.headcounts)
            each.values["headcount"], each.values["headcount_on"] = each.headcounts[latest], latest
    tags: dict[int, list[str]] = defaultdict(list)
    query = (
        select(PartyDomain.party_id, CompetenceDomain.name)
        .join(CompetenceDomain, CompetenceDomain.id == PartyDomain.domain_id)
        .order_by(CompetenceDomain.folded_name)
    )
    for row in _chosen(session, query, PartyDomain.party_id, ids):
        tags[row.party_id].append(row.name)
    for party_id, each in found.items():
        each.values["domains"] = tuple(tags.get(party_id, ()))
    for row in _chosen(session, select(PartyAddress), PartyAddress.party_id, ids):
        address = row[0]
        if address.party_id in found:
            values = found[address.party_id].values
            values.update({f"{address.kind.value}.{name}": getattr(address, name) for name in ADDRESS_FACTS})
    _contacts(session, found, on)
    return found


class Hand(NamedTuple):
    """What people did to one field of a record, the earliest first: the values that they replaced, and by which."""

    replaced: list[Any]
    typed: list[Any]


Corrections = Mapping[int, Mapping[str, Hand]]


def corrected(session: Session) -> Corrections:
    """What people changed by hand, by record and field, as the journal keeps it: a list knows nothing of it."""
    found: dict[int, dict[str, Hand]] = defaultdict(lambda: defaultdict(lambda: Hand([], [])))
    groups: dict[str, type[Category | College]] = {"category_id": Category, "college_id": College}
    entry, change = journal_entry.c, journal_change.c
    is_typed = (entry.kind == "do") & entry.undone_by.is_(None) & ~entry.message_values.contains('"file"')
    for kind, owner in (
        (Party, Party.id),
        (Membership, Membership.party_id),
        (Headcount, Headcount.party_id),
        (Contact, Contact.person_id),
    ):
        done = ("update", "insert") if kind is Headcount else ("update",)  # a new day's count replaces the last one
        query = (
            select(owner, change.before, change.after)
            .join(journal_change, (change.table_name == kind.__tablename__) & (change.first_id == kind.id))
            .join(journal_entry, entry.id == change.entry_id)
            .where(change.operation.in_(done), is_typed)
            .order_by(entry.id)
        )
        for party_id, *images in session.execute(query).all():
            for at, image in enumerate(images):
                for name, value in (unpack(image) or {}).items():
                    if name in groups and value:
                        value = getattr(session.get(groups[name], value), "name", value)
                    found[party_id][name.removesuffix("_id")][at].append(value)
    for party_id, name, value in _typed_first(session):
        found[party_id].setdefault(name, Hand([None], [value]))
    return found


def _typed_first(session: Session) -> Iterator[tuple[int, str, Any]]:
    """The addresses, numbers and headcount of members who were made in the form, as far as no list changed it since."""
    entry, change = journal_entry.c, journal_change.c
    joined = journal_change.join(journal_entry, entry.id == change.entry_id)
    by_hand = entry.message.in_((ADDED_BY_HAND, PROSPECT_ADDED))
    made = select(change.first_id).select_from(joined).where(by_hand, entry.kind == "do")
    of_party = change.table_name == Party.__tablename__
    later = select(change.first_id, change.after).where(of_party, change.operation == "update")
    parties = made.where(of_party)
    changed = {
        (id_, name)
        for id_, after in session.execute(later.where(change.first_id.in_(parties)))
        for name in unpack(after) or ()
    }
    checked = (key for key in PARTY_FACTS if key in BY_KEY and BY_KEY[key].shape and key not in FullName._fields)
    names = [key for key in dict.fromkeys((*checked, *ADDRESS_FACTS)) if key != "country" and key in PARTY_FACTS]
    columns = select(Party.id, *(getattr(Party, name) for name in names))
    for id_, *values in session.execute(columns.where(Party.id.in_(parties))):
        told = zip(names, values, strict=True)
        yield from ((id_, name, value) for name, value in told if value and (id_, name) not in changed)
    counted = Headcount.id.in_(made.where(change.table_name == Headcount.__tablename__)) & (Headcount.version == 1)
    for id_, count in session.execute(select(Headcount.party_id, Headcount.count).where(counted)):
        yield id_, Headcount.count.key, count


def _parties(session: Session, party_ids: Collection[int] | None) -> Iterable[Current]:
    columns = [getattr(Party, name) for name in PARTY_FIELDS]
    of_membership = [getattr(Membership, name) for name in MEMBERSHIP_FIELDS]
    query: Any = (
        reads.present_memberships(
            *columns,
            *of_membership,
            Party.id.label("party_id"),
            Party.version.label("party_version"),
            Party.parent_id,
            Party.is_departement_manual,
            Membership.version.label("membership_version"),
            Category.name.label("category"),
            College.name.label("college"),
        )
        .join(Party, Party.id == Membership.party_id)
        .join(Category, Category.id == Membership.category_id)
        .join(College, College.id == Membership.college_id, isouter=True)
        .order_by(Party.sort_key, Party.id)
    )
    wanted = None if party_ids is None else set(party_ids)
    rows: Iterable[Any] = session.execute(query) if wanted is None else _chosen(session, query, Party.id, wanted)
    names, former = (*PARTY_FIELDS, *MEMBERSHIP_FIELDS), reads.former_names(session)
    for row in rows:
        if wanted is not None and row.party_id not in wanted:
            continue
        values = dict(zip(names, row, strict=False))
        values["category"], values["college"] = row.category, row.college or ""
        yield Current(
            party_id=row.party_id,
            version=row.party_version,
            membership_version=row.membership_version,
            values=values,
            parent_id=row.parent_id,
            is_departement_manual=row.is_departement_manual,
            former_names=former.get(row.party_id, ()),
        )


def _contacts(session: Session, found: dict[int, Current], on: date) -> None:
    ids = None if len(found) > FEW else list(found)
    for row in reads.contacts(session, on, organisation_ids=ids):
        if row.organisation_id in found and row.is_present(on):
            found[row.organisation_id].contacts.append(row)


def _chosen(session: Session, query: Any, column: InstrumentedAttribute[Any], ids: Collection[int]) -> Iterable[Any]:
    """The rows of these ids: asked for by name when they are few, taken from all when they are many."""
    return session.execute(query.where(column.in_(ids)) if len(ids) <= FEW else query)


def shown(key: str, value: Any) -> str:
    """A value of a field as the user reads it."""
    if value is None or value == "":
        return ""
    if isinstance(value, date):
        return formats.short_date(value)
    if isinstance(value, State):
        return _(STATE_LABELS[value])
    if isinstance(value, Channel):
        return _(CHANNEL_LABELS[value])
    if isinstance(value, PartyKind):
        return _(PARTY_KIND_LABELS[value])
    if isinstance(value, (int, Decimal)):
        return formats.number(value)
    if isinstance(value, dict):
        return formats.enumeration([f"{title} : {text}" for title, text in value.items()])
    if isinstance(value, tuple):
        return ", ".join(_(ROLE_LABELS[each]) if isinstance(each, Role) else str(each) for each in value)
    return meaning(key).write(value)
