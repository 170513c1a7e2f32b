"""Load the people who may have spoken at a meeting, with the periods of their presence."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from typing import NamedTuple

from sqlalchemy.orm import Session

from secretariat.core.text_normalization import name_key
from secretariat.features.meetings.minutes.queries.participant_names import ParticipantNames
from secretariat.features.meetings.minutes.queries.presence_periods import compute_presence_spans
from secretariat.features.meetings.minutes.rules.speaker_autocomplete import Speaker, SpeakerPresence
from secretariat.features.meetings.queries.meetings import load_attendance_records
from secretariat.features.meetings.rows import LiveMeetingDetail
from secretariat.features.meetings.rules.presence import ParticipationMode
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.members.rules.name_parsing import build_name_sort_key

_MODES = {AttendanceStatus.PRESENT: ParticipationMode.ROOM, AttendanceStatus.REMOTE: ParticipationMode.REMOTE}


class _Person(NamedTuple):
    name: str
    organisation: str
    stays: list[SpeakerPresence]


def load_speakers(session: Session, detail: LiveMeetingDetail, names: ParticipantNames) -> tuple[Speaker, ...]:
    """Load each possible speaker of a meeting once, by surname; namesakes keep their first names."""
    people: dict[str, _Person] = {}
    for name, organisation, stays in _load_people(session, detail, names):
        person = people.setdefault(name_key(name), _Person(name, organisation, []))
        person.stays.extend(stays)

    # A chair or a secretary whose presence is not recorded is taken to be in the room.
    for officers in detail.officers:
        for name in (officers.chaired_by, officers.secretary):
            person = people.setdefault(name_key(name), _Person(name, "", []))
            if not person.stays:
                person.stays.append(SpeakerPresence(mode=ParticipationMode.ROOM))

    speakers = [
        Speaker(name=name, short_name=names.format_with_title(name), organisation=organisation, stays=tuple(stays))
        for name, organisation, stays in sorted(people.values(), key=lambda person: build_name_sort_key(person.name))
        if name
    ]

    present_by_short_name = Counter(speaker.short_name for speaker in speakers if speaker.stays)
    for index, speaker in enumerate(speakers):
        namesake_count = present_by_short_name[speaker.short_name] - (1 if speaker.stays else 0)
        if namesake_count > 0:
            speakers[index] = replace(speaker, short_name=names.format_with_title(speaker.name, in_full=True))
    return tuple(speakers)


def _load_people(session: Session, detail: LiveMeetingDetail, names: ParticipantNames) -> list[_Person]:
    """Load the attendees who have no record, then everybody on the roll, with the periods of their presence."""
    stays_by_party: dict[int, list[SpeakerPresence]] = {}
    for mode in ParticipationMode:
        for party_id, spans in compute_presence_spans(detail, mode).items():
            stays = [SpeakerPresence(mode=mode, start=span.start, end=span.end) for span in spans]
            stays_by_party.setdefault(party_id, []).extend(stays)

    people = []
    for row in load_attendance_records(session, detail.meeting.id):
        if row.presence not in _MODES:
            continue
        stays = [SpeakerPresence(mode=_MODES[row.presence])]
        if row.party_id is None:
            people.append(_Person(row.name, row.organisation or row.title, stays))
        else:
            stays_by_party.setdefault(row.party_id, stays)

    for elector in detail.electors:
        name, organisation = names.get_attendee(elector.party_id)
        people.append(_Person(name, organisation, stays_by_party.get(elector.party_id, [])))
    return people
