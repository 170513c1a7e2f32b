"""Build the printable minutes and attendance sheet of a meeting."""

from __future__ import annotations

from datetime import time

from secretariat.core.date_arithmetic import compute_end_datetime
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date, format_time
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.association.letterhead_data import build_letterhead, format_registered_address
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.pdf.minutes import Attendee, AttendeeGroup, MinutesContent
from secretariat.features.meetings.rows import MeetingAttendanceRow, MeetingDetail, MinutesDraft
from secretariat.features.meetings.rules.convocation import CONVOCATION_WAYS
from secretariat.features.meetings.rules.presence import QuorumCount
from secretariat.features.meetings.rules.quorum import QuorumFigures
from secretariat.features.meetings.rules.states import ATTENDING_STATUSES, AttendanceStatus, MinutesState
from secretariat.features.meetings.text.meeting_phrases import format_meeting_time, format_of_meeting, join_clauses
from secretariat.features.meetings.text.postponement import format_postponement_history
from secretariat.features.meetings.text.quorum import format_quorum_share
from secretariat.pdf.attendance_sheet import AttendanceSheetContent
from secretariat.pdf.signature_blocks import DocumentSignatory

_GROUP_BY_STATUS = {
    AttendanceStatus.PRESENT: AttendeeGroup.PRESENT,
    AttendanceStatus.REMOTE: AttendeeGroup.REMOTE,
    AttendanceStatus.REPRESENTED: AttendeeGroup.REPRESENTED,
    AttendanceStatus.EXCUSED: AttendeeGroup.EXCUSED,
    AttendanceStatus.ABSENT: AttendeeGroup.ABSENT,
}
_SPARE_LINES = 4


def build_minutes_document(draft: MinutesDraft) -> MinutesContent:
    """Build the printable minutes: key facts, agenda, attendance, text and signatures (AG-34)."""
    meeting = draft.meeting
    return MinutesContent(
        letterhead=build_letterhead(draft.association, draft.logo),
        title=_("Minutes {of_meeting}", of_meeting=format_of_meeting(meeting.kind, meeting.title)),
        subtitle=capitalise_first(format_meeting_time(meeting.held_on, meeting.starts)),
        held_on=meeting.held_on,
        state="" if meeting.minutes_state is MinutesState.SEALED else _("Draft"),
        facts=_build_facts(draft),
        agenda=tuple(item.title for item in meeting.agenda),
        attendees=_list_attendees(draft) if meeting.prints_attendees else (),
        body=meeting.minutes.body,
        signatories=_build_signatories(draft),
    )


def build_attendance_document(draft: MinutesDraft) -> AttendanceSheetContent:
    """Build the attendance sheet to sign at check-in; the caller adds the attendee rows (AG-32)."""
    meeting = draft.meeting
    if draft.association.member_kind.has_organisations:
        headings = None
    else:
        headings = (_("First name and surname"), _("Votes held"), _("Signature, or represented by"))

    total_labels = [pgettext("total", "Present")]
    if meeting.shows_remote:
        total_labels.append(pgettext("total", "Remote"))
    total_labels += [pgettext("total", "Represented"), _("Votes")]

    return AttendanceSheetContent(
        letterhead=build_letterhead(draft.association, draft.logo),
        title=_("Attendance sheet {of_meeting}", of_meeting=format_of_meeting(meeting.kind, meeting.title)),
        facts=(
            capitalise_first(format_meeting_time(meeting.held_on, meeting.starts)),
            meeting.place or meeting.video_link,
        ),
        running_title=_("Attendance sheet of {date}", date=format_date(meeting.held_on)),
        rows=(),
        headings=headings,
        spare_line_count=_SPARE_LINES,
        totals=tuple((label, "") for label in total_labels),
        certification=_("This attendance sheet is certified true by the officers of the meeting."),
        signatories=_build_signatories(draft),
    )


