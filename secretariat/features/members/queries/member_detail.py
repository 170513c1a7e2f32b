"""Load the full record of one member."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import fields
from datetime import date
from typing import Any, TypeVar

from sqlalchemy import SQLColumnExpression, select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_
from secretariat.db.statement_cache import alias
from secretariat.features.members.models import (
    Category,
    College,
    CompetenceDomain,
    Consent,
    DatedSize,
    Headcount,
    Membership,
    MembershipState,
    Party,
    PartyAddress,
    PartyDomain,
    Turnover,
)
from secretariat.features.members.queries.contacts import load_contacts
from secretariat.features.members.queries.dues_options import (
    load_current_discounts,
    load_taken_activities,
)
from secretariat.features.members.queries.former_identities import load_former_names
from secretariat.features.members.queries.households import load_guardian, load_housemates, load_wards
from secretariat.features.members.rows import (
    AddressRow,
    ConsentRow,
    MemberDetail,
    MemberHeadcountRow,
    MembershipRow,
    StateRow,
)
from secretariat.features.members.rules.age import is_adult
from secretariat.features.members.rules.members import PartyKind

_ChildRow = TypeVar("_ChildRow", AddressRow, MemberHeadcountRow, ConsentRow)


def load_member_detail(session: Session, party_id: int, on: date) -> MemberDetail:
    """Load a member's full record, with contact roles as of a date. Raises ``NotFoundError`` if it is gone."""
    parent = alias(Party, "parent")
    row = session.execute(
        select(Party, parent.name).join(parent, parent.id == Party.parent_id, isouter=True).where(Party.id == party_id)
    ).first()
    if row is None:
        raise NotFoundError(N_("This record no longer exists: it was deleted elsewhere."))

    party, parent_name = row
    values = {field.name: getattr(party, field.name) for field in fields(MemberDetail) if hasattr(party, field.name)}
    domain_names = (
        select(CompetenceDomain.name)
        .join(PartyDomain, PartyDomain.domain_id == CompetenceDomain.id)
        .where(PartyDomain.party_id == party_id)
        .order_by(CompetenceDomain.folded_name)
    )
    is_person = party.kind is PartyKind.PERSON
    activities = load_taken_activities(session, party_id).get(party_id, {})

    return MemberDetail(
        **values,
        parent=parent_name or "",
        memberships=load_memberships(session, party_id),
        contacts=load_contacts(session, on, organisation_ids=[party_id]),
        represents=load_contacts(session, on, person_ids=[party_id]),
        addresses=_load_child_rows(session, PartyAddress, AddressRow, party_id, PartyAddress.kind),
        headcounts=_load_child_rows(session, Headcount, MemberHeadcountRow, party_id, Headcount.counted_on.desc()),
        turnovers=_load_child_rows(session, Turnover, MemberHeadcountRow, party_id, Turnover.counted_on.desc()),
        domains=tuple(session.scalars(domain_names)),
        former_names=load_former_names(session, party_id).get(party_id, ()),
        consents=_load_child_rows(session, Consent, ConsentRow, party_id, Consent.given_on.desc()),
        household=load_housemates(session, party_id, on) if is_person else (),
        guardian=load_guardian(session, party_id, on) if is_person and not is_adult(party.born_on, on) else None,
        wards=load_wards(session, party_id, on) if is_person else (),
        activity_ids=tuple(activities),
        activities=tuple(activities.values()),
        discount=load_current_discounts(session, on, party_id).get(party_id),
    )


def load_memberships(session: Session, party_id: int) -> tuple[MembershipRow, ...]:
    """Load a party's membership periods with their state history, latest first."""
    history = (
        select(MembershipState)
        .join(Membership, Membership.id == MembershipState.membership_id)
        .where(Membership.party_id == party_id)
        .order_by(MembershipState.since.desc(), MembershipState.id.desc())
    )
    states: dict[int, list[StateRow]] = defaultdict(list)
    for row in session.scalars(history):
        states[row.membership_id].append(copy_fields(StateRow, row))

    query = (
        select(Membership, Category.name, College.name)
        .join(Category, Category.id == Membership.category_id)
        .join(College, College.id == Membership.college_id, isouter=True)
        .where(Membership.party_id == party_id)
        .order_by(Membership.id.desc())
    )
    return tuple(
        copy_fields(MembershipRow, row, category=category, college=college or "", states=tuple(states[row.id]))
        for row, category, college in session.execute(query)
    )


def _load_child_rows(
    session: Session,
    model: type[PartyAddress | DatedSize | Consent],
    row_class: type[_ChildRow],
    party_id: int,
    order: SQLColumnExpression[Any],
) -> tuple[_ChildRow, ...]:
    query = select(model).where(model.party_id == party_id).order_by(order)
    names = [field.name for field in fields(row_class)]
    return tuple(row_class(**{name: getattr(row, name) for name in names}) for row in session.scalars(query))
