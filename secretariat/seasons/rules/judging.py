"""What stands in the way of a day that is wished for, and what is done about it; nothing moves without a remark."""

from __future__ import annotations

import enum
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time

from secretariat.base.text import bare
from secretariat.events.rows.kinds import RoomRow
from secretariat.seasons.rules import DAY, WEEK, Calendar
from secretariat.seasons.rules.occasions import Habit, Occasion

_FRIDAY = 4


class Trouble(enum.StrEnum):
    """What there is to say of a day, in the order in which it is said."""

    MOVED = "moved"
    HOLIDAY = "holiday"
    BRIDGE = "bridge"
    OTHER_ROOM = "other_room"
    ROOM_TAKEN = "room_taken"
    SAME_PUBLIC = "same_public"
    ASSEMBLY = "assembly"
    PLANNED = "planned"
    PAST = "past"
    UNUSUAL_MONTH = "unusual_month"
    CLOSED = "closed"


LEFT_OUT = frozenset({Trouble.ASSEMBLY, Trouble.PLANNED, Trouble.PAST, Trouble.UNUSUAL_MONTH, Trouble.CLOSED})
"""A line of which one of these is said is not ticked, unless somebody ticks it."""


@dataclass(frozen=True, slots=True)
class Remark:
    """A trouble, on the ``day`` that it speaks of, with the name of the holiday or with the ``other`` occasion."""

    trouble: Trouble
    day: date
    name: str = ""
    other: Occasion | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Ground:
    """What a plan is made on: the days, what takes them already (in order of start), and the rooms."""

    calendar: Calendar
    occasions: tuple[Occasion, ...] = ()
    rooms: tuple[RoomRow, ...] = ()
    _by_day: dict[date, list[Occasion]] = field(default_factory=dict, init=False, compare=False, repr=False)

    def __post_init__(self) -> None:
        for each in self.occasions:
            for day in each.days:
                self._by_day.setdefault(day, []).append(each)

    def on(self, days: Iterable[date]) -> list[Occasion]:
        """What touches some days."""
        return [each for day in days for each in self._by_day.get(day, ())]


@dataclass(frozen=True, slots=True, kw_only=True)
class Wish:
    """A ``model`` once more, on the day ``asked`` by its rule, at ``hour``; ``id`` tells it from those of its plan.

    ``chosen`` and ``is_ticked`` are what somebody decided, over what is proposed; ``known`` is what its rule says.
    """

    id: str
    model: Occasion
    habit: Habit
    asked: date
    hour: time
    theme: str = ""
    known: Remark | None = None
    chosen: date | None = None
    is_ticked: bool | None = None

    @property
    def title(self) -> str:
        return self.habit.title(self.theme.strip()) or self.model.kind_name

    @property
    def lacks_theme(self) -> bool:
        """Whether its title does not tell yet what it is about."""
        is_needed = self.habit.has_theme or not self.habit.beginning
        return is_needed and not self.theme.strip() and not self.model.is_meeting

    def on(self, day: date) -> Occasion:
        """What it would be on a day, as long as its model and in the same room."""
        starts = datetime.combine(day, self.hour)
        ends = starts + (self.model.ends - self.model.starts)
        return replace(self.model, title=self.title, starts=starts, ends=ends)


