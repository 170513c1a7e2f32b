"""Load each member's rate and payments for one season."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import search_key
from secretariat.features.association.queries import has_automatic_dues, load_currency
from secretariat.features.dues.models import Campaign, Due
from secretariat.features.dues.queries.campaigns import compute_campaign_figures, load_default_year
from secretariat.features.dues.queries.due_balances import load_unpaid_dues, load_year_dues
from secretariat.features.dues.queries.dues_status import load_exempt_category_ids
from secretariat.features.dues.queries.enrolment_plan import load_renewals
from secretariat.features.dues.queries.rates import find_year_scale, load_period, load_rates
from secretariat.features.dues.queries.season_prices import PlannedDue, SeasonTerms, load_season_terms
from secretariat.features.dues.queries.seasons import load_season_draft, load_unrenewed_ids
from secretariat.features.dues.rows import DueRow, DuesTotal
from secretariat.features.dues.rows.season_list import SeasonList, SeasonMemberRow, SeasonTotals
from secretariat.features.finance.queries.allocations import (
    load_credits,
)
from secretariat.features.finance.rules import ZERO
from secretariat.features.members.models import Category, Membership, Party
from secretariat.features.members.queries import select_current_memberships
from secretariat.features.members.rules import ENDED, State

_NEW_SEASON_NOTICE = timedelta(days=62)


@dataclass(frozen=True, slots=True, kw_only=True)
class _SeasonMoney:
    """Hold what both the totals and the rows of a season are made of; mappings are by party id."""

    terms: SeasonTerms
    currency: str
    dues: tuple[DueRow, ...]
    earlier_dues: tuple[DueRow, ...] = ()
    next_dues: tuple[DueRow, ...] = ()
    renewals: Mapping[int, PlannedDue] = field(default_factory=dict)
    credits: Mapping[int, Decimal] = field(default_factory=dict)

    def compute_totals(self) -> SeasonTotals:
        expected = sum((due.owed for party_id, due in self.renewals.items() if due.party_id == party_id), ZERO)
        return SeasonTotals(
            year=self.terms.year,
            label=self.terms.label,
            currency=self.currency,
            figures=compute_campaign_figures(self.dues),
            earlier=sum((due.balance for due in self.earlier_dues), ZERO),
            expected=DuesTotal(amount=expected, count=len(self.renewals)),
            advances=compute_campaign_figures(self.next_dues).collected.amount,
            credit=sum(self.credits.values(), ZERO),
        )


def load_season_totals(session: Session, year: int | None, on: date) -> SeasonTotals:
    """Load the totals of the season that starts in ``year`` as of a date; by default that of ``load_default_year``."""
    return _load_money(session, year, on).compute_totals()


def _load_money(session: Session, year: int | None, on: date) -> _SeasonMoney:
    year = year or load_default_year(session, on)
    terms = load_season_terms(session, on, year)
    money = _SeasonMoney(terms=terms, currency=load_currency(session).code, dues=load_year_dues(session, year, on))
    if terms.ends_on < on:
        return money
    renewals = load_renewals(session, terms)
    if not has_automatic_dues(session):
        # Where dues are called, a member who pays none has nothing to renew.
        renewals = {party_id: due for party_id, due in renewals.items() if not due.is_free}
    is_earlier = Due.campaign_id.in_(select(Campaign.id).where(Campaign.year < year).correlate(None))
    return replace(
        money,
        earlier_dues=load_unpaid_dues(session, on, is_earlier),
        next_dues=load_year_dues(session, year + 1, on),
        renewals=renewals,
        credits=_load_credit_amounts(session, on),
    )


def _load_credit_amounts(session: Session, on: date) -> dict[int, Decimal]:
    """Load by party id the unused credit that was received up to a date."""
    return {
        party_id: sum((credit.amount for credit in credits if credit.paid_on <= on), ZERO)
        for party_id, credits in load_credits(session).items()
    }


def load_season_list(session: Session, year: int | None, on: date) -> SeasonList:
    """Load the season that starts in ``year``, by default the current one, as of a date.

    The current season lists all members and anyone who still owes dues; another one lists those who owed its dues.
    """
    current = load_period(session, on)
    period = current if year is None else load_period(session, date(year, 12, 31))
    is_current = period == current
    dues = [due for due in load_year_dues(session, period.year, on) if not due.is_cancelled]
    if is_current:
        dues += (due for due in load_unpaid_dues(session, on) if due.year < period.year)
    dues_by_party: dict[int, list[DueRow]] = {}
    for due in dues:
        for party_id in due.party_ids:
            dues_by_party.setdefault(party_id, []).append(due)
    credits = _load_credits(session, on) if is_current else {}
    unrenewed_ids = load_unrenewed_ids(session, on) if is_current else frozenset()
    free_ids = load_exempt_category_ids(session, on)
    priced_ids = {rate.category_id for rate in load_rates(session, period.starts_on)}
    members = (
        select_current_memberships(
            Party.id, Party.name, Party.sort_key, Party.is_archived, Membership.state, Category.id, Category.name
        )
        .join(Party, Party.id == Membership.party_id)
        .join(Category, Category.id == Membership.category_id)
        .order_by(Party.sort_key, Party.id)
    )
    rows = []
    for party_id, name, sort_key, is_archived, state, category_id, category in session.execute(members):
        own = dues_by_party.get(party_id, [])
        if not (own or (is_current and state in (State.ACTIVE, State.SUSPENDED) and not is_archived)):
            continue
        season_due = next((due for due in own if due.year == period.year), None)
        held = [due for due in own if due.party_id == party_id]
        credit, last_paid_on = credits.get(party_id, (ZERO, date.min))
        is_recent_credit = season_due is not None or last_paid_on >= period.starts_on
        paid = sum((due.paid for due in held if due.year == period.year), credit if is_recent_credit else ZERO)
        rate = season_due.category if season_due else category
        rows.append(
            SeasonMemberRow(
                id=party_id,
                name=name,
                sort_key=sort_key,
                search_key=search_key(name, rate),
                rate=rate,
                due=season_due,
                paid=paid,
                balance=sum((due.balance for due in held), ZERO),
                owed=sum((due.balance for due in own), ZERO),
                owed_earlier=sum((due.balance for due in own if due.year < period.year), ZERO),
                credit=credit,
                shared_with=_list_other_names(season_due, party_id) if season_due else (),
                is_free=season_due is None and category_id in free_ids,
                lacks_rate=season_due is None and category_id not in free_ids and category_id not in priced_ids,
                has_left=is_archived or state in ENDED,
                has_not_renewed=party_id in unrenewed_ids,
            )
        )
    labels = {year_: text or str(year_) for year_, text in session.execute(select(Campaign.year, Campaign.label))}
    return SeasonList(
        year=period.year,
        label=period.label,
        labels=dict(sorted((labels | {current.year: current.label}).items(), reverse=True)),
        rows=tuple(rows),
        has_rates=bool(priced_ids or dues),
        is_new_season_offered=_is_new_season_due(session, on),
        currency=load_currency(session).code,
        on=on,
    )


def _list_other_names(due: DueRow, party_id: int) -> tuple[str, ...]:
    names = {due.party_id: due.name} | {member.party_id: member.name for member in due.covered if not member.has_left}
    return tuple(name for id_, name in names.items() if id_ != party_id)


def _load_credits(session: Session, on: date) -> dict[int, tuple[Decimal, date]]:
    """Load by party id the unused credit, with the date of the latest payment that it comes from."""
    return {
        party_id: (sum((credit.amount for credit in received), ZERO), received[-1].paid_on)
        for party_id, credits in load_credits(session).items()
        if (received := [credit for credit in credits if credit.paid_on <= on])
    }


def _is_new_season_due(session: Session, on: date) -> bool:
    """Return whether a season is about to begin, or began recently, and nobody has confirmed its rates."""
    period = load_season_draft(session, on).period
    scale = find_year_scale(session, period)
    return period.starts_on - on <= _NEW_SEASON_NOTICE and scale is not None and scale.effective_on < period.starts_on
