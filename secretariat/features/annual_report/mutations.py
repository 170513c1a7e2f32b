"""Create and freeze the versions of an annual report, inside a unit of work.

Every ``year`` is the starting year of the season that the report covers.
"""

from __future__ import annotations

from dataclasses import asdict

from sqlalchemy import select

from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.annual_report.models import (
    ReportChapter,
    ReportFigure,
    ReportText,
    ReportVersion,
)
from secretariat.features.annual_report.queries import chapters, report_versions
from secretariat.features.annual_report.queries.report_periods import (
    find_association_year,
    load_elapsed_span,
    to_association_date,
)
from secretariat.features.annual_report.rules import ReportCard
from secretariat.features.association.models import Association
from secretariat.features.association.queries import load_association, load_year_starting_in


class ReportFrozenError(UserError):
    """Raised when editing a frozen report, which only a new version can change."""


def get_or_create_report_version(unit: WriteUnit, year: int) -> ReportVersion:
    """Return the latest report version of a season, creating a draft if needed.

    Takes a lock, so that workstations do this one at a time. Raises ``UserError`` if the season has not begun.
    """
    session = unit.session
    session.execute(select(Association.id).with_for_update())
    if existing := report_versions.load_report_versions(session, year):
        return existing[-1]

    today = to_association_date(session, unit.now)
    load_elapsed_span(session, year, today)  # called only for its check
    return unit.add(ReportVersion(year=year, number=1))


def require_draft_version(unit: WriteUnit, year: int) -> ReportVersion:
    """Return a season's report version for editing. Raises ``ReportFrozenError`` if it is frozen."""
    version = get_or_create_report_version(unit, year)
    if version.frozen_at is not None:
        raise ReportFrozenError(
            N_("The {year} report is frozen. Choose “Create a new version” to edit it."),
            year=load_year_starting_in(unit.session, version.year).label,
        )
    return version


def load_version_texts(unit: WriteUnit, version: ReportVersion) -> dict[ReportCard, ReportText]:
    """Load the stored sentences of a report version, by card."""
    records = unit.session.scalars(select(ReportText).where(ReportText.report_id == version.id))
    return {record.card: record for record in records}


def store_chapters(unit: WriteUnit, version: ReportVersion) -> list[ReportChapter]:
    """Return a draft's chapters in order, after adding the standard ones that are not stored yet."""
    records = chapters.load_chapter_records(unit.session, version)
    stored_keys = {record.key for record in records}
    last_position = max((record.position for record in records), default=0)

    missing_keys = [key for key in chapters.list_chapter_sources() if key not in stored_keys]
    for position, key in enumerate(missing_keys, start=last_position + 1):
        records.append(unit.add(ReportChapter(report_id=version.id, key=key, position=position)))
    return records


def require_draft_chapter(unit: WriteUnit, year: int, key: str) -> ReportChapter:
    """Return a chapter of a season's report for editing.

    Raises ``ReportFrozenError`` if the report is frozen, and ``NotFoundError`` if it has no such chapter.
    """
    for record in store_chapters(unit, require_draft_version(unit, year)):
        if record.key == key:
            return record
    raise NotFoundError(N_("This record no longer exists: it was deleted elsewhere."))


def renumber_chapters(records: list[ReportChapter]) -> None:
    for position, record in enumerate(records, start=1):
        record.position = position


def add_next_version(unit: WriteUnit, last: ReportVersion) -> ReportVersion:
    """Add a draft after a frozen version, copying its options, cover, chapters and hand-typed sentences."""
    version = unit.add(
        ReportVersion(
            year=last.year,
            number=last.number + 1,
            cover=last.cover,
            names_firms=last.names_firms,
            counts_managers=last.counts_managers,
        )
    )

    for record in load_version_texts(unit, last).values():
        if record.is_typed:
            unit.add(ReportText(report_id=version.id, card=record.card, text=record.text))

    for chapter in chapters.load_chapter_records(unit.session, last):
        unfrozen = {"report_id": version.id, "frozen_title": "", "frozen_listing": None}
        unit.add(ReportChapter(**ReportChapter.column_values(chapter) | unfrozen))
    return version


def is_outdated_partial_version(unit: WriteUnit, version: ReportVersion) -> bool:
    """Return whether a version was frozen before the end of its year, which is now over."""
    if version.frozen_at is None or report_versions.is_frozen_full_year(version):
        return False
    today = to_association_date(unit.session, unit.now)
    return find_association_year(unit.session, today) > version.year


def freeze(unit: WriteUnit, version: ReportVersion, compared_year: int | None = None) -> None:
    """Store the current figures, sentences and lists of a draft report and mark it as frozen."""
    report, _lines = report_versions.compute_report(unit.session, unit.now, version.year, compared_year, version)
    figure_rows = [
        {**asdict(figure), "report_id": version.id, "name": "" if figure.key in report.persons else figure.name}
        for figure in report.figures
    ]
    unit.insert_rows(ReportFigure, figure_rows)

    unit.session.add_all(
        ReportText(report_id=version.id, card=card, text=sentence.text, is_typed=False)
        for card, sentence in report.sentences.items()
        if not sentence.is_typed
    )

    records = {record.key: record for record in store_chapters(unit, version)}
    for chapter in chapters.load_chapters(unit.session, unit.now, version, report.span):
        records[chapter.key].frozen_title = chapter.default_title
        records[chapter.key].frozen_listing = chapter.listing

    version.frozen_at = unit.now
    version.copy_look(load_association(unit.session))
    version.compared_year = report.compared_year
    version.first_on, version.last_on = report.span
    unit.session.flush()
