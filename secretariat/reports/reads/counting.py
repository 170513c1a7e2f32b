"""What all counts of a period share: a figure is made from its lines, so that the two cannot differ."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from datetime import date, datetime
from decimal import Decimal
from functools import cached_property
from typing import Any, NamedTuple, TypeVar

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.reads import association_row
from secretariat.base.geography import departement_name
from secretariat.base.i18n import _
from secretariat.books.rules.periods import DAY, Span
from secretariat.members.reads.coverage import load_member_coverage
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
        self.coverage = load_member_coverage(session, now)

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

    def knows_movements(self, span: Span) -> bool:
        """Return whether all arrivals and departures are known for the year that begins with ``span``."""
        return self.coverage.covers(*Span.of_months(span.first_on, 12))

    def knows_members(self, span: Span) -> bool:
        """Return whether the members of the last day of ``span`` are known."""
        if self.coverage.entered_on <= span.last_on or self.knows_movements(span):
            return True
        # A year ends with the members that the next one starts with.
        is_whole_year = span == Span.of_months(span.first_on, 12)
        return is_whole_year and self.knows_movements(Span.of_months(span.last_on + DAY, 12))

    def members(self, span: Span) -> dict[int, Stay]:
        """Return the members of the last day of ``span`` by party id; none if they are unknown."""
        return self.members_on(span.last_on) if self.knows_members(span) else {}

    def members_on(self, day: date) -> dict[int, Stay]:
        """Return the members of a day by party id; one without a joining date counts from the day of entry."""
        return members_on((stay for stay in self.stays if stay.joined_on or stay.first_state_on <= day), day)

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
