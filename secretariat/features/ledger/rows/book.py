"""Define the frozen rows that queries of the book return, and the filters that select them."""

from __future__ import annotations

import enum
from datetime import date
from decimal import Decimal

from secretariat.core.i18n import pgettext
from secretariat.core.structs import Struct
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import (
    ZERO,
    AccountingBasis,
    AccountKind,
    BookFigure,
    CategoryKey,
    CategoryKind,
    PaymentMethod,
    ReceivableKind,
    TransactionKind,
)
from secretariat.features.ledger.rules.result_parts import ResultPart

_REFUNDABLE_KINDS = (TransactionKind.OTHER, TransactionKind.PAYMENT, TransactionKind.REALLOCATION)


class AccountRow(Struct, frozen=True, kw_only=True):
    """Hold an account with its latest balance; ``is_named`` is false while it only has the label of its kind."""

    id: int
    version: int
    name: str
    is_named: bool
    kind: AccountKind
    ledger_number: str
    opening_balance: Decimal
    opened_on: date | None
    is_closed: bool
    balance: Decimal


class FinanceCategoryRow(Struct, frozen=True, kw_only=True):
    id: int
    version: int
    name: str
    key: CategoryKey | None
    kind: CategoryKind
    ledger_number: str
    is_hidden: bool


class TransactionFilter(Struct, frozen=True, kw_only=True):
    """Select transactions; every field that is set narrows the list. Dates are inclusive.

    A category, event or grant is matched by a split, or by the receivable that the split settles. A filter on dates and
    categories alone, or on a ``figure``, lists that figure of the financial report on the ``basis``. Only such a
    figure can be narrowed to a ``part`` of the result, or to what is charged to the grant ``charged_grant_id``.
    """

    first_on: date | None = None
    last_on: date | None = None
    account_id: int | None = None
    category_id: int | None = None
    category_kind: CategoryKind | None = None
    event_id: int | None = None
    grant_id: int | None = None
    party_id: int | None = None
    receivable_id: int | None = None
    ids: tuple[int, ...] | None = None
    basis: AccountingBasis = AccountingBasis.CASH
    figure: BookFigure | None = None
    part: ResultPart | None = None
    charged_grant_id: int | None = None

    @property
    def is_report_figure(self) -> bool:
        others = (self.account_id, self.event_id, self.grant_id, self.party_id, self.receivable_id, self.ids)
        is_by_category = bool(self.category_id or self.category_kind) and all(other is None for other in others)
        return is_by_category or self.figure is not None


class SplitRow(Struct, frozen=True, kw_only=True):
    """Hold a split. For one that settles a receivable, the category, event, class and grant are the receivable's."""

    amount: Decimal
    receivable_id: int | None
    receivable_kind: ReceivableKind | None
    reference: str
    category_id: int | None
    account_id: int | None
    event_id: int | None
    activity_id: int | None = None
    grant_id: int | None
    destination: str  # name of the category or other account, or the word for credit or VAT
    is_refundable: bool = False  # dues, places, grants and invoices go back through their own features

    @property
    def part(self) -> ResultPart:
        return ResultPart(self.event_id, self.activity_id)


class BookRowKind(enum.Enum):
    """List what a ``TransactionRow`` stands for. The last two appear only in a figure of the financial report."""

    TRANSACTION = enum.auto()
    AMOUNT_OWED = enum.auto()
    """A receivable arose or changed, and no money moved."""
    OPENING_BALANCE = enum.auto()


