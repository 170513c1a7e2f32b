"""Define the rows of debtors, for their reminders and for the list of debts to collect."""

from __future__ import annotations

import enum
from collections.abc import Collection, Mapping
from datetime import date, timedelta
from decimal import Decimal
from typing import Self

import msgspec

from secretariat.core.structs import Struct
from secretariat.features.dues.rows.dues import DueRow, DuesTotal, OutsiderId
from secretariat.features.dues.rules.reminder_schedule import (
    REMINDER_GRACE_PERIOD,
    LateDebt,
    PastReminder,
    ReminderHold,
    ReminderLevel,
    ReminderSchedule,
    find_reminder_hold,
    list_letter_dates,
    list_unreminded_calls,
)
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from secretariat.features.members.rows import MemberAddressee


class BouncedPayment(Struct, frozen=True):
    """Hold a payment for a due that came back unpaid on the date ``on``."""

    due_id: int
    on: date
    amount: Decimal
    method: PaymentMethod
    cheque_number: str


class Debtor(Struct, frozen=True, kw_only=True):
    """Hold a recipient of dues letters, with the unpaid dues (oldest first) and earlier reminders.

    ``left_on`` is the end date of the membership, if any, and ``has_ceased`` whether nobody is left to write to.
    ``at_bank_on`` is the date of an unmatched bank line that probably pays these dues.
    """

    reader: MemberAddressee
    dues: tuple[DueRow, ...]
    cycle: ReminderSchedule
    left_on: date | None = None
    has_ceased: bool = False
    calls: Mapping[int, tuple[PastReminder, ...]] = msgspec.field(default_factory=dict)  # by due id
    reminder_history: Mapping[int, tuple[PastReminder, ...]] = msgspec.field(default_factory=dict)  # by due id
    at_bank_on: date | None = None
    bounces: tuple[BouncedPayment, ...] = ()
    has_credit: bool = False  # the association holds money that could pay these dues
    relative_with_credit: str = ""  # the name of a relative for whom it holds such money

    @property
    def bounce(self) -> BouncedPayment | None:
        """Return the latest bounced payment for the debtor's dues, or None."""
        relevant = (bounce for bounce in self.bounces if any(due.id == bounce.due_id for due in self.dues))
        return max(relevant, key=lambda bounce: bounce.on, default=None)

    @property
    def debited_on(self) -> date | None:
        """Return the date of the latest planned direct debit; None if there is none or it bounced."""
        day = max((due.debited_on for due in self.dues if due.debited_on), default=None)
        if day and self.bounce and self.bounce.on >= day:
            return None
        return day

    @property
    def is_for_dues(self) -> bool:
        """Return whether the debts are dues, rather than places and sales."""
        return self.dues[0].is_due

    @property
    def owed(self) -> Decimal:
        return sum((due.balance for due in self.dues), ZERO)

    @property
    def covered_until(self) -> date | None:
        """Return the deposit date of the last held cheque, if such cheques cover all the debtor's dues."""
        if any(due.unpaid for due in self.dues):
            return None
        return max((due.kept_until for due in self.dues if due.kept_until), default=None)

    @property
    def since(self) -> date:
        """Return the earliest due date of the debtor's dues, taking instalments into account."""
        unpaid = [due for due in self.dues if due.unpaid]
        return min(due.due_on for due in unpaid or self.dues)

    @property
    def late_debts(self) -> list[LateDebt]:
        """Return the debtor's dues, each with the letters that count for it."""
        return [
            build_late_debt(due, self.reminder_history.get(due.id, ()), self.calls.get(due.id, ())) for due in self.dues
        ]

    @property
    def last_level(self) -> ReminderLevel | None:
        """Return the level of the latest letter that was sent for these dues, or None."""
        debts = self.late_debts
        if not (sent := list_letter_dates(debts)):
            return None

        earlier_counts = [len(debt.reminder_dates) - 1 for debt in debts if sent[-1] in debt.reminder_dates]
        if not earlier_counts:
            return ReminderLevel.NOTICE
        last_count = self.cycle.count - 1
        return self.cycle.get_next_level(max((n for n in earlier_counts if n <= last_count), default=last_count))

    def find_hold(self, on: date, *, is_notice: bool) -> ReminderHold | None:
        """Return the reason not to send a reminder or formal notice on a date, or None to send it.

        The debtor's dues are assumed to be overdue.
        """
        return find_reminder_hold(
            self.late_debts,
            on,
            self.cycle,
            is_notice=is_notice,
            at_bank_on=self.at_bank_on,
            has_credit=self.has_credit,
            relative_with_credit=self.relative_with_credit,
            is_disputed=any(due.is_disputed for due in self.dues),
            promised_on=max((due.promised_on for due in self.dues if due.promised_on), default=None),
            debited_on=self.debited_on,
            kept_until=self.covered_until,
            ceased_on=self.left_on if self.has_ceased else None,
        )

    def compute_next_letter_date(self, *, is_notice: bool) -> date | None:
        """Return the first date on which the reminder or formal notice can be sent.

        Returns None if something other than a waiting period blocks the letter.
        """
        debts = self.late_debts
        earliest_days = [self.since + self.cycle.after, self.cycle.find_start(debts) + self.cycle.after]
        earliest_days += [due.promised_on + timedelta(days=1) for due in self.dues if due.promised_on]
        if self.debited_on:
            earliest_days.append(self.debited_on + REMINDER_GRACE_PERIOD)
        earliest_days += [call.sent_on + self.cycle.after for call in list_unreminded_calls(debts) if call.sent_on]
        for sent_on in list_letter_dates(debts):
            earliest_days.append(sent_on + self.cycle.every)

        day = max(earliest_days)
        return None if self.find_hold(day, is_notice=is_notice) else day


