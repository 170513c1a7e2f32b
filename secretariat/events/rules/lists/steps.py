"""What a list is read against, what the user answers, and what comes of both."""

from __future__ import annotations

import enum
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal

from secretariat.base.text import bare, words
from secretariat.events.rules import CHARGED, RegistrationState
from secretariat.events.rules.lists.lines import ListLine
from secretariat.events.rules.lists.recognising import By, Recognised, Who
from secretariat.events.rules.tickets import ZERO, Footing, Money, Prices, RegistrationChannel

_USUAL = frozenset(
    (
        "tarif",
        "billet",
        "place",
        "non",
        "e",
        "s",
        "adherent",
        "adherents",
        "membre",
        "membres",
        "invite",
        "invites",
        "member",
        "guest",
        "ticket",
    )
)


class Deed(enum.StrEnum):
    """What is done for a line, or why nothing is."""

    CHOOSE = "choose"
    REGISTER = "register"
    WAIT = "wait"
    PRESENT = "present"
    UPDATE = "update"
    WITHDRAW = "withdraw"
    ALREADY = "already"
    TWICE = "twice"
    WITHDRAWN = "withdrawn"
    CANCELLED = "cancelled"
    DECLINED = "declined"
    ELSEWHERE = "elsewhere"
    NOBODY = "nobody"


ADDING = frozenset({Deed.REGISTER, Deed.WAIT, Deed.PRESENT})


@dataclass(frozen=True, slots=True, kw_only=True)
class Seat:
    """Somebody on the list of an event: a registration (``id``), or one to be. ``key`` tells it from all others.

    ``by_ticket`` is the money that was noted for each ticket, ``at_bank`` what of ``paid`` only lines of a ticket site
    have told so far. ``refunds`` are the sums that were given back before this list, ``by_hand`` what was noted
    without a ticket and may prove to be that of one.
    """

    key: object
    who: Who
    id: int | None = None
    email: str = ""
    is_payers_email: bool = False
    state: RegistrationState
    price: Decimal = ZERO
    paid: Decimal = ZERO
    at_bank: Decimal = ZERO
    by_ticket: Mapping[str, Decimal] = field(default_factory=dict)
    refunds: tuple[Decimal, ...] = ()
    by_hand: tuple[Money, ...] = ()
    ticket: str = ""
    tariff: str = ""
    options: Mapping[str, str] = field(default_factory=dict)
    note: str = ""
    channel: RegistrationChannel = RegistrationChannel.TYPED
    registered_on: date | None = None

    @property
    def own_email(self) -> str:
        return "" if self.is_payers_email else self.email.lower()

    @property
    def is_imported(self) -> bool:
        return self.channel is RegistrationChannel.FILE

    @property
    def left(self) -> Decimal:
        """What who has a place is left to pay; negative when too much was paid."""
        return self.price - self.paid if self.state in CHARGED else ZERO


@dataclass(frozen=True, slots=True, kw_only=True)
class Ground:
    """A list whose people were looked for, and the event as it stands ``today``.

    ``footings`` are by party and day of the order, guests left out; ``visits`` count the events of the last year at
    which a person was present. Once an event has begun it no longer ``gives_places`` to those who wait.
    """

    lines: Sequence[Recognised]
    seats: Sequence[Seat] = ()
    prices: Prices = field(default_factory=Prices)
    capacity: int | None = None
    today: date
    is_over: bool = False
    gives_places: bool = True
    footings: Mapping[tuple[int | None, date], Footing] = field(default_factory=dict)
    visits: Mapping[int | None, int] = field(default_factory=dict)

    def day(self, line: ListLine) -> date:
        """The day of the order of a line; today when it tells none, or one to come."""
        return min(line.ordered_on or self.today, self.today)

    def footing(self, who: Who, line: ListLine) -> Footing:
        """On which footing somebody comes, on the day of the order."""
        parties = (who.organisation_id, who.person_id)
        return max(self.footings.get((party_id, self.day(line)), Footing.GUEST) for party_id in parties)

    def price(self, line: ListLine, footing: Footing) -> tuple[Decimal, str]:
        """The right price of a line, less its promo code, and its tariff unless it is a member's or a guest's.

        A ticket that was sold at neither of the two prices is of a tariff that the association made on the site,
        unless it is only called after members or guests.
        """
        prices, tariff = self.prices, ""
        place = prices.of_place(footing, line.tariff)
        is_named = not _USUAL.issuperset(words(line.tariff))
        is_of_site = not (prices.member or prices.guest) or bool(is_named and line.ticket)
        if own := prices.tariff(line.tariff):
            tariff = own.name
        elif is_of_site and line.amount is not None and line.amount not in (prices.member, prices.guest):
            place, tariff = line.amount, line.tariff
        sold = set(map(bare, line.extras))
        asked = {question: answer for question, answer in line.options.items() if bare(question) not in sold}
        return max(ZERO, place + prices.of_options(asked) + sum(line.extras.values(), ZERO) - line.discount), tariff


@dataclass(frozen=True, slots=True, kw_only=True)
class Answers:
    """What the user said, by the id of a line: whom it names and what a name that comes ``twice`` is, each by
    ``Who.key``; and whether it is ``ticked``."""

    chosen: Mapping[str, str] = field(default_factory=dict)
    twice: Mapping[str, str] = field(default_factory=dict)
    ticked: Mapping[str, bool] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Step:
    """What is done for one line once it ``is_ticked``: the ``seat`` as it is then, as it was ``before``, and the
    ``money`` that is noted, in the place of the ``same`` that was noted by hand. ``who`` is None while it is to be
    chosen among the ``choices``."""

    line: ListLine
    by: By
    deed: Deed
    choices: tuple[Who, ...] = ()
    who: Who | None = None
    seat: Seat | None = None
    before: Seat | None = None
    money: Decimal = ZERO
    same: Money | None = None
    is_late: bool = False
    is_twice: bool = False
    can_tick: bool = False
    is_ticked: bool = False

    @property
    def id(self) -> str:
        return self.line.id

    @property
    def name(self) -> str:
        return self.who.name if self.who else self.line.name or self.line.email

    @property
    def left(self) -> Decimal:
        """What is left to pay afterwards; negative when it is to be given back."""
        return self.seat.left if self.seat else ZERO


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """The steps in the order in which they are taken; so many places are ``taken`` without them, and ``added``."""

    steps: tuple[Step, ...] = ()
    taken: int = 0
    added: int = 0

    @property
    def ticked(self) -> tuple[Step, ...]:
        return tuple(each for each in self.steps if each.is_ticked)

    def count(self, *deeds: Deed) -> int:
        """How many lines have one of these deeds, those that were unticked left out."""
        return sum(each.deed in deeds and each.is_ticked == each.can_tick for each in self.steps)

    @property
    def unchanged_since(self) -> date | None:
        """When a list that brings nothing new last brought somebody; None for any other."""
        days = [each.seat.registered_on for each in self.steps if each.deed is Deed.ALREADY and each.seat]
        return None if self.ticked or self.count(Deed.CHOOSE) else max(filter(None, days), default=None)
