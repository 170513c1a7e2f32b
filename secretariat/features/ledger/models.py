"""Define the tables of the book: accounts, categories, receivables and transactions (docs/design/money.md#ledger).

Amounts are signed from the association's side: money that it receives or is owed is positive. No balance is stored.
Each kind of receivable or transaction is a subclass in the same table, so ``select(Payment)`` finds only payments.
"""

from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING, Any

from sqlalchemy import ForeignKey, Text, UniqueConstraint, false
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_, _
from secretariat.db.column_types import Cents, EnumType, Identifier, Json
from secretariat.db.model_base import DEFAULT_NAME, DERIVED, TYPED_UNSIGNED, Record
from secretariat.db.personal_data import (
    LegalRetention,
    PersonalDataSpec,
    erased_column,
    kept_column,
    ownerless_tables,
    pseudonym_column,
)
from secretariat.features.association.models import LookColumns
from secretariat.features.ledger import FEATURE
from secretariat.features.ledger.rules.first_chart import FIRST_ACCOUNTS, FIRST_CATEGORIES
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import (
    ZERO,
    AccountKind,
    AdjustmentKind,
    CategoryKey,
    CategoryKind,
    PaymentMethod,
    PaymentReversal,
    PaymentSharing,
    ReceivableKind,
    TransactionKind,
)
from secretariat.features.members.models import FOLLOWS_MERGE, MERGED_BY_OWN_RULE, Membership, MembershipState
from secretariat.hookspecs.people import PERSONAL_DATA


class Account(Record):
    """Store a place where money is kept. Every file has a bank account, a cash box and the cheques in hand.

    ``opening_balance`` is the balance on the morning of ``opened_on``, so it includes all earlier transactions. If it
    was entered after a period had been locked, it shows only in periods that reach ``opening_counts_from``.
    ``number`` comes from imported statements: an IBAN, an account number or its last digits.
    """

    __tablename__ = "account"

    name: Mapped[str] = mapped_column(default="")
    kind: Mapped[AccountKind] = mapped_column(
        EnumType(AccountKind), default=AccountKind.BANK, server_default="bank", info=DEFAULT_NAME
    )
    ledger_number: Mapped[str] = mapped_column(server_default="512000")
    opening_balance: Mapped[Decimal] = mapped_column(Cents, default=ZERO, server_default="0")
    opened_on: Mapped[date | None] = mapped_column(default=None)
    opening_counts_from: Mapped[date | None] = mapped_column(default=None)
    number: Mapped[str] = mapped_column(default="")
    currency: Mapped[str] = mapped_column(default="")  # empty stands for the association's
    is_closed: Mapped[bool] = mapped_column(default=False, server_default=false())

    @property
    def display_name(self) -> str:
        return self.name or _(self.kind.label)

    @classmethod
    def list_first_rows(cls) -> list[dict[str, Any]]:
        return [{"kind": kind, "ledger_number": number} for kind, number in FIRST_ACCOUNTS]


class FinanceCategory(Record):
    """Store a category of income or expenses. A built-in one has a ``key``, and no ``name`` until it is renamed."""

    __tablename__ = "finance_category"
    __extra__ = (UniqueConstraint("key"),)

    name: Mapped[str] = mapped_column(default="")
    key: Mapped[CategoryKey | None] = mapped_column(EnumType(CategoryKey), default=None, info=DEFAULT_NAME)
    kind: Mapped[CategoryKind] = mapped_column(EnumType(CategoryKind))
    ledger_number: Mapped[str]
    is_hidden: Mapped[bool] = mapped_column(default=False)

    @property
    def display_name(self) -> str:
        return self.name or (_(self.key.label) if self.key else "")

    @classmethod
    def list_first_rows(cls) -> list[dict[str, Any]]:
        return [{"key": key, "kind": kind, "ledger_number": number} for key, kind, number in FIRST_CATEGORIES]


class Budget(Record):
    """Store the amount, always positive, planned for a category in the financial year whose key is ``year``."""

    __tablename__ = "budget"
    __extra__ = (UniqueConstraint("category_id", "year"),)

    category_id: Mapped[int] = mapped_column(ForeignKey("finance_category.id"))
    year: Mapped[int]
    amount: Mapped[Decimal] = mapped_column(Cents)


