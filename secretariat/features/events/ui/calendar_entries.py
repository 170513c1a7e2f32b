"""Build the entries of the month view and the event list from events and meetings."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from itertools import pairwise, takewhile
from zoneinfo import ZoneInfo

from secretariat.application import Application
from secretariat.core import locale_formatting
from secretariat.core.date_parsing_and_holidays import add_months
from secretariat.core.i18n import _
from secretariat.core.text_normalization import normalize
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.rows import CommitteeRow
from secretariat.features.committees.rules import JOINABLE_KINDS
from secretariat.features.events.rows import EventDefaults, EventRow, YearCounts
from secretariat.features.events.rows.kinds_and_venues import EventKindRow, VenueRow
from secretariat.features.events.rules import EventGroup, EventStatus
from secretariat.features.events.ui import event_text
from secretariat.features.events.ui.view_and_filter_toolbar import ALL_GROUPS
from secretariat.features.meetings.rows import MeetingRow
from secretariat.features.meetings.rules import MeetingState
from secretariat.ui.badge_and_gauge_painting import PillSpec


@dataclass(frozen=True, slots=True, kw_only=True)
class EventCalendarEntry:
    """Hold an event or meeting for display; ``id`` is like ``event:12``, times are local and aware."""

    id: str
    record_id: int
    title: str
    second: str
    place: str
    group: str
    kind: str
    starts_at: datetime
    ends_at: datetime
    registered: str
    present: str
    state: PillSpec
    search_key: str
    is_cancelled: bool = False
    is_draft: bool = False

    @property
    def is_event(self) -> bool:
        return self.id.startswith("event:")

    @property
    def tone(self) -> str:
        return event_text.GROUP_TONES[self.group]

    @property
    def last_on(self) -> date:
        """Return the last date on which the entry is shown."""
        return event_text.compute_last_date(self.starts_at, self.ends_at)

    @property
    def hour(self) -> str:
        """Return the start time, such as « 8 h 30 »; empty for an all-day entry."""
        return (
            ""
            if event_text.is_whole_day(self.starts_at, self.ends_at)
            else locale_formatting.format_time(self.starts_at.time())
        )

    @property
    def sentence(self) -> str:
        """Return a one-line description of the entry for tooltips and screen readers."""
        parts = (self.title, event_text.format_long_schedule(self.starts_at, self.ends_at), self.place, self.state.text)
        return " · ".join(part for part in parts if part)


def build_event_entry(row: EventRow) -> EventCalendarEntry:
    """Convert an event to an entry of the month view and the list."""
    return EventCalendarEntry(
        id=f"event:{row.id}",
        record_id=row.id,
        title=row.title,
        second=event_text.format_event_subtitle(row),
        place=row.place or row.city,
        group=row.group,
        kind=row.kind_name,
        starts_at=row.starts_at,
        ends_at=row.ends_at,
        registered=event_text.format_registered_count(row),
        present=str(row.counts.present) if row.counts.present else "",
        state=event_text.build_status_pill(row.status),
        search_key=row.search_key,
        is_cancelled=row.status in (EventStatus.CANCELLED, EventStatus.POSTPONED),
        is_draft=row.status is EventStatus.DRAFT,
    )


def build_meeting_entry(row: MeetingRow, zone: str) -> EventCalendarEntry:
    """Convert a meeting to a calendar entry; without an end time it lasts two hours."""
    starts_at = datetime.combine(row.held_on, row.starts, tzinfo=ZoneInfo(zone))
    ends_at = starts_at + timedelta(hours=2)
    if row.ends is not None and row.ends > row.starts:
        ends_at = datetime.combine(row.held_on, row.ends, tzinfo=ZoneInfo(zone))
    group = event_text.ASSEMBLY if row.kind in ASSEMBLIES else EventGroup.BODY
    return EventCalendarEntry(
        id=f"meeting:{row.id}",
        record_id=row.id,
        title=row.title,
        second="" if row.agenda_count else _("Agenda to complete"),
        place=row.place or (_("Video conference") if row.has_video else ""),
        group=group,
        kind=event_text.format_group_label(group),
        starts_at=starts_at,
        ends_at=ends_at,
        registered="",
        present="",
        state=event_text.build_meeting_pill(row.state, is_past=row.is_past),
        search_key=row.search_key,
        is_cancelled=row.state is MeetingState.CANCELLED,
    )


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
        first, second = before.split(), title.split()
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
    """Hold a year's calendar entries in time order, its counts and the choices of the event form."""

    year: int
    entries: tuple[EventCalendarEntry, ...]
    counts: YearCounts
    defaults: EventDefaults
    kinds: tuple[EventKindRow, ...]
    rooms: tuple[VenueRow, ...]
    groups: tuple[CommitteeRow, ...]  # the clubs and commissions

    def get_month_entries(self, day: date) -> list[EventCalendarEntry]:
        """Return the entries that overlap the month of ``day``."""
        first = day.replace(day=1)
        last = add_months(first, 1) - timedelta(days=1)
        return [entry for entry in self.entries if entry.starts_at.date() <= last and entry.last_on >= first]

    def get_year_entries(self, year: int) -> list[EventCalendarEntry]:
        """Return the entries that start or end in ``year``."""
        return [entry for entry in self.entries if year in (entry.starts_at.year, entry.last_on.year)]


def load_year_calendar(app: Application, year: int) -> YearCalendar:
    """Load a year of events and meetings; runs outside the UI thread."""
    # The weeks at both ends of the year show days of its neighbours.
    first, last = date(year, 1, 1) - timedelta(days=7), date(year, 12, 31) + timedelta(days=7)
    defaults = app.events.defaults()
    events = [build_event_entry(event) for event in app.events.rows(first, last)]
    meetings = [
        build_meeting_entry(meeting, defaults.time_zone)
        for meeting in app.meetings.meetings()
        if first <= meeting.held_on <= last
    ]
    entries = tuple(sorted([*events, *meetings], key=lambda entry: (entry.starts_at, entry.id)))
    return YearCalendar(
        year=year,
        entries=entries,
        counts=app.events.counts(year),
        defaults=defaults,
        kinds=app.events.kinds(),
        rooms=app.events.venues(),
        groups=tuple(committee for committee in app.committees.committees() if committee.kind in JOINABLE_KINDS),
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
