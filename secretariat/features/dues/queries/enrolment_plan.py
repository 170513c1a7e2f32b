"""Compute what enrolling members would cost, without writing: for a call, a renewal or a payment."""

from collections.abc import Collection, Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.field_copying import copy_fields
from secretariat.features.association.queries import load_currency
from secretariat.features.dues.models import Due, Enrolment
from secretariat.features.dues.queries.due_states import DueState, load_due_states
from secretariat.features.dues.queries.enrolments import (
    is_not_enrolled,
    load_enrollees,
    load_later_joiner_ids,
    load_members,
)
from secretariat.features.dues.queries.family_reductions import Companions, FamilyPlanner
from secretariat.features.dues.queries.joining_dates import may_have_joined_earlier
from secretariat.features.dues.queries.rates import load_activity_prices
from secretariat.features.dues.queries.renewal_choices import load_renewal_choices
from secretariat.features.dues.queries.season_prices import SeasonPrices, load_season_terms
from secretariat.features.dues.rows.campaigns import UncallableMember
from secretariat.features.dues.rows.enrolment_plans import EnrolmentPlan, PlannedDue, SeasonTerms
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.pricing import Enrollee, put_holder_first
from secretariat.features.dues.rules.settlement import DuesOrigin
from secretariat.features.dues.rules.shares import build_shares, list_priced_amounts
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import HouseholdMember, Membership, Party
from secretariat.features.members.queries.dues_options import load_class_names
from secretariat.features.members.queries.season_members import (
    MAX_FILTERED_PARTIES,
    load_season_members,
    narrow_to_parties,
)
from secretariat.features.members.rules.members import State


def plan_enrolments(
    session: Session,
    terms: SeasonTerms,
    party_ids: Collection[int] | None = None,
    *,
    with_household: bool = True,
    with_cancelled: bool = False,
    edits: Mapping[int, EnrolmentEdit] | None = None,
    companions: Companions = Companions.CHOSEN,
) -> EnrolmentPlan:
    """Plan the enrolment of the active members who have none for a season, from their records.

    Args:
        party_ids: The members to enrol; all by default.
        with_household: Also enrol those who share a household rate with them.
        with_cancelled: Also ask again for dues that were cancelled.
        edits: By party id, what they take otherwise than their renewal proposes.
        companions: Who is taken to enrol with each of them, for the family discount.
    """
    wanted_ids = None if party_ids is None else set(party_ids)
    members = _load_members_to_enrol(session, terms, wanted_ids, with_cancelled=with_cancelled)
    if not with_household and wanted_ids is not None:
        members = [member for member in members if member.party_id in wanted_ids]
    if not members:
        return EnrolmentPlan(currency=load_currency(session).code)

    prices = SeasonPrices(session, terms)
    groups = group_by_due(session, prices, members, edits)
    chosen = {
        key: group
        for key, group in groups.items()
        if wanted_ids is None or not wanted_ids.isdisjoint(member.party_id for member in group)
    }
    families = FamilyPlanner(session, prices, members)
    reduced = families.add_reductions(groups if companions is Companions.FAMILY else chosen, companions)
    household_dues = _load_household_dues(session, prices, [group[0] for group in chosen.values()])

    planned: list[PlannedDue] = []
    left_out: list[UncallableMember] = []
    unpriced: list[Enrollee] = []
    by_price: dict[tuple[int, Decimal], PlannedDue] = {}
    for key in chosen:
        group = reduced[key]
        try:
            if key in household_dues:
                planned.append(_plan_joining(prices, household_dues[key], group))
            else:
                planned.append(prices.plan_due(put_holder_first(group)))
        except UserError as problem:
            unpriced += group
            left_out += [copy_fields(UncallableMember, member, problem=problem) for member in group]
            by_price |= _plan_brackets(prices, group)

    if companions is Companions.NOBODY and prices.family_discount is not None:
        planned = [replace(due, family_offer=families.build_offer(due.enrollees)) for due in planned]

    return EnrolmentPlan(
        currency=prices.currency.code,
        dues=tuple(due for due in planned if not due.is_free),
        free=tuple(due for due in planned if due.is_free),
        left_out=tuple(left_out),
        unpriced=tuple(unpriced),
        by_price=by_price,
    )