class TreasurerComment(Record):
    """Store the text printed under the report of the financial year whose key is ``year``."""

    __tablename__ = "treasurer_comment"
    __extra__ = (UniqueConstraint("year"),)

    year: Mapped[int]
    text: Mapped[str] = mapped_column(Text)


class LockedPart(Record):
    """A line of the result by class or event, as it was when the financial year that ends on ``ends_on`` was locked.

    The general running has no id and no name. A row with a ``supplement_count`` is a supplement, outside the sum of
    the parts; its ``income`` is the sum collected.
    """

    __tablename__ = "locked_part"
    __is_derived__ = True

    ends_on: Mapped[date]
    event_id: Mapped[int | None] = mapped_column(Identifier, default=None)
    activity_id: Mapped[int | None] = mapped_column(Identifier, default=None)
    name: Mapped[str]
    income: Mapped[Decimal] = mapped_column(Cents)
    expenses: Mapped[Decimal] = mapped_column(Cents, default=ZERO)
    supplement_count: Mapped[int | None] = mapped_column(default=None)


class Receivable(Record):
    """Store what somebody owes; a bill or an expense claim is a receivable with a negative amount.

    ``amount`` is what was owed on ``called_on``; later changes are ``ReceivableAdjustment`` rows. ``starts_on`` and
    ``ends_on`` give the period that it pays for, so it is earned from the later of ``called_on`` and ``starts_on``.
    ``counterparty`` names a debtor or creditor who is not in the directory. ``debited_on`` is the date of a planned
    direct debit. ``booked_to`` is the party recorded in locked accounts, if it has since been moved to another.
    ``grant_id`` is the grant that is owed, or that a bill is charged to. It is no foreign key, because grants are an
    optional feature.
    """

    __tablename__ = "receivable"
    __serial_number__ = "reference"
    __caused_by__ = (Membership, MembershipState)
    __label__ = N_("Dues")
    __extra__ = (UniqueConstraint("reference"), UniqueConstraint("payment_id"))
    __identity__ = ReceivableKind.OTHER

    kind: Mapped[ReceivableKind] = mapped_column(EnumType(ReceivableKind), server_default="due")
    party_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), index=True, info=MERGED_BY_OWN_RULE)
    counterparty: Mapped[str] = mapped_column(default="", server_default="")
    reference: Mapped[str] = mapped_column(info=DERIVED)
    description: Mapped[str] = mapped_column(default="", server_default="")
    finance_category_id: Mapped[int | None] = mapped_column(ForeignKey("finance_category.id"), index=True)
    event_id: Mapped[int | None] = mapped_column(ForeignKey("event.id"), index=True, default=None)
    activity_id: Mapped[int | None] = mapped_column(ForeignKey("activity.id"), index=True, default=None)
    grant_id: Mapped[int | None] = mapped_column(Identifier, default=None)
    payment_id: Mapped[int | None] = mapped_column(ForeignKey("ledger_transaction.id"), default=None)
    amount: Mapped[Decimal] = mapped_column(Cents)
    reason: Mapped[str] = mapped_column(default="")
    starts_on: Mapped[date] = mapped_column(info=DERIVED)
    ends_on: Mapped[date] = mapped_column(info=DERIVED)
    called_on: Mapped[date]
    due_on: Mapped[date]
    cancelled_on: Mapped[date | None] = mapped_column(default=None)
    is_disputed: Mapped[bool] = mapped_column(default=False)
    promised_on: Mapped[date | None] = mapped_column(default=None)
    debited_on: Mapped[date | None] = mapped_column(default=None)
    booked_to: Mapped[int | None] = mapped_column(Identifier, default=None)
    # It was cancelled by the program, not given up by a user.
    is_withdrawn: Mapped[bool] = mapped_column(default=False, server_default=false())
    # It was cancelled as a mistake, or by a credit note.
    is_corrected: Mapped[bool] = mapped_column(default=False, server_default=false())
    renewed_on: Mapped[date | None] = mapped_column(default=None)  # of a due made before its season
    # The tax in its price, if it was typed before tax. It follows its event or its scale until it is locked.
    taxation: Mapped[Taxation | None] = mapped_column(EnumType(Taxation), default=None)
    bracket: Mapped[str] = mapped_column(default="")  # the headcount bracket of a due
    receipt_name: Mapped[str] = mapped_column(default="", server_default="")
    receipt_digest: Mapped[str | None] = mapped_column(default=None)


