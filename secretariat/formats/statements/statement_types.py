"""Define the events and summaries that all statement parsers produce; amounts are in hundredths."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from datetime import date
from typing import NamedTuple

import msgspec

from secretariat.core.structs import Struct

UNKNOWN_LINE_NUMBER = 0
"""Line number of a skipped line whose parser gives none."""


class StatementStart(NamedTuple):
    """Mark the start of an account's lines; an account may resume from its previous closing balance."""

    number: str = ""
    currency: str = ""
    opening: int | None = None
    is_again: bool = False
    """Whether the file restarts the account, so that these lines do not follow the earlier ones."""


class OnlinePaymentDetails(NamedTuple):
    """Hold what HelloAsso's list of payments adds to a line. A later export may tell more, such as the payout."""

    receipt_number: str = ""
    street: str = ""
    postal_code: str = ""
    city: str = ""
    country: str = ""
    promo_code: str = ""
    promo_amount: int | None = None
    paid_out_on: date | None = None


class ParsedTransaction(NamedTuple):
    """Hold one transaction, positive for money received; ``balance`` is the balance after it."""

    booked_on: date
    amount: int
    text: str
    payer: str = ""
    iban: str = ""
    email: str = ""
    reference: str = ""
    payment_reference: str = ""
    """The reference of one instalment of an order. Not in the fingerprint, since some exports lack it."""
    value_on: date | None = None
    details: OnlinePaymentDetails | None = None
    balance: int | None = None
    tariff: int | None = None
    """An order's price before options and promo code; used in the fingerprint, so that it does not depend on them."""
    campaign_type: str = ""
    """HelloAsso's payment type. Not in the fingerprint, since some exports lack it."""
    is_marked_credit: bool = False
    """Whether a structured file says, besides the sign of the amount, that this money was received."""
    batch_total: int | None = None
    """The amount of the bank's entry, if it groups this transaction with others."""


class StatementEnd(NamedTuple):
    """Hold the balances and the period that the file states for an account."""

    closing: int | None = None
    closing_on: date | None = None
    opening: int | None = None
    first_on: date | None = None
    last_on: date | None = None
    number: str = ""


class SkippedStatementLine(NamedTuple):
    """Describe a skipped line: not booked, in a foreign currency, or with an unreadable ``cell``.

    A ``refunded`` order may have been imported earlier, when it was paid.
    """

    line_number: int
    cell: str = ""
    is_foreign: bool = False
    refunded: ParsedTransaction | None = None
    refused: ParsedTransaction | None = None
    payer: str = ""
    amount: int | None = None


StatementEvent = StatementStart | ParsedTransaction | StatementEnd | SkippedStatementLine


class StatementQuestion(NamedTuple):
    """Hold a question for the user; ``about`` is a keyword, or ``state`` followed by the state's key."""

    about: str
    choices: tuple[tuple[str, str], ...]
    """Pairs of (answer, its meaning for this file)."""
    sample: str = ""
    """The lines that the question concerns."""


class AmbiguousStatementError(Exception):
    """Raised when a statement cannot be read until the user answers a question."""

    def __init__(self, question: StatementQuestion) -> None:
        super().__init__(question.about)
        self.question = question


class StatementReader(Struct, frozen=True, kw_only=True):
    """Hold a recognised statement; each call of ``events`` reads it from the start.

    ``layout`` is the format's name or the signature of a table's headers.
    """

    layout: str
    events: Callable[[], Iterator[StatementEvent]]
    is_online: bool = False
    newest_first: bool = False


class RefundedOrderPayment(NamedTuple):
    """Describe the payment of an online order that a file marks as refunded."""

    iso_day: str
    amount: int
    email: str
    reference: str
    text: str
    payment_reference: str


class StatementSection(Struct, kw_only=True):
    """Summarise an unbroken run of lines of one account."""

    number: str = ""
    currency: str = ""
    opening: int | None = None
    closing: int | None = None
    closing_on: date | None = None
    first_on: date | None = None
    last_on: date | None = None
    count: int = 0
    total: int = 0
    pending: int = 0
    foreign: int = 0
    unread_count: int = 0
    unread: list[tuple[int, str]] = msgspec.field(default_factory=list)
    """The first unreadable lines, as (line number, cell)."""
    skipped: list[tuple[int, str, int | None]] = msgspec.field(default_factory=list)
    """The lines of a table that are pending, foreign or unreadable, as (line number, payer, amount)."""
    refunded: list[RefundedOrderPayment] = msgspec.field(default_factory=list)
    refused: list[tuple[str, int, str, str]] = msgspec.field(default_factory=list)
    """Refused payments of orders, as (ISO 8601 date, amount, reference, payment reference)."""
    split_entries: list[tuple[str, int]] = msgspec.field(default_factory=list)
    """The grouped entries that were split into one line per payer, as (ISO 8601 date, amount)."""


class StatementLine(NamedTuple):
    """Hold a line returned by the sandbox; its ``fingerprint`` is stable within an account."""

    fingerprint: int
    booked_on: date
    amount: int
    text: str
    payer: str
    iban: str
    email: str
    reference: str
    payment_reference: str
    value_on: date | None
    details: OnlinePaymentDetails | None = None
    refunded_line_id: int | None = None


class StatementFile(Struct, frozen=True, kw_only=True):
    """Hold a validated statement: its summary, and its lines as (section index, lines) blocks.

    If ``question`` is set, only ``layout`` is known; the answer can be remembered under it.
    """

    layout: str
    question: StatementQuestion | None = None
    is_online: bool = False
    sections: tuple[StatementSection, ...] = ()
    is_doubled: bool = False
    """Whether the file contained the same content twice and only one copy was read."""
    blocks: Iterator[tuple[int, list[StatementLine]]] = msgspec.field(default_factory=lambda: iter(()))


def parse_optional_iso_date(text: str | None) -> date | None:
    """Parse an ISO date received as JSON; None for an empty value."""
    return date.fromisoformat(text) if text else None
