"""Freeze the rolls of the minutes that version 1.0.0 finished without one (decision 050)."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.db.store import Store
from secretariat.features.association.queries import load_today
from secretariat.features.meetings.models.meetings import Attendance, Meeting, MeetingMinutes, Roll
from secretariat.features.meetings.rules.states import LOCKED_MINUTES


def freeze_missing_rolls(store: Store) -> None:
    """Give a roll to the finished formal minutes that have an attendance list but no roll."""
    if store.is_read_only:
        return

    query = select(Meeting).where(
        Meeting.minutes_state.in_(LOCKED_MINUTES),
        Meeting.id.not_in(select(Roll.meeting_id)),
        Meeting.id.not_in(select(MeetingMinutes.meeting_id).where(MeetingMinutes.is_short)),
        select(Attendance.id).where(Attendance.meeting_id == Meeting.id).exists(),
    )
    with store.read() as reading:
        if reading.session.scalar(query.limit(1)) is None:
            return

    # Imported here so that an ordinary start does not load the services of meetings.
    from secretariat.features.meetings.service.frozen_roll import restore_roll

    with store.write_upkeep("") as unit:
        unit.is_undoable = False
        unit.workstation = ""  # This is nobody's action, so undo passes over it.
        for meeting in unit.session.scalars(query).all():
            restore_roll(unit, meeting, load_today(unit))
