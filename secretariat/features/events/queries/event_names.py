"""Name the events for the accounts."""

from datetime import date
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.locale_formatting import format_short_date, join_details
from secretariat.features.events.models import Event


def load_event_names(session: Session, near: date = date.min) -> dict[int, str]:
    """Load by id the title and date of every event, nearest to a day first; by default the earliest first."""
    days = {}
    names = {}
    for event in session.execute(select(Event.id, Event.title, Event.starts_at, Event.time_zone).order_by(Event.id)):
        days[event.id] = event.starts_at.astimezone(ZoneInfo(event.time_zone)).date()
        names[event.id] = join_details(event.title, format_short_date(days[event.id]))
    return {event_id: names[event_id] for event_id in sorted(days, key=lambda event_id: abs(days[event_id] - near))}
