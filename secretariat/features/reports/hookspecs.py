"""Declare the hooks through which optional features add to the activity report and the members' summaries."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from datetime import date
from typing import TYPE_CHECKING, NamedTuple

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.core.routes import Route
    from secretariat.features.reports.queries.figure_builders import FigureSource
    from secretariat.features.reports.rules import Indicator, TimeGiven


class ReportContribution(NamedTuple):
    """Describe a feature's part of the activity report.

    Attributes:
        indicators: Definitions by figure key. Frozen reports store these keys: never rename one.
        sources: Functions that count the figures of a period.
        links: For each ``lead`` of its source lines, an untranslated button label and the route to a ``lead_id``.
    """

    indicators: Mapping[str, Indicator]
    sources: tuple[FigureSource, ...]
    links: Mapping[str, tuple[str, Callable[[int], Route]]]


REPORT_FIGURES: Hook[Callable[[], ReportContribution]] = Hook()
"""Add figures to the report. A feature that is off counts nothing, but still defines the figures of frozen reports."""

TIME_GIVEN: Hook[Callable[[Session, date, date], Iterable[TimeGiven]]] = Hook()
"""List the time given between two dates inclusive, for which each member's yearly summary gives thanks."""
