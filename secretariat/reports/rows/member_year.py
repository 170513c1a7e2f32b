"""The year of each member, as it is counted (design 39b)."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal
from typing import NamedTuple

from secretariat.bodies.rows import HoursRow
from secretariat.books.rules.periods import Span


class Visit(NamedTuple):
    """One participation. ``kind`` is the key of its kind of event, ``group`` the club or commission that held it.

    ``who`` tells people apart; ``name`` is empty for who objects to being named.
    """

    event_id: int
    title: str
    on: date
    kind: str
    kind_name: str
    group: str
    who: int | str
    name: str
    price: Decimal
    guest_price: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenEvent:
    """An event to come that has places left, at its local hour; ``words`` are those of its title and description."""

    title: str
    city: str
    starts_at: datetime
    body_id: int | None
    is_by_admission: bool
    words: str
    registered: int


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberYear:
    """What one member did. ``is_counted`` tells a member of the last day, ``was_seen`` one who came in any year.

    ``hours`` name nobody who objects. ``groups`` are the ids of the bodies that its people sit in today.
    """

    party_id: int
    name: str
    number: str
    is_person: bool
    civility: str
    is_first_year: bool
    is_counted: bool
    was_seen: bool
    visits: tuple[Visit, ...]
    hours: tuple[HoursRow, ...]
    dues: Decimal | None
    domains: tuple[str, ...]
    groups: frozenset[int]


@dataclass(frozen=True, slots=True, kw_only=True)
class MembersYear:
    """Those who were members at some time of a ``span``, in the order of the envelopes, as it is known ``today``.

    ``has_presences`` tells whether anybody at all was noted present in it.
    """

    span: Span
    today: date
    has_presences: bool
    members: tuple[MemberYear, ...]
    coming: tuple[OpenEvent, ...]
