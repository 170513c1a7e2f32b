"""Compute the dues that a campaign would bill, and the members that it cannot bill."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ColumnElement, case, func, select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.features.association.models import Association
from secretariat.features.association.queries import load_currency
from secretariat.features.association.rules import MembershipYearKind, compute_membership_period
from secretariat.features.dues.models import Campaign
from secretariat.features.dues.queries.dues_status import is_uncalled
from secretariat.features.dues.queries.rates import find_year_scale, load_period
from secretariat.features.dues.queries.scales import load_scale_lines, load_scale_reductions
from secretariat.features.dues.rows import CampaignPreview, DuesTotal, UncallableMember
from secretariat.features.dues.rules import MIN_PAYMENT_TERM, Charge, DuesOrigin, Prorata, prorate_dues
from secretariat.features.dues.rules.reductions import (
    ReductionCriteria,
    apply_discount,
    compute_group_ranks,
    find_best_reduction,
)
from secretariat.features.dues.rules.scale_brackets import (
    MissingHeadcountError,
    ScaleLineRow,
    find_scale_line,
    group_lines_by_category,
)
from secretariat.features.finance.queries.allocations import (
    load_credits,
)
from secretariat.features.finance.rules import ZERO
from secretariat.features.members.models import Category, Headcount, HouseholdMember, Membership, Party
from secretariat.features.members.rules import PartyKind, State
from secretariat.features.members.rules.age import AGE_OF_MAJORITY, is_younger_than

_MAX_FILTERED_DUES = 500


def load_reduction_criteria(session: Session) -> dict[int, ReductionCriteria]:
    """Load the data that reduction rules need for active, non-honorary members, by party id.

    Runs four SQL statements.
    """
    members = session.execute(
        select(Party.id, Party.kind, Party.founded_on, Membership.joined_on)
        .join(Membership, Membership.party_id == Party.id)
        .join(Category, Category.id == Membership.category_id)
        .where(Membership.state == State.ACTIVE, Party.is_archived.is_(False), Category.is_honorary.is_(False))
    ).all()
    parents = session.execute(select(Party.id, Party.parent_id).where(Party.parent_id.is_not(None)))
    ranks = compute_group_ranks(
        (row.id for row in sorted(members, key=lambda row: (row.joined_on or date.min, row.id))),
        {id_: parent_id for id_, parent_id in parents if parent_id is not None},
    )
    rejoined_ids = set(
        session.scalars(
            select(Membership.party_id).group_by(Membership.party_id).having(func.count(Membership.joined_on) > 1)
        )
    )
    prepayments = {
        party_id: (sum((credit.amount for credit in credits), ZERO), max(credit.payment_amount for credit in credits))
        for party_id, credits in load_credits(session).items()
    }
    criteria = {}
    for id_, kind, founded_on, joined_on in members:
        credit, advance = prepayments.get(id_, (ZERO, ZERO))
        criteria[id_] = ReductionCriteria(
            founded_on=founded_on,
            is_organisation=kind is PartyKind.ORGANISATION,
            group_rank=ranks[id_],
            first_joined_on=None if id_ in rejoined_ids else joined_on,
            credit=credit,
            advance=advance,
        )
    return criteria


@dataclass(frozen=True, slots=True, kw_only=True)
class CallTerms:
    """Hold the dates, scale and prorata from which a call for dues is computed."""

    starts_on: date
    ends_on: date
    called_on: date
    due_on: date
    scale_id: int
    prorata: Prorata
    campaign_id: int | None = None  # members already called by this campaign are skipped
    today: date = date.max  # who joins later is known in advance, and is called with the others


@dataclass(frozen=True, slots=True, kw_only=True)
class PlannedDue:
    """Hold a due that a call would create; the rule named ``reduction`` deducts ``taken_off`` from ``amount``."""

    party_id: int
    membership_id: int
    category_id: int
    category: str
    headcount: int | None
    bracket: str
    full_amount: Decimal
    amount: Decimal
    starts_on: date
    ends_on: date
    due_on: date
    reduction: str = ""
    reduction_percent: int | None = None
    taken_off: Decimal = ZERO
    covered_ids: tuple[int, ...] = ()  # the other members of the household who share the rate

    @property
    def owed(self) -> Decimal:
        return self.amount - self.taken_off


@dataclass(frozen=True, slots=True, kw_only=True)
class CallPlan:
    """Hold the dues to create, sorted by member name, and the members left out with the reason.

    For members without a headcount who are added to an existing campaign, ``by_price`` gives the possible dues by
    (party id, bracket price).
    """

    dues: tuple[PlannedDue, ...]
    left_out: tuple[UncallableMember, ...]
    exempt_ids: frozenset[int]
    currency: str
    by_price: Mapping[tuple[int, Decimal], PlannedDue] = field(default_factory=dict)

    def build_preview(self) -> CampaignPreview:
        """Summarise the planned dues as counts and totals, overall and by category."""
        by_name: dict[str, tuple[Decimal, int]] = {}
        for due in self.dues:
            amount, count = by_name.get(due.category, (ZERO, 0))
            by_name[due.category] = (amount + due.owed, count + 1)
        taken_off = [due.taken_off for due in self.dues if due.taken_off]
        return copy_fields(
            CampaignPreview,
            self,
            count=len(self.dues),
            exempt_count=len(self.exempt_ids),
            total=sum((due.owed for due in self.dues), ZERO),
            reductions=DuesTotal(amount=sum(taken_off, ZERO), count=len(taken_off)),
            reduced_count=sum(due.amount < due.full_amount for due in self.dues),
            by_category={name: DuesTotal(amount=amount, count=count) for name, (amount, count) in by_name.items()},
        )


def plan_calls(session: Session, terms: CallTerms, party_ids: Collection[int] | None = None) -> CallPlan:
    """Compute the dues to call from the active members, or from some and their households, without writing.

    A rate per household gives one due, held by an adult if there is one.
    """
    plan = price_members(session, terms, party_ids)
    return replace(plan, dues=_join_household_dues(session, plan.dues, terms.called_on))


def _join_household_dues(session: Session, dues: Collection[PlannedDue], on: date) -> tuple[PlannedDue, ...]:
    query = (
        select(Membership.id, HouseholdMember.household_id, Party.born_on)
        .join(Party, Party.id == Membership.party_id)
        .join(HouseholdMember, HouseholdMember.party_id == Party.id)
        .join(Category, Category.id == Membership.category_id)
        .where(Category.is_per_household)
    )
    if len(dues) <= _MAX_FILTERED_DUES:
        query = query.where(Membership.id.in_([due.membership_id for due in dues]))
    sharing = {
        id_: (household_id, is_younger_than(AGE_OF_MAJORITY, born_on, on))
        for id_, household_id, born_on in session.execute(query)
    }
    groups: dict[object, list[PlannedDue]] = {}
    for due in dues:
        key = (sharing[due.membership_id][0], due.category_id) if due.membership_id in sharing else due.membership_id
        groups.setdefault(key, []).append(due)

    def join(group: list[PlannedDue]) -> PlannedDue:
        holder, *others = sorted(group, key=lambda due: (sharing[due.membership_id][1], due.membership_id))
        return replace(
            max(group, key=lambda due: due.owed),  # prorated from the first to join
            party_id=holder.party_id,
            membership_id=holder.membership_id,
            covered_ids=tuple(due.party_id for due in others),
        )

    return tuple(group[0] if len(group) == 1 else join(group) for group in groups.values())


def plan_uncalled_dues(
    session: Session, today: date, party_ids: Collection[int] | None = None
) -> tuple[CallTerms, CallPlan] | None:
    """Compute this year's dues that do not exist yet and that a payment would create.

    Returns None if the year is closed or has no scale.
    """
    period = load_period(session, today)
    if (campaign := session.scalar(select(Campaign).where(Campaign.year == period.year))) is not None:
        if campaign.closed_on is not None:
            return None
        due_on = max(campaign.due_on, today + MIN_PAYMENT_TERM)
        terms = copy_fields(CallTerms, campaign, called_on=today, due_on=due_on, campaign_id=campaign.id)
        if campaign.origin is DuesOrigin.PAYMENT and (scale := find_year_scale(session, period)) is not None:
            terms = replace(terms, scale_id=scale.id, prorata=scale.prorata)
    elif (scale := find_year_scale(session, period)) is not None:
        due_on = today + MIN_PAYMENT_TERM
        terms = copy_fields(CallTerms, period, called_on=today, due_on=due_on, scale_id=scale.id, prorata=scale.prorata)
    else:
        return None
    return terms, plan_calls(session, terms, party_ids)


def load_uncalled_charges(session: Session, today: date, party_ids: Collection[int] | None = None) -> dict[int, Charge]:
    """Load by party id the due that a payment would create. Its id is minus its holder's party id."""
    if (planned := plan_uncalled_dues(session, today, party_ids)) is None or not planned[1].dues:
        return {}
    period = load_period(session, today)
    return {
        party_id: copy_fields(
            Charge, due, id=-due.party_id, year=period.year, label=period.label, amount=due.owed, called_on=today
        )
        for due in planned[1].dues
        for party_id in (due.party_id, *due.covered_ids)
        if due.owed and (party_ids is None or party_id in party_ids)
    }


