"""Test payments, slips, reminders and receipts for tickets, sales and gifts."""

from __future__ import annotations

import io
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.errors import UserError, ValidationError
from secretariat.features.dues.commands import CancelPayment, EditPayment, GiveCredit
from secretariat.features.dues.debt_todos import iter_other_debt_todos
from secretariat.features.dues.routes import SendReceivableRemindersRoute
from secretariat.features.dues.rows.payments import PaymentRow
from secretariat.features.dues.rules.reminder_schedule import OTHER_REMINDER, ReminderHoldReason, ReminderLevel
from secretariat.features.dues.rules.settlement import DuesStatus
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKey, PaymentReversal
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.services.deposit_slips import cheque
from tests.helpers.services.dues_letters_sample import (
    create_debtors,
    read_letter_texts,
    record_sent_letter,
)
from tests.helpers.services.dues_sample import add_member, build_dues_call, prepare, prepare_with_dues, save_scale
from tests.helpers.services.events import draft
from tests.helpers.services.other_debts import add_sale
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases
MAY = date(2027, 5, 10)


def load_payment(app: Application, payment_id: int) -> PaymentRow:
    return app.dues.payments(ids=[payment_id])[0]


def list_parts(app: Application, payment_id: int) -> list[tuple[str, Decimal]]:
    return [(part.label, part.amount) for part in load_payment(app, payment_id).parts]


@pytest.mark.parametrize(
    ("amount", "parts"),
    [("25", [("Stand", 25)]), ("30", [("2027", 30)]), ("325", [("2027", 300), ("Stand", 25)])],
)
def test_a_payment_goes_to_the_debt_of_its_amount_or_else_to_dues_first(
    app: Application, amount: str, parts: list[tuple[str, int]]
) -> None:
    company = prepare_with_dues(app)["Caillou"]
    add_sale(app, "Stand", 25, party_id=company)
    add_sale(app, "Note de frais", -25, party_id=company)
    assert list_parts(app, app.dues.record_payment(cheque(company, amount, "1"))) == parts


def test_paying_a_sale_before_the_call_creates_no_due(app: Application) -> None:
    company = prepare(app)["Caillou"]
    save_scale(app)
    add_sale(app, "Stand", 25, party_id=company)
    app.dues.record_payment(cheque(company, "25", "1"))
    assert app.dues.member_dues(company) == ()
    assert app.dues.other_debts() == ()


def test_a_gift_pays_no_later_dues_and_its_receipt_says_so(app: Application) -> None:
    company = create_debtors(app)["Écume"]
    payment_id = app.dues.record_payment(cheque(company, "660", "1", rest_category=CategoryKey.GIFTS))
    app.dues.call_dues(build_dues_call(1, year=2028, called_on=app.today))
    assert [row.paid for row in app.dues.member_dues(company)] == [0, 600]

    receipts = app.dues_letters.prepare_receipts([payment_id])
    file = io.BytesIO()
    receipts.write_pages(file, receipts.addressees, ())
    text = flat(extract_pdf_text(file.getvalue()))
    assert "Votre don s’élève à 60,00 €" in text
    assert "prochaine cotisation" not in text


def test_a_non_members_credit_becomes_a_gift_with_a_receipt_and_stays_one_when_moved_to_a_member(
    app: Application,
) -> None:
    company = create_debtors(app)["Écume"]
    row = load_payment(app, app.dues.record_payment(cheque(None, "200", "1", payer="Zoé Untel")))
    command = GiveCredit(id=row.id, version=row.version, amount=Decimal(200), given_on=app.today)

    with pytest.raises(ValidationError):
        app.dues.give_credit(replace(command, amount=Decimal(201)))
    assert_undoable(app, lambda: app.dues.give_credit(command))

    printed, _email = read_letter_texts(app.dues_letters.prepare_receipts([row.id]), -row.id)
    assert "Votre don s’élève à 200,00 €" in printed
    assert "adhérent" not in printed

    app.dues.edit_payment(EditPayment(id=row.id, version=load_payment(app, row.id).version, party_id=company))
    assert list_parts(app, row.id) == [("Don", 200)]
    assert load_payment(app, row.id).credit == 0


