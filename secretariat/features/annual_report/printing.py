"""Assemble a report for printing, and render it as a PDF for an assembly."""

from __future__ import annotations

from datetime import datetime
from io import BytesIO

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, for_document
from secretariat.db.attachments import store_attachment
from secretariat.db.pictures import load_pictures
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.annual_report.queries import chapters, report_versions
from secretariat.features.annual_report.queries.report_assemblies import find_report_document
from secretariat.features.annual_report.rows import AnnualReport, ReportChapterRow
from secretariat.features.annual_report.text import format_report_file_name
from secretariat.features.association import queries as association_queries
from secretariat.features.association.look import load_kept_letterhead
from secretariat.features.meetings.models.meetings import Meeting, MeetingDocument
from secretariat.features.meetings.rules.states import DocumentState
from secretariat.pdf.booklet import Booklet


def load_report_chapters(session: Session, now: datetime, report: AnnualReport) -> tuple[ReportChapterRow, ...]:
    """Load the chapters of the version that a report was loaded from."""
    version = report_versions.find_report_version(session, report)
    return chapters.load_chapters(session, now, version, report.span)


def build_printed_report(session: Session, now: datetime, report: AnnualReport) -> Booklet:
    """Build the document to print. A frozen version keeps the logo and the colour that it had."""
    from secretariat.features.annual_report.documents import build_report_booklet

    version = report_versions.find_report_version(session, report)
    look_source = version if version and version.frozen_at else association_queries.load_association(session)
    letterhead = load_kept_letterhead(session, look_source.look)

    rows = load_report_chapters(session, now, report)
    pictures = load_pictures(session, "\n".join((report.cover, *(row.text for row in rows))))
    return build_report_booklet(for_document(report), rows, letterhead, pictures)


def store_meeting_report(unit: WriteUnit, meeting: Meeting, report: AnnualReport) -> None:
    """Store a report's PDF as the meeting's activity report, adding that document if it is not announced."""
    from secretariat.pdf.booklet_pdf import write_booklet_pdf

    session = unit.session
    pdf = BytesIO()
    write_booklet_pdf(pdf, build_printed_report(session, unit.now, report))

    document = find_report_document(session, meeting.id)
    if document is None:
        query = select(func.max(MeetingDocument.position)).where(MeetingDocument.meeting_id == meeting.id)
        position = (session.scalar(query) or 0) + 1
        document = MeetingDocument(meeting_id=meeting.id, position=position, title=_("Activity report"))

    file_name = format_report_file_name(report)
    document.digest = store_attachment(session, pdf.getvalue(), file_name=file_name, media_type="application/pdf")
    document.file_name = file_name
    document.state = DocumentState.ATTACHED
    unit.add(document)
