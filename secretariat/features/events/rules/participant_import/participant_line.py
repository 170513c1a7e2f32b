"""Define one parsed line of a participant list, with helpers shared by the text and table parsers."""

from __future__ import annotations

import enum
import re
from collections.abc import Collection, Mapping
from datetime import date, datetime
from decimal import Decimal
from typing import NamedTuple

import msgspec

from secretariat.core.email_validation import check_email
from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.name_recognition import is_civility
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import collapse_spaces, split_words, tidy_name_case
from secretariat.core.total_row_detection import is_total_label
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.events.rules.tickets import ZERO
from secretariat.features.ledger.rules.kinds import PaymentMethod

TICKET_RANK_SEPARATOR = "+"

# A placeholder name, in French or in English, since the file may have been written in either.
_COMPANION = re.compile(r"(?:Accompagnant|Companion)(?: \d+)? (?:de |d[’']|of )(?P<host>.+)")
_COUNTED = "(?:inscrite?s?|inscriptions?|participante?s?|personnes?|presente?s?|places?|billets?)"
_OF_SUM = r"\d+|a|d|des?|du|total|general|ht|ttc|eur|euros?|adherents?|invites?|repas|(?:paye|regle|encaisse|recu)[rs]?"
_SUMMARY_LABEL = re.compile(
    r"reste (?:a|du)\b.*"
    rf"|(?:nombre|nbre|nb)(?: (?:{_COUNTED}|{_OF_SUM}))*"  # « NB Conseil » is a firm
    rf"|(?:somme(?: totale| des .*)?|moyenne|solde|recettes?|(?:\d+ )?{_COUNTED})[ \d]*"
)


class TicketOrderState(enum.Enum):
    """List the states of a line's ticket order.

    ``ELSEWHERE`` is an order for another event. ``UNCLEAR`` has a value that the user has yet to explain.
    """

    STANDS = enum.auto()
    CANCELLED = enum.auto()
    REFUNDED = enum.auto()
    DECLINED = enum.auto()
    ELSEWHERE = enum.auto()
    UNANSWERED = enum.auto()
    UNCLEAR = enum.auto()


class ListedSum(NamedTuple):
    """One of the payments of a row."""

    amount: Decimal
    method: PaymentMethod


