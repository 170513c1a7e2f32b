"""Generated years: a locked figure never moves, the journal balances, screens = lists = FEC to the cent."""

from __future__ import annotations

import shutil
from collections import Counter
from contextlib import suppress
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path
from random import Random
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.db.store import Store
from secretariat.features.accounting.commands import UnlockAccounts
from secretariat.features.accounting.queries.money_history import MoneyHistory
from secretariat.features.accounting.rules import PeriodLockedError
from secretariat.features.accounting.rules.bank_lines import BankCategory, MatchKind
from secretariat.features.accounting.rules.chart_of_accounts import LedgerAccount
from secretariat.features.bank.queries.closing_checks import compute_bank_discrepancy
from secretariat.features.bank.service import BankService
from secretariat.features.dues import commands
from secretariat.features.finance.rules import PaymentMethod, PaymentReversal
from secretariat.features.finance.rules.invoice_tax import Taxation
from secretariat.features.finance.rules.periods import AccountingPeriod
from secretariat.features.invoices.commands import CreditInvoice, IssueInvoices
from secretariat.features.invoices.service import InvoicesService
from tests.helpers.services import accounting_sample as sample
from tests.helpers.services.accounting_sample import FEC, NEXT_YEAR, YEAR, pay, set_clock_date, sum_column
from tests.helpers.services.bank_sample import accept_first_proposals
from tests.helpers.services.dues_sample import build_dues_call, prepare_with_dues
from tests.helpers.stress_rounds import long_timeout, rounds
from tests.helpers.tables import dump_tables

pytestmark = [pytest.mark.slow, long_timeout]


