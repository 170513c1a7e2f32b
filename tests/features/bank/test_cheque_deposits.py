"""Test statements that are imported before any slip is made, with cheques in instalments."""

from datetime import date, timedelta
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.errors import DuplicatePaymentError, OperationCancelledError, ValidationError
from secretariat.core.questions import answering
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.rows import ReconciliationLineRow
from secretariat.features.bank.rules.proposals import BankLineShare, MatchKind, needs_explicit_choice
from secretariat.features.bank.service import BankService
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.dashboard import _load_cheque_todos
from secretariat.features.ledger.models import Payment
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from tests.helpers.services.bank_sample import accept_first_proposals, class_line, classed, import_bank_lines
from tests.helpers.services.instalment_cheques import APRIL, JANUARY, InstalmentClub
from tests.helpers.tables import assert_undoable


@pytest.fixture
def club(app: Application) -> InstalmentClub:
    return InstalmentClub(app)


def list_proposed_ids(row: ReconciliationLineRow) -> list[int | None]:
    return [share.transaction_id for share in row.proposals[0].shares]


def test_a_held_cheque_whose_date_has_come_is_proposed_first_and_banked_by_its_line(
    app: Application, club: InstalmentClub
) -> None:
    january, april = club.pay(club.anne, JANUARY, APRIL)
    (row,) = import_bank_lines(app, "11/01/2028;3446340 REMISE DE CHEQUE;;20,00")
    assert list_proposed_ids(row) == [january]

    assert_undoable(app, lambda: accept_first_proposals(app, row))
    assert app.dues.undeposited_cheques().ids == (april,)
    assert club.balances(club.anne)[2027] == 20
    assert (club.bank_balance(date(2028, 1, 10)), club.bank_balance(date(2028, 1, 11))) == (0, 20)


@pytest.mark.parametrize("first", [0, 1])
def test_each_deposit_takes_the_cheques_of_its_own_date_whichever_is_matched_first(
    app: Application, club: InstalmentClub, first: int
) -> None:
    by_date = list(zip(club.pay(club.anne, JANUARY, APRIL), club.pay(club.paul, JANUARY, APRIL), strict=True))
    rows = import_bank_lines(app, "11/01/2028;REMISE DE CHEQUE;;40,00", "08/04/2028;REMISE DE CHEQUE;;40,00")
    assert [tuple(list_proposed_ids(row)) for row in rows] == by_date

    accept_first_proposals(app, rows[first])
    accept_first_proposals(app, *app.service(BankService).unmatched_lines())
    assert app.dues.undeposited_cheques().ids == ()
    assert app.ledger.report(2027).income == 80


@pytest.mark.parametrize("amount", ["20,00", "40,00"])
def test_the_user_chooses_among_equal_cheques(app: Application, club: InstalmentClub, amount: str) -> None:
    for party_id in (club.anne, club.paul, club.michel):
        club.pay(party_id, JANUARY)
    (row,) = import_bank_lines(app, f"11/01/2028;REMISE DE CHEQUE;;{amount}")

    assert all(list_proposed_ids(row))
    assert needs_explicit_choice(row.proposals)


def test_the_slip_of_another_month_is_not_taken_for_cheques_of_the_same_total(
    app: Application, club: InstalmentClub
) -> None:
    january, february, march = club.pay(club.anne, JANUARY, date(2028, 2, 5), date(2028, 3, 5), amount=10)
    slip = app.dues.create_deposit_slip([february], on=date(2028, 2, 7))
    rows = import_bank_lines(app, *(f"11/0{month}/2028;REMISE DE CHEQUE;;10,00" for month in (1, 2, 3)))
    assert [list_proposed_ids(row) for row in rows] == [[january], [slip.id], [march]]


