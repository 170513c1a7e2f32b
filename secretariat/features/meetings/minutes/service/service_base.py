"""Provide the base class of the actions on minutes."""

from __future__ import annotations

from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.meetings.minutes.mutations import get_or_create_minutes, place_fact
from secretariat.features.meetings.minutes.queries.minutes import load_meeting_facts
from secretariat.features.meetings.minutes.rules.meeting_facts import MeetingFacts
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries import live_meeting as live_meeting_queries
from secretariat.features.meetings.rows import LiveMeetingDetail
from secretariat.features.meetings.rules.minutes_structure import MinutesPosition
from secretariat.features.meetings.service_base import MeetingsServiceBase


class MinutesServiceBase(MeetingsServiceBase):
    """Provide the helpers that the actions on minutes share."""

    def _load_facts(self, unit: ReadUnit, meeting_id: int) -> MeetingFacts:
        meeting = unit.get(Meeting, meeting_id)
        return load_meeting_facts(unit.session, meeting, now=self._store.clock.now(), today=self._today(unit))

    def _load_live_detail(self, unit: WriteUnit, meeting: Meeting) -> LiveMeetingDetail:
        return live_meeting_queries.load_live_meeting_detail(
            unit.session, meeting, now=unit.now, today=self._today(unit)
        )

    def _touch_minutes(
        self, unit: WriteUnit, meeting: Meeting, key: str = "", spot: MinutesPosition | None = None
    ) -> None:
        """Mark a correction as a change of the minutes, and place a new fact at ``spot``. Call it last."""
        minutes = get_or_create_minutes(unit, meeting)
        if spot is not None:
            place_fact(unit, meeting, key, spot, self._today(unit))
        unit.touch(minutes)
