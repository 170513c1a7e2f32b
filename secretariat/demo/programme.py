"""The fictional calendar: series that come back on the same day of the month, and one assembly a year."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from datetime import date, time, timedelta
from typing import NamedTuple

from secretariat.demo import words
from secretariat.demo.figures import Profile
from secretariat.events.rules import EventKind
from secretariat.seasons.rules import WEEK, Rank

_OPENS, _CLOSES = (1, 5), (12, 21)


class Series(NamedTuple):
    """What comes back so many ``times`` in the fullest year; on line where it has no ``room``."""

    kind: EventKind
    pattern: str
    times: int
    rank: Rank
    starts: time
    minutes: int
    capacity: int | None
    room: str

    def title(self, day: date) -> str:
        """No theme comes twice in a year."""
        themes = words.CLUB_THEMES if self.kind is EventKind.CLUB else words.THEMES
        return self.pattern.format(theme=themes[(5 * day.year + day.month + 3 * SERIES.index(self)) % len(themes)])


SERIES = (
    Series(EventKind.BREAKFAST, "Petit déjeuner {theme}", 11, Rank(2, 3), time(8, 30), 90, 60, "Salle Lavande"),
    Series(EventKind.WORKSHOP, "Atelier {theme}", 11, Rank(3, 2), time(14), 180, 20, "Salle des Ateliers"),
    Series(EventKind.CLUB, "Club Cybersécurité : {theme}", 11, Rank(1, 1), time(14), 120, 40, "Salle Tilleul"),
    Series(EventKind.TRAINING, "Formation {theme}, niveau 1", 11, Rank(2, 0), time(9), 420, 12, "Salle Tilleul"),
    Series(EventKind.AFTERWORK, "Afterwork {theme}", 11, Rank(3, 1), time(18), 150, 80, "Le Préau"),
    Series(EventKind.AFTERWORK, "Afterwork {theme}", 11, Rank(1, 2), time(18), 150, 80, "La Fabrique"),
    Series(EventKind.CONFERENCE, "Conférence {theme}", 6, Rank(4, 1), time(18, 30), 120, 150, "Amphi Cassin"),
    Series(EventKind.COMMISSION, "Label : audition des porteurs", 10, Rank(3, 0), time(16), 120, 15, "Siège"),
    Series(EventKind.WEBINAR, "Webinaire {theme}", 10, Rank(2, 1), time(11), 60, 200, ""),
    Series(EventKind.WEBINAR, "Webinaire {theme}", 6, Rank(4, 4), time(11), 60, 200, ""),
    Series(EventKind.VISIT, "Visite d’entreprise : {theme}", 10, Rank(4, 3), time(14), 150, 25, "Chez un adhérent"),
    Series(EventKind.FAIR, "Salon du numérique : {theme}", 2, Rank(1, 3), time(9), 540, None, "Parc des expositions"),
)


def programme(profile: Profile, year: int, count: int) -> list[tuple[date, Series]]:
    """``count`` events in order, each series with its share of them, spread over the year."""
    turns = sorted(((turn + 0.5) / each.times, at) for at, each in enumerate(SERIES) for turn in range(each.times))
    found: list[tuple[date, Series]] = []
    for at, times in Counter(at for _turn, at in turns[:count]).items():
        days = list(days_of(profile, SERIES[at].rank, year))
        found += ((days[(turn * len(days) // times + at + 3) % len(days)], SERIES[at]) for turn in range(times))
    return sorted(found, key=lambda each: (each[0], each[1].starts))


def days_of(profile: Profile, rank: Rank, year: int) -> Iterator[date]:
    """Its day in each month but that of the summer holidays; in another week where nobody works on it."""
    for month in range(1, 13):
        usual = rank.in_month(date(year, month, 1))
        if month != profile.summer_month and not is_over(usual):
            near = (usual + weeks * WEEK for weeks in (0, 1, -1, 2, 3))
            yield next(
                day for day in near if day.month == month and (month, day.day) >= _OPENS and profile.works_on(day)
            )


def is_over(day: date) -> bool:
    """Whether the office is closed for the end of the year, its programme done."""
    return (day.month, day.day) > _CLOSES


def thursday(day: date) -> date:
    """That Thursday or the next one."""
    return day + timedelta(days=(3 - day.weekday()) % 7)


def coming_assembly(today: date) -> date:
    """It is always time to convene it."""
    return thursday(today + timedelta(days=17))


def year_heard(today: date) -> int:
    """The year whose report the coming assembly hears: the last assembly was held in it."""
    return coming_assembly(today).year - 1


def past_assembly(profile: Profile, today: date, year: int) -> date:
    """In June; later where the coming one is, so that hardly more than a year lies between two."""
    day = thursday(date(year, max(6, coming_assembly(today).month), 12))
    return day if profile.works_on(day) else day - WEEK
