"""Edit, freeze and export the annual report, and supply its figures and PDF to other features."""

from __future__ import annotations

from datetime import datetime
from io import BytesIO
from pathlib import Path

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.errors import StaleRecordError, UserError
from secretariat.core.i18n import N_, _
from secretariat.core.progress import Progress
from secretariat.db.attachments import store_attachment
from secretariat.features.association import queries as association
from secretariat.features.association.base_service import BaseService
from secretariat.features.meetings.models import Meeting, MeetingDocument
from secretariat.features.meetings.rules import ENDED_MEETING_STATES, DocumentState
from secretariat.features.reports import mutations
from secretariat.features.reports.commands import SaveReportSentence
from secretariat.features.reports.models import ReportText, ReportVersion
from secretariat.features.reports.queries import draft_and_frozen_reports
from secretariat.features.reports.queries.attendance_and_membership_sql import load_participations
from secretariat.features.reports.queries.figure_builders import ReportContext
from secretariat.features.reports.queries.figures import count_events, count_members
from secretariat.features.reports.rows import AnnualReport, ReportDetail
from secretariat.features.reports.rules import ReportCard
from secretariat.features.reports.text import NO_FIGURES, format_report_file_name
from secretariat.pdf.atomic_file_output import Target

HEADLINES = (
    "members",
    "jobs",
    "jobs_known",
    "areas",
    "events",
    "participations",
    "people",
    "came",
    "joined",
    "left",
)
"""Keys of the figures that other features quote; ``areas`` counts départements or provinces."""


def compute_current_headlines(session: Session, now: datetime) -> dict[str, int]:
    """Compute the headline figures of the current year up to today, by key."""
    today = draft_and_frozen_reports.to_association_date(session, now)
    year = draft_and_frozen_reports.find_association_year(session, today)
    span, year_versions = (
        draft_and_frozen_reports.load_elapsed_span(session, year, today),
        draft_and_frozen_reports.load_report_versions(session, year),
    )
    context = ReportContext(session, now, counts_managers=bool(year_versions and year_versions[-1].counts_managers))
    sources = (count_members, count_events)
    values = {figure.key: figure.value for source in sources for figure in source(context, span)}
    return {key: values.get(key, 0) for key in HEADLINES}


def load_frozen_headlines(session: Session, year: int) -> dict[str, int] | None:
    """Return the known headline figures of a year's frozen full-year report, or None without one."""
    report = _load_official_report(session, year)
    return None if report is None else {key: report.value(key) for key in HEADLINES if report.get(key)}


def render_frozen_report(session: Session, year: int) -> tuple[str, bytes] | None:
    """Return the file name and PDF of a year's frozen full-year report, or None without one."""
    if (report := _load_official_report(session, year)) is None:
        return None
    pdf = BytesIO()
    write_report_pdf(session, report, pdf)
    return format_report_file_name(report), pdf.getvalue()


def write_report_pdf(session: Session, report: AnnualReport, target: Target, *, is_portrait: bool = False) -> int:
    """Write a report, or its one-page portrait, as a PDF and return the page count."""
    from secretariat.features.reports.documents import build_full_report, build_portrait, write_annual_report

    build_document = build_portrait if is_portrait else build_full_report
    return write_annual_report(
        target, build_document(report, association.load_association_detail(session), association.load_logo(session))
    )


def _load_official_report(session: Session, year: int) -> AnnualReport | None:
    version = draft_and_frozen_reports.find_official_version(session, year)
    return None if version is None else draft_and_frozen_reports.load_frozen_report(session, version)


