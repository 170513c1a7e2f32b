"""What may be asked of the half-days of an event."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, time

from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_
from secretariat.events.rules.half_days import Hours


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveHalfDay:
    """Add a half-day to an event, or give other hours to the one that it ``replaces``. Raises ``Invalid``."""

    event_id: int
    starts_on: date
    starts: time
    ends: time
    replaces: Hours | None = None

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        if self.ends <= self.starts:
            check.refuse("ends", N_("The end comes before the start: check the dates and the hours."))
        check.years()
        check.finish()
