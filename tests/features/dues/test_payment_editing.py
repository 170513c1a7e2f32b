"""Test that a corrected payment gives the accounts, slips and papers of one that was right from the start."""

from datetime import date
from decimal import Decimal
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.errors import ValidationError
from secretariat.core.questions import answering
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.rules.proposals import MatchKind
from secretariat.features.bank.service import BankService
from secretariat.features.dues.commands import EditPayment, RefundCredit
from secretariat.features.dues.queries.deposits import load_slip_corrections
from secretariat.features.dues.rows.payments import PaymentRow
from secretariat.features.ledger.duplicates import DuplicateChequeError
from secretariat.features.ledger.models import DepositSlip
from secretariat.features.ledger.queries.accounts import load_account_balances, load_default_account_id
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKey, PaymentMethod
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.families import add_person
from tests.helpers.renewing_club import RenewingClub
from tests.helpers.services.accounting_sample import match_bank_line, pay, statement
from tests.helpers.services.dues_letters_sample import read_letter_texts
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases

PAID_ON = date(2026, 10, 5)
DEPOSITED_ON = date(2026, 10, 9)
YEAR_END = date(2026, 12, 31)


@pytest.fixture
def club(app: Application) -> RenewingClub:
    return RenewingClub(app)


def edit(app: Application, payment_id: int, **changes: Any) -> PaymentRow:
    return app.dues.payments(ids=[app.dues.edit_payment(EditPayment(id=payment_id, **changes))])[0]


def deposit_cheque(app: Application, party_id: int) -> int:
    payment_id = pay(app, party_id, 40, PAID_ON, method=PaymentMethod.CHEQUE)
    app.dues.create_deposit_slip([payment_id], on=DEPOSITED_ON)
    return payment_id


def read_bank_and_cheques(app: Application, on: date | None = None) -> list[Decimal]:
    with app.store.read() as unit:
        balances = load_account_balances(unit.session, on or app.today)
        return [
            balances[load_default_account_id(unit.session, kind)] for kind in (AccountKind.BANK, AccountKind.CHEQUES)
        ]


def read_owed(app: Application, on: date) -> list[Decimal]:
    return [row.balance for row in app.dues.debts(on)]


def test_a_lower_amount_corrects_the_slip_and_lets_a_later_advance_pay_the_rest(
    app: Application, club: RenewingClub
) -> None:
    payment_id = deposit_cheque(app, club.paul)
    pay(app, club.paul, 15, date(2027, 1, 20), method=PaymentMethod.CASH, keep_credit=True)

    assert_undoable(app, lambda: edit(app, payment_id, amount=Decimal(25)))

    assert app.dues.deposit_slips()[0].total == 25
    assert read_bank_and_cheques(app, DEPOSITED_ON) == [25, 0]
    assert read_owed(app, YEAR_END) == [15]
    assert read_owed(app, date(2027, 1, 20)) == []


def test_a_higher_amount_turns_a_later_payment_into_an_advance(app: Application, club: RenewingClub) -> None:
    payment_id = pay(app, club.paul, 25, PAID_ON)
    later_id = pay(app, club.paul, 15)

    assert edit(app, payment_id, amount=Decimal(40)).credit == 0
    assert read_owed(app, PAID_ON) == []
    assert app.dues.payments(ids=[later_id])[0].credit == 15


def test_the_preview_names_the_other_payment_that_a_correction_changes(app: Application, club: RenewingClub) -> None:
    payment_id = pay(app, club.paul, 25, PAID_ON)
    (later,) = app.dues.payments(ids=[pay(app, club.paul, 15)])

    preview = app.dues.preview_payment_edit(EditPayment(id=payment_id, amount=Decimal(40)))

    assert f"Cela change aussi ce que règle le paiement {later.number} ({later.name})." in preview.consequences