class Treasurer:
    """Does anything, of any day: what is refused is left."""

    def __init__(self, app: Application, chance: Random) -> None:
        self.app, self.chance = app, chance
        self.members = list(prepare_with_dues(app).values())[:3]
        self.locked_out = 0
        sample.add_invoicing_details(app)

    def work(self) -> None:
        names = [name for name in dir(self) if name.startswith("do_")]
        try:
            with suppress(IndexError):  # there is nothing yet to do it to
                getattr(self, self.chance.choice([*names, *["do_pay"] * 6, "do_slip", "do_refund", "do_and_undo"]))()
        except UserError as error:
            self.locked_out += isinstance(error, PeriodLockedError)

    def _day(self) -> date:
        return self.app.today - timedelta(days=self.chance.choice((0, 0, 3, 20, 90)))

    def _amount(self) -> Decimal:
        return Decimal(self.chance.randint(1, 70_000)) / 100

    def _due(self) -> dict[str, Any]:
        row = self.chance.choice(self.app.dues.member_dues(self.chance.choice(self.members)))
        return {"id": row.id, "version": row.version}

    def _payment(self) -> dict[str, Any]:
        row = self.chance.choice([row for row in self.app.dues.payments() if not row.cancelled_on])
        return {"id": row.id, "version": row.version}

    def _cheque(self) -> int:
        rows = [row for row in self.app.dues.payments() if row.method is PaymentMethod.CHEQUE and not row.cancelled_on]
        return self.chance.choice(rows[:3]).id

    def do_pay(self) -> None:
        method, day = self.chance.choice((*PaymentMethod, PaymentMethod.CHEQUE, PaymentMethod.CHEQUE)), self._day()
        kept = day + timedelta(days=self.chance.choice((0, 0, 15))) if method is PaymentMethod.CHEQUE else None
        pay(
            self.app,
            self.chance.choice((*self.members, None)),
            self._amount(),
            day,
            payer="Untel",
            method=method,
            deposit_from=kept,
            keep_credit=True,
            is_another=True,
        )

    def do_bounce(self) -> None:
        values = {"reason": "Impayé", "ended_on": self._day(), "ending": self.chance.choice((*PaymentReversal, None))}
        self.app.dues.cancel_payment(commands.CancelPayment(**self._payment(), **values))

    def do_refund(self) -> None:
        row = self.chance.choice([row for row in self.app.dues.payments() if row.credit])
        values = {"amount": min(row.credit, self._amount()), "method": self.chance.choice(list(PaymentMethod))}
        command = commands.RefundCredit(id=row.id, version=row.version, refunded_on=self._day(), **values)
        self.app.dues.refund_credit(command)

    def do_withdraw_refund(self) -> None:
        refunds = [refund for row in self.app.dues.payments() for refund in row.refunds]
        self.app.dues.withdraw_refund(self.chance.choice(refunds).id)

    def do_share(self) -> None:
        parts = {self._due()["id"]: Decimal(5)}
        self.app.dues.allocate_payment_credit(commands.AllocatePaymentCredit(**self._payment(), allocation=parts))

    def do_assign(self) -> None:
        party_id = self.chance.choice(self.members)
        self.app.dues.assign_payment(commands.AssignPayment(**self._payment(), party_id=party_id))

    def do_use_credit(self) -> None:
        self.app.dues.use_credit(self.chance.choice(self.members))

    def do_adjust(self) -> None:
        values = {"amount": 3 * self._amount(), "reason": "Accord", "keep_credit": self.chance.random() < 0.5}
        self.app.dues.adjust_due(commands.AdjustDue(**self._due(), **values))

    def do_tax(self) -> None:
        self.app.dues.add_due_lines(commands.AddDueLines(**self._due(), vat_rate=Decimal(20)))

    def do_cancel(self) -> None:
        self.app.dues.cancel_due(commands.CancelDue(**self._due(), reason="Départ"))

    def do_invoice(self) -> None:
        self.app.service(InvoicesService).issue_invoices(
            IssueInvoices(due_ids=(self._due()["id"],), taxation=Taxation.VAT)
        )

    def do_credit(self) -> None:
        row = self.chance.choice(self.app.service(InvoicesService).invoices().rows)
        self.app.service(InvoicesService).credit_invoice(CreditInvoice(id=row.id, reason="Erreur"))

    def do_call(self) -> None:
        year, ahead = self.chance.choice((2028, 2029)), timedelta(days=self.chance.choice((0, 30)))
        self.app.dues.call_dues(build_dues_call(1, year=year, called_on=self._day() + ahead))

    def do_statement(self) -> None:
        line_id = sample.statement(self.app, (self._day(), "VIR", self._amount()), (self._day(), "CB", -self._amount()))
        sample.match_bank_line(self.app, line_id, MatchKind.CLASSED, heading=self.chance.choice(list(BankCategory)))

    def do_accept(self) -> None:
        row = self.chance.choice([row for row in self.app.dues.payments() if not row.cancelled_on])
        sign, kind = self.chance.choice(((1, MatchKind.PAYMENT), (1, MatchKind.PAYMENT), (-1, MatchKind.BOUNCE)))
        line_id = sample.statement(self.app, (self._day(), row.number, sign * row.amount))
        sample.match_bank_line(self.app, line_id, kind, payment_id=row.id)

    def do_find(self) -> None:
        line_id = self.chance.choice([line.id for line in self.app.service(BankService).lines() if line.amount > 0])
        sample.match_bank_line(self.app, line_id, MatchKind.PAYMENT, party_id=self.chance.choice(self.members))

    def do_follow(self) -> None:
        """Import a bank line based on a random payment, then accept the proposal for a random unmatched line."""
        row = self.chance.choice(self.app.dues.payments())
        amount = self.chance.choice((row.amount, -row.amount, -row.credit or row.amount))
        sample.statement(self.app, (self._day(), f"VIR {row.name}", amount))
        accept_first_proposals(
            self.app,
            self.chance.choice([line for line in self.app.service(BankService).unmatched_lines() if line.proposals]),
        )

    def do_both_ways(self) -> None:
        """Import a payment and its reversal, and match the two lines in random order."""
        row, day = self.chance.choice(self.app.dues.payments()), self._day()
        back = self.chance.choice(("IMPAYE", "REMBOURSEMENT"))
        last = sample.statement(
            self.app,
            (day - timedelta(days=2), f"PRLV {row.name}", row.amount),
            (day, f"{back} {row.name}", -row.amount),
        )
        for line_id in self.chance.sample((last - 1, last), 2):
            lines = [
                line
                for line in self.app.service(BankService).unmatched_lines()
                if line.id == line_id and line.proposals
            ]
            accept_first_proposals(self.app, lines[0])

    def do_credit_slip(self) -> None:
        deposit_slip = self.chance.choice(self.app.dues.deposit_slips())
        line_id = sample.statement(self.app, (self._day(), deposit_slip.number, deposit_slip.total))
        sample.match_bank_line(self.app, line_id, MatchKind.SLIP, slip_id=deposit_slip.id)

    def do_remove_file(self) -> None:
        account = self.chance.choice(self.app.service(BankService).accounts())
        self.app.service(BankService).remove_statement(
            self.chance.choice(self.app.service(BankService).statements(account.id)).id
        )

    def do_unmatch(self) -> None:
        self.app.service(BankService).unmatch(self.chance.choice(self.app.service(BankService).lines()).id)

    def do_slip(self) -> None:
        self.app.dues.create_deposit_slip([self._cheque()])

    def do_bank(self) -> None:
        self.app.dues.mark_cheques_deposited([self._cheque()])

    def do_withdraw(self) -> None:
        self.app.dues.withdraw_payment(self._payment()["id"])

    def do_undo_slip(self) -> None:
        self.app.dues.undo_deposit_slip(self.chance.choice(self.app.dues.deposit_slips()).id)

    def do_undo(self) -> None:
        self.app.undo(self.chance.choice([None, *(row.id for row in self.app.history(limit=12) if row.id > 8)]))

    def do_and_undo(self) -> None:
        """Undo a random action; check that debts are restored, and all tables if no number was issued."""
        plain = (
            self.do_refund,
            self.do_withdraw_refund,
            self.do_bounce,
            self.do_adjust,
            self.do_tax,
            self.do_share,
            self.do_use_credit,
            self.do_cancel,
            self.do_bank,
        )
        action, app = self.chance.choice((*plain, self.do_pay, self.do_slip)), self.app
        tables, owed = dump_tables(app.store), [(row.id, row.balance) for row in app.dues.debts()]
        try:
            action()
        except UserError:
            assert dump_tables(app.store) == tables
            raise
        if dump_tables(app.store) != tables:
            app.undo()
            assert [(row.id, row.balance) for row in app.dues.debts()] == owed
            assert action not in plain or dump_tables(app.store) == tables

    def do_redo(self) -> None:
        self.app.undo()
        self.app.redo()


