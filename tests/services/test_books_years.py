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
from secretariat.bank.rules.kinds import Heading, MatchKind
from secretariat.base.clock import FixedClock
from secretariat.base.errors import Refusal
from secretariat.books.commands import Unlock
from secretariat.books.reads.stories import Stories
from secretariat.books.rules import Locked
from secretariat.books.rules.chart import Account
from secretariat.books.rules.comparing import apart
from secretariat.books.rules.periods import Span
from secretariat.dues import commands
from secretariat.dues.rules import Ending, PaymentMethod
from secretariat.dues.rules.invoices import Taxation
from secretariat.store.store import Store
from tests.helpers.proofs import rounds, takes_its_time
from tests.helpers.tables import tables_of
from tests.services import books_sample as sample
from tests.services.bank_sample import take
from tests.services.books_sample import FEC, NEXT_YEAR, YEAR, added, go_to, pay
from tests.services.dues_sample import called, terms

pytestmark = [pytest.mark.slow, takes_its_time]


class Treasurer:
    """Does anything, of any day: what is refused is left."""

    def __init__(self, app: Application, chance: Random) -> None:
        self.app, self.chance = app, chance
        self.members = list(called(app).values())[:3]
        self.locked_out = 0
        sample.registered(app)

    def work(self) -> None:
        names = [name for name in dir(self) if name.startswith("do_")]
        try:
            with suppress(IndexError):  # there is nothing yet to do it to
                getattr(self, self.chance.choice([*names, *["do_pay"] * 6, "do_slip", "do_refund", "do_and_undo"]))()
        except Refusal as refusal:
            self.locked_out += isinstance(refusal, Locked)

    def _day(self) -> date:
        return self.app.today - timedelta(days=self.chance.choice((0, 0, 3, 20, 90)))

    def _amount(self) -> Decimal:
        return Decimal(self.chance.randint(1, 70_000)) / 100

    def _due(self) -> dict[str, Any]:
        row = self.chance.choice(self.app.dues.dues_of(self.chance.choice(self.members)))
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
        told = {"reason": "Impayé", "ended_on": self._day(), "ending": self.chance.choice((*Ending, None))}
        self.app.dues.cancel_payment(commands.CancelPayment(**self._payment(), **told))

    def do_refund(self) -> None:
        row = self.chance.choice([row for row in self.app.dues.payments() if row.credit])
        told = {"amount": min(row.credit, self._amount()), "method": self.chance.choice(list(PaymentMethod))}
        command = commands.RefundCredit(id=row.id, version=row.version, refunded_on=self._day(), **told)
        self.app.dues.refund_credit(command)

    def do_withdraw_refund(self) -> None:
        refunds = [each for row in self.app.dues.payments() for each in row.refunds]
        self.app.dues.withdraw_refund(self.chance.choice(refunds).id)

    def do_share(self) -> None:
        parts = {self._due()["id"]: Decimal(5)}
        self.app.dues.share_payment(commands.SharePayment(**self._payment(), allocation=parts))

    def do_assign(self) -> None:
        party_id = self.chance.choice(self.members)
        self.app.dues.assign_payment(commands.AssignPayment(**self._payment(), party_id=party_id))

    def do_use_credit(self) -> None:
        self.app.dues.use_credit(self.chance.choice(self.members))

    def do_adjust(self) -> None:
        told = {"amount": 3 * self._amount(), "reason": "Accord", "keep_credit": self.chance.random() < 0.5}
        self.app.dues.adjust_due(commands.AdjustDue(**self._due(), **told))

    def do_tax(self) -> None:
        self.app.dues.add_lines(commands.AddLines(**self._due(), vat_rate=Decimal(20)))

    def do_cancel(self) -> None:
        self.app.dues.cancel_due(commands.CancelDue(**self._due(), reason="Départ"))

    def do_invoice(self) -> None:
        self.app.dues.issue_invoices(commands.IssueInvoices(due_ids=(self._due()["id"],), taxation=Taxation.VAT))

    def do_credit(self) -> None:
        row = self.chance.choice(self.app.dues.invoices().rows)
        self.app.dues.credit_invoice(commands.CreditInvoice(id=row.id, reason="Erreur"))

    def do_call(self) -> None:
        year, ahead = self.chance.choice((2028, 2029)), timedelta(days=self.chance.choice((0, 30)))
        self.app.dues.call_dues(terms(1, year=year, called_on=self._day() + ahead))

    def do_statement(self) -> None:
        line_id = sample.statement(self.app, (self._day(), "VIR", self._amount()), (self._day(), "CB", -self._amount()))
        sample.explain(self.app, line_id, MatchKind.CLASSED, heading=self.chance.choice(list(Heading)))

    def do_accept(self) -> None:
        row = self.chance.choice([row for row in self.app.dues.payments() if not row.cancelled_on])
        sign, kind = self.chance.choice(((1, MatchKind.PAYMENT), (1, MatchKind.PAYMENT), (-1, MatchKind.BOUNCE)))
        line_id = sample.statement(self.app, (self._day(), row.number, sign * row.amount))
        sample.explain(self.app, line_id, kind, payment_id=row.id)

    def do_find(self) -> None:
        line_id = self.chance.choice([line.id for line in self.app.bank.lines() if line.amount > 0])
        sample.explain(self.app, line_id, MatchKind.PAYMENT, party_id=self.chance.choice(self.members))

    def do_follow(self) -> None:
        """A line of about the day and amount of a payment, or of its credit, is what it is proposed to be."""
        row = self.chance.choice(self.app.dues.payments())
        amount = self.chance.choice((row.amount, -row.amount, -row.credit or row.amount))
        sample.statement(self.app, (self._day(), f"VIR {row.name}", amount))
        take(self.app, self.chance.choice([each for each in self.app.bank.waiting() if each.proposals]))

    def do_both_ways(self) -> None:
        """A payment comes and goes back on a statement, and the two lines are decided in any order."""
        row, day = self.chance.choice(self.app.dues.payments()), self._day()
        back = self.chance.choice(("IMPAYE", "REMBOURSEMENT"))
        last = sample.statement(
            self.app,
            (day - timedelta(days=2), f"PRLV {row.name}", row.amount),
            (day, f"{back} {row.name}", -row.amount),
        )
        for line_id in self.chance.sample((last - 1, last), 2):
            found = [each for each in self.app.bank.waiting() if each.id == line_id and each.proposals]
            take(self.app, found[0])

    def do_credit_slip(self) -> None:
        slip = self.chance.choice(self.app.dues.slips())
        line_id = sample.statement(self.app, (self._day(), slip.number, slip.total))
        sample.explain(self.app, line_id, MatchKind.SLIP, slip_id=slip.id)

    def do_remove_file(self) -> None:
        account = self.chance.choice(self.app.bank.accounts())
        self.app.bank.remove_statement(self.chance.choice(self.app.bank.statements(account.id)).id)

    def do_unmatch(self) -> None:
        self.app.bank.unmatch(self.chance.choice(self.app.bank.lines()).id)

    def do_slip(self) -> None:
        self.app.dues.make_slip([self._cheque()])

    def do_bank(self) -> None:
        self.app.dues.bank_cheques([self._cheque()])

    def do_withdraw(self) -> None:
        self.app.dues.withdraw_payment(self._payment()["id"])

    def do_undo_slip(self) -> None:
        self.app.dues.undo_slip(self.chance.choice(self.app.dues.slips()).id)

    def do_undo(self) -> None:
        self.app.undo(self.chance.choice([None, *(row.id for row in self.app.history(limit=12) if row.id > 8)]))

    def do_and_undo(self) -> None:
        """What takes no number leaves the tables as they were; what does, the debts."""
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
        tables, owed = tables_of(app.store), [(row.id, row.balance) for row in app.dues.debts()]
        try:
            action()
        except Refusal:
            assert tables_of(app.store) == tables
            raise
        if tables_of(app.store) != tables:
            app.undo()
            assert [(row.id, row.balance) for row in app.dues.debts()] == owed
            assert action not in plain or tables_of(app.store) == tables

    def do_redo(self) -> None:
        self.app.undo()
        self.app.redo()


