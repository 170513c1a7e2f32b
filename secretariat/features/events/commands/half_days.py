"""Define the command that saves a half-day session of an event."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, time

from secretariat.core.field_copying_and_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.features.events.rules.half_days import HalfDayHours


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveHalfDay:
    """Add a half-day to an event, or change the hours of the one that it ``replaces``. Raises ``ValidationError``."""

    event_id: int
    starts_on: date
    starts: time
    ends: time
    replaces: HalfDayHours | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        if self.ends <= self.starts:
            check.add_error("ends", N_("The end comes before the start: check the dates and the hours."))
        check.check_years()
        check.finish()
