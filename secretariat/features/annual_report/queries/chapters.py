"""List the standard chapters of a report, and load the chapters of a version."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _, document_language
from secretariat.features.annual_report.hookspecs import REPORT_FIGURES, ChapterSource
from secretariat.features.annual_report.models import ReportChapter, ReportVersion
from secretariat.features.annual_report.queries.activity_chapters import format_actions_completed, format_events_held
from secretariat.features.annual_report.queries.committee_chapters import (
    format_commissions,
    format_governing_committees,
    format_president_title,
)
from secretariat.features.annual_report.queries.report_context import ReportContext
from secretariat.features.annual_report.rows import ReportChapterRow
from secretariat.features.annual_report.rules import FIGURES_CHAPTER, PRESIDENT_CHAPTER, ReportCard, is_own_chapter
from secretariat.features.ledger.rules.periods import AccountingPeriod

_SOURCES = (
    ChapterSource(PRESIDENT_CHAPTER, N_("A word from the presidency"), None, order=0),
    ChapterSource("events", N_("The year’s events"), format_events_held, order=10, card=ReportCard.KINDS),
    ChapterSource("actions", N_("Actions completed"), format_actions_completed, order=30),
    ChapterSource("commissions", N_("Commissions and working groups"), format_commissions, order=40),
    ChapterSource(
        "bodies", N_("Life of the association"), format_governing_committees, order=60, card=ReportCard.MEETINGS
    ),
    ChapterSource(FIGURES_CHAPTER, ReportCard.HEAD.label, None, order=100),
)


def list_chapter_sources(features: Collection[str] | None = None) -> dict[str, ChapterSource]:
    """Return the standard chapters by key, in default order: those of all features, or only of the given ones."""
    contributions = REPORT_FIGURES.all() if features is None else REPORT_FIGURES.enabled(features)
    sources = (*_SOURCES, *(source for contribution in contributions for source in contribution.chapters))
    return {source.key: source for source in sorted(sources, key=lambda source: source.order)}


def load_chapter_records(session: Session, version: ReportVersion | None) -> list[ReportChapter]:
    """Load a version's stored chapters in order. A report in which nothing was written has none."""
    if version is None:
        return []
    query = select(ReportChapter).where(ReportChapter.report_id == version.id)
    return list(session.scalars(query.order_by(ReportChapter.position, ReportChapter.id)))


@document_language()
def load_chapters(
    session: Session, now: datetime, version: ReportVersion | None, span: AccountingPeriod
) -> tuple[ReportChapterRow, ...]:
    """Load a report's chapters in order: a draft's lists follow the data, a frozen version's are read from storage.

    A draft leaves out the chapters of features that are switched off. A version frozen before reports had chapters has
    only its figures.
    """
    records = {row.key: row for row in load_chapter_records(session, version)}
    all_sources = list_chapter_sources()

    def build_row(key: str, default_title: str, listing: str) -> ReportChapterRow:
        source = all_sources.get(key)
        record = records.get(key)
        card = source.card if source else None
        row = ReportChapterRow(key=key, default_title=default_title, listing=listing, card=card)
        if record is None:
            return row
        return replace(row, title=record.title, text=record.text, is_included=record.is_included)

    if version is not None and version.frozen_at is not None:
        frozen_rows = tuple(
            build_row(key, record.frozen_title, record.frozen_listing)
            for key, record in records.items()
            if record.frozen_listing is not None
        )
        return frozen_rows or (build_row(FIGURES_CHAPTER, _(ReportCard.HEAD.label), ""),)

    context = ReportContext(session, now)
    rows = []
    sources = list_chapter_sources(context.features)
    for key in dict.fromkeys((*records, *sources)):
        if is_own_chapter(key):
            rows.append(build_row(key, "", ""))
        elif key == PRESIDENT_CHAPTER:
            rows.append(build_row(key, format_president_title(session, span.last_on), ""))
        elif key in sources:
            source = sources[key]
            listing = source.write_list(context, span) if source.write_list else ""
            rows.append(build_row(key, _(source.title), listing))
    return tuple(rows)