def test_a_notice_says_whose_dues_an_advance_pays(app: Application, club: RenewingClub) -> None:
    (payment,) = app.dues.payments(ids=[pay(app, club.paul, 40, PAID_ON)])
    pay(app, club.paul, 15, date(2027, 1, 20), method=PaymentMethod.CASH, keep_credit=True)
    (due,) = app.dues.member_dues(club.paul)
    notices: list[str] = []
    app.store.changes.subscribe(lambda changes: notices.extend(changes.notices))

    set_due_amount(app, due, 50, "Licence", changed_on=app.today)

    assert f"Une avance de 10,00 € sert à payer la cotisation de {payment.name}." in [
        " ".join(notice.split()) for notice in notices
    ]


def test_the_banks_correction_of_a_credited_slip_is_proposed_and_is_not_an_expense(
    app: Application, club: RenewingClub
) -> None:
    payment_id = deposit_cheque(app, club.paul)
    slip_id = app.dues.deposit_slips()[0].id
    match_bank_line(app, statement(app, (DEPOSITED_ON, "REM CHQ", 40)), MatchKind.SLIP, transaction_id=slip_id)
    statement(app, (date(2026, 10, 16), "REGUL ERREUR REMISE", -15))

    edit(app, payment_id, amount=Decimal(30))
    edit(app, payment_id, amount=Decimal(25))
    bank = app.service(BankService)
    (waiting,) = bank.unmatched_lines()
    bank.match([MatchLine(line_id=waiting.line.id, shares=waiting.proposals[0].shares)])

    assert bank.unmatched_lines() == ()
    assert club.balances(club.paul) == {2026: 15}
    assert read_bank_and_cheques(app) == [25, 0]


def test_changing_a_cheque_to_cash_removes_it_from_its_slip(app: Application, club: RenewingClub) -> None:
    assert edit(app, deposit_cheque(app, club.paul), method=PaymentMethod.CASH).slip_id is None
    assert app.dues.deposit_slips()[0].cancelled_on is not None
    assert club.balances(club.paul) == {2026: 0}
    assert read_bank_and_cheques(app) == [0, 0]


@pytest.mark.parametrize("is_credited", [False, True])
def test_a_deposited_cheque_changed_to_cash_and_back_returns_to_its_slip(
    app: Application, club: RenewingClub, is_credited: bool
) -> None:
    ids = [pay(app, club.paul, amount, PAID_ON, method=PaymentMethod.CHEQUE) for amount in (15, 25)]
    app.dues.create_deposit_slip(ids, on=DEPOSITED_ON)
    slip_id = app.dues.deposit_slips()[0].id
    if is_credited:
        match_bank_line(app, statement(app, (DEPOSITED_ON, "REM CHQ", 40)), MatchKind.SLIP, transaction_id=slip_id)
    edit(app, ids[0], method=PaymentMethod.CASH)

    with answering(lambda _question: True):
        assert edit(app, ids[0], method=PaymentMethod.CHEQUE).slip_id == slip_id

    assert [slip.total for slip in app.dues.deposit_slips()] == [40]
    assert read_bank_and_cheques(app, DEPOSITED_ON) == [40, 0]
    with app.store.read() as unit:
        slip = unit.get(DepositSlip, slip_id)
        assert slip.cheque_count == 2
        assert load_slip_corrections(unit.session, slip) == []


def test_a_payment_changed_back_to_a_cheque_says_how_to_deposit_it(app: Application, club: RenewingClub) -> None:
    payment_id = deposit_cheque(app, club.paul)
    edit(app, payment_id, method=PaymentMethod.CASH)

    preview = app.dues.preview_payment_edit(EditPayment(id=payment_id, method=PaymentMethod.CHEQUE))
    assert any("bordereau à la date du dépôt" in sentence for sentence in preview.consequences)

    edit(app, payment_id, method=PaymentMethod.CHEQUE)
    app.dues.create_deposit_slip([payment_id], on=DEPOSITED_ON)
    assert read_bank_and_cheques(app, DEPOSITED_ON) == [40, 0]


