"""Provide the service that edits, freezes and exports the annual report."""

from __future__ import annotations

from pathlib import Path

from sqlalchemy import select

from secretariat.core.errors import StaleRecordError, UserError
from secretariat.core.i18n import N_, document_language, for_document
from secretariat.core.progress import Progress
from secretariat.features.annual_report import mutations
from secretariat.features.annual_report.commands import SaveReportChapter, SaveReportSentence, SaveTypedFigures
from secretariat.features.annual_report.models import ReportChapter, ReportText, ReportVersion, TypedFigure
from secretariat.features.annual_report.printing import build_printed_report, load_report_chapters, store_meeting_report
from secretariat.features.annual_report.queries import report_versions
from secretariat.features.annual_report.queries.counted_records import load_participations
from secretariat.features.annual_report.queries.report_assemblies import (
    REPORT_MEETING_KINDS,
    find_meeting_report_year,
    load_report_assembly,
)
from secretariat.features.annual_report.queries.report_periods import load_last_typable_year
from secretariat.features.annual_report.rows import AnnualReport, ReportChapterRow, ReportDetail
from secretariat.features.annual_report.rules import OWN_CHAPTER_PREFIX, PRESIDENT_CHAPTER, ReportCard, is_own_chapter
from secretariat.features.annual_report.text import NO_FIGURES
from secretariat.features.association import queries as association_queries
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.pictures_service import PicturesService
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.rules.states import ENDED_MEETING_STATES
from secretariat.pdf.atomic_file_output import Target


