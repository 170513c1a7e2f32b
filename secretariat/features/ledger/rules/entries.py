"""Derive balanced entries from the book, on either basis; none is stored.

The financial report and the accountant's file both read these entries. A receivable has balances on each date, and its
entry is the difference between two dates, so nothing dated later changes an entry. Debits are positive.

On both bases, what is paid on a due before its season is held in ``ADVANCE_DUES``, and is income from the first day.
"""

from __future__ import annotations

import enum
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from itertools import groupby
from operator import attrgetter, itemgetter
from typing import NamedTuple

from secretariat.core.money import Currency, round_half_up
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.features.ledger.rules.kinds import ZERO, AccountingBasis, BookFigure, ReceivableKind, TransactionKind
from secretariat.features.ledger.rules.numbering import format_voucher_number


class TargetKind(enum.StrEnum):
    """List what an amount is posted to. The comments say what the target's ``id`` is, if it has one."""

    ACCOUNT = "account"  # the account
    CATEGORY = "category"  # the category
    RECEIVABLE = "receivable"  # the debtor, if in the directory
    PAYABLE = "payable"  # the creditor, if in the directory
    GRANT_RECEIVABLE = "grant_receivable"
    CREDIT = "credit"  # the payer
    UNKNOWN_CREDIT = "unknown_credit"
    VAT = "vat"
    DEFERRED_INCOME = "deferred_income"
    ADVANCE_DUES = "advance_dues"
    PREPAID_EXPENSE = "prepaid_expense"


FIGURE_TARGETS = {
    BookFigure.RESULT: (TargetKind.CATEGORY,),
    BookFigure.CREDITS: (TargetKind.CREDIT, TargetKind.UNKNOWN_CREDIT),
    BookFigure.VAT: (TargetKind.VAT,),
    BookFigure.DEFERRED: (TargetKind.DEFERRED_INCOME,),
    BookFigure.ADVANCE_DUES: (TargetKind.ADVANCE_DUES,),
}
"""The targets whose credits less debits make a figure."""


class PostingTarget(NamedTuple):
    kind: TargetKind
    id: int | None = None


class Posting(NamedTuple):
    """Hold a non-zero debit (positive) or credit; ``receivable_id`` is the receivable that it changes or settles."""

    target: PostingTarget
    amount: Decimal
    receivable_id: int | None = None
    event_id: int | None = None
    grant_id: int | None = None


class EntryCause(enum.StrEnum):
    """List the reasons for an entry: first those of a receivable, then those of a transaction."""

    CALLED = "called"
    CHANGED = "changed"
    CANCELLED = "cancelled"
    INVOICED = "invoiced"
    CREDITED = "credited"  # by a credit note
    BEGUN = "begun"  # the period that it pays for has started
    AHEAD = "ahead"  # more is paid than is owed so far
    RECEIVED = "received"
    SPENT = "spent"
    TRANSFERRED = "transferred"
    BANKED = "banked"
    RETURNED = "returned"
    REFUNDED = "refunded"
    MOVED = "moved"
    WAIVED = "waived"


class BookEntry(NamedTuple):
    """Hold postings that add up to zero. Their source is either ``transaction_id`` or ``receivable_id``.

    ``name`` is that of a person who is not in the directory, and ``description`` the text that the user entered.
    """

    on: date
    cause: EntryCause
    voucher: str
    postings: tuple[Posting, ...]
    transaction_id: int | None
    receivable_id: int | None
    party_id: int | None
    name: str
    description: str

    def sum_postings(self, *kinds: TargetKind) -> Decimal:
        """Return the debits minus the credits on the given kinds of target."""
        return sum((posting.amount for posting in self.postings if posting.target.kind in kinds), ZERO)


class AmountChange(NamedTuple):
    """Hold an adjustment of a receivable; ``is_waiver`` means that a user gave up that part."""

    on: date
    amount: Decimal
    is_tax: bool
    is_waiver: bool


class InvoiceIssue(NamedTuple):
    """Hold an invoice's date and number, and one receivable's tax and total; ``tax`` is None for a credit note."""

    on: date
    number: str
    tax: Decimal | None
    total: Decimal

    @property
    def cause(self) -> EntryCause:
        return EntryCause.CREDITED if self.tax is None else EntryCause.INVOICED


