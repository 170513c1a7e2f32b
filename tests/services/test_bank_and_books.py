"""Whatever is done at either end of a match, the accounts hold the money of the bank once."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.bank.commands import MatchLine
from secretariat.bank.rules.kinds import Heading, MatchKind
from secretariat.bank.service.explaining import MatchedMeanwhile
from secretariat.bank.service.releasing import HeldByLine
from secretariat.base.errors import Invalid
from secretariat.books.rows import Lack
from secretariat.books.rules import Locked
from secretariat.books.rules.chart import Account
from secretariat.books.rules.periods import Span
from secretariat.dues.commands import CancelPayment, RefundCredit
from secretariat.dues.rules import PaymentMethod
from secretariat.dues.rules.reminders import Hold
from tests.helpers.tables import assert_undoable
from tests.services.bank_sample import BRUME, arrive, take
from tests.services.books_sample import YEAR, explain, pay
from tests.services.dues_sample import called

LOCKED = Span(YEAR.first_on, date(2027, 5, 10))
OPEN = Span(date(2027, 5, 11), YEAR.last_on)


@pytest.fixture
def brume(app: Application) -> int:
    return called(app)["Brume"]


def balances(app: Application, span: Span = YEAR) -> tuple[Decimal, ...]:
    """The bank, what waits, and what the members owe of 2 100."""
    books = app.books.accounts(span)
    assert not any(total.difference for total in books.totals)
    accounts = (Account.BANK, Account.WAITING, Account.MEMBERS)
    return tuple(sum((entry.on_account(each) for entry in books.entries), Decimal(0)) for each in accounts)


def held(app: Application) -> list[int]:
    return [each.id for each in app.dues.debts_sheet().rows if each.held and each.held.hold is Hold.AT_BANK]


@pytest.mark.parametrize("is_late", [False, True], ids=["left undecided", "imported after the lock"])
def test_a_line_of_a_locked_day_is_explained_on_the_first_open_one(app: Application, brume: int, is_late: bool) -> None:
    if not is_late:
        arrive(app, BRUME)
    app.books.lock(LOCKED.last_on)
    before = app.books.accounts(LOCKED)
    (row,) = arrive(app, BRUME)
    assert (row.counts_on, held(app), balances(app)) == (OPEN.first_on, [brume], (600, -600, 2100))
    take(app, row)
    after = app.books.accounts(LOCKED)
    assert (after.entries, after.lines, after.totals) == (before.entries, before.lines, before.totals)
    assert (app.dues.payments()[0].paid_on, balances(app), balances(app, OPEN)[1]) == (OPEN.first_on, (600, 0, 1500), 0)
    app.undo()
    assert balances(app) == (600, -600, 2100)
    explain(app, row.id, MatchKind.CLASSED, heading=Heading.GIFT)
    app.books.lock(date(2027, 5, 12))
    with pytest.raises(Locked):
        app.bank.unmatch(row.id)


@pytest.mark.parametrize("day", [3, 14])
def test_a_transfer_typed_beside_its_locked_line_is_said_to_be_twice_until_it_is_matched(
    app: Application, brume: int, day: int
) -> None:
    arrive(app, BRUME)
    pay(app, brume, 600, date(2027, 5, day))
    app.books.lock(LOCKED.last_on)
    assert {gap.lack: gap.amount for gap in app.books.accounts(YEAR).gaps}[Lack.TWICE] == 600
    take(app, *app.bank.waiting())
    assert balances(app) == (600, 0, 1500)
    assert {Lack.TWICE, Lack.LINES}.isdisjoint(gap.lack for gap in app.books.accounts(YEAR).gaps)


@pytest.mark.parametrize("day", [1, 14])
def test_a_typed_transfer_takes_the_day_of_the_bank_as_long_as_it_is_matched(
    app: Application, brume: int, day: int
) -> None:
    pay(app, brume, 600, date(2027, 5, day))
    (row,) = arrive(app, BRUME)
    assert_undoable(app, lambda: take(app, row))
    assert [balances(app, Span(YEAR.first_on, date(2027, 5, last)))[0] for last in (2, 3)] == [0, 600]
    app.bank.unmatch(row.id)
    assert (app.dues.payments()[0].paid_on.day, balances(app)) == (day, (1200, -600, 1500))


@pytest.mark.parametrize("day", [3, 19])
def test_a_bounce_that_is_decided_again_leaves_the_cheque_good(app: Application, brume: int, day: int) -> None:
    pay(app, brume, 600, date(2027, 5, 3), method=PaymentMethod.CHEQUE, cheque_number="5177729")
    (row,) = arrive(app, f"{day:02d}/05/2027;CHQ IMPAYE 5177729;600,00;")
    before = balances(app)
    take(app, row)
    assert_undoable(app, lambda: app.bank.unmatch(row.id))
    assert (app.dues.payments()[0].cancelled_on, balances(app), app.bank.waiting()) == (None, before, (row,))


def test_the_number_of_another_cheque_speaks_against_a_bounce(app: Application, brume: int) -> None:
    pay(app, brume, 600, date(2027, 5, 3), method=PaymentMethod.CHEQUE, cheque_number="1234567")
    ((first,),) = (row.proposals for row in arrive(app, "19/05/2027;CHQ IMPAYE 3333333;600,00;"))
    assert (first.score < 50, first.clues[0].verdict) == (True, "against")


def test_a_stranger_is_told_from_the_member_whose_payment_was_typed(app: Application, brume: int) -> None:
    pay(app, brume, 300, date(2027, 5, 3))
    named, stranger = arrive(app, "03/05/2027;VIR SEPA RECU CAILLOU;;300,00", "04/05/2027;VIR SEPA RECU VIGIE;;300,00")
    assert named.proposals[0].shares[0].name == "Caillou & Fils"
    assert not any(each.shares[0].payment_id for each in named.proposals)
    assert stranger.proposals[0].clues[0].verdict == "against"


def test_a_part_of_the_dues_that_waits_at_the_bank_holds_the_reminder_too(app: Application, brume: int) -> None:
    arrive(app, "03/05/2027;VIR ATELIER BRUME;;250,00")
    assert held(app) == [brume]


def test_the_payment_of_a_group_bears_the_name_of_its_payer(app: Application, brume: int) -> None:
    take(app, *arrive(app, "03/05/2027;VIR SEPA RECU CASSIN SA COT-2027-0001 COT-2027-0002;;900,00"))
    assert app.dues.payments()[0].name == "CASSIN SA"


def cancel(app: Application) -> None:
    (row,) = app.dues.payments()
    app.dues.cancel_payment(CancelPayment(id=row.id, version=row.version, reason="Mauvais adhérent"))


@pytest.mark.parametrize("is_typed", [False, True])
def test_a_payment_that_is_cancelled_lets_its_line_wait_again(app: Application, brume: int, is_typed: bool) -> None:
    if is_typed:
        pay(app, brume, 600, date(2027, 5, 14))
    take(app, *arrive(app, BRUME))
    assert_undoable(app, lambda: cancel(app))
    assert (len(app.bank.waiting()), app.dues.payments()[0].cancel_reason) == (1, "Mauvais adhérent")
    assert balances(app) == balances(app, Span(YEAR.first_on, date(2027, 5, 20))) == (600, -600, 2100)


def test_a_matched_payment_is_neither_undone_nor_cancelled_under_a_lock(app: Application, brume: int) -> None:
    pay(app, brume, 600, date(2027, 5, 3))
    entry_id = app.history(limit=1)[0].id
    take(app, *arrive(app, BRUME))
    with pytest.raises(HeldByLine, match="décider"):
        app.undo(entry_id)
    app.books.lock(LOCKED.last_on)
    with pytest.raises(HeldByLine, match="verrouillée"):
        cancel(app)
    assert balances(app) == (600, 0, 1500)


@pytest.mark.parametrize(("amount", "is_typed"), [(280, False), (100, False), (280, True)])
def test_money_out_pays_a_credit_back_once(app: Application, brume: int, amount: int, is_typed: bool) -> None:
    take(app, *arrive(app, BRUME.replace("600", "880")))
    (paid,) = app.dues.payments()
    if is_typed:
        day = date(2027, 5, 18)
        app.dues.refund_credit(RefundCredit(id=paid.id, version=paid.version, amount=Decimal(amount), refunded_on=day))
    (row,) = arrive(app, f"19/05/2027;VIR EMIS ATELIER BRUME;{amount},00;")
    assert (Lack.TWICE in {gap.lack for gap in app.books.accounts(YEAR).gaps}, row.is_certain) == (is_typed, False)
    assert_undoable(app, lambda: take(app, row))
    assert (app.dues.payment_draft(brume).credit, balances(app)) == (280 - amount, (880 - amount, 0, 1500))
    assert app.books.accounts(YEAR).lines[-1].pieces == (paid.number,)
    assert app.bank.explained()[-1].shares[0].name == "Atelier Brume"
    (other,) = arrive(app, "20/05/2027;VIR EMIS;281,00;")
    again = row.proposals[0].shares[0]._replace(amount=other.line.amount)
    with pytest.raises(MatchedMeanwhile if is_typed else Invalid):
        app.bank.match([MatchLine(line_id=other.id, shares=(again,))])
    assert_undoable(app, lambda: app.bank.unmatch(row.id))
    assert app.dues.payment_draft(brume).credit == (0 if is_typed else 280)


def test_a_cheque_that_is_kept_is_said_on_the_transfer_of_its_member(app: Application, brume: int) -> None:
    pay(app, brume, 200, method=PaymentMethod.CHEQUE, cheque_number="1", deposit_from=date(2027, 9, 1))
    (row,) = arrive(app, BRUME)
    assert (row.is_certain, row.proposals[0].clues[-1].values) == (False, {"amount": 200, "day": date(2027, 9, 1)})
