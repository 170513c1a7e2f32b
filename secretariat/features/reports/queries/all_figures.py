"""Compute all figures of a period, each with its value in the comparison period."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.core.text_normalization import normalize
from secretariat.features.accounting.rules.periods import AccountingPeriod
from secretariat.features.reports.hookspecs import REPORT_FIGURES
from secretariat.features.reports.queries import financial_figures, non_event_activity_figures
from secretariat.features.reports.queries.event_figures import count_events
from secretariat.features.reports.queries.figure_builders import CountedFigure, FigureSource, ReportContext
from secretariat.features.reports.queries.governance_figures import count_committees
from secretariat.features.reports.queries.member_figures import count_members, count_members_by_year
from secretariat.features.reports.rows import IndicatorFigure
from secretariat.features.reports.rules import FIXED_ORDER_CARDS, FigureSourceLine, ReportCard
from secretariat.features.reports.rules.indicators import get_all_indicators, get_indicator, get_indicator_key

SOURCES: tuple[FigureSource, ...] = (
    count_members,
    count_events,
    non_event_activity_figures.count_actions,
    count_committees,
    financial_figures.count_dues,
    non_event_activity_figures.count_assisted_organisations,
)

_CARDS_SHOWING_DISCONTINUED = frozenset(
    {
        ReportCard.KINDS,
        ReportCard.AREAS,
        ReportCard.PLACES,
        ReportCard.JOBS,
        ReportCard.CATEGORIES,
        ReportCard.MEETINGS,
        ReportCard.FUNDERS,
    }
)


def compute_report_figures(
    context: ReportContext, span: AccountingPeriod, compared: AccountingPeriod
) -> tuple[tuple[IndicatorFigure, ...], dict[str, tuple[FigureSourceLine, ...]]]:
    """Return the report's figures in card order, and the source lines of each by figure key."""
    figures: list[IndicatorFigure] = []
    lines: dict[str, tuple[FigureSourceLine, ...]] = {}
    contributed = (source for build in REPORT_FIGURES.enabled(context.features) for source in build().sources)
    for source in (*SOURCES, *contributed, count_members_by_year):
        current = {figure.key: figure for figure in source(context, span)}
        before = {} if source is count_members_by_year else {figure.key: figure for figure in source(context, compared)}
        if not any(figure.lines for figure in before.values()):
            before = {}
            if not any(figure.lines for figure in current.values()):
                current = {key: figure for key, figure in current.items() if get_indicator(key).card is ReportCard.HEAD}
        if span.first_on <= context.coverage.entered_on and not any(figure.lines for figure in current.values()):
            continue  # the file was not in use for the whole period: finding nothing does not mean zero
        if source is count_members and before:
            before = _keep_comparable(before, current, knows_movements=context.knows_movements(compared))
        compared_cards = {get_indicator(key).card for key in before}
        cards = _CARDS_SHOWING_DISCONTINUED & {get_indicator(key).card for key in current}
        for key, figure in before.items():  # a discontinued item is shown as zero
            if key not in current and figure.value and get_indicator(key).card in cards:
                current[key] = CountedFigure(key, 0, (), figure.name, aside=None if figure.aside is None else 0)
        figures += (
            _add_comparison(figure, before if get_indicator(figure.key).card in compared_cards else {})
            for figure in current.values()
        )
        lines |= {key: figure.lines for key, figure in current.items()}
    return _sort_figures(figures), lines


def _keep_comparable(
    before: dict[str, CountedFigure], current: dict[str, CountedFigure], *, knows_movements: bool
) -> dict[str, CountedFigure]:
    """Drop the earlier member figures that are incomplete, so that data entered since does not pass for growth."""
    incomplete = set() if knows_movements else {"joined", "left"}
    without_headcount = _party_ids(before.get("members")) - _party_ids(before.get("jobs"))
    if without_headcount & _party_ids(current.get("jobs")):
        incomplete |= {"jobs", "job", "size"}
    return {key: figure for key, figure in before.items() if key.partition(":")[0] not in incomplete}


def _party_ids(figure: CountedFigure | None) -> set[int | None]:
    return {line.lead_id for line in figure.lines} if figure else set()


def _add_comparison(current: CountedFigure, before: dict[str, CountedFigure]) -> IndicatorFigure:
    previous = before.get(current.key)
    return IndicatorFigure(
        key=current.key,
        name=current.name,
        value=current.value,
        whole=current.whole,
        aside=current.aside,
        before=previous.value if previous else 0 if before and current.name else None,
        before_whole=previous.whole if previous else None,
        before_aside=previous.aside if previous else None,
    )


def _sort_figures(figures: Iterable[IndicatorFigure]) -> tuple[IndicatorFigure, ...]:
    ranks = {key: rank for rank, key in enumerate(get_all_indicators())}

    def get_sort_key(figure: IndicatorFigure) -> tuple[int, int, str]:
        rank = ranks[get_indicator_key(figure.key)]
        return (
            (rank, 0, "")
            if figure.indicator.card in FIXED_ORDER_CARDS
            else (rank, -figure.value, normalize(figure.name))
        )

    return tuple(sorted(figures, key=get_sort_key))
