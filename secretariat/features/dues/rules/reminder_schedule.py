"""Decide which debtors get a reminder, when, and at which level (COT-8)."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date, timedelta
from typing import Self

from secretariat.core.i18n import N_, Reason, TextChoices, _
from secretariat.core.locale_formatting import format_date
from secretariat.core.structs import Struct
from secretariat.features.mail.rules.kinds import REMINDER_MAILING_KINDS

# Kinds of the dues mailings in the outbox.
CALL = "dues_call"
REMINDER, NOTICE = REMINDER_MAILING_KINDS

OTHER_REMINDER = "payment_reminder"
"""Kind of the reminders for places, sales and sponsors, which never count towards a formal notice."""

REMINDER_GRACE_PERIOD = timedelta(days=15)
"""Minimum interval between two letters, and the time allowed for an answer or a direct debit."""

SEASON_TOPIC = "season"
"""Topic of renewal letters. Its id is the season's starting year, because the season may have no campaign yet."""


class ReminderLevel(TextChoices):
    """Firmness of a reminder, raised by one step after each delivered letter."""

    FIRST = "first", N_("First reminder")
    SECOND = "second", N_("Second reminder")
    LAST = "last", N_("Last reminder")
    NOTICE = "notice", N_("Formal notice")


class ReminderSchedule(Struct, frozen=True):
    """Hold the timing of dues reminders.

    ``after`` is the delay from the due date to the first reminder, ``every`` the interval between letters, and
    ``count`` the number of reminders (three at most) before the formal notice.
    """

    after: timedelta
    every: timedelta
    count: int

    def get_next_level(self, sent_count: int) -> ReminderLevel:
        """Return the level of the letter that follows ``sent_count`` reminders."""
        return tuple(ReminderLevel)[sent_count] if sent_count < self.count else ReminderLevel.NOTICE

    def choose_level(self, debts: Collection[LateDebt]) -> ReminderLevel:
        """Return the level of the next letter for a debtor's debts.

        A debt that has had all its reminders leads to a formal notice, once each of the others has had its first.
        """
        counts = [len(debt.reminder_dates) for debt in debts if not debt.has_notice]
        pending = [count for count in counts if count < self.count]
        if 0 in pending:
            return self.get_next_level(max(pending))
        return self.get_next_level(max(counts, default=self.count))

    def list_most_reminded(self, debts: Collection[LateDebt]) -> list[LateDebt]:
        """List the debts that are nearest to a formal notice: the only ones for which a letter may threaten."""
        candidates = [debt for debt in debts if not debt.has_notice] or debts
        highest = min(max(len(debt.reminder_dates) for debt in candidates), self.count)
        return [debt for debt in candidates if len(debt.reminder_dates) >= highest]

    def find_start(self, debts: Collection[LateDebt]) -> date:
        """Return the date from which the delay ``after`` runs: that of the oldest debt which the next letter is for."""
        if self.choose_level(debts) is not ReminderLevel.NOTICE:
            debts = [debt for debt in debts if not debt.has_notice and len(debt.reminder_dates) < self.count]
        return min(debt.late_after for debt in debts)


