"""Define the data of a member's yearly summary."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal
from typing import NamedTuple

from secretariat.features.accounting.rules.periods import AccountingPeriod
from secretariat.features.reports.rules import TimeGiven


class MemberEventVisit(NamedTuple):
    """Hold one participation; ``kind`` is the event kind key, ``group`` the organising committee.

    ``who`` identifies the person; ``name`` is empty if the person objects to being named.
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
    """Hold an upcoming event with free places, in local time; ``words`` is its searchable text."""

    title: str
    city: str
    starts_at: datetime
    body_id: int | None
    is_by_admission: bool
    words: str
    registered: int


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberYear:
    """Hold one member's activity in a year.

    ``is_counted`` means a member on the last day, ``was_seen`` an attendee in any year. ``hours`` omit the names of
    people who object. ``groups`` are the ids of the committees that the member's people sit on today.
    """

    party_id: int
    name: str
    number: str
    is_person: bool
    civility: str
    is_first_year: bool
    is_counted: bool
    was_seen: bool
    visits: tuple[MemberEventVisit, ...]
    hours: tuple[TimeGiven, ...]
    dues: Decimal | None
    domains: tuple[str, ...]
    groups: frozenset[int]


@dataclass(frozen=True, slots=True, kw_only=True)
class AllMembersYear:
    """Hold everybody who was a member during ``span``, in mailing order, as known ``today``.

    ``has_presences`` is whether any attendance was recorded in that span.
    """

    span: AccountingPeriod
    today: date
    has_presences: bool
    members: tuple[MemberYear, ...]
    coming: tuple[OpenEvent, ...]
