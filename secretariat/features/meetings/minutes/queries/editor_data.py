"""Load what the minutes editor shows around the text."""

from __future__ import annotations

from datetime import date, datetime, timedelta

from sqlalchemy.orm import Session

from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.queries.mandates import load_mandate_rows
from secretariat.features.committees.rules import GOVERNING_KINDS, PRESIDENCY, MandateFunction, list_held_offices
from secretariat.features.meetings.minutes.queries.checks import load_check_context
from secretariat.features.meetings.minutes.queries.minutes import load_meeting_facts
from secretariat.features.meetings.minutes.queries.participant_names import ParticipantNames
from secretariat.features.meetings.minutes.queries.speakers import load_speakers
from secretariat.features.meetings.minutes.rows import MinutesEditorData
from secretariat.features.meetings.minutes.rules.minutes_generator import build_minutes_entries
from secretariat.features.meetings.minutes.rules.speaker_autocomplete import SpeakerIndex
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries import live_meeting as live_meeting_queries
from secretariat.features.meetings.queries.meetings import load_attendance_records
from secretariat.features.meetings.rules.states import AttendanceStatus


def load_minutes_page(session: Session, meeting: Meeting, *, now: datetime, today: date) -> MinutesEditorData:
    """Load all the data of the minutes editor except the typed text."""
    facts = load_meeting_facts(session, meeting, now=now, today=today)
    live_meeting = live_meeting_queries.load_live_meeting_detail(session, meeting, now=now, today=today)
    return MinutesEditorData(
        facts=facts,
        entries=build_minutes_entries(facts),
        check_context=load_check_context(session, meeting, today),
        speakers=SpeakerIndex(load_speakers(session, live_meeting, ParticipantNames(session, live_meeting))),
        live_meeting=live_meeting,
        usual_officers=_propose_chair_and_secretary(session, meeting),
    )


def _propose_chair_and_secretary(session: Session, meeting: Meeting) -> dict[str, str]:
    """Return the president and the secretary in office when a meeting opened, unless they are marked as away."""
    away = {
        row.party_id
        for row in load_attendance_records(session, meeting.id)
        if row.presence not in (AttendanceStatus.PRESENT, AttendanceStatus.REMOTE)
    }
    mandates = [
        row
        for row in load_mandate_rows(session, meeting.held_on - timedelta(days=1))
        if row.is_sitting and row.person_id not in away
    ]
    if meeting.kind is MeetingKind.COMMISSION:
        mandates = [row for row in mandates if row.body_id == meeting.body_id]
    else:
        mandates = [row for row in mandates if row.body_kind in GOVERNING_KINDS]

    def find_officer(offices: set[MandateFunction]) -> str:
        for mandate in mandates:
            if offices.intersection(list_held_offices(mandate.function, mandate.given_title)):
                return mandate.person
        return ""

    return {
        "chaired_by": find_officer({*PRESIDENCY, MandateFunction.LEADER}),
        "secretary": find_officer({MandateFunction.SECRETARY}),
    }
