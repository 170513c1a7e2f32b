"""Build and add sample events."""

from __future__ import annotations

from datetime import date, datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from secretariat.application import Application
from secretariat.features.events.commands.events import BulkEvent, CreateEvent
from secretariat.features.events.rules.events import EventKind

NOW = datetime(2027, 6, 1, 8, 40, tzinfo=ZoneInfo("Europe/Paris"))


def build_event(
    on: date, title: str, kind: EventKind = EventKind.OTHER, at: time = time(8, 30), hours: float = 1.5, **more: Any
) -> CreateEvent:
    end = datetime.combine(on, at) + timedelta(hours=hours)
    fields = {"place": "Salle Lavande", "city": "Clairvent", "capacity": 60, **more}
    return CreateEvent(title=title, kind=kind, starts_on=on, starts=at, ends_on=end.date(), ends=end.time(), **fields)


def add_events(app: Application, *events: CreateEvent) -> list[int]:
    return app.events.add_events_in_bulk([BulkEvent(details=event) for event in events])
