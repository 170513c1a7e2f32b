"""Load a year's events and meetings for the calendar, and select among them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta

from secretariat.application import Application
from secretariat.core.date_arithmetic import add_months
from secretariat.core.structs import Struct
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.events.rows.events import EventDefaults, EventKindRow, EventSlot, VenueRow, YearCounts
from secretariat.features.events.rules.events import EventGroup
from secretariat.features.events.ui.shared import event_text
from secretariat.features.events.ui.shared.calendar_entry import EventCalendarEntry, build_event_entry
from secretariat.features.events.ui.shared.hookspecs import CALENDAR_ENTRIES, EVENT_ORGANISERS, EventOrganiser
from secretariat.features.events.ui.toolbar import ALL_GROUPS


class YearCalendar(Struct, frozen=True, kw_only=True):
    """Hold the entries of a calendar year in time order, its counts and the choices of the event form.

    ``seasons`` are those of its first and of its last day; the entries cover them too. ``counts`` are keyed by the
    starting year of these seasons.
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
        first_season, last_season = self.seasons
        return first_season if day <= first_season.ends_on else last_season

    def get_entries_between(self, first: date, last: date) -> list[EventCalendarEntry]:
        """Return the entries that overlap these days, both included."""
        return [entry for entry in self.entries if entry.starts_at.date() <= last and entry.last_on >= first]


def load_year_calendar(app: Application, year: int) -> YearCalendar:
    """Load the events and meetings of a calendar year; runs outside the UI thread."""
    first_season = app.association.period(date(year, 1, 1))
    last_season = app.association.period(date(year, 12, 31))
    seasons = (first_season, last_season)

    # The weeks at both ends of the year show days of its neighbours.
    first = first_season.starts_on - timedelta(days=7)
    last = last_season.ends_on + timedelta(days=7)
    defaults = app.events.defaults()
    features = app.enabled_features
    organiser_loaders = EVENT_ORGANISERS.enabled(features)

    # An event's organiser is hidden while no feature provides organisers.
    entries = [
        build_event_entry(row if organiser_loaders else replace(row, committee=""))
        for row in app.events.rows(first, last)
    ]
    for load_entries in CALENDAR_ENTRIES.enabled(features):
        entries += load_entries(app, first, last)
    entries.sort(key=lambda entry: (entry.starts_at, entry.id))

    return YearCalendar(
        year=year,
        seasons=seasons,
        slots=app.events.load_slots(),
        entries=tuple(entries),
        counts={season_year: app.events.counts(season_year) for season_year in {season.year for season in seasons}},
        defaults=defaults,
        kinds=app.events.kinds(),
        rooms=app.events.venues(),
        activities={
            activity.activity_id: activity.name
            for season in seasons
            for activity in app.events.activities(season.year)
            if not activity.is_supplement
        },
        groups=tuple(group for load in organiser_loaders for group in load(app)),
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
