"""List the classes and save their schedules."""

from __future__ import annotations

from dataclasses import fields, replace

from secretariat.core.errors import StaleRecordError, UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.features.association.base_service import BaseService, query_method, today_query_method
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.classes import queries
from secretariat.features.classes.commands import SaveSchedule
from secretariat.features.dues.queries.classes import load_schedules
from secretariat.features.dues.queries.season_periods import load_season
from secretariat.features.dues.rules.classes import NO_SCHEDULE, Schedule
from secretariat.features.dues.service.class_schedules import change_schedule
from secretariat.features.members.models import Activity


class ClassService(BaseService):
    """A season is given by its starting ``year``; None means the running one."""

    classes = today_query_method(queries.load_classes)
    teacher_lists = today_query_method(queries.load_teacher_lists)
    phones = today_query_method(queries.load_phones)
    detail_titles = query_method(queries.load_detail_titles)

    def save_schedule(self, command: SaveSchedule) -> int:
        """Save a class's schedule for one season, and return its activity id.

        Raises ``ValidationError`` if its dates miss the season, and ``StaleRecordError`` if a colleague has just
        changed the same field.
        """
        with self._store.write() as unit:
            activity = unit.get(Activity, command.activity_id)
            season = load_season(unit.session, command.year)
            stored = load_schedules(unit.session, command.year).get(activity.id, NO_SCHEDULE)
            schedule = _apply_changes(stored, command.over or stored, command.schedule)
            _check_dates(schedule, season)

            if schedule != stored:
                change_schedule(unit, activity.id, command.year, schedule)
                unit.label(N_("Schedule of “{name}” saved for {year}"), name=activity.name, year=season.label)
            return activity.id


def _apply_changes(stored: Schedule, seen: Schedule, typed: Schedule) -> Schedule:
    """Return the stored schedule with the fields that the user changed."""
    changes = {}
    for field in fields(Schedule):
        value = getattr(typed, field.name)
        if value != getattr(seen, field.name):
            if getattr(stored, field.name) not in (value, getattr(seen, field.name)):
                raise StaleRecordError
            changes[field.name] = value
    return replace(stored, **changes)


def _check_dates(schedule: Schedule, season: MembershipPeriod) -> None:
    """Refuse dates that belong to another season. A class may overrun its season, as when that is the calendar year."""
    error = UserError(N_("This date is outside the season {year}. Check the year."), year=season.label)
    if (schedule.starts_on or season.starts_on) > min(schedule.ends_on or season.ends_on, season.ends_on):
        raise ValidationError({"starts_on" if schedule.starts_on else "ends_on": error})
    if (schedule.ends_on or season.ends_on) < season.starts_on:
        raise ValidationError({"ends_on": error})
