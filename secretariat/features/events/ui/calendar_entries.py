"""Load, filter and group the entries of the month view and the event list."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from itertools import pairwise, takewhile

from secretariat.application import Application
from secretariat.core import locale_formatting
from secretariat.core.date_parsing import add_months
from secretariat.core.i18n import _
from secretariat.core.text_normalization import normalize
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.events.rows.events import EventDefaults, EventKindRow, EventSlot, VenueRow, YearCounts
from secretariat.features.events.rules.events import EventGroup
from secretariat.features.events.ui.shared import event_text
from secretariat.features.events.ui.shared.calendar_entry import EventCalendarEntry, build_event_entry
from secretariat.features.events.ui.shared.hookspecs import CALENDAR_ENTRIES, EVENT_ORGANISERS, EventOrganiser
from secretariat.features.events.ui.toolbar import ALL_GROUPS


def group_entries_by_date(
    entries: Iterable[EventCalendarEntry], first: date, last: date
) -> dict[date, list[EventCalendarEntry]]:
    """Group calendar entries by date within a range; a multi-day entry appears on each date."""
    days: dict[date, list[EventCalendarEntry]] = {}
    for entry in entries:
        day = max(entry.starts_at.date(), first)
        while day <= min(entry.last_on, last):
            days.setdefault(day, []).append(entry)
            day += timedelta(days=1)
    return days


def shorten_similar_titles(entries: Iterable[EventCalendarEntry]) -> dict[str, str]:
    """Map each title to a short form without the leading words that it shares with another title."""
    titles = sorted({entry.title for entry in entries}, key=normalize)
    short_titles = {title: title for title in titles}
    for before, title in pairwise(titles):
        first = before.split()
        second = title.split()
        pairs = zip(map(normalize, first), map(normalize, second), strict=False)
        common = len(list(takewhile(lambda pair: pair[0] == pair[1], pairs)))
        for title_words, name in ((first, before), (second, title)):
            rest = " ".join(title_words[common:])
            if common and rest and len(rest) < len(short_titles[name]):
                short_titles[name] = f"…\u00a0{rest}"
    return short_titles


def get_entry_heading(entry: EventCalendarEntry, today: date) -> tuple[object, str]:
    """Return (sort key, text) of the list heading for an entry, such as today, this week or a month."""
    day = entry.starts_at.date()
    if day <= today <= entry.last_on:
        return (0, day), _("Today · {date}", date=locale_formatting.format_long_date(today).rsplit(" ", 1)[0])
    monday = today - timedelta(days=today.weekday())
    if day > today:
        if day < monday + timedelta(days=7):
            return (1, date.min), _("This week")
        if (day.year, day.month) == (today.year, today.month):
            return (2, date.min), _("This month")
    elif (day.year, day.month) == (today.year, today.month):
        return (4, date.min), _("Earlier this month")
    first = day.replace(day=1)
    # Months to come follow the present one, months gone by come last, the latest of them first.
    order = (3, first.toordinal()) if day > today else (5, -first.toordinal())
    return order, locale_formatting.format_month_year(day)


@dataclass(frozen=True, slots=True, kw_only=True)
class YearCalendar:
    """Hold a year's calendar entries in time order, its counts and the choices of the event form.

    ``seasons`` are the association's years that hold its first and its last day; the entries cover them too.
    ``counts`` are theirs, by the year in which they begin.
    """

    year: int
    seasons: tuple[MembershipPeriod, MembershipPeriod]
    slots: Mapping[int, EventSlot]
    entries: tuple[EventCalendarEntry, ...]
    counts: Mapping[int, YearCounts]
    defaults: EventDefaults
    kinds: tuple[EventKindRow, ...]
    rooms: tuple[VenueRow, ...]
    groups: tuple[EventOrganiser, ...]
    activities: Mapping[int | None, str]

    def get_month_entries(self, day: date) -> list[EventCalendarEntry]:
        """Return the entries that overlap the month of ``day``."""
        first = day.replace(day=1)
        return self.get_entries_between(first, add_months(first, 1) - timedelta(days=1))

    def get_season(self, day: date) -> MembershipPeriod:
        """Return the season of a day of this year."""
        return self.seasons[0] if day <= self.seasons[0].ends_on else self.seasons[1]

    def get_entries_between(self, first: date, last: date) -> list[EventCalendarEntry]:
        """Return the entries that overlap these days, both included."""
        return [entry for entry in self.entries if entry.starts_at.date() <= last and entry.last_on >= first]


def load_year_calendar(app: Application, year: int) -> YearCalendar:
    """Load a year of events and meetings; runs outside the UI thread."""
    seasons = app.association.period(date(year, 1, 1)), app.association.period(date(year, 12, 31))
    # The weeks at both ends of the year show days of its neighbours.
    first = seasons[0].starts_on - timedelta(days=7)
    last = seasons[1].ends_on + timedelta(days=7)
    defaults = app.events.defaults()
    features = app.enabled_features
    loaders = EVENT_ORGANISERS.enabled(features)
    events = [build_event_entry(row if loaders else replace(row, body="")) for row in app.events.rows(first, last)]
    others = [entry for load in CALENDAR_ENTRIES.enabled(features) for entry in load(app, first, last)]
    entries = tuple(sorted([*events, *others], key=lambda entry: (entry.starts_at, entry.id)))
    return YearCalendar(
        year=year,
        seasons=seasons,
        slots=app.events.load_slots(),
        entries=entries,
        counts={year: app.events.counts(year) for year in {season.year for season in seasons}},
        defaults=defaults,
        kinds=app.events.kinds(),
        rooms=app.events.venues(),
        activities={
            activity.activity_id: activity.name for season in seasons for activity in app.events.activities(season.year)
        },
        groups=tuple(group for load in loaders for group in load(app)),
    )


def get_filter_group(entry: EventCalendarEntry) -> str:
    """Return the key of an entry's filter chip; assemblies are grouped with committee meetings."""
    return EventGroup.BODY if entry.group == event_text.ASSEMBLY else entry.group


def filter_entries_by_group(entries: Sequence[EventCalendarEntry], group: str) -> list[EventCalendarEntry]:
    """Return the calendar entries of one event family, or all for an empty ``group``."""
    return [entry for entry in entries if group == ALL_GROUPS or get_filter_group(entry) == group]


def find_next_event(entries: Sequence[EventCalendarEntry], now: datetime) -> EventCalendarEntry | None:
    """Return the running or next event that is not cancelled, or None."""
    events = sorted((entry for entry in entries if entry.is_event), key=lambda entry: entry.starts_at)
    return next((entry for entry in events if entry.ends_at > now and not entry.is_cancelled), None)
