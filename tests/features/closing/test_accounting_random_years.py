"""Test generated years: the result agrees with a separate count, the filters and the FEC, and locks hold."""

from __future__ import annotations

import shutil
from collections import Counter
from collections.abc import Callable
from copy import deepcopy
from dataclasses import dataclass, field
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path
from random import Random
from typing import Any, NamedTuple

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.db.store import Store
from secretariat.features.closing.commands import UnlockAccounts
from secretariat.features.closing.rows import AccountingDocumentKind
from secretariat.features.closing.rules.errors import PeriodLockedError
from secretariat.features.dues import commands
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.grants.commands import SaveGrant
from secretariat.features.grants.service import GrantsService
from secretariat.features.invoices.commands import CreditInvoice, IssueInvoices
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.commands import SaveAccount, SaveReceivable, SaveTransaction, SplitDraft
from secretariat.features.ledger.rows.book import ReceivableFilter, ReceivableRow, TransactionFilter
from secretariat.features.ledger.rows.financial_report import FinancialReport
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import (
    LATEST,
    ZERO,
    AccountingBasis,
    AccountKind,
    CategoryKey,
    CategoryKind,
    PaymentMethod,
    PaymentReversal,
    ReceivableKind,
)
from secretariat.features.ledger.rules.periods import AccountingPeriod
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.services import accounting_sample as sample
from tests.helpers.services import event_tickets
from tests.helpers.services.accounting_sample import NEXT_YEAR, YEAR, pay, set_clock_date
from tests.helpers.services.dues_sample import JANUARY, build_dues_call, prepare_with_dues
from tests.helpers.services.events import draft
from tests.helpers.stress_rounds import long_timeout, rounds
from tests.helpers.tables import dump_tables

pytestmark = [pytest.mark.gate, long_timeout]

DUES_OF_A_YEAR = Decimal(2100)
CHEQUE = PaymentMethod.CHEQUE
CASH = PaymentMethod.CASH
TRANSFER = PaymentMethod.TRANSFER


class Movement(NamedTuple):
    """Hold money entering an account; ``direct`` is the part that is income or expense without having been owed."""

    source: object
    on: date
    account_id: int
    amount: Decimal
    direct: Decimal = ZERO


@dataclass
class ReceivedPayment:
    """Hold a numbered payment: where its money is (None while the cheque is held), and since when."""

    amount: Decimal
    gift: Decimal
    account_id: int | None
    on: date
    was_held: bool


@dataclass
class Notebook:
    """Hold the expected figures, built from the treasurer's actions and never read from the ledger."""

    movements: list[Movement] = field(default_factory=list)
    billed: list[tuple[date, Decimal]] = field(default_factory=lambda: [(JANUARY, DUES_OF_A_YEAR)])
    payments: dict[int, ReceivedPayment] = field(default_factory=dict)
    slips: dict[int, list[int]] = field(default_factory=dict)
    plain_ids: list[int] = field(default_factory=list)
    openings: dict[int, Decimal] = field(default_factory=dict)

    def remove_movements(self, source: object) -> None:
        self.movements = [movement for movement in self.movements if movement.source != source]

    def compute_balances(self, on: date) -> dict[int, Decimal]:
        balances = dict(self.openings)
        for movement in self.movements:
            if movement.on <= on:
                balances[movement.account_id] = balances.get(movement.account_id, ZERO) + movement.amount
        return {account_id: balance for account_id, balance in balances.items() if balance}


