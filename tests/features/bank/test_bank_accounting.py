"""Whatever is done at either end of a match, the accounts hold the money of the bank once."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.errors import ValidationError
from secretariat.features.accounting.bank_matches import BankMatchConflictError
from secretariat.features.accounting.commands import UnlockAccounts
from secretariat.features.accounting.documents.export_tables import build_accounting_tables
from secretariat.features.accounting.rows import AccountingDocumentKind, ClosingIssueKind
from secretariat.features.accounting.rules import PeriodLockedError
from secretariat.features.accounting.rules.bank_lines import BankCategory, MatchKind
from secretariat.features.accounting.rules.chart_of_accounts import LedgerAccount
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.service import AlreadyMatchedError, BankService
from secretariat.features.dues.commands import CancelPayment, RefundCredit
from secretariat.features.dues.rules.reminder_schedule import ReminderHoldReason
from secretariat.features.dues.service.deposit_slips_and_batches import DepositSlipFinalError
from secretariat.features.dues.service.payments import PaymentNotEditableError
from secretariat.features.finance.rules import PaymentMethod, PaymentReversal
from secretariat.features.finance.rules.periods import AccountingPeriod
from tests.helpers.services.accounting_sample import YEAR, match_bank_line, pay
from tests.helpers.services.bank_sample import BRUME, accept_first_proposals, import_bank_lines
from tests.helpers.services.dues_sample import prepare_with_dues
from tests.helpers.tables import assert_undoable

LOCKED = AccountingPeriod(YEAR.first_on, date(2027, 5, 10))
OPEN = AccountingPeriod(date(2027, 5, 11), YEAR.last_on)


@pytest.fixture
def brume(app: Application) -> int:
    return prepare_with_dues(app)["Brume"]


def balances(app: Application, span: AccountingPeriod = YEAR) -> tuple[Decimal, ...]:
    """Return the balances of the bank, suspense and member accounts."""
    ledger = app.accounting.accounts(span)
    assert not any(total.difference for total in ledger.totals)
    accounts = (LedgerAccount.BANK, LedgerAccount.WAITING, LedgerAccount.MEMBERS)
    return tuple(sum((entry.net_amount(account) for entry in ledger.entries), Decimal(0)) for account in accounts)


def held(app: Application) -> list[int]:
    return [
        debt.id for debt in app.dues.debts_detail().rows if debt.held and debt.held.hold is ReminderHoldReason.AT_BANK
    ]


@pytest.mark.parametrize("is_late", [False, True], ids=["left undecided", "imported after the lock"])
def test_a_line_of_a_locked_day_is_explained_on_the_first_open_one(app: Application, brume: int, is_late: bool) -> None:
    if not is_late:
        import_bank_lines(app, BRUME)
    app.accounting.lock(LOCKED.last_on)
    before = app.accounting.accounts(LOCKED)
    (row,) = import_bank_lines(app, BRUME)
    assert (row.counts_on, held(app), balances(app)) == (OPEN.first_on, [brume], (600, -600, 2100))
    accept_first_proposals(app, row)
    after = app.accounting.accounts(LOCKED)
    assert (after.entries, after.lines, after.totals) == (before.entries, before.lines, before.totals)
    assert (app.dues.payments()[0].paid_on, balances(app), balances(app, OPEN)[1]) == (OPEN.first_on, (600, 0, 1500), 0)
    app.undo()
    assert balances(app) == (600, -600, 2100)
    match_bank_line(app, row.id, MatchKind.CLASSED, heading=BankCategory.GIFT)
    app.accounting.lock(date(2027, 5, 12))
    with pytest.raises(PeriodLockedError):
        app.service(BankService).unmatch(row.id)


@pytest.mark.parametrize("day", [3, 14])
def test_a_transfer_typed_beside_its_locked_line_is_said_to_be_twice_until_it_is_matched(
    app: Application, brume: int, day: int
) -> None:
    import_bank_lines(app, BRUME)
    pay(app, brume, 600, date(2027, 5, day))
    app.accounting.lock(LOCKED.last_on)
    assert {gap.lack: gap.amount for gap in app.accounting.accounts(YEAR).gaps}[ClosingIssueKind.TWICE] == 600
    accept_first_proposals(app, *app.service(BankService).unmatched_lines())
    assert balances(app) == (600, 0, 1500)
    assert {ClosingIssueKind.TWICE, ClosingIssueKind.LINES}.isdisjoint(
        gap.lack for gap in app.accounting.accounts(YEAR).gaps
    )


@pytest.mark.parametrize("day", [1, 14])
def test_a_typed_transfer_takes_the_day_of_the_bank_as_long_as_it_is_matched(
    app: Application, brume: int, day: int
) -> None:
    pay(app, brume, 600, date(2027, 5, day))
    (row,) = import_bank_lines(app, BRUME)
    assert_undoable(app, lambda: accept_first_proposals(app, row))
    assert [balances(app, AccountingPeriod(YEAR.first_on, date(2027, 5, last)))[0] for last in (2, 3)] == [0, 600]
    app.service(BankService).unmatch(row.id)
    assert (app.dues.payments()[0].paid_on.day, balances(app)) == (day, (1200, -600, 1500))


@pytest.mark.parametrize("day", [3, 19])
def test_a_bounce_that_is_decided_again_leaves_the_cheque_good(app: Application, brume: int, day: int) -> None:
    pay(app, brume, 600, date(2027, 5, 3), method=PaymentMethod.CHEQUE, cheque_number="5177729")
    (row,) = import_bank_lines(app, f"{day:02d}/05/2027;CHQ IMPAYE 5177729;600,00;")
    before = balances(app)
    accept_first_proposals(app, row)
    assert_undoable(app, lambda: app.service(BankService).unmatch(row.id))
    assert (app.dues.payments()[0].cancelled_on, balances(app), app.service(BankService).unmatched_lines()) == (
        None,
        before,
        (row,),
    )


def test_the_number_of_another_cheque_speaks_against_a_bounce(app: Application, brume: int) -> None:
    pay(app, brume, 600, date(2027, 5, 3), method=PaymentMethod.CHEQUE, cheque_number="1234567")
    ((first,),) = (row.proposals for row in import_bank_lines(app, "19/05/2027;CHQ IMPAYE 3333333;600,00;"))
    assert (first.score < 50, first.clues[0].verdict) == (True, "against")


def test_a_stranger_is_told_from_the_member_whose_payment_was_typed(app: Application, brume: int) -> None:
    pay(app, brume, 300, date(2027, 5, 3))
    named, stranger = import_bank_lines(
        app, "03/05/2027;VIR SEPA RECU CAILLOU;;300,00", "04/05/2027;VIR SEPA RECU VIGIE;;300,00"
    )
    assert named.proposals[0].shares[0].name == "Caillou & Fils"
    assert not any(proposal.shares[0].payment_id for proposal in named.proposals)
    assert stranger.proposals[0].clues[0].verdict == "against"


def test_a_part_of_the_dues_that_waits_at_the_bank_holds_the_reminder_too(app: Application, brume: int) -> None:
    import_bank_lines(app, "03/05/2027;VIR ATELIER BRUME;;250,00")
    assert held(app) == [brume]


def test_the_payment_of_a_group_bears_the_name_of_its_payer(app: Application, brume: int) -> None:
    accept_first_proposals(
        app, *import_bank_lines(app, "03/05/2027;VIR SEPA RECU CASSIN SA COT-2027-0001 COT-2027-0002;;900,00")
    )
    assert app.dues.payments()[0].name == "CASSIN SA"


def cancel(app: Application) -> None:
    (row,) = app.dues.payments()
    app.dues.cancel_payment(CancelPayment(id=row.id, version=row.version, reason="Mauvais adhérent"))


@pytest.mark.parametrize("is_typed", [False, True])
def test_a_payment_that_is_cancelled_lets_its_line_wait_again(app: Application, brume: int, is_typed: bool) -> None:
    if is_typed:
        pay(app, brume, 600, date(2027, 5, 14))
    accept_first_proposals(app, *import_bank_lines(app, BRUME))
    assert_undoable(app, lambda: cancel(app))
    assert (len(app.service(BankService).unmatched_lines()), app.dues.payments()[0].cancel_reason) == (
        1,
        "Mauvais adhérent",
    )
    assert balances(app) == balances(app, AccountingPeriod(YEAR.first_on, date(2027, 5, 20))) == (600, -600, 2100)


def test_a_matched_payment_is_neither_undone_nor_cancelled_under_a_lock(app: Application, brume: int) -> None:
    pay(app, brume, 600, date(2027, 5, 3))
    entry_id = app.history(limit=1)[0].id
    accept_first_proposals(app, *import_bank_lines(app, BRUME))
    with pytest.raises(BankMatchConflictError, match="décider"):
        app.undo(entry_id)
    app.accounting.lock(LOCKED.last_on)
    with pytest.raises(BankMatchConflictError, match="verrouillée"):
        cancel(app)
    assert balances(app) == (600, 0, 1500)


@pytest.mark.parametrize(("amount", "is_typed"), [(280, False), (100, False), (280, True)])
def test_money_out_pays_a_credit_back_once(app: Application, brume: int, amount: int, is_typed: bool) -> None:
    accept_first_proposals(app, *import_bank_lines(app, BRUME.replace("600", "880")))
    (paid,) = app.dues.payments()
    if is_typed:
        day = date(2027, 5, 18)
        app.dues.refund_credit(RefundCredit(id=paid.id, version=paid.version, amount=Decimal(amount), refunded_on=day))
    (row,) = import_bank_lines(app, f"19/05/2027;VIR EMIS ATELIER BRUME;{amount},00;")
    assert (ClosingIssueKind.TWICE in {gap.lack for gap in app.accounting.accounts(YEAR).gaps}, row.is_certain) == (
        is_typed,
        False,
    )
    assert_undoable(app, lambda: accept_first_proposals(app, row))
    assert (app.dues.payment_draft(brume).credit, balances(app)) == (280 - amount, (880 - amount, 0, 1500))
    assert app.accounting.accounts(YEAR).lines[-1].pieces == (paid.number,)
    assert app.service(BankService).matched_lines()[-1].shares[0].name == "Atelier Brume"
    (other,) = import_bank_lines(app, "20/05/2027;VIR EMIS;281,00;")
    again = row.proposals[0].shares[0]._replace(amount=other.line.amount)
    with pytest.raises(AlreadyMatchedError if is_typed else ValidationError):
        app.service(BankService).match([MatchLine(line_id=other.id, shares=(again,))])
    assert_undoable(app, lambda: app.service(BankService).unmatch(row.id))
    assert app.dues.payment_draft(brume).credit == (0 if is_typed else 280)


def test_a_cheque_that_is_kept_is_said_on_the_transfer_of_its_member(app: Application, brume: int) -> None:
    pay(app, brume, 200, method=PaymentMethod.CHEQUE, cheque_number="1", deposit_from=date(2027, 9, 1))
    (row,) = import_bank_lines(app, BRUME)
    assert (row.is_certain, row.proposals[0].clues[-1].values) == (False, {"amount": 200, "day": date(2027, 9, 1)})


CAME = "03/05/2027;PRLV SEPA ATELIER BRUME COT-2027-0001;;600,00"
WENT = {
    PaymentReversal.BOUNCED: "08/05/2027;IMPAYE PRLV ATELIER BRUME;600,00;",
    PaymentReversal.REFUNDED: "08/05/2027;VIR REMBOURSEMENT ATELIER BRUME;600,00;",
}
THIRD = date(2027, 5, 3)


def until(day: int) -> AccountingPeriod:
    return AccountingPeriod(YEAR.first_on, date(2027, 5, day))


def lacks(app: Application, span: AccountingPeriod = YEAR) -> dict[ClosingIssueKind, Decimal | None]:
    return {
        gap.lack: gap.amount for gap in app.accounting.accounts(span).gaps if gap.lack is not ClosingIssueKind.STATEMENT
    }


def end(app: Application, ending: PaymentReversal | None = None, on: date | None = None) -> None:
    row = app.dues.payments()[0]
    app.dues.cancel_payment(CancelPayment(id=row.id, version=row.version, reason="Dit", ending=ending, ended_on=on))


@pytest.mark.parametrize("is_typed", [False, True], ids=["its line first", "typed first"])
@pytest.mark.parametrize(
    ("method", "ending"),
    [
        (PaymentMethod.DEBIT, PaymentReversal.BOUNCED),
        (PaymentMethod.CHEQUE, PaymentReversal.BOUNCED),
        (PaymentMethod.TRANSFER, PaymentReversal.REFUNDED),
    ],
)
def test_a_payment_that_went_back_still_has_its_coming_and_is_never_paid_anew_for_certain(
    app: Application, brume: int, method: PaymentMethod, ending: PaymentReversal, is_typed: bool
) -> None:
    pay(app, brume, 600, THIRD, method=method)
    if is_typed:
        end(app, ending)
    accept_first_proposals(app, import_bank_lines(app, CAME, WENT[ending])[1])
    (row,) = app.service(BankService).unmatched_lines()
    assert not row.is_certain
    accept_first_proposals(app, row)
    assert (len(app.dues.payments()), lacks(app)) == (1, {})
    assert [balances(app, until(day)) for day in (7, 8)] == [(600, 0, 1500), (0, 0, 2100)]


def test_a_bounce_that_was_typed_has_the_day_of_the_bank_while_it_is_matched(app: Application, brume: int) -> None:
    pay(app, brume, 600, THIRD, method=PaymentMethod.DEBIT)
    end(app, PaymentReversal.BOUNCED)
    (row,) = import_bank_lines(app, WENT[PaymentReversal.BOUNCED])
    assert_undoable(app, lambda: accept_first_proposals(app, row))
    assert balances(app, until(8))[2] == 2100
    app.service(BankService).unmatch(row.id)
    assert balances(app, until(8))[2] == 1500


def test_no_undoing_makes_a_payment_good_that_a_line_shows_unpaid(app: Application, brume: int) -> None:
    pay(app, brume, 600, THIRD, method=PaymentMethod.DEBIT)
    end(app, PaymentReversal.BOUNCED, date(2027, 5, 8))
    entry_id = app.history(limit=1)[0].id
    accept_first_proposals(app, *import_bank_lines(app, WENT[PaymentReversal.BOUNCED]))
    with pytest.raises(BankMatchConflictError, match="08/05/2027"):
        app.undo(entry_id)


@pytest.mark.parametrize("typed_on", [None, 5, 8, 12])
@pytest.mark.parametrize("method", [PaymentMethod.CASH, PaymentMethod.CARD])
def test_what_a_line_gives_back_leaves_the_bank_however_it_came(
    app: Application, brume: int, method: PaymentMethod, typed_on: int | None
) -> None:
    pay(app, brume, 600, THIRD, method=method)
    if typed_on:
        end(app, PaymentReversal.REFUNDED, date(2027, 5, typed_on))
    accept_first_proposals(app, *import_bank_lines(app, WENT[PaymentReversal.REFUNDED]))
    assert (balances(app, until(7))[0], balances(app, until(8)), lacks(app)) == (0, (-600, 0, 2100), {})


@pytest.mark.parametrize("method", [PaymentMethod.CHEQUE, PaymentMethod.TRANSFER])
def test_a_mistake_counts_for_no_day_and_is_no_line(app: Application, brume: int, method: PaymentMethod) -> None:
    payment_id = pay(app, brume, 600, THIRD, method=method)
    end(app)
    assert balances(app, until(20)) == (0, 0, 2100)
    for row in import_bank_lines(app, "04/05/2027;REMISE CHEQUE;;600,00", WENT[PaymentReversal.REFUNDED]):
        assert not any(proposal.shares[0].payment_id for proposal in row.proposals)
        with pytest.raises(ValidationError, match="annulé"):
            match_bank_line(
                app, row.id, MatchKind.PAYMENT if row.line.amount > 0 else MatchKind.REFUND, payment_id=payment_id
            )


def test_a_cheque_that_is_kept_is_no_line_yet(app: Application, brume: int) -> None:
    kept = pay(app, brume, 600, method=PaymentMethod.CHEQUE, deposit_from=date(2027, 9, 1))
    with pytest.raises(ValidationError, match="gardé"):
        match_bank_line(app, import_bank_lines(app, BRUME)[0].id, MatchKind.PAYMENT, payment_id=kept)


def test_a_cheque_that_the_bank_credited_is_no_mistake(app: Application, brume: int) -> None:
    app.dues.create_deposit_slip([pay(app, brume, 600, method=PaymentMethod.CHEQUE)])
    accept_first_proposals(app, *import_bank_lines(app, "01/06/2027;REMISE CHEQUES;;600,00"))
    with pytest.raises(BankMatchConflictError, match="REM-2027-001"):
        end(app)


def test_a_payment_comes_back_unpaid_after_a_part_was_refunded(app: Application, brume: int) -> None:
    accept_first_proposals(app, *import_bank_lines(app, CAME.replace("600", "700")))
    accept_first_proposals(app, *import_bank_lines(app, "05/05/2027;VIR REMBOURSEMENT ATELIER BRUME;100,00;"))
    (row,) = import_bank_lines(app, WENT[PaymentReversal.BOUNCED].replace("600", "700"))
    assert [share.amount for share in row.proposals[0].shares] == [-600, -100]
    assert_undoable(app, lambda: accept_first_proposals(app, row))
    assert (balances(app), lacks(app)) == ((-100, 0, 2100), {})
    with pytest.raises(PaymentNotEditableError, match="reste"):
        app.service(BankService).unmatch(row.id - 1)
    app.service(BankService).unmatch(row.id)
    assert balances(app) == (-100, 700, 1500)


@pytest.mark.parametrize("is_typed", [False, True])
def test_a_payer_who_is_no_member_is_found_by_name_both_ways(app: Application, brume: int, is_typed: bool) -> None:
    pay(app, None, 100, THIRD, payer="Inconnu SA")
    if is_typed:
        (row,) = app.dues.payments()
        app.dues.refund_credit(RefundCredit(id=row.id, version=row.version, amount=Decimal(100), refunded_on=THIRD))
    rows = import_bank_lines(
        app, "03/05/2027;VIR INCONNU SA;;100,00", "08/05/2027;VIR REMBOURSEMENT INCONNU SA;100,00;"
    )
    assert not any(clue.verdict == "against" for row in rows for clue in row.proposals[0].clues)
    for row in rows:
        accept_first_proposals(app, row)
    assert (balances(app), lacks(app)) == ((0, 0, 2100), {})


@pytest.mark.parametrize("is_typed", [False, True])
def test_unlocking_puts_late_lines_on_their_days_with_what_they_recorded(
    app: Application, brume: int, is_typed: bool
) -> None:
    if is_typed:
        pay(app, brume, 600, THIRD)
    app.accounting.lock(LOCKED.last_on)
    accept_first_proposals(app, *import_bank_lines(app, CAME))
    accept_first_proposals(app, *import_bank_lines(app, WENT[PaymentReversal.BOUNCED]))
    app.accounting.unlock(UnlockAccounts(first_on=YEAR.first_on, reason="Le relevé de mai"))
    assert [balances(app, until(day)) for day in (2, 3, 7, 8)] == [(0, 0, 2100), *[(600, 0, 1500)] * 2, (0, 0, 2100)]
    assert lacks(app, LOCKED) == {}


def test_money_that_a_lock_holds_twice_is_told_in_its_period_only(app: Application, brume: int) -> None:
    pay(app, brume, 600, THIRD)
    import_bank_lines(app, BRUME)
    app.accounting.lock(LOCKED.last_on)
    accept_first_proposals(app, *app.service(BankService).unmatched_lines())
    assert (lacks(app, LOCKED), lacks(app, OPEN)) == (
        {ClosingIssueKind.BANK_DIFFERENCE: 600, ClosingIssueKind.LATER: 600},
        {},
    )


def test_a_line_waits_in_the_accounts_for_a_deposit_slip_of_a_later_day(app: Application, brume: int) -> None:
    app.dues.create_deposit_slip([pay(app, brume, 600, method=PaymentMethod.CHEQUE)])
    accept_first_proposals(app, *import_bank_lines(app, "28/05/2027;REMISE CHEQUES;;600,00"))
    assert (balances(app, until(31)), lacks(app, until(31))) == ((600, -600, 2100), {ClosingIssueKind.LATER: 600})
    assert (balances(app), lacks(app)) == ((600, 0, 1500), {})
    at_bank = [entry.on.day for entry in app.accounting.accounts(YEAR).entries if entry.net_amount(LedgerAccount.BANK)]
    assert at_bank == [28], "once, as on the statement"


def test_a_transfer_that_the_statements_should_show_by_now_is_named(app: Application, brume: int) -> None:
    pay(app, brume, 250, THIRD)
    pay(app, brume, 350, date(2027, 5, 25))
    accept_first_proposals(app, *import_bank_lines(app, "01/05/2027;FRAIS;1,00;", "31/05/2027;FRAIS;2,00;"))
    (gap,) = (gap for gap in app.accounting.accounts(YEAR).gaps if gap.lack is ClosingIssueKind.UNSEEN)
    assert (gap.amount, gap.pieces) == (250, ("PAI-2027-0001",))


def test_a_deposit_slip_that_was_typed_afterwards_takes_the_day_of_its_line_and_stays_once_a_cheque_is_unpaid(
    app: Application, brume: int
) -> None:
    deposit_slip = app.dues.create_deposit_slip([pay(app, brume, 600, THIRD, method=PaymentMethod.CHEQUE)])
    (row,) = import_bank_lines(app, "05/05/2027;REMISE CHEQUES;;600,00")
    assert_undoable(app, lambda: accept_first_proposals(app, row))
    app.service(BankService).unmatch(row.id)
    assert app.dues.deposit_slips()[0].deposited_on == app.today
    accept_first_proposals(app, row)
    accept_first_proposals(app, *import_bank_lines(app, WENT[PaymentReversal.BOUNCED]))
    assert [balances(app, until(day)) for day in (4, 5, 8)] == [(0, 0, 1500), (600, 0, 1500), (0, 0, 2100)]
    assert [cheque.unpaid_on for cheque in app.accounting.accounts(YEAR).cheques] == [date(2027, 5, 8)]
    app.service(BankService).unmatch(row.id)
    with pytest.raises(DepositSlipFinalError, match="impayé"):
        app.dues.undo_deposit_slip(deposit_slip.id)


def test_what_was_refunded_on_the_day_typed_is_credit_from_the_day_of_the_bank(app: Application, brume: int) -> None:
    payment_id = pay(app, brume, 700, keep_credit=True)
    app.dues.refund_credit(RefundCredit(id=payment_id, version=1, amount=Decimal(100), refunded_on=app.today))
    match_bank_line(
        app, import_bank_lines(app, BRUME.replace("600", "700"))[0].id, MatchKind.PAYMENT, payment_id=payment_id
    )
    assert (balances(app, until(3)), balances(app)) == ((700, 0, 1500), (600, 0, 1500))


def test_switching_statements_off_keeps_the_accounts_and_drops_their_checks(app: Application, brume: int) -> None:
    import_bank_lines(app, BRUME)
    before = app.accounting.accounts(YEAR)
    assert ClosingIssueKind.LINES in {gap.lack for gap in before.gaps}
    assert AccountingDocumentKind.LINES in build_accounting_tables(before)
    assert held(app) == [brume]
    app.association.set_feature_enabled("bank", is_enabled=False)
    after = app.accounting.accounts(YEAR)
    assert (after.entries, after.figures, after.totals) == (before.entries, before.figures, before.totals)
    assert (after.gaps, held(app)) == ((), [])
    assert AccountingDocumentKind.LINES not in build_accounting_tables(after)


def test_a_payment_cancelled_while_statements_are_off_still_releases_its_line(app: Application, brume: int) -> None:
    accept_first_proposals(app, *import_bank_lines(app, BRUME))
    app.association.set_feature_enabled("bank", is_enabled=False)
    (payment,) = app.dues.payments()
    app.dues.cancel_payment(CancelPayment(id=payment.id, version=payment.version, reason="Erreur"))
    assert len(app.service(BankService).unmatched_dates()) == 1
    assert balances(app) == (600, -600, 2100)
