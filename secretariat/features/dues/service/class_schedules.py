"""Write the schedules of classes, within a unit of work (docs/design/members.md#classes)."""

from datetime import date

from sqlalchemy import select

from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_date
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_today
from secretariat.features.dues.models import ClassSchedule, ClassSlot
from secretariat.features.dues.queries.class_pupils import load_season_pupils
from secretariat.features.dues.queries.classes import load_schedules
from secretariat.features.dues.queries.season_periods import find_open_next_season, load_period
from secretariat.features.dues.rules.classes import NO_PUPILS, NO_SCHEDULE, Schedule
from secretariat.features.dues.service.record_following import mark_followed
from secretariat.features.dues.service.renewal_choices import drop_from_renewals
from secretariat.features.members.models import Activity


def change_schedule(unit: WriteUnit, activity_id: int, year: int, schedule: Schedule) -> None:
    """Give a class its schedule for the season that starts in ``year``.

    The next season, once it is open, keeps the schedule that it had. If it had none, it starts from this one.
    """
    session = unit.session
    today = load_today(unit)
    latest_season = find_open_next_season(session, today) or load_period(session, today)
    if year < latest_season.year and (following := load_schedules(session, year + 1).get(activity_id)):
        write_schedule(unit, activity_id, year + 1, following)
    write_schedule(unit, activity_id, year, schedule)


def mark_class_stopped(unit: WriteUnit, activity_id: int, year: int, on: date) -> None:
    """Mark a class as stopped for the rest of the season that starts in ``year``, unless it still has a pupil.

    Its last day stays, because the weeks left are counted up to it and the next season copies it.
    """
    session = unit.session
    session.flush()
    pupils = load_season_pupils(session, max(on, load_today(unit)), year).get(activity_id, NO_PUPILS)
    if pupils.enrolled_ids or unit.get(Activity, activity_id).is_supplement:
        return

    write_schedule(unit, activity_id, year, load_schedules(session, year).get(activity_id, NO_SCHEDULE))
    session.scalars(select(ClassSchedule).filter_by(activity_id=activity_id, year=year)).one().stopped_on = on
    drop_from_renewals(unit, activity_id, year, pupils.to_renew_ids)
    mark_followed(unit)  # they may still take the class in the running season

    name = unit.get(Activity, activity_id).name
    unit.label(N_("Class “{name}” stopped on {date}"), name=name, date=format_date(on))


def copy_schedule(unit: WriteUnit, former_id: int, activity_id: int, year: int) -> None:
    """Give a class the schedule of the one that it replaces in the season that starts in ``year``."""
    if schedule := load_schedules(unit.session, year).get(former_id):
        write_schedule(unit, activity_id, year, schedule)


def delete_schedules(unit: WriteUnit, activity_id: int) -> None:
    """Delete a class's schedules of all seasons, so that the class can be deleted."""
    for record in load_records_by(unit.session, ClassSchedule.activity_id, activity_id):
        for slot in load_records_by(unit.session, ClassSlot.schedule_id, record.id):
            unit.delete(slot)
        unit.delete(record)


def write_schedule(unit: WriteUnit, activity_id: int, year: int, schedule: Schedule) -> None:
    """Save a class's schedule from the season that starts in ``year`` until its next one."""
    record = unit.session.scalar(select(ClassSchedule).filter_by(activity_id=activity_id, year=year))
    if record is not None and load_schedules(unit.session, year)[activity_id] == schedule:
        return

    record = record or ClassSchedule(activity_id=activity_id, year=year)
    record.starts_on = schedule.starts_on
    record.ends_on = schedule.ends_on
    record.teacher = schedule.teacher
    record.capacity = schedule.capacity
    unit.add(record)
    unit.touch(record)

    for former in load_records_by(unit.session, ClassSlot.schedule_id, record.id):
        unit.delete(former)
    for slot in schedule.slots:
        unit.add(
            ClassSlot(schedule_id=record.id, weekday=slot.weekday, starts=slot.starts, ends=slot.ends, place=slot.place)
        )