class Treasurer:
    """Perform random actions on random dates, and record the accepted ones in ``notes``."""

    def __init__(self, app: Application, random: Random) -> None:
        self.app = app
        self.random = random
        self.notes = Notebook()
        self.members = list(prepare_with_dues(app).values())[:3]
        self.accepted = Counter[str]()
        self.lock_refusal_count = 0
        sample.add_invoicing_details(app)

        self.bank = self.open_account("Banque", AccountKind.BANK, 8000)
        self.savings = self.open_account("Livret", AccountKind.SAVINGS, 3000)
        by_kind = {row.kind: row.id for row in app.ledger.accounts()}
        self.cash = by_kind[AccountKind.CASH]
        self.undeposited = by_kind[AccountKind.CHEQUES]
        self.categories = app.ledger.categories()
        self.gifts = next(row.id for row in self.categories if row.key is CategoryKey.GIFTS)

        self.actions = [getattr(self, name) for name in dir(self) if name.startswith("do_")]
        self.actions += [self.do_pay] * 4 + [self.do_make_slip, self.do_settle, self.do_record]

    def open_account(self, name: str, kind: AccountKind, opening: int) -> int:
        command = SaveAccount(name=name, kind=kind, opening_balance=Decimal(opening), opened_on=YEAR.first_on)
        account_id = self.app.ledger.save_account(command)
        self.notes.openings[account_id] = Decimal(opening)
        return account_id

    def call_dues(self, year: int) -> None:
        self.app.dues.call_dues(build_dues_call(1, year=year, called_on=self.app.today))
        self.notes.billed.append((self.app.today, DUES_OF_A_YEAR))

    def act_once(self) -> None:
        """Do one action, sometimes undo and redo it, and compare the accounts with the notes."""
        action = self.random.choice(self.actions)
        is_undone = self.random.random() < 0.25
        is_undone = is_undone and action != self.do_credit_invoice  # a credit note is final
        notes = deepcopy(self.notes)
        last_entry = self.app.history(limit=1)[0].id
        before = self._read_balances() if is_undone else None

        if self.attempt(action) and is_undone and self._count_entries_since(last_entry) == 1:
            after = self._read_balances()
            self.app.undo()
            assert self._read_balances() == before, action
            notes, self.notes = self.notes, notes
            if self.random.random() < 0.5 and self.attempt(self.app.redo):
                assert self._read_balances() == after, action
                self.notes = notes

        balances = {row.id: row.balance for row in self.app.ledger.accounts() if row.balance}
        assert balances == self.notes.compute_balances(LATEST), action

    def attempt(self, action: Callable[[], object]) -> bool:
        notes = deepcopy(self.notes)
        try:
            action()
        except (UserError, NothingToChooseError) as error:
            if isinstance(error, PeriodLockedError):
                self.lock_refusal_count += 1
            assert self.notes == notes
            return False
        self.accepted[action.__name__] += 1
        return True

    def _count_entries_since(self, entry_id: int) -> int:
        return sum(row.id > entry_id for row in self.app.history(limit=2))

    def _read_balances(self) -> object:
        reports = [self.app.ledger.report(basis=basis) for basis in AccountingBasis]
        owed = {row.id: row.balance for row in self.app.ledger.receivables(ReceivableFilter())}
        accounts = {row.id: row.balance for row in self.app.ledger.accounts()}
        return accounts, owed, [(report.result, report.credits, report.vat) for report in reports]

    def _choose(self, candidates: Any) -> Any:
        if not (candidates := list(candidates)):
            raise NothingToChooseError
        return self.random.choice(candidates)

    def _choose_day(self) -> date:
        return self.app.today - timedelta(days=self.random.choice((0, 0, 0, 3, 20, 90)))

    def _choose_amount(self, maximum: int = 400) -> Decimal:
        return Decimal(self.random.randint(1, 100 * maximum)) / 100

    def _choose_receivable(self, *kinds: ReceivableKind, is_open: bool = True) -> ReceivableRow:
        rows = self.app.ledger.receivables(ReceivableFilter(kinds=kinds, is_open=is_open))
        return self._choose(row for row in rows if not row.is_cancelled)

    def _choose_payment(self, is_wanted: Callable[[Any], object] = bool) -> Any:
        """Choose among the latest payments, which are the likeliest to be in every state."""
        rows = [row for row in self.app.dues.payments() if row.id in self.notes.payments and is_wanted(row)]
        return self._choose(rows[:8])

    def _note(self, source: object, on: date, account_id: int, amount: Decimal, direct: Decimal = ZERO) -> None:
        self.notes.movements.append(Movement(source, on, account_id, amount, direct))

    def _note_transfer(self, source: object, on: date, from_id: int, to_id: int, amount: Decimal) -> None:
        self._note(source, on, from_id, -amount)
        self._note(source, on, to_id, amount)

    def _note_payment(
        self, id_: int, on: date, method: PaymentMethod, amount: Decimal, gift: Decimal, *, is_held: bool = False
    ) -> None:
        account_id = {CHEQUE: self.undeposited, CASH: self.cash}.get(method, self.bank)
        self.notes.payments[id_] = ReceivedPayment(amount, gift, None if is_held else account_id, on, is_held)
        if not is_held:
            self._note(id_, on, account_id, amount, gift)

    def _choose_cheques(self) -> list[int]:
        waiting = [id_ for id_ in self.app.dues.undeposited_cheques().ids if id_ in self.notes.payments]
        return list({self._choose(waiting) for _cheque in range(2)})

    def _note_deposit(self, id_: int) -> ReceivedPayment:
        cheque = self.notes.payments[id_]
        if cheque.account_id is None:
            self._note(id_, self.app.today, self.undeposited, cheque.amount, cheque.gift)
        cheque.account_id = self.bank
        cheque.on = self.app.today
        return cheque

    # Payments

    def do_pay(self) -> None:
        """Receive dues, with any excess as a credit, or as a gift of a known amount."""
        method = self.random.choice((CHEQUE, CHEQUE, CASH, TRANSFER))
        day = self._choose_day()
        amount = self._choose_amount()
        is_held = method is CHEQUE and self.random.random() < 0.3
        gift = ZERO
        values: dict[str, Any] = {"keep_credit": True}
        party_id = self.random.choice((*self.members, None))

        if self.random.random() < 0.3 and (owed := self._choose_receivable(ReceivableKind.DUE)).balance > 0:
            party_id = owed.party_id
            gift = amount
            part = min(owed.balance, self._choose_amount())
            values = {"allocation": {owed.id: part}, "rest_category": self.gifts}
            amount = part + gift

        deposit_from = day + timedelta(days=15) if is_held else None
        id_ = pay(
            self.app,
            party_id,
            amount,
            day,
            payer="Untel",
            method=method,
            deposit_from=deposit_from,
            is_another=True,
            **values,
        )
        self._note_payment(id_, day, method, amount, gift, is_held=is_held)

    def do_withdraw_payment(self) -> None:
        id_ = self._choose_payment(lambda row: self.notes.payments[row.id].account_id != self.bank).id
        self.app.dues.withdraw_payment(id_)
        self.notes.remove_movements(id_)
        del self.notes.payments[id_]

    def do_bounce(self) -> None:
        row = self._choose_payment()
        ending = self.random.choice(list(PaymentReversal))
        payment = self.notes.payments[row.id]
        day = max(self._choose_day(), payment.on, *(refund.refunded_on for refund in row.refunds))
        command = commands.CancelPayment(id=row.id, version=row.version, reason="Impayé", ended_on=day, ending=ending)
        self.app.dues.cancel_payment(command)
        if payment.account_id is not None:
            rest = payment.amount - sum(refund.amount for refund in row.refunds)
            self._note(("back", row.id), day, payment.account_id, -rest, -payment.gift)
        del self.notes.payments[row.id]

    def do_refund(self) -> None:
        row = self._choose_payment(lambda row: row.credit)
        day = self._choose_day()
        method = self.random.choice((CASH, TRANSFER))
        amount = min(row.credit, self._choose_amount())
        command = commands.RefundCredit(id=row.id, version=row.version, refunded_on=day, amount=amount, method=method)
        refund_id = self.app.dues.refund_credit(command)
        self._note(refund_id, day, self.cash if method is CASH else self.bank, -amount)

    def do_withdraw_refund(self) -> None:
        refund_id = self._choose(refund.id for row in self.app.dues.payments() for refund in row.refunds)
        self.app.dues.withdraw_refund(refund_id)
        self.notes.remove_movements(refund_id)

    def do_share_credit(self) -> None:
        row = self._choose_payment(lambda row: row.credit)
        due = self._choose_receivable(ReceivableKind.DUE)
        parts = {due.id: min(row.credit, due.balance)}
        command = commands.AllocatePaymentCredit(id=row.id, version=row.version, allocation=parts)
        self.app.dues.allocate_payment_credit(command)

    def do_use_credit(self) -> None:
        self.app.dues.use_credit(self.random.choice(self.members))

    def do_assign(self) -> None:
        row = self._choose_payment()
        party_id = self.random.choice(self.members)
        self.app.dues.edit_payment(commands.EditPayment(id=row.id, version=row.version, party_id=party_id))

    def do_make_slip(self) -> None:
        ids = self._choose_cheques()
        slip_id = self.app.dues.create_deposit_slip(ids).id
        self.notes.slips[slip_id] = ids
        for id_ in ids:
            cheque = self._note_deposit(id_)
            self._note_transfer(slip_id, self.app.today, self.undeposited, self.bank, cheque.amount)

    def do_cancel_slip(self) -> None:
        intact = [id_ for id_, ids in self.notes.slips.items() if set(ids) <= set(self.notes.payments)]
        slip_id = self._choose(intact)
        self.app.dues.undo_deposit_slip(slip_id)
        self.notes.remove_movements(slip_id)
        for id_ in self.notes.slips.pop(slip_id):
            cheque = self.notes.payments[id_]
            cheque.account_id = None if cheque.was_held else self.undeposited
            if cheque.was_held:
                self.notes.remove_movements(id_)

    def do_deposit_without_slip(self) -> None:
        ids = self._choose_cheques()
        self.app.dues.mark_cheques_deposited(ids)
        for id_ in ids:
            amount = self._note_deposit(id_).amount
            received_on = next(movement.on for movement in self.notes.movements if movement.source == id_)
            is_locked = received_on <= (self.app.closing.locked_until() or date.min)
            self._note_transfer(id_, self.app.today if is_locked else received_on, self.undeposited, self.bank, amount)

    # What is owed

    def do_adjust_due(self) -> None:
        due = self._choose_receivable(ReceivableKind.DUE, is_open=False)
        amount = self._choose_amount(1500)
        row = next(row for row in self.app.dues.member_dues(due.party_id) if row.id == due.id)
        set_due_amount(self.app, row, amount, "Accord", changed_on=self.app.today)
        self.notes.billed.append((self.app.today, amount - due.amount))

    def do_cancel_due(self) -> None:
        due = self._choose_receivable(ReceivableKind.DUE)
        self.app.dues.cancel_dues(
            [commands.CancelDue(id=due.id, version=due.version, reason="Départ", changed_on=self.app.today)]
        )
        self.notes.billed.append((self.app.today, -due.amount))

    def do_sell_or_owe(self) -> None:
        category = self.random.choice(self.categories)
        day = self._choose_day()
        amount = self._choose_amount() * (1 if category.kind is CategoryKind.INCOME else -1)
        values = {"party_id": self.random.choice((*self.members, None)), "counterparty": "Untel", "description": "Dû"}
        self.app.ledger.save_receivable(SaveReceivable(called_on=day, amount=amount, category_id=category.id, **values))
        self.notes.billed.append((day, amount))

    def do_give_up(self) -> None:
        row = self._choose_receivable(ReceivableKind.OTHER)
        self.app.ledger.cancel_receivable(row.id, self.app.today)
        self.notes.billed.append((self.app.today, -row.balance))

    def do_settle(self) -> None:
        """Receive or pay all or half of a sale, a bill or a claim."""
        row = self._choose_receivable(ReceivableKind.OTHER)
        day = self._choose_day()
        method = self.random.choice((CHEQUE, TRANSFER))
        amount = self.random.choice((row.balance, round(row.balance / 2, 2)))
        command = SaveTransaction(
            paid_on=day, splits=(SplitDraft(amount, row.id),), party_id=row.party_id, method=method
        )
        id_ = self.app.ledger.save_transaction(command)
        if amount > 0 and method is CHEQUE:
            self._note_payment(id_, day, method, amount, ZERO)
        else:
            self._note(id_, day, self.bank, amount)

    def do_invoice(self) -> None:
        row = self._choose_receivable(ReceivableKind.DUE, ReceivableKind.OTHER, is_open=False)
        self.app.service(InvoicesService).issue_invoices(IssueInvoices(due_ids=(row.id,), taxation=Taxation.VAT))

    def do_credit_invoice(self) -> None:
        service = self.app.service(InvoicesService)
        is_still_owed = self.random.random() < 0.6
        invoice = self._choose(row for row in service.invoices().rows if row.is_active)
        service.credit_invoice(CreditInvoice(id=invoice.id, reason="Erreur", is_still_owed=is_still_owed))
        self.notes.billed.append((self.app.today, ZERO if is_still_owed else -invoice.remainder))

    def do_sell_ticket(self) -> None:
        price = self._choose_amount(40)
        held_on = self.app.today + timedelta(days=self.random.choice((1, 40)))
        event_id = self.app.events.create_event(draft(f"Atelier {price}", held_on, guest_price=price))
        self.app.events.register(RegisterParticipant(event_id=event_id, name="Luc Roy"))
        self.notes.billed.append((self.app.today, price))

    def do_pay_or_cancel_ticket(self) -> None:
        row = self._choose_receivable(ReceivableKind.TICKET)
        day = self._choose_day()
        (registration,) = self.app.events.registrations(row.event_id or 0)
        if self.random.random() < 0.3:
            self.app.events.cancel_registration(registration.id)
            self.notes.billed.append((self.app.today, -row.amount))
            return
        event_tickets.pay(self.app, registration, row.balance, paid_on=day, is_another=True)
        self._note(("ticket", row.id), day, self.cash, row.balance)

    def do_win_grant(self) -> None:
        service = self.app.service(GrantsService)
        day = self._choose_day()
        amount = self._choose_amount(5000)
        service.save_grant(
            SaveGrant(funder="Région", purpose=f"Action {amount}", year_from=day.year, granted=amount, decided_on=day)
        )
        open_on = (self.app.closing.locked_until() or date.min) + timedelta(days=1)
        self.notes.billed.append((max(day, open_on), amount))  # counted on the first day that is not locked

    def do_receive_grant(self) -> None:
        row = self._choose_receivable(ReceivableKind.GRANT)
        day = self._choose_day()
        amount = min(row.balance, self._choose_amount(3000))
        command = SaveTransaction(paid_on=day, splits=(SplitDraft(amount, row.id),), payer=row.name, is_another=True)
        self.app.ledger.save_transaction(command)
        self._note(("grant", row.id), day, self.bank, amount)

    # Plain transactions

    def do_record(self, **corrected: Any) -> None:
        """Record an income, an expense or a transfer."""
        account_id, other_id = self.random.sample((self.bank, self.savings, self.cash), 2)
        day = self._choose_day()
        amount = self._choose_amount()
        category = self.random.choice(self.categories)
        amount *= 1 if category.kind is CategoryKind.INCOME else -1
        is_transfer = self.random.random() < 0.3
        split = SplitDraft(amount, account_id=other_id) if is_transfer else SplitDraft(amount, category_id=category.id)

        id_ = self.app.ledger.save_transaction(
            SaveTransaction(paid_on=day, splits=(split,), account_id=account_id, **corrected)
        )
        self.notes.remove_movements(id_)
        if not corrected:
            self.notes.plain_ids.append(id_)
        if is_transfer:
            self._note_transfer(id_, day, other_id, account_id, amount)
        else:
            self._note(id_, day, account_id, amount, amount)

    def do_correct(self) -> None:
        (row,) = self.app.ledger.transactions(TransactionFilter(ids=(self._choose(self.notes.plain_ids),)))
        self.do_record(id=row.id, version=row.version)

    def do_delete(self) -> None:
        id_ = self._choose(self.notes.plain_ids)
        self.app.ledger.delete_transactions([id_])
        self.notes.remove_movements(id_)
        self.notes.plain_ids.remove(id_)

    def do_change_basis(self) -> None:
        self.app.ledger.set_basis(self.random.choice(list(AccountingBasis)))

    # Actions whose effect the notes cannot follow

    def add_tax(self) -> None:
        due = self._choose_receivable(ReceivableKind.DUE, is_open=False)
        self.app.dues.add_due_lines(commands.AddDueLines(id=due.id, version=due.version, vat_rate=Decimal(20)))

    def cancel_as_mistake(self) -> None:
        row = self._choose(self.app.dues.payments())
        self.app.dues.cancel_payment(commands.CancelPayment(id=row.id, version=row.version, reason="Erreur"))

    def undo_any_action(self) -> None:
        self.app.undo(self.random.choice(self.app.history(limit=60)).id)


