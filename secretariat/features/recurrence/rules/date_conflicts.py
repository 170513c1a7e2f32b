"""Check planned dates for holidays and clashes, and move them; every change gets a remark."""

from __future__ import annotations

import enum
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time

from secretariat.core.text_normalization import name_key
from secretariat.features.events.rows.kinds_and_venues import VenueRow
from secretariat.features.recurrence.rules import DAY, WEEK, AssociationCalendar
from secretariat.features.recurrence.rules.monthly_pattern_detection import RecurrencePattern, ScheduledOccasion

_FRIDAY = 4


class SchedulingIssue(enum.StrEnum):
    """Issue with a planned date, in display order."""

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


EXCLUDING_ISSUES = frozenset(
    {
        SchedulingIssue.ASSEMBLY,
        SchedulingIssue.PLANNED,
        SchedulingIssue.PAST,
        SchedulingIssue.UNUSUAL_MONTH,
        SchedulingIssue.CLOSED,
    }
)
"""Issues that leave a line unticked by default."""


@dataclass(frozen=True, slots=True)
class SchedulingRemark:
    """Hold an issue on a date, with the name of the holiday or room, or the ``other`` occasion involved."""

    trouble: SchedulingIssue
    day: date
    name: str = ""
    other: ScheduledOccasion | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class RecurrenceContext:
    """Hold the calendar, the existing events and meetings sorted by start, and the rooms."""

    calendar: AssociationCalendar
    occasions: tuple[ScheduledOccasion, ...] = ()
    rooms: tuple[VenueRow, ...] = ()
    _by_day: dict[date, list[ScheduledOccasion]] = field(default_factory=dict, init=False, compare=False, repr=False)

    def __post_init__(self) -> None:
        for occasion in self.occasions:
            for day in occasion.days:
                self._by_day.setdefault(day, []).append(occasion)

    def on(self, days: Iterable[date]) -> list[ScheduledOccasion]:
        """Return the events and meetings that take place on any of the dates."""
        return [occasion for day in days for occasion in self._by_day.get(day, ())]


@dataclass(frozen=True, slots=True, kw_only=True)
class OccurrenceRequest:
    """Request one repetition of ``model`` on the date given by its rule; ``id`` is unique in the plan.

    ``chosen_date`` and ``is_ticked`` are the user's overrides. ``rule_remark`` is an issue that the rule already found.
    """

    id: str
    model: ScheduledOccasion
    pattern: RecurrencePattern
    asked: date
    hour: time
    theme: str = ""
    known: SchedulingRemark | None = None
    chosen_date: date | None = None
    is_ticked: bool | None = None

    @property
    def title(self) -> str:
        return self.pattern.title(self.theme.strip()) or self.model.kind_name

    @property
    def lacks_theme(self) -> bool:
        """Return whether the event's title still needs a theme."""
        is_needed = self.pattern.has_theme or not self.pattern.prefix
        return is_needed and not self.theme.strip() and not self.model.is_meeting

    def on(self, day: date) -> ScheduledOccasion:
        """Build the copy as it would be on a date, with the original's duration and room."""
        starts = datetime.combine(day, self.hour)
        ends = starts + (self.model.ends - self.model.starts)
        return replace(self.model, title=self.title, starts=starts, ends=ends)


@dataclass(frozen=True, slots=True, kw_only=True)
class PlannedOccurrence:
    """Hold a scheduled request: its final date, any replacement ``room``, and the remarks."""

    request: OccurrenceRequest
    day: date
    room: VenueRow | None = None
    remarks: tuple[SchedulingRemark, ...] = ()

    @property
    def id(self) -> str:
        return self.request.id

    @property
    def is_ticked(self) -> bool:
        """Return whether the copy will be created; never for an assembly, whose date the board sets."""
        if self.request.is_ticked is None or self.request.model.is_assembly:
            return not any(remark.trouble in EXCLUDING_ISSUES for remark in self.remarks)
        return self.request.is_ticked

    @property
    def remark(self) -> SchedulingRemark | None:
        """Return the remark to show in the list; for an unticked line, the one that excludes it."""
        relevant = (remark for remark in self.remarks if self.is_ticked or remark.trouble in EXCLUDING_ISSUES)
        return next(relevant, next(iter(self.remarks), None))

    @property
    def needs_review(self) -> bool:
        """Return whether the line has remarks and is not a duplicate of an existing occasion."""
        return bool(self.remarks) and self.duplicate is None

    @property
    def duplicate(self) -> ScheduledOccasion | None:
        """Return the equivalent event or meeting that is already planned, or None."""
        return next((remark.other for remark in self.remarks if remark.trouble is SchedulingIssue.PLANNED), None)

    @property
    def draft_to_complete(self) -> ScheduledOccasion | None:
        """Return the existing draft that gets this line's theme instead of a new copy, or None."""
        draft = self.themeless_draft
        return draft if draft is not None and draft.title != self.request.title else None

    @property
    def themeless_draft(self) -> ScheduledOccasion | None:
        """Return the duplicate if it is a draft without a theme, else None."""
        duplicate = self.duplicate
        return (
            duplicate
            if duplicate and duplicate.is_draft and duplicate.title == replace(self.request, theme="").title
            else None
        )

    @property
    def awaits_theme(self) -> bool:
        """Return whether a theme must still be typed, for the new copy or its existing draft."""
        return self.request.lacks_theme and (self.is_ticked or self.themeless_draft is not None)

    @property
    def occasion(self) -> ScheduledOccasion:
        """Return the event or meeting moved to the planned day and, if there is one, the planned room."""
        candidate = self.request.on(self.day)
        return candidate if self.room is None else replace(candidate, place=self.room.name)


