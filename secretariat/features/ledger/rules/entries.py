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
from operator import attrgetter
from typing import NamedTuple

from secretariat.core.money import Currency, round_half_up
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.features.ledger.rules.kinds import ZERO, AccountingBasis, BookFigure, ReceivableKind, TransactionKind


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
                voucher = self.reference if invoice.tax is None and invoice.on < on else invoice.number
        postings = tuple([self.build_posting(target, amount) for target, amount in amounts if amount])
        return BookEntry(on, cause, voucher, postings, None, self.id, self.party_id, self.name, self.description)


class EntrySettings(NamedTuple):
    """Hold what the entries depend on besides the book."""

    basis: AccountingBasis
    currency: Currency
    years: FinancialYears
    bad_debts_id: int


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
    causes = receivable.list_causes()
    entries = []
    paid = ZERO
    held = ZERO
    advance = ZERO
    steps = [*((on, None) for on in causes), *((split.on, split) for split in receivable.splits)]
    for on, step in sorted(steps, key=lambda pair: pair[0]):
        paid += step.amount if step else ZERO
        change = receivable.compute_paid_tax(on, paid, currency) - held
        held += change
        target = category
        if receivable.is_advance(on):
            target = _ADVANCE_DUES
            advance = paid - held
        if step is not None:
            amounts = ((target, change - step.amount), (_VAT, -change))
            postings_by_split[step.id] = [receivable.build_posting(*pair) for pair in amounts if pair[1]]
        elif change:
            entries.append(receivable.build_entry(on, causes[on], ((target, change), (_VAT, -change))))
    if advance:
        amounts = ((_ADVANCE_DUES, advance), (category, -advance))
        entries.append(receivable.build_entry(receivable.earned_on, EntryCause.BEGUN, amounts))
    return entries


def _iter_accrual_entries(receivable: ReceivableHistory, settings: EntrySettings) -> Iterator[BookEntry]:
    debt = receivable.debt_target
    category = PostingTarget(TargetKind.CATEGORY, receivable.category_id)
    is_unchanged = not (receivable.changes or receivable.invoices or receivable.cancelled_on)
    if is_unchanged and receivable.earned_on <= receivable.called_on:
        if amount := receivable.amount:  # by far the commonest case
            yield receivable.build_entry(receivable.called_on, EntryCause.CALLED, ((debt, amount), (category, -amount)))
        return
    deferred = PostingTarget(TargetKind.PREPAID_EXPENSE if receivable.amount < 0 else TargetKind.DEFERRED_INCOME)
    bad_debts = PostingTarget(TargetKind.CATEGORY, settings.bad_debts_id)
    causes = receivable.list_causes()
    before = (ZERO,) * 5
    lost = ZERO
    targets = (debt, _VAT, bad_debts, category, deferred)
    for on in sorted(causes):
        owed = receivable.compute_owed(on)
        tax = receivable.compute_tax(on, owed)
        if _is_given_up_late(receivable, on, settings.years):
            lost += max(ZERO, before[0] + before[1] - (owed - tax))
        issued = [invoice for invoice in receivable.invoices if invoice.on == on and _has_new_rules(receivable, on)]
        # Each of a day's invoices and credit notes has its entry. The last one leads to that day's balances.
        steps: list[tuple[InvoiceIssue | None, Decimal, Decimal, Decimal]] = [
            (invoice, ZERO if invoice.tax is None else invoice.total, invoice.tax or ZERO, before[2])
            for invoice in issued[:-1]
        ]
        steps.append((issued[-1] if issued else None, owed, tax, lost))
        for invoice, step_owed, step_tax, step_lost in steps:
            earned = step_tax - step_owed - step_lost
            now = (step_owed, -step_tax, step_lost, *((earned, ZERO) if on >= receivable.earned_on else (ZERO, earned)))
            cause = invoice.cause if invoice and (issued[1:] or now == before) else causes[on]
            if now != before:
                changes = [after - former for after, former in zip(now, before, strict=True)]
                entry = receivable.build_entry(on, cause, zip(targets, changes, strict=True))
                yield entry._replace(voucher=invoice.number) if invoice else entry
            elif invoice:
                # The debt is booked under another voucher: the accountant must still find this number.
                entry = receivable.build_entry(on, cause, ((debt, invoice.total), (debt, -invoice.total)))
                yield entry._replace(voucher=invoice.number)
            before = now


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
    is_simple = len(splits) == 1 and not (
        receivable.changes or receivable.cancelled_on or receivable.is_advance(splits[0].on)
    )
    if is_simple and splits[0].on >= receivable.called_on and splits[0].amount <= receivable.amount:
        return
    targets = (receivable.debt_target, receivable.credit_target, _DEFERRED_INCOME, _ADVANCE_DUES)
    before = (ZERO, ZERO, ZERO, ZERO)
    for on in sorted({receivable.earned_on, *receivable.list_causes(), *(split.on for split in splits)}):
        paid = sum((split.amount for split in splits if split.on <= on), ZERO)
        excess = max(ZERO, paid - receivable.compute_owed(on))
        if not receivable.is_advance(on):
            now = (excess, -excess, ZERO, ZERO)
        elif on < receivable.called_on:
            now = (excess, ZERO, ZERO, -excess)
        else:
            # The call has already deferred the whole due, without its VAT.
            advance = paid - excess - receivable.compute_paid_tax(on, paid - excess, currency)
            now = (excess, -excess, advance, -advance)
        if now != before:
            changes = [after - former for after, former in zip(now, before, strict=True)]
            yield receivable.build_entry(on, EntryCause.AHEAD, zip(targets, changes, strict=True))
        before = now


def _iter_transaction_entries(
    splits: Sequence[BookedSplit], postings_by_split: Mapping[int, list[Posting]]
) -> Iterator[BookEntry]:
    postings: list[Posting] = []
    total = ZERO
    is_transfer = True
    for index, split in enumerate(splits, start=1):
        total += split.amount
        is_transfer = is_transfer and split.account_id is not None
        if split.receivable_id is not None:
            postings += postings_by_split[split.id]
        elif split.account_id is not None:
            postings.append(Posting(PostingTarget(TargetKind.ACCOUNT, split.account_id), -split.amount))
        else:
            category = PostingTarget(TargetKind.CATEGORY, split.category_id)
            postings.append(Posting(category, -split.amount, None, split.event_id))
        if index < len(splits) and splits[index].transaction_id == split.transaction_id:
            continue
        if total:
            postings.insert(0, Posting(PostingTarget(TargetKind.ACCOUNT, split.own_account_id), total))
        if split.kind in _CAUSES_BY_KIND:
            cause = _CAUSES_BY_KIND[split.kind]
        elif is_transfer:
            cause = EntryCause.TRANSFERRED
        elif total < 0:
            cause = EntryCause.SPENT
        else:
            cause = EntryCause.RECEIVED
        if cause is EntryCause.REFUNDED and split.category_id is not None:  # an income went back, not a credit
            cause = EntryCause.RETURNED
        voucher = split.number or f"OP-{split.transaction_id}"
        person = (split.party_id, split.name, split.description)
        yield BookEntry(split.on, cause, voucher, tuple(postings), split.transaction_id, None, *person)
        postings = []
        total = ZERO
        is_transfer = True