class ReminderHoldReason(TextChoices):
    """Reason why a debtor gets no letter today; ``brief`` is the short column text and may contain ``{day}``."""

    brief: str

    def __new__(cls, value: str, label: str = "", brief: str = N_("Too soon")) -> Self:
        hold = str.__new__(cls, value)
        hold._value_ = value
        hold.label = label
        hold.brief = brief
        return hold

    NOT_LATE = "not_late", N_("no payment is late")
    LEFT = "left", N_("left the association on {date}"), N_("No longer a member")
    DISPUTED = "disputed", N_("disputes the amount"), N_("Disputed")
    PROMISED = "promised", N_("promised to pay by {date}"), N_("Promised for {day}")
    DEBIT = "debit", N_("a direct debit is planned for {date}"), N_("Debit on {day}")
    CHEQUE = "cheque", N_("gave a cheque to deposit on {date}"), N_("Cheque for {day}")
    AT_BANK = (
        "at_bank",
        N_("seems to have paid (bank line of {date} to match)"),
        N_("On statement, {day}"),
    )
    CREDIT = "credit", N_("has a credit that can pay this amount"), N_("Credit to use")
    FAMILY_CREDIT = (
        "family_credit",
        N_("{name} has a credit to deduct (Payments › Credit)"),
        N_("Family’s credit"),
    )
    UNSENT = "unsent", N_("the letter of {date} has not been sent yet"), N_("Letter not sent yet")
    REMINDED = "reminded", N_("reminded on {date}"), N_("Reminded on {day}")
    CALLED = "called", N_("dues request sent on {date}")
    INVOICED = "invoiced", N_("invoice sent on {date}")
    RECENT = "recent", N_("late since {date} only")
    NOTICE_GIVEN = "notice_given", N_("was given formal notice on {date}"), N_("Given notice on {day}")
    REMINDERS_FIRST = "reminders_first", N_("has not had all the reminders yet")
    NOTICE_NEXT = "notice_next", N_("has had all the reminders (next step: formal notice)"), N_("Formal notice")
    NEXT = "next", N_("next letter from {date}"), N_("Next letter on {day}")
    NO_ADDRESS = "no_address", N_("has no postal address"), N_("No address")


class ReminderHold(Struct, frozen=True):
    """Pair a reason for withholding a reminder with the date, person or mailing to which it refers."""

    hold: ReminderHoldReason
    day: date | None = None
    name: str = ""
    mailing_id: int = 0  # the mailing of a letter that was not sent

    @property
    def reason(self) -> Reason:
        if self.name:
            return self.hold.label, {"name": self.name}
        return self.hold.label, {"date": format_date(self.day)} if self.day else {}

    @property
    def text(self) -> str:
        message, values = self.reason
        return _(message, **values)


class PastReminder(Struct, frozen=True, kw_only=True):
    """Hold the creation date of a call, a reminder or a formal notice, and its sending date if it was sent."""

    created_on: date
    sent_on: date | None
    is_notice: bool = False
    is_invoice: bool = False  # sent in place of a call
    is_sent_by_hand: bool = False  # on paper or as a draft, so only the user knows whether it left
    mailing_id: int = 0


class LateDebt(Struct, frozen=True, kw_only=True):
    """Hold a debt with the reminders that named it since ``late_after``, oldest first, and the ``calls`` for it."""

    id: int
    late_after: date
    letters: tuple[PastReminder, ...] = ()
    calls: tuple[PastReminder, ...] = ()

    @property
    def reminder_dates(self) -> tuple[date, ...]:
        """Return the sorted dates on which its reminders were sent, without the formal notice."""
        return tuple(sorted(letter.sent_on for letter in self.letters if letter.sent_on and not letter.is_notice))

    @property
    def has_notice(self) -> bool:
        return any(letter.is_notice and letter.sent_on for letter in self.letters)


def list_letter_dates(debts: Collection[LateDebt]) -> tuple[date, ...]:
    """Return the sorted days on which a reminder or a formal notice was sent for any of the debts."""
    return tuple(sorted({letter.sent_on for debt in debts for letter in debt.letters if letter.sent_on}))


def list_unreminded_calls(debts: Collection[LateDebt]) -> list[PastReminder]:
    """List the calls for those of the debts whose first reminder is still to come."""
    return [call for debt in debts if not (debt.reminder_dates or debt.has_notice) for call in debt.calls]