def _figures(app: Application, span: AccountingPeriod) -> object:
    accounts = app.accounting.accounts(span)
    owed = [(row.reference, row.called, row.paid, row.due_on) for row in app.dues.debts(span.last_on)]
    lists = (accounts.payments, accounts.dues, accounts.cheques, accounts.lines)
    return accounts.entries, accounts.totals, accounts.figures, lists, owed


@pytest.mark.parametrize("seed", range(rounds(2, 100)))
def test_whatever_is_done_locked_figures_stay_the_journal_balances_and_all_say_the_same(
    empty_file: Path, tmp_path: Path, clock: FixedClock, seed: int
) -> None:
    app = Application(
        Store.open(shutil.copy(empty_file, tmp_path / "years.secretariat"), clock=clock, workstation="seat-1")
    )
    treasurer, locked = Treasurer(app, Random(seed)), {}
    for span, days in ((AccountingPeriod(YEAR.first_on, date(2027, 9, 30)), 3), (YEAR, 3), (NEXT_YEAR, 12)):
        while app.today <= span.last_on:
            treasurer.work()
            set_clock_date(clock, app.today + timedelta(days=treasurer.chance.randint(0, 2 * days)))
        assert {period: _figures(app, period) for period in locked} == locked
        app.accounting.lock(span.last_on)
        locked[span] = _figures(app, span)
        for _again in range(15):  # while the locked days are near
            treasurer.work()
    assert {period: _figures(app, period) for period in locked} == locked
    assert treasurer.locked_out, "nothing tried to move them"
    for span in locked:
        accounts = app.accounting.accounts(span)
        before, called_, received, advances, after = (total.amount for total in accounts.totals)
        assert before + called_ - received + advances == after
        assert not any(total.difference for total in accounts.totals)
        assert not any(sum(amount for _post, amount in entry.amounts) for entry in accounts.entries)
    _assert_payments_fully_allocated(app)
    _assert_export_matches_screens(app, tmp_path / "a.zip")
    app.accounting.unlock(UnlockAccounts(first_on=YEAR.first_on, reason="Lignes tardives"))
    _assert_payments_fully_allocated(app)
    _assert_the_bank_moves_as_its_statements_do(app)
    app.close_without_backup()