class NothingToChooseError(Exception):
    """Signal that an action has nothing to act on yet."""


def read_figures(app: Application, span: AccountingPeriod) -> object:
    accounts = app.closing.accounts(span)
    owed = [(row.reference, row.balance) for row in accounts.owed]
    lists = (accounts.payments, accounts.dues, accounts.cheques, len(accounts.invoices))
    reports = [app.ledger.report(span.first_on.year, basis) for basis in AccountingBasis if accounts.year]
    totals = [
        (report.accounts, [row.amount for row in report.categories], compute_cash_result_gap(report))
        for report in reports
    ]
    return accounts.entries, accounts.basis, accounts.totals, accounts.entries_hash, lists, owed, totals


def compute_cash_result_gap(report: FinancialReport) -> Decimal:
    """Return what is in the accounts without being a result yet, less what is a result without being in them."""
    unpaid = report.owed - report.to_pay - report.deferred if report.basis is AccountingBasis.ACCRUAL else ZERO
    return report.credits + report.advance_dues + report.vat - unpaid


def assert_report_adds_up(app: Application, year: int, basis: AccountingBasis, notes: Notebook | None) -> None:
    report = app.ledger.report(year, basis)
    before = app.ledger.report(year - 1, basis)
    period = report.period
    moved = sum(row.closing - row.opening for row in report.accounts)
    assert report.result == moved - (compute_cash_result_gap(report) - compute_cash_result_gap(before))

    def sum_filter(**criteria: Any) -> Decimal:
        rows = app.ledger.transactions(TransactionFilter(first_on=period.first_on, last_on=period.last_on, **criteria))
        return sum((row.share for row in rows), ZERO)

    for category in report.categories:
        sign = 1 if category.kind is CategoryKind.INCOME else -1
        if category.amount:
            assert sum_filter(category_id=category.id, basis=basis) == sign * category.amount, category.name
    assert sum_filter(category_kind=CategoryKind.INCOME, basis=basis) == report.income
    assert sum_filter(category_kind=CategoryKind.EXPENSE, basis=basis) == -report.expenses
    for account in report.accounts:
        assert sum_filter(account_id=account.id) == account.closing - account.opening

    if notes is None:
        return
    assert {row.id: row.closing for row in report.accounts if row.closing} == notes.compute_balances(period.last_on)
    assert {row.id: row.opening for row in report.accounts if row.opening} == notes.compute_balances(period.day_before)

    if basis is AccountingBasis.ACCRUAL:
        direct = sum(movement.direct for movement in notes.movements if period.contains(movement.on))
        billed = sum(amount for on, amount in notes.billed if period.contains(on))
        invoices = [row for row in app.service(InvoicesService).invoices().rows if period.contains(row.issued_on)]
        vat = sum(-row.tax if row.is_credit_note else row.tax for row in invoices)
        assert report.vat - before.vat == vat
        deferred = report.deferred + report.advance_dues - before.deferred - before.advance_dues
        assert report.result == direct + billed - vat - deferred


