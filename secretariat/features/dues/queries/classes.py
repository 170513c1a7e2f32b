"""Load the schedules of a season's classes, and which of them were stopped."""

from __future__ import annotations

from collections import defaultdict
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.dues.models import ActivityChange, ClassSchedule, ClassSlot, Enrolment
from secretariat.features.dues.queries.class_pupils import load_season_pupils
from secretariat.features.dues.queries.season_periods import load_season
from secretariat.features.dues.rules.classes import NO_PUPILS, Schedule, Slot, move_schedule, sort_slots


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

    former_years = {record.year for record in latest.values()} - {year}
    seasons = {one: load_season(session, one) for one in (*former_years, year)} if former_years else {}

    schedules = {}
    for activity_id, record in latest.items():
        schedule = Schedule(
            slots=sort_slots(slots_by_schedule[record.id]),
            starts_on=record.starts_on,
            ends_on=record.ends_on,
            teacher=record.teacher,
            capacity=record.capacity,
        )
        is_own = record.year == year
        schedules[activity_id] = schedule if is_own else move_schedule(schedule, seasons[record.year], seasons[year])
    return schedules


def load_stop_days(session: Session, today: date, year: int) -> dict[int, date]:
    """Load by activity id the day on which each stopped class of the season that starts in ``year`` was stopped.

    A class that has a pupil again is running.
    """
    query = select(ClassSchedule.activity_id, ClassSchedule.stopped_on).where(
        ClassSchedule.year == year, ClassSchedule.stopped_on.is_not(None)
    )
    days = {activity_id: day for activity_id, day in session.execute(query) if day}
    pupils = load_season_pupils(session, today, year) if days else {}
    return {id_: day for id_, day in days.items() if not pupils.get(id_, NO_PUPILS).enrolled_ids}


def load_last_pupil_ids(session: Session, year: int, activity_id: int, stopped_on: date) -> set[int]:
    """Load the party ids of those who took a class until it was stopped."""
    query = (
        select(Enrolment.party_id)
        .join(ActivityChange)
        .where(Enrolment.year == year, ActivityChange.activity_id == activity_id)
        .where(ActivityChange.is_stop, ActivityChange.changed_on >= stopped_on)
    )
    return set(session.scalars(query))


def load_dropouts(session: Session, first_on: date, last_on: date) -> set[tuple[int, int]]:
    """Load the (party id, activity id) of the classes that were stopped, with no other in their place.

    ``first_on`` starts the season, and ``last_on`` is the last day that counts.
    """
    query = (
        select(Enrolment.party_id, ActivityChange.activity_id, ActivityChange.changed_on, ActivityChange.is_stop)
        .join(ActivityChange)
        .where(Enrolment.year == first_on.year, ActivityChange.changed_on > first_on)
        .where(ActivityChange.changed_on <= last_on)
    )
    rows = session.execute(query).all()
    starts = {(row.party_id, row.changed_on) for row in rows if not row.is_stop}
    return {(row.party_id, row.activity_id) for row in rows if (row.party_id, row.changed_on) not in starts}
