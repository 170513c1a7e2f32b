"""Test payments made for others or by non-members, held cheques, due lines and instalments."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import DuplicatePaymentError, ValidationError
from secretariat.features.dues.commands import (
    AddDueLines,
    AgreeInstalments,
    AllocatePaymentCredit,
    CancelPayment,
    RecordChequeDeposit,
    RecordPayment,
)
from secretariat.features.dues.rows.payments import PaymentRow
from secretariat.features.dues.rules.due_schedules import ScheduledInstalment
from secretariat.features.dues.rules.settlement import DuesStatus
from secretariat.features.dues.service.collection import DuePaidError
from secretariat.features.dues.service.payment_checks import NoFundsAvailableError
from secretariat.features.ledger.rules.kinds import AdjustmentKind, PaymentMethod
from tests.helpers.services.dues_sample import find_parties_to_remind, prepare_with_dues
from tests.helpers.services.payers import JULY, KEPT_UNTIL, TODAY, due_of
from tests.helpers.tables import assert_undoable, dump_tables

pytestmark = pytest.mark.both_databases


def pay(app: Application, amount: str, **more: Any) -> int:
    return app.dues.record_payment(RecordPayment(paid_on=TODAY, amount=Decimal(amount), **more))


def get_latest_payment(app: Application) -> PaymentRow:
    return app.dues.payments()[0]


def test_one_cheque_pays_for_several_companies(app: Application) -> None:
    members = prepare_with_dues(app)
    parts = {due_of(app, members["Brume"]).id: Decimal(600), due_of(app, members["Caillou"]).id: Decimal(300)}
    pay(app, "900", party_id=members["Nacelle"], allocation=parts)

    assert [row.name for row in app.dues.debts()] == ["Nacelle"]
    assert (get_latest_payment(app).name, get_latest_payment(app).allocated_to) == (
        "Nacelle",
        "COT-2027-0001, COT-2027-0002",
    )

    # Each company that was paid for gets its certificate, and the payer gets the receipt.
    certified = app.dues_letters.prepare_certificates(2027)
    assert {row.name: [certified.certificates[row.party_id].due.name] for row in certified.addressees} == {
        "Atelier Brume": ["Atelier Brume"],
        "Caillou & Fils": ["Caillou & Fils"],
    }
    (receipt,) = app.dues_letters.prepare_receipts([get_latest_payment(app).id]).payers.values()
    assert receipt.reader.name == "Nacelle"
    assert [due.name for due in receipt.dues] == ["Atelier Brume", "Caillou & Fils"]

    before = app.dues.debts()
    app.undo()
    assert len(app.dues.debts()) == 3
    app.redo()
    assert app.dues.debts() == before


def test_a_non_members_payment_stays_a_credit_until_allocated_to_dues(app: Application) -> None:
    members = prepare_with_dues(app)

    # A payment needs a member or the name of a payer.
    with pytest.raises(ValidationError) as refused:
        pay(app, "300")
    assert set(refused.value.errors) == {"party_id"}

    pay(app, "350", payer="SARL Untel")
    row = get_latest_payment(app)
    assert (row.name, row.party_id, row.credit) == ("SARL Untel", None, 350)
    assert app.dues_letters.prepare_receipts([row.id]).payers == {}

    command = AllocatePaymentCredit(
        id=row.id, version=row.version, allocation={due_of(app, members["Caillou"]).id: Decimal(300)}
    )
    assert_undoable(app, lambda: app.dues.allocate_payment_credit(command))
    assert (get_latest_payment(app).credit, get_latest_payment(app).allocated_to) == (50, "COT-2027-0002")
    assert due_of(app, members["Caillou"]).standing is DuesStatus.UP_TO_DATE

    # The same allocation cannot be made a second time.
    with pytest.raises(ValidationError) as refused:
        app.dues.allocate_payment_credit(
            AllocatePaymentCredit(id=row.id, version=get_latest_payment(app).version, allocation=command.allocation)
        )
    assert set(refused.value.errors) == {"allocation"}

    # Allocating the payment does not hide it from the check for duplicates.
    with pytest.raises(DuplicatePaymentError):
        pay(app, "350", payer="SARL Untel")


def test_equal_payments_of_non_members_on_one_day_are_duplicates_only_for_the_same_name(app: Application) -> None:
    pay(app, "50", payer="SARL Untel")
    pay(app, "50", payer="Mme Dupont")
    with pytest.raises(DuplicatePaymentError):
        pay(app, "50", payer="Mme Dupont")
    with pytest.raises(DuplicatePaymentError):
        pay(app, "50", payer="UNTEL Sarl")


def test_a_held_cheque_allocated_to_a_due_pays_it_only_once_deposited(app: Application, clock: FixedClock) -> None:
    due = due_of(app, prepare_with_dues(app)["Caillou"])
    pay(app, "300", payer="SARL Untel", method=PaymentMethod.CHEQUE, deposit_from=KEPT_UNTIL)
    row = get_latest_payment(app)
    app.dues.allocate_payment_credit(
        AllocatePaymentCredit(id=row.id, version=row.version, allocation={due.id: Decimal(300)})
    )
    assert due_of(app, due.party_id).balance == 300

    clock.instant = JULY
    app.dues.mark_cheque_deposited(
        RecordChequeDeposit(id=row.id, version=get_latest_payment(app).version, banked_on=KEPT_UNTIL)
    )
    assert due_of(app, due.party_id).balance == 0


def test_a_payment_with_a_known_operation_key_is_not_recorded_again(app: Application) -> None:
    members = prepare_with_dues(app)
    first = pay(app, "100", party_id=members["Nacelle"], operation="HA-77")
    before = dump_tables(app.store)
    assert pay(app, "100", party_id=members["Nacelle"], operation="HA-77") == first
    assert dump_tables(app.store) == before
    assert pay(app, "100", party_id=members["Nacelle"], operation="HA-78", is_another=True) != first


def test_a_held_cheque_counts_as_received_from_its_deposit(app: Application, clock: FixedClock) -> None:
    members = prepare_with_dues(app)
    company = members["Caillou"]

    # Only a cheque can be held.
    with pytest.raises(ValidationError):
        pay(app, "300", party_id=company, deposit_from=KEPT_UNTIL)

    cheque = {"method": PaymentMethod.CHEQUE, "cheque_number": "0042", "deposit_from": KEPT_UNTIL}
    pay(app, "300", party_id=company, **cheque)
    due = due_of(app, company)
    row = get_latest_payment(app)
    assert due.paid == 0
    assert due.kept_until == KEPT_UNTIL
    assert company not in find_parties_to_remind(app)
    assert row.kept_until == KEPT_UNTIL
    assert not row.is_received
    assert row.allocated_to == "COT-2027-0002"

    # It cannot be deposited before the agreed day.
    deposit = RecordChequeDeposit(id=row.id, version=row.version, banked_on=TODAY)
    with pytest.raises(ValidationError) as refused:
        app.dues.mark_cheque_deposited(deposit)
    assert set(refused.value.errors) == {"banked_on"}

    # Its due is paid from the day of the deposit, not before.
    clock.instant = JULY
    deposit = RecordChequeDeposit(id=row.id, version=row.version, banked_on=date(2027, 7, 2))
    assert_undoable(app, lambda: app.dues.mark_cheque_deposited(deposit))
    assert due_of(app, company).balance == 0
    assert [row.balance for row in app.dues.debts(date(2027, 7, 1)) if row.party_id == company] == [300]

    # It cannot be deposited twice.
    with pytest.raises(NoFundsAvailableError):
        app.dues.mark_cheque_deposited(
            RecordChequeDeposit(id=row.id, version=get_latest_payment(app).version, banked_on=date(2027, 7, 2))
        )


def test_a_held_cheque_leaves_a_credit_for_what_was_paid_otherwise_meanwhile(
    app: Application, clock: FixedClock
) -> None:
    members = prepare_with_dues(app)
    company = members["Caillou"]
    pay(app, "300", party_id=company, method=PaymentMethod.CHEQUE, deposit_from=KEPT_UNTIL)
    held_cheque = get_latest_payment(app)
    pay(app, "200", party_id=company, is_another=True)

    clock.instant = JULY
    app.dues.mark_cheque_deposited(
        RecordChequeDeposit(id=held_cheque.id, version=held_cheque.version, banked_on=JULY.date())
    )
    assert due_of(app, company).balance == 0
    assert app.dues.payment_draft(company).credit == 200


def test_a_held_cheque_that_is_given_back_pays_nothing_and_reminders_resume(app: Application) -> None:
    members = prepare_with_dues(app)
    pay(app, "300", party_id=members["Caillou"], method=PaymentMethod.CHEQUE, deposit_from=KEPT_UNTIL)
    row = get_latest_payment(app)
    app.dues.cancel_payment(CancelPayment(id=row.id, version=row.version, reason="Rendu"))
    due = due_of(app, members["Caillou"])
    assert due.paid == 0
    assert due.kept_until is None
    assert due.party_id in find_parties_to_remind(app)


def test_fees_reductions_and_vat_are_added_to_a_due_but_cannot_lower_it_below_what_was_paid(app: Application) -> None:
    members = prepare_with_dues(app)
    due = due_of(app, members["Brume"])
    amounts = {AdjustmentKind.ENTRY_FEE: Decimal(100), AdjustmentKind.REDUCTION: Decimal(220)}
    command = AddDueLines(
        id=due.id, version=due.version, amounts=amounts, vat_rate=Decimal(20), reason="Première année"
    )
    assert_undoable(app, lambda: app.dues.add_due_lines(command))
    due = due_of(app, members["Brume"])
    assert due.called == 576
    assert [(line.kind, line.amount) for line in due.lines] == [
        (AdjustmentKind.ENTRY_FEE, 100),
        (AdjustmentKind.REDUCTION, -220),
        (AdjustmentKind.VAT, 96),
    ]

    pay(app, "500", party_id=members["Brume"])
    due = due_of(app, members["Brume"])
    with pytest.raises(DuePaidError):
        app.dues.add_due_lines(
            AddDueLines(id=due.id, version=due.version, amounts={AdjustmentKind.REDUCTION: Decimal(100)})
        )

    # A command without any amount, or with a negative one, is invalid.
    for wrong in ({}, {AdjustmentKind.REDUCTION: Decimal(-5)}):
        with pytest.raises(ValidationError):
            AddDueLines(id=due.id, version=due.version, amounts=wrong)


def test_a_due_in_instalments_is_late_only_for_the_instalment_that_is_overdue(
    app: Application, clock: FixedClock
) -> None:
    members = prepare_with_dues(app)
    company = members["Brume"]
    due = due_of(app, members["Brume"])
    agreed = tuple(
        ScheduledInstalment(due_on=day, amount=Decimal(300)) for day in (date(2027, 6, 15), date(2027, 9, 15))
    )

    # The instalments must add up to the due.
    with pytest.raises(ValidationError) as refused:
        app.dues.agree_instalments(AgreeInstalments(id=due.id, version=due.version, parts=agreed[:1]))
    assert set(refused.value.errors) == {"parts"}

    assert_undoable(
        app, lambda: app.dues.agree_instalments(AgreeInstalments(id=due.id, version=due.version, parts=agreed))
    )
    assert (due_of(app, company).standing, due_of(app, company).due_on) == (DuesStatus.DUE, date(2027, 6, 15))
    assert app.dues.dues_status(company).is_up_to_date
    assert not app.dues.dues_status(company, date(2027, 5, 31)).is_up_to_date, "it was late before that was agreed"

    # In July, only the instalment of June is late and reminded.
    clock.instant = JULY
    due = due_of(app, company)
    assert (due.standing, due.balance, due.overdue) == (DuesStatus.LATE, 600, 300)
    figures = app.dues.campaign_detail().figures
    assert (figures.late.amount, figures.to_come.amount) == (1800, 300)
    debtor = app.dues_letters.prepare_reminders().debtors[company]
    assert (debtor.owed, debtor.dues[0].called) == (300, 300)

    pay(app, "300", party_id=company)
    assert due_of(app, company).due_on == date(2027, 9, 15)
    assert app.dues.dues_status(company).is_up_to_date

    # Without instalments, the due is late again.
    due = due_of(app, company)
    app.dues.agree_instalments(AgreeInstalments(id=due.id, version=due.version))
    assert due_of(app, company).standing is DuesStatus.LATE
