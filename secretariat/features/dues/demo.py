"""Create three years of demo dues: a scale, campaigns, and payments that leave some members in arrears."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from random import Random
from typing import TYPE_CHECKING, Any

from secretariat.application import Application
from secretariat.core.i18n import N_
from secretariat.db.statement_cache import load_records_by
from secretariat.demo.context import DemoContext
from secretariat.features.dues import FEATURE
from secretariat.features.dues.commands import CallDues, CallMissingDues, RecordPayment, SaveScale
from secretariat.features.dues.models import Enrolment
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
_METHOD_WEIGHTS = (
    (PaymentMethod.TRANSFER, 62),
    (PaymentMethod.CHEQUE, 24),
    (PaymentMethod.CARD, 9),
    (PaymentMethod.DEBIT, 5),
)


def create_demo_scale(app: Application, profile: DemoProfile, categories: Mapping[str, int], today: date) -> int:
    """Create the dues scale and return its id.

    Companies pay by headcount, public bodies a flat amount, and honorary members nothing.
    """
    lines = [
        ScaleLineRow(category_id=categories["company"], from_headcount=low, to_headcount=high, amount=amount)
        for low, high, amount in profile.brackets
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
        payments = [
            replace(payment, paid_on=max(payment.paid_on, joined[row.party_id]), bank=profile.localize(payment.bank))
            for row in detail.rows
            if row.balance > 0
            for payment in _generate_payments(random, row, year, today, called_on)
        ]
        payments.sort(key=lambda payment: payment.paid_on)
        app.dues.record_payments(payments, progress)


def _generate_payments(random: Random, row: Any, year: int, today: date, called_on: date) -> list[RecordPayment]:
    chance = random.random()
    if year < today.year:
        if chance < 0.012:
            return []
    elif chance < 0.10:
        return []
    paid_fraction = Decimal(1)
    if year == today.year and 0.10 <= chance < 0.13:
        paid_fraction = Decimal("0.5")
    paid_on = called_on + timedelta(days=int(random.triangular(2, 120 if year < today.year else 100, 30)))
    if paid_on > today:
        if chance < 0.6:
            return []
        paid_on = today
    amount = (row.balance * paid_fraction).quantize(Decimal(1)) if paid_fraction != 1 else row.balance
    method = random.choices(
        [choice for choice, _ in _METHOD_WEIGHTS], weights=[weight for _, weight in _METHOD_WEIGHTS]
    )[0]
    cheque_number = ""
    if method is PaymentMethod.CHEQUE:  # it ends with the year, because a cheque of an earlier year would be refused
        cheque_number = str(random.randint(1_000_000, 9_999_999) // 100 * 100 + year % 100)
    return [
        RecordPayment(
            party_id=row.party_id,
            paid_on=paid_on,
            amount=amount,
            method=method,
            cheque_number=cheque_number,
            bank=random.choice(BANKS) if method is PaymentMethod.CHEQUE else "",
            reference=row.reference,
            allocation={row.id: amount},
        )
    ]


def leave_to_renew(app: Application, party_ids: Collection[int], year: int) -> None:
    """Take back the unpaid enrolments that members got only because their records were created in this season."""
    with app.store.write(N_("Sample members left to renew")) as unit:
        enrolments = load_records_by(unit.session, Enrolment.year, year)
        end_enrolments(unit, [enrolment for enrolment in enrolments if enrolment.party_id in party_ids])


@DEMO_STEPS.implement(FEATURE, order=30)
def _create_demo_dues(demo: DemoContext) -> None:
    scale_id = create_demo_scale(demo.app, demo.profile, demo.categories, demo.today)
    create_demo_dues(demo.app, demo.random, demo.profile, scale_id, demo.today, demo.progress)