def schedule_occurrences(
    requests: Sequence[OccurrenceRequest], context: RecurrenceContext
) -> tuple[PlannedOccurrence, ...]:
    """Resolve the date, room and remarks of each request, keeping their order.

    Ticked lines reserve their date and room against later ones.
    """
    lines: dict[str, PlannedOccurrence] = {}
    planned: list[PlannedOccurrence] = []
    # Requests that must move off a holiday are scheduled last.
    for request in sorted(requests, key=lambda request: _has_to_move(request, context.calendar)):
        line = lines[request.id] = _schedule_request(request, context, planned)
        if line.is_ticked:
            planned.append(line)
    return tuple(lines[request.id] for request in requests)


def is_date_free(
    request: OccurrenceRequest, day: date, context: RecurrenceContext, planned: Sequence[PlannedOccurrence] = ()
) -> bool:
    """Return whether a request would have no scheduling issue on a date."""
    return not any(_iter_calendar_remarks(request, day, context.calendar)) and not any(
        _iter_clashes(request, request.on(day), context, planned)
    )


def list_alternative_dates(line: PlannedOccurrence, calendar: AssociationCalendar) -> tuple[date, ...]:
    """List the dates to offer for a line: its own, those around the rule's date, and one week later."""
    rule_date = line.request.asked
    adjacent = (
        day for day in (rule_date - DAY, rule_date + DAY) if day.weekday() <= _FRIDAY or rule_date.weekday() > _FRIDAY
    )
    candidates = {day for day in (*adjacent, rule_date + WEEK) if not calendar.get_holiday_name(day)} | {rule_date}
    return tuple(sorted({day for day in candidates if day >= calendar.today} | {line.day}))


def _has_to_move(request: OccurrenceRequest, calendar: AssociationCalendar) -> bool:
    is_settled = request.chosen_date is not None or (
        request.known is not None and request.known.trouble is SchedulingIssue.PLANNED
    )
    return not is_settled and _find_holiday_clash(request, request.asked, calendar) is not None


def _schedule_request(
    request: OccurrenceRequest, context: RecurrenceContext, planned: Sequence[PlannedOccurrence]
) -> PlannedOccurrence:
    calendar, day = context.calendar, request.chosen_date or request.asked
    if request.model.is_assembly:
        return PlannedOccurrence(request=request, day=day, remarks=(SchedulingRemark(SchedulingIssue.ASSEMBLY, day),))
    remarks = [] if request.known is None or request.chosen_date is not None else [request.known]
    if draft := PlannedOccurrence(
        request=request, day=day, remarks=tuple(remarks)
    ).themeless_draft:  # the draft already has a date
        return PlannedOccurrence(request=request, day=draft.day, remarks=tuple(remarks))
    if _has_to_move(request, calendar) and (holiday := _find_holiday_clash(request, day, calendar)) is not None:
        near = (day + WEEK, day - WEEK, day + 2 * WEEK)  # 1 and 8 May are a week apart
        weeks = [option for option in near if not any(map(calendar.get_holiday_name, request.on(option).days))][:2] or [
            near[0]
        ]
        day = next((option for option in weeks if is_date_free(request, option, context, planned)), weeks[0])
        remarks.append(replace(holiday, trouble=SchedulingIssue.MOVED))
    remarks += _iter_calendar_remarks(request, day, calendar)
    # the original was on the same holiday: keep the date, but warn
    if _find_holiday_clash(request, day, calendar) is None:
        holidays = ((covered, calendar.get_holiday_name(covered)) for covered in request.on(day).days)
        remarks += [SchedulingRemark(SchedulingIssue.HOLIDAY, covered, name) for covered, name in holidays if name][:1]
    room = None
    clashes = {clash.trouble: clash for clash in _iter_clashes(request, request.on(day), context, planned)}
    if SchedulingIssue.PLANNED in clashes or any(remark.trouble is SchedulingIssue.PLANNED for remark in remarks):
        clashes = {} if request.known in remarks else {SchedulingIssue.PLANNED: clashes[SchedulingIssue.PLANNED]}
    elif (
        SchedulingIssue.ROOM_TAKEN in clashes and (room := _find_other_room(request, day, context, planned)) is not None
    ):
        clashes[SchedulingIssue.ROOM_TAKEN] = replace(
            clashes[SchedulingIssue.ROOM_TAKEN], trouble=SchedulingIssue.OTHER_ROOM, name=room.name
        )
    order = list(SchedulingIssue)
    ordered = sorted((*remarks, *clashes.values()), key=lambda remark: order.index(remark.trouble))
    return PlannedOccurrence(request=request, day=day, room=room, remarks=tuple(ordered))


