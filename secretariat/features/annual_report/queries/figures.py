"""Compute all figures of a period, each with its value in the comparison period."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace

from secretariat.core.text_normalization import normalize
from secretariat.features.annual_report.hookspecs import REPORT_FIGURES
from secretariat.features.annual_report.indicators import (
    get_all_indicators,
    get_indicator,
    get_indicator_key,
    list_indicators,
)
from secretariat.features.annual_report.queries.dues_figures import count_dues
from secretariat.features.annual_report.queries.event_figures import count_events
from secretariat.features.annual_report.queries.figure_builders import CountedFigure, FigureSource
from secretariat.features.annual_report.queries.meeting_figures import count_committees
from secretariat.features.annual_report.queries.member_figures import count_members, count_members_by_year
from secretariat.features.annual_report.queries.network_figures import count_actions, count_assisted_organisations
from secretariat.features.annual_report.queries.report_context import ReportContext
from secretariat.features.annual_report.rows import IndicatorFigure
from secretariat.features.annual_report.rules import FIXED_ORDER_CARDS, FigureSourceLine, ReportCard
from secretariat.features.ledger.rules.periods import AccountingPeriod

SOURCES: tuple[FigureSource, ...] = (
    count_members,
    count_events,
    count_actions,
    count_committees,
    count_dues,
    count_assisted_organisations,
)

_CARDS_SHOWING_DISCONTINUED = frozenset(
    {
        ReportCard.KINDS,
        ReportCard.AREAS,
        ReportCard.PLACES,
        ReportCard.JOBS,
        ReportCard.CATEGORIES,
        ReportCard.ACTIVITIES,
        ReportCard.MEETINGS,
        ReportCard.INCOME,
        ReportCard.FUNDERS,
    }
)


def compute_report_figures(
    context: ReportContext, span: AccountingPeriod, compared: AccountingPeriod
) -> tuple[tuple[IndicatorFigure, ...], dict[str, tuple[FigureSourceLine, ...]]]:
    """Return the report's figures in card order, and the source lines of each by figure key."""
    indicators = list_indicators(context.features, context.member_kind)
    sources = list(SOURCES)
    for contribution in REPORT_FIGURES.enabled(context.features):
        sources += contribution.sources

    typed = {period: _list_typed_figures(context, period, indicators) for period in (span, compared)}

    def count(source: FigureSource, period: AccountingPeriod) -> dict[str, CountedFigure]:
        counted = {
            figure.key: figure for figure in source(context, period) if get_indicator_key(figure.key) in indicators
        }
        return {} if _contradicts(counted, typed[period]) else counted

    figures: dict[str, IndicatorFigure] = {}
    earlier: dict[str, CountedFigure] = {}
    lines: dict[str, tuple[FigureSourceLine, ...]] = {}
    for source in (*sources, count_members_by_year):
        counted = count(source, span)
        before = {} if source is count_members_by_year else count(source, compared)  # a trend is not compared
        if not _has_lines(before):
            before = {}
        earlier |= before

        if not _has_lines(counted):
            if span.first_on <= context.coverage.entered_on:
                continue  # the file was not in use for the whole period: finding nothing does not mean zero
            if not before:
                counted = _keep_headline_figures(counted)

        if source is count_members and before:
            # The year in which the file was started is shown as its own report shows it.
            knows_movements = "first_members" in before or context.coverage.entered_on <= compared.last_on
            before = _keep_comparable(before, counted, knows_movements=knows_movements)

        counted |= _build_discontinued_figures(counted, before)
        figures |= {figure.key: figure for figure in _compare_figures(counted, before)}
        lines |= {key: figure.lines for key, figure in counted.items()}

    for key, figure in typed[span].items():
        figures[key] = _add_comparison(figure, earlier)
        lines[key] = ()
    for key in figures.keys() & typed[compared].keys():
        figures[key] = replace(figures[key], before=typed[compared][key].value, before_aside=None, is_before_typed=True)
    return _sort_figures(figures.values()), lines