class BookedSplit(NamedTuple):
    """Hold a split with the values of its transaction; the person and number may come from the original payment."""

    on: date
    transaction_id: int
    kind: TransactionKind
    own_account_id: int | None
    number: str | None
    party_id: int | None
    name: str
    description: str
    id: int
    amount: Decimal
    receivable_id: int | None
    category_id: int | None
    account_id: int | None
    event_id: int | None


@dataclass(slots=True)
class ReceivableHistory:
    """Hold a receivable with what happened to it, in order of date. The party of a credit is its payer."""

    id: int
    kind: ReceivableKind
    reference: str
    party_id: int | None
    name: str
    description: str
    category_id: int | None
    event_id: int | None
    grant_id: int | None
    amount: Decimal
    called_on: date
    earned_on: date
    cancelled_on: date | None
    is_withdrawn: bool  # cancelled without being given up
    is_accrued: bool
    former_rules_until: date | None
    allows_advance: bool
    changes: list[AmountChange] = field(default_factory=list)
    invoices: list[InvoiceIssue] = field(default_factory=list)
    splits: list[BookedSplit] = field(default_factory=list)

    @property
    def debt_target(self) -> PostingTarget:
        """Return the target that holds what is owed."""
        if self.kind is ReceivableKind.CREDIT:
            return self.credit_target
        if self.kind is ReceivableKind.VAT:
            return _VAT
        if self.kind is ReceivableKind.GRANT:
            return PostingTarget(TargetKind.GRANT_RECEIVABLE)
        return PostingTarget(TargetKind.PAYABLE if self.amount < 0 else TargetKind.RECEIVABLE, self.party_id)

    @property
    def credit_target(self) -> PostingTarget:
        return PostingTarget(TargetKind.UNKNOWN_CREDIT if self.party_id is None else TargetKind.CREDIT, self.party_id)

    def is_advance(self, on: date) -> bool:
        """Return whether the money held on a date pays a due whose season has not started."""
        # Otherwise a club's result would depend on whether its members renew in June or in September (decision 070).
        return on < self.earned_on and self.kind is ReceivableKind.DUE and self.allows_advance

    def compute_amount(self, on: date) -> Decimal:
        """Return the adjusted amount on a date, whether or not it is called or cancelled."""
        return sum((change.amount for change in self.changes if change.on <= on), self.amount)

    def compute_owed(self, on: date) -> Decimal:
        """Return the adjusted amount on a date; zero before its call and from its cancellation."""
        return self.compute_amount(on) if self.called_on <= on < (self.cancelled_on or date.max) else ZERO

    def compute_tax(self, on: date, amount: Decimal) -> Decimal:
        """Return the VAT included in an amount on a date: that of the invoice in force, or else of the adjustments."""
        tax = next((invoice.tax for invoice in reversed(self.invoices) if invoice.on <= on), None)
        if tax is None:
            tax = sum((change.amount for change in self.changes if change.is_tax and change.on <= on), ZERO)

        # The tax never exceeds the amount, and both are negative for a bill.
        return max(tax, amount) if self.amount < 0 else min(tax, amount)

    def compute_paid_tax(self, on: date, paid: Decimal, currency: Currency) -> Decimal:
        """Return the share of VAT in what is paid on a date."""
        amount = self.compute_amount(on)
        tax = self.compute_tax(on, amount)
        return round_half_up(tax * paid / amount, currency) if abs(paid) < abs(amount) else tax

    def list_causes(self) -> dict[date, EntryCause]:
        """Map the dates on which something happened to it; of several things, the one assigned last counts."""
        causes = {self.earned_on: EntryCause.BEGUN} if self.earned_on > self.called_on else {}
        for invoice in self.invoices:
            causes[invoice.on] = invoice.cause
        for change in self.changes:
            causes[change.on] = EntryCause.CHANGED
        if self.cancelled_on is not None:
            causes[self.cancelled_on] = EntryCause.CANCELLED
        causes[self.called_on] = EntryCause.CALLED
        return causes

    def build_posting(self, target: PostingTarget, amount: Decimal) -> Posting:
        return Posting(target, amount, self.id, self.event_id, self.grant_id)

    def build_entry(self, on: date, cause: EntryCause, amounts: Iterable[tuple[PostingTarget, Decimal]]) -> BookEntry:
        """Build an entry whose voucher is the invoice in force or that day's credit note, or else the reference."""
        voucher = self.reference
        for invoice in self.invoices:
            if invoice.on <= on:
                is_earlier_credit_note = invoice.tax is None and invoice.on < on
                voucher = self.reference if is_earlier_credit_note else invoice.number

        postings = tuple([self.build_posting(target, amount) for target, amount in amounts if amount])
        return BookEntry(on, cause, voucher, postings, None, self.id, self.party_id, self.name, self.description)