def assert_fec_agrees(app: Application, span: AccountingPeriod, archive: Path) -> None:
    sample.add_invoicing_details(app)  # it may have been undone
    accounts = app.closing.accounts(span)
    report = app.ledger.report(span.first_on.year, accounts.basis)
    app.closing.export_archive(archive, span, [AccountingDocumentKind.JOURNAL])
    rows = sample.fec_rows(sample.files_in(archive)[f"751437872FEC{span.last_on:%Y%m%d}.txt"])

    by_entry = Counter[str]()
    by_number = Counter[str]()
    for row in rows:
        by_entry[row["EcritureNum"]] += row["net"]
        by_number[row["CompteNum"]] += row["net"]
    assert by_entry == Counter()
    assert list(by_entry) == [str(number) for number in range(1, len(by_entry) + 1)], "FEC-3: in a row"
    assert [row["EcritureDate"] for row in rows] == sorted(row["EcritureDate"] for row in rows)

    numbers = {("account", row.id): row.ledger_number for row in app.ledger.accounts()}
    numbers |= {("category", row.id): row.ledger_number for row in app.ledger.categories()}
    for category in report.categories:
        sign = -1 if category.kind is CategoryKind.INCOME else 1
        assert by_number[numbers["category", category.id]] == sign * category.amount
    for account in report.accounts:
        assert by_number[numbers["account", account.id]] == account.closing

    assert by_number["445710"] == -report.vat
    assert by_number["419100"] + by_number["471000"] == -report.credits
    if accounts.basis is AccountingBasis.ACCRUAL:
        assert sum(by_number[number] for number in ("401000", "411000", "441000")) == report.owed - report.to_pay

    before, called, received, advances, after = (total.amount for total in accounts.totals)
    assert before + called - received + advances == after == sum(row.balance for row in app.dues.debts(span.last_on))


