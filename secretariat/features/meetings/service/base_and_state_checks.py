"""Provide the base class and state checks shared by the parts of the meetings service."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import datetime

from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.store import Store
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.meetings import queries
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.queries import electoral_roll
from secretariat.features.meetings.rows import AnnouncedElection, MeetingDetail, RollDetail
from secretariat.features.meetings.rules import ENDED_MEETING_STATES
from secretariat.features.meetings.service.minutes_lock import check_minutes_not_signed


class MeetingEndedError(UserError):
    """The meeting was held or cancelled, so its preparation can no longer change."""


class MeetingsServiceBase(BaseService):
    """Hold the store and the callbacks into higher-level packages, which this one cannot import.

    Args:
        proxies: Loads ``{giver id: holder id}`` for a meeting.
        begin_agenda: Creates the default agenda of a new meeting.
        drop_votes: Deletes the votes prepared for one item, or for all.
        mark: Returns the citation of the latest minute book fingerprint.
        elections: Loads the elections of a meeting.
        sitting_attendees: Loads the ids of the attendees of a closed meeting.
    """

    def __init__(
        self,
        store: Store,
        *,
        proxies: Callable[[Session, int], Mapping[int, int]] = lambda _session, _meeting: {},
        begin_agenda: Callable[[WriteUnit, Meeting], None] = lambda _unit, _meeting: None,
        drop_votes: Callable[[WriteUnit, int, int | None], None] = lambda _unit, _meeting, _item: None,
        mark: Callable[[Session], str] = lambda _session: "",
        elections: Callable[[Session, int], tuple[AnnouncedElection, ...]] = lambda _session, _meeting: (),
        load_attendees: Callable[[Session, Meeting, datetime], set[int]] = lambda _session, _meeting, _now: set(),
    ) -> None:
        super().__init__(store)
        self._proxies, self._mark, self._elections = proxies, mark, elections
        self._begin_agenda, self._drop_votes = begin_agenda, drop_votes
        self._load_attendees = load_attendees

    def _load_detail(self, unit: ReadUnit, meeting_id: int) -> MeetingDetail:
        return queries.load_meeting_detail(unit.session, unit.get(Meeting, meeting_id), self._today(unit))

    def _load_roll(self, unit: ReadUnit, meeting: Meeting) -> RollDetail:
        statutes = queries.load_meeting_statutes(unit.session, meeting)
        return electoral_roll.load_roll_detail(unit.session, meeting, statutes, self._today(unit))


def check_meeting_editable(meeting: Meeting) -> None:
    """Raise ``MeetingEndedError`` if a meeting is over, ``MinutesLockedError`` if its minutes are signed."""
    check_meeting_not_ended(meeting)
    check_minutes_not_signed(meeting)


def check_meeting_not_ended(meeting: Meeting) -> None:
    """Raise ``MeetingEndedError`` if a meeting was held or cancelled."""
    if meeting.state in ENDED_MEETING_STATES:
        raise MeetingEndedError(
            N_("“{title}” is over: its preparation no longer changes. Write what happened in the minutes."),
            title=meeting.title,
        )
