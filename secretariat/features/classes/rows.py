"""Define the rows of classes and of their pupils."""

from collections.abc import Mapping
from datetime import date

from secretariat.core.structs import Struct
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.rows.class_places import WaitingRow
from secretariat.features.dues.rules.classes import Schedule


class ClassRow(Struct, frozen=True, kw_only=True):
    """A class in one season.

    Attributes:
        id: That of its activity.
        pupils: The names of those who hold a place, by party id, in alphabetical order.
        to_renew: The same for its former pupils who have yet to renew.
        stopped_on: The day on which the whole class was stopped, if it was.
        last_pupil_ids: The party ids of those who took it until that day.
    """

    id: int
    name: str
    season: MembershipPeriod
    schedule: Schedule
    pupils: Mapping[int, str]
    to_renew: Mapping[int, str]
    waiting: tuple[WaitingRow, ...] = ()
    stopped_on: date | None = None
    last_pupil_ids: tuple[int, ...] = ()


class SeasonClasses(Struct, frozen=True, kw_only=True):
    """The classes of a season, with the labels of all the seasons that can be listed, by starting year."""

    season: MembershipPeriod
    rows: tuple[ClassRow, ...]
    season_labels: Mapping[int, str]
    is_next_season_open: bool = False

    @property
    def running_rows(self) -> list[ClassRow]:
        """Return the classes that were not stopped."""
        return [row for row in self.rows if row.stopped_on is None]


class ListedPupil(Struct, frozen=True, kw_only=True):
    """A line of a teacher's list. ``phone`` is that of ``parent`` if she is named, and else the pupil's own."""

    name: str
    age: int | None
    parent: str
    phone: str
    detail: str


class TeacherList(Struct, frozen=True, kw_only=True):
    """The list of a class for its teacher.

    Attributes:
        weeks: The date that heads the column of each coming week.
        detail_title: Title of the column of the pupils' ``detail``; empty if there is none.
    """

    row: ClassRow
    printed_on: date
    pupils: tuple[ListedPupil, ...]
    weeks: tuple[date, ...]
    detail_title: str
