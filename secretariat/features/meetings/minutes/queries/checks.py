"""List what prevents finishing minutes, and what contradicts itself in them (AG-34)."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import date
from functools import partial

from sqlalchemy.orm import Session

from secretariat.core.i18n import _, ngettext
from secretariat.features.meetings.minutes.queries.attendance_facts import MeetingAttendance
from secretariat.features.meetings.minutes.queries.vote_facts import load_votes
from secretariat.features.meetings.minutes.rows import MinutesIssue
from secretariat.features.meetings.minutes.rules.meeting_facts import MeetingFacts
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.queries.attendance_totals import load_totals_requirements
from secretariat.features.meetings.queries.lapsed_online_votes import (
    format_lapsed_online_vote,
    load_lapsed_online_voters,
)
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.attendance_totals import find_totals_errors, list_totals_warnings
from secretariat.features.meetings.rules.minutes_text import has_text_beside
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.text.notice_periods import format_notice_warning

_AMOUNT = re.compile(r"\d\s*(€|eur)", re.IGNORECASE)


def list_issues(
    session: Session,
    meeting: Meeting,
    detail: MeetingDetail,
    attendance: MeetingAttendance,
    facts: MeetingFacts,
    text: str,
) -> tuple[MinutesIssue, ...]:
    """List what is required and missing, then the contradictions. These may be true, so they block nothing."""
    return (
        *_iter_missing(session, meeting, facts, detail.today),
        *_iter_contradictions(detail, attendance, facts),
        *_iter_dues_without_amount(session, meeting, text),
    )


def _iter_missing(session: Session, meeting: Meeting, facts: MeetingFacts, today: date) -> Iterator[MinutesIssue]:
    require = partial(MinutesIssue, is_blocking=True)
    if facts.chair is None:
        yield require(text=_("Enter who chaired the meeting."), target="chair")

    if not facts.attendance.is_recorded:
        yield require(text=_("Enter the attendance."), target="attendance")
    elif meeting.totals is not None:
        # The statutes, the roll or the agenda may have changed since the totals were typed.
        required = load_totals_requirements(session, meeting, today)
        errors = (
            [(required.obstacle, {})] if required.obstacle else find_totals_errors(meeting.totals, required).values()
        )
        for message, values in errors:
            yield require(text=_(message, **values), target="attendance")
        for message, values in () if errors else list_totals_warnings(meeting.totals, required):
            yield MinutesIssue(text=_(message, **values), target="attendance")

    for vote in facts.votes:
        if vote.subject.is_missing:
            yield require(text=_("Enter the result of “{title}”.", title=vote.subject.title), target=vote.key)

    lapsed = load_lapsed_online_voters(session, meeting)
    key_by_party_id = {party_id: vote.key for vote in facts.votes for party_id in lapsed.get(vote.key, ())}
    for party_id, key in sorted(key_by_party_id.items()):
        yield require(text=format_lapsed_online_vote(session, party_id), target=key)


def _iter_contradictions(
    detail: MeetingDetail, attendance: MeetingAttendance, facts: MeetingFacts
) -> Iterator[MinutesIssue]:
    signatories = {facts.secretary: "secretary", facts.chair: "chair"}
    for person, target in signatories.items():
        if person is not None and attendance.is_absent(person.text):
            text = _("{name} signs the minutes, but is not among those present.", name=person.text)
            yield MinutesIssue(text=text, target=target)

    quorum = facts.quorum
    lacks_quorum = quorum is not None and not quorum.is_reached
    if quorum is not None and quorum.is_in_doubt:
        text = _("The quorum is reached only if the members on video are counted.")
        yield MinutesIssue(text=text, target="attendance")
    elif lacks_quorum and not facts.has_failed:
        yield MinutesIssue(text=_("The quorum is not reached."), target="attendance")

    for vote in facts.votes:
        title = vote.subject.title
        if vote.problem:
            yield MinutesIssue(text=_("“{title}”: {problem}", title=title, problem=vote.problem), target=vote.key)
        if vote.quorum is not None and not vote.quorum.is_reached and not lacks_quorum:
            yield MinutesIssue(text=_("“{title}” was voted without a quorum.", title=title), target=vote.key)

    if detail.to_send_count and not detail.convocation_channel:  # The opening names only what was confirmed.
        text = ngettext(
            "The convocation of one member is not marked as sent.",
            "The convocations of {count} members are not marked as sent.",
            detail.to_send_count,
        )
        yield MinutesIssue(text=text, target="mailing")
    if warning := format_notice_warning(detail):
        yield MinutesIssue(text=warning, target="convocation")


def _iter_dues_without_amount(session: Session, meeting: Meeting, text: str) -> Iterator[MinutesIssue]:
    """Report adopted dues of which the minutes say nothing but the title."""
    for key, vote in load_votes(session, meeting).items():
        if not isinstance(vote, Resolution) or vote.subject is not AgendaSubject.DUES:
            continue

        says_more = vote.text.strip() or _AMOUNT.search(vote.title) or has_text_beside(text, key)
        if vote.state is ResolutionState.ADOPTED and not says_more:
            message = _(
                "“{title}” is adopted, but the minutes give no amount. Enter the text of the resolution.",
                title=vote.title,
            )
            yield MinutesIssue(text=message, target=key)
