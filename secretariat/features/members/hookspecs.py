"""Declare the hooks through which higher features take part in the actions on members."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.db.unit_of_work import WriteUnit
    from secretariat.features.members.season_rows import SeasonEnrolments


ENROL_NEW_MEMBER: Hook[Callable[[WriteUnit, int, int, Decimal | None], None]] = Hook()
"""Enrol the party with this id, just added, for the season that starts in this year, at this amount if there is one."""

BEFORE_DELETION: Hook[Callable[[WriteUnit, Sequence[int]], None]] = Hook()
"""Remove the rows that the program created by itself for the parties with these ids, which are about to be deleted."""

ENROLMENTS: Hook[Callable[[Session, int, date | None, Collection[int] | None], SeasonEnrolments]] = Hook()
"""Load the enrolments of the season that starts in a year, on a day or else at its end, for some parties or all."""

ADD_TASKS: Hook[Callable[[WriteUnit, int, Sequence[tuple[str, date | None]]], None]] = Hook()
"""Create the tasks, given as (text, due date), that were typed in the form of the party with this id."""
