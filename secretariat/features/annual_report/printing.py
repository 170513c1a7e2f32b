"""Assemble a report for printing, and render it as a PDF for an assembly."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from io import BytesIO
from typing import TYPE_CHECKING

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

if TYPE_CHECKING:
    from secretariat.features.annual_report.documents import AnnualReportDocument


def load_report_chapters(session: Session, now: datetime, report: AnnualReport) -> tuple[ReportChapterRow, ...]:
    """Load the chapters of the version that a report was loaded from."""
    version = report_versions.find_report_version(session, report)
    return chapters.load_chapters(session, now, version, report.span)


def build_printed_report(session: Session, now: datetime, report: AnnualReport) -> AnnualReportDocument:
    """Build the document to print from a report, its chapters and the association's letterhead."""
    from secretariat.features.annual_report.documents import build_report_document

    detail = association_queries.load_association_detail(session)
    logo = association_queries.load_logo(session)
    document = build_report_document(for_document(report), load_report_chapters(session, now, report), detail, logo)
    document = replace(document, photos={**document.photos, **load_pictures(session, document.body)})

    version = report_versions.find_report_version(session, report)
    if version is None or version.frozen_at is None:
        return document
    return replace(document, letterhead=load_kept_letterhead(session, version.look))


def store_meeting_report(unit: WriteUnit, meeting: Meeting, report: AnnualReport) -> None:
    """Store a report's PDF as the meeting's activity report, adding that document if it is not announced."""
    from secretariat.features.annual_report.documents import write_report_pdf

    session = unit.session
    pdf = BytesIO()
    write_report_pdf(pdf, build_printed_report(session, unit.now, report))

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
