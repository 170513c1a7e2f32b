"""What a place costs, what was paid of it, and how a registration came in (decision 055)."""

from __future__ import annotations

import enum
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from secretariat.base.i18n import N_, Labelled
from secretariat.base.text import bare, words
from secretariat.dues.rules import PaymentMethod
from secretariat.events.rules import CHARGED, EventState, RegistrationState

ZERO = Decimal(0)
HANDED = (PaymentMethod.CASH, PaymentMethod.CHEQUE, PaymentMethod.CARD)
"""The means by which money is taken at the door, and reaches the bank in a deposit."""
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
    """What a place has received."""
    return sum((each.amount for each in counted(moneys)), ZERO)


def counted(moneys: Sequence[Money]) -> tuple[Money, ...]:
    """Money that was noted and that a line of the bank shows too counts once."""
    return (*(each for each in moneys if each.is_at_bank), *unbanked(moneys))


def unbanked(moneys: Sequence[Money]) -> list[Money]:
    """What was noted for a place, in or out, and no line of the bank stands for.

    A line stands first for what was noted with its own means; then, unless it is a ticket site's, for a transfer;
    then for what was noted without its means.
    """
    rests = [each.amount for each in moneys]
    pairs = (
        (rank, at, other)
        for at, line in enumerate(moneys)
        if line.is_at_bank
        for other, noted in enumerate(moneys)
        if not noted.is_at_bank and (rank := _rank(line, noted))
    )
    for _first, at, other in sorted(pairs):
        if rests[at] * rests[other] > 0:
            same = min(rests[at], rests[other], key=abs)
            rests[at] -= same
            rests[other] -= same
    left = zip(moneys, rests, strict=True)
    return [each._replace(amount=rest) for each, rest in left if rest and not each.is_at_bank]


def by_hand(moneys: Sequence[Money]) -> tuple[Money, ...]:
    """What was noted without a ticket; a card that was found in a deposit was not given to a ticket site."""
    waiting = unbanked([each for each in moneys if not (each.is_at_bank and each.is_online)])
    noted = (each for each in moneys if not each.is_at_bank and not each.ticket)
    return tuple(each for each in noted if each in waiting or each.method is not PaymentMethod.CARD)


def _rank(line: Money, noted: Money) -> int:
    """From 1 on, how well a line stands for what was noted; 0 if it cannot."""
    if noted.is_online:
        return int(line.is_online)
    if noted.method is PaymentMethod.UNKNOWN:
        return 3
    return 0 if line.is_online else 1 if line.method is noted.method else 2 * (noted.method is PaymentMethod.TRANSFER)


def left_of(price: Decimal, paid: Decimal, kept: Decimal, state: RegistrationState, event: EventState) -> Decimal:
    """What is left to pay, or to give back when it is negative; what the association ``kept`` is not given back.

    Who has no place owes nothing; who waits for one is not paid back yet.
    """
    if event is not EventState.CANCELLED and state is RegistrationState.WAITING:
        return ZERO
    left = (price if state in CHARGED and event is not EventState.CANCELLED else ZERO) - paid
    return left if left >= 0 else min(ZERO, left + kept)
