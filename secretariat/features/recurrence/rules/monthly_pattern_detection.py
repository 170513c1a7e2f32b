"""Represent events and meetings uniformly, and detect those that recur monthly."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from itertools import takewhile

from secretariat.core.text_normalization import name_key
from secretariat.features.events.rules import EventGroup
from secretariat.features.recurrence.rules import DAY, WEEK, NthWeekday, find_common_nth_weekday

EVENT_KEY_PREFIX = "event"
MEETING_KEY_PREFIX = "meeting"
MIN_SERIES_LENGTH = 3
"""Number of similar occasions from which they count as a series."""
_DAY_PART_BOUNDS = (timedelta(0), timedelta(hours=13), timedelta(hours=18), DAY)
_TITLE_SEPARATORS = " :,-–—\u00a0"


@dataclass(frozen=True, slots=True, kw_only=True)
class ScheduledOccasion:
    """Hold an event or meeting, with ``starts`` and ``ends`` in naive local time.

    ``key`` is like ``event:12`` or ``meeting:3``. ``sort`` identifies its kind, and ``kind_name`` is the label.
    """

    key: str
    title: str
    sort: str
    kind_name: str
    family: EventGroup = EventGroup.GATHERING
    body_id: int | None = None
    starts: datetime
    ends: datetime
    place: str = ""
    city: str = ""
    capacity: int | None = None
    present_count: int = 0
    is_online: bool = False
    is_assembly: bool = False
    is_draft: bool = False
    copied_from: str = ""

    @property
    def day(self) -> date:
        return self.starts.date()

    @property
    def days(self) -> tuple[date, ...]:
        """Return the dates that the occasion covers; an end at midnight excludes the next date."""
        count = ((self.ends - timedelta(seconds=1)).date() - self.day).days + 1
        return tuple(self.day + offset * DAY for offset in range(max(1, count)))

    @property
    def is_meeting(self) -> bool:
        return self.key.startswith(MEETING_KEY_PREFIX)

    def shares_room(self, other: ScheduledOccasion) -> bool:
        """Return whether both occasions use the same room at the same time; an empty town matches any."""
        is_same_town = not (self.city and other.city) or name_key(self.city) == name_key(other.city)
        is_same_room = bool(self.place) and name_key(self.place) == name_key(other.place) and is_same_town
        return is_same_room and self.starts < other.ends and other.starts < self.ends

    def shares_audience(self, other: ScheduledOccasion) -> bool:
        """Return whether the same people are expected at both in one morning, afternoon or evening."""
        (first, last), (other_first, other_last) = self._round_to_day_parts(), other._round_to_day_parts()
        return self._get_audience_key() == other._get_audience_key() and first < other_last and other_first < last

    def _get_audience_key(self) -> object:
        """Return a key for the audience of a committee or training course; empty for all members."""
        if self.is_assembly:
            return ""
        return self.body_id or (name_key(self.title) if self.family in (EventGroup.TRAINING, EventGroup.BODY) else "")

    def _round_to_day_parts(self) -> tuple[datetime, datetime]:
        first, last = (datetime.combine(moment.date(), time()) for moment in (self.starts, self.ends))
        return (
            max(first + edge for edge in _DAY_PART_BOUNDS if first + edge <= self.starts),
            min(last + edge for edge in _DAY_PART_BOUNDS if last + edge >= self.ends),
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class RecurrencePattern:
    """Describe how an occasion recurs: its title ``prefix``, if any, and whether a theme follows it.

    ``rank`` is the nth weekday of its monthly series, or None.
    """

    prefix: str = ""
    has_theme: bool = False
    rank: NthWeekday | None = None

    def title(self, theme: str) -> str:
        """Join the title prefix and a theme, as in « Petit déjeuner Mots de passe »."""
        return f"{self.prefix} {theme}".strip() if theme else self.prefix.rstrip(_TITLE_SEPARATORS)

    def extract_theme(self, title: str) -> str:
        """Return the part of a title after the pattern's prefix."""
        return " ".join(title.split(" ")[len(self.prefix.split(" ")) :]) if self.prefix else title

    def matches_title(self, title: str) -> bool:
        """Return whether a title starts with the pattern's prefix, ignoring case and accents."""
        return name_key(title).startswith(name_key(self.prefix))


def detect_recurrence_patterns(season: Sequence[ScheduledOccasion]) -> dict[str, RecurrencePattern]:
    """Detect the recurrence pattern of each event and meeting of a season, by key."""
    groups: dict[object, list[ScheduledOccasion]] = {}
    for occasion in season:
        groups.setdefault((occasion.sort, occasion.body_id, name_key(occasion.title.split(" ")[0])), []).append(
            occasion
        )
    patterns: dict[str, RecurrencePattern] = {}
    for group in groups.values():
        patterns |= dict(_detect_series(group))
        for occasion in group:
            if occasion.key not in patterns:
                patterns[occasion.key] = _infer_title_pattern(occasion, group)
    return patterns


def _detect_series(group: Sequence[ScheduledOccasion]) -> Iterator[tuple[str, RecurrencePattern]]:
    """Yield (key, pattern) for series of three or more on one nth weekday, and dates up to a week off."""
    remaining = list(group)
    series: list[tuple[RecurrencePattern, set[date]]] = []
    while remaining:
        rank = find_common_nth_weekday(occasion.day for occasion in remaining)
        members = [occasion for occasion in remaining if rank.in_month(occasion.day) == occasion.day]
        days = {occasion.day for occasion in members}
        if len(days) < MIN_SERIES_LENGTH:
            break
        prefix = _find_common_prefix([occasion.title for occasion in members])
        pattern = RecurrencePattern(
            prefix=prefix,
            has_theme=any(name_key(occasion.title) != name_key(prefix) for occasion in members),
            rank=rank,
        )
        series.append((pattern, days))
        remaining = [occasion for occasion in remaining if occasion not in members]
        yield from ((occasion.key, pattern) for occasion in members)
    for occasion in remaining:
        for pattern, days in series:
            assert pattern.rank is not None
            expected = pattern.rank.in_month(occasion.day)
            if expected not in days and abs(expected - occasion.day) <= WEEK and pattern.matches_title(occasion.title):
                days.add(expected)
                yield occasion.key, pattern
                break


def _infer_title_pattern(occasion: ScheduledOccasion, group: Sequence[ScheduledOccasion]) -> RecurrencePattern:
    """Infer the title prefix of an occasion that is in no series.

    It is the longest start shared with two others, or else the kind's name. A colon marks the start of the theme.
    """
    shared = sorted((_find_common_prefix([occasion.title, other.title]) for other in group), key=len, reverse=True)
    if len(shared) >= MIN_SERIES_LENGTH:
        prefix = shared[MIN_SERIES_LENGTH - 1]
    else:
        words = occasion.title.split(" ")
        starts = (" ".join(words[:count]) for count in range(1, len(words)))
        prefix = next((start for start in starts if name_key(start) == name_key(occasion.kind_name)), "")
    before, colon, theme = occasion.title.partition(": ")
    if prefix and theme and len(prefix) <= len(before):
        prefix = before + colon.strip()
    return RecurrencePattern(prefix=prefix, has_theme=bool(prefix) and prefix != occasion.title)


def _find_common_prefix(titles: Sequence[str]) -> str:
    """Return the leading words common to all titles, spelt as in the first one."""
    columns = zip(*(title.split(" ") for title in titles), strict=False)
    return " ".join(words[0] for words in takewhile(lambda words: len({*map(name_key, words)}) == 1, columns))
