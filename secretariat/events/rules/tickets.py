"""What a place costs, what was paid of it, and how a registration came in (decision 055)."""

from __future__ import annotations

import enum
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from secretariat.base.i18n import N_, Labelled
from secretariat.base.text import bare, words
from secretariat.dues.rules import PaymentMethod
from secretariat.events.rules import CHARGED, EventState, RegistrationState

ZERO = Decimal(0)
YES = N_("Yes")
"""What is answered for an option that is taken."""
_NO = frozenset(("non", "no", "not", "0", "faux", "false", "aucun", "aucune", "none", "ne", "neant", "ras"))


class RegistrationChannel(Labelled):
    TYPED = "typed", N_("Typed here")
    PASTED = "pasted", N_("Pasted text")
    FILE = "file", N_("Imported file")


class Footing(enum.IntEnum):
    """On which footing somebody comes on a day; of two, the higher one counts. Who is ``LATE`` pays as a guest."""

    GUEST = 0
    LATE = 1
    MEMBER = 2


class Offer(NamedTuple):
    """A tariff, which stands in the place of the two prices of an event, or an option, which is added to them."""

    name: str
    price: Decimal = ZERO
    is_tariff: bool = False


@dataclass(frozen=True, slots=True)
class Prices:
    """All that an event asks, per person."""

    member: Decimal = ZERO
    guest: Decimal = ZERO
    offers: tuple[Offer, ...] = ()

    @property
    def tariffs(self) -> tuple[Offer, ...]:
        return tuple(each for each in self.offers if each.is_tariff)

    @property
    def options(self) -> tuple[Offer, ...]:
        return tuple(each for each in self.offers if not each.is_tariff)

    def tariff(self, name: str) -> Offer | None:
        """The tariff of this name, however it is written."""
        return next((each for each in self.tariffs if bare(each.name) == bare(name)), None)

    def of_place(self, footing: Footing, tariff: str = "") -> Decimal:
        """The price without options: that of the tariff if the event has it, else a member's or a guest's."""
        own = self.tariff(tariff)
        return own.price if own else self.member if footing is Footing.MEMBER else self.guest

    def of_options(self, answers: Mapping[str, str]) -> Decimal:
        """What the options cost that these answers, by question, take."""
        taken = {bare(question) for question, answer in answers.items() if is_taken(answer)}
        return sum((each.price for each in self.options if bare(each.name) in taken), ZERO)


def is_taken(answer: str) -> bool:
    """Whether an answer asks for something: « oui » and « végétarien » do, « non merci » and « je ne… » do not."""
    said = words(answer)
    return bool(said) and said[len(said) > 1 and said[0] == "je"] not in _NO and said[:2] != ("pas", "de")


class Money(NamedTuple):
    """What came for a place, or went back when it is negative: as it was noted (``id``), or as the bank shows it."""

    amount: Decimal
    on: date
    method: PaymentMethod = PaymentMethod.UNKNOWN
    is_online: bool = False
    id: int | None = None
    ticket: str = ""

    @property
    def is_at_bank(self) -> bool:
        return self.id is None


def paid_of(moneys: Sequence[Money]) -> Decimal:
    """What a place has received. Money that was noted and that a line of the bank shows too counts once.

    A line of a ticket site stands for what was noted as paid there, any other for a transfer; either for what was
    noted without its means.
    """

    def total(which: Iterable[Money]) -> Decimal:
        return sum((each.amount for each in which), ZERO)

    noted = [each for each in moneys if not each.is_at_bank]
    came = [each for each in noted if each.amount > 0]
    lines = [each for each in moneys if each.is_at_bank]
    online = total(each for each in lines if each.is_online) - total(each for each in came if each.is_online)
    by_hand = [each for each in came if not each.is_online]
    sent = total(each for each in lines if not each.is_online)
    sent -= total(each for each in by_hand if each.method is PaymentMethod.TRANSFER)
    untold = total(each for each in by_hand if each.method is PaymentMethod.UNKNOWN)
    return total(noted) + max(ZERO, max(ZERO, online) + max(ZERO, sent) - untold)


def left_of(price: Decimal, paid: Decimal, kept: Decimal, state: RegistrationState, event: EventState) -> Decimal:
    """What is left to pay, or to give back when it is negative; what the association ``kept`` is not given back.

    Who has no place owes nothing; who waits for one is not paid back yet.
    """
    if event is not EventState.CANCELLED and state is RegistrationState.WAITING:
        return ZERO
    left = (price if state in CHARGED and event is not EventState.CANCELLED else ZERO) - paid
    return left if left >= 0 else min(ZERO, left + kept)
