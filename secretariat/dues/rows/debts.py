"""Who owes what over all years, and what comes next for each."""

from __future__ import annotations

import enum
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.dues.rows import DueRow, Figure
from secretariat.dues.rules import ZERO
from secretariat.dues.rules.reminders import Held, Level


class Course(enum.StrEnum):
    """What is to be done about a debtor today."""

    TO_REMIND = "remind"
    LEFT_OUT = "left_out"
    TO_COME = "to_come"


@dataclass(frozen=True, slots=True, kw_only=True)
class DebtRow:
    """A member who owes, under the id of its party; its ``dues`` are the oldest first.

    ``level`` is that of its next letter, which is not written today where it is ``held``. ``reminded`` are the days on
    which those before left. ``person`` and ``email`` are who reads them, and where. ``next_on`` is
    the day of its next letter, where nothing but time holds that back.
    """

    id: int
    number: str
    name: str
    sort_key: str
    search_key: str
    person: str
    email: str
    dues: tuple[DueRow, ...]
    owed: Decimal
    late: Decimal
    since: date
    level: Level
    held: Held | None
    reminded: tuple[date, ...]
    next_on: date | None = None
    phone: str = ""  # of the member
    bounced_on: date | None = None  # when a payment for what it owes last came back unpaid
    credit: Decimal = ZERO  # what it paid, and goes to no due

    @property
    def course(self) -> Course:
        return Course.TO_COME if not self.late else Course.LEFT_OUT if self.held else Course.TO_REMIND


@dataclass(frozen=True, slots=True, kw_only=True)
class DebtsSheet:
    """All who owe on a day, the oldest debt first; ``label`` is that of the latest campaign, if there is one.

    When nobody owes, ``settled_count`` is the number of its dues.
    """

    rows: tuple[DebtRow, ...]
    label: str
    currency: str
    on: date
    settled_count: int = 0

    def to_write(self, *, is_notice: bool) -> tuple[DebtRow, ...]:
        """Who gets a reminder today, or a formal notice: those whom the desk then writes to."""
        asked = (row for row in self.rows if row.course is Course.TO_REMIND)
        return tuple(row for row in asked if (row.level is Level.NOTICE) == is_notice)

    @property
    def next_on(self) -> date | None:
        """The first day on which one of those who are left out gets a letter, if nothing happens meanwhile."""
        return min(filter(None, (row.next_on for row in self.rows)), default=None)

    def figure(self, course: Course) -> Figure:
        """The three amounts add up to all that is owed; a member is counted once, under what comes first for it."""
        own = [row for row in self.rows if row.course is course]
        amounts = (row.owed - row.late for row in self.rows) if course is Course.TO_COME else (row.late for row in own)
        return Figure(amount=sum(amounts, ZERO), count=len(own))
