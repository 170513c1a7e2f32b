"""The season 2026 – 2027 of a busy association: 98 events and meetings, and an assembly."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from secretariat.application import Application
from secretariat.association.rules import MeetingKind
from secretariat.events.commands import BulkEvent, CreateEvent
from secretariat.events.rules import EventKind
from secretariat.meetings.commands import SaveMeeting
from secretariat.seasons.rules import Rank, Season

NOW = datetime(2027, 6, 1, 8, 40, tzinfo=ZoneInfo("Europe/Paris"))
MONTHS = Season(date(2026, 9, 1)).months[:10]
THEMES = ("Cyber", "Export", "Données", "Qualité", "Emploi", "Design", "Achats", "Santé", "RGPD", "Énergie")
MONDAY, TUESDAY, WEDNESDAY, THURSDAY, FRIDAY = range(5)


def details(
    on: date, title: str, kind: EventKind = EventKind.OTHER, at: time = time(8, 30), hours: float = 1.5, **more: Any
) -> CreateEvent:
    end = datetime.combine(on, at) + timedelta(hours=hours)
    given = {"place": "Salle Lavande", "city": "Clairvent", "capacity": 60, **more}
    return CreateEvent(title=title, kind=kind, starts_on=on, starts=at, ends_on=end.date(), ends=end.time(), **given)


def breakfasts() -> list[CreateEvent]:
    """Ten, on the second Thursday; that of May is « Petit déjeuner RGPD »."""
    return [
        details(Rank(2, THURSDAY).in_month(month), f"Petit déjeuner {theme}", EventKind.BREAKFAST)
        for month, theme in zip(MONTHS, THEMES, strict=True)
    ]


def _others() -> Iterator[CreateEvent]:
    tilleul: dict[str, Any] = {"place": "Salle Tilleul", "capacity": 80}
    for at, (month, theme) in enumerate(zip(MONTHS, THEMES, strict=True)):
        yield details(Rank(3, TUESDAY).in_month(month), f"Afterwork {theme}", EventKind.AFTERWORK, time(18), **tilleul)
        yield details(Rank(4, FRIDAY).in_month(month), "Club RH", EventKind.CLUB, time(14))
        yield details(Rank(2 if at == 4 else 1, FRIDAY).in_month(month), "Club Cyber", EventKind.CLUB)
        yield details(Rank(4, THURSDAY).in_month(month), "Commission Label", EventKind.COMMISSION, time(10))
        if at % 2:
            yield details(Rank(1, WEDNESDAY).in_month(month), "Club Export", EventKind.CLUB, time(14))
            yield details(month.replace(day=20), f"Visite {theme}", EventKind.VISIT, time(14), place=f"Usine {theme}")
    for at in range(14):
        day = Rank(1 + at % 3, at % 4).in_month(MONTHS[at % 10])
        yield details(day, f"Webinaire {THEMES[at % 10]}{at}", EventKind.WEBINAR, time(13), 1, place="")
    for at in range(11):
        day = Rank(2 + at % 2, at % 3).in_month(MONTHS[at % 10])
        yield details(day, f"Formation {THEMES[at % 10]}", EventKind.TRAINING, time(9), 7, place="Siège", capacity=12)
    yield details(date(2026, 10, 13), "Salon régional 2026", EventKind.FAIR, time(9), 9, place="Parc", capacity=None)


def add(app: Application, *events: CreateEvent) -> list[int]:
    return app.events.add_events_in_bulk([BulkEvent(details=each) for each in events])


def fill_season(app: Application) -> int:
    """Record it; the id of « Petit déjeuner RGPD »."""
    ids = add(app, *breakfasts(), *_others())
    held = [
        *((MeetingKind.BOARD, Rank(1, TUESDAY).in_month(month)) for month in MONTHS),
        *((MeetingKind.BUREAU, day) for day in (date(2026, 11, 23), date(2027, 3, 22))),
        (MeetingKind.ORDINARY, date(2027, 6, 17)),
    ]
    for kind, day in held:
        app.meetings.save_meeting(SaveMeeting(kind=kind, held_on=day, starts=time(18, 30), room="Siège"))
    return ids[8]
