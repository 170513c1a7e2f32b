"""Load the dues that do not exist yet, and that a payment would create by enrolling its member.

Each is priced as if no relative enrolled with her; ``compute_savings`` gives what changes when some do.
"""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy.orm import Session

from secretariat.features.association.queries import has_rolling_seasons
from secretariat.features.dues.queries.enrolment_plan import load_renewals, plan_enrolments
from secretariat.features.dues.queries.enrolments import load_later_joiner_ids
from secretariat.features.dues.queries.family_reductions import Companions
from secretariat.features.dues.queries.season_periods import find_open_next_season, load_period
from secretariat.features.dues.queries.season_prices import load_season_terms
from secretariat.features.dues.rows.enrolment_plans import EnrolmentPlan, ExpectedDue, PlannedDue, SeasonTerms
from secretariat.features.dues.rules.payment_season import EARLY_PAYMENT, PaymentSeason, find_labelled_year
from secretariat.features.dues.rules.settlement import Charge, ExpectedDueId
from secretariat.features.ledger.models import Split
from secretariat.features.ledger.queries.allocations import (
    list_usable_credits,
    load_credits,
    load_held_amounts,
)
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.rules.kinds import ZERO


def load_payment_season(
    session: Session, today: date, year: int | None = None, paid_on: date | None = None
) -> PaymentSeason:
    """Load what decides the season of a payment, by default of today.

    ``year`` is the starting year of the season that is named or on screen.
    """
    paid_on = min(paid_on or today, today)
    current = load_period(session, today)
    running = current if paid_on >= current.starts_on else load_period(session, paid_on)
    return PaymentSeason(
        today=today,
        paid_on=paid_on,
        running_year=running.year,
        current_year=current.year,
        year=year,
        is_rolling=has_rolling_seasons(session),
    )


def load_labelled_year(session: Session, today: date, label: str) -> int | None:
    """Return the starting year of the season that a payment's label names, or None unless it can be paid."""
    year = find_labelled_year(label)
    if year is None:
        return None
    next_year = load_period(session, today).year + 1
    if year > next_year:
        return None

    terms = load_season_terms(session, today, year)
    return None if terms.is_closed or terms.scale_id is None else year


def load_expected_dues(
    session: Session, season: PaymentSeason, party_ids: Collection[int] | None = None, *, with_next: bool = False
) -> list[ExpectedDue]:
    """Load the dues expected from members for a season, earliest first, even those with nothing left to pay.

    ``with_next`` adds to the running season the next one, if it is open or has begun since. A rolling year can always
    be paid a little before its anniversary.
    """
    today = season.today
    paid_on = season.paid_on
    plans = _plan_paid_season(session, season, party_ids)

    if season.is_running and season.is_rolling:
        horizon = paid_on + EARLY_PAYMENT
        for year in range(paid_on.year, horizon.year + 1):
            coming = _plan_alone(session, load_season_terms(session, today, year, paid_on), party_ids)
            plans += [due for due in coming.by_party.values() if paid_on < due.starts_on <= horizon]
    elif season.is_running and with_next and (season.is_late or find_open_next_season(session, today)):
        terms = load_season_terms(session, today, season.running_year + 1, paid_on)
        plans += load_renewals(session, terms, party_ids, companions=Companions.NOBODY).values()
    return price_expected_dues(session, today, plans)


def _plan_alone(
    session: Session, terms: SeasonTerms, party_ids: Collection[int] | None = None, *, with_household: bool = True
) -> EnrolmentPlan:
    return plan_enrolments(session, terms, party_ids, with_household=with_household, companions=Companions.NOBODY)


def _plan_paid_season(session: Session, season: PaymentSeason, party_ids: Collection[int] | None) -> list[PlannedDue]:
    terms = load_season_terms(session, season.today, season.year or season.running_year, season.paid_on)
    if season.with_leavers:
        terms = replace(terms, members_on=season.paid_on)
    is_past = terms.year < season.current_year
    # Unless the season is named, a payment made near its end may be an early renewal.
    is_meant = season.year is not None or season.paid_on <= terms.ends_on - EARLY_PAYMENT
    if is_past and is_meant and terms.scale_id is not None and not season.is_rolling:
        # A member who is typed late may have been enrolled for a later season first.
        return list(_plan_alone(session, terms, party_ids).by_party.values())
    return list(load_renewals(session, terms, party_ids, on=season.paid_on, companions=Companions.NOBODY).values())


def iter_past_expected_dues(session: Session, today: date, year: int) -> Iterator[tuple[ExpectedDue, date]]:
    """Yield the dues that a past season lacks, each with the last day on which a payment is taken to be for it.

    ``year`` is the season's starting year.
    """
    terms = load_season_terms(session, today, year)
    if terms.scale_id is None:
        return

    later_ids = load_later_joiner_ids(session, year)
    for due in price_expected_dues(session, today, _plan_alone(session, terms).by_party.values()):
        if due.plan.party_id in later_ids:
            yield due, due.plan.ends_on - EARLY_PAYMENT
        else:
            yield due, due.plan.ends_on


def price_expected_dues(session: Session, today: date, plans: Iterable[PlannedDue]) -> list[ExpectedDue]:
    """Work out what would be left to pay on planned dues, counting a household's once."""
    by_id = {ExpectedDueId.for_enrolment(plan.party_id, plan.year): plan for plan in plans}
    party_ids = {party_id for plan in by_id.values() for party_id in plan.party_ids}
    credits = load_credits(session, party_ids, with_held=True) if party_ids else {}

    expected = []
    for charge_id, plan in by_id.items():
        amount = max(plan.owed + _load_uncovered_balance(session, plan.due_id), ZERO)
        credit = sum((part.amount for part in list_usable_credits(credits, plan.party_ids, plan.year)), ZERO)
        charge = Charge(
            id=charge_id,
            year=plan.year,
            label=plan.label,
            amount=amount,
            paid=min(credit, amount),
            called_on=today,
            due_on=plan.due_on,
            starts_on=plan.starts_on,
            ends_on=plan.ends_on,
            family_offer=plan.family_offer,
        )
        expected.append(ExpectedDue(plan=plan, charge=charge))
    return expected


def load_expected_charges(
    session: Session, season: PaymentSeason, party_ids: Collection[int] | None = None, *, with_next: bool = False
) -> dict[int, list[Charge]]:
    """Load by party id those of :func:`load_expected_dues` that leave something to pay."""
    charges: dict[int, list[Charge]] = {}
    for due in load_expected_dues(session, season, party_ids, with_next=with_next):
        if due.charge.balance > 0:
            for party_id in due.plan.party_ids:
                charges.setdefault(party_id, []).append(due.charge)
    return charges


def price_for_members(
    session: Session, season: PaymentSeason, due: ExpectedDue, party_ids: Collection[int]
) -> ExpectedDue:
    """Price a household's expected due as it would be if only some of its members were enrolled."""
    if set(party_ids) == set(due.plan.party_ids):
        return due
    terms = load_season_terms(session, season.today, due.plan.year, season.paid_on)
    plan = _plan_alone(session, terms, party_ids, with_household=False)
    return next(iter(price_expected_dues(session, season.today, plan.by_party.values())), due)


def _load_uncovered_balance(session: Session, due_id: int | None) -> Decimal:
    if due_id is None:
        return ZERO
    amount, paid = load_amount_and_paid(session, due_id)
    return amount - paid - load_held_amounts(session, Split.receivable_id == due_id).get(due_id, ZERO)
