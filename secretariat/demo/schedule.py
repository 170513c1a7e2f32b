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


SERIES = (
    DemoEventSeries(
        EventKind.BREAKFAST, "Petit déjeuner {theme}", 11, NthWeekday(2, 3), time(8, 30), 90, 60, "Salle Lavande"
    ),
    DemoEventSeries(
        EventKind.WORKSHOP, "Atelier {theme}", 11, NthWeekday(3, 2), time(14), 180, 20, "Salle des Ateliers"
    ),
    DemoEventSeries(
        EventKind.CLUB, "Club Cybersécurité : {theme}", 11, NthWeekday(1, 1), time(14), 120, 40, "Salle Tilleul"
    ),
    DemoEventSeries(
        EventKind.TRAINING, "Formation {theme}, niveau 1", 11, NthWeekday(2, 0), time(9), 420, 12, "Salle Tilleul"
    ),
    DemoEventSeries(EventKind.AFTERWORK, "Afterwork {theme}", 11, NthWeekday(3, 1), time(18), 150, 80, "Le Préau"),
    DemoEventSeries(EventKind.AFTERWORK, "Afterwork {theme}", 11, NthWeekday(1, 2), time(18), 150, 80, "La Fabrique"),
    DemoEventSeries(
        EventKind.CONFERENCE, "Conférence {theme}", 6, NthWeekday(4, 1), time(18, 30), 120, 150, "Amphi Cassin"
    ),
    DemoEventSeries(
        EventKind.COMMISSION, "Label : audition des porteurs", 10, NthWeekday(3, 0), time(16), 120, 15, "Siège"
    ),
    DemoEventSeries(EventKind.WEBINAR, "Webinaire {theme}", 10, NthWeekday(2, 1), time(11), 60, 200, ""),
    DemoEventSeries(EventKind.WEBINAR, "Webinaire {theme}", 6, NthWeekday(4, 4), time(11), 60, 200, ""),
    DemoEventSeries(
        EventKind.VISIT, "Visite d’entreprise : {theme}", 10, NthWeekday(4, 3), time(14), 150, 25, "Chez un adhérent"
    ),
    DemoEventSeries(
        EventKind.FAIR, "Salon du numérique : {theme}", 2, NthWeekday(1, 3), time(9), 540, None, "Parc des expositions"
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