def _find_holiday_clash(
    request: OccurrenceRequest, day: date, calendar: AssociationCalendar
) -> SchedulingRemark | None:
    """Return a remark if the copy would fall on a holiday, unless the original was on the same holiday."""
    intended = {calendar.get_holiday_name(covered) for covered in request.model.days} | {""}
    holidays = ((covered, calendar.get_holiday_name(covered)) for covered in request.on(day).days)
    return next(
        (
            SchedulingRemark(SchedulingIssue.HOLIDAY, covered, name)
            for covered, name in holidays
            if name not in intended
        ),
        None,
    )


def _iter_calendar_remarks(
    request: OccurrenceRequest, day: date, calendar: AssociationCalendar
) -> Iterator[SchedulingRemark]:
    if holiday := _find_holiday_clash(request, day, calendar):
        yield holiday
    if bridge := calendar.get_bridged_holiday(day):
        yield SchedulingRemark(SchedulingIssue.BRIDGE, day, bridge)
    if day < calendar.today:
        yield SchedulingRemark(SchedulingIssue.PAST, day)
    if calendar.is_closed(day):
        yield SchedulingRemark(SchedulingIssue.CLOSED, day)


def _iter_clashes(
    request: OccurrenceRequest,
    candidate: ScheduledOccasion,
    context: RecurrenceContext,
    planned: Sequence[PlannedOccurrence],
) -> Iterator[SchedulingRemark]:
    """Yield clashes with existing occasions, and with other lines unless their originals clashed too."""
    days = candidate.days
    near = [line for line in planned if abs(line.day - candidate.day) <= WEEK and {*days} & {*line.occasion.days}]
    others: list[tuple[ScheduledOccasion, ScheduledOccasion | None]] = [
        (occasion, None) for occasion in context.on(days)
    ]
    others += [(line.occasion, None if line.request.model is request.model else line.request.model) for line in near]
    for other, model in others:
        is_duplicate = (other.sort, other.body_id, other.starts) == (
            candidate.sort,
            candidate.body_id,
            candidate.starts,
        )
        if (
            is_duplicate
            and request.pattern.matches_title(other.title)
            and not (model and model.starts == request.model.starts)
        ):
            yield SchedulingRemark(SchedulingIssue.PLANNED, candidate.day, other=other)
        elif candidate.shares_room(other) and not (model and request.model.shares_room(model)):
            yield SchedulingRemark(SchedulingIssue.ROOM_TAKEN, candidate.day, other=other)
        elif candidate.shares_audience(other) and not (model and request.model.shares_audience(model)):
            yield SchedulingRemark(SchedulingIssue.SAME_PUBLIC, candidate.day, other=other)


def _find_other_room(
    request: OccurrenceRequest, day: date, context: RecurrenceContext, planned: Sequence[PlannedOccurrence]
) -> VenueRow | None:
    """Return the most used free room in the same town with enough seats, or None.

    Rooms used only once are assumed to be private.
    """
    candidate = request.on(day)
    needed = candidate.capacity or candidate.present_count
    others = [*context.on(candidate.days), *(line.occasion for line in planned)]
    fitting = (
        room
        for room in context.rooms
        if room.used_count > 1
        and name_key(room.city) == name_key(candidate.city)
        and (room.capacity or 0) >= needed
        and not any(map(replace(candidate, place=room.name).shares_room, others))
    )
    return next(fitting, None)