class TicketReceivable(Receivable):
    """Store what is owed for a place at an event; the events feature keeps its amount right."""

    __identity__ = ReceivableKind.TICKET


class GrantReceivable(Receivable):
    """Store a grant that was awarded; the grants feature keeps its amount right."""

    __identity__ = ReceivableKind.GRANT


class Credit(Receivable):
    """Store that part of the payment ``payment_id`` is kept for its payer.

    Its amount is zero and it has no category or party, so what is kept is the sum of its splits.
    """

    __identity__ = ReceivableKind.CREDIT

    if TYPE_CHECKING:
        payment_id: Mapped[int]


class VatLiability(Receivable):
    """Store the one receivable that payments of VAT to the State settle.

    Its amount is zero: the VAT collected follows from the adjustments and invoices of the other receivables.
    """

    __identity__ = ReceivableKind.VAT


class ReceivableAdjustment(Record):
    """Store a dated increase or decrease of a receivable."""

    __tablename__ = "receivable_adjustment"
    __caused_by__ = (Membership, MembershipState)

    receivable_id: Mapped[int] = mapped_column(ForeignKey("receivable.id"), index=True)
    kind: Mapped[AdjustmentKind] = mapped_column(EnumType(AdjustmentKind))
    amount: Mapped[Decimal] = mapped_column(Cents)
    reason: Mapped[str] = mapped_column(default="")
    noted_on: Mapped[date]
    # It follows from a scale or a price; no user entered it.
    is_automatic: Mapped[bool] = mapped_column(default=False, server_default=false())
    # The amount was really owed, and is given up.
    is_waiver: Mapped[bool] = mapped_column(default=False, server_default=false())
    # It writes off the debt of a member who leaves or, if it is positive, restores the debt at her return.
    is_for_departure: Mapped[bool] = mapped_column(default=False, server_default=false())
    # The transaction without which the line ends: a refund, or a payment with a promotion code or for a settlement.
    payment_id: Mapped[int | None] = mapped_column(ForeignKey("ledger_transaction.id"), index=True, default=None)

    @property
    def is_replacement(self) -> bool:
        """Return whether this is what a payment replaces of an amount that was settled before the import."""
        return self.kind is AdjustmentKind.SETTLED and self.payment_id is not None


class Invoice(LookColumns, Record):
    """Store an invoice, or a credit note that cancels or lowers one; never changed or deleted.

    ``particulars`` is a snapshot of the names, addresses, numbers and lines at the date of issue.
    """

    __tablename__ = "invoice"
    __has_legal_number__ = True
    __caused_by__ = (Membership, MembershipState)
    __label__ = N_("Invoices")
    __details__ = "'', t.number, party.name, t.net + t.tax, t.issued_on"
    __number_label__ = N_("Invoice {number}")
    __extra__ = (UniqueConstraint("number"), UniqueConstraint("cancels_id"))

    number: Mapped[str]
    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=FOLLOWS_MERGE)
    cancels_id: Mapped[int | None] = mapped_column(ForeignKey("invoice.id"), default=None)
    lowers_id: Mapped[int | None] = mapped_column(ForeignKey("invoice.id"), index=True, default=None)
    issued_on: Mapped[date]
    due_on: Mapped[date]
    taxation: Mapped[Taxation] = mapped_column(EnumType(Taxation))
    net: Mapped[Decimal] = mapped_column(Cents)
    tax: Mapped[Decimal] = mapped_column(Cents)
    order_reference: Mapped[str] = mapped_column(default="")
    reason: Mapped[str] = mapped_column(default="")
    particulars: Mapped[dict[str, Any]] = mapped_column(Json)


