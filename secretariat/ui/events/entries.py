"""What the month and the list show: events, and the meetings that share their days."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from itertools import pairwise, takewhile
from zoneinfo import ZoneInfo

from secretariat.application import Application
from secretariat.association.rules import ASSEMBLIES
from secretariat.base import formats
from secretariat.base.dates import add_months
from secretariat.base.i18n import _
from secretariat.base.text import fold
from secretariat.bodies.rows import BodyRow
from secretariat.bodies.rules import GROUPS
from secretariat.events.rows import EventDefaults, EventRow, YearCounts
from secretariat.events.rows.kinds import KindRow, RoomRow
from secretariat.events.rules import EventGroup, EventStatus
from secretariat.meetings.rows import MeetingRow
from secretariat.meetings.rules import MeetingState
from secretariat.ui.draw import PillSpec
from secretariat.ui.events import words
from secretariat.ui.events.bar import ALL


@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaEntry:
    """One thing on a day; ``id`` is ``event:12`` or ``meeting:3``; instants are local and aware."""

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
        return words.GROUP_TONES[self.group]

    @property
    def last_on(self) -> date:
        """The last day it is shown on."""
        return words.last_day(self.starts_at, self.ends_at)

    @property
    def hour(self) -> str:
        """« 8 h 30 »; nothing for what takes the day."""
        return "" if words.is_whole_day(self.starts_at, self.ends_at) else formats.time_text(self.starts_at.time())

    @property
    def sentence(self) -> str:
        """The whole in words, for tooltips and screen readers."""
        parts = (self.title, words.when_long(self.starts_at, self.ends_at), self.place, self.state.text)
        return " · ".join(part for part in parts if part)


def event_entry(row: EventRow) -> AgendaEntry:
    """An event as the month and the list show it."""
    return AgendaEntry(
        id=f"event:{row.id}",
        record_id=row.id,
        title=row.title,
        second=words.second_line(row),
        place=row.place or row.city,
        group=row.group,
        kind=row.kind_name,
        starts_at=row.starts_at,
        ends_at=row.ends_at,
        registered=words.registered_text(row),
        present=str(row.counts.present) if row.counts.present else "",
        state=words.status_pill(row.status),
        search_key=row.search_key,
        is_cancelled=row.status in (EventStatus.CANCELLED, EventStatus.POSTPONED),
        is_draft=row.status is EventStatus.DRAFT,
    )


def meeting_entry(row: MeetingRow, zone: str) -> AgendaEntry:
    """A meeting among the events; without an end it is taken to last two hours."""
    starts_at = datetime.combine(row.held_on, row.starts, tzinfo=ZoneInfo(zone))
    ends_at = starts_at + timedelta(hours=2)
    if row.ends is not None and row.ends > row.starts:
        ends_at = datetime.combine(row.held_on, row.ends, tzinfo=ZoneInfo(zone))
    group = words.ASSEMBLY if row.kind in ASSEMBLIES else EventGroup.BODY
    return AgendaEntry(
        id=f"meeting:{row.id}",
        record_id=row.id,
        title=row.title,
        second="" if row.agenda_count else _("Agenda to complete"),
        place=row.place or (_("Video conference") if row.has_video else ""),
        group=group,
        kind=words.group_word(group),
        starts_at=starts_at,
        ends_at=ends_at,
        registered="",
        present="",
        state=words.meeting_pill(row.state, is_past=row.is_past),
        search_key=row.search_key,
        is_cancelled=row.state is MeetingState.CANCELLED,
    )


def by_day(entries: Iterable[AgendaEntry], first: date, last: date) -> dict[date, list[AgendaEntry]]:
    """The entries of each day from ``first`` to ``last``; what lasts several days stands on each of them."""
    days: dict[date, list[AgendaEntry]] = {}
    for entry in entries:
        day = max(entry.starts_at.date(), first)
        while day <= min(entry.last_on, last):
            days.setdefault(day, []).append(entry)
            day += timedelta(days=1)
    return days


def telling_titles(entries: Iterable[AgendaEntry]) -> dict[str, str]:
    """Each title without the words that another one begins with too: what is left when there is room for a few."""
    titles = sorted({entry.title for entry in entries}, key=fold)
    told = {title: title for title in titles}
    for before, title in pairwise(titles):
        first, second = before.split(), title.split()
        pairs = zip(map(fold, first), map(fold, second), strict=False)
        common = len(list(takewhile(lambda pair: pair[0] == pair[1], pairs)))
        for words_of, name in ((first, before), (second, title)):
            rest = " ".join(words_of[common:])
            if common and rest and len(rest) < len(told[name]):
                told[name] = f"…\u00a0{rest}"
    return told


def heading(entry: AgendaEntry, today: date) -> tuple[object, str]:
    """The order and the words of the heading an entry stands under in the list."""
    day = entry.starts_at.date()
    if day <= today <= entry.last_on:
        return (0, day), _("Today · {date}", date=formats.long_date(today).rsplit(" ", 1)[0])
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
    return order, formats.month_year(day)


@dataclass(frozen=True, slots=True, kw_only=True)
class YearAgenda:
    """What one look at the file gave: a year's entries by time, its counts, and what a form offers."""

    year: int
    entries: tuple[AgendaEntry, ...]
    counts: YearCounts
    defaults: EventDefaults
    kinds: tuple[KindRow, ...]
    rooms: tuple[RoomRow, ...]
    groups: tuple[BodyRow, ...]  # the clubs and commissions

    def of_month(self, day: date) -> list[AgendaEntry]:
        """What touches the month of ``day``."""
        first = day.replace(day=1)
        last = add_months(first, 1) - timedelta(days=1)
        return [entry for entry in self.entries if entry.starts_at.date() <= last and entry.last_on >= first]

    def of_year(self, year: int) -> list[AgendaEntry]:
        """What begins or ends in ``year``."""
        return [entry for entry in self.entries if year in (entry.starts_at.year, entry.last_on.year)]


def read_year(app: Application, year: int) -> YearAgenda:
    """Read a year of events and meetings, away from the window."""
    # The weeks at both ends of the year show days of its neighbours.
    first, last = date(year, 1, 1) - timedelta(days=7), date(year, 12, 31) + timedelta(days=7)
    defaults = app.events.defaults()
    events = [event_entry(found) for found in app.events.rows(first, last)]
    meetings = [
        meeting_entry(found, defaults.time_zone) for found in app.meetings.meetings() if first <= found.held_on <= last
    ]
    entries = tuple(sorted([*events, *meetings], key=lambda entry: (entry.starts_at, entry.id)))
    return YearAgenda(
        year=year,
        entries=entries,
        counts=app.events.counts(year),
        defaults=defaults,
        kinds=app.events.kinds(),
        rooms=app.events.rooms(),
        groups=tuple(each for each in app.bodies.bodies() if each.kind in GROUPS),
    )


def family(entry: AgendaEntry) -> str:
    """The chip an entry answers to: assemblies stand with the other bodies."""
    return EventGroup.BODY if entry.group == words.ASSEMBLY else entry.group


def chosen(entries: Sequence[AgendaEntry], group: str) -> list[AgendaEntry]:
    """The entries that the chip ``group`` keeps."""
    return [entry for entry in entries if group == ALL or family(entry) == group]


def next_event(entries: Sequence[AgendaEntry], now: datetime) -> AgendaEntry | None:
    """The event that runs or comes next; one that was cancelled is passed over."""
    events = sorted((each for each in entries if each.is_event), key=lambda each: each.starts_at)
    return next((each for each in events if each.ends_at > now and not each.is_cancelled), None)
