"""Add board meetings for the tests of decisions."""

from __future__ import annotations

from datetime import date, time

from secretariat.application import Application
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import SaveMeeting


def board(app: Application, held_on: date) -> int:
    """Add a board meeting at 15:00, and return its id."""
    return app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.BOARD, held_on=held_on, starts=time(15)))
