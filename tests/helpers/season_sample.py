"""Provide the 2026 – 2027 season of a busy association: 98 events and meetings, and an assembly."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from secretariat.application import Application
from secretariat.features.association.rules import MeetingKind
from secretariat.features.events.commands import BulkEvent, CreateEvent
from secretariat.features.events.rules import EventKind
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.recurrence.rules import NthWeekday, Season

NOW = datetime(2027, 6, 1, 8, 40, tzinfo=ZoneInfo("Europe/Paris"))
MONTHS = Season(date(2026, 9, 1)).months[:10]
THEMES = ("Cyber", "Export", "Données", "Qualité", "Emploi", "Design", "Achats", "Santé", "RGPD", "Énergie")
MONDAY, TUESDAY, WEDNESDAY, THURSDAY, FRIDAY = range(5)


def build_event(
    on: date, title: str, kind: EventKind = EventKind.OTHER, at: time = time(8, 30), hours: float = 1.5, **more: Any
) -> CreateEvent:
    end = datetime.combine(on, at) + timedelta(hours=hours)
    fields = {"place": "Salle Lavande", "city": "Clairvent", "capacity": 60, **more}
    return CreateEvent(title=title, kind=kind, starts_on=on, starts=at, ends_on=end.date(), ends=end.time(), **fields)


def breakfasts() -> list[CreateEvent]:
    """Return ten monthly breakfasts on the second Thursday; May's is « Petit déjeuner RGPD »."""
    return [
        build_event(NthWeekday(2, THURSDAY).in_month(month), f"Petit déjeuner {theme}", EventKind.BREAKFAST)
        for month, theme in zip(MONTHS, THEMES, strict=True)
    ]


def _iter_other_events() -> Iterator[CreateEvent]:
    tilleul: dict[str, Any] = {"place": "Salle Tilleul", "capacity": 80}
    for index, (month, theme) in enumerate(zip(MONTHS, THEMES, strict=True)):
        yield build_event(
            NthWeekday(3, TUESDAY).in_month(month), f"Afterwork {theme}", EventKind.AFTERWORK, time(18), **tilleul
        )
        yield build_event(NthWeekday(4, FRIDAY).in_month(month), "Club RH", EventKind.CLUB, time(14))
        yield build_event(NthWeekday(2 if index == 4 else 1, FRIDAY).in_month(month), "Club Cyber", EventKind.CLUB)
        yield build_event(NthWeekday(4, THURSDAY).in_month(month), "Commission Label", EventKind.COMMISSION, time(10))
        if index % 2:
            yield build_event(NthWeekday(1, WEDNESDAY).in_month(month), "Club Export", EventKind.CLUB, time(14))
            yield build_event(
                month.replace(day=20), f"Visite {theme}", EventKind.VISIT, time(14), place=f"Usine {theme}"
            )
    for index in range(14):
        day = NthWeekday(1 + index % 3, index % 4).in_month(MONTHS[index % 10])
        yield build_event(day, f"Webinaire {THEMES[index % 10]}{index}", EventKind.WEBINAR, time(13), 1, place="")
    for index in range(11):
        day = NthWeekday(2 + index % 2, index % 3).in_month(MONTHS[index % 10])
        yield build_event(
            day, f"Formation {THEMES[index % 10]}", EventKind.TRAINING, time(9), 7, place="Siège", capacity=12
        )
    yield build_event(
        date(2026, 10, 13), "Salon régional 2026", EventKind.FAIR, time(9), 9, place="Parc", capacity=None
    )


def add_events(app: Application, *events: CreateEvent) -> list[int]:
    return app.events.add_events_in_bulk([BulkEvent(details=event) for event in events])


def fill_season(app: Application) -> int:
    """Record the whole season and return the id of « Petit déjeuner RGPD »."""
    ids = add_events(app, *breakfasts(), *_iter_other_events())
    held = [
        *((MeetingKind.BOARD, NthWeekday(1, TUESDAY).in_month(month)) for month in MONTHS),
        *((MeetingKind.BUREAU, day) for day in (date(2026, 11, 23), date(2027, 3, 22))),
        (MeetingKind.ORDINARY, date(2027, 6, 17)),
    ]
    for kind, day in held:
        app.meetings.save_meeting(SaveMeeting(kind=kind, held_on=day, starts=time(18, 30), room="Siège"))
    return ids[8]
