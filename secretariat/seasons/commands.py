"""What may be asked of seasons."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, time

from secretariat.base.dates import add_months
from secretariat.base.errors import Refusal
from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_
from secretariat.events.rows.kinds import RoomRow
from secretariat.seasons.rules.judging import Line, Trouble


@dataclass(frozen=True, slots=True, kw_only=True)
class Copy:
    """The occasion of the key ``model`` once more, from a local day and hour on; in ``room`` if not in its own.

    One that ``is_forced`` is made though its room is taken or the like of it is there: that was read. ``id`` is the
    caller's. The draft of the key that it ``completes`` gets its title instead. Raises ``Invalid``.
    """

    id: str = ""
    model: str
    title: str
    day: date
    hour: time
    room: RoomRow | None = None
    is_draft: bool = False
    is_forced: bool = False
    completes: str = ""

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze("title")
        check.require("title", N_("Give the event a title."))
        check.years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class Repeat:
    """Make some copies as one action. Raises ``Refusal`` for none."""

    copies: tuple[Copy, ...]

    def __post_init__(self) -> None:
        if not self.copies:
            raise Refusal(N_("No date is ticked: there is nothing to create."))

    @classmethod
    def of(cls, lines: Iterable[Line]) -> Repeat:
        """The lines that are ticked; one whose theme is still to be found is a draft."""
        return cls(copies=tuple(copy_of(line) for line in lines if line.is_ticked))


def copy_of(line: Line) -> Copy:
    """What a line asks for."""
    wish = line.wish
    return Copy(
        id=line.id,
        model=wish.model.key,
        title=wish.title,
        day=line.day,
        hour=wish.hour,
        room=line.room,
        is_draft=wish.lacks_theme,
        completes=line.completed.key if line.completed else "",
        is_forced=any(each.trouble in (Trouble.ROOM_TAKEN, Trouble.PLANNED) for each in line.remarks),
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveClosing:
    """Add days on which the office is closed each year, or change those of ``id``. Raises ``Invalid``."""

    starts_on: date
    ends_on: date
    id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.years()
        if self.ends_on < self.starts_on:
            check.refuse("ends_on", N_("The end comes before the start: check the dates."))
        elif self.ends_on >= add_months(self.starts_on, 12):
            check.refuse("ends_on", N_("The office would be closed all year: check the dates."))
        check.finish()
