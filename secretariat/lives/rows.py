"""What is shown before two records are merged or separated, and before a person changes firm."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.base.i18n import _
from secretariat.lives.rules import Value


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordCard:
    """What tells a record from its twin: ``detail`` is its number and since when it is there."""

    id: int
    version: int
    name: str
    number: str
    detail: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Point:
    """One field, or the fields that go together, in both records; ``source`` is the id of the one that is proposed."""

    key: str
    title: str
    kept: Value
    absorbed: Value
    source: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Call:
    """A due as it stands; ``invoice`` is the number of the one that it has."""

    id: int
    reference: str
    amount: Decimal
    paid: Decimal
    invoice: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Double:
    """A year for which both records were called: the kept one's call first; ``staying`` is the id that is proposed."""

    year: str
    calls: tuple[Call, Call]
    staying: int

    def ordered(self, chosen: Collection[int]) -> tuple[Call, Call]:
        """The call that stays, one whose id was chosen or else the proposed one, then the other."""
        staying, other = sorted(self.calls, key=lambda each: (each.id not in chosen, each.id != self.staying))
        return staying, other


@dataclass(frozen=True, slots=True, kw_only=True)
class Consequence:
    """One sentence about what follows, with the ``rows`` that it speaks of."""

    icon: str
    title: str
    detail: str = ""
    rows: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Comparison:
    """Two records side by side: the ``points`` that differ, those that are the ``same``, and all that follows.

    ``signs`` say what they share that tells a twin; ``doubt`` is what speaks against it, ``obstacle`` why they cannot
    be merged now. They ``can_swap`` unless only one is a member.
    """

    kept: RecordCard
    absorbed: RecordCard
    is_person: bool
    can_swap: bool
    signs: tuple[str, ...]
    doubt: str
    obstacle: str
    points: tuple[Point, ...]
    same: tuple[Point, ...]
    doubles: tuple[Double, ...]
    consequences: tuple[Consequence, ...]
    currency: str


@dataclass(frozen=True, slots=True, kw_only=True)
class MergeRow:
    """A record that was absorbed, as it was called and numbered; ``kept`` is the name of the one that holds it."""

    id: int
    kept_id: int
    absorbed_id: int
    name: str
    number: str
    kept: str
    merged_on: date


@dataclass(frozen=True, slots=True, kw_only=True)
class Separation:
    """What ``returns`` to an absorbed record, what ``stays`` with the kept one, and why it cannot be done now."""

    merge: MergeRow
    returns: tuple[Consequence, ...]
    stays: tuple[Consequence, ...]
    obstacle: str

    @property
    def parts(self) -> tuple[tuple[str, tuple[Consequence, ...]], ...]:
        """Those of the two that hold something, each under its title."""
        number = self.merge.number and _("No. {number}", number=self.merge.number)  # the two often bear one name
        both = (
            (_("Goes back to {name}", name=" · ".join(filter(None, (self.merge.name, number)))), self.returns),
            (_("Done since: stays with {name}", name=self.merge.kept), self.stays),
        )
        return tuple(part for part in both if part[1])


@dataclass(frozen=True, slots=True, kw_only=True)
class Belonging:
    """A registration, a club or a seat that a person has through an organisation.

    Whether it ``follows`` the person is proposed; one that is not ``is_open`` leaves no choice.
    """

    id: int
    title: str
    detail: str
    follows: bool = False
    is_open: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class Colleague:
    """Another contact of the organisation that is left."""

    id: int
    name: str
    is_alternate: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Departure:
    """What a person has through an organisation on the day of leaving it.

    ``colleagues`` may follow one who ``is_representative``, alternates first. ``assembly`` is the next general meeting,
    and ``is_convened`` whether the convocation to it has left. ``others`` are what a death ends beside this contact.
    """

    contact_id: int
    version: int
    name: str
    function: str
    leaves: RecordCard
    is_representative: bool
    colleagues: tuple[Colleague, ...]
    assembly: str
    is_convened: bool
    registrations: tuple[Belonging, ...]
    clubs: tuple[Belonging, ...]
    seats: tuple[Belonging, ...]
    others: tuple[Belonging, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Namesake:
    """A present contact who bears a name that is being typed."""

    contact_id: int
    name: str
    organisation: str