class InvoiceItem(Record):
    """Store a receivable's share of an invoice or of a credit note. Only places at one event share an invoice."""

    __tablename__ = "invoice_item"
    __caused_by__ = (Membership, MembershipState)
    __extra__ = (UniqueConstraint("invoice_id", "receivable_id"),)

    invoice_id: Mapped[int] = mapped_column(ForeignKey("invoice.id"))
    receivable_id: Mapped[int] = mapped_column(ForeignKey("receivable.id"), index=True)
    net: Mapped[Decimal] = mapped_column(Cents)
    tax: Mapped[Decimal] = mapped_column(Cents)


class Transaction(Record):
    """Store money that enters or leaves an account; its splits add up to its amount.

    Every sum counts it from ``booked_on``, which is None for a cheque held for later and for a numbered record
    cancelled as a mistake. ``paid_on`` is the date that the user entered. ``payer`` names a payer or payee who is not
    in the directory. ``payment_id`` is set on a refund, reversal or reallocation, and gives the payment that it
    follows, whose person it shares. ``is_cleared`` means that it was seen on the account's statement. ``operation`` is
    an idempotency key. ``booked_to`` has the same meaning as in ``Receivable``, or is ``BOOKED_TO_NOBODY``.
    """

    __tablename__ = "ledger_transaction"
    __serial_number__ = "number"
    __label__ = N_("Payments")
    __details__ = (
        "t.kind, t.number, coalesce(party.name, t.payer), t.amount, t.paid_on, t.description, t.method, t.cheque_number"
    )
    __number_label__ = N_("Receipt {number}")
    __extra__ = (UniqueConstraint("number"), UniqueConstraint("operation"))
    __identity__ = TransactionKind.OTHER

    kind: Mapped[TransactionKind] = mapped_column(EnumType(TransactionKind), server_default="payment")
    account_id: Mapped[int | None] = mapped_column(ForeignKey("account.id"), index=True)
    paid_on: Mapped[date]
    booked_on: Mapped[date | None] = mapped_column(default=None)
    amount: Mapped[Decimal] = mapped_column(Cents, index=True, info=TYPED_UNSIGNED)
    description: Mapped[str] = mapped_column(default="", server_default="")
    party_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), index=True, info=MERGED_BY_OWN_RULE)
    payer: Mapped[str] = mapped_column(default="", server_default="")
    # Who paid for the party, if somebody else did; for its guardian of the time, also the id of that record.
    # A party who may be a child and was named as its own payer has its own id there, and no name.
    payer_name: Mapped[str] = mapped_column(default="", server_default="")
    guardian_id: Mapped[int | None] = mapped_column(Identifier, default=None)
    payment_id: Mapped[int | None] = mapped_column(ForeignKey("ledger_transaction.id"), index=True, default=None)
    number: Mapped[str | None] = mapped_column(default=None)
    operation: Mapped[str | None] = mapped_column(default=None)
    method: Mapped[PaymentMethod] = mapped_column(EnumType(PaymentMethod), default=PaymentMethod.UNKNOWN)
    cheque_number: Mapped[str] = mapped_column(default="")
    bank: Mapped[str] = mapped_column(default="")
    deposit_from: Mapped[date | None] = mapped_column(default=None)
    slip_id: Mapped[int | None] = mapped_column(ForeignKey("ledger_transaction.id"), index=True, default=None)
    reference: Mapped[str] = mapped_column(default="")
    # Its number at a ticket site; ``reference`` is then the order's.
    ticket: Mapped[str] = mapped_column(default="", server_default="")
    note: Mapped[str] = mapped_column(default="")
    is_cleared: Mapped[bool] = mapped_column(default=False, server_default=false())
    receipt_name: Mapped[str] = mapped_column(default="", server_default="")
    receipt_digest: Mapped[str | None] = mapped_column(default=None)
    cancelled_on: Mapped[date | None] = mapped_column(default=None)
    cancel_reason: Mapped[str] = mapped_column(default="")
    ending: Mapped[PaymentReversal | None] = mapped_column(EnumType(PaymentReversal), default=None)
    booked_to: Mapped[int | None] = mapped_column(Identifier, default=None)
    refunded_expense_id: Mapped[int | None] = mapped_column(Identifier, default=None)  # which may be deleted since
    grant_id: Mapped[int | None] = mapped_column(Identifier, default=None)  # that an expense is charged to
    # Set on the gap of a cash count: the sum that was counted.
    counted_balance: Mapped[Decimal | None] = mapped_column(Cents, index=True, default=None)
    # A reallocation that no user chose, which may be redone.
    is_automatic: Mapped[bool] = mapped_column(default=False, server_default=false())
    # From this date, a payment's credit is kept for the season ``reserved_year`` or, without one, is to be refunded.
    reserved_on: Mapped[date | None] = mapped_column(default=None)
    reserved_year: Mapped[int | None] = mapped_column(default=None)
    # The season that a payment was typed for, and whether the program chose its debts. Either lets it be split again.
    season_year: Mapped[int | None] = mapped_column(default=None)
    is_split_automatic: Mapped[bool] = mapped_column(default=False, server_default=false())
    # None if the payment is for one member's dues alone, was imported, or was recorded before version 2.1.
    sharing: Mapped[PaymentSharing | None] = mapped_column(EnumType(PaymentSharing), default=None)


