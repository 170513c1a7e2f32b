"""Reject changes to a meeting whose minutes are signed or sealed."""

from __future__ import annotations

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.rules import LOCKED_MINUTES, MinutesState


class MinutesLockedError(UserError):
    """The minutes are signed and can be corrected only by an erratum."""


class MeetingSealedError(MinutesLockedError):
    """The minutes are sealed, so the meeting can no longer change."""


def check_minutes_not_signed(meeting: Meeting) -> None:
    """Raise ``MinutesLockedError`` if the minutes of a meeting are signed, approved or sealed."""
    check_minutes_not_sealed(meeting)
    if meeting.minutes_state in LOCKED_MINUTES:
        raise MinutesLockedError(
            N_("The minutes of “{title}” are signed: correct them by an erratum."),
            title=meeting.title,
        )


def check_minutes_not_sealed(meeting: Meeting) -> None:
    """Raise ``MeetingSealedError`` if the minutes of a meeting are in the minute book."""
    if meeting.minutes_state is MinutesState.SEALED:
        raise MeetingSealedError(
            N_(
                "The minutes of “{title}” are sealed: nothing of that meeting changes any more. Add an erratum instead."
            ),
            title=meeting.title,
        )
