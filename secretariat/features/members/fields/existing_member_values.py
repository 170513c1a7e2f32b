"""Load the stored values of members, by field key."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable
from datetime import date
from typing import Any

from sqlalchemy import Select, select
from sqlalchemy.orm import InstrumentedAttribute, Session

from secretariat.db.id_chunks import MAX_IDS_IN_QUERY
from secretariat.features.members.fields.importable_fields import BY_KEY
from secretariat.features.members.models import (
    SIZE_MODELS,
    Category,
    College,
    CompetenceDomain,
    Membership,
    Party,
    PartyAddress,
    PartyDomain,
)
from secretariat.features.members.queries.contacts import load_contacts
from secretariat.features.members.queries.former_identities import load_former_names
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.rows import ExistingMember
from secretariat.features.members.rules.field_definitions import ADDRESS_FACTS, PARTY_FACTS

PARTY_FIELDS = ("kind", *PARTY_FACTS)
MEMBERSHIP_FIELDS = tuple(column.name for column in Membership.__table__.columns if column.name in BY_KEY)


def load_existing_members(session: Session, party_ids: Collection[int] | None, on: date) -> dict[int, ExistingMember]:
    """Load members by party id with at most nine statements. None loads all of them, in list order."""
    if party_ids is not None and not party_ids:
        return {}
    members = {row.party_id: row for row in _iter_members(session, party_ids)}
    if not members:
        return {}

    _attach_parent_names(session, members)
    _attach_sizes(session, members)
    _attach_domains(session, members)
    _attach_addresses(session, members)
    _attach_contacts(session, members, on)
    return members


def _attach_parent_names(session: Session, members: dict[int, ExistingMember]) -> None:
    parent_ids = {member.parent_id for member in members.values() if member.parent_id}
    names = {row.id: row.name for row in _execute_for_ids(session, select(Party.id, Party.name), Party.id, parent_ids)}
    for member in members.values():
        if member.parent_id:
            member.values["parent"] = names.get(member.parent_id, "")


def _attach_sizes(session: Session, members: dict[int, ExistingMember]) -> None:
    for measure, model in SIZE_MODELS.items():
        query = select(model.party_id, model.counted_on, model.count).order_by(model.counted_on)
        for party_id, counted_on, count in _execute_for_ids(session, query, model.party_id, list(members)):
            if member := members.get(party_id):
                member.sizes.setdefault(measure, {})[counted_on] = count
                member.values[measure.value] = count
                member.values[measure.date_key] = counted_on


def _attach_domains(session: Session, members: dict[int, ExistingMember]) -> None:
    query = (
        select(PartyDomain.party_id, CompetenceDomain.name)
        .join(CompetenceDomain, CompetenceDomain.id == PartyDomain.domain_id)
        .order_by(CompetenceDomain.folded_name)
    )
    domains: dict[int, list[str]] = defaultdict(list)
    for row in _execute_for_ids(session, query, PartyDomain.party_id, list(members)):
        domains[row.party_id].append(row.name)

    for party_id, member in members.items():
        member.values["domains"] = tuple(domains.get(party_id, ()))


def _attach_addresses(session: Session, members: dict[int, ExistingMember]) -> None:
    for (address,) in _execute_for_ids(session, select(PartyAddress), PartyAddress.party_id, list(members)):
        if address.party_id in members:
            values = members[address.party_id].values
            values.update({f"{address.kind.value}.{name}": getattr(address, name) for name in ADDRESS_FACTS})


def _iter_members(session: Session, party_ids: Collection[int] | None) -> Iterable[ExistingMember]:
    columns = [getattr(Party, name) for name in PARTY_FIELDS]
    membership_columns = [getattr(Membership, name) for name in MEMBERSHIP_FIELDS]
    query = (
        select_current_memberships(
            *columns,
            *membership_columns,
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
    rows: Iterable[Any]
    if wanted is None:
        rows = session.execute(query)
    else:
        rows = _execute_for_ids(session, query, Party.id, wanted)

    names = (*PARTY_FIELDS, *MEMBERSHIP_FIELDS)
    former_names = load_former_names(session)
    for row in rows:
        if wanted is not None and row.party_id not in wanted:
            continue
        values = dict(zip(names, row, strict=False))  # these are the first columns of the row
        values["category"] = row.category
        values["college"] = row.college or ""
        yield ExistingMember(
            party_id=row.party_id,
            version=row.party_version,
            membership_version=row.membership_version,
            values=values,
            parent_id=row.parent_id,
            is_departement_manual=row.is_departement_manual,
            former_names=former_names.get(row.party_id, ()),
        )


def _attach_contacts(session: Session, members: dict[int, ExistingMember], on: date) -> None:
    ids = None if len(members) > MAX_IDS_IN_QUERY else list(members)
    for row in load_contacts(session, on, organisation_ids=ids):
        if row.organisation_id in members and row.is_present(on):
            members[row.organisation_id].contacts.append(row)


def _execute_for_ids(
    session: Session, query: Select[*tuple[Any, ...]], column: InstrumentedAttribute[int], ids: Collection[int]
) -> Iterable[Any]:
    """Run a query filtered by ``ids`` if they are few, else unfiltered; the caller then skips extra rows."""
    return session.execute(query.where(column.in_(ids)) if len(ids) <= MAX_IDS_IN_QUERY else query)
