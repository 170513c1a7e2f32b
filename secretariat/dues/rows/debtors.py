"""A member who owes, as reminders judge it."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal

from secretariat.dues.rows import DueRow
from secretariat.dues.rules import ZERO, PaymentMethod
from secretariat.dues.rules.reminders import PATIENCE, Cycle, Held, Written, left_out, reminders_of
from secretariat.members.rows import Reader


@dataclass(frozen=True, slots=True)
class Bounce:
    """A payment for a due that came back unpaid ``on`` a day."""

    due_id: int
    on: date
    amount: Decimal
    method: PaymentMethod
    cheque_number: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Debtor:
    """A member who is written to about dues: those owed, the oldest first, and the reminders made before.

    ``left_on`` is the day on which the membership ended, if it did; ``at_bank_on`` that of a bank line which waits, and
    probably pays these dues.
    """

    reader: Reader
    dues: tuple[DueRow, ...]
    cycle: Cycle
    left_on: date | None = None
    written: tuple[Written, ...] = ()
    at_bank_on: date | None = None
    bounces: tuple[Bounce, ...] = ()

    @property
    def bounce(self) -> Bounce | None:
        """The last payment of these dues that came back."""
        theirs = (each for each in self.bounces if any(due.id == each.due_id for due in self.dues))
        return max(theirs, key=lambda each: each.on, default=None)

    @property
    def debited_on(self) -> date | None:
        """The day of the last direct debit that is planned, unless the bank has rejected it."""
        day = max((due.debited_on for due in self.dues if due.debited_on), default=None)
        return None if day and self.bounce and self.bounce.on >= day else day

    @property
    def owed(self) -> Decimal:
        return sum((due.balance for due in self.dues), ZERO)

    @property
    def since(self) -> date:
        """The first day that one of these dues was to be paid by; that of an instalment, where some were agreed."""
        return min(due.due_on for due in self.dues)

    def held(self, on: date, *, is_notice: bool) -> Held | None:
        """Why no reminder of these dues, which are late, is written on a day, or no formal notice."""
        return left_out(
            self.since,
            self.written,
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

    def next_on(self, *, is_notice: bool) -> date | None:
        """The first day on which that letter is written, unless something else than time holds it back."""
        promised = (due.promised_on + timedelta(days=1) for due in self.dues if due.promised_on)
        awaited = [self.debited_on + PATIENCE] if self.debited_on else []
        steps = (each + self.cycle.every for each in reminders_of(self.written, self.since))
        day = max([self.since + self.cycle.after, *promised, *awaited, *steps])
        return None if self.held(day, is_notice=is_notice) else day
