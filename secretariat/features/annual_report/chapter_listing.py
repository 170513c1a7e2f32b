"""List what the program adds to a chapter: its list, its charts and the tables of figures."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import NO_BREAK
from secretariat.core.rich_text import escape_markdown_inline
from secretariat.features.annual_report import text as reports_text
from secretariat.features.annual_report.charts import build_charts
from secretariat.features.annual_report.rows import AnnualReport, IndicatorFigure, ReportChapterRow
from secretariat.features.annual_report.rules import FACT_CARDS, FIGURES_CHAPTER, FINANCIAL_TOTALS, ReportCard
from secretariat.pdf.booklet import BarChart

_ENROLMENT_CARDS = (ReportCard.ACTIVITIES, ReportCard.AGES, ReportCard.SEXES, ReportCard.TOWNS)

_SECTIONS = {
    N_("The members"): (
        ReportCard.YEARS,
        ReportCard.MEMBERS,
        ReportCard.SIZES,
        ReportCard.AGE_BANDS,
        ReportCard.CATEGORIES,
        *_ENROLMENT_CARDS,
        ReportCard.PLACES,
        ReportCard.JOBS,
        ReportCard.DOMAINS,
    ),
    N_("The activity"): (
        ReportCard.MONTHS,
        ReportCard.KINDS,
        ReportCard.AUDIENCE,
        ReportCard.NETWORK,
        ReportCard.BODIES,
        ReportCard.COMERS,
        ReportCard.AREAS,
        ReportCard.FIRMS,
        ReportCard.MEETINGS,
    ),
    N_("The finances"): (ReportCard.INCOME, ReportCard.MONEY, ReportCard.DUES, ReportCard.FUNDERS),
}
"""The cards of each part of the chapter of figures."""

_UNLISTED_CARDS = FACT_CARDS | {
    ReportCard.YEARS,
    ReportCard.AGE_BANDS,
    ReportCard.MONTHS,
    ReportCard.COMERS,
    ReportCard.INCOME,
    ReportCard.DUES,
}
"""Cards that are never printed as a line of a list."""

_WORKING_FIGURES = frozenset(
    {
        "first_members",
        "balance",
        "up_to_date",
        "jobs_known",
        "presence",
        "full_time",
        "label_rate",
        "resolutions",
        "called",
        "collection",
        "enrolled",
    }
)
"""Figures that tell a reader little, or mislead without their definition. They stay on screen and in the workbook."""

_MAX_ENTRIES = {ReportCard.FIRMS: 5, ReportCard.DOMAINS: 8}


def list_key_figures(report: AnnualReport) -> list[IndicatorFigure]:
    """List the figures of the first page: the headline ones and the financial totals, unless they are zero."""
    return [figure for figure in report.figures if _is_key_figure(figure) and _is_printed(report, figure)]


def list_chapter_parts(
    report: AnnualReport, chapters: Sequence[ReportChapterRow], chapter: ReportChapterRow
) -> list[str | BarChart]:
    """List the charts and the Markdown texts that follow a chapter's own. Nothing is given in two chapters."""
    if chapter.key != FIGURES_CHAPTER:
        chart = build_charts(report).get(chapter.card) if chapter.card and chapter.listing else None
        return [part for part in (chart, chapter.listing) if part]
    if not report.figures:
        return [] if any(other.text for other in chapters) else [reports_text.format_no_figures_notice(report)]

    listed_cards = {other.card for other in chapters if other.is_included and other.listing}
    charts = {card: chart for card, chart in build_charts(report).items() if card not in listed_cards}
    parts: list[str | BarChart] = []
    for title, cards in _SECTIONS.items():
        if section := [part for part in _iter_section(report, cards, charts, listed_cards) if part]:
            parts += (f"## {_(title)}", *section)
    return parts


def format_chapter_preview(
    report: AnnualReport, chapters: Sequence[ReportChapterRow], chapter: ReportChapterRow
) -> str:
    """Return as Markdown all that a chapter adds to the report, with the figures of its charts."""
    texts = (
        [_format_table(report, _("Key figures"), list_key_figures(report))] if chapter.key == FIGURES_CHAPTER else []
    )
    for part in list_chapter_parts(report, chapters, chapter):
        if isinstance(part, BarChart):
            (_subject, *titles), *rows = part.list_rows()
            texts.append(_format_rows([(_("Chart: {title}", title=part.title), *titles), *rows]))
        else:
            texts.append(part)
    return "\n\n".join(filter(None, texts))