@pytest.mark.parametrize("text", ["REMISE CHEQUE ANNE ROYER", "REMISE CHEQUE"])
def test_a_named_or_chosen_member_is_offered_her_cheque_before_her_debt(
    app: Application, club: InstalmentClub, text: str
) -> None:
    (cheque,) = club.pay(club.anne, JANUARY)
    (row,) = import_bank_lines(app, f"11/01/2028;{text};;20,00")

    assert list_proposed_ids(row) == [cheque]
    assert app.service(BankService).proposals_for(row.id, club.anne)[0].shares[0].transaction_id == cheque


def test_a_transfer_is_not_taken_for_the_deposit_of_a_held_cheque(app: Application, club: InstalmentClub) -> None:
    club.pay(club.anne, JANUARY)
    (row,) = import_bank_lines(app, "11/01/2028;VIR ANNE ROYER;;20,00")
    assert list_proposed_ids(row) == [None]


@pytest.mark.parametrize("is_undone", [False, True])
def test_unmatching_or_undoing_holds_the_cheques_again(app: Application, club: InstalmentClub, is_undone: bool) -> None:
    bank = app.service(BankService)
    january, _april = club.pay(club.anne, JANUARY, APRIL)
    (row,) = import_bank_lines(app, "11/01/2028;REMISE DE CHEQUE;;60,00")
    before = (app.dues.undeposited_cheques(), app.ledger.report(2027))

    # A new payment takes a number, so that the undo cannot replay the journal.
    shares = (
        BankLineShare(MatchKind.PAYMENT, Decimal(20), transaction_id=january),
        BankLineShare(MatchKind.PAYMENT, Decimal(40), club.paul),
    )
    bank.match([MatchLine(line_id=row.id, shares=shares)])
    if is_undone:
        app.undo()
    else:
        bank.unmatch(row.id)
    assert (app.dues.undeposited_cheques(), app.ledger.report(2027)) == before


def test_a_cheque_that_was_banked_before_its_date_is_matched_by_hand(app: Application, club: InstalmentClub) -> None:
    (cheque,) = club.pay(club.anne, APRIL)
    (row,) = import_bank_lines(app, "11/01/2028;REMISE DE CHEQUE;;20,00")
    assert not any(share.transaction_id for proposal in row.proposals for share in proposal.shares)

    share = BankLineShare(MatchKind.PAYMENT, Decimal(20), transaction_id=cheque)
    app.service(BankService).match([MatchLine(line_id=row.id, shares=(share,))])
    assert club.bank_balance(date(2028, 1, 11)) == 20


def test_a_held_cheque_received_in_a_locked_period_is_banked_and_held_again(
    app: Application, club: InstalmentClub
) -> None:
    club.pay(club.anne, JANUARY)
    app.closing.lock(date(2027, 12, 31))
    (row,) = import_bank_lines(app, "11/01/2028;REMISE DE CHEQUE;;20,00")
    before = app.dues.undeposited_cheques()

    accept_first_proposals(app, row)
    assert club.bank_balance(app.today) == 20
    app.service(BankService).unmatch(row.id)
    assert app.dues.undeposited_cheques() == before


def test_the_bounce_of_a_held_cheque_waits_for_the_line_of_its_deposit(app: Application, club: InstalmentClub) -> None:
    club.pay(club.anne, JANUARY)
    deposit, bounce = import_bank_lines(app, "11/01/2028;REMISE CHEQUE;;20,00", "18/01/2028;CHEQUE IMPAYE;20,00;")
    with pytest.raises(ValidationError, match="d’abord la ligne de sa remise"):
        accept_first_proposals(app, bounce)

    accept_first_proposals(app, deposit, bounce)
    assert (club.bank_balance(app.today), club.balances(club.anne)[2027]) == (0, 40)