@dataclass(frozen=True, slots=True, kw_only=True)
class Line:
    """What a wish comes to: its day, the ``room`` that takes the place of its own, and why."""

    wish: Wish
    day: date
    room: RoomRow | None = None
    remarks: tuple[Remark, ...] = ()

    @property
    def id(self) -> str:
        return self.wish.id

    @property
    def is_ticked(self) -> bool:
        """Whether it is to be made; an assembly never is, its date is the board's to set."""
        if self.wish.is_ticked is None or self.wish.model.is_assembly:
            return not any(each.trouble in LEFT_OUT for each in self.remarks)
        return self.wish.is_ticked

    @property
    def remark(self) -> Remark | None:
        """The one that is said in the list: of a line that is left out, why it is."""
        first = (each for each in self.remarks if self.is_ticked or each.trouble in LEFT_OUT)
        return next(first, next(iter(self.remarks), None))

    @property
    def needs_a_look(self) -> bool:
        """Whether something is said of it, other than that it is there already."""
        return bool(self.remarks) and self.twin is None

    @property
    def twin(self) -> Occasion | None:
        """The like of it that is there already."""
        return next((each.other for each in self.remarks if each.trouble is Trouble.PLANNED), None)

    @property
    def completed(self) -> Occasion | None:
        """The draft that waited for the theme of this line: it is given it, and no second one is made."""
        draft = self.unnamed
        return draft if draft is not None and draft.title != self.wish.title else None

    @property
    def unnamed(self) -> Occasion | None:
        """Its twin, where that is a draft without a theme."""
        twin = self.twin
        return twin if twin and twin.is_draft and twin.title == replace(self.wish, theme="").title else None

    @property
    def awaits_theme(self) -> bool:
        """Whether a theme is still to be typed: for what is to be made, or for its draft."""
        return self.wish.lacks_theme and (self.is_ticked or self.unnamed is not None)

    @property
    def occasion(self) -> Occasion:
        made = self.wish.on(self.day)
        return made if self.room is None else replace(made, place=self.room.name)


def judge(wishes: Sequence[Wish], ground: Ground) -> tuple[Line, ...]:
    """The line of each wish, in their order. Lines that are ticked take their day and their room from later ones."""
    lines: dict[str, Line] = {}
    planned: list[Line] = []
    # What has to leave a holiday looks for a day once all others have theirs.
    for wish in sorted(wishes, key=lambda wish: _has_to_move(wish, ground.calendar)):
        line = lines[wish.id] = _line(wish, ground, planned)
        if line.is_ticked:
            planned.append(line)
    return tuple(lines[wish.id] for wish in wishes)


def is_free(wish: Wish, day: date, ground: Ground, planned: Sequence[Line] = ()) -> bool:
    """Whether nothing at all would have to be said of a day."""
    return not any(_of_the_day(wish, day, ground.calendar)) and not any(_clashes(wish, wish.on(day), ground, planned))


def other_days(line: Line, calendar: Calendar) -> tuple[date, ...]:
    """The days to offer for a line, its own among them: around the one asked for, and the same a week later."""
    asked = line.wish.asked
    beside = (day for day in (asked - DAY, asked + DAY) if day.weekday() <= _FRIDAY or asked.weekday() > _FRIDAY)
    offered = {day for day in (*beside, asked + WEEK) if not calendar.holiday(day)} | {asked}
    return tuple(sorted({day for day in offered if day >= calendar.today} | {line.day}))


def _has_to_move(wish: Wish, calendar: Calendar) -> bool:
    is_settled = wish.chosen is not None or (wish.known is not None and wish.known.trouble is Trouble.PLANNED)
    return not is_settled and _holiday(wish, wish.asked, calendar) is not None