class TransactionRow(Struct, frozen=True, kw_only=True):
    """Hold a transaction as it was entered, and its signed ``share`` in the filter that selected it.

    The share is the part in the chosen category, event or grant, or the movement of the chosen account; otherwise it is
    the amount less any transfer. ``is_cleared`` is the tick of the chosen account, or else of the bank's side; a
    cheque has the tick of its deposit slip. ``is_on_statement`` means that a statement shows it as a line of its own.
    If ``row_kind`` says that the row is no transaction, its ``id`` is only a key for lists and names no record.
    """

    id: int
    version: int
    kind: TransactionKind
    number: str
    booked_on: date
    description: str
    party_id: int | None
    name: str  # of the payer or payee
    account_id: int | None
    account: str
    amount: Decimal
    share: Decimal
    splits: tuple[SplitRow, ...]
    method: PaymentMethod
    cheque_number: str
    bank: str
    note: str
    payment_id: int | None
    is_cancelled: bool
    is_cleared: bool
    receipt_name: str
    search_key: str
    slip_number: str = ""
    payer_name: str = ""  # of somebody else who paid for the party
    guardian_id: int | None = None
    grant_id: int | None = None  # that an expense is charged to
    is_bounced: bool = False
    is_on_statement: bool = False
    row_kind: BookRowKind = BookRowKind.TRANSACTION
    position: int = 0  # orders the rows of one day that are no transactions

    @property
    def is_transaction(self) -> bool:
        return self.row_kind is BookRowKind.TRANSACTION

    @property
    def is_transfer(self) -> bool:
        return bool(self.splits) and all(split.account_id for split in self.splits)

    @property
    def transfer_account_ids(self) -> tuple[int | None, int | None]:
        """Return the ids of the account that a transfer leaves and of the one that it enters."""
        other_id = self.splits[0].account_id
        return (other_id, self.account_id) if self.amount > 0 else (self.account_id, other_id)

    @property
    def refundable_splits(self) -> list[SplitRow]:
        """List the expenses and incomes of this transaction against which a refund can be entered."""
        if self.is_cancelled or self.kind not in _REFUNDABLE_KINDS:
            return []
        return [split for split in self.splits if split.is_refundable]

    @property
    def is_income_refund(self) -> bool:
        return self.kind is TransactionKind.REFUND and all(split.receivable_id is None for split in self.splits)

    @property
    def destinations(self) -> str:
        """Return the names of the categories and other accounts, each once."""
        return ", ".join(dict.fromkeys(split.destination for split in self.splits))


class ReceivableFilter(Struct, frozen=True, kw_only=True):
    """Select receivables, credits and VAT apart, with their balances on a date (by default the latest).

    ``side`` keeps only what is still to receive (income) or to pay (expense), without overpayments.
    """

    on: date | None = None
    is_open: bool = True
    side: CategoryKind | None = None
    kinds: tuple[ReceivableKind, ...] | None = None
    party_id: int | None = None
    event_id: int | None = None
    grant_id: int | None = None
    ids: tuple[int, ...] | None = None


class ReceivableRow(Struct, frozen=True, kw_only=True):
    """Hold a receivable with its adjusted amount; the amounts of a bill or an expense claim are negative."""

    id: int
    version: int
    kind: ReceivableKind
    reference: str
    description: str
    party_id: int | None
    name: str
    category_id: int | None
    category: str
    event_id: int | None
    activity_id: int | None = None
    grant_id: int | None
    called_on: date
    due_on: date
    is_cancelled: bool
    amount: Decimal
    paid: Decimal
    year: str = ""  # the label of a due's season
    receipt_name: str = ""
    held: Decimal = ZERO  # what cheques kept for later will pay
    is_person: bool = False  # the other party is a person of the directory
    taxation: Taxation | None = None  # of a sale or a place whose price was typed before tax
    parts: tuple[tuple[date, Decimal], ...] = ()  # the balance by due date, for a due with instalments or rises

    @property
    def part(self) -> ResultPart:
        return ResultPart(self.event_id, self.activity_id)

    @property
    def is_covered_by_cheques(self) -> bool:
        return 0 < self.balance <= self.held

    @property
    def label(self) -> str:
        dues = pgettext("column", "Dues {year}", year=self.year) if self.year else ""
        return self.description or dues or self.reference

    @property
    def balance(self) -> Decimal:
        return (ZERO if self.is_cancelled else self.amount) - self.paid
