"""Load the schedules of a season's classes."""

from __future__ import annotations

from collections import defaultdict
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.date_arithmetic import add_months
from secretariat.features.dues.models import ClassSchedule, ClassSlot
from secretariat.features.dues.rules.classes import Schedule, Slot, sort_slots


def load_schedules(session: Session, year: int) -> dict[int, Schedule]:
    """Load by activity id the schedules of the season that starts in ``year``. A class may have none.

    As for prices, a season without a schedule of its own uses the last one, with its dates moved to that season.
    """
    query = select(ClassSchedule).where(ClassSchedule.year <= year).order_by(ClassSchedule.year)
    latest = {record.activity_id: record for record in session.scalars(query)}
    if not latest:
        return {}

    slots_by_schedule: defaultdict[int, list[Slot]] = defaultdict(list)
    schedule_ids = [record.id for record in latest.values()]
    for slot in session.scalars(
        select(ClassSlot).where(ClassSlot.schedule_id.in_(schedule_ids)).order_by(ClassSlot.id)
    ):
        slots_by_schedule[slot.schedule_id].append(
            Slot(weekday=slot.weekday, starts=slot.starts, ends=slot.ends, place=slot.place)
        )

    return {
        activity_id: Schedule(
            slots=sort_slots(slots_by_schedule[record.id]),
            starts_on=_add_years(record.starts_on, year - record.year),
            ends_on=_add_years(record.ends_on, year - record.year),
            teacher=record.teacher,
            capacity=record.capacity,
        )
        for activity_id, record in latest.items()
    }


def _add_years(day: date | None, years: int) -> date | None:
    return add_months(day, 12 * years) if day else None