def _figures(app: Application, span: Span) -> object:
    accounts = app.books.accounts(span)
    owed = [(row.reference, row.called, row.paid, row.due_on) for row in app.dues.debts(span.last_on)]
    lists = (accounts.payments, accounts.dues, accounts.cheques, accounts.lines)
    return accounts.entries, accounts.totals, accounts.figures, lists, owed


@pytest.mark.parametrize("seed", range(rounds(2, 100)))
def test_whatever_is_done_locked_figures_stay_the_journal_balances_and_all_say_the_same(
    empty_file: Path, tmp_path: Path, clock: FixedClock, seed: int
) -> None:
    app = Application(Store.open(shutil.copy(empty_file, tmp_path / "years.secretariat"), clock=clock, seat="seat-1"))
    treasurer, locked = Treasurer(app, Random(seed)), {}
    for span, days in ((Span(YEAR.first_on, date(2027, 9, 30)), 3), (YEAR, 3), (NEXT_YEAR, 12)):
        while app.today <= span.last_on:
            treasurer.work()
            go_to(clock, app.today + timedelta(days=treasurer.chance.randint(0, 2 * days)))
        assert {each: _figures(app, each) for each in locked} == locked
        app.books.lock(span.last_on)
        locked[span] = _figures(app, span)
        for _again in range(15):  # while the locked days are near
            treasurer.work()
    assert {each: _figures(app, each) for each in locked} == locked
    assert treasurer.locked_out, "nothing tried to move them"
    for span in locked:
        accounts = app.books.accounts(span)
        before, called_, received, advances, after = (each.amount for each in accounts.totals)
        assert before + called_ - received + advances == after
        assert not any(each.difference for each in accounts.totals)
        assert not any(sum(amount for _post, amount in entry.amounts) for entry in accounts.entries)
    _assert_each_payment_is_somewhere_whole(app)
    _assert_the_file_says_what_the_screens_say(app, tmp_path / "a.zip")
    app.books.unlock(Unlock(first_on=YEAR.first_on, reason="Lignes tardives"))
    _assert_each_payment_is_somewhere_whole(app)
    _assert_the_bank_moves_as_its_statements_do(app)
    app.let_go()