def price_members(session: Session, terms: CallTerms, party_ids: Collection[int] | None = None) -> CallPlan:
    """Compute the due of each active member as if nobody shared one, for all or for some and their households.

    Runs six SQL statements, more with reductions.
    """
    lines = group_lines_by_category(load_scale_lines(session, terms.scale_id).get(terms.scale_id, ()))
    currency = load_currency(session)
    is_rolling = session.scalar(select(Association.year_kind)) is MembershipYearKind.ROLLING
    rules = [rule for rule in load_scale_reductions(session).get(terms.scale_id, ()) if rule.is_applied]
    criteria = load_reduction_criteria(session) if rules else {}

    def plan_due(member: tuple[Any, ...], line: ScaleLineRow) -> PlannedDue:
        membership_id, party_id, _number, joined_on, category_id, _name, category, _is_honorary, headcount = member
        starts_on, ends_on, prorata = terms.starts_on, terms.ends_on, terms.prorata
        if is_rolling and joined_on is not None:
            period = compute_membership_period(MembershipYearKind.ROLLING, 1, terms.ends_on, joined_on)
            starts_on, ends_on, prorata = period.starts_on, period.ends_on, Prorata.NONE
        amount = owed = prorate_dues(line.amount, prorata, joined_on, starts_on, ends_on, currency)
        if rule := rules and find_best_reduction(rules, criteria[party_id], starts_on, line.amount):
            owed = prorate_dues(
                apply_discount(line.amount, rule.percent), prorata, joined_on, starts_on, ends_on, currency
            )
        return PlannedDue(
            party_id=party_id,
            membership_id=membership_id,
            category_id=category_id,
            category=category,
            headcount=headcount,
            bracket=line.bracket,
            full_amount=line.amount,
            amount=amount,
            starts_on=starts_on,
            ends_on=ends_on,
            due_on=max(terms.due_on, starts_on, joined_on if joined_on and joined_on > terms.today else starts_on),
            reduction=rule.name if rule else "",
            reduction_percent=rule.percent if rule else None,
            taken_off=amount - owed,
        )

    dues: list[PlannedDue] = []
    left_out: list[UncallableMember] = []
    by_price: dict[tuple[int, Decimal], PlannedDue] = {}
    exempt_ids: set[int] = set()
    for member in _load_members_to_call(session, terms, party_ids):
        membership_id, party_id, number, _joined_on, category_id, name, category, is_honorary, headcount = member
        try:
            line = None if is_honorary else find_scale_line(lines.get(category_id, ()), headcount, category)
        except UserError as problem:
            left_out.append(
                UncallableMember(
                    party_id=party_id, membership_id=membership_id, number=number, name=name, problem=problem
                )
            )
            if isinstance(problem, MissingHeadcountError) and terms.campaign_id is not None:
                candidates = [plan_due(member, line) for line in reversed(lines[category_id]) if line.amount]
                by_price |= {(party_id, due.owed): due for due in candidates}
                # a form charges the full price, without prorata
                by_price |= {(party_id, due.full_amount): due for due in candidates}
            continue
        if line is None or line.amount == 0:
            exempt_ids.add(party_id)
        else:
            dues.append(plan_due(member, line))
    return CallPlan(
        dues=tuple(dues),
        left_out=tuple(left_out),
        exempt_ids=frozenset(exempt_ids),
        currency=currency.code,
        by_price=by_price,
    )


