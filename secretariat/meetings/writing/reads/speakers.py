"""Who may have spoken in a sitting: those who came, with their hours, observers, officers, and the rest of the roll."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace

from sqlalchemy.orm import Session

from secretariat.base.text import bare
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.rules import Presence
from secretariat.meetings.sitting.rows import SittingSheet
from secretariat.meetings.sitting.rules import Mode
from secretariat.meetings.writing.reads.naming import Names, family_key
from secretariat.meetings.writing.reads.spans import stays
from secretariat.meetings.writing.rules.speakers import Speaker, Stay

_MODES = {Presence.PRESENT: Mode.ROOM, Presence.REMOTE: Mode.REMOTE}


def speakers(session: Session, sheet: SittingSheet, names: Names) -> tuple[Speaker, ...]:
    """Each person once, by family name; two who would be called alike keep their first names."""
    stayed: dict[int, list[Stay]] = {}
    for mode in Mode:
        for party_id, times in stays(sheet, mode).items():
            stayed.setdefault(party_id, []).extend(Stay(mode=mode, start=each.start, end=each.end) for each in times)
    people: list[tuple[str, str, list[Stay]]] = []
    for row in meeting_reads.attendance_records(session, sheet.meeting.id):
        if row.presence in _MODES and row.party_id is None:
            people.append((row.name, row.organisation or row.title, [Stay(mode=_MODES[row.presence])]))
        elif row.presence in _MODES and row.party_id is not None:
            stayed.setdefault(row.party_id, [Stay(mode=_MODES[row.presence])])
    people += [(*names.person(each.party_id), stayed.get(each.party_id, [])) for each in sheet.electors]
    found: dict[str, tuple[str, str, list[Stay]]] = {}
    for name, organisation, spans in people:
        found.setdefault(bare(name), (name, organisation, []))[2].extend(spans)
    for officers in sheet.officers:
        for name in (officers.chaired_by, officers.secretary):
            spans = found.setdefault(bare(name), (name, "", []))[2]
            spans += [] if spans else [Stay(mode=Mode.ROOM)]
    made = [
        Speaker(name=name, calls=names.called(name), organisation=organisation, stays=tuple(spans))
        for name, organisation, spans in sorted(found.values(), key=lambda each: family_key(each[0]))
        if name
    ]
    alike = Counter(each.calls for each in made if each.stays)
    return tuple(
        replace(each, calls=names.called(each.name, in_full=True)) if alike[each.calls] > bool(each.stays) else each
        for each in made
    )