def _assert_each_payment_is_somewhere_whole(app: Application) -> None:
    """On every day its allocations and refunds add up to it, or it does not count; the journal has each slip whole."""
    with app.store.read() as unit:
        stories = Stories(unit.session)
    for id_, story in stories.payments.items():
        days = {day for each in story.shares for day in (each.begins_on, each.ends_on) if day}
        for day in days | {each.on for each in story.refunds}:
            row = stories.payment_rows[id_]
            left = story.amount_on(day)
            assert left + story.refunded_by(day) == row.amount or (row.cancelled_on and not left)
    entries = app.books.accounts(Span(YEAR.first_on, app.today)).entries
    slips = (entry for entry in entries if entry.piece.startswith("REM-"))
    banked = {entry.piece: entry.on_account(Account.BANK) + entry.of_line for entry in slips}
    assert banked == {slip.number: slip.total for slip in app.dues.slips() if not slip.cancelled_on}


def _assert_the_bank_moves_as_its_statements_do(app: Application) -> None:
    """On every day they differ by what is typed and on no line yet; once all has its line, by nothing."""
    for span in (YEAR, NEXT_YEAR):
        assert not any(each.difference for each in app.books.accounts(span).totals)
    whole = Span(YEAR.first_on, app.today)
    with app.store.read() as unit:
        stories = Stories(unit.session)
    entries, lines = app.books.accounts(whole).entries, stories.lines.values()
    assert all(each.on for line in lines for each in line.typed), "no line is of what never counted"
    for day in {entry.on for entry in entries}:
        assert not apart(entries, lines, stories.unseen, Span(YEAR.first_on, day)), day
    for row in app.bank.waiting():
        sample.explain(app, row.id, MatchKind.CLASSED, heading=Heading.OTHER)
    unseen = [each for each in stories.unseen if each.on and each.account is Account.BANK]
    moved = sum(entry.on_account(Account.BANK) for entry in app.books.accounts(whole).entries)
    assert moved == sum(line.amount for line in app.bank.lines()) + sum(each.amount for each in unseen)


def _assert_the_file_says_what_the_screens_say(app: Application, archive: Path) -> None:
    sample.registered(app)  # it may have been undone
    app.books.make_file(archive, YEAR)
    files, (_before, called_, received, _advances, owed) = sample.files_in(archive), app.books.accounts(YEAR).totals
    by_entry, by_member, on_screen = Counter[str](), Counter[str](), Counter[str]()
    rows = sample.fec_rows(files[FEC])
    for row in rows:
        by_entry[row["EcritureNum"]] += row["net"]
        by_member[row["CompAuxNum"]] += row["net"] * (row["CompteNum"] == "411000")
    assert by_entry == Counter()
    assert list(by_entry) == [str(number) for number in range(1, len(by_entry) + 1)], "FEC-3: in a row"
    assert [row["EcritureDate"] for row in rows] == sorted(row["EcritureDate"] for row in rows)
    for debtor in app.dues.debts_sheet(YEAR.last_on).rows:
        on_screen[f"M{debtor.number}"] += debtor.owed  # type: ignore[assignment]
    assert by_member == on_screen
    payments = sample.sheet_rows(files["Paiements reçus.xlsx"])[0]
    dues = sample.sheet_rows(files["Cotisations par adhérent.xlsx"])[0]
    assert added(payments, "Montant") == received.amount
    assert (added(dues, "Appelé"), added(dues, "Reste dû")) == (called_.amount, owed.amount)
    campaigns = (app.dues.campaign_sheet(year, YEAR.last_on).rows for year in (2027, 2028, 2029))
    standing = [row for rows_ in campaigns for row in rows_ if row.called_on <= YEAR.last_on and not row.is_cancelled]
    assert sum(row.called for row in standing) == called_.amount