class EntrySettings(NamedTuple):
    """Hold what the entries depend on besides the book."""

    basis: AccountingBasis
    currency: Currency
    years: FinancialYears
    bad_debts_id: int


class _AccrualStep(NamedTuple):
    """Hold what is owed on a receivable at one point of a day, the tax in it, and all that was given up so far."""

    invoice: InvoiceIssue | None
    owed: Decimal
    tax: Decimal
    lost: Decimal


class _AccrualBalances(NamedTuple):
    """Hold the balance that a receivable gives to each of its targets on the accrual basis."""

    debt: Decimal = ZERO
    vat: Decimal = ZERO
    bad_debts: Decimal = ZERO
    category: Decimal = ZERO
    deferred: Decimal = ZERO


class _AdvanceBalances(NamedTuple):
    """Hold the balances by which money paid early or in excess is set apart on the accrual basis."""

    debt: Decimal = ZERO
    credit: Decimal = ZERO
    deferred: Decimal = ZERO
    advance_dues: Decimal = ZERO


_VAT = PostingTarget(TargetKind.VAT)
_ADVANCE_DUES = PostingTarget(TargetKind.ADVANCE_DUES)
_DEFERRED_INCOME = PostingTarget(TargetKind.DEFERRED_INCOME)
_WITHOUT_CATEGORY = (ReceivableKind.CREDIT, ReceivableKind.VAT)
_CAUSES_BY_KIND = {
    TransactionKind.DEPOSIT: EntryCause.BANKED,
    TransactionKind.REFUND: EntryCause.REFUNDED,
    TransactionKind.REVERSAL: EntryCause.RETURNED,
    TransactionKind.REALLOCATION: EntryCause.MOVED,
    TransactionKind.WAIVER: EntryCause.WAIVED,
}


def build_entries(
    receivables: Mapping[int, ReceivableHistory], splits: Sequence[BookedSplit], settings: EntrySettings
) -> list[BookEntry]:
    """Derive all entries, sorted by date. ``splits`` are sorted by date, then by transaction."""
    entries: list[BookEntry] = []
    advances: list[BookEntry] = []
    postings_by_split: dict[int, list[Posting]] = {}
    for receivable in receivables.values():
        is_accrued = settings.basis is AccountingBasis.ACCRUAL and receivable.is_accrued
        if receivable.kind not in _WITHOUT_CATEGORY:
            if not is_accrued:
                entries += _post_as_paid(receivable, settings.currency, postings_by_split)
                continue
            entries += _iter_accrual_entries(receivable, settings)
            advances += _iter_advance_entries(receivable, settings.currency)
        for split in receivable.splits:
            postings_by_split[split.id] = [receivable.build_posting(receivable.debt_target, -split.amount)]

    entries += _iter_transaction_entries(splits, postings_by_split)
    # The sort is stable, so an advance is set apart after the payment of the same day that brought it.
    return sorted(entries + advances, key=attrgetter("on"))


def _post_as_paid(
    receivable: ReceivableHistory, currency: Currency, postings_by_split: dict[int, list[Posting]]
) -> list[BookEntry]:
    """Post a receivable's splits to its category or to the advances, less their share of VAT.

    Returns the entries that correct the VAT held when the amount or the tax changes after a payment, and the one that
    turns an advance into income.
    """
    if not receivable.splits:
        return []

    category = PostingTarget(TargetKind.CATEGORY, receivable.category_id)
    if not receivable.invoices and not receivable.changes and not receivable.is_advance(receivable.splits[0].on):
        for split in receivable.splits:
            postings_by_split[split.id] = [receivable.build_posting(category, -split.amount)]
        return []

    # The sort is stable, so on one day the receivable's own change comes before its splits.
    causes = receivable.list_causes()
    steps: list[tuple[date, BookedSplit | None]] = [(on, None) for on in causes]
    steps += [(split.on, split) for split in receivable.splits]
    steps.sort(key=itemgetter(0))

    entries = []
    paid = ZERO
    tax_held = ZERO
    advance = ZERO
    for on, step in steps:
        if step is not None:
            paid += step.amount
        tax_change = receivable.compute_paid_tax(on, paid, currency) - tax_held
        tax_held += tax_change

        target = category
        if receivable.is_advance(on):
            target = _ADVANCE_DUES
            advance = paid - tax_held

        if step is not None:
            amounts = ((target, tax_change - step.amount), (_VAT, -tax_change))
            postings_by_split[step.id] = [receivable.build_posting(to, amount) for to, amount in amounts if amount]
        elif tax_change:
            entries.append(receivable.build_entry(on, causes[on], ((target, tax_change), (_VAT, -tax_change))))

    if advance:
        amounts = ((_ADVANCE_DUES, advance), (category, -advance))
        entries.append(receivable.build_entry(receivable.earned_on, EntryCause.BEGUN, amounts))
    return entries


