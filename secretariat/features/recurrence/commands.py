"""Define the commands that repeat events and meetings and record office closures."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, time

from secretariat.core.date_parsing_and_holidays import add_months
from secretariat.core.errors import UserError
from secretariat.core.field_copying_and_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.features.events.rows.kinds_and_venues import VenueRow
from secretariat.features.recurrence.rules.date_conflicts import PlannedOccurrence, SchedulingIssue


@dataclass(frozen=True, slots=True, kw_only=True)
class OccasionCopy:
    """Request one copy of an event or meeting at a local date and time. Raises ``ValidationError``.

    Attributes:
        id: Identifier chosen by the caller.
        model: Key of the event or meeting to copy.
        room: Room that replaces the original one.
        is_forced: Create it despite a room clash or duplicate, which the user has seen.
        completes: Key of an existing draft that gets the title instead of a new copy.
    """

    id: str = ""
    model: str
    title: str
    day: date
    hour: time
    room: VenueRow | None = None
    is_draft: bool = False
    is_forced: bool = False
    completes: str = ""

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("title")
        check.require("title", N_("Give the event a title."))
        check.check_years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class RepeatOccasions:
    """Request several copies as one action. Raises ``UserError`` if there are none."""

    copies: tuple[OccasionCopy, ...]

    def __post_init__(self) -> None:
        if not self.copies:
            raise UserError(N_("No date is ticked: there is nothing to create."))

    @classmethod
    def from_lines(cls, lines: Iterable[PlannedOccurrence]) -> RepeatOccasions:
        """Build the command from a plan's ticked lines; a line without its theme becomes a draft."""
        return cls(copies=tuple(build_occasion_copy(line) for line in lines if line.is_ticked))


def build_occasion_copy(line: PlannedOccurrence) -> OccasionCopy:
    """Build the copy request for one line of a recurrence plan."""
    request = line.request
    return OccasionCopy(
        id=line.id,
        model=request.model.key,
        title=request.title,
        day=line.day,
        hour=request.hour,
        room=line.room,
        is_draft=request.lacks_theme,
        completes=line.draft_to_complete.key if line.draft_to_complete else "",
        is_forced=any(
            remark.trouble in (SchedulingIssue.ROOM_TAKEN, SchedulingIssue.PLANNED) for remark in line.remarks
        ),
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveOfficeClosure:
    """Add a yearly office closure, or change the one with this ``id``. Raises ``ValidationError``."""

    starts_on: date
    ends_on: date
    id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.check_years()
        if self.ends_on < self.starts_on:
            check.add_error("ends_on", N_("The end comes before the start: check the dates."))
        elif self.ends_on >= add_months(self.starts_on, 12):
            check.add_error("ends_on", N_("The office would be closed all year: check the dates."))
        check.finish()
