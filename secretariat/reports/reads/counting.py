"""What all counts of a period share: a figure is made from its lines, so that the two cannot differ."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from datetime import datetime
from decimal import Decimal
from functools import cached_property
from typing import Any, NamedTuple, TypeVar

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.reads import association_row
from secretariat.base.geography import departement_name
from secretariat.base.i18n import _
from secretariat.books.rules.periods import Span
from secretariat.members.records import Party
from secretariat.members.rules import PartyKind, is_sole_trader
from secretariat.reports.reads.participations import members_on, stays
from secretariat.reports.rows import Line
from secretariat.reports.rows.participations import Stay
from secretariat.reports.rules import Lead

T = TypeVar("T")
K = TypeVar("K")
OUTSIDE, UNKNOWN, GUESTS = "outside", "unknown", "guests"


class Count(NamedTuple):
    """A figure of one period, with what it was counted from."""

    key: str
    value: int
    lines: tuple[Line, ...]
    name: str = ""
    whole: int | None = None
    aside: int | None = None


def counted(key: str, lines: Iterable[Line], **more: Any) -> Count:
    """As many as there are lines."""
    found = tuple(lines)
    return Count(key, len(found), found, **more)


def summed(key: str, lines: Iterable[Line], **more: Any) -> Count:
    """The sum of their amounts, out of that of their wholes where they have some."""
    found = tuple(lines)
    wholes = [line.whole for line in found if line.whole is not None]
    return Count(key, sum(line.amount or 0 for line in found), found, **{"whole": sum(wholes) or None, **more})


def grouped(things: Iterable[T], key: Callable[[T], K]) -> dict[K, list[T]]:
    """Things by a key, in the order in which they came."""
    found: dict[K, list[T]] = defaultdict(list)
    for thing in things:
        found[key(thing)].append(thing)
    return dict(found)


def largest_first(lines: Iterable[Line]) -> list[Line]:
    """By amount; equal ones stay in their order."""
    return sorted(lines, key=lambda line: -(line.amount or 0))


def hundredths(amount: Decimal) -> int:
    return int(amount * 100)


class Ground:
    """What the periods of one report are all counted on, read once."""

    def __init__(self, session: Session, now: datetime, *, counts_managers: bool = False) -> None:
        self.session, self.now, self.counts_managers = session, now, counts_managers
        self.territory: Sequence[str] = association_row(session).departements

    @cached_property
    def stays(self) -> tuple[Stay, ...]:
        """In the order of the members' names."""
        found = stays(self.session)
        return tuple(sorted(found, key=lambda stay: self.parties[stay.party_id].sort_key))

    @cached_property
    def parties(self) -> dict[int, Any]:
        """``name``, ``sort_key``, ``kind``, ``legal_form`` and ``departement`` of every record, by id."""
        party = Party.__table__.c
        query = select(party.id, party.name, party.sort_key, party.kind, party.legal_form, party.departement)
        return {row.id: row for row in self.session.execute(query)}

    def is_person(self, party_id: int) -> bool:
        """Whether the name of a record is somebody's."""
        party = self.parties[party_id]
        return party.kind is PartyKind.PERSON or is_sole_trader(party.legal_form)

    def members(self, span: Span) -> dict[int, Stay]:
        """Those of its last day."""
        return members_on(self.stays, span.last_on)

    def line(self, party_id: int, **more: Any) -> Line:
        """A member as a line."""
        return Line(self.parties[party_id].name, Lead.MEMBER, party_id, **more)

    def area(self, party_id: int | None) -> str:
        """The département or the province of a member; else ``OUTSIDE``, ``UNKNOWN``, or ``GUESTS`` for no member."""
        if party_id is None:
            return GUESTS
        code: str = self.parties[party_id].departement
        return UNKNOWN if not code else OUTSIDE if self.territory and code not in self.territory else code


def area_name(area: str) -> str:
    """« Haute-Loire », « Hors territoire »."""
    names = {OUTSIDE: _("Outside the territory"), UNKNOWN: _("Place not given"), GUESTS: _("Guests, not members")}
    return names.get(area) or departement_name(area)