def _list_attendees(draft: MinutesDraft) -> tuple[Attendee, ...]:
    """List those whose attendance was entered. An assembly's absentees are named only if all of them were."""
    attendees = tuple(
        Attendee(name=row.name, mode=_find_group(row, row.presence), detail=_format_attendee_detail(row))
        for row in draft.attendance
        if row.presence is not None
    )
    # A partial list would contradict the number of absentees in the opening paragraph.
    if draft.meeting.kind in ASSEMBLIES and any(row.presence is None and row.votes for row in draft.attendance):
        return tuple(attendee for attendee in attendees if attendee.mode is not AttendeeGroup.ABSENT)
    return attendees


def _build_facts(draft: MinutesDraft) -> tuple[tuple[str, str], ...]:
    meeting = draft.meeting
    association = ", ".join(
        part for part in (draft.association.name, format_registered_address(draft.association)) if part
    )
    place = join_clauses((meeting.place, _("by video link") if meeting.video_link else ""))

    facts = [
        (_("Association"), association),
        (_("Meeting"), _(meeting.kind.label)),
        (_("Date and time"), _format_times(meeting)),
        (_("Place"), place),
        (_("Convocation"), _format_convocation(draft)),
        (_("Chair"), meeting.minutes.chaired_by),
        (_("Secretary"), meeting.minutes.secretary),
        (_("Documents"), ", ".join(meeting.attached_titles)),
        (_("Quorum"), format_quorum_result(draft.quorum, draft.quorum_count) if draft.quorum else ""),
    ]
    return tuple((label, text) for label, text in facts if text)


def _format_times(meeting: MeetingDetail) -> str:
    start = capitalise_first(format_meeting_time(meeting.held_on, meeting.starts))
    if not meeting.ends:
        return start
    closed = compute_end_datetime(meeting.held_on, meeting.starts or time.min, meeting.ends)
    if closed.date() == meeting.held_on:
        return _("{start}, closed at {end}", start=start, end=format_time(meeting.ends))
    return _("{start}, closed on {end}", start=start, end=format_meeting_time(closed.date(), meeting.ends))


def _format_convocation(draft: MinutesDraft) -> str:
    meeting = draft.meeting
    if meeting.postponements:
        return format_postponement_history(meeting.postponements, meeting.held_on, meeting.convened_on)
    if meeting.convened_on is None:
        return _(CONVOCATION_WAYS[meeting.convened_way]) if meeting.convened_way else ""

    when = format_date(meeting.convened_on)
    sent = _("sent on {date} by e-mail", date=when) if draft.is_by_email else _("sent on {date}", date=when)
    if meeting.convened_way and not draft.is_by_email:
        way = _(CONVOCATION_WAYS[meeting.convened_way])
        sent = f"{sent} {way}"
    return f"{sent}, {meeting.convened_by}" if meeting.convened_by else sent


def format_quorum_result(figures: QuorumFigures, quorum: QuorumCount) -> str:
    """State the attendance, the quorum required and whether it was reached."""
    if figures.threshold is None:
        return ngettext("{count} member attending", "{count} members attending", quorum.counted)
    verdict = _("reached") if quorum.is_reached else _("not reached")
    return _(
        "{there} of {base}, {threshold} required ({share}): {verdict}",
        there=quorum.counted,
        base=figures.base,
        threshold=figures.threshold,
        share=format_quorum_share(figures),
        verdict=verdict,
    )


def _find_group(row: MeetingAttendanceRow, presence: AttendanceStatus) -> AttendeeGroup:
    is_attending = presence in ATTENDING_STATUSES
    is_voter = row.is_on_roll and bool(row.votes)
    return AttendeeGroup.NON_VOTING if is_attending and not is_voter else _GROUP_BY_STATUS[presence]


def _format_attendee_detail(row: MeetingAttendanceRow) -> str:
    parts = [row.title, "" if row.has_guardian else row.organisation]
    if row.presence is AttendanceStatus.REPRESENTED:
        parts.append(_("by {name}", name=row.represented_by))
    return ", ".join(part for part in parts if part)


def _build_signatories(draft: MinutesDraft) -> tuple[DocumentSignatory, ...]:
    minutes = draft.meeting.minutes
    return (
        DocumentSignatory(role=_("Chair of the meeting"), name=minutes.chaired_by),
        DocumentSignatory(role=_("Secretary of the meeting"), name=minutes.secretary),
    )