class Payment(Transaction):
    """Store money received from somebody, under a number that a receipt can quote; never deleted, only cancelled.

    ``cancelled_on`` is the date on which the cancellation was entered. A cheque with ``deposit_from`` awaits a deposit
    slip from that date on; a cheque without it was deposited by other means.
    """

    __identity__ = TransactionKind.PAYMENT

    if TYPE_CHECKING:
        number: Mapped[str]
        account_id: Mapped[int]


class DepositSlip(Transaction):
    """Store the transfer of cheques in hand to a bank account, whose IBAN is in ``reference``; only ever cancelled.

    Its lines are the payments that refer to it, in id order, including bounced cheques. A cancelled slip keeps its
    number, count and amount, and has no lines.
    """

    __identity__ = TransactionKind.DEPOSIT
    __number_label__ = N_("Deposit slip {number}")

    cheque_count: Mapped[int] = mapped_column(nullable=True)

    if TYPE_CHECKING:
        number: Mapped[str]
        account_id: Mapped[int]


class Refund(Transaction):
    """Store that some or all of a credit or an income was paid back; the transaction that brought it stands."""

    __identity__ = TransactionKind.REFUND


class Reversal(Transaction):
    """Store that all that was left of a payment went back; the payment's ``ending`` says how."""

    __identity__ = TransactionKind.REVERSAL


class Reallocation(Transaction):
    """Store that part of a payment pays something else from a date on. It has no account and its amount is zero."""

    __identity__ = TransactionKind.REALLOCATION


class ClaimWaiver(Transaction):
    """Store that a creditor gave up a claim, which is settled by a gift. It has no account and its amount is zero."""

    __identity__ = TransactionKind.WAIVER


class Split(Record):
    """Store the part of a transaction that settles a receivable, goes to a category, or comes from another account.

    Exactly one of the three ids is set. The amount has the transaction's sign, so the other account moves by its
    opposite; ``is_cleared`` is that account's tick. ``event_id``, or the class ``activity_id``, is set with a
    category only.
    """

    __tablename__ = "split"

    transaction_id: Mapped[int] = mapped_column(ForeignKey("ledger_transaction.id"), index=True)
    amount: Mapped[Decimal] = mapped_column(Cents, info=TYPED_UNSIGNED)
    receivable_id: Mapped[int | None] = mapped_column(ForeignKey("receivable.id"), index=True, default=None)
    category_id: Mapped[int | None] = mapped_column(ForeignKey("finance_category.id"), index=True, default=None)
    account_id: Mapped[int | None] = mapped_column(ForeignKey("account.id"), index=True, default=None)
    event_id: Mapped[int | None] = mapped_column(ForeignKey("event.id"), index=True, default=None)
    activity_id: Mapped[int | None] = mapped_column(ForeignKey("activity.id"), index=True, default=None)
    is_cleared: Mapped[bool] = mapped_column(default=False)