def _assert_payments_fully_allocated(app: Application) -> None:
    """On every day its allocations and refunds add up to it, or it does not count; the journal has each slip whole."""
    with app.store.read() as unit:
        stories = MoneyHistory(unit.session)
    for id_, story in stories.payments.items():
        days = {day for share in story.shares for day in (share.begins_on, share.ends_on) if day}
        for day in days | {refund.on for refund in story.refunds}:
            row = stories.payment_rows[id_]
            left = story.amount_on(day)
            assert left + story.refunded_by(day) == row.amount or (row.cancelled_on and not left)
    entries = app.accounting.accounts(AccountingPeriod(YEAR.first_on, app.today)).entries
    deposit_slips = (entry for entry in entries if entry.piece.startswith("REM-"))
    banked = {entry.piece: entry.net_amount(LedgerAccount.BANK) + entry.line_suspense for entry in deposit_slips}
    assert banked == {
        deposit_slip.number: deposit_slip.total
        for deposit_slip in app.dues.deposit_slips()
        if not deposit_slip.cancelled_on
    }


def _assert_the_bank_moves_as_its_statements_do(app: Application) -> None:
    """On every day they differ by what is typed and on no line yet; once all has its line, by nothing."""
    for span in (YEAR, NEXT_YEAR):
        assert not any(total.difference for total in app.accounting.accounts(span).totals)
    whole = AccountingPeriod(YEAR.first_on, app.today)
    with app.store.read() as unit:
        stories = MoneyHistory(unit.session)
    entries, lines = app.accounting.accounts(whole).entries, stories.lines.values()
    assert all(movement.on for line in lines for movement in line.movements), "no line is of what never counted"
    for day in {entry.on for entry in entries}:
        assert not compute_bank_discrepancy(entries, lines, stories.unmatched, AccountingPeriod(YEAR.first_on, day)), (
            day
        )
    for row in app.service(BankService).unmatched_lines():
        sample.match_bank_line(app, row.id, MatchKind.CLASSED, heading=BankCategory.OTHER)
    unseen = [movement for movement in stories.unmatched if movement.on and movement.account is LedgerAccount.BANK]
    moved = sum(entry.net_amount(LedgerAccount.BANK) for entry in app.accounting.accounts(whole).entries)
    assert moved == sum(line.amount for line in app.service(BankService).lines()) + sum(
        movement.amount for movement in unseen
    )


def _assert_export_matches_screens(app: Application, archive: Path) -> None:
    sample.add_invoicing_details(app)  # it may have been undone
    app.accounting.export_archive(archive, YEAR)
    files, (_before, called_, received, _advances, owed) = (
        sample.files_in(archive),
        app.accounting.accounts(YEAR).totals,
    )
    by_entry, by_member, on_screen = Counter[str](), Counter[str](), Counter[str]()
    rows = sample.fec_rows(files[FEC])
    for row in rows:
        by_entry[row["EcritureNum"]] += row["net"]
        by_member[row["CompAuxNum"]] += row["net"] * (row["CompteNum"] == "411000")
    assert by_entry == Counter()
    assert list(by_entry) == [str(number) for number in range(1, len(by_entry) + 1)], "FEC-3: in a row"
    assert [row["EcritureDate"] for row in rows] == sorted(row["EcritureDate"] for row in rows)
    for debtor in app.dues.debts_detail(YEAR.last_on).rows:
        on_screen[f"M{debtor.number}"] += debtor.owed  # type: ignore[assignment]
    assert by_member == on_screen
    payments = sample.read_worksheet_rows(files["Paiements reçus.xlsx"])[0]
    dues = sample.read_worksheet_rows(files["Cotisations par adhérent.xlsx"])[0]
    assert sum_column(payments, "Montant") == received.amount
    assert (sum_column(dues, "Appelé"), sum_column(dues, "Reste dû")) == (called_.amount, owed.amount)
    campaigns = (app.dues.campaign_detail(year, YEAR.last_on).rows for year in (2027, 2028, 2029))
    active_dues = [
        row for rows_ in campaigns for row in rows_ if row.called_on <= YEAR.last_on and not row.is_cancelled
    ]
    assert sum(row.called for row in active_dues) == called_.amount
