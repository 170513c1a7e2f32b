"""Define the data that the minutes editor shows beside the text."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, fields

from secretariat.features.meetings.minutes.commands import TITLE_OR_PLACE, CorrectOpening
from secretariat.features.meetings.minutes.rules.completeness_checks import MinutesCheckContext
from secretariat.features.meetings.minutes.rules.fact_placeholders import MinutesEntry
from secretariat.features.meetings.minutes.rules.meeting_facts import MeetingFacts
from secretariat.features.meetings.minutes.rules.speaker_autocomplete import SpeakerIndex
from secretariat.features.meetings.rows import LiveMeetingDetail, MeetingDetail
from secretariat.features.meetings.rules.states import HELD_MEETING_STATES, MeetingState


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesEditorData:
    """Hold a meeting's facts, their generated entries, the possible speakers and the live meeting detail."""

    facts: MeetingFacts
    entries: tuple[MinutesEntry, ...]
    check_context: MinutesCheckContext
    speakers: SpeakerIndex
    live_meeting: LiveMeetingDetail
    usual_officers: Mapping[str, str] = field(default_factory=dict)  # chair and secretary, from the mandates


TITLE_AND_PLACE_FIELDS = tuple(entry.name for entry in fields(CorrectOpening) if entry.metadata == TITLE_OR_PLACE)


def get_opening_values(facts: MeetingFacts, detail: LiveMeetingDetail) -> dict[str, object]:
    """Return a meeting's officers, title, place and times by field name, to prefill the correction form."""
    officers = detail.officers[0]
    return {
        "chaired_by": officers.chaired_by or (facts.chair.text if facts.chair else ""),
        "secretary": officers.secretary or (facts.secretary.text if facts.secretary else ""),
        "tellers": detail.tellers,
        "held_on": facts.held_on,
        **{name: getattr(detail.meeting, name) for name in TITLE_AND_PLACE_FIELDS},
        "opened_at": facts.opened_at or detail.meeting.starts,
        "closed_at": facts.closed_at or detail.meeting.ends,
    }


def can_correct_date(meeting: MeetingDetail) -> bool:
    """Return whether the minutes may change the date. Changing an announced date beforehand is a postponement."""
    if meeting.state in HELD_MEETING_STATES:
        return True
    return meeting.state is not MeetingState.OPEN and not meeting.issued_count
