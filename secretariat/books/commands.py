"""What may be asked of the accounts."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_


@dataclass(frozen=True, slots=True, kw_only=True)
class Unlock:
    """Open the accounts again from a day on, with the reason; every lock that holds that day is lifted."""

    first_on: date
    reason: str

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze("reason")
        check.require("reason", N_("Say why: the reason stays in the history."))
        check.finish()