PERSONAL_DATA_SPECS = (
    PersonalDataSpec(
        Receivable,
        N_("Dues and other amounts owed"),
        (
            kept_column(Receivable.called_on, N_("Day")),
            kept_column(Receivable.reference, N_("Reference")),
            kept_column(Receivable.description, N_("Text")),
            kept_column(Receivable.amount, N_("Sum")),
            kept_column(Receivable.bracket, N_("Bracket")),
            pseudonym_column(Receivable.counterparty),
            erased_column(Receivable.reason, N_("Reason")),
            kept_column(Receivable.cancelled_on, N_("Cancelled on")),
            kept_column(Receivable.receipt_name),
            kept_column(Receivable.receipt_digest),
        ),
        whose=(Receivable.party_id,),
        known_by=(Receivable.counterparty,),
        file=Receivable.receipt_digest,
        file_named_by=(Receivable.receipt_name,),
        dated=Receivable.called_on,
    ),
    PersonalDataSpec(
        ReceivableAdjustment,
        N_("Changes of dues"),
        (
            kept_column(ReceivableAdjustment.noted_on, N_("Day")),
            kept_column(Receivable.reference, N_("Reference")),
            kept_column(ReceivableAdjustment.amount, N_("Sum")),
            erased_column(ReceivableAdjustment.reason, N_("Reason")),
        ),
        whose=(ReceivableAdjustment.receivable_id,),
    ),
    PersonalDataSpec(
        Invoice,
        N_("Invoices"),
        (
            kept_column(Invoice.issued_on, N_("Day")),
            kept_column(Invoice.number, N_("Number")),
            kept_column(Invoice.net, N_("Sum")),
            erased_column(Invoice.order_reference, N_("Reference")),
            erased_column(Invoice.reason, N_("Reason")),
            pseudonym_column(Invoice.particulars),
            kept_column(Invoice.colour),
            kept_column(Invoice.logo_digest),
        ),
        whose=(Invoice.party_id,),
        law=LegalRetention.VOUCHER,
        dated=Invoice.issued_on,
    ),
    PersonalDataSpec(
        InvoiceItem,
        N_("Invoice details"),
        (
            kept_column(Invoice.number, N_("Number")),
            kept_column(Receivable.reference, N_("Reference")),
            kept_column(InvoiceItem.net, N_("Sum")),
        ),
        whose=(InvoiceItem.invoice_id,),
    ),
    PersonalDataSpec(
        Transaction,
        N_("Payments"),
        (
            kept_column(Transaction.paid_on, N_("Day")),
            kept_column(Transaction.number, N_("Number")),
            kept_column(Transaction.amount, N_("Sum")),
            kept_column(Transaction.method, N_("Method")),
            kept_column(Transaction.description, N_("Text")),
            pseudonym_column(Transaction.payer, N_("Payer")),
            pseudonym_column(Transaction.payer_name, N_("Payer")),
            erased_column(Transaction.cheque_number, N_("Cheque")),
            erased_column(Transaction.bank, N_("Bank")),
            erased_column(Transaction.reference, N_("Reference")),
            erased_column(Transaction.ticket, N_("Ticket")),
            erased_column(Transaction.note, N_("Note")),
            kept_column(Transaction.cancelled_on, N_("Cancelled on")),
            erased_column(Transaction.cancel_reason, N_("Reason")),
            kept_column(Transaction.operation),
            kept_column(Transaction.receipt_name),
            kept_column(Transaction.receipt_digest),
        ),
        whose=(Transaction.party_id,),
        known_by=(Transaction.payer, Transaction.payer_name),
        active_on=Transaction.paid_on,
        file=Transaction.receipt_digest,
        file_named_by=(Transaction.receipt_name,),
        dated=Transaction.paid_on,
    ),
    *ownerless_tables(N_("Accounts"), Account, FinanceCategory, Budget, TreasurerComment, LockedPart, Split),
)
PERSONAL_DATA.add(FEATURE, PERSONAL_DATA_SPECS, order=45)