def load_renewals(
    session: Session,
    terms: SeasonTerms,
    party_ids: Collection[int] | None = None,
    *,
    on: date | None = None,
    companions: Companions = Companions.FAMILY,
) -> dict[int, PlannedDue]:
    """Load by party id what is expected from the members who are « À renouveler » for a season.

    With rolling years, the running season means each member's own year on the date ``on``, by default today.
    By default a member's amount assumes that her whole family renews.
    """
    if terms.scale_id is None:
        return {}
    renewals = plan_enrolments(session, terms, party_ids, companions=companions).by_party
    if not renewals:
        return {}

    on = on or terms.today
    if terms.starts_on <= on:
        # A member whose own year has not begun yet is still in the year that began in the previous season.
        waiting_ids = {party_id for party_id, due in renewals.items() if due.starts_on > on}
        if waiting_ids:
            renewals = {party_id: due for party_id, due in renewals.items() if party_id not in waiting_ids}
            previous = load_season_terms(session, terms.today, terms.year - 1)
            renewals |= plan_enrolments(session, previous, waiting_ids, companions=companions).by_party

    # A club's dues are dated from their season, not from the day of the enrolment.
    called_by = None if terms.origin is DuesOrigin.AUTOMATIC else terms.today
    later_ids = load_later_joiner_ids(session, terms.year, called_by)
    return {party_id: due for party_id, due in renewals.items() if party_id not in later_ids}


def load_lapsed_ids(session: Session, terms: SeasonTerms, renewals: Collection[PlannedDue]) -> frozenset[int]:
    """Load the ids of a club's members to renew who did not renew for the season before either.

    A household counts only if none of its members did.
    """
    previous_year = terms.year - 1
    dues = [due for due in renewals if due.year == terms.year]
    if not dues or load_season_terms(session, terms.today, previous_year).origin is not DuesOrigin.AUTOMATIC:
        return frozenset()

    members = load_season_members(session, previous_year, {party_id for due in dues for party_id in due.party_ids})
    lapsed = (due for due in dues if all(members[party_id].is_to_renew for party_id in due.party_ids))
    return frozenset(party_id for due in lapsed for party_id in due.party_ids)


def load_classless_ids(session: Session, terms: SeasonTerms, renewals: Collection[PlannedDue]) -> frozenset[int]:
    """Load the ids of those who had a class the season before and would renew with none, though some are offered."""
    class_ids = load_class_names(session).keys()
    classless_ids: set[int] = set()
    for year in {due.year for due in renewals}:
        members = (member for due in renewals if due.year == year for member in due.enrollees)
        party_ids = {member.party_id for member in members if class_ids.isdisjoint(member.activities)}
        if not party_ids or class_ids.isdisjoint(load_activity_prices(session, year)):
            continue

        is_previous = (Enrolment.year == year - 1, narrow_to_parties(Enrolment.party_id, party_ids))
        former = load_enrollees(session, terms.today, *is_previous).values()
        classless_ids |= party_ids & {one.party_id for one in former if class_ids & one.charged_activities.keys()}
    return frozenset(classless_ids)


def _load_members_to_enrol(
    session: Session, terms: SeasonTerms, party_ids: Collection[int] | None, *, with_cancelled: bool
) -> list[Enrollee]:
    """Load the members who can be enrolled; the result includes at least the parties and their households."""
    if terms.is_closed:
        return []

    has_joined: ColumnElement[bool] = Membership.joined_on <= terms.ends_on
    if terms.origin is DuesOrigin.CALL:
        # A call dated in the past could not know who has joined since, whereas a future member is known in advance.
        has_joined &= (Membership.joined_on <= terms.called_on) | (Membership.joined_on > terms.today)

    is_member = Membership.state == State.ACTIVE
    if terms.origin is not DuesOrigin.CALL and terms.ends_on < terms.today:
        is_member |= Membership.left_on >= terms.ends_on  # she has left since
    if terms.members_on is not None:
        is_member |= Membership.left_on > terms.members_on
    conditions = [
        is_member,
        Party.is_archived.is_(False),
        Membership.joined_on.is_(None) | has_joined | may_have_joined_earlier(session, terms),
        Membership.left_on.is_(None) | (Membership.left_on > terms.starts_on),
        is_not_enrolled(terms.year, with_cancelled=with_cancelled),
    ]

    if party_ids is not None and len(party_ids) <= MAX_FILTERED_PARTIES:
        conditions.append(_is_party_or_housemate(party_ids))
    return [_join_in_season(member, terms) for member in load_members(session, terms.priced_on, *conditions)]