def build_late_debt(due: DueRow, letters: Collection[PastReminder], calls: Collection[PastReminder] = ()) -> LateDebt:
    """Pair a debt with those of the letters naming it that asked for what is late now.

    Earlier ones were for an instalment or an amount that has been paid since, or for an invoice that was replaced.
    """
    # A place can be reminded before the event, and a club's due on the day from which it is owed.
    late_after = due.due_on if due.is_due else due.called_on - timedelta(days=1)
    is_owed_at_once = due.is_due and due.is_automatic and not (due.invoice or due.instalments)
    first_day = late_after if is_owed_at_once else late_after + timedelta(days=1)

    counted = tuple(letter for letter in letters if (letter.sent_on or letter.created_on) >= first_day)
    return LateDebt(id=due.id, late_after=late_after, letters=counted, calls=tuple(calls))


class CollectionStatus(enum.StrEnum):
    """Whether a debtor is to be reminded today, on hold, or not yet overdue."""

    TO_REMIND = "remind"
    LEFT_OUT = "left_out"
    TO_COME = "to_come"


class OtherDebtsRowId(int):
    """Identify the row of a debtor's places and sales.

    It is an ``int`` that no party has, because that row is listed among the rows of dues, whose ids are party ids.
    """

    __slots__ = ()

    @classmethod
    def for_debts(cls, debts: Collection[DueRow]) -> Self:
        return cls(-min(debt.id for debt in debts))


class DebtRow(Struct, frozen=True, kw_only=True):
    """Hold a debtor and its ``dues``, oldest first; ``id`` is the party id.

    A debtor's places and sales have their own reminders, so they are in a second row, with an ``OtherDebtsRowId``.
    ``level`` is the level of the next letter, and ``held`` the reason not to send it today. ``reminded`` lists the
    dates of earlier letters, the last of which had ``last_level``. ``person`` and ``email`` identify the recipient.
    ``next_on`` is the date of the next letter, if only a waiting period blocks it.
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
    last_level: ReminderLevel | None = None
    next_on: date | None = None
    left_on: date | None = None
    phone: str = ""  # of the member
    bounced_on: date | None = None  # date of the latest bounced payment for these dues
    credit: Decimal = ZERO  # paid but not allocated to a due
    covered_ids: frozenset[int] = frozenset()  # the other members for whom these dues count

    @property
    def refused_on(self) -> date | None:
        """Return the date of the latest online instalment that was refused and is still owed."""
        return max((due.refused_on for due in self.dues if due.refused_on), default=None)

    @property
    def is_for_dues(self) -> bool:
        """Return whether the debts are dues, rather than places and sales; a row never mixes them."""
        return self.dues[0].is_due

    @property
    def party_id(self) -> int | None:
        """Return the debtor's party id, or None for somebody who is not in the directory."""
        party_id = self.dues[0].party_id
        return None if isinstance(party_id, OutsiderId) else party_id

    @property
    def collection_status(self) -> CollectionStatus:
        """Return whether the debt is not late yet, held back from reminders, or to be reminded."""
        if not self.late:
            return CollectionStatus.TO_COME
        if self.held:
            return CollectionStatus.LEFT_OUT
        return CollectionStatus.TO_REMIND


def count_owing_members(rows: Collection[DebtRow]) -> int:
    """Count the members for whom debts count, including all who share a household's due."""
    covered_ids = {party_id for row in rows for party_id in row.covered_ids}
    return len(rows) + len(covered_ids - {row.id for row in rows})


class DebtsDetail(Struct, frozen=True, kw_only=True):
    """Hold all debtors as of a date, oldest debt first; ``label`` names the latest campaign, if any.

    ``rows`` owe dues, and ``others`` places and sales. If no dues are owed, ``settled_count`` is the number of
    dues in that campaign.
    """

    rows: tuple[DebtRow, ...]
    label: str
    currency: str
    on: date
    settled_count: int = 0
    others: tuple[DebtRow, ...] = ()

    @property
    def all_rows(self) -> tuple[DebtRow, ...]:
        return tuple(sorted((*self.rows, *self.others), key=lambda row: row.since))

    @property
    def earlier_balances(self) -> dict[int, Decimal]:
        """Return by due id what is still owed for a club's past seasons."""
        dues = (due for row in self.rows for due in row.dues)
        return {due.id: due.unpaid for due in dues if due.is_automatic and due.ends_on < self.on}

    def list_others_to_remind(self) -> tuple[DebtRow, ...]:
        """Return the debtors who should get a reminder for places or sales today."""
        return tuple(row for row in self.others if row.collection_status is CollectionStatus.TO_REMIND)

    def list_debtors_to_remind(self, *, is_notice: bool) -> tuple[DebtRow, ...]:
        """Return the debtors who should get a reminder today, or a formal notice if ``is_notice``."""
        to_remind = (row for row in self.rows if row.collection_status is CollectionStatus.TO_REMIND)
        return tuple(row for row in to_remind if (row.level is ReminderLevel.NOTICE) == is_notice)

    @property
    def next_on(self) -> date | None:
        """Return the earliest date on which a debtor now on hold can be sent a letter, or None."""
        return min((row.next_on for row in self.rows if row.next_on), default=None)

    def compute_total(self, status: CollectionStatus) -> DuesTotal:
        """Return the amount owed and the number of debtors for a collection status.

        The three amounts add up to the whole debt; each member is counted once, under its most urgent status.
        """
        rows = (*self.rows, *self.others)
        matching = [row for row in rows if row.collection_status is status]
        if status is CollectionStatus.TO_COME:
            amounts = (row.owed - row.late for row in rows)
        else:
            amounts = (row.late for row in matching)
        return DuesTotal(amount=sum(amounts, ZERO), count=len(matching))
