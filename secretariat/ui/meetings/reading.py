"""What the page of meetings reads."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from secretariat.application import Application
from secretariat.meetings.preparing.rows import AgendaOffer, MeetingPlan
from secretariat.meetings.rows import MeetingRow, MeetingSheet, RollSheet
from secretariat.meetings.rules import Presence


@dataclass(frozen=True, slots=True, kw_only=True)
class Shown:
    """All that the page shows of one meeting."""

    sheet: MeetingSheet
    roll: RollSheet
    plan: MeetingPlan
    offers: tuple[AgendaOffer, ...]


def read_meetings(app: Application) -> tuple[tuple[MeetingRow, ...], date, Any]:
    """The list, the day, and what a search also looks in."""
    return app.meetings.meetings(), app.clock.today(str(app.zone)), app.writing.written()


def read_meeting(app: Application, meeting_id: int) -> Shown:
    """One meeting; of one that sat, who was there at its opening."""
    sheet, roll = app.meetings.sheet_and_roll(meeting_id)
    if any(sheet.presences.values()) and (sitting := app.sitting.sheet(meeting_id)).opened_at is not None:
        # The attendance list adds those who came after others had left.
        quorum = sitting.moment(sitting.opened_at).quorum
        there = {
            Presence.PRESENT: quorum.room,
            Presence.REMOTE: quorum.remote,
            Presence.REPRESENTED: quorum.represented,
        }
        sheet = replace(sheet, presences={**sheet.presences, **there})
    return Shown(sheet=sheet, roll=roll, plan=app.preparing.plan(meeting_id), offers=app.preparing.offers(meeting_id))
