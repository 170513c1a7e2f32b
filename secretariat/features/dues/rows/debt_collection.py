"""Define the rows of the debt collection screen: each member's debt over all years and the next step."""

from __future__ import annotations

import enum
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.features.dues.rows import DueRow, DuesTotal
from secretariat.features.dues.rules import ZERO
from secretariat.features.dues.rules.reminder_schedule import ReminderHold, ReminderLevel


class CollectionStatus(enum.StrEnum):
    """Whether a debtor is to be reminded today, on hold, or not yet overdue."""

    TO_REMIND = "remind"
    LEFT_OUT = "left_out"
    TO_COME = "to_come"


@dataclass(frozen=True, slots=True, kw_only=True)
class DebtRow:
    """Hold a debtor and its ``dues``, oldest first; ``id`` is the party id.

    ``level`` is the level of the next letter, and ``held`` the reason not to send it today. ``reminded`` lists the
    dates of earlier reminders. ``person`` and ``email`` identify the recipient. ``next_on`` is the date of the next
    letter, if only a waiting period blocks it.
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
    level: ReminderLevel
    held: ReminderHold | None
    reminded: tuple[date, ...]
    next_on: date | None = None
    phone: str = ""  # of the member
    bounced_on: date | None = None  # date of the latest bounced payment for these dues
    credit: Decimal = ZERO  # paid but not allocated to a due

    @property
    def collection_status(self) -> CollectionStatus:
        """Return whether the debt is not late yet, held back from reminders, or to be reminded."""
        return (
            CollectionStatus.TO_COME
            if not self.late
            else CollectionStatus.LEFT_OUT
            if self.held
            else CollectionStatus.TO_REMIND
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class DebtsDetail:
    """Hold all debtors as of a date, oldest debt first; ``label`` names the latest campaign, if any.

    If there is no debtor, ``settled_count`` is the number of dues in that campaign.
    """

    rows: tuple[DebtRow, ...]
    label: str
    currency: str
    on: date
    settled_count: int = 0

    def list_debtors_to_remind(self, *, is_notice: bool) -> tuple[DebtRow, ...]:
        """Return the debtors who should get a reminder today, or a formal notice if ``is_notice``."""
        to_remind = (row for row in self.rows if row.collection_status is CollectionStatus.TO_REMIND)
        return tuple(row for row in to_remind if (row.level is ReminderLevel.NOTICE) == is_notice)

    @property
    def next_on(self) -> date | None:
        """Return the earliest date on which a debtor now on hold can be sent a letter, or None."""
        return min(filter(None, (row.next_on for row in self.rows)), default=None)

    def compute_total(self, status: CollectionStatus) -> DuesTotal:
        """Return the amount owed and the number of debtors for a collection status.

        The three amounts add up to the whole debt; each member is counted once, under its most urgent status.
        """
        matching = [row for row in self.rows if row.collection_status is status]
        amounts = (
            (row.owed - row.late for row in self.rows)
            if status is CollectionStatus.TO_COME
            else (row.late for row in matching)
        )
        return DuesTotal(amount=sum(amounts, ZERO), count=len(matching))
