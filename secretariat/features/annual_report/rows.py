"""Define the read-only data of an annual report."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import NamedTuple

import msgspec

from secretariat.core.i18n import _
from secretariat.core.member_kind import MemberKind
from secretariat.core.structs import Struct
from secretariat.features.annual_report.indicators import get_indicator
from secretariat.features.annual_report.rules import FigureSourceLine, FigureUnit, Indicator, ReportCard
from secretariat.features.ledger.rules.periods import AccountingPeriod


class IndicatorFigure(Struct, frozen=True, kw_only=True):
    """Hold an integer in its indicator's unit, and the comparison year's value if known.

    A rate is ``value`` out of ``whole``. ``aside`` is the secondary number beside a bar; ``name`` is that of the kind,
    area, etc. ``is_typed`` and ``is_before_typed`` mark the values that were typed instead of counted.
    """

    key: str
    name: str = ""
    value: int
    whole: int | None = None
    aside: int | None = None
    before: int | None = None
    before_whole: int | None = None
    before_aside: int | None = None
    is_typed: bool = False
    is_before_typed: bool = False

    @property
    def indicator(self) -> Indicator:
        return get_indicator(self.key)

    @property
    def unit(self) -> FigureUnit:
        return self.indicator.unit

    @property
    def label(self) -> str:
        return self.name or _(self.indicator.label)


class CardSentence(NamedTuple):
    """Hold the sentence under a card; it is generated from the figures unless ``is_typed``."""

    text: str
    is_typed: bool = False


class AnnualReport(Struct, frozen=True, kw_only=True):
    """Hold a version of a year's report, a draft until ``frozen_on``.

    ``span`` ends today during the year. ``label`` is « 2026 » or « 2026-2027 ». ``persons`` are the figure keys of
    members who are individuals or object to being named; they are never printed. ``restated`` are the comparison year's
    frozen headline figures that now differ.
    """

    year: int  # the season's starting year, like ``compared_year``
    label: str
    span: AccountingPeriod
    is_whole: bool
    compared_year: int
    compared_label: str
    currency: str
    has_provinces: bool
    member_kind: MemberKind = MemberKind.BOTH
    figures: tuple[IndicatorFigure, ...]
    persons: frozenset[str] = frozenset()
    restated: tuple[IndicatorFigure, ...] = ()
    sentences: Mapping[ReportCard, CardSentence] = msgspec.field(default_factory=dict)
    number: int = 1
    cover: str = ""  # the name of a picture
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

    @property
    def has_typed_figures(self) -> bool:
        return any(figure.is_typed or figure.is_before_typed for figure in self.figures)

    @property
    def counts_enrolments(self) -> bool:
        """Return whether the members are those enrolled for the season, rather than those of the last day."""
        return self.get("enrolled") is not None

    def get_card_figures(self, card: ReportCard) -> tuple[IndicatorFigure, ...]:
        """Return the figures of a card, in order."""
        return tuple(figure for figure in self.figures if figure.indicator.card is card)

    def get(self, key: str) -> IndicatorFigure | None:
        """Return the figure with this key, or None."""
        return next((figure for figure in self.figures if figure.key == key), None)

    def value(self, key: str) -> int:
        """Return the value of the figure with this key, or 0 if there is none."""
        figure = self.get(key)
        return figure.value if figure else 0


class ReportChapterRow(Struct, frozen=True, kw_only=True):
    """Hold a chapter of a report: the typed ``text``, then the automatic ``listing``, both in Markdown.

    ``title`` is empty unless one was typed. ``card`` holds the figures that the listing already gives.
    """

    key: str
    default_title: str
    title: str = ""
    text: str = ""
    listing: str = ""
    card: ReportCard | None = None
    is_included: bool = True

    @property
    def heading(self) -> str:
        return self.title or self.default_title


class ReportAssembly(Struct, frozen=True, kw_only=True):
    """Describe the coming general assembly to which a year's report is presented.

    ``is_joined`` means that a version's PDF bearing the assembly's date is attached; ``other_file`` names a different
    file attached as the report.
    """

    id: int
    held_on: date
    year: int  # the starting year of the season reported on
    is_joined: bool
    other_file: str


class ReportVersionChoice(NamedTuple):
    """Identify a version of a report; a draft has no ``frozen_on``."""

    number: int
    frozen_on: date | None


class ReportDetail(Struct, frozen=True, kw_only=True):
    """Hold a report, its recomputation as of ``today``, and the source ``lines`` by figure key.

    ``changed`` lists the keys whose frozen value differs from today's. ``years`` are the (starting year, label) pairs
    of the selectable seasons, newest first. ``counted_keys`` are the indicators that are still counted: all but the
    retired ones and those of features switched off. ``typable_years``, pairs too, are those of the report for which
    figures can be typed; ``typed_figures`` are by (year, key).
    """

    report: AnnualReport
    today: AnnualReport
    lines: Mapping[str, tuple[FigureSourceLine, ...]]
    counted_keys: frozenset[str]
    changed: tuple[str, ...]
    years: tuple[tuple[int, str], ...]
    versions: tuple[ReportVersionChoice, ...]
    assembly: ReportAssembly | None
    typable_years: tuple[tuple[int, str], ...]
    typed_figures: Mapping[tuple[int, str], int]

    @property
    def is_latest(self) -> bool:
        return self.report.number == self.versions[-1].number
