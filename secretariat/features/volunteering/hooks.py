"""Register what the volunteering feature contributes to the rest of the program."""

from __future__ import annotations

from datetime import date
from types import ModuleType
from typing import TYPE_CHECKING

from secretariat.features.accounting.hookspecs import VOLUNTEER_TIME
from secretariat.features.volunteering import FEATURE
from secretariat.hookspecs.database import MODELS
from secretariat.hookspecs.demo import DEMO_STEPS

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.demo.context import DemoContext
    from secretariat.features.accounting.rows import VolunteerPeriodRow


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.volunteering import models

    return [models]


@VOLUNTEER_TIME.implement(FEATURE)
def _load_volunteer_time(session: Session, first_on: date, last_on: date) -> tuple[VolunteerPeriodRow, ...]:
    from secretariat.features.volunteering.queries import load_hours_by_rate

    return load_hours_by_rate(session, first_on, last_on)


@DEMO_STEPS.implement(FEATURE, order=60)
def _create_demo_hours(demo: DemoContext) -> None:
    from secretariat.features.volunteering.demo import create_demo_hours

    create_demo_hours(demo.app, demo.profile, demo.board, demo.events, demo.today)


@DEMO_STEPS.implement(FEATURE, order=72)
def _record_older_demo_attendance(demo: DemoContext) -> None:
    from secretariat.demo.event_and_assembly_dates import compute_report_year
    from secretariat.features.volunteering.demo import record_attendance_hours

    record_attendance_hours(demo.app, range(demo.today.year - 2, compute_report_year(demo.today)))


@DEMO_STEPS.implement(FEATURE, order=84)
def _record_latest_demo_attendance(demo: DemoContext) -> None:
    from secretariat.demo.event_and_assembly_dates import compute_report_year
    from secretariat.features.volunteering.demo import record_attendance_hours

    record_attendance_hours(demo.app, range(compute_report_year(demo.today), demo.today.year + 1), pending_count=2)
