"""Compute the demo calendar: monthly event series and one assembly a year."""

from __future__ import annotations

import calendar
from collections import Counter
from collections.abc import Iterator
from datetime import date, time, timedelta
from typing import NamedTuple

from secretariat.demo import sample_names
from secretariat.demo.association_profiles import DemoProfile
from secretariat.features.events.rules.events import EventKind
from secretariat.features.events.rules.repetition import WEEK, NthWeekday

# The first and last (month, day) of the year on which events are held.
_OPENS = (1, 5)
_CLOSES = (12, 21)


class DemoEventSeries(NamedTuple):
    """Describe a recurring event held up to ``times`` a year; it is online if ``room`` is empty."""

    kind: EventKind
    pattern: str
    times: int
    rank: NthWeekday
    starts: time
    minutes: int
    capacity: int | None
    room: str

    def format_title(self, day: date) -> str:
        """Return the event's title for a date. No theme repeats within a year."""
        themes = sample_names.CLUB_THEMES if self.kind is EventKind.CLUB else sample_names.THEMES
        # The multipliers only vary the themes from year to year and from series to series.
        position = 5 * day.year + day.month + 3 * SERIES.index(self)
        return self.pattern.format(theme=themes[position % len(themes)])


BREAKFAST_SERIES = DemoEventSeries(
    EventKind.BREAKFAST,
    "Petit déjeuner {theme}",
    times=11,
    rank=NthWeekday(2, calendar.THURSDAY),
    starts=time(8, 30),
    minutes=90,
    capacity=60,
    room="Salle Lavande",
)
SERIES = (
    BREAKFAST_SERIES,
    DemoEventSeries(
        EventKind.WORKSHOP,
        "Atelier {theme}",
        times=11,
        rank=NthWeekday(3, calendar.WEDNESDAY),
        starts=time(14),
        minutes=180,
        capacity=20,
        room="Salle des Ateliers",
    ),
    DemoEventSeries(
        EventKind.CLUB,
        "Club Cybersécurité : {theme}",
        times=11,
        rank=NthWeekday(1, calendar.TUESDAY),
        starts=time(14),
        minutes=120,
        capacity=40,
        room="Salle Tilleul",
    ),
    DemoEventSeries(
        EventKind.TRAINING,
        "Formation {theme}, niveau 1",
        times=11,
        rank=NthWeekday(2, calendar.MONDAY),
        starts=time(9),
        minutes=420,
        capacity=12,
        room="Salle Tilleul",
    ),
    DemoEventSeries(
        EventKind.AFTERWORK,
        "Afterwork {theme}",
        times=11,
        rank=NthWeekday(3, calendar.TUESDAY),
        starts=time(18),
        minutes=150,
        capacity=80,
        room="Le Préau",
    ),
    DemoEventSeries(
        EventKind.AFTERWORK,
        "Afterwork {theme}",
        times=11,
        rank=NthWeekday(1, calendar.WEDNESDAY),
        starts=time(18),
        minutes=150,
        capacity=80,
        room="La Fabrique",
    ),
    DemoEventSeries(
        EventKind.CONFERENCE,
        "Conférence {theme}",
        times=6,
        rank=NthWeekday(4, calendar.TUESDAY),
        starts=time(18, 30),
        minutes=120,
        capacity=150,
        room="Amphi Cassin",
    ),
    DemoEventSeries(
        EventKind.COMMISSION,
        "Label : audition des porteurs",
        times=10,
        rank=NthWeekday(3, calendar.MONDAY),
        starts=time(16),
        minutes=120,
        capacity=15,
        room="Siège",
    ),
    DemoEventSeries(
        EventKind.WEBINAR,
        "Webinaire {theme}",
        times=10,
        rank=NthWeekday(2, calendar.TUESDAY),
        starts=time(11),
        minutes=60,
        capacity=200,
        room="",
    ),
    DemoEventSeries(
        EventKind.WEBINAR,
        "Webinaire {theme}",
        times=6,
        rank=NthWeekday(4, calendar.FRIDAY),
        starts=time(11),
        minutes=60,
        capacity=200,
        room="",
    ),
    DemoEventSeries(
        EventKind.VISIT,
        "Visite d’entreprise : {theme}",
        times=10,
        rank=NthWeekday(4, calendar.THURSDAY),
        starts=time(14),
        minutes=150,
        capacity=25,
        room="Chez un adhérent",
    ),
    DemoEventSeries(
        EventKind.FAIR,
        "Salon du numérique : {theme}",
        times=2,
        rank=NthWeekday(1, calendar.THURSDAY),
        starts=time(9),
        minutes=540,
        capacity=None,
        room="Parc des expositions",
    ),
)


def schedule_events(profile: DemoProfile, year: int, count: int) -> list[tuple[date, DemoEventSeries]]:
    """Return ``count`` sorted (date, series) pairs over a calendar year, shared proportionally among the series."""
    # Interleave the turns of all series, so that cutting the list short takes the same share from each.
    turns = sorted(
        ((turn + 0.5) / series.times, index) for index, series in enumerate(SERIES) for turn in range(series.times)
    )
    times_by_index = Counter(index for _position, index in turns[:count])

    # Spread each series evenly over its monthly dates, from a month that depends on the series.
    entries: list[tuple[date, DemoEventSeries]] = []
    for index, times in times_by_index.items():
        series = SERIES[index]
        days = list(iter_monthly_dates(profile, series.rank, year))
        for turn in range(times):
            day = days[(turn * len(days) // times + index + 3) % len(days)]
            entries.append((day, series))
    return sorted(entries, key=_get_start)


def _get_start(entry: tuple[date, DemoEventSeries]) -> tuple[date, time]:
    day, series = entry
    return day, series.starts


def iter_monthly_dates(profile: DemoProfile, rank: NthWeekday, year: int) -> Iterator[date]:
    """Yield the date given by ``rank`` (the nth weekday) in each month of a calendar year, except the summer break.

    A date on a holiday moves to another week.
    """
    for month in range(1, 13):
        usual = rank.in_month(date(year, month, 1))
        if month != profile.summer_month and not is_year_end_break(usual):
            candidates = (usual + weeks * WEEK for weeks in (0, 1, -1, 2, 3))
            yield next(
                day
                for day in candidates
                if day.month == month and (month, day.day) >= _OPENS and profile.is_workday(day)
            )


def is_year_end_break(day: date) -> bool:
    """Return whether the date falls in the year-end closure, after the last event."""
    return (day.month, day.day) > _CLOSES


def find_next_thursday(day: date) -> date:
    """Return the first Thursday on or after the date."""
    return day + timedelta(days=(calendar.THURSDAY - day.weekday()) % 7)


def compute_next_assembly_date(today: date) -> date:
    """Return the next demo assembly's date, chosen so that its convocations are about to be due."""
    return find_next_thursday(today + timedelta(days=17))


def compute_report_year(today: date) -> int:
    """Return the calendar year reported on at the next assembly, which is also the year of the last assembly."""
    return compute_next_assembly_date(today).year - 1


def compute_past_assembly_date(profile: DemoProfile, today: date, year: int) -> date:
    """Return the date of the assembly held in a calendar year.

    It is in June, or in the next assembly's month if later, so that assemblies are about a year apart.
    """
    day = find_next_thursday(date(year, max(6, compute_next_assembly_date(today).month), 12))
    return day if profile.is_workday(day) else day - WEEK
