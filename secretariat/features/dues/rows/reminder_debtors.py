"""Describe a debtor with the data that decides whether a reminder is sent."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal

from secretariat.features.dues.rows import DueRow
from secretariat.features.dues.rules import ZERO, PaymentMethod
from secretariat.features.dues.rules.reminder_schedule import (
    REMINDER_GRACE_PERIOD,
    PastReminder,
    ReminderHold,
    ReminderSchedule,
    find_reminder_hold,
    list_reminder_dates,
)
from secretariat.features.members.rows import MemberAddressee


@dataclass(frozen=True, slots=True)
class BouncedPayment:
    """Hold a payment for a due that came back unpaid on the date ``on``."""

    due_id: int
    on: date
    amount: Decimal
    method: PaymentMethod
    cheque_number: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Debtor:
    """Hold a recipient of dues letters, with the unpaid dues (oldest first) and earlier reminders.

    ``left_on`` is the end date of the membership, if any. ``at_bank_on`` is the date of an unmatched bank line that
    probably pays these dues.
    """

    reader: MemberAddressee
    dues: tuple[DueRow, ...]
    cycle: ReminderSchedule
    left_on: date | None = None
    reminder_history: tuple[PastReminder, ...] = ()
    at_bank_on: date | None = None
    bounces: tuple[BouncedPayment, ...] = ()

    @property
    def bounce(self) -> BouncedPayment | None:
        """Return the latest bounced payment for the debtor's dues, or None."""
        relevant = (bounce for bounce in self.bounces if any(due.id == bounce.due_id for due in self.dues))
        return max(relevant, key=lambda bounce: bounce.on, default=None)

    @property
    def debited_on(self) -> date | None:
        """Return the date of the latest planned direct debit; None if there is none or it bounced."""
        day = max((due.debited_on for due in self.dues if due.debited_on), default=None)
        return None if day and self.bounce and self.bounce.on >= day else day

    @property
    def owed(self) -> Decimal:
        return sum((due.balance for due in self.dues), ZERO)

    @property
    def since(self) -> date:
        """Return the earliest due date of the debtor's dues, taking instalments into account."""
        return min(due.due_on for due in self.dues)

    def find_hold(self, on: date, *, is_notice: bool) -> ReminderHold | None:
        """Return the reason not to send a reminder or formal notice on a date, or None to send it.

        The debtor's dues are assumed to be overdue.
        """
        return find_reminder_hold(
            self.since,
            self.reminder_history,
            on,
            self.cycle,
            is_notice=is_notice,
            at_bank_on=self.at_bank_on,
            is_disputed=any(due.is_disputed for due in self.dues),
            promised_on=max((due.promised_on for due in self.dues if due.promised_on), default=None),
            debited_on=self.debited_on,
            kept_until=max((due.kept_until for due in self.dues if due.kept_until), default=None),
            left_on=self.left_on,
        )

    def compute_next_letter_date(self, *, is_notice: bool) -> date | None:
        """Return the first date on which the reminder or formal notice can be sent.

        Returns None if something other than a waiting period blocks the letter.
        """
        promised = (due.promised_on + timedelta(days=1) for due in self.dues if due.promised_on)
        awaited = [self.debited_on + REMINDER_GRACE_PERIOD] if self.debited_on else []
        steps = (sent_on + self.cycle.every for sent_on in list_reminder_dates(self.reminder_history, self.since))
        day = max([self.since + self.cycle.after, *promised, *awaited, *steps])
        return None if self.find_hold(day, is_notice=is_notice) else day
