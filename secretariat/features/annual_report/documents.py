"""Build the printed activity report, for the PDF and the Word copy."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date
from secretariat.features.annual_report import text as reports_text
from secretariat.features.annual_report.chapter_listing import list_chapter_parts, list_key_figures
from secretariat.features.annual_report.rows import AnnualReport, IndicatorFigure, ReportChapterRow
from secretariat.features.annual_report.rules import FIGURES_CHAPTER
from secretariat.pdf.booklet import Booklet, BookletChapter, BookletFigure
from secretariat.pdf.letterhead import Letterhead

_TOP_HEADING = re.compile(r"^# ", re.MULTILINE)


def build_report_booklet(
    report: AnnualReport, chapters: Sequence[ReportChapterRow], letterhead: Letterhead, pictures: Mapping[str, bytes]
) -> Booklet:
    """Build the report from the chapters that are included and not empty. The key figures go with their chapter."""
    included = [chapter for chapter in chapters if chapter.is_included]
    printed = []
    for chapter in included:
        parts = (_TOP_HEADING.sub("## ", chapter.text), *list_chapter_parts(report, chapters, chapter))
        if any(parts):
            printed.append(BookletChapter(chapter.heading, tuple(filter(None, parts))))

    lines = [reports_text.format_report_period(report)]
    if report.assembly_on:
        lines.append(_("General assembly of {day}", day=format_date(report.assembly_on)))

    has_figures = bool(report.figures) and any(chapter.key == FIGURES_CHAPTER for chapter in included)
    key_figures = list_key_figures(report) if has_figures else []
    return Booklet(
        letterhead=letterhead,
        title=_("Activity report {year}", year=report.label),
        cover_titles=(_("Activity report"), report.label),
        lines=tuple(lines),
        cover_photo=pictures.get(report.cover),
        key_figures=tuple(_build_key_figure(report, figure) for figure in key_figures),
        note=reports_text.format_figures_note(report) if has_figures else "",
        chapters=tuple(printed),
        pictures=pictures,
    )


def _build_key_figure(report: AnnualReport, figure: IndicatorFigure) -> BookletFigure:
    comparison = reports_text.format_compared_value_with_year(report, figure) if figure.before else ""
    change = reports_text.format_figure_change(figure)
    # A percentage means nothing for a result, which may change its sign.
    if comparison and change not in ("", "=") and figure.key != "result":
        comparison = f"{comparison} ({change})"
    label = reports_text.format_printed_label(report, figure)
    return BookletFigure(label, reports_text.format_headline_value(report, figure), comparison)