def _iter_accrual_entries(receivable: ReceivableHistory, settings: EntrySettings) -> Iterator[BookEntry]:
    """Yield an entry for each change in what a receivable owes or earns, and for each invoice and credit note."""
    debt = receivable.debt_target
    category = PostingTarget(TargetKind.CATEGORY, receivable.category_id)
    is_unchanged = not (receivable.changes or receivable.invoices or receivable.cancelled_on)
    if is_unchanged and receivable.earned_on <= receivable.called_on:
        if amount := receivable.amount:  # by far the commonest case
            yield receivable.build_entry(receivable.called_on, EntryCause.CALLED, ((debt, amount), (category, -amount)))
        return

    deferred = PostingTarget(TargetKind.PREPAID_EXPENSE if receivable.amount < 0 else TargetKind.DEFERRED_INCOME)
    bad_debts = PostingTarget(TargetKind.CATEGORY, settings.bad_debts_id)
    targets = (debt, _VAT, bad_debts, category, deferred)  # in the order of ``_AccrualBalances``
    causes = receivable.list_causes()
    before = _AccrualBalances()
    for on in sorted(causes):
        steps = _list_accrual_steps(receivable, on, before, settings.years)
        for step in steps:
            now = _compute_accrual_balances(step, is_earned=on >= receivable.earned_on)
            invoice = step.invoice
            cause = causes[on]
            if invoice and (len(steps) > 1 or now == before):
                cause = invoice.cause

            if now != before:
                entry = receivable.build_entry(on, cause, _list_differences(targets, before, now))
                yield entry._replace(voucher=invoice.number) if invoice else entry
            elif invoice:
                # The debt is booked under another voucher: the accountant must still find this number.
                entry = receivable.build_entry(on, cause, ((debt, invoice.total), (debt, -invoice.total)))
                yield entry._replace(voucher=invoice.number)
            before = now


def _list_accrual_steps(
    receivable: ReceivableHistory, on: date, before: _AccrualBalances, years: FinancialYears
) -> list[_AccrualStep]:
    """List a step for each of a day's invoices and credit notes, or else one. The last gives that day's balances."""
    owed = receivable.compute_owed(on)
    tax = receivable.compute_tax(on, owed)
    lost = before.bad_debts
    if _is_given_up_late(receivable, on, years):
        net_before = before.debt + before.vat
        lost += max(ZERO, net_before - (owed - tax))

    issued = [invoice for invoice in receivable.invoices if invoice.on == on and _has_new_rules(receivable, on)]
    steps = []
    for invoice in issued[:-1]:
        if invoice.tax is None:  # a credit note cancels everything
            steps.append(_AccrualStep(invoice, ZERO, ZERO, before.bad_debts))
        else:
            steps.append(_AccrualStep(invoice, invoice.total, invoice.tax, before.bad_debts))
    steps.append(_AccrualStep(issued[-1] if issued else None, owed, tax, lost))
    return steps


def _compute_accrual_balances(step: _AccrualStep, *, is_earned: bool) -> _AccrualBalances:
    income = step.tax - step.owed - step.lost
    if is_earned:
        return _AccrualBalances(debt=step.owed, vat=-step.tax, bad_debts=step.lost, category=income)
    return _AccrualBalances(debt=step.owed, vat=-step.tax, bad_debts=step.lost, deferred=income)


def _list_differences(
    targets: Sequence[PostingTarget], before: Sequence[Decimal], now: Sequence[Decimal]
) -> list[tuple[PostingTarget, Decimal]]:
    """Pair each target with the change in its balance."""
    return [(target, after - former) for target, former, after in zip(targets, before, now, strict=True)]


def _has_new_rules(receivable: ReceivableHistory, on: date) -> bool:
    return receivable.former_rules_until is None or on > receivable.former_rules_until


