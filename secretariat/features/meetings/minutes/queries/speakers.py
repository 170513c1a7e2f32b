"""Load a meeting's possible speakers: attendees, observers, officers and the rest of the roll."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace

from sqlalchemy.orm import Session

from secretariat.core.text_normalization import name_key
from secretariat.features.meetings import queries as meeting_queries
from secretariat.features.meetings.live_meeting.rows import LiveMeetingDetail
from secretariat.features.meetings.live_meeting.rules import ParticipationMode
from secretariat.features.meetings.minutes.queries.participant_names import ParticipantNames, build_surname_sort_key
from secretariat.features.meetings.minutes.queries.presence_and_proxy_periods import compute_presence_spans
from secretariat.features.meetings.minutes.rules.speaker_autocomplete import Speaker, SpeakerPresence
from secretariat.features.meetings.rules import AttendanceStatus

_MODES = {AttendanceStatus.PRESENT: ParticipationMode.ROOM, AttendanceStatus.REMOTE: ParticipationMode.REMOTE}


def load_speakers(session: Session, detail: LiveMeetingDetail, names: ParticipantNames) -> tuple[Speaker, ...]:
    """Load each possible speaker of a meeting once, by surname; namesakes keep their first names."""
    stayed: dict[int, list[SpeakerPresence]] = {}
    for mode in ParticipationMode:
        for party_id, times in compute_presence_spans(detail, mode).items():
            stayed.setdefault(party_id, []).extend(
                SpeakerPresence(mode=mode, start=span.start, end=span.end) for span in times
            )
    people: list[tuple[str, str, list[SpeakerPresence]]] = []
    for row in meeting_queries.load_attendance_records(session, detail.meeting.id):
        if row.presence in _MODES and row.party_id is None:
            people.append((row.name, row.organisation or row.title, [SpeakerPresence(mode=_MODES[row.presence])]))
        elif row.presence in _MODES and row.party_id is not None:
            stayed.setdefault(row.party_id, [SpeakerPresence(mode=_MODES[row.presence])])
    people += [(*names.get_attendee(elector.party_id), stayed.get(elector.party_id, [])) for elector in detail.electors]
    people_by_key: dict[str, tuple[str, str, list[SpeakerPresence]]] = {}
    for name, organisation, spans in people:
        people_by_key.setdefault(name_key(name), (name, organisation, []))[2].extend(spans)
    for officers in detail.officers:
        for name in (officers.chaired_by, officers.secretary):
            spans = people_by_key.setdefault(name_key(name), (name, "", []))[2]
            spans += [] if spans else [SpeakerPresence(mode=ParticipationMode.ROOM)]
    all_speakers = [
        Speaker(name=name, short_name=names.format_with_title(name), organisation=organisation, stays=tuple(spans))
        for name, organisation, spans in sorted(
            people_by_key.values(), key=lambda person: build_surname_sort_key(person[0])
        )
        if name
    ]
    name_counts = Counter(speaker.short_name for speaker in all_speakers if speaker.stays)
    return tuple(
        replace(speaker, short_name=names.format_with_title(speaker.name, in_full=True))
        if name_counts[speaker.short_name] > bool(speaker.stays)
        else speaker
        for speaker in all_speakers
    )