def _line(wish: Wish, ground: Ground, planned: Sequence[Line]) -> Line:
    calendar, day = ground.calendar, wish.chosen or wish.asked
    if wish.model.is_assembly:
        return Line(wish=wish, day=day, remarks=(Remark(Trouble.ASSEMBLY, day),))
    remarks = [] if wish.known is None or wish.chosen is not None else [wish.known]
    if draft := Line(wish=wish, day=day, remarks=tuple(remarks)).unnamed:  # it has its day already
        return Line(wish=wish, day=draft.day, remarks=tuple(remarks))
    if _has_to_move(wish, calendar) and (holiday := _holiday(wish, day, calendar)) is not None:
        near = (day + WEEK, day - WEEK, day + 2 * WEEK)  # 1 and 8 May are a week apart
        weeks = [each for each in near if not any(map(calendar.holiday, wish.on(each).days))][:2] or [near[0]]
        day = next((each for each in weeks if is_free(wish, each, ground, planned)), weeks[0])
        remarks.append(replace(holiday, trouble=Trouble.MOVED))
    remarks += _of_the_day(wish, day, calendar)
    if _holiday(wish, day, calendar) is None:  # that of its model: it stays there, and it is said before it is made
        named = ((each, calendar.holiday(each)) for each in wish.on(day).days)
        remarks += [Remark(Trouble.HOLIDAY, each, name) for each, name in named if name][:1]
    room = None
    clashes = {each.trouble: each for each in _clashes(wish, wish.on(day), ground, planned)}
    if Trouble.PLANNED in clashes or any(each.trouble is Trouble.PLANNED for each in remarks):
        clashes = {} if wish.known in remarks else {Trouble.PLANNED: clashes[Trouble.PLANNED]}
    elif Trouble.ROOM_TAKEN in clashes and (room := _other_room(wish, day, ground, planned)) is not None:
        clashes[Trouble.ROOM_TAKEN] = replace(clashes[Trouble.ROOM_TAKEN], trouble=Trouble.OTHER_ROOM, name=room.name)
    order = list(Trouble)
    said = sorted((*remarks, *clashes.values()), key=lambda each: order.index(each.trouble))
    return Line(wish=wish, day=day, room=room, remarks=tuple(said))


def _holiday(wish: Wish, day: date, calendar: Calendar) -> Remark | None:
    """The holiday that it would touch, unless its model was held on that very one."""
    meant = {calendar.holiday(each) for each in wish.model.days} | {""}
    named = ((each, calendar.holiday(each)) for each in wish.on(day).days)
    return next((Remark(Trouble.HOLIDAY, each, name) for each, name in named if name not in meant), None)


def _of_the_day(wish: Wish, day: date, calendar: Calendar) -> Iterator[Remark]:
    if holiday := _holiday(wish, day, calendar):
        yield holiday
    if bridge := calendar.bridge(day):
        yield Remark(Trouble.BRIDGE, day, bridge)
    if day < calendar.today:
        yield Remark(Trouble.PAST, day)
    if calendar.is_closed(day):
        yield Remark(Trouble.CLOSED, day)


def _clashes(wish: Wish, made: Occasion, ground: Ground, planned: Sequence[Line]) -> Iterator[Remark]:
    """With what exists, and with other lines unless their models stood side by side as well."""
    days = made.days
    near = [line for line in planned if abs(line.day - made.day) <= WEEK and {*days} & {*line.occasion.days}]
    others: list[tuple[Occasion, Occasion | None]] = [(each, None) for each in ground.on(days)]
    others += [(line.occasion, None if line.wish.model is wish.model else line.wish.model) for line in near]
    for other, model in others:
        is_itself = (other.sort, other.body_id, other.starts) == (made.sort, made.body_id, made.starts)
        if is_itself and wish.habit.begins(other.title) and not (model and model.starts == wish.model.starts):
            yield Remark(Trouble.PLANNED, made.day, other=other)
        elif made.shares_room(other) and not (model and wish.model.shares_room(model)):
            yield Remark(Trouble.ROOM_TAKEN, made.day, other=other)
        elif made.shares_public(other) and not (model and wish.model.shares_public(model)):
            yield Remark(Trouble.SAME_PUBLIC, made.day, other=other)


def _other_room(wish: Wish, day: date, ground: Ground, planned: Sequence[Line]) -> RoomRow | None:
    """The most used of the free rooms of its town that have enough places; one that served once is somebody's own."""
    made = wish.on(day)
    needed = made.capacity or made.present_count
    others = [*ground.on(made.days), *(line.occasion for line in planned)]
    fitting = (
        room
        for room in ground.rooms
        if room.used_count > 1
        and bare(room.city) == bare(made.city)
        and (room.places or 0) >= needed
        and not any(map(replace(made, place=room.name).shares_room, others))
    )
    return next(fitting, None)
