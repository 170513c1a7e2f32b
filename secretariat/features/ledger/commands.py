"""Define the validated requests that change the book. Each raises ``ValidationError``."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING, NamedTuple

from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.core.structs import Struct
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind, CategoryKind, PaymentMethod

if TYPE_CHECKING:
    from secretariat.features.ledger.models import Split
    from secretariat.features.ledger.queries.allocations import Allocation


# The first digit of the account numbers of each class of the French chart.
_TREASURY_CLASS = "5"
_EXPENSE_CLASS = "6"
_INCOME_CLASS = "7"


class SplitDraft(NamedTuple):
    """Hold a split that is yet to be saved. One that names no receivable, category or account is kept as credit."""

    amount: Decimal
    receivable_id: int | None = None
    category_id: int | None = None
    account_id: int | None = None
    event_id: int | None = None
    activity_id: int | None = None

    @property
    def has_destination(self) -> bool:
        return any((self.receivable_id, self.category_id, self.account_id, self.event_id))

    @classmethod
    def from_allocation(cls, allocation: Allocation, amount: Decimal) -> SplitDraft:
        """Build a split of an amount with the same destination as an allocation."""
        return cls(
            amount,
            receivable_id=allocation.receivable_id,
            category_id=allocation.category_id,
            event_id=allocation.event_id,
            activity_id=allocation.activity_id,
        )

    @classmethod
    def from_split(cls, split: Split, sign: int = 1) -> SplitDraft:
        """Copy a saved split, negated if ``sign`` is -1."""
        return cls(
            sign * split.amount,
            receivable_id=split.receivable_id,
            category_id=split.category_id,
            account_id=split.account_id,
            event_id=split.event_id,
            activity_id=split.activity_id,
        )


def clean_cheque_number(text: str) -> str:
    """Strip the prefix and spaces of a cheque number (« n° 12 345 » gives 12345), so that duplicates are detected."""
    match = re.fullmatch(r"(?:n[°ºo]?\.?)?\s*(?P<digits>[\d\s]+)", text, re.IGNORECASE)
    return "".join(match["digits"].split()) if match else text


class SaveAccount(Struct, frozen=True, kw_only=True):
    """Add an account, or update account ``id``. ``opening_balance`` is its balance on the morning of ``opened_on``.

    A new account takes the place of the unnamed one of its kind, if there is one. An empty ``ledger_number`` keeps or
    chooses the usual one.
    """

    id: int | None = None
    version: int | None = None
    name: str
    kind: AccountKind = AccountKind.BANK
    opening_balance: Decimal = ZERO
    opened_on: date | None = None
    ledger_number: str = ""
    is_closed: bool = False

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        check.require("name")
        check.parse_choice("kind", AccountKind)
        if self.opening_balance and self.opened_on is None:
            check.add_error("opened_on", N_("Enter the day of this balance."))
        _check_ledger_number(check, self.ledger_number, _TREASURY_CLASS)
        check.finish()


class SaveFinanceCategory(Struct, frozen=True, kw_only=True):
    """Add a category, or update category ``id``. An empty ``ledger_number`` keeps or chooses the usual one."""

    id: int | None = None
    version: int | None = None
    name: str
    kind: CategoryKind
    ledger_number: str = ""
    is_hidden: bool = False

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        check.require("name")
        check.parse_choice("kind", CategoryKind)
        first_digit = _INCOME_CLASS if self.kind == CategoryKind.INCOME else _EXPENSE_CLASS
        _check_ledger_number(check, self.ledger_number, first_digit)
        check.finish()


def _check_ledger_number(check: FieldValidator, number: str, first_digit: str) -> None:
    if number and not re.fullmatch(first_digit + r"\d\d[0-9A-Z]{0,9}", number, re.ASCII):  # FEC-3
        check.add_error(
            "ledger_number", N_("Enter a number of at least three digits that begins with {digit}."), digit=first_digit
        )


class ReceiptFile(Struct, frozen=True, kw_only=True):
    """Hold a file to keep with a transaction or a claim; one without content removes the current file."""

    name: str = ""
    content: bytes = b""


class SaveTransaction(Struct, frozen=True, kw_only=True):
    """Record an income, an expense or a transfer, or correct transaction ``id``.

    The amount is the sum of ``splits``: positive if money enters the account. The account is by default that of
    ``method``. Money received by cheque, or from a party for a receivable or as credit, becomes a numbered payment; a
    cheque then goes to the cheques in hand. ``receipt`` None keeps the current file.
    """

    id: int | None = None
    version: int | None = None
    paid_on: date
    splits: tuple[SplitDraft, ...]
    account_id: int | None = None
    description: str = ""
    party_id: int | None = None
    payer: str = ""
    method: PaymentMethod = PaymentMethod.UNKNOWN
    cheque_number: str = ""
    bank: str = ""
    note: str = ""
    grant_id: int | None = None  # that an expense is charged to
    receipt: ReceiptFile | None = None
    is_another: bool = False  # the user confirmed that a similar transaction is not this one

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        check.parse_choice("method", PaymentMethod)
        if not self.amount:
            check.add_error("amount", N_("Enter the amount."))
        if self.account_id is not None and any(split.account_id == self.account_id for split in self.splits):
            check.add_error("account_id", N_("Choose two different accounts."))
        check.finish()

    @property
    def amount(self) -> Decimal:
        return sum((split.amount for split in self.splits), ZERO)


class SaveReceivable(Struct, frozen=True, kw_only=True):
    """Record a sale or a promise, or correct receivable ``id``; a negative amount is a bill or an expense claim."""

    id: int | None = None
    version: int | None = None
    called_on: date
    due_on: date | None = None
    amount: Decimal
    taxation: Taxation | None = None  # the tax that ``amount`` includes, if it was typed before tax
    category_id: int
    description: str
    party_id: int | None = None
    counterparty: str = ""
    event_id: int | None = None
    activity_id: int | None = None
    grant_id: int | None = None  # that a bill is charged to
    receipt: ReceiptFile | None = None  # None keeps the current file

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        check.require("description")
        if not self.amount:
            check.add_error("amount", N_("Enter the amount."))
        if self.party_id is None and not self.counterparty:
            check.add_error("party_id", N_("Enter the name of the person or organisation."))
        if self.due_on is not None and self.due_on < self.called_on:
            check.add_error("due_on", N_("The due date cannot be before the date."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveTreasurerComment:
    """Set the comment on the report of the financial year whose key is ``year``; an empty text removes it."""

    year: int
    text: str
    over: str | None = None  # the text as displayed, to detect concurrent changes


class RecordRefund(Struct, frozen=True, kw_only=True):
    """Record that an expense came back, or that an income such as a gift went back; ``amount`` is positive.

    ``category_id`` chooses the part of a transaction that has several.
    """

    transaction_id: int
    category_id: int | None = None
    amount: Decimal
    refunded_on: date
    account_id: int
    cheque_number: str = ""
    is_another: bool = False

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        if self.amount <= 0:
            check.add_error("amount", N_("Enter an amount above zero."))
        check.finish()


class WaiveClaim(Struct, frozen=True, kw_only=True):
    """Record that a volunteer gives the association what is left of the expense claim ``id``."""

    id: int
    version: int | None = None
    paid_on: date


class CountCash(Struct, frozen=True, kw_only=True):
    """The sum that was counted in a cash box on a day, after the transactions entered so far for that day."""

    account_id: int
    counted_on: date
    amount: Decimal

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        if self.amount < 0:
            check.add_error("amount", N_("Enter the amount without a minus sign."))
        check.finish()