@pytest.mark.parametrize("seed", range(rounds(2, 100)))
def test_generated_years_add_up_everywhere_and_locked_figures_stay(
    empty_file: Path, tmp_path: Path, clock: FixedClock, seed: int
) -> None:
    path = shutil.copy(empty_file, tmp_path / "years.secretariat")
    app = Application(Store.open(path, clock=clock, workstation="seat-1"))
    treasurer = Treasurer(app, Random(seed))
    locked = dict[AccountingPeriod, object]()

    def work_until(last_on: date, days: int) -> None:
        while app.today <= last_on:
            treasurer.act_once()
            set_clock_date(clock, app.today + timedelta(days=treasurer.random.randint(0, 2 * days)))

    def assert_all_agrees(notes: Notebook | None) -> None:
        assert {span: read_figures(app, span) for span in locked} == locked
        for span in (YEAR, NEXT_YEAR):
            for basis in AccountingBasis:
                assert_report_adds_up(app, span.first_on.year, basis, notes)
            assert_fec_agrees(app, span, tmp_path / "a.zip")

    def lock(span: AccountingPeriod) -> None:
        app.closing.lock(span.last_on)
        locked[span] = read_figures(app, span)

    # The last argument of ``work_until`` is the average number of days between two actions.
    work_until(date(2027, 10, 10), 2)
    lock(AccountingPeriod(YEAR.first_on, date(2027, 9, 30)))
    treasurer.open_account("Caisse", AccountKind.CASH, 45)
    work_until(date(2027, 12, 5), 2)
    treasurer.call_dues(2028)
    work_until(date(2028, 1, 15), 1)
    lock(YEAR)
    work_until(date(2028, 3, 15), 1)
    work_until(date(2028, 11, 15), 6)
    assert_all_agrees(treasurer.notes)
    assert treasurer.lock_refusal_count, "nothing tried to move a locked figure"
    assert len(treasurer.accepted) > 15

    def act_without_notes() -> None:
        for _step in range(40):
            actions = (treasurer.add_tax, treasurer.cancel_as_mistake, treasurer.undo_any_action, app.redo)
            treasurer.attempt(treasurer.random.choice((*actions, treasurer.undo_any_action)))

    # The ledger must still agree with itself after actions that the notes cannot follow.
    act_without_notes()
    assert_all_agrees(None)

    # A payment in a locked year is refused and writes nothing.
    tables = dump_tables(app.store)
    assert not treasurer.attempt(lambda: pay(app, None, 5, YEAR.last_on, payer="Untel"))
    assert dump_tables(app.store) == tables

    app.closing.unlock(UnlockAccounts(first_on=YEAR.first_on, reason="Un oubli"))
    locked.clear()
    act_without_notes()
    assert_all_agrees(None)
    app.close_without_backup()
