"""Build the documents of the minute book: errata, source notes of extracts and the index."""

from __future__ import annotations

from collections.abc import Sequence
from zoneinfo import ZoneInfo

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date, format_short_date
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.meetings.minute_book.rows import SealRow, SignedDocumentRow
from secretariat.features.meetings.minute_book.rules import format_fingerprint
from secretariat.features.meetings.minutes.documents import build_minutes_signatories
from secretariat.features.meetings.minutes.rules.markdown_escaping import escape_markdown_lines
from secretariat.features.meetings.minutes.rules.meeting_facts import MeetingFacts
from secretariat.features.meetings.pdf.minutes import MinutesContent
from secretariat.features.meetings.rows import MinutesDraft
from secretariat.features.meetings.rules import LOCKED_MINUTES
from secretariat.features.meetings.text import OF_MEETING
from secretariat.pdf.printed_list import PdfColumn, PrintedList


def build_erratum_document(
    draft: MinutesDraft, facts: MeetingFacts, text: str, corrected: SignedDocumentRow
) -> MinutesContent:
    """Build the printable correction of signed minutes, with the same two signatories."""
    meeting = draft.meeting
    return MinutesContent(
        letterhead=build_letterhead(draft.association, draft.logo),
        title=_("Erratum to the minutes {of_meeting}", of_meeting=_(OF_MEETING[meeting.kind])),
        subtitle=f"{format_date(meeting.held_on)} · {meeting.reference}",
        facts=((_("Corrects"), corrected.citation),),
        body="\n\n".join(escape_markdown_lines(text)),
        signatories=build_minutes_signatories(facts),
    )


def build_extract_source_notes(draft: MinutesDraft, documents: Sequence[SignedDocumentRow]) -> tuple[str, ...]:
    """Return the lines by which an extract cites its source minutes and their errata."""
    if draft.meeting.minutes_state not in LOCKED_MINUTES:
        return (_("The minutes from which this is taken are not signed yet."),)
    marks = tuple(document.citation for document in documents)
    return (*marks, _("These minutes were corrected: read their errata too.")) if len(documents) > 1 else marks


def build_minute_book_listing(
    association: AssociationDetail, logo: bytes | None, rows: Sequence[SealRow], zone: ZoneInfo, latest_citation: str
) -> PrintedList:
    """Build the printable index of the minute book: number, date, meeting and fingerprints."""
    return PrintedList(
        letterhead=build_letterhead(association, logo),
        title=_("Register of minutes"),
        columns=(
            PdfColumn(title=_("No."), width=9.0),
            PdfColumn(title=_("Sealed on"), width=20.0),
            PdfColumn(title=_("Kind"), width=25.0),
            PdfColumn(title=_("Meeting"), width=40.0),
            PdfColumn(title=_("Fingerprint on its pages"), width=38.0),
            PdfColumn(title=_("Fingerprint of the seal"), width=38.0),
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
        notes=(
            _("Each fingerprint is that of the content and of the fingerprint before it. Keep this page apart."),
            *filter(None, (latest_citation,)),
        ),
    )
