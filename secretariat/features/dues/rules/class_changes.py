"""Compute what a class costs a pupil who stops it, changes to it or resumes it during a season.

See docs/design/money.md#stopping-a-class.
"""

import enum
from collections.abc import Collection, Sequence
from datetime import date, timedelta
from decimal import Decimal

from secretariat.core.money import Currency, round_half_up
from secretariat.core.structs import Struct
from secretariat.features.dues.rules.classes import Schedule
from secretariat.features.ledger.rules.kinds import ZERO

_DAYS_PER_WEEK = 7


class LoweringChoice(enum.Enum):
    """An answer, other than a sum, to the question by how much a due is lowered."""

    NOTHING = enum.auto()
    WEEKS = enum.auto()


LoweringAnswer = LoweringChoice | Decimal
"""By how much a due is lowered for one class. A sum is for each pupil."""


class Lowering(Struct, frozen=True, kw_only=True):
    """What is taken off the cost of a class: ``weeks_off`` out of ``week_count``, or else a sum."""

    weeks_off: int = 0
    week_count: int = 0
    amount_off: Decimal = ZERO

    def compute(self, cost: Decimal, currency: Currency) -> Decimal:
        """Return the sum taken off a cost, which it never exceeds."""
        if self.week_count:
            return round_half_up(cost * self.weeks_off / self.week_count, currency)
        return min(self.amount_off, cost)


class ClassChange(Struct, frozen=True, kw_only=True):
    """The stop of a class, or its late start, even in place of another or after a stop. ``price`` is undiscounted."""

    activity_id: int
    changed_on: date
    is_stop: bool
    price: Decimal
    lowering: Lowering = Lowering()


def find_stops(changes: Sequence[ClassChange]) -> dict[int, ClassChange]:
    """Return by activity id the stops of the classes that were not resumed. ``changes`` are oldest first."""
    latest = {change.activity_id: change for change in changes}
    return {activity_id: change for activity_id, change in latest.items() if change.is_stop}


def find_substitute_ids(changes: Sequence[ClassChange]) -> set[int]:
    """Return the ids of the classes that a pupil first took in place of another."""
    stop_days = {(change.changed_on, change.activity_id) for change in changes if change.is_stop}
    firsts = {change.activity_id: change for change in reversed(changes)}
    return {
        activity_id
        for activity_id, first in firsts.items()
        if not first.is_stop and any(day == first.changed_on and id_ != activity_id for day, id_ in stop_days)
    }


def compute_lowered_cost(cost: Decimal, changes: Sequence[ClassChange], currency: Currency) -> Decimal:
    """Return what is left of a class's cost after its changes. Each start counts again from the whole cost."""
    left = cost
    for change in changes:
        before = left if change.is_stop else cost
        left = before - change.lowering.compute(before, currency)
    return left


def drop_last_change(changes: Sequence[ClassChange], activity_ids: Collection[int]) -> tuple[ClassChange, ...]:
    """Return the changes without the last one of each of some classes."""
    last_ranks = {change.activity_id: rank for rank, change in enumerate(changes)}
    dropped_ranks = {last_ranks.get(activity_id) for activity_id in activity_ids}
    return tuple(change for rank, change in enumerate(changes) if rank not in dropped_ranks)


def count_weeks_off(
    earlier: Sequence[ClassChange], on: date, first_on: date, end_on: date, schedule: Schedule, *, is_stop: bool
) -> Lowering:
    """Return the share of a class's weeks that a pupil does not take because she stops or starts it on a day.

    For a stop, those are the weeks left out of her own. For a start, they are those that she has missed.

    Args:
        earlier: Her changes of that class so far.
        first_on: The day on which the class began for her, unless it began with one of those changes.
        end_on: The day after the class's last.
    """
    lesson_days = _list_week_openings(schedule, first_on, end_on)

    def count_left(day: date) -> int:
        if lesson_days is not None:
            return sum(lesson_on >= day for lesson_on in lesson_days)
        return round(max((end_on - max(day, first_on)).days, 0) / _DAYS_PER_WEEK)

    taken_count = 0
    since = first_on
    for change in earlier:
        if change.is_stop:
            taken_count += count_left(since) - count_left(change.changed_on)
        since = change.changed_on

    if is_stop:
        return Lowering(weeks_off=count_left(on), week_count=taken_count + count_left(since))
    week_count = count_left(first_on)
    return Lowering(weeks_off=week_count - taken_count - count_left(on), week_count=week_count)


def _list_week_openings(schedule: Schedule, first_on: date, end_on: date) -> list[date] | None:
    """List the first lesson of each week that has one before ``end_on``; None if the class's days are unknown."""
    weekdays = {slot.weekday for slot in schedule.slots}
    if not weekdays:
        known_on = schedule.starts_on or schedule.ends_on
        if known_on is None:
            return None
        weekdays = {known_on.weekday()}

    by_monday: dict[date, date] = {}
    for offset in range((end_on - first_on).days):
        day = first_on + timedelta(offset)
        if day.weekday() in weekdays:
            by_monday.setdefault(day - timedelta(day.weekday()), day)
    return list(by_monday.values())