@pytest.mark.parametrize(("is_gift", "gift", "credit"), [(True, 60, 0), (False, 0, 60)])
def test_an_amount_raised_again_asks_whether_its_excess_is_a_gift(
    app: Application, club: RenewingClub, is_gift: bool, gift: int, credit: int
) -> None:
    payment_id = pay(app, club.paul, 100, PAID_ON, rest_category=CategoryKey.GIFTS)
    edit(app, payment_id, amount=Decimal(10))

    with answering(lambda _question: is_gift):
        payment = edit(app, payment_id, amount=Decimal(100))

    assert (payment.gift, payment.credit) == (gift, credit)
    assert read_owed(app, PAID_ON) == []


def test_a_corrected_payment_date_applies_but_cannot_follow_the_deposit(app: Application, club: RenewingClub) -> None:
    payment_id = deposit_cheque(app, club.paul)
    edit(app, payment_id, paid_on=date(2026, 9, 20))

    assert read_owed(app, date(2026, 9, 20)) == []
    with pytest.raises(ValidationError, match="remis en banque le 09/10/2026"):
        edit(app, payment_id, paid_on=YEAR_END)


def test_the_due_that_a_payment_created_follows_its_date(app: Application, club: RenewingClub) -> None:
    club.go_to(date(2028, 2, 1))
    edit(app, pay(app, club.anne, 40, date(2027, 10, 3)), paid_on=date(2028, 1, 3))

    assert club.anne not in [row.party_id for row in app.dues.debts(date(2027, 12, 31))]


def test_a_matched_payment_keeps_its_line_until_its_amount_changes(app: Application, club: RenewingClub) -> None:
    match_bank_line(app, statement(app, (PAID_ON, "VIR FABRE", 40)), MatchKind.PAYMENT, party_id=club.paul)
    payment_id = app.dues.payments()[0].id

    with pytest.raises(ValidationError, match="relevé"):
        edit(app, payment_id, paid_on=YEAR_END)
    edit(app, payment_id, payer_name="Luc Fabre")
    assert app.service(BankService).unmatched_lines() == ()

    assert_undoable(app, lambda: edit(app, payment_id, amount=Decimal(30)))
    assert len(app.service(BankService).unmatched_lines()) == 1


def test_a_held_cheque_can_change_its_date_and_number_but_not_to_a_used_number(
    app: Application, club: RenewingClub
) -> None:
    cheque: dict[str, Any] = {"method": PaymentMethod.CHEQUE, "bank": "CIC"}
    pay(app, club.paul, 10, cheque_number="11", **cheque)
    payment_id = pay(app, club.paul, 30, cheque_number="12", deposit_from=date(2027, 7, 1), **cheque)

    row = edit(app, payment_id, cheque_number="13", deposit_from=date(2027, 8, 1))

    assert row.cheque_number == "13"
    assert row.kept_until == date(2027, 8, 1)
    assert club.balances(club.paul) == {2026: 30}
    with pytest.raises(DuplicateChequeError):
        edit(app, payment_id, cheque_number="11")


@pytest.mark.parametrize(("keeps", "balances"), [(False, {2027: 0}), (True, {2026: 40, 2027: 0})])
def test_a_newcomer_moves_to_the_right_season_with_her_payment(
    app: Application, club: RenewingClub, keeps: bool, balances: dict[int, int]
) -> None:
    newcomer = add_person(app, "Zoé Blanc", joined_on=app.today)
    payment_id = pay(app, newcomer, 40)
    with answering(lambda _question: keeps):
        edit(app, payment_id, year=2027)

    assert club.balances(newcomer) == balances


def test_moving_a_payment_to_the_next_season_leaves_an_existing_member_owing_this_one(
    app: Application, club: RenewingClub
) -> None:
    payment_id = pay(app, club.paul, 40)
    edit(app, payment_id, year=2027)
    assert club.balances(club.paul) == {2026: 40, 2027: 0}

    edit(app, payment_id, year=2026)
    assert club.balances(club.paul) == {2026: 0}


