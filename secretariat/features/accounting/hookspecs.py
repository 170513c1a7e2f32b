"""Declare the hooks by which other features contribute to the accounts."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from datetime import date
from typing import TYPE_CHECKING

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.features.accounting.rows import VolunteerPeriodRow

VOLUNTEER_TIME: Hook[Callable[[Session, date, date], Iterable[VolunteerPeriodRow]]] = Hook()
"""Load the volunteer time between two inclusive dates, per hourly rate, for the annex of the accounts."""
