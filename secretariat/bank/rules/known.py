"""What the file knows when lines are matched, as plain values."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from secretariat.bank.rules.kinds import Heading
from secretariat.dues.rules import PaymentMethod


class Movement(NamedTuple):
    """A line of the bank, or of HelloAsso when it ``is_online``; money that came in is above zero."""

    id: int
    booked_on: date
    amount: Decimal
    text: str
    payer: str = ""
    iban: str = ""
    email: str = ""
    reference: str = ""
    is_online: bool = False


class Member(NamedTuple):
    """Who may pay: the ``people`` who belong to it, and its ``marks``, the IBAN and e-mails that the file holds."""

    id: int
    name: str
    short_name: str = ""
    parent_id: int | None = None
    people: tuple[str, ...] = ()
    marks: tuple[str, ...] = ()


class Owed(NamedTuple):
    """A due with what is ``left`` of it, if anything, and the ``parts`` that were agreed."""

    id: int
    party_id: int
    reference: str
    year: int
    called_on: date
    left: Decimal
    invoice: str = ""
    parts: tuple[Decimal, ...] = ()


class Uncalled(NamedTuple):
    """What the running ``year`` would ask of a member who joined since it was called; no ``amount`` where the scale
    cannot tell. Of one whose headcount is not known, also what it would ask in the ``bracket`` of each ``price``."""

    party_id: int
    year: int
    amount: Decimal | None
    price: Decimal | None = None
    bracket: str = ""


class Paid(NamedTuple):
    """A payment for some members and dues.

    It ``is_awaited`` as long as no line and no slip stands for it, and ``is_spare`` when it went to no due. One that
    went back counted until it ``ended_on`` a day, and ``is_gone`` once a line shows that; so much of it was
    ``refunded`` before.
    """

    id: int
    number: str
    name: str
    paid_on: date
    amount: Decimal
    party_ids: tuple[int, ...] = ()
    due_ids: tuple[int, ...] = ()
    cheque_number: str = ""
    is_cheque: bool = False
    is_awaited: bool = True
    is_spare: bool = False
    is_transfer: bool = False
    is_cash: bool = False
    ended_on: date | None = None
    is_gone: bool = False
    refunded: Decimal = Decimal(0)


class Deposit(NamedTuple):
    """A slip that no line stands for yet."""

    id: int
    number: str
    deposited_on: date
    total: Decimal
    cheque_count: int


class Credit(NamedTuple):
    """What a payment holds for its payer; or what was typed as ``refunded_on`` a day, and no line stands for yet."""

    payment_id: int
    number: str
    party_id: int | None
    name: str
    amount: Decimal
    refund_id: int | None = None
    refunded_on: date | None = None


class Kept(NamedTuple):
    """A cheque for a member that waits ``until`` a day to be banked."""

    party_id: int
    amount: Decimal
    until: date


class Ticket(NamedTuple):
    """What is paid at once for an event: its ``places`` are registrations, each with its part of the ``price``.

    A transfer may be it when it bears one of the ``names``; what was handed over ``since`` a day, a line that tells
    the same ``means``. Below zero it goes back: given back, or as a cheque that ``is_unpaid``. One ticket of a site
    was ``sold_as`` the numbers of its order and its own.
    """

    email: str
    price: Decimal
    title: str
    places: tuple[tuple[int, Decimal], ...] = ()
    names: tuple[str, ...] = ()
    means: PaymentMethod | None = None
    since: date = date.min
    is_unpaid: bool = False
    sold_as: tuple[str, str] | None = None


class Lesson(NamedTuple):
    """What a line was before: money for these members, or all of it under a heading."""

    line: Movement
    party_ids: tuple[int, ...] = ()
    heading: Heading | None = None
    label: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Known:
    """All of it; dues and lessons the oldest first. ``online`` is what HelloAsso took in, day by day.

    What is recorded now counts from ``open_on`` at the earliest: the days before it are locked.
    """

    members: Sequence[Member] = ()
    dues: Sequence[Owed] = ()
    uncalled: Sequence[Uncalled] = ()
    payments: Sequence[Paid] = ()
    slips: Sequence[Deposit] = ()
    credits: Sequence[Credit] = ()
    kept: Sequence[Kept] = ()
    tickets: Sequence[Ticket] = ()
    lessons: Sequence[Lesson] = ()
    online: Sequence[tuple[date, Decimal]] = ()
    open_on: date = date.min