class ParticipantLine(Struct, frozen=True, kw_only=True):
    """Hold one participant read from a list."""

    # Where the line is.
    id: str
    number: int = 0  # the line number in a table; 0 in a free text
    span: tuple[int, int] | None = None  # the range of characters in a pasted text

    # Who it names.
    name: str
    last_name: str = ""
    organisation: str = ""
    email: str = ""
    is_payers_email: bool = False  # ``email`` is the buyer's
    payer_email: str = ""
    payer_name: str = ""
    member_number: str = ""
    colleagues: tuple[str, ...] = ()  # the people whose colleague this one is said to be
    is_companion: bool = False
    row: int = 0  # the same for all the places of one row of a table
    counts_places: bool = False  # the list says how many people come with this one

    # The order or the answer.
    ticket: str = ""
    reference: str = ""
    ordered_at: datetime | None = None
    order: TicketOrderState = TicketOrderState.STANDS
    is_waiting: bool = False
    status: str = ""  # the answer or order status as written
    options: Mapping[str, str] = msgspec.field(default_factory=dict)
    note: str = ""
    came: bool | None = None  # None if the list does not record attendance

    # The price and its payment.
    ticket_type: str = ""
    unpriced_column: int | None = None  # the column that counts the place, if the event has no price for its title
    amount: Decimal | None = None  # the ticket price, before ``discount``
    extras: Mapping[str, Decimal] = msgspec.field(
        default_factory=dict
    )  # the option prices by name, before ``discount``
    discount: Decimal = ZERO
    is_final_price: bool = False  # a discount may already be deducted from ``amount``
    # Until ``share_row``, the first line of a row has these three for all its places.
    total: Decimal | None = None  # the price that the list asks, options included
    received: Decimal | None = None  # what the list says was paid, whatever the price
    balance: Decimal | None = None  # what it says is left to pay, instead
    row_payments: tuple[ListedSum, ...] = ()  # those of the whole row; before ``share_row``, only if there are several
    is_paid: bool = False  # ``amount`` is paid in full
    is_settled: bool = False  # marked as paid without an amount
    is_given_back: bool = False  # the amount was negative
    kept: Decimal = ZERO  # for a negative line whose sale is in the same list, the part of the sale that stays paid
    method: PaymentMethod = PaymentMethod.UNKNOWN
    is_online: bool = False
    paid_on: date | None = None
    awaits_payer: bool = False  # its row's payment is left out until the user answers about the person of the row
    repeats_payment: bool = False  # it may be money that is recorded for something else, and is left out

    @property
    def is_from_table(self) -> bool:
        return self.number != 0

    @property
    def is_active(self) -> bool:
        """Return whether the order or the answer still asks for a place."""
        return self.order is TicketOrderState.STANDS

    @property
    def first_ticket_of_order(self) -> str:
        """Return the ticket without the rank that tells the identical tickets of one order apart."""
        ticket, _separator, _rank = self.ticket.partition(TICKET_RANK_SEPARATOR)
        return ticket

    @property
    def ordered_on(self) -> date | None:
        return self.ordered_at.date() if self.ordered_at else None

    @property
    def listed_state(self) -> RegistrationState | None:
        """Return the state that the line asks for; None if it gives no answer about this event."""
        if self.is_active:
            return RegistrationState.WAITING if self.is_waiting else RegistrationState.REGISTERED
        is_ended = self.order in (TicketOrderState.DECLINED, TicketOrderState.CANCELLED, TicketOrderState.REFUNDED)
        return RegistrationState.CANCELLED if is_ended else None

    @property
    def amount_with_options(self) -> Decimal:
        return sum(self.extras.values(), self.amount or ZERO)

    @property
    def paid(self) -> Decimal:
        """Return the amount paid according to the list, options and discount included."""
        if self.received is not None:
            return self.received
        return max(ZERO, self.amount_with_options - self.discount) if self.is_paid else ZERO

    @property
    def is_sold_ticket(self) -> bool:
        """Return whether the line is a ticket whose amounts are all its own."""
        return bool(self.ticket) and self.total is None and self.received is None and self.balance is None

    @property
    def states_price(self) -> bool:
        """Return whether the list's price replaces the event's. That of a ticket site is only compared with it."""
        return self.total is not None or (self.amount is not None and not self.ticket)

    def has_other_means(self, method: PaymentMethod) -> bool:
        """Return whether the line's payment is known to be by another means."""
        return len({self.method, method} - {PaymentMethod.UNKNOWN}) > 1

    def is_further_payment(self, others: Collection[ParticipantLine]) -> bool:
        """Return whether the line and some others of its person all give an amount, and it alone has its means."""
        return bool(self.paid and others) and all(other.paid and self.has_other_means(other.method) for other in others)

    @property
    def own_email(self) -> str:
        """Return the participant's e-mail address, or an empty string if it is the buyer's."""
        return "" if self.is_payers_email else self.email


def is_participant_list(text: str) -> bool:
    """Return whether a text may name several people: it has lines, tabs, semicolons or several « @ »."""
    return len(text.strip().splitlines()) > 1 or ";" in text or "\t" in text.strip() or text.count("@") > 1


def is_summary_label(name: str) -> bool:
    """Return whether a name cell is really a table footer, such as « Total général » or « 12 inscrits »."""
    return is_total_label(name) or bool(_SUMMARY_LABEL.fullmatch(" ".join(split_words(name))))


def clean_participant_name(typed: str) -> str:
    """Remove the title from a name and fix its case: « Mme julie PETIT » gives « Julie Petit »."""
    parts = collapse_spaces(typed).split()
    if len(parts) > 1 and is_civility(parts[0]):
        parts = parts[1:]
    return tidy_name_case(" ".join(parts))


def parse_email_or_note(typed: str) -> tuple[str, str]:
    """Return (address, "") for a valid e-mail address, else ("", text) so that it is kept as a note."""
    if not typed:
        return "", ""
    try:
        return check_email(typed), ""
    except UserError:
        return "", typed


def format_companion_name(name: str, rank: int) -> str:
    """Return the placeholder name of a person's unnamed companion; ``rank`` starts at 1."""
    if rank == 1:
        return _("Companion of {name}", name=name)
    return _("Companion {rank} of {name}", rank=rank, name=name)


def parse_companion_host(name: str) -> str:
    """Return the host's name from a companion's placeholder name; empty for any other name."""
    match = _COMPANION.fullmatch(name)
    return match["host"] if match else ""
