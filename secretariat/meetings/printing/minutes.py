"""From the rows of a meeting to its minutes and its attendance sheet."""

from __future__ import annotations

from secretariat.association.printing import letterhead, seat_line
from secretariat.base.dates import next_hour
from secretariat.base.formats import date_text, time_text
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.documents.attendance_sheet import AttendanceSheet
from secretariat.documents.minutes import Attendee, Minutes, Mode
from secretariat.documents.signatures import Signatory
from secretariat.meetings.phrases import OF_MEETING, capitalised, clauses, quorum_share, when_text
from secretariat.meetings.rows import AttendanceRow, MeetingSheet, MinutesDraft
from secretariat.meetings.rules import LOCKED_MINUTES, Presence, QuorumFigures

_MODES = {
    Presence.PRESENT: Mode.PRESENT,
    Presence.REMOTE: Mode.REMOTE,
    Presence.REPRESENTED: Mode.REPRESENTED,
    Presence.EXCUSED: Mode.EXCUSED,
    Presence.ABSENT: Mode.ABSENT,
}
_SPARE_LINES = 4


def minutes_document(draft: MinutesDraft) -> Minutes:
    """The minutes with what AG-34 asks for: facts, agenda, attendance, text and signatures."""
    meeting = draft.meeting
    return Minutes(
        letterhead=letterhead(draft.association, draft.logo),
        title=_("Minutes {of_meeting}", of_meeting=_(OF_MEETING[meeting.kind])),
        subtitle=f"{capitalised(when_text(meeting.held_on, meeting.starts))} · {meeting.reference}",
        state="" if meeting.minutes_state in LOCKED_MINUTES else _("Draft"),
        facts=_facts(draft),
        agenda=tuple(item.title for item in meeting.agenda),
        attendees=tuple(
            Attendee(name=row.name, mode=_MODES[row.presence], detail=_detail(row))
            for row in draft.attendance
            if row.presence is not None
        ),
        body=meeting.minutes.body,
        signatories=_signatories(draft),
    )


def attendance_document(draft: MinutesDraft) -> AttendanceSheet:
    """The sheet to sign at the door with spare lines, its own ones to be put in (AG-32)."""
    meeting = draft.meeting
    return AttendanceSheet(
        letterhead=letterhead(draft.association, draft.logo),
        title=_("Attendance sheet {of_meeting}", of_meeting=_(OF_MEETING[meeting.kind])),
        facts=(capitalised(when_text(meeting.held_on, meeting.starts)), meeting.place or meeting.video_link),
        rows=(),
        spare_line_count=_SPARE_LINES,
        totals=(
            (pgettext("total", "Present"), ""),
            (pgettext("total", "Remote"), ""),
            (pgettext("total", "Represented"), ""),
            (_("Votes"), ""),
        ),
        certification=_("This attendance sheet is certified true by the officers of the meeting."),
        signatories=(
            Signatory(role=_("Chair of the meeting"), name=meeting.minutes.chaired_by),
            Signatory(role=_("Secretary of the meeting"), name=meeting.minutes.secretary),
        ),
    )


def _facts(draft: MinutesDraft) -> tuple[tuple[str, str], ...]:
    meeting = draft.meeting
    facts = [
        (_("Association"), ", ".join(part for part in (draft.association.name, seat_line(draft.association)) if part)),
        (_("Meeting"), _(meeting.kind.label)),
        (_("Date and hour"), _hours(meeting)),
        (
            _("Place"),
            clauses((meeting.place, _("by video link") if meeting.video_link else "")),
        ),
        (_("Convocation"), _convening(draft)),
        (_("Chair"), meeting.minutes.chaired_by),
        (_("Secretary"), meeting.minutes.secretary),
        (_("Documents"), ", ".join(meeting.provided)),
        (_("Quorum"), quorum_text(draft.quorum, draft.attendance) if draft.quorum else ""),
    ]
    return tuple((label, text) for label, text in facts if text)


def _hours(meeting: MeetingSheet) -> str:
    start = capitalised(when_text(meeting.held_on, meeting.starts))
    if not meeting.ends:
        return start
    closed = next_hour(meeting.held_on, meeting.starts, meeting.ends)
    if closed.date() == meeting.held_on:
        return _("{start}, closed at {end}", start=start, end=time_text(meeting.ends))
    return _("{start}, closed on {end}", start=start, end=when_text(closed.date(), meeting.ends))


def _convening(draft: MinutesDraft) -> str:
    meeting = draft.meeting
    if meeting.convened_on is None:
        return ""
    when = date_text(meeting.convened_on)
    sent = _("sent on {date} by e-mail", date=when) if draft.is_by_email else _("sent on {date}", date=when)
    return f"{sent}, {meeting.convened_by}" if meeting.convened_by else sent


def quorum_text(figures: QuorumFigures, attendance: tuple[AttendanceRow, ...]) -> str:
    """« 52 présents ou représentés sur 178, pour 45 requis (un quart au moins) : quorum atteint »."""
    counted = {Presence.PRESENT, Presence.REMOTE}
    if figures.counts_represented:
        counted.add(Presence.REPRESENTED)
    there = sum(figures.weigh(row.party_id, row.votes) for row in attendance if row.presence in counted)
    if figures.threshold is None:
        return ngettext("{count} member attending", "{count} members attending", there)
    verdict = _("reached") if there >= figures.threshold else _("not reached")
    return _(
        "{there} of {base}, {threshold} required ({share}): {verdict}",
        there=there,
        base=figures.base,
        threshold=figures.threshold,
        share=quorum_share(figures),
        verdict=verdict,
    )


def _detail(row: AttendanceRow) -> str:
    parts = [row.title, row.organisation]
    if row.presence is Presence.REPRESENTED:
        parts.append(_("by {name}", name=row.represented_by))
    return ", ".join(part for part in parts if part)


def _signatories(draft: MinutesDraft) -> tuple[Signatory, ...]:
    minutes = draft.meeting.minutes
    return tuple(
        Signatory(role=role, name=name)
        for role, name in (
            (_("Chair of the meeting"), minutes.chaired_by),
            (_("Secretary of the meeting"), minutes.secretary),
        )
    )
