"""Save and read the schedules of a dance club's classes."""

from datetime import time
from typing import Any

from secretariat.features.classes.commands import SaveSchedule
from secretariat.features.classes.rows import ClassRow
from secretariat.features.classes.service import ClassService
from secretariat.features.dues.rules.classes import Slot
from tests.helpers.dance_club import DanceClub

WEDNESDAY = Slot(weekday=2, starts=time(14), ends=time(15, 30), place="Studio")
MONDAY = Slot(weekday=0, starts=time(18))


def save_jazz(club: DanceClub, year: int = 2026, **fields: Any) -> None:
    club.app.service(ClassService).save_schedule(SaveSchedule(activity_id=club.jazz, year=year, **fields))


def get_class(club: DanceClub, name: str = "Jazz", year: int | None = None) -> ClassRow:
    return next(row for row in club.app.service(ClassService).classes(year).rows if row.name == name)
