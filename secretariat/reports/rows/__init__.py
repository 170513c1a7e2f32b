"""What screens and papers read of a year."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import NamedTuple

from secretariat.base.i18n import _
from secretariat.books.rules.periods import Span
from secretariat.reports.rules import Card, Lead, Unit
from secretariat.reports.rules.indicators import Indicator, indicator_of


class Line(NamedTuple):
    """One row behind a figure: ``amount`` is what it adds, ``whole`` out of how much; it leads to ``lead_id``."""

    label: str
    lead: Lead | None = None
    lead_id: int | None = None
    on: date | None = None
    amount: int | None = None
    whole: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Figure:
    """A whole number in the unit of its indicator, and the same in the year compared, where that is known.

    A rate is ``value`` out of ``whole``. ``aside`` is the small number beside a bar; ``name`` that of a kind, a place.
    """

    key: str
    name: str = ""
    value: int
    whole: int | None = None
    aside: int | None = None
    before: int | None = None
    before_whole: int | None = None
    before_aside: int | None = None

    @property
    def indicator(self) -> Indicator:
        return indicator_of(self.key)

    @property
    def unit(self) -> Unit:
        return self.indicator.unit

    @property
    def label(self) -> str:
        return self.name or _(self.indicator.label)


class Sentence(NamedTuple):
    """What stands under a card: proposed from its figures, unless ``is_typed``."""

    text: str
    is_typed: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Report:
    """One version of a year's report; a draft until ``frozen_on``. ``span`` ends today while the year runs.

    ``label`` is « 2026 » or « 2026-2027 »; ``persons`` are the keys of the firms that are people or object to
    being named, never printed. ``restated`` are the head figures that were frozen otherwise for the compared year.
    """

    year: int
    label: str
    span: Span
    is_whole: bool
    compared_year: int
    compared_label: str
    currency: str
    has_provinces: bool
    figures: tuple[Figure, ...]
    persons: frozenset[str] = frozenset()
    restated: tuple[Figure, ...] = ()
    sentences: Mapping[Card, Sentence] = field(default_factory=dict)
    number: int = 1
    names_firms: bool = False
    counts_managers: bool = False
    frozen_on: date | None = None
    approved_on: date | None = None
    meeting_id: int | None = None
    assembly_on: date | None = None

    @property
    def has_comparison(self) -> bool:
        """Return whether any figure is known for the compared year."""
        return any(figure.before is not None for figure in self.figures)

    def of(self, card: Card) -> tuple[Figure, ...]:
        """The figures of a card, in order."""
        return tuple(figure for figure in self.figures if figure.indicator.card is card)

    def get(self, key: str) -> Figure | None:
        """The figure of a key, if the year has it."""
        return next((figure for figure in self.figures if figure.key == key), None)

    def value(self, key: str) -> int:
        """Its value; 0 without it."""
        return figure.value if (figure := self.get(key)) else 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Assembly:
    """The coming general meeting that hears a year's report; ``other_file`` stands among its documents as that.

    It ``is_joined`` while the paper of a version stands there, bearing its day.
    """

    id: int
    held_on: date
    year: int
    is_joined: bool
    other_file: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ReportSheet:
    """A report with the same days as they are counted ``today``, and the ``lines`` behind those figures, by key.

    ``changed`` are the keys whose frozen figure is no longer today's. ``years`` (with their labels) may be chosen, the
    latest first; ``versions`` are the numbers of this year's, with the day on which each was frozen.
    """

    report: Report
    today: Report
    lines: Mapping[str, tuple[Line, ...]]
    changed: tuple[str, ...]
    years: tuple[tuple[int, str], ...]
    versions: tuple[tuple[int, date | None], ...]
    assembly: Assembly | None

    @property
    def is_latest(self) -> bool:
        return self.report.number == self.versions[-1][0]
