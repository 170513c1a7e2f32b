"""What is known before an assembly of who comes together."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date

from secretariat.association.rules import Statutes
from secretariat.guard.rules import Group, Limits, Link


@dataclass(frozen=True, slots=True, kw_only=True)
class WeighedGroup:
    """A group with the pouvoirs and all the votes in its hands; it ``makes_quorum`` if there is none without it."""

    group: Group
    proxies: int
    votes: int
    is_over_limit: bool
    makes_quorum: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Holder:
    """Somebody whom pouvoirs name; ``beyond`` of them do not count, being more than the statutes allow."""

    party_id: int
    givers: tuple[int, ...]
    beyond: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Findings:
    """Once the sitting was opened (``is_in_room``), ``votes`` are those that may be cast, and groups below the limit
    are only counted; before, they are all those of the roll, and every group is told.

    ``newcomers`` are voters with the day of their admission, ``sponsors`` those of many of them; ``names`` by party.
    """

    title: str
    held_on: date
    today: date
    statutes: Statutes
    limits: Limits
    names: Mapping[int, str]
    is_in_room: bool
    voters: int
    votes: int
    groups: tuple[WeighedGroup, ...]
    smaller_groups: int
    weak_links: tuple[Link, ...]
    newcomers: Mapping[int, date]
    is_surge: bool
    sponsors: tuple[Link, ...]
    holders: tuple[Holder, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Point:
    """One finding in words, with the facts that it rests on; ``is_over_limit`` marks it."""

    text: str
    facts: tuple[str, ...] = ()
    is_over_limit: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Chapter:
    """Findings of one kind, and what the statutes say beside them."""

    title: str
    points: tuple[Point, ...]
    rule: str = ""
