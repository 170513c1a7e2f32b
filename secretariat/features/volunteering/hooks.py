"""Register what the volunteering feature contributes to the rest of the program."""

from __future__ import annotations

from datetime import date
from types import ModuleType
from typing import TYPE_CHECKING

from secretariat.features.accounting.hookspecs import VOLUNTEER_TIME
from secretariat.features.volunteering import FEATURE
from secretariat.hookspecs.database import MODELS

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.features.accounting.rows import VolunteerPeriodRow


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.volunteering import models

    return [models]


@VOLUNTEER_TIME.implement(FEATURE)
def _load_volunteer_time(session: Session, first_on: date, last_on: date) -> tuple[VolunteerPeriodRow, ...]:
    from secretariat.features.volunteering.queries import load_hours_by_rate

    return load_hours_by_rate(session, first_on, last_on)
