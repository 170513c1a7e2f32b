"""Produce the files of minutes: their PDF, a Word copy, and their annexes."""

from __future__ import annotations

import io
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from secretariat.core.file_names import guess_media_type, safe_file_name
from secretariat.core.i18n import _, document_language
from secretariat.core.progress import Progress
from secretariat.db.attachments import load_attachment_content
from secretariat.db.unit_of_work import ReadUnit
from secretariat.features.mail.rows import MailAttachment
from secretariat.features.meetings.minutes.annex_pages import append_annex_pages
from secretariat.features.meetings.minutes.book_rows import SignedDocumentRow, format_version_line
from secretariat.features.meetings.minutes.documents.minutes import format_minutes_name
from secretariat.features.meetings.minutes.queries.embedded_annexes import load_embedded_annexes
from secretariat.features.meetings.minutes.queries.minutes import load_annexes
from secretariat.features.meetings.minutes.queries.page import load_minutes_page, load_quotable_page
from secretariat.features.meetings.minutes.queries.quoted_text import load_draft_text, load_quoted_text
from secretariat.features.meetings.minutes.queries.seals import find_current_version, load_signed_document_rows
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.pdf.minutes import MinutesContent, write_minutes, write_minutes_docx
from secretariat.features.meetings.queries.meetings import load_minutes_kind
from secretariat.features.meetings.rules.states import MinutesState
from secretariat.features.meetings.service_base import MeetingsServiceBase
from secretariat.pdf.atomic_file_output import Target, open_pdf_output
from secretariat.pdf.enclosures import count_pdf_pages


class LabelledFile(NamedTuple):
    """Hold a file with the label under which it is offered as an enclosure."""

    label: str
    file: MailAttachment


class MinutesPrintingActions(MeetingsServiceBase):
    """Write minutes as PDF or as a Word document."""

    def signed_document_pdf(self, document: SignedDocumentRow) -> bytes:
        """Return the archived PDF of finished minutes."""
        with self._store.read() as unit:
            return load_attachment_content(unit.session, document.pdf_digest)

    @document_language()
    def print_minutes(self, meeting_id: int, target: Target, progress: Progress | None = None) -> int:
        """Write the minutes as PDF, using the archived file once finished; return the page count."""
        with self._store.read() as unit:
            content = self._load_minutes_pdf(unit, unit.get(Meeting, meeting_id), progress)
            content = append_annex_pages(unit.session, meeting_id, content)
        with open_pdf_output(target) as file:
            file.write(content)
        return count_pdf_pages(content)

    @document_language()
    def export_minutes_docx(self, meeting_id: int, target: Target, *, with_correction: bool = False) -> None:
        """Write the minutes as a Word document whose footer says that it is a draft, or a copy.

        During a correction, it is a copy of the finished version unless ``with_correction`` asks for the draft.
        Raises ``MinutesNotQuotableError`` if that version offers none, and ``InfrastructureError`` on a disk error.
        """
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            versions = load_signed_document_rows(unit.session, meeting)
            if meeting.minutes_state is not MinutesState.SEALED and (with_correction or not versions):
                document = load_draft_text(unit.session, meeting, self._today(unit)).document
                document = replace(document, mark=document.state)
            else:
                document = replace(
                    load_quoted_text(unit.session, meeting, self._today(unit)).document,
                    state=format_version_line(versions[:-1], versions[-1].signed_on),
                    mark=_("Copy of the minutes. The archived PDF is the original."),
                )
        write_minutes_docx(target, document)

    def _load_minutes_pdf(self, unit: ReadUnit, meeting: Meeting, progress: Progress | None = None) -> bytes:
        """Load the archived PDF of finished minutes, or else print them from the present records."""
        session = unit.session
        version = find_current_version(session, meeting)
        if version is not None and meeting.minutes_state is MinutesState.SEALED:
            return load_attachment_content(session, version.pdf_digest)

        page = load_minutes_page(session, meeting, self._today(unit))
        document = load_quotable_page(session, meeting, page).document
        return render_minutes_pdf(replace(document, annexes=load_embedded_annexes(session, meeting.id)), progress)

    def _load_signed_files(self, unit: ReadUnit, meeting: Meeting) -> list[LabelledFile]:
        """Load the files of the minutes, of their errata and of their annexes."""
        session = unit.session
        if version := find_current_version(session, meeting):
            pdf = load_attachment_content(session, version.pdf_digest)
        else:
            pdf = self._load_minutes_pdf(unit, meeting)
        files = [
            _build_labelled_file(
                format_minutes_name(load_minutes_kind(session, meeting), meeting.reference), ".pdf", pdf
            )
        ]
        for rank, erratum in enumerate(version.errata if version else (), start=1):
            content = load_attachment_content(session, erratum.pdf_digest)
            files.append(_build_labelled_file(_("Erratum {number}", number=rank), ".pdf", content))

        for annex in load_annexes(session, meeting.id):
            if annex.digest:
                label = _("Annex {number}: {title}", number=annex.number, title=annex.title)
                content = load_attachment_content(session, annex.digest)
                files.append(_build_labelled_file(label, Path(annex.file_name).suffix, content))
        return files


def render_minutes_pdf(document: MinutesContent, progress: Progress | None = None) -> bytes:
    """Return the PDF of a document that is laid out like minutes."""
    file = io.BytesIO()
    write_minutes(file, document, progress=progress)
    return file.getvalue()


def _build_labelled_file(label: str, suffix: str, content: bytes) -> LabelledFile:
    media_type = guess_media_type(f"file{suffix}")
    file = MailAttachment(name=safe_file_name(label + suffix), content=content, media_type=media_type)
    return LabelledFile(label, file)