@pytest.mark.parametrize("payer", ["anne", "paul"])
def test_a_deposit_records_a_new_payment_only_on_request_while_cheques_wait(
    app: Application, club: InstalmentClub, payer: str
) -> None:
    club.pay(club.anne, JANUARY)
    (row,) = import_bank_lines(app, "11/01/2028;REMISE DE CHEQUE;;20,00")
    shares = (BankLineShare(MatchKind.PAYMENT, Decimal(20), getattr(club, payer)),)

    with pytest.raises(DuplicatePaymentError):
        app.service(BankService).match([MatchLine(line_id=row.id, shares=shares)])
    app.service(BankService).match([MatchLine(line_id=row.id, shares=shares, is_another=True)])


def test_cheques_come_before_the_category_of_an_earlier_deposit(app: Application, club: InstalmentClub) -> None:
    (loto,) = import_bank_lines(app, "15/10/2027;REMISE CHEQUES AGENCE CHABEUIL;;20,00")
    class_line(app, loto, CategoryKey.EVENTS)
    (cheque,) = club.pay(club.anne, JANUARY)
    (row,) = import_bank_lines(app, "11/01/2028;REMISE CHEQUES AGENCE CHABEUIL;;20,00")
    assert list_proposed_ids(row) == [cheque]


def test_the_home_page_asks_for_no_slip_while_a_deposit_may_hold_the_cheques(
    app: Application, club: InstalmentClub
) -> None:
    club.pay(club.anne, JANUARY, APRIL)
    (row,) = import_bank_lines(app, "11/01/2028;REMISE DE CHEQUE;;20,00")
    assert [todo.verb for todo in _load_cheque_todos(app, app.store.clock.now())] == ["Rapprocher"]

    accept_first_proposals(app, row)
    assert [todo.verb for todo in _load_cheque_todos(app, app.store.clock.now())] == ["Faire la remise"]


@pytest.mark.parametrize("action", ["create_deposit_slip", "mark_cheques_deposited"])
def test_depositing_cheques_asks_first_if_a_statement_may_show_them(
    app: Application, club: InstalmentClub, action: str
) -> None:
    cheques = club.pay(club.anne, JANUARY, APRIL)
    import_bank_lines(app, "11/01/2028;REMISE DE CHEQUE;;20,00")

    with answering(lambda question: question.highlights_alternative), pytest.raises(OperationCancelledError):
        getattr(app.dues, action)(cheques)


def test_a_deposit_lists_only_the_cheques_whose_date_has_come(app: Application, club: InstalmentClub) -> None:
    january, _april = club.pay(club.anne, JANUARY, APRIL)
    deposit, transfer = import_bank_lines(app, "11/01/2028;REMISE DE CHEQUE;;35,00", "12/01/2028;VIR MAIRIE;;20,00")
    assert [item.id for item in deposit.deposit.items] == [january]
    assert not transfer.deposit.items


def test_a_deposit_close_to_a_slip_shows_it_unless_the_slip_has_its_own_line(
    app: Application, club: InstalmentClub
) -> None:
    slip = app.dues.create_deposit_slip(club.pay(club.anne, JANUARY) + club.pay(club.paul, JANUARY), on=JANUARY)
    (row,) = import_bank_lines(app, "08/01/2028;REMISE DE CHEQUE;;35,00")
    assert row.deposit.close_slip.id == slip.id
    assert [cheque.amount for cheque in row.deposit.close_slip.cheques] == [20, 20]

    rows = import_bank_lines(app, "09/01/2028;REMISE DE CHEQUE 2;;40,00")
    assert [row.deposit.close_slip for row in rows] == [None, None]


