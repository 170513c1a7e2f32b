"""Create three years of demo dues: a scale, campaigns, and payments that leave some members in arrears."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from random import Random
from typing import TYPE_CHECKING

from secretariat.application import Application
from secretariat.core.i18n import N_
from secretariat.db.statement_cache import load_records_by
from secretariat.demo.context import DemoContext
from secretariat.features.dues import FEATURE
from secretariat.features.dues.commands import CallDues, CallMissingDues, RecordPayment, SaveScale
from secretariat.features.dues.models import Enrolment
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.dues.service.enrolment_upkeep import end_enrolments
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.hookspecs.demo import DEMO_STEPS

if TYPE_CHECKING:
    from secretariat.core.progress import Progress
    from secretariat.demo.association_profiles import DemoProfile

YEARS = 3
BANKS = ("Banque du Val", "Crédit de l’Estuaire", "Caisse des Deux-Rives")
_METHOD_WEIGHTS = {
    PaymentMethod.TRANSFER: 62,
    PaymentMethod.CHEQUE: 24,
    PaymentMethod.CARD: 9,
    PaymentMethod.DEBIT: 5,
}

# Each due draws one number from 0 to 1, which is compared with all of these limits.
_UNPAID_PAST_YEAR_BELOW = 0.012
_UNPAID_THIS_YEAR_BELOW = 0.10
_HALF_PAID_THIS_YEAR_BELOW = 0.13
_NOT_PAID_YET_BELOW = 0.6  # for a payment whose random date is in the future


def create_demo_scale(app: Application, profile: DemoProfile, categories: Mapping[str, int], today: date) -> int:
    """Create the dues scale and return its id.

    Companies pay by headcount, public bodies a flat amount, and honorary members nothing.
    """
    lines = [
        ScaleLineRow(
            category_id=categories["company"],
            from_headcount=bracket.from_headcount,
            to_headcount=bracket.to_headcount,
            amount=bracket.amount,
        )
        for bracket in profile.brackets
    ]
    for kind, amount in (("public", profile.flat_dues), ("honorary", Decimal(0))):
        lines.append(ScaleLineRow(category_id=categories[kind], from_headcount=0, to_headcount=None, amount=amount))

    command = SaveScale(
        name=f"Tarifs {today.year - YEARS + 1}",
        effective_on=date(today.year - YEARS + 1, 1, 1),
        prorata=Prorata.MONTH,
        lines=tuple(lines),
    )
    return int(app.dues.save_scale(command))


def create_demo_dues(
    app: Application, random: Random, profile: DemoProfile, scale_id: int, today: date, progress: Progress
) -> None:
    """Call each year's dues and record payments: nearly all for past years, about 80 % for this one."""
    joined = {row.party_id: row.joined_on or date.min for row in app.members.current_memberships()}
    for year in range(today.year - YEARS + 1, today.year + 1):
        called_on = min(date(year, 1, 4), today)
        app.dues.call_dues(
            CallDues(
                year=year,
                starts_on=date(year, 1, 1),
                ends_on=date(year, 12, 31),
                called_on=called_on,
                due_on=date(year, 2, 28),
                scale_id=scale_id,
                prorata=Prorata.MONTH,
            ),
            progress,
        )

        detail = app.dues.campaign_detail(year, today)
        if year == today.year and detail.campaign and detail.uncalled_count:
            app.dues.call_missing_dues(
                CallMissingDues(campaign_id=detail.campaign.id, called_on=today, due_on=today + timedelta(days=30)),
                progress,
            )
            detail = app.dues.campaign_detail(year, today)

        payments = []
        for row in detail.rows:
            payment = _generate_payment(random, row, year, today, called_on) if row.balance > 0 else None
            if payment is not None:
                paid_on = max(payment.paid_on, joined[row.party_id])
                payments.append(replace(payment, paid_on=paid_on, bank=profile.localize(payment.bank)))
        payments.sort(key=lambda payment: payment.paid_on)
        app.dues.record_payments(payments, progress)


def _generate_payment(random: Random, row: DueRow, year: int, today: date, called_on: date) -> RecordPayment | None:
    """Return a random payment of a due, or None if it stays unpaid."""
    is_past_year = year < today.year
    chance = random.random()
    if chance < (_UNPAID_PAST_YEAR_BELOW if is_past_year else _UNPAID_THIS_YEAR_BELOW):
        return None

    delay_days = int(random.triangular(low=2, high=120 if is_past_year else 100, mode=30))
    paid_on = called_on + timedelta(days=delay_days)
    if paid_on > today:
        if chance < _NOT_PAID_YET_BELOW:
            return None
        paid_on = today

    amount = row.balance
    if not is_past_year and chance < _HALF_PAID_THIS_YEAR_BELOW:
        amount = (row.balance * Decimal("0.5")).quantize(Decimal(1))

    (method,) = random.choices(list(_METHOD_WEIGHTS), weights=list(_METHOD_WEIGHTS.values()))
    cheque_number = ""
    bank = ""
    if method is PaymentMethod.CHEQUE:
        # The number ends with the year, because a cheque of an earlier year would be refused as a duplicate.
        drawn_number = str(random.randint(1_000_000, 9_999_999))
        cheque_number = f"{drawn_number[:-2]}{year % 100:02d}"
        bank = random.choice(BANKS)

    return RecordPayment(
        party_id=row.party_id,
        paid_on=paid_on,
        amount=amount,
        method=method,
        cheque_number=cheque_number,
        bank=bank,
        reference=row.reference,
        allocation={row.id: amount},
    )


def leave_to_renew(app: Application, party_ids: Collection[int], year: int) -> None:
    """Take back the unpaid enrolments that members got only because their records were created in this season.

    ``year`` is the season's starting year.
    """
    with app.store.write(N_("Sample members left to renew")) as unit:
        enrolments = load_records_by(unit.session, Enrolment.year, year)
        end_enrolments(unit, [enrolment for enrolment in enrolments if enrolment.party_id in party_ids])


@DEMO_STEPS.implement(FEATURE, order=30)
def _create_demo_dues(demo: DemoContext) -> None:
    scale_id = create_demo_scale(demo.app, demo.profile, demo.categories, demo.today)
    create_demo_dues(demo.app, demo.random, demo.profile, scale_id, demo.today, demo.progress)
