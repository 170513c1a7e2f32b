"""Provide dates and a member's latest due, for the tests of who pays."""

from __future__ import annotations

from datetime import date, datetime
from zoneinfo import ZoneInfo

from secretariat.application import Application
from secretariat.features.dues.rows.dues import DueRow

TODAY = date(2027, 6, 1)
KEPT_UNTIL = date(2027, 6, 30)
JULY = datetime(2027, 7, 5, 9, tzinfo=ZoneInfo("Europe/Paris"))


def due_of(app: Application, party_id: int) -> DueRow:
    return app.dues.member_dues(party_id)[0]