def _is_given_up_late(receivable: ReceivableHistory, on: date, years: FinancialYears) -> bool:
    """Return whether a user gave up some of a debt on a date, in a later financial year than the one that earned it."""
    earned_on = max(receivable.earned_on, receivable.called_on)
    is_later = on > earned_on and years.find_start(on) > earned_on
    if not is_later or receivable.amount < 0 or not _has_new_rules(receivable, on):
        return False
    if on == receivable.cancelled_on:
        return not receivable.is_withdrawn
    return any(change.is_waiver and change.on == on for change in receivable.changes)


def _iter_advance_entries(receivable: ReceivableHistory, currency: Currency) -> Iterator[BookEntry]:
    """Yield the entries that set apart what a debtor has paid before the season, or beyond what is owed so far."""
    splits = receivable.splits
    if not splits or receivable.amount < 0 or receivable.kind is ReceivableKind.GRANT:
        return

    # Most receivables are paid once, after their call, and set nothing apart.
    first = splits[0]
    is_simple = len(splits) == 1 and not (receivable.changes or receivable.cancelled_on)
    is_paid_in_turn = first.on >= receivable.called_on and not receivable.is_advance(first.on)
    if is_simple and is_paid_in_turn and first.amount <= receivable.amount:
        return

    # The targets are in the order of ``_AdvanceBalances``.
    targets = (receivable.debt_target, receivable.credit_target, _DEFERRED_INCOME, _ADVANCE_DUES)
    before = _AdvanceBalances()
    for on in sorted({receivable.earned_on, *receivable.list_causes(), *(split.on for split in splits)}):
        now = _compute_advance_balances(receivable, on, currency)
        if now != before:
            yield receivable.build_entry(on, EntryCause.AHEAD, _list_differences(targets, before, now))
        before = now


def _compute_advance_balances(receivable: ReceivableHistory, on: date, currency: Currency) -> _AdvanceBalances:
    paid = sum((split.amount for split in receivable.splits if split.on <= on), ZERO)
    excess = max(ZERO, paid - receivable.compute_owed(on))
    if not receivable.is_advance(on):
        return _AdvanceBalances(debt=excess, credit=-excess)
    if on < receivable.called_on:
        return _AdvanceBalances(debt=excess, advance_dues=-excess)

    # The call has already deferred the whole due, without its VAT.
    advance = paid - excess - receivable.compute_paid_tax(on, paid - excess, currency)
    return _AdvanceBalances(debt=excess, credit=-excess, deferred=advance, advance_dues=-advance)


def _iter_transaction_entries(
    splits: Sequence[BookedSplit], postings_by_split: Mapping[int, list[Posting]]
) -> Iterator[BookEntry]:
    """Yield one entry for each transaction, whose splits are consecutive."""
    for transaction_id, transaction_splits in groupby(splits, key=attrgetter("transaction_id")):
        postings: list[Posting] = []
        total = ZERO
        is_transfer = True
        for split in transaction_splits:
            total += split.amount
            is_transfer = is_transfer and split.account_id is not None
            if split.receivable_id is not None:
                postings += postings_by_split[split.id]
            elif split.account_id is not None:
                postings.append(Posting(PostingTarget(TargetKind.ACCOUNT, split.account_id), -split.amount))
            else:
                category = PostingTarget(TargetKind.CATEGORY, split.category_id)
                postings.append(Posting(category, -split.amount, event_id=split.event_id))

        # Every split carries the values of its transaction, so the last one serves.
        if total:
            postings.insert(0, Posting(PostingTarget(TargetKind.ACCOUNT, split.own_account_id), total))
        yield BookEntry(
            on=split.on,
            cause=_find_transaction_cause(split, total, is_transfer=is_transfer),
            voucher=format_voucher_number(split.number, transaction_id),
            postings=tuple(postings),
            transaction_id=transaction_id,
            receivable_id=None,
            party_id=split.party_id,
            name=split.name,
            description=split.description,
        )


def _find_transaction_cause(split: BookedSplit, total: Decimal, *, is_transfer: bool) -> EntryCause:
    if split.kind is TransactionKind.REFUND and split.category_id is not None:  # an income went back, not a credit
        return EntryCause.RETURNED
    if split.kind in _CAUSES_BY_KIND:
        return _CAUSES_BY_KIND[split.kind]
    if is_transfer:
        return EntryCause.TRANSFERRED
    return EntryCause.SPENT if total < 0 else EntryCause.RECEIVED
