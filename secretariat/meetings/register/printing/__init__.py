"""The papers of the register: errata, the sources of an extract, and the register itself."""

from __future__ import annotations

from collections.abc import Sequence
from zoneinfo import ZoneInfo

from secretariat.association.printing import letterhead
from secretariat.association.rows import AssociationSheet
from secretariat.base.formats import date_text, short_date
from secretariat.base.i18n import _
from secretariat.documents.listing import Column, Listing
from secretariat.documents.minutes import Minutes
from secretariat.meetings.phrases import OF_MEETING
from secretariat.meetings.register.rows import PaperRow, SealRow
from secretariat.meetings.register.rules import grouped
from secretariat.meetings.rows import MinutesDraft
from secretariat.meetings.rules import LOCKED_MINUTES
from secretariat.meetings.writing.printing import signatories
from secretariat.meetings.writing.rules.facts import MeetingFacts
from secretariat.meetings.writing.rules.plain import literal_lines


def erratum_paper(draft: MinutesDraft, facts: MeetingFacts, text: str, corrected: PaperRow) -> Minutes:
    """A correction of signed minutes, signed by the same two and archived beside them."""
    meeting = draft.meeting
    return Minutes(
        letterhead=letterhead(draft.association, draft.logo),
        title=_("Erratum to the minutes {of_meeting}", of_meeting=_(OF_MEETING[meeting.kind])),
        subtitle=f"{date_text(meeting.held_on)} · {meeting.reference}",
        facts=((_("Corrects"), corrected.mark),),
        body="\n\n".join(literal_lines(text)),
        signatories=signatories(facts),
    )


def source_notes(draft: MinutesDraft, papers: Sequence[PaperRow]) -> tuple[str, ...]:
    """What an extract says of the minutes that it is taken from, and of their errata."""
    if draft.meeting.minutes_state not in LOCKED_MINUTES:
        return (_("The minutes from which this is taken are not signed yet."),)
    marks = tuple(each.mark for each in papers)
    return (*marks, _("These minutes were corrected: read their errata too.")) if len(papers) > 1 else marks


def register_listing(
    association: AssociationSheet, logo: bytes | None, rows: Sequence[SealRow], zone: ZoneInfo, latest: str
) -> Listing:
    """The register as a list: number, day, meeting, fingerprint; ``latest`` quotes what was signed or sealed last."""
    return Listing(
        letterhead=letterhead(association, logo),
        title=_("Register of minutes"),
        columns=(
            Column(title=_("No."), width=9.0),
            Column(title=_("Sealed on"), width=20.0),
            Column(title=_("Kind"), width=25.0),
            Column(title=_("Meeting"), width=40.0),
            Column(title=_("Fingerprint on its pages"), width=38.0),
            Column(title=_("Fingerprint of the seal"), width=38.0),
        ),
        rows=tuple(
            (
                str(row.number),
                short_date(row.sealed_at.astimezone(zone).date()),
                _(row.kind.label),
                f"{row.title}, {date_text(row.held_on)} · {row.reference}",
                grouped(row.printed),
                grouped(row.fingerprint),
            )
            for row in rows
        ),
        notes=(
            _("Each fingerprint is that of the content and of the fingerprint before it. Keep this page apart."),
            *filter(None, (latest,)),
        ),
    )
