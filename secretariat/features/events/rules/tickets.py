"""Compute the price of a registration (docs/design/money.md#tickets)."""

from __future__ import annotations

import enum
from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from secretariat.core.i18n import N_, TextChoices
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import name_key, split_words
from secretariat.features.ledger.rules.kinds import PaymentMethod

ZERO = Decimal(0)
YES = N_("Yes")
"""The answer stored for a selected option."""
_NEGATIVE_WORDS = frozenset(("non", "no", "not", "0", "faux", "false", "aucun", "aucune", "none", "ne", "neant", "ras"))


class RegistrationChannel(TextChoices):
    """List the ways in which a registration can have been entered."""

    TYPED = "typed", N_("Entered by hand")
    PASTED = "pasted", N_("Pasted text")
    FILE = "file", N_("Imported file")


class PriceSource(enum.StrEnum):
    """Say what set the price of a place. Only ``RATE`` follows the event's prices; an offered place is ``HAND``."""

    RATE = "rate"
    HAND = "hand"
    ORDER = "order"


class ParticipantPriceCategory(enum.IntEnum):
    """Rank a participant's membership on a date; the higher of two wins. ``LATE`` pays as a guest."""

    GUEST = 0
    LATE = 1
    MEMBER = 2


def choose_price_category(categories: Iterable[ParticipantPriceCategory | None]) -> ParticipantPriceCategory:
    """Return the category of a place from those of its person and its organisation; None for one that has none."""
    return max(filter(None, categories), default=ParticipantPriceCategory.GUEST)


class TicketChoice(NamedTuple):
    """Hold a ticket type, which replaces the member and guest prices, or an option, which adds to them."""

    name: str
    price: Decimal = ZERO
    is_ticket_type: bool = False


class TicketPaymentEntry(NamedTuple):
    """Hold what the transaction ``id`` pays of a registration, or refunds if negative.

    Only a payment has a ``number``. It ``is_editable`` if it pays nothing else and is on no statement or deposit slip.
    """

    id: int
    amount: Decimal
    on: date
    method: PaymentMethod
    is_online: bool
    ticket: str
    number: str | None
    is_editable: bool


class EventPrices(Struct, frozen=True):
    """Hold an event's prices per person."""

    member: Decimal = ZERO
    guest: Decimal = ZERO
    ticket_choices: tuple[TicketChoice, ...] = ()

    @property
    def ticket_types(self) -> tuple[TicketChoice, ...]:
        return tuple(ticket_choice for ticket_choice in self.ticket_choices if ticket_choice.is_ticket_type)

    @property
    def options(self) -> tuple[TicketChoice, ...]:
        return tuple(ticket_choice for ticket_choice in self.ticket_choices if not ticket_choice.is_ticket_type)

    def find_ticket_type(self, name: str) -> TicketChoice | None:
        """Return the ticket type with this name, ignoring case and accents, or None."""
        return next(
            (ticket_type for ticket_type in self.ticket_types if name_key(ticket_type.name) == name_key(name)), None
        )

    def get_base_price(self, category: ParticipantPriceCategory, ticket_type: str = "") -> Decimal:
        """Return the price without options: the ticket type's if it exists, else the member or guest price."""
        event_ticket_type = self.find_ticket_type(ticket_type)
        if event_ticket_type:
            return event_ticket_type.price
        if category is ParticipantPriceCategory.MEMBER:
            return self.member
        return self.guest

    def compute_price(
        self, category: ParticipantPriceCategory, ticket_type: str, answers: Mapping[str, str]
    ) -> Decimal:
        """Return the price of a place with its options."""
        return self.get_base_price(category, ticket_type) + self.compute_options_price(answers)

    def lists_choices(self, ticket_type: str, answers: Mapping[str, str]) -> bool:
        """Return whether a place's ticket type and all that its answers ask for are among these prices."""
        taken = _find_requested_options(answers)
        if ticket_type:
            taken.add(name_key(ticket_type))
        return taken <= {name_key(ticket_choice.name) for ticket_choice in self.ticket_choices}

    def compute_options_price(self, answers: Mapping[str, str]) -> Decimal:
        """Sum the prices of the options selected by ``answers`` ({question: answer})."""
        taken = _find_requested_options(answers)
        return sum((option.price for option in self.options if name_key(option.name) in taken), ZERO)


def _find_requested_options(answers: Mapping[str, str]) -> set[str]:
    """Return the name keys of the questions whose answer requests something."""
    return {name_key(question) for question, answer in answers.items() if is_affirmative_answer(answer)}


def carry_ticket_types(
    session_types: Sequence[TicketChoice], before: Sequence[TicketChoice], after: Sequence[TicketChoice]
) -> list[TicketChoice]:
    """Apply to a session's ``session_types`` ticket types and options only what changed in those of another session."""
    by_name = {name_key(ticket_choice.name): ticket_choice for ticket_choice in session_types}
    for name in {name_key(former.name) for former in before} - {name_key(new.name) for new in after}:
        by_name.pop(name, None)

    for ticket_choice in after:
        if ticket_choice not in before:
            by_name[name_key(ticket_choice.name)] = ticket_choice
    return list(by_name.values())


def is_affirmative_answer(answer: str) -> bool:
    """Return whether a form answer requests something.

    « oui » and « végétarien » do; « non merci » and « je ne… » do not.
    """
    words = split_words(answer)
    if not words or words[:2] == ("pas", "de"):
        return False
    if len(words) > 1 and words[0] == "je":
        words = words[1:]
    return words[0] not in _NEGATIVE_WORDS