def _iter_section(
    report: AnnualReport,
    cards: Sequence[ReportCard],
    charts: Mapping[ReportCard, BarChart],
    listed_cards: Collection[ReportCard | None],
) -> Iterator[str | BarChart]:
    """Yield the charts of some cards, each with its comment, then their table, breakdowns and other comments."""
    # Suggested sentences repeat the figures, except the one that sums up the membership.
    sentences = {
        card: escape_markdown_inline(sentence.text)
        for card in cards
        if (sentence := report.sentences.get(card)) and (sentence.is_typed or card is ReportCard.MEMBERS)
    }
    yield sentences.pop(ReportCard.MEMBERS, "")
    for card in cards:
        if card in charts:
            yield charts[card]
            if any(figure.is_typed for figure in report.get_card_figures(card)):
                yield f"*{escape_markdown_inline(_(reports_text.TYPED_NOTE))}*"
            yield sentences.pop(card, "")

    facts = [figure for card in cards if card in FACT_CARDS for figure in report.get_card_figures(card)]
    printed = [figure for figure in facts if _is_printed(report, figure) and not _is_key_figure(figure)]
    yield _format_table(report, _("Indicator"), printed)

    remaining = [card for card in cards if card not in {*_UNLISTED_CARDS, *charts, *listed_cards}]
    yield reports_text.format_bullets(_iter_breakdowns(report, remaining))
    yield from sentences.values()


def _format_table(report: AnnualReport, title: str, figures: Sequence[IndicatorFigure]) -> str:
    rows = [(title, report.label, report.compared_label)]
    for figure in figures:
        label = reports_text.format_printed_label(report, figure)
        earlier = reports_text.format_compared_value(report, figure) if figure.before else ""
        rows.append((label, reports_text.format_figure_value(report, figure), earlier))

    # The column of the compared year is left out if it is empty.
    column_count = 3 if any(figure.before for figure in figures) else 2
    return _format_rows([row[:column_count] for row in rows]) if figures else ""


def _format_rows(rows: Sequence[Sequence[str]]) -> str:
    header, *lines = (f"| {' | '.join(map(escape_markdown_inline, row))} |" for row in rows)
    return "\n".join((header, "|:--|" + "--:|" * (len(rows[0]) - 1), *lines))


def _is_key_figure(figure: IndicatorFigure) -> bool:
    return figure.indicator.card is ReportCard.HEAD or figure.key in FINANCIAL_TOTALS


def _is_printed(report: AnnualReport, figure: IndicatorFigure) -> bool:
    if figure.key == "collected" and report.get("income") is not None:
        return False  # it follows a year's dues whenever they are paid, so it would contradict the financial report
    if figure.key == "came" and report.counts_enrolments:
        return False  # a club seldom records its weekly classes as events
    return bool(figure.value) and figure.key not in _WORKING_FIGURES


def _iter_breakdowns(report: AnnualReport, cards: Sequence[ReportCard]) -> Iterator[str]:
    """Yield one line per breakdown. It never names a person, and is omitted if it would only repeat a total."""
    for card in cards:
        if card is ReportCard.FIRMS and not report.names_firms:
            continue

        figures = [row for row in report.get_card_figures(card) if row.value and row.key not in report.persons]
        min_entries = 1 if card in (ReportCard.FIRMS, ReportCard.FUNDERS, *_ENROLMENT_CARDS) else 2
        if len(figures) < min_entries:
            continue

        title = reports_text.format_card_title(report, card)
        if card is ReportCard.FIRMS:
            title = _("Most active members")
        elif card is ReportCard.DOMAINS and len(figures) > _MAX_ENTRIES[card]:
            title = _("Members' main fields")

        entries = (
            f"{figure.name}{NO_BREAK}({reports_text.format_figure_value(report, figure)})"
            for figure in figures[: _MAX_ENTRIES.get(card)]
        )
        yield reports_text.format_entry(title, ", ".join(entries))