def test_a_locked_amount_is_corrected_on_the_first_open_day(app: Application, club: RenewingClub) -> None:
    payment_id = deposit_cheque(app, club.paul)
    app.closing.lock(YEAR_END)

    preview = app.dues.preview_payment_edit(EditPayment(id=payment_id, amount=Decimal(25)))
    assert "01/01/2027" in preview.consequences[0]
    edit(app, payment_id, amount=Decimal(30))
    app.undo()
    edit(app, edit(app, payment_id, amount=Decimal(20)).id, amount=Decimal(25))

    assert read_bank_and_cheques(app, YEAR_END) == [40, 0]
    assert read_owed(app, YEAR_END) == []
    assert read_bank_and_cheques(app, date(2027, 1, 1)) == [25, 0]
    assert read_owed(app, date(2027, 1, 1)) == [15]


def read_receipt(app: Application, payment: PaymentRow) -> str:
    assert payment.party_id is not None
    return read_letter_texts(app.dues_letters.prepare_receipts([payment.id]), payment.party_id)[0]


def test_the_row_of_a_corrected_locked_payment_gives_the_day_it_was_received(
    app: Application, club: RenewingClub
) -> None:
    payment_id = pay(app, club.paul, 30, PAID_ON)
    app.closing.lock(YEAR_END)

    corrected = edit(app, payment_id, amount=Decimal(40))

    assert (corrected.received_on, corrected.paid_on) == (PAID_ON, date(2027, 1, 1))


def test_the_papers_of_a_corrected_locked_payment_give_the_day_it_was_received(
    app: Application, club: RenewingClub
) -> None:
    payment_id = pay(app, club.paul, 30, PAID_ON)
    app.closing.lock(YEAR_END)
    corrected = edit(app, payment_id, amount=Decimal(40))

    assert "05/10/2026" in read_receipt(app, corrected)
    assert "5 octobre 2026" in read_letter_texts(app.dues_letters.prepare_certificates(2026, [club.paul]), club.paul)[0]


def test_a_payment_corrected_after_two_locks_keeps_its_day_on_the_receipt(app: Application, club: RenewingClub) -> None:
    payment_id = pay(app, club.paul, 20, PAID_ON)
    app.closing.lock(YEAR_END)
    corrected = edit(app, payment_id, amount=Decimal(30))
    app.closing.lock(date(2027, 3, 31))

    assert "05/10/2026" in read_receipt(app, edit(app, corrected.id, amount=Decimal(40)))


def test_the_receipt_of_a_locked_payment_gives_its_corrected_date(app: Application, club: RenewingClub) -> None:
    payment_id = pay(app, club.paul, 40, PAID_ON)
    app.closing.lock(YEAR_END)

    assert "01/01/2027" in read_receipt(app, edit(app, payment_id, paid_on=date(2027, 1, 1)))


def test_the_receipt_of_a_replacement_gives_a_date_corrected_later(app: Application, club: RenewingClub) -> None:
    payment_id = pay(app, club.paul, 30, PAID_ON)
    app.closing.lock(YEAR_END)
    corrected = edit(app, payment_id, amount=Decimal(40))

    assert "05/02/2027" in read_receipt(app, edit(app, corrected.id, paid_on=date(2027, 2, 5)))


def test_a_locked_payment_cannot_move_to_another_locked_date(app: Application, club: RenewingClub) -> None:
    payment_id = pay(app, club.paul, 40, PAID_ON)
    app.closing.lock(YEAR_END)
    with pytest.raises(ValidationError, match="verrouillée"):
        edit(app, payment_id, paid_on=DEPOSITED_ON)


def test_a_payment_cannot_be_lowered_below_its_refund_or_dated_after_it(app: Application, club: RenewingClub) -> None:
    (row,) = app.dues.payments(ids=[pay(app, club.paul, 70, PAID_ON, keep_credit=True)])
    app.dues.refund_credit(RefundCredit(id=row.id, version=row.version, amount=Decimal(30), refunded_on=YEAR_END))

    with pytest.raises(ValidationError, match="au moins 10"):
        edit(app, row.id, amount=Decimal(20))
    with pytest.raises(ValidationError, match="remboursé le"):
        edit(app, row.id, paid_on=app.today)
    edit(app, row.id, amount=Decimal(60))
    assert club.balances(club.paul) == {2026: 10}
