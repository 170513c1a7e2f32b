"""Let the events of a class follow it when it is merged or replaced."""

from datetime import date
from zoneinfo import ZoneInfo

from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.events.models import Event


def follow_activity(unit: WriteUnit, former_id: int, activity_id: int, first_on: date) -> None:
    """Give another activity to the events, from a day on, that were meant for one."""
    for event in load_records_by(unit.session, Event.activity_id, former_id):
        if event.starts_at.astimezone(ZoneInfo(event.time_zone)).date() >= first_on:
            event.activity_id = activity_id