def _is_party_or_housemate(party_ids: Collection[int]) -> ColumnElement[bool]:
    """Build the SQL condition that a membership is that of one of the parties, or of somebody in their households."""
    households = select(HouseholdMember.household_id).where(HouseholdMember.party_id.in_(party_ids)).correlate(None)
    housemates = select(HouseholdMember.party_id).where(HouseholdMember.household_id.in_(households)).correlate(None)
    named = select(Party.id).where(Party.id.in_(party_ids)).correlate(None)

    # With an OR of the two lists, SQLite would go through every member.
    return Membership.party_id.in_(named.union(housemates))


def _join_in_season(member: Enrollee, terms: SeasonTerms) -> Enrollee:
    """Give a member the dates that enrolling her would save: a record dated after the season moves to its start."""
    if member.joined_on is not None and member.joined_on > terms.ends_on:
        member = replace(member, joined_on=terms.starts_on)
    return replace(member, enrolled_on=terms.get_enrolment_date(member.joined_on))


def group_by_due(
    session: Session,
    prices: SeasonPrices,
    members: Iterable[Enrollee],
    edits: Mapping[int, EnrolmentEdit] | None = None,
) -> dict[Hashable, list[Enrollee]]:
    """Group by sharing key the members who would owe one due, with the activities and discounts of their records."""
    groups: dict[Hashable, list[Enrollee]] = {}
    for member in _add_options(session, prices, members, edits or {}):
        groups.setdefault(prices.get_sharing_key(member), []).append(member)
    return groups


def _add_options(
    session: Session, prices: SeasonPrices, members: Iterable[Enrollee], edits: Mapping[int, EnrolmentEdit]
) -> Iterator[Enrollee]:
    """Yield the members with the rate, the activities and the discount that they would renew with."""
    members = list(members)
    choices = load_renewal_choices(session, prices.terms.year, [member.party_id for member in members])
    for member in members:
        choice = choices.get(member.party_id)
        if choice is not None and member.party_id in edits:
            choice = edits[member.party_id].apply_to(choice)
        if choice is not None and (choice.activity_ids or choice.discount or choice.category_id != member.category_id):
            activities = prices.price_activities(choice.activity_ids)
            yield replace(member, category_id=choice.category_id, activities=activities, discount=choice.discount)
        else:
            yield member


def _load_household_dues(
    session: Session, prices: SeasonPrices, members: Iterable[Enrollee]
) -> dict[Hashable, DueState]:
    """Load by sharing key the season's dues that the members' households already have."""
    household_ids = {member.household_id for member in members if member.category_id in prices.household_rate_ids}
    household_ids.discard(None)
    if not household_ids:
        return {}

    due_ids = (
        select(Enrolment.due_id)
        .join(HouseholdMember, HouseholdMember.party_id == Enrolment.party_id)
        .where(Enrolment.year == prices.terms.year, Enrolment.category_id.in_(prices.household_rate_ids))
    )

    if len(household_ids) <= MAX_FILTERED_PARTIES:
        due_ids = due_ids.where(HouseholdMember.household_id.in_(household_ids))
    states = load_due_states(session, prices.terms.priced_on, Due.id.in_(due_ids.correlate(None)))
    return {prices.get_sharing_key(member): state for state in states.values() for member in state.enrollees}


def _plan_joining(prices: SeasonPrices, state: DueState, joiners: Sequence[Enrollee]) -> PlannedDue:
    """Plan what members add to their household's due, whose rate is not charged again."""
    together = (*state.enrollees, *joiners)
    if not state.is_protected:
        together = put_holder_first(together)
    after = prices.plan_due(together, charged=state.due)
    before = prices.plan_due(state.enrollees, charged=state.due)
    added = after.owed - before.owed

    differences = list_priced_amounts(after.shares) + list_priced_amounts(before.shares, sign=-1)
    joiner_ids = {member.party_id for member in joiners}
    changes = build_shares(after.party_id, differences, added)
    shares = tuple(share for share in changes if share.amount or share.party_id in joiner_ids)
    return replace(
        after,
        enrollees=tuple(joiners),
        amount=added,
        taken_off=ZERO,
        family_reduction=after.family_reduction - before.family_reduction,
        shares=shares,
        due_id=state.due.id,
    )


def _plan_brackets(prices: SeasonPrices, group: Sequence[Enrollee]) -> dict[tuple[int, Decimal], PlannedDue]:
    """Plan a due for each bracket of a member without a headcount, so that the amount paid can tell which is hers."""
    lines = reversed(prices.lines.get(group[0].category_id, ()))
    candidates = [prices.plan_due(group, line) for line in lines if line.amount]
    by_price = {(due.party_id, due.owed): due for due in candidates}
    # An online form charges the full price, without prorata.
    return by_price | {(due.party_id, due.full_amount): due for due in candidates}
