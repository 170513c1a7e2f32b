"""Define the entries of the book, and the histories from which they are derived. Debits are positive."""

from __future__ import annotations

import enum
from collections.abc import Iterable
from datetime import date
from decimal import Decimal
from typing import NamedTuple

import msgspec

from secretariat.core.money import Currency, round_half_up
from secretariat.core.structs import Struct
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import ZERO, BookFigure, ReceivableKind, TransactionKind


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


VAT_TARGET = PostingTarget(TargetKind.VAT)


class Posting(NamedTuple):
    """Hold a non-zero debit (positive) or credit; ``receivable_id`` is the receivable that it changes or settles."""

    target: PostingTarget
    amount: Decimal
    receivable_id: int | None = None
    event_id: int | None = None
    grant_id: int | None = None
    activity_id: int | None = None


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
    """Hold the date and number of an invoice or a credit note, with one receivable's tax and total.

    ``tax`` is None for a credit note that cancels them. For one that ``is_partial``, both are what it leaves.
    """

    on: date
    number: str
    tax: Decimal | None
    total: Decimal
    is_partial: bool = False

    @property
    def is_credit_note(self) -> bool:
        return self.tax is None or self.is_partial

    @property
    def cause(self) -> EntryCause:
        return EntryCause.CREDITED if self.is_credit_note else EntryCause.INVOICED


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
    activity_id: int | None
    grant_id: int | None


class ReceivableHistory(Struct):
    """Hold a receivable with what happened to it, in order of date. The party of a credit is its payer."""

    id: int
    kind: ReceivableKind
    reference: str
    party_id: int | None
    name: str
    description: str
    category_id: int | None
    event_id: int | None
    activity_id: int | None
    grant_id: int | None
    amount: Decimal
    called_on: date
    earned_on: date
    cancelled_on: date | None
    is_withdrawn: bool  # cancelled without being given up
    taxation: Taxation | None = None  # if its price was typed before tax
    changes: list[AmountChange] = msgspec.field(default_factory=list)
    invoices: list[InvoiceIssue] = msgspec.field(default_factory=list)
    splits: list[BookedSplit] = msgspec.field(default_factory=list)

    @property
    def debt_target(self) -> PostingTarget:
        """Return the target that holds what is owed."""
        if self.kind is ReceivableKind.CREDIT:
            return self.credit_target
        if self.kind is ReceivableKind.VAT:
            return VAT_TARGET
        if self.kind is ReceivableKind.GRANT:
            return PostingTarget(TargetKind.GRANT_RECEIVABLE)
        return PostingTarget(TargetKind.PAYABLE if self.amount < 0 else TargetKind.RECEIVABLE, self.party_id)

    @property
    def credit_target(self) -> PostingTarget:
        return PostingTarget(TargetKind.UNKNOWN_CREDIT if self.party_id is None else TargetKind.CREDIT, self.party_id)

    def is_advance(self, on: date) -> bool:
        """Return whether the money held on a date pays a due whose season has not started."""
        # Otherwise a club's result would depend on whether its members renew in June or in September.
        # See docs/design/money.md#ledger.
        return on < self.earned_on and self.kind is ReceivableKind.DUE

    def compute_amount(self, on: date) -> Decimal:
        """Return the adjusted amount on a date, whether or not it is called or cancelled."""
        return sum((change.amount for change in self.changes if change.on <= on), self.amount)

    def compute_owed(self, on: date) -> Decimal:
        """Return the adjusted amount on a date; zero before its call and from its cancellation."""
        return self.compute_amount(on) if self.called_on <= on < (self.cancelled_on or date.max) else ZERO

    def compute_tax(self, on: date, amount: Decimal, currency: Currency) -> Decimal:
        """Return the VAT in an amount on a date: that of the invoice in force, the adjustments or else the price."""
        tax = next((invoice.tax for invoice in reversed(self.invoices) if invoice.on <= on), None)
        if tax is None:
            tax = sum((change.amount for change in self.changes if change.is_tax and change.on <= on), ZERO)
            if not tax and self.taxation is not None and amount > 0:
                tax = amount - self.taxation.remove_tax(amount, currency)

        # The tax never exceeds the amount, and both are negative for a bill. A cancelled debt that was settled outside
        # the accounts is negative too, and has no tax.
        return max(tax, amount) if self.amount < 0 else min(tax, max(amount, ZERO))

    def compute_paid_tax(self, on: date, paid: Decimal, currency: Currency) -> Decimal:
        """Return the share of VAT in what is paid on a date."""
        amount = self.compute_amount(on)
        tax = self.compute_tax(on, amount, currency)
        return round_half_up(tax * paid / amount, currency) if abs(paid) < abs(amount) else tax

    def list_causes(self) -> dict[date, EntryCause]:
        """Map the dates on which something happened to it; of several things, the one assigned last counts."""
        causes = {self.earned_on: EntryCause.BEGUN} if self.earned_on > self.called_on else {}
        for invoice in self.invoices:
            causes[invoice.on] = invoice.cause
        for change in self.changes:
            causes[change.on] = EntryCause.CHANGED
        causes |= {invoice.on: invoice.cause for invoice in self.invoices if invoice.is_partial}
        if self.cancelled_on is not None:
            causes[self.cancelled_on] = EntryCause.CANCELLED
        causes[self.called_on] = EntryCause.CALLED
        return causes

    def build_posting(self, target: PostingTarget, amount: Decimal) -> Posting:
        return Posting(target, amount, self.id, self.event_id, self.grant_id, self.activity_id)

    def build_entry(self, on: date, cause: EntryCause, amounts: Iterable[tuple[PostingTarget, Decimal]]) -> BookEntry:
        """Build an entry whose voucher is the invoice in force or that day's credit note, or else the reference."""
        voucher = self.reference
        for invoice in self.invoices:
            if invoice.on == on or (invoice.on < on and not invoice.is_credit_note):
                voucher = invoice.number
            elif invoice.on < on and not invoice.is_partial:
                voucher = self.reference

        postings = tuple([self.build_posting(target, amount) for target, amount in amounts if amount])
        return BookEntry(on, cause, voucher, postings, None, self.id, self.party_id, self.name, self.description)