def find_reminder_hold(
    debts: Collection[LateDebt],
    on: date,
    cycle: ReminderSchedule,
    *,
    is_notice: bool = False,
    has_credit: bool = False,
    relative_with_credit: str = "",
    is_disputed: bool = False,
    promised_on: date | None = None,
    debited_on: date | None = None,
    kept_until: date | None = None,
    at_bank_on: date | None = None,
    ceased_on: date | None = None,
) -> ReminderHold | None:
    """Return the first reason not to send a debtor a reminder on a date, or None to send it.

    Args:
        relative_with_credit: Name of a relative whose credit can pay some of the debt.
        promised_on: Latest promised payment date.
        debited_on: Date of a planned direct debit; a grace period follows because the statement comes later.
        kept_until: Deposit date of the last held cheque, if they cover the whole debt.
        at_bank_on: Date of a bank line that probably pays the debt.
        ceased_on: Departure date of a debtor who has died, or was dissolved or erased. Other leavers are reminded.
    """
    if not debts:
        return ReminderHold(ReminderHoldReason.NOT_LATE)
    if ceased_on is not None:
        return ReminderHold(ReminderHoldReason.LEFT, ceased_on)
    if at_bank_on is not None:
        return ReminderHold(ReminderHoldReason.AT_BANK, at_bank_on)
    if is_disputed:
        return ReminderHold(ReminderHoldReason.DISPUTED)
    if promised_on is not None and promised_on >= on:
        return ReminderHold(ReminderHoldReason.PROMISED, promised_on)
    if debited_on is not None and on < debited_on + REMINDER_GRACE_PERIOD:
        return ReminderHold(ReminderHoldReason.DEBIT, debited_on)
    if kept_until is not None:
        return ReminderHold(ReminderHoldReason.CHEQUE, kept_until)
    if has_credit:
        return ReminderHold(ReminderHoldReason.CREDIT)
    if relative_with_credit:
        return ReminderHold(ReminderHoldReason.FAMILY_CREDIT, name=relative_with_credit)
    return _find_schedule_hold(debts, on, cycle, is_notice)


def _find_schedule_hold(
    debts: Collection[LateDebt], on: date, cycle: ReminderSchedule, is_notice: bool
) -> ReminderHold | None:
    calls = list_unreminded_calls(debts)
    reminders = [letter for debt in debts for letter in debt.letters]

    # A letter that nobody marked as posted proves nothing, but must not stop the reminders for ever.
    unsent = [
        letter
        for letter in (*calls, *reminders)
        if letter.sent_on is None and (not letter.is_sent_by_hand or on < letter.created_on + cycle.every)
    ]
    if unsent:
        latest = max(unsent, key=lambda letter: letter.created_on)
        return ReminderHold(ReminderHoldReason.UNSENT, latest.created_on, mailing_id=latest.mailing_id)

    sent = list_letter_dates(debts)
    since = cycle.find_start(debts)
    if sent and on < sent[-1] + REMINDER_GRACE_PERIOD:
        return ReminderHold(ReminderHoldReason.REMINDED, sent[-1])
    if on < since + cycle.after:
        return ReminderHold(ReminderHoldReason.RECENT, since)
    recent_calls = {call.sent_on: call for call in calls if call.sent_on and on - cycle.after < call.sent_on <= on}
    if recent_calls:
        call = recent_calls[max(recent_calls)]
        return ReminderHold(ReminderHoldReason.INVOICED if call.is_invoice else ReminderHoldReason.CALLED, call.sent_on)
    if all(debt.has_notice for debt in debts):
        return ReminderHold(ReminderHoldReason.NOTICE_GIVEN, sent[-1])

    is_notice_next = cycle.choose_level(debts) is ReminderLevel.NOTICE
    if is_notice and not is_notice_next:
        return ReminderHold(ReminderHoldReason.REMINDERS_FIRST)
    if not is_notice and is_notice_next:
        return ReminderHold(ReminderHoldReason.NOTICE_NEXT)
    if sent and on < sent[-1] + cycle.every:
        return ReminderHold(ReminderHoldReason.NEXT, sent[-1] + cycle.every)
    return None
