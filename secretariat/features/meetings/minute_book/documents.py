"""Build the documents that go with signed minutes: the register, cover letters and the guide for the prefecture."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any
from zoneinfo import ZoneInfo

from secretariat.core.i18n import _, document_language
from secretariat.core.locale_formatting import format_date, format_long_date, format_short_date
from secretariat.core.rich_text import escape_markdown_inline
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.rules import Territory
from secretariat.features.mail.letter_correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee, MailAttachment
from secretariat.features.mail.text.template_types import Placeholder
from secretariat.features.meetings.documents.convocation_values import build_meeting_values
from secretariat.features.meetings.finished_minutes.rows import PostMeetingTasks, SealRow, SignedDocumentRow
from secretariat.features.meetings.finished_minutes.rules import format_fingerprint
from secretariat.features.meetings.minutes.rules.attendance_text import format_markdown_heading
from secretariat.features.meetings.pdf.minutes import MinutesContent
from secretariat.features.meetings.rows import MeetingDetail, MinutesDraft
from secretariat.features.meetings.rules.states import LOCKED_MINUTES
from secretariat.pdf.letter_content import LetterParagraphs, LetterPart
from secretariat.pdf.printed_list import PdfColumn, PrintedList


def build_extract_source_notes(draft: MinutesDraft, documents: Sequence[SignedDocumentRow]) -> tuple[str, ...]:
    """Return the lines by which an extract cites its source minutes and their errata."""
    if not documents and draft.meeting.minutes_state not in LOCKED_MINUTES:
        return (_("This extract comes from minutes that are not finished yet."),)

    names = [document.name for document in documents]
    if documents and documents[0].version_number > 1:
        names[0] = _("{title} (version {number})", title=names[0], number=documents[0].version_number)
    if len(documents) > 1:
        names.append(_("These minutes were corrected. See also their errata."))
    return tuple(names)


def build_minute_book_listing(
    association: AssociationDetail, logo: bytes | None, rows: Sequence[SealRow], zone: ZoneInfo, latest_citation: str
) -> PrintedList:
    """Build the printable index of the minute book: number, date, meeting and fingerprints."""
    notes = [_("The fingerprints show whether a document was altered. Keep this page separately, in a safe place.")]
    if latest_citation:
        notes.append(latest_citation)

    return PrintedList(
        letterhead=build_letterhead(association, logo),
        title=_("Register of minutes"),
        columns=(
            PdfColumn(title=_("No."), width=9.0),
            PdfColumn(title=_("Sealed on"), width=20.0),
            PdfColumn(title=_("Kind"), width=25.0),
            PdfColumn(title=_("Meeting"), width=40.0),
            PdfColumn(title=_("Printed fingerprint"), width=38.0),
            PdfColumn(title=_("Seal fingerprint"), width=38.0),
        ),
        rows=tuple(
            (
                str(row.number),
                format_short_date(row.sealed_at.astimezone(zone).date()),
                _(row.kind.label),
                f"{row.title}, {format_date(row.held_on)} · {row.reference}",
                format_fingerprint(row.printed),
                format_fingerprint(row.fingerprint),
            )
            for row in rows
        ),
        notes=tuple(notes),
    )


@dataclass(frozen=True, kw_only=True)
class MinutesLetters(LetterCorrespondence):
    """Produce the e-mail that carries minutes.

    ``marks`` fill the optional fingerprint box; ``documents`` maps enclosure keys to files.
    """

    detail: MeetingDetail
    marks: tuple[str, ...]
    documents: Mapping[str, MailAttachment]

    @property
    def is_informal(self) -> bool:
        return True

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        return build_meeting_values(self.detail)

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        return LetterParagraphs(paragraphs=self.marks, is_boxed=True) if self.marks else None

    @document_language()
    def build_enclosures(self, addressee: Addressee, keys: Collection[str]) -> tuple[MailAttachment, ...]:
        """Return the cover letter PDF and the accompanying documents that ``keys`` selects."""
        return (
            *super().build_enclosures(addressee, keys),
            *(file for key, file in self.documents.items() if key in keys),
        )


def build_filing_guide(
    draft: MinutesDraft, tasks: PostMeetingTasks, file_names: Sequence[str], missing: Sequence[str]
) -> MinutesContent:
    """Build the page that explains how and when to file the documents of a meeting.

    The page is for the person who files them and is not sent.
    """
    blocks = [format_markdown_heading(_("In this folder")), _format_bullets(file_names)]
    if missing:
        blocks += [format_markdown_heading(_("To be completed")), _format_bullets(missing)]

    blocks.append(format_markdown_heading(_("For the prefecture")))
    if tasks.deadline is None:
        blocks.append(_("The officers and the statutes have not changed. There is nothing to declare."))
    else:
        blocks.append(
            _(
                "To be declared to the registry of associations by {date} (law of 1 July 1901, article 5).",
                date=f"**{format_long_date(tasks.deadline.target)}**",
            )
        )
        has_forms = draft.association.territory is Territory.METROPOLE
        blocks.append(_format_bullets(_build_steps(tasks, has_forms=has_forms)))

    blocks += [
        format_markdown_heading(_("For the bank")),
        _(
            "To change the account’s signatories, a bank usually asks for the certified extract, the list of "
            "officers, the statutes, the prefecture’s receipt and proof of identity for each signatory."
        ),
    ]

    return MinutesContent(
        letterhead=build_letterhead(draft.association, draft.logo),
        title=_("What to do with this folder"),
        subtitle=f"{draft.meeting.title} · {draft.meeting.reference}",
        body="\n\n".join(blocks),
    )


def _build_steps(tasks: PostMeetingTasks, *, has_forms: bool) -> list[str]:
    steps = [_("Print the minutes or their extract, have them signed by hand, and enclose them.")]
    if tasks.has_other_officers:
        steps.append(_("Enclose the list of officers."))
    if tasks.amending:
        steps.append(_("Enclose the updated statutes, dated and signed by two officers."))

    if has_forms:
        steps.append(_("Declare online, or by post to the associations registry of your department."))
        if tasks.has_other_officers:
            steps.append(_("By post, declare the officers on Cerfa form no. 13971."))
        if tasks.amending:
            steps.append(_("By post, declare a change to the statutes on Cerfa form no. 13972."))
        if tasks.moves_head_office:
            steps.append(_("By post, declare the new registered office on Cerfa form no. 13972."))

    return [*steps, _("Keep the receipt and record the declaration in the program.")]


def _format_bullets(texts: Sequence[str]) -> str:
    return "\n".join(f"- {escape_markdown_inline(text)}" for text in texts)
