"""What takes a day and a room, event or meeting; and which of them came back month after month."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from itertools import takewhile

from secretariat.base.text import bare
from secretariat.events.rules import EventGroup
from secretariat.seasons.rules import DAY, WEEK, Rank, usual_rank

EVENT = "event"
MEETING = "meeting"
SERIES = 3
"""From so many on, what looks alike is a habit."""
_HALF_DAYS = (timedelta(0), timedelta(hours=13), timedelta(hours=18), DAY)
_BETWEEN = " :,-–—\u00a0"


@dataclass(frozen=True, slots=True, kw_only=True)
class Occasion:
    """An event or a meeting that was not given up; ``starts`` and ``ends`` are those of the clock on the wall.

    ``key`` is ``event:12`` or ``meeting:3``; ``sort`` tells its kind from all others, ``kind_name`` says it.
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
        """The days that it touches; what ends at midnight does not touch the day that begins then."""
        count = ((self.ends - timedelta(seconds=1)).date() - self.day).days + 1
        return tuple(self.day + at * DAY for at in range(max(1, count)))

    @property
    def is_meeting(self) -> bool:
        return self.key.startswith(MEETING)

    def shares_room(self, other: Occasion) -> bool:
        """Whether both would be in one room at one time; a town that is not said may be any."""
        is_same_town = not (self.city and other.city) or bare(self.city) == bare(other.city)
        is_same_room = bool(self.place) and bare(self.place) == bare(other.place) and is_same_town
        return is_same_room and self.starts < other.ends and other.starts < self.ends

    def shares_public(self, other: Occasion) -> bool:
        """Whether the same people would be expected at both in one morning, afternoon or evening."""
        (first, last), (other_first, other_last) = self._half_days(), other._half_days()
        return self._public() == other._public() and first < other_last and other_first < last

    def _public(self) -> object:
        """A body and a training have their own people; all else is for every member."""
        if self.is_assembly:
            return ""
        return self.body_id or (bare(self.title) if self.family in (EventGroup.TRAINING, EventGroup.BODY) else "")

    def _half_days(self) -> tuple[datetime, datetime]:
        first, last = (datetime.combine(each.date(), time()) for each in (self.starts, self.ends))
        return (
            max(first + edge for edge in _HALF_DAYS if first + edge <= self.starts),
            min(last + edge for edge in _HALF_DAYS if last + edge >= self.ends),
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class Habit:
    """How an occasion comes back: the words that its title begins with, and whether a theme has to follow them.

    ``rank`` is that of the series that it belongs to, if any. ``beginning`` is empty where nothing tells one.
    """

    beginning: str = ""
    has_theme: bool = False
    rank: Rank | None = None

    def title(self, theme: str) -> str:
        """« Petit déjeuner Mots de passe »; the beginning alone without a theme."""
        return f"{self.beginning} {theme}".strip() if theme else self.beginning.rstrip(_BETWEEN)

    def theme(self, title: str) -> str:
        """What follows the beginning in a title."""
        return " ".join(title.split(" ")[len(self.beginning.split(" ")) :]) if self.beginning else title

    def begins(self, title: str) -> bool:
        return bare(title).startswith(bare(self.beginning))


def habits(season: Sequence[Occasion]) -> dict[str, Habit]:
    """The habit of each occasion of one season, by key."""
    alike: dict[object, list[Occasion]] = {}
    for each in season:
        alike.setdefault((each.sort, each.body_id, bare(each.title.split(" ")[0])), []).append(each)
    found: dict[str, Habit] = {}
    for group in alike.values():
        found |= dict(_series(group))
        for each in group:
            if each.key not in found:
                found[each.key] = _alone(each, group)
    return found


def _series(group: Sequence[Occasion]) -> Iterator[tuple[str, Habit]]:
    """Those of three months or more that fell on one rank, with those that were moved from it by a week at most."""
    left = list(group)
    series: list[tuple[Habit, set[date]]] = []
    while left:
        rank = usual_rank(each.day for each in left)
        members = [each for each in left if rank.in_month(each.day) == each.day]
        days = {each.day for each in members}
        if len(days) < SERIES:
            break
        beginning = _common([each.title for each in members])
        habit = Habit(
            beginning=beginning, has_theme=any(bare(each.title) != bare(beginning) for each in members), rank=rank
        )
        series.append((habit, days))
        left = [each for each in left if each not in members]
        yield from ((each.key, habit) for each in members)
    for each in left:
        for habit, days in series:
            assert habit.rank is not None
            usual = habit.rank.in_month(each.day)
            if usual not in days and abs(usual - each.day) <= WEEK and habit.begins(each.title):
                days.add(usual)
                yield each.key, habit
                break


def _alone(occasion: Occasion, group: Sequence[Occasion]) -> Habit:
    """The most words that it shares with two others; else the name of its kind, where it begins with that.

    A colon tells where the theme begins.
    """
    shared = sorted((_common([occasion.title, each.title]) for each in group), key=len, reverse=True)
    if len(shared) >= SERIES:
        beginning = shared[SERIES - 1]
    else:
        words = occasion.title.split(" ")
        starts = (" ".join(words[:count]) for count in range(1, len(words)))
        beginning = next((each for each in starts if bare(each) == bare(occasion.kind_name)), "")
    before, colon, theme = occasion.title.partition(": ")
    if beginning and theme and len(beginning) <= len(before):
        beginning = before + colon.strip()
    return Habit(beginning=beginning, has_theme=bool(beginning) and beginning != occasion.title)


def _common(titles: Sequence[str]) -> str:
    """The words that all titles begin with, as the first one writes them."""
    columns = zip(*(title.split(" ") for title in titles), strict=False)
    return " ".join(words[0] for words in takewhile(lambda words: len({*map(bare, words)}) == 1, columns))