def _list_typed_figures(
    context: ReportContext, span: AccountingPeriod, counted_keys: Collection[str]
) -> dict[str, CountedFigure]:
    """Return by key what was typed for a year. Only its members and jobs compare with a part of another year."""
    is_whole = span == AccountingPeriod.from_months(span.first_on, 12)
    values = {
        key: value
        for (year, key), value in context.typed_figures.items()
        if year == span.first_on.year and key in counted_keys and (is_whole or key in ("members", "jobs"))
    }
    if "income" in values and "expenses" in values:
        values["result"] = values["income"] - values["expenses"]
    return {key: CountedFigure(key, value, (), is_typed=True) for key, value in values.items()}


def _contradicts(counted: dict[str, CountedFigure], typed: dict[str, CountedFigure]) -> bool:
    """Return whether a typed total differs from what a source counted, whose other figures are then incomplete too.

    Events that were entered without any attendance still count.
    """
    differing = [counted[key] for key in counted.keys() & typed.keys() if counted[key].value != typed[key].value]
    return any(figure.value or figure.key != "participations" for figure in differing)


def _has_lines(figures: dict[str, CountedFigure]) -> bool:
    return any(figure.lines or figure.is_typed for figure in figures.values())


def _keep_headline_figures(figures: dict[str, CountedFigure]) -> dict[str, CountedFigure]:
    return {key: figure for key, figure in figures.items() if get_indicator(key).card is ReportCard.HEAD}


def _build_discontinued_figures(
    counted: dict[str, CountedFigure], before: dict[str, CountedFigure]
) -> dict[str, CountedFigure]:
    """Build a zero for each item that only the compared period has, on the cards that show such items."""
    cards = _CARDS_SHOWING_DISCONTINUED & {get_indicator(key).card for key in counted}
    return {
        key: CountedFigure(key, value=0, lines=(), name=figure.name, aside=None if figure.aside is None else 0)
        for key, figure in before.items()
        if key not in counted and figure.value and get_indicator(key).card in cards
    }


def _compare_figures(counted: dict[str, CountedFigure], before: dict[str, CountedFigure]) -> Iterator[IndicatorFigure]:
    """Yield each figure with its earlier value, which is unknown if its whole card is missing from ``before``."""
    compared_cards = {get_indicator(key).card for key in before}
    for figure in counted.values():
        is_compared = get_indicator(figure.key).card in compared_cards
        yield _add_comparison(figure, before if is_compared else {})


def _keep_comparable(
    before: dict[str, CountedFigure], counted: dict[str, CountedFigure], *, knows_movements: bool
) -> dict[str, CountedFigure]:
    """Drop the earlier member figures that are incomplete, so that data entered since does not pass for growth."""
    incomplete = set() if knows_movements else {"joined", "left"}
    without_headcount = _get_party_ids(before.get("members")) - _get_party_ids(before.get("jobs"))
    if without_headcount & _get_party_ids(counted.get("jobs")):
        incomplete |= {"jobs", "job", "size"}
    return {key: figure for key, figure in before.items() if get_indicator_key(key) not in incomplete}


def _get_party_ids(figure: CountedFigure | None) -> set[int | None]:
    return {line.lead_id for line in figure.lines} if figure else set()


def _add_comparison(counted: CountedFigure, before: dict[str, CountedFigure]) -> IndicatorFigure:
    previous = before.get(counted.key)
    if previous:
        previous_value = previous.value
    elif before and counted.name:
        previous_value = 0  # a named item of a breakdown, such as a category, that is new
    else:
        previous_value = None

    return IndicatorFigure(
        key=counted.key,
        name=counted.name,
        value=counted.value,
        whole=counted.whole,
        aside=counted.aside,
        before=previous_value,
        before_whole=previous.whole if previous else None,
        before_aside=previous.aside if previous else None,
        is_typed=counted.is_typed,
    )


def _sort_figures(figures: Iterable[IndicatorFigure]) -> tuple[IndicatorFigure, ...]:
    ranks = {key: rank for rank, key in enumerate(get_all_indicators())}

    def get_sort_key(figure: IndicatorFigure) -> tuple[int, int, str]:
        rank = ranks[get_indicator_key(figure.key)]
        if figure.indicator.card in FIXED_ORDER_CARDS:
            return (rank, 0, "")
        return (rank, -figure.value, normalize(figure.name))

    return tuple(sorted(figures, key=get_sort_key))
