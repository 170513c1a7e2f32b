"""Provide the base class and state checks shared by the services of meetings."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.remembered_reads import remember_reads
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries import electoral_roll
from secretariat.features.meetings.queries.meeting_detail import load_meeting_detail
from secretariat.features.meetings.queries.meetings import load_meeting_statutes
from secretariat.features.meetings.rows import MeetingDetail, RollDetail
from secretariat.features.meetings.rules.states import ENDED_MEETING_STATES, MinutesState


class MinutesLockedError(UserError):
    """The minutes are finished, and change only through a correction."""


def check_minutes_not_signed(meeting: Meeting) -> None:
    """Raise ``MinutesLockedError`` if the minutes of a meeting are finished."""
    if meeting.minutes_state is MinutesState.SEALED:
        raise MinutesLockedError(
            N_("The minutes of “{title}” are finished. To change them, choose “Correct”."),
            title=meeting.title,
        )


class MeetingEndedError(UserError):
    """The meeting was held or cancelled, so its preparation can no longer change."""


class MeetingsServiceBase(BaseService):
    """Provide the loading helpers that the services of meetings share."""

    def _load_detail(self, unit: ReadUnit, meeting_id: int) -> MeetingDetail:
        return load_meeting_detail(unit.session, unit.get(Meeting, meeting_id), self._today(unit))

    def _load_roll(self, unit: ReadUnit, meeting: Meeting) -> RollDetail:
        statutes = load_meeting_statutes(unit.session, meeting)
        return electoral_roll.load_roll_detail(unit.session, meeting, statutes, self._today(unit))


def lock_meeting(unit: WriteUnit, meeting_id: int) -> Meeting:
    """Load a meeting and lock its row until commit, so that workstations act one after the other."""
    unit.session.execute(select(Meeting.id).where(Meeting.id == meeting_id).with_for_update())
    remember_reads(unit.session)
    return unit.get(Meeting, meeting_id)


def check_meeting_editable(meeting: Meeting) -> None:
    """Raise ``MeetingEndedError`` if a meeting is over, ``MinutesLockedError`` if its minutes are signed."""
    check_meeting_not_ended(meeting)
    check_minutes_not_signed(meeting)


def check_meeting_not_ended(meeting: Meeting) -> None:
    """Raise ``MeetingEndedError`` if a meeting was held or cancelled."""
    if meeting.state in ENDED_MEETING_STATES:
        raise MeetingEndedError(
            N_("“{title}” is over and can no longer be changed. Record the changes in the minutes."),
            title=meeting.title,
        )


class AgendaFixedError(UserError):
    """A second meeting must keep the first one's agenda in order to decide without a quorum (AG-11)."""


def check_agenda_not_fixed(meeting: Meeting) -> None:
    """Raise ``AgendaFixedError`` for a second meeting, which must keep the agenda of the first."""
    if meeting.first_meeting_id is not None:
        raise AgendaFixedError(
            N_("“{title}” uses the agenda of the first meeting, which cannot be changed."), title=meeting.title
        )