def select_headcount_on(day: date) -> ColumnElement[int]:
    """Build the SQL expression for a member's headcount on a date, or else the first later one."""
    counted = Headcount.counted_on
    return (
        select(Headcount.count)
        .where(Headcount.party_id == Membership.party_id)
        .order_by(
            case((counted <= day, 0), else_=1),
            case((counted <= day, counted), else_=None).desc(),
            counted,
        )
        .limit(1)
        .correlate(Membership)
        .scalar_subquery()
    )


def _load_members_to_call(
    session: Session, terms: CallTerms, party_ids: Collection[int] | None
) -> list[tuple[Any, ...]]:
    query = (
        select(
            Membership.id,
            Membership.party_id,
            Membership.number,
            Membership.joined_on,
            Membership.category_id,
            Party.name,
            Category.name,
            Category.is_honorary,
            select_headcount_on(terms.called_on),
        )
        .join(Party, Party.id == Membership.party_id)
        .join(Category, Category.id == Membership.category_id)
        .where(
            Membership.state == State.ACTIVE,
            Party.is_archived.is_(False),
            Membership.joined_on.is_(None)
            | (Membership.joined_on <= min(terms.called_on, terms.ends_on))
            | ((Membership.joined_on > terms.today) & (Membership.joined_on <= terms.ends_on)),
            (Membership.left_on.is_(None)) | (Membership.left_on > terms.starts_on),
        )
        .order_by(Party.sort_key, Membership.id)
    )
    if terms.campaign_id is not None:
        query = query.where(is_uncalled(terms.campaign_id))
    if party_ids is not None:
        households = select(HouseholdMember.household_id).where(HouseholdMember.party_id.in_(party_ids)).correlate(None)
        housemates = select(HouseholdMember.party_id).where(HouseholdMember.household_id.in_(households))
        query = query.where(Membership.party_id.in_(party_ids) | Membership.party_id.in_(housemates))
    return [tuple(row) for row in session.execute(query)]
