"""Compute the price of a registration (decision 055)."""

from __future__ import annotations

import enum
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from secretariat.core.i18n import N_, TextChoices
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


class TicketType(NamedTuple):
    """Hold a tariff, which replaces the member and guest prices, or an option, which adds to them."""

    name: str
    price: Decimal = ZERO
    is_tariff: bool = False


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


@dataclass(frozen=True, slots=True)
class EventPrices:
    """Hold an event's prices per person."""

    member: Decimal = ZERO
    guest: Decimal = ZERO
    ticket_types: tuple[TicketType, ...] = ()

    @property
    def tariffs(self) -> tuple[TicketType, ...]:
        return tuple(ticket_type for ticket_type in self.ticket_types if ticket_type.is_tariff)

    @property
    def options(self) -> tuple[TicketType, ...]:
        return tuple(ticket_type for ticket_type in self.ticket_types if not ticket_type.is_tariff)

    def find_tariff(self, name: str) -> TicketType | None:
        """Return the tariff with this name, ignoring case and accents, or None."""
        return next((tariff for tariff in self.tariffs if name_key(tariff.name) == name_key(name)), None)

    def get_base_price(self, category: ParticipantPriceCategory, tariff: str = "") -> Decimal:
        """Return the price without options: the tariff's if it exists, else the member or guest price."""
        event_tariff = self.find_tariff(tariff)
        if event_tariff:
            return event_tariff.price
        if category is ParticipantPriceCategory.MEMBER:
            return self.member
        return self.guest

    def compute_price(self, category: ParticipantPriceCategory, tariff: str, answers: Mapping[str, str]) -> Decimal:
        """Return the price of a place with its options."""
        return self.get_base_price(category, tariff) + self.compute_options_price(answers)

    def lists_choices(self, tariff: str, answers: Mapping[str, str]) -> bool:
        """Return whether a place's tariff and all that its answers ask for are among these prices."""
        taken = _find_requested_options(answers)
        if tariff:
            taken.add(name_key(tariff))
        return taken <= {name_key(ticket_type.name) for ticket_type in self.ticket_types}

    def compute_options_price(self, answers: Mapping[str, str]) -> Decimal:
        """Sum the prices of the options selected by ``answers`` ({question: answer})."""
        taken = _find_requested_options(answers)
        return sum((option.price for option in self.options if name_key(option.name) in taken), ZERO)


def _find_requested_options(answers: Mapping[str, str]) -> set[str]:
    """Return the name keys of the questions whose answer requests something."""
    return {name_key(question) for question, answer in answers.items() if is_affirmative_answer(answer)}


def carry_ticket_types(
    session_types: Sequence[TicketType], before: Sequence[TicketType], after: Sequence[TicketType]
) -> list[TicketType]:
    """Apply to a session's ``session_types`` tariffs and options only what changed in those of another session."""
    by_name = {name_key(ticket_type.name): ticket_type for ticket_type in session_types}
    for name in {name_key(former.name) for former in before} - {name_key(new.name) for new in after}:
        by_name.pop(name, None)

    for ticket_type in after:
        if ticket_type not in before:
            by_name[name_key(ticket_type.name)] = ticket_type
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