def test_a_slip_can_be_backdated_to_its_cheques_and_names_what_each_pays(app: Application) -> None:
    company = prepare_with_dues(app)["Caillou"]
    add_sale(app, "Concert", 12, counterparty="Luc Roy")
    ids = [
        app.dues.record_payment(cheque(company, "360", "1", paid_on=MAY, rest_category=CategoryKey.GIFTS)),
        app.dues.record_payment(cheque(None, "12", "2", paid_on=MAY, payer="luc roy")),
    ]

    # A slip is dated neither before its cheques nor in the future.
    for day in (MAY - timedelta(days=1), app.today + timedelta(days=1)):
        with pytest.raises(UserError):
            app.dues.create_deposit_slip(ids, on=day)

    slip = app.dues.create_deposit_slip(ids, on=MAY)
    file = io.BytesIO()
    app.dues.write_deposit_slip(slip.id, file)
    text = flat(extract_pdf_text(file.getvalue()))
    assert slip.deposited_on == MAY
    assert slip.total == 372
    assert "Don (60,00 €)" in text
    assert "Concert" in text


def test_a_bounce_and_its_fee_are_one_step(app: Application) -> None:
    payment_id = app.dues.record_payment(cheque(prepare_with_dues(app)["Caillou"], "300", "1", paid_on=MAY))
    app.dues.create_deposit_slip([payment_id], on=MAY)
    version = load_payment(app, payment_id).version
    ending = PaymentReversal.BOUNCED
    command = CancelPayment(id=payment_id, version=version, reason="Impayé", ending=ending, fee=Decimal(15))

    assert_undoable(app, lambda: app.dues.cancel_payment(command))
    assert {row.kind: row.balance for row in app.ledger.accounts() if row.balance} == {AccountKind.BANK: -15}


def test_a_late_sale_is_reminded_without_touching_the_dues_or_leading_to_a_notice(app: Application) -> None:
    company = create_debtors(app)["Écume"]
    app.dues.record_payment(cheque(company, "600", "1"))
    sale_id = add_sale(app, "Formation", 300, party_id=company)
    for day in (date(2027, 3, 5), date(2027, 4, 5), date(2027, 4, 25)):
        record_sent_letter(app, company, day, kind=OTHER_REMINDER)

    debts = app.dues.debts_detail()
    (row,) = debts.others
    (todo,) = iter_other_debt_todos(debts, has_list=True)
    assert row.late == 300
    assert row.held is None
    assert row.level is not ReminderLevel.NOTICE
    assert todo.route == SendReceivableRemindersRoute()
    assert app.dues.dues_status(company).standing is DuesStatus.UP_TO_DATE
    assert company not in app.dues_letters.prepare_formal_notices().debtors

    for text in read_letter_texts(app.dues_letters.prepare_payment_reminders([sale_id]), company):
        assert "votre paiement pour « Formation ». Il reste 300,00 € à payer" in text
        assert not any(word in text for word in ("otisation", "demeure", "radiation"))

    record_sent_letter(app, company, date(2027, 5, 28), kind=OTHER_REMINDER)
    assert app.dues.debts_detail().others[0].held.hold is ReminderHoldReason.REMINDED


def test_a_guest_is_reminded_and_thanked_at_the_address_of_the_registration(app: Application) -> None:
    create_debtors(app)
    event_id = app.events.create_event(draft("Concert", app.today, member_price=Decimal(12), guest_price=Decimal(12)))
    app.events.register(RegisterParticipant(event_id=event_id, name="Luc Roy", email="luc@example.org"))
    (debt,) = app.dues.other_debts()
    (reminded,) = app.dues_letters.prepare_payment_reminders([debt.id]).addressees
    assert reminded.email == "luc@example.org"
    assert reminded.exclusion_reason is None

    app.dues.record_payment(cheque(None, "12", "1", payer="Luc Roy"))
    (thanked,) = app.dues_letters.prepare_receivable_receipts([debt.id]).addressees
    assert thanked.email == "luc@example.org"
    assert app.dues.other_debts() == ()


def test_next_years_call_includes_a_member_whose_joining_date_is_in_that_year(app: Application) -> None:
    prepare(app)
    newcomer = add_member(app, "Premier", headcount=1, joined_on=date(2028, 3, 15))
    app.dues.call_dues(build_dues_call(save_scale(app), year=2028, called_on=app.today))
    assert [row.due_on for row in app.dues.member_dues(newcomer)] == [date(2028, 3, 15)]