class ReportsService(BaseService):
    """Compute, annotate, freeze and export annual reports (decision 058)."""

    def _format_year(self, year: int) -> str:
        with self._store.read() as unit:
            return association.load_year_starting_in(unit.session, year).label

    def detail(
        self, year: int | None = None, *, compared_year: int | None = None, number: int | None = None
    ) -> ReportDetail:
        """Return a report with all data for its page.

        Defaults to the latest version of the year being reported on, compared with the year before. A frozen version
        keeps its comparison year. Raises ``UserError`` or ``NotFoundError``.
        """
        with self._store.read() as unit:
            return draft_and_frozen_reports.load_report_detail(
                unit.session, self._store.clock.now(), year, compared_year, number
            )

    def report(self, year: int, *, compared_year: int | None = None, number: int | None = None) -> AnnualReport:
        """Return the figures and sentences of a year's report, by default its latest version."""
        with self._store.read() as unit:
            return draft_and_frozen_reports.load_report(
                unit.session, self._store.clock.now(), year, compared_year, number
            )

    def reporting_year(self, meeting_id: int | None = None) -> int:
        """Return the year currently being reported on, or the one that a given meeting reports on."""
        with self._store.read() as unit:
            if meeting_id is not None:
                return draft_and_frozen_reports.find_meeting_report_year(unit.session, unit.get(Meeting, meeting_id))
            return draft_and_frozen_reports.find_reporting_year(unit.session, self._today(unit))

    def save_sentence(self, command: SaveReportSentence) -> None:
        """Save the sentence of a report card.

        Raises ``ReportFrozenError``, or ``StaleRecordError`` carrying the ``text`` that a colleague saved.
        """
        with self._store.write(
            N_("Sentence of the report of {year} corrected"), year=self._format_year(command.year)
        ) as unit:
            version = mutations.require_draft_version(unit, command.year)
            row = mutations.load_version_texts(unit, version).get(command.card) or ReportText(
                report_id=version.id, card=command.card
            )
            if command.over is not None and row.text and row.text not in (command.over, command.text):
                raise StaleRecordError(N_("Recorded meanwhile: “{text}”"), text=row.text)
            row.text = command.text
            unit.add(row)

    def reset_sentence(self, year: int, card: ReportCard) -> None:
        """Replace a card's typed sentence by the suggested one. Raises ``ReportFrozenError``."""
        with self._store.write(
            N_("Sentence of the report of {year} proposed again"), year=self._format_year(year)
        ) as unit:
            if (
                row := mutations.load_version_texts(unit, mutations.require_draft_version(unit, year)).get(card)
            ) is not None:
                unit.delete(row)

    def set_options(self, year: int, *, names_firms: bool | None = None, counts_managers: bool | None = None) -> None:
        """Set the options of a draft report; None leaves an option unchanged.

        Args:
            names_firms: Name the most present organisations in the PDF.
            counts_managers: Count a member without employees as one job.
        """
        with self._store.write(N_("Report of {year} set"), year=self._format_year(year)) as unit:
            version = mutations.require_draft_version(unit, year)
            if names_firms is not None:
                version.names_firms = names_firms
            if counts_managers is not None:
                version.counts_managers = counts_managers

    def freeze(self, year: int, *, compared_year: int | None = None) -> None:
        """Store a draft's figures and sentences permanently. Raises ``ReportFrozenError``."""
        with self._store.write(N_("Report of {year} frozen"), year=self._format_year(year)) as unit:
            mutations.freeze(unit, mutations.require_draft_version(unit, year), compared_year)

    def attach_to_assembly(self, year: int, meeting_id: int, *, compared_year: int | None = None) -> None:
        """Attach the PDF of the latest version to an assembly, freezing the version if needed.

        Raises ``UserError`` unless the meeting is a coming ordinary assembly, or if the report is empty.
        """
        with self._store.write(
            N_("Report of {year} frozen and joined to the assembly"), year=self._format_year(year)
        ) as unit:
            session, meeting, version = (
                unit.session,
                unit.get(Meeting, meeting_id),
                mutations.get_or_create_report_version(unit, year),
            )
            if (
                meeting.kind not in draft_and_frozen_reports.REPORT_MEETING_KINDS
                or meeting.state in ENDED_MEETING_STATES
            ):
                raise UserError(
                    N_("A report is joined to an ordinary general meeting that is still to come: plan one.")
                )
            if version.approved_on is not None:
                raise UserError(N_("This version was approved already. Choose “Make the report again” for another."))
            if (
                version.meeting_id == meeting.id
                and draft_and_frozen_reports.load_report_assembly(session, meeting).is_joined
            ):
                return
            if version.meeting_id != meeting.id and mutations.is_outdated_partial_version(unit, version):
                raise UserError(
                    N_(
                        "This version stops before the end of the year. Choose “Make the report again” to "
                        "take in the rest."
                    )
                )
            if version.frozen_at is None:
                mutations.freeze(unit, version, compared_year)
            for other in session.scalars(select(ReportVersion).where(ReportVersion.meeting_id == meeting.id)).all():
                other.meeting_id = None
            version.meeting_id, version.assembly_on = meeting.id, meeting.held_on
            report, pdf = draft_and_frozen_reports.load_frozen_report(session, version), BytesIO()
            if not report.figures:
                raise UserError(NO_FIGURES, year=report.label)
            write_report_pdf(session, report, pdf)
            last = select(func.max(MeetingDocument.position)).where(MeetingDocument.meeting_id == meeting.id)
            document = draft_and_frozen_reports.find_report_document(session, meeting.id) or MeetingDocument(
                meeting_id=meeting.id, position=(session.scalar(last) or 0) + 1, title=_("Activity report")
            )
            digest = store_attachment(
                session, pdf.getvalue(), file_name=format_report_file_name(report), media_type="application/pdf"
            )
            document.digest, document.file_name, document.state = (
                digest,
                format_report_file_name(report),
                DocumentState.ATTACHED,
            )
            unit.add(document)

    def start_new_version(self, year: int) -> int:
        """Start a draft after a frozen report, copying its typed sentences; return the version number."""
        with self._store.write("") as unit:
            last = mutations.get_or_create_report_version(unit, year)
            label = association.load_year_starting_in(unit.session, year).label
            if last.frozen_at is None:
                raise UserError(N_("The report of {year} is a draft: it is counted anew each time."), year=label)
            unit.label(N_("Version {number} of the report of {year} begun"), number=last.number + 1, year=label)
            return mutations.add_next_version(unit, last).number

    def write_pdf(self, report: AnnualReport, target: Target) -> int:
        """Write the full report as a PDF and return the page count. Raises ``PdfWriteError``."""
        with self._store.read() as unit:
            return write_report_pdf(unit.session, report, target)

    def write_portrait(self, report: AnnualReport, target: Target) -> int:
        """Write the one-page PDF profile for the press and the region; return the page count."""
        with self._store.read() as unit:
            return write_report_pdf(unit.session, report, target, is_portrait=True)

    def write_workbook(self, report: AnnualReport, target: Path, progress: Progress | None = None) -> None:
        """Write a workbook with a sheet per card and a sheet of all participations as known today."""
        from secretariat.features.reports.queries.figure_builders import ReportContext, area_name
        from secretariat.features.reports.workbook_export import build_report_worksheets
        from secretariat.formats.table_writer import write_workbook

        with self._store.read() as unit:
            context = ReportContext(unit.session, self._store.clock.now())
            attendance = load_participations(unit.session, report.span, context.now)
            members = {
                id_: (context.parties[id_].name if id_ else "", area_name(context.get_member_area(id_)))
                for id_ in {entry.member_id for entry in attendance}
            }
        write_workbook(target, build_report_worksheets(report, attendance, members), progress=progress)