@pytest.mark.parametrize("has_slips", [True, False])
def test_the_accounts_are_the_same_with_slips_or_with_the_statement_alone(
    app: Application, club: InstalmentClub, has_slips: bool
) -> None:
    september = date(2027, 9, 14)
    anne = club.pay(club.anne, september, JANUARY, APRIL, amount=10)
    paul = club.pay(club.paul, september, JANUARY)
    deposits = {
        date(2027, 9, 16): [anne[0], paul[0]],
        date(2028, 1, 11): [anne[1], paul[1]],
        date(2028, 4, 8): anne[2:],
    }
    if has_slips:
        for day, cheque_ids in deposits.items():
            app.dues.create_deposit_slip(cheque_ids, on=day)

    lines = [
        f"{day:%d/%m/%Y};REMISE DE CHEQUE;;{amount},00" for day, amount in zip(deposits, (30, 30, 10), strict=True)
    ]
    for row in import_bank_lines(app, *lines):
        accept_first_proposals(app, row)

    report = app.ledger.report(2027)
    assert (report.income, report.held_cheques) == (70, 0)
    assert (club.balances(club.anne)[2027], club.balances(club.paul)[2027]) == (10, 0)
    assert [club.bank_balance(day) for day in deposits] == [30, 60, 70]
    assert [club.bank_balance(day - timedelta(days=1)) for day in list(deposits)[1:]] == [30, 60]
    assert (len(app.dues.payments(since=september)), app.dues.undeposited_cheques().ids) == (5, ())


def pay_today(app: Application, party_id: int, amount: int) -> int:
    return app.dues.record_payment(
        RecordPayment(party_id=party_id, paid_on=app.today, amount=Decimal(amount), method=PaymentMethod.CHEQUE)
    )


def test_a_deposit_lists_and_redates_a_cheque_that_kept_the_date_of_its_typing(
    app: Application, club: InstalmentClub
) -> None:
    bank = app.service(BankService)
    (january,) = club.pay(club.anne, JANUARY)
    late = pay_today(app, club.paul, 25)
    (row,) = import_bank_lines(app, "11/01/2028;REMISE DE CHEQUE;;45,00")
    assert [item.id for item in row.deposit.items] == [january, late]

    bank.match([MatchLine(line_id=row.id, shares=tuple(item.share for item in row.deposit.items))])
    assert (club.bank_balance(date(2028, 1, 11)), app.dues.undeposited_cheques().ids) == (45, ())

    bank.unmatch(row.id)
    with app.store.read() as unit:
        cheque = unit.session.get_one(Payment, late)
        assert (cheque.paid_on, cheque.deposit_from) == (app.today, app.today)


@pytest.mark.parametrize("is_dues", [True, False])
def test_the_rest_of_a_deposit_is_questioned_while_a_cheque_with_a_later_date_waits(
    app: Application, club: InstalmentClub, is_dues: bool
) -> None:
    club.pay(club.anne, JANUARY)
    pay_today(app, club.paul, 25)
    (row,) = import_bank_lines(app, "11/01/2028;REMISE DE CHEQUE;;45,00")
    rest = BankLineShare(MatchKind.PAYMENT, Decimal(25), club.paul) if is_dues else classed(app, 25, CategoryKey.EVENTS)

    with pytest.raises(DuplicatePaymentError, match="25,00"):
        app.service(BankService).match([MatchLine(line_id=row.id, shares=(row.deposit.items[0].share, rest))])


def test_a_cheque_held_for_later_does_not_question_a_deposit(app: Application, club: InstalmentClub) -> None:
    club.pay(club.anne, APRIL)
    (row,) = import_bank_lines(app, "11/01/2028;REMISE DE CHEQUE;;45,00")
    class_line(app, row, CategoryKey.EVENTS)
    assert not app.service(BankService).unmatched_lines()


def test_nothing_is_preselected_if_several_sets_of_cheques_fit(app: Application, club: InstalmentClub) -> None:
    club.pay(club.michel, date(2027, 9, 14), amount=15)
    club.pay(club.michel, date(2027, 10, 14), amount=20)
    club.pay(club.anne, JANUARY, amount=10)
    club.pay(club.paul, JANUARY, amount=10)
    (row,) = import_bank_lines(app, "11/01/2028;REMISE DE CHEQUE;;20,00")
    assert needs_explicit_choice(row.proposals)
