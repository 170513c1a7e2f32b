"""Compute what « A payé » would record for some members, without writing."""

from collections.abc import Collection, Iterator
from datetime import date
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.association.queries import load_currency
from secretariat.features.dues.queries.expected_dues import price_without, propose_renewals
from secretariat.features.dues.queries.payments import load_open_charges
from secretariat.features.dues.queries.rates import load_season
from secretariat.features.dues.rows.enrolment_plans import ExpectedDue, FullPaymentChoices, FullPaymentPlan
from secretariat.features.dues.rules.payment_season import PaymentSeason
from secretariat.features.dues.rules.settlement import Charge, apply_allocations
from secretariat.features.ledger.queries.allocations import load_held_amounts
from secretariat.features.ledger.queries.payers import PayingAdults
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import HouseholdMember, Party


def plan_full_payment(
    session: Session, season: PaymentSeason, party_ids: Collection[int], choices: FullPaymentChoices
) -> FullPaymentPlan:
    """Plan the payment of all that members have left to pay for a season, apart from what held cheques cover."""
    proposed = propose_renewals(session, season, party_ids, choices)
    expected: dict[int, ExpectedDue] = {}
    expected_by_party: dict[int, list[Charge]] = {}
    for party_id, dues in proposed.items():
        for due in price_without(session, season.today, dues, choices.left_out_ids):
            expected[due.charge.id] = due
            expected_by_party.setdefault(party_id, []).append(due.charge)
    open_charges = load_open_charges(session, party_ids, with_covered=True)
    held = load_held_amounts(session)
    all_names = dict(session.execute(select(Party.id, Party.name).where(Party.id.in_(party_ids))).all())
    counted_ids = {due.plan.due_id for due in expected.values()}  # the charge of those who join a due includes it
    charges: dict[int, list[Charge]] = {}
    names: dict[int, str] = {}
    earlier: dict[int, Charge] = {}
    season_years: set[int] = set()
    for party_id in party_ids:
        owed = [charge for charge in apply_allocations(open_charges.get(party_id, ()), held) if charge.balance > 0]
        if choices.for_debts:
            paid = [charge for charge in owed if charge.called_on <= season.today]
        else:
            paid = season.select_dues([*owed, *expected_by_party.get(party_id, ())])
        offered = [
            charge for charge in owed if charge not in paid and charge.year < (season.year or season.running_year)
        ]
        earlier |= {charge.id: charge for charge in offered}
        if paid or offered:
            names[party_id] = all_names[party_id]
        season_years.update(charge.year for charge in paid)
        if not choices.with_season:
            paid = []
        for charge in (*paid, *(debt for debt in offered if debt.year in choices.debt_years)):
            if charge.id not in counted_ids:
                counted_ids.add(charge.id)
                charges.setdefault(party_id, []).append(charge)

    members = [member for dues in proposed.values() for due in dues for member in due.plan.enrollees]
    housemates = {member.party_id: member.name for member in members if member.party_id not in all_names}
    for payer_id, housemate, open_dues in _iter_kept_housemates(session, names, choices.kept_ids, season.today):
        for charge in season.select_dues(apply_allocations(open_dues, held)):
            if charge.balance <= 0 or charge.id in counted_ids:
                continue
            housemates[housemate.id] = housemate.name
            season_years.add(charge.year)
            if choices.with_season and housemate.id not in choices.left_out_ids:
                counted_ids.add(charge.id)
                charges.setdefault(payer_id, []).append(charge)

    debts: dict[int, Decimal] = {}
    for charge in earlier.values():
        debts[charge.year] = debts.get(charge.year, ZERO) + charge.balance
    years = {*debts, *season_years}
    return FullPaymentPlan(
        charges=charges,
        renewals=[due for due in expected.values() if due.charge.id in counted_ids],
        names=names,
        housemates=housemates,
        debts=debts,
        season_years=sorted(season_years),
        labels={year: load_season(session, year).label for year in years},
        currency=load_currency(session).code,
    )


def _iter_kept_housemates(
    session: Session, payer_ids: Collection[int], kept_ids: Collection[int], on: date
) -> Iterator[tuple[int, Party, tuple[Charge, ...]]]:
    """Yield the (payer's id, housemate, open dues) of the housemates who stay in a payment."""
    if not kept_ids:
        return

    open_dues = load_open_charges(session, kept_ids)
    for group in group_by_household(session, [*payer_ids, *sorted(kept_ids)], on):
        payer_id = next((party_id for party_id in group if party_id in payer_ids), None)
        for party_id in group:
            if payer_id is not None and party_id in open_dues:
                yield payer_id, session.get_one(Party, party_id), open_dues[party_id]


def group_by_household(session: Session, party_ids: Collection[int], on: date) -> list[list[int]]:
    """Group parties by household, those who pay in their own name on a date first."""
    query = select(HouseholdMember.party_id, HouseholdMember.household_id)
    households = dict(session.execute(query.where(HouseholdMember.party_id.in_(party_ids))).all())
    adults = PayingAdults(session, list(households))
    groups: dict[int, list[int]] = {}
    for party_id in party_ids:
        groups.setdefault(households.get(party_id, -party_id), []).append(party_id)
    return [sorted(group, key=lambda id_: adults.find(id_, on) is not None) for group in groups.values()]
