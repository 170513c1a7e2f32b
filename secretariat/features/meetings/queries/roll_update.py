"""Compare a frozen roll with what the records now say of its reference date."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from sqlalchemy.orm import Session

from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries.electoral_roll import can_replace_roll, draw_up_roll, load_frozen_entries
from secretariat.features.meetings.queries.meetings import (
    load_attendance_records,
    load_meeting_statutes,
    load_roll_record,
)
from secretariat.features.meetings.rows import RollDetail
from secretariat.features.meetings.rules.electoral_roll import RollDifference, compare_rolls
from secretariat.features.meetings.rules.quorum import compute_quorum_figures
from secretariat.features.members.queries.merges import load_merge_survivors


def load_updated_roll(session: Session, meeting: Meeting, today: date, *, keeps_admissions: bool = True) -> RollDetail:
    """Draw up a meeting's roll again, without storing it. By default, votes given by hand are kept."""
    statutes = load_meeting_statutes(session, meeting)
    reference_on, current = draw_up_roll(session, meeting, statutes, today)

    # Members merged since the meeting keep the id that they have on its attendance list.
    listed_ids = {row.party_id for row in load_attendance_records(session, meeting.id)}
    survivors = load_merge_survivors(session)
    former_ids = {
        kept_id: absorbed_id
        for absorbed_id, kept_id in survivors.items()
        if absorbed_id in listed_ids and kept_id not in listed_ids
    }

    frozen = load_roll_record(session, meeting.id)
    frozen_entries = () if frozen is None else load_frozen_entries(session, frozen.id)
    admitted = {entry.party_id: entry for entry in frozen_entries if entry.is_admitted and keeps_admissions}

    entries = []
    for drawn in current:
        entry = replace(drawn, party_id=former_ids.get(drawn.party_id, drawn.party_id))
        if entry.party_id in admitted and not entry.may_vote:
            entry = entry.admit(is_only_allowed=admitted[entry.party_id].is_only_allowed)
        entries.append(entry)

    # Two members who were both listed stay two, although only one record is left.
    merged_ids = (survivors.keys() & listed_ids) - {entry.party_id for entry in entries}
    entries += [entry for entry in frozen_entries if entry.party_id in merged_ids]

    return RollDetail(
        meeting_id=meeting.id,
        reference_on=reference_on,
        frozen_at=None,
        entries=tuple(entries),
        quorum=compute_quorum_figures(entries, statutes),
    )


def load_roll_differences(session: Session, meeting: Meeting, today: date) -> tuple[RollDifference, ...]:
    """List what updating a meeting's frozen roll would change; empty if it cannot be updated."""
    frozen = load_roll_record(session, meeting.id)
    if frozen is None or meeting.held_on > today or not can_replace_roll(session, meeting):
        return ()
    return compare_rolls(load_frozen_entries(session, frozen.id), load_updated_roll(session, meeting, today).entries)