class AnnualReportService(BaseService):
    """Compute, write, freeze and export annual reports (docs/design/registers.md#activity-report).

    Every ``year`` is the starting year of a season; without fixed seasons, it is the calendar year. A method that edits
    a report raises ``ReportFrozenError`` if it is frozen, ``UserError`` if its year has not begun, and
    ``NotFoundError`` if the chapter no longer exists.
    """

    def _format_year(self, year: int) -> str:
        with self._store.read() as unit:
            return association_queries.load_year_starting_in(unit.session, year).label

    def detail(
        self, year: int | None = None, *, compared_year: int | None = None, number: int | None = None
    ) -> ReportDetail:
        """Return a report with all data for its page.

        Defaults to the latest version of the year being reported on, compared with the year before. A frozen version
        keeps its comparison year. Raises ``NotFoundError`` for an unknown version, and ``UserError`` if the year has
        not begun or the compared year is not earlier.
        """
        with self._store.read() as unit:
            return report_versions.load_report_detail(
                unit.session, self._store.clock.now(), year, compared_year, number
            )

    def report(self, year: int, *, compared_year: int | None = None, number: int | None = None) -> AnnualReport:
        """Return the figures and sentences of a report, by default its latest version. Raises as ``detail`` does."""
        with self._store.read() as unit:
            return report_versions.load_report(unit.session, self._store.clock.now(), year, compared_year, number)

    def reporting_year(self, meeting_id: int | None = None) -> int:
        """Return the year currently being reported on, or the one that a given meeting reports on."""
        with self._store.read() as unit:
            if meeting_id is not None:
                return find_meeting_report_year(unit.session, unit.get(Meeting, meeting_id))
            return report_versions.find_reporting_year(unit.session, self._today(unit))

    def chapters(self, report: AnnualReport) -> tuple[ReportChapterRow, ...]:
        """Return the chapters of a report in order, including those that are empty or left out."""
        with self._store.read() as unit:
            return load_report_chapters(unit.session, self._store.clock.now(), report)

    def add_chapter(self, year: int, *, after: str = PRESIDENT_CHAPTER) -> str:
        """Add an empty chapter below the chapter ``after`` and return its key. Raises ``ReportFrozenError``."""
        with self._store.write(N_("Chapter added to the report of {year}"), year=self._format_year(year)) as unit:
            version = mutations.require_draft_version(unit, year)
            records = mutations.store_chapters(unit, version)
            keys = [record.key for record in records]

            numbers = (int(key.removeprefix(OWN_CHAPTER_PREFIX)) for key in keys if is_own_chapter(key))
            key = f"{OWN_CHAPTER_PREFIX}{max(numbers, default=0) + 1}"

            index = keys.index(after) + 1 if after in keys else len(keys)
            records.insert(index, unit.add(ReportChapter(report_id=version.id, key=key, position=0)))
            mutations.renumber_chapters(records)
            return key

    def save_chapter(self, command: SaveReportChapter) -> None:
        """Save a chapter's title and text; continuous typing is one undo step.

        Raises ``ReportFrozenError``, or ``StaleRecordError`` if a colleague changed the chapter.
        """
        with self._store.write(N_("Report of {year} edited"), year=self._format_year(command.year)) as unit:
            record = mutations.require_draft_chapter(unit, command.year, command.key)
            typed = (command.title, command.text)
            if command.over is not None and (record.title, record.text) not in (command.over, typed):
                raise StaleRecordError(N_("Somebody else has changed this chapter."))
            record.title, record.text = typed
            unit.coalesce_autosave()

    def set_chapter_included(self, year: int, key: str, is_included: bool) -> None:
        """Print a chapter or leave it out; its text is kept either way."""
        if is_included:
            message = N_("Chapter included in the report of {year}")
        else:
            message = N_("Chapter left out of the report of {year}")
        with self._store.write(message, year=self._format_year(year)) as unit:
            mutations.require_draft_chapter(unit, year, key).is_included = is_included

    def swap_chapters(self, year: int, key: str, other_key: str) -> None:
        """Exchange the places of two chapters."""
        with self._store.write(N_("Chapter moved in the report of {year}"), year=self._format_year(year)) as unit:
            first = mutations.require_draft_chapter(unit, year, key)
            second = mutations.require_draft_chapter(unit, year, other_key)
            first.position, second.position = second.position, first.position

    def delete_chapter(self, year: int, key: str) -> None:
        """Delete an added chapter. Raises ``UserError`` for a standard one."""
        if not is_own_chapter(key):
            raise UserError(N_("This chapter cannot be deleted. You can leave it out of the report."))

        with self._store.write(N_("Chapter deleted from the report of {year}"), year=self._format_year(year)) as unit:
            unit.delete(mutations.require_draft_chapter(unit, year, key))

    def set_cover(self, year: int, file: Path | None) -> None:
        """Put a reduced copy of a PNG or JPEG on the cover, or no photo. Raises ``UserError`` for any other file."""
        name = PicturesService(self._store).add(file, file.name) if file else ""
        with self._store.write(N_("Cover of the {year} report changed"), year=self._format_year(year)) as unit:
            mutations.require_draft_version(unit, year).cover = name

    def save_typed_figures(self, command: SaveTypedFigures) -> None:
        """Save figures for the drafts of all years. Raises ``UserError`` for a year that the file counts itself."""
        with self._store.write(N_("Figures of earlier years saved")) as unit:
            last_year = load_last_typable_year(unit.session, unit.now)
            records = {(row.year, row.key): row for row in unit.session.scalars(select(TypedFigure))}
            for (year, key), value in command.values.items():
                record = records.get((year, key))
                if value is None:
                    if record is not None:
                        unit.delete(record)
                elif year > last_year:
                    label = association_queries.load_year_starting_in(unit.session, year).label
                    raise UserError(N_("The figures for {year} are counted automatically."), year=label)
                elif record is None:
                    unit.add(TypedFigure(year=year, key=key, value=value))
                else:
                    record.value = value

    def save_sentence(self, command: SaveReportSentence) -> None:
        """Save the sentence of a report card.

        Raises ``ReportFrozenError``, or ``StaleRecordError`` carrying the ``text`` that a colleague saved.
        """
        with self._store.write(N_("Comment in the {year} report edited"), year=self._format_year(command.year)) as unit:
            version = mutations.require_draft_version(unit, command.year)
            row = mutations.load_version_texts(unit, version).get(command.card)
            if row is None:
                row = ReportText(report_id=version.id, card=command.card)

            if command.over is not None and row.text and row.text not in (command.over, command.text):
                raise StaleRecordError(N_("Somebody else saved: “{text}”"), text=row.text)
            row.text = command.text
            unit.add(row)

    def reset_sentence(self, year: int, card: ReportCard) -> None:
        """Replace a card's typed sentence by the suggested one. Raises ``ReportFrozenError``."""
        with self._store.write(N_("Comment in the {year} report reset"), year=self._format_year(year)) as unit:
            version = mutations.require_draft_version(unit, year)
            row = mutations.load_version_texts(unit, version).get(card)
            if row is not None:
                unit.delete(row)

    def set_options(self, year: int, *, names_firms: bool | None = None, counts_managers: bool | None = None) -> None:
        """Set the options of a draft report; None leaves an option unchanged.

        Args:
            names_firms: Name the most present organisations in the PDF.
            counts_managers: Count a member without employees as one job.
        """
        with self._store.write(N_("Options of the {year} report changed"), year=self._format_year(year)) as unit:
            version = mutations.require_draft_version(unit, year)
            if names_firms is not None:
                version.names_firms = names_firms
            if counts_managers is not None:
                version.counts_managers = counts_managers

    def freeze(self, year: int, *, compared_year: int | None = None) -> None:
        """Store a draft's figures, sentences and chapters permanently. Raises ``ReportFrozenError``."""
        with self._store.write(N_("Report of {year} frozen"), year=self._format_year(year)) as unit:
            mutations.freeze(unit, mutations.require_draft_version(unit, year), compared_year)

    @document_language()
    def attach_to_assembly(self, year: int, meeting_id: int, *, compared_year: int | None = None) -> None:
        """Attach the PDF of the latest version to an assembly, freezing the version if needed.

        Raises ``UserError`` unless the meeting is a coming ordinary assembly, and if the version is approved, is empty,
        or stops before the end of a year that is now over.
        """
        with self._store.write(
            N_("Report of {year} frozen and attached to the assembly"), year=self._format_year(year)
        ) as unit:
            session = unit.session
            meeting = unit.get(Meeting, meeting_id)
            version = mutations.get_or_create_report_version(unit, year)

            if meeting.kind not in REPORT_MEETING_KINDS or meeting.state in ENDED_MEETING_STATES:
                raise UserError(
                    N_("The report can only be attached to an upcoming ordinary general assembly. Create one first.")
                )
            if version.approved_on is not None:
                raise UserError(N_("This version is already approved. Choose “Create a new version” to make changes."))
            if version.meeting_id == meeting.id and load_report_assembly(session, meeting).is_joined:
                return
            if version.meeting_id != meeting.id and mutations.is_outdated_partial_version(unit, version):
                raise UserError(
                    N_(
                        "This version stops before the end of the year. Choose “Create a new version” to cover the "
                        "whole year."
                    )
                )

            if version.frozen_at is None:
                mutations.freeze(unit, version, compared_year)
            for other in session.scalars(select(ReportVersion).where(ReportVersion.meeting_id == meeting.id)).all():
                other.meeting_id = None
            version.meeting_id = meeting.id
            version.assembly_on = meeting.held_on

            report = report_versions.load_frozen_report(session, version)
            if not (report.figures or any(row.text for row in load_report_chapters(session, unit.now, report))):
                raise UserError(NO_FIGURES, year=report.label)
            store_meeting_report(unit, meeting, report)

    def start_new_version(self, year: int) -> int:
        """Start a draft after a frozen report, copying what was written; return the version number.

        Raises ``UserError`` if the latest version is still a draft.
        """
        with self._store.write() as unit:
            last = mutations.get_or_create_report_version(unit, year)
            label = association_queries.load_year_starting_in(unit.session, year).label
            if last.frozen_at is None:
                raise UserError(N_("The {year} report is a draft. Its figures are updated automatically."), year=label)
            unit.label(N_("Version {number} of the {year} report created"), number=last.number + 1, year=label)
            return mutations.add_next_version(unit, last).number

    @document_language()
    def write_pdf(self, report: AnnualReport, target: Target) -> int:
        """Write the report as a PDF and return the page count. Raises ``PdfWriteError``."""
        from secretariat.pdf.booklet_pdf import write_booklet_pdf

        with self._store.read() as unit:
            document = build_printed_report(unit.session, self._store.clock.now(), report)
        return write_booklet_pdf(target, document)

    @document_language()
    def write_docx(self, report: AnnualReport, target: Path) -> None:
        """Write the report as a Word document."""
        from secretariat.pdf.booklet_docx import write_booklet_docx

        with self._store.read() as unit:
            document = build_printed_report(unit.session, self._store.clock.now(), report)
        write_booklet_docx(target, document)

    @document_language()
    def write_workbook(self, report: AnnualReport, target: Path, progress: Progress | None = None) -> None:
        """Write a workbook with a sheet per card and a sheet of all participations as known today."""
        from secretariat.features.annual_report.queries.report_context import ReportContext, format_area_name
        from secretariat.features.annual_report.workbook_export import build_report_worksheets
        from secretariat.formats.table_writer import write_workbook

        with self._store.read() as unit:
            context = ReportContext(unit.session, self._store.clock.now())
            attendance = load_participations(unit.session, report.span, context.now)
            members = {}
            for id_ in {entry.member_id for entry in attendance}:
                area = context.get_member_area(id_, report.span.last_on)
                members[id_] = (context.parties[id_].name if id_ else "", format_area_name(area))
        write_workbook(target, build_report_worksheets(for_document(report), attendance, members), progress=progress)
