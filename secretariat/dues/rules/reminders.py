"""Who is reminded of what is owed, when, and how firmly (COT-8)."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Self

from secretariat.base.formats import date_text
from secretariat.base.i18n import N_, Labelled, Reason, _
from secretariat.mailing.rules import ASKING_AGAIN

CALL, (REMINDER, NOTICE) = "dues_call", ASKING_AGAIN
"""What mailings about dues are called in the outbox."""

PATIENCE = timedelta(days=15)
"""Nobody is written to again sooner; an answer, or a direct debit, is awaited that long."""


class Level(Labelled):
    """How firm a letter is: one step further after each that reached the member."""

    FIRST = "first", N_("First reminder")
    SECOND = "second", N_("Second reminder")
    LAST = "last", N_("Last reminder")
    NOTICE = "notice", N_("Formal notice")


@dataclass(frozen=True, slots=True)
class Cycle:
    """The first reminder comes that long ``after`` the day of a due, and a firmer letter ``every`` so often: ``count``
    reminders, three at most, then the formal notice."""

    after: timedelta
    every: timedelta
    count: int

    def level(self, reminded: int) -> Level:
        """That of the letter which follows so many."""
        return tuple(Level)[reminded] if reminded < self.count else Level.NOTICE


class Hold(Labelled):
    """Why who owes gets no letter today; ``brief`` says it in a column, with its ``{day}``."""

    brief: str

    def __new__(cls, value: str, label: str = "", brief: str = N_("Too soon")) -> Self:
        hold = str.__new__(cls, value)
        hold._value_, hold.label, hold.brief = value, label, brief
        return hold

    NOT_LATE = "not_late", N_("nothing is late")
    LEFT = "left", N_("left the association on {date}"), N_("No longer a member")
    DISPUTED = "disputed", N_("contests what is asked"), N_("Disputed")
    PROMISED = "promised", N_("promised to pay by {date}"), N_("Promised for {day}")
    DEBIT = "debit", N_("a direct debit is planned for {date}"), N_("Debited on {day}")
    CHEQUE = "cheque", N_("gave a cheque that is kept until {date}"), N_("Cheque kept until {day}")
    AT_BANK = (
        "at_bank",
        N_("seems to have paid: a bank line of {date} is still to be decided"),
        N_("At the bank on {day}"),
    )
    UNSENT = "unsent", N_("the letter of {date} has not left yet"), N_("Letter still to leave")
    REMINDED = "reminded", N_("reminded on {date}"), N_("Reminded on {day}")
    RECENT = "recent", N_("late since {date} only")
    NOTICE_GIVEN = "notice_given", N_("was given formal notice on {date}"), N_("Given notice on {day}")
    REMINDERS_FIRST = "reminders_first", N_("has not had all the reminders yet")
    NOTICE_NEXT = "notice_next", N_("had all the reminders: the formal notice comes next"), N_("Formal notice")
    NEXT = "next", N_("next letter from {date}"), N_("Next letter on {day}")
    NO_ADDRESS = "no_address", N_("has no postal address"), N_("No address")


@dataclass(frozen=True, slots=True)
class Held:
    """A hold, with the day that it speaks of."""

    hold: Hold
    day: date | None = None

    @property
    def reason(self) -> Reason:
        return self.hold.label, {"date": date_text(self.day)} if self.day else {}

    @property
    def text(self) -> str:
        return _(self.hold.label, **self.reason[1])


@dataclass(frozen=True, slots=True, kw_only=True)
class Written:
    """A letter about what a member owes: the day it was made, and the one on which it left, if it did."""

    made_on: date
    sent_on: date | None
    is_notice: bool = False


def reminders_of(written: Collection[Written], since: date) -> tuple[date, ...]:
    """When the reminders of what is late ``since`` a day left, the first one first."""
    return tuple(sorted(each.sent_on for each in written if each.sent_on and each.sent_on > since))


def left_out(
    since: date | None,
    written: Collection[Written],
    on: date,
    cycle: Cycle,
    *,
    is_notice: bool = False,
    is_disputed: bool = False,
    promised_on: date | None = None,
    debited_on: date | None = None,
    kept_until: date | None = None,
    at_bank_on: date | None = None,
    left_on: date | None = None,
) -> Held | None:
    """Why who is late ``since`` a day is not written to, the first reason that holds; nothing for who gets the letter.

    ``promised_on`` is the last day promised for any of what is late, ``kept_until`` that of a cheque for it,
    ``at_bank_on`` that of a bank line which probably pays it. A direct debit is awaited as long after
    ``debited_on`` as any payment after its day: the statement comes later.
    """
    if since is None:
        return Held(Hold.NOT_LATE)
    if left_on is not None:
        return Held(Hold.LEFT, left_on)
    if at_bank_on is not None:
        return Held(Hold.AT_BANK, at_bank_on)
    if is_disputed:
        return Held(Hold.DISPUTED)
    if promised_on is not None and promised_on >= on:
        return Held(Hold.PROMISED, promised_on)
    if debited_on is not None and on < debited_on + PATIENCE:
        return Held(Hold.DEBIT, debited_on)
    if kept_until is not None:
        return Held(Hold.CHEQUE, kept_until)
    return _too_soon(since, [each for each in written if (each.sent_on or each.made_on) > since], on, cycle, is_notice)


def _too_soon(since: date, written: Collection[Written], on: date, cycle: Cycle, is_notice: bool) -> Held | None:
    if any(each.sent_on is None for each in written):
        return Held(Hold.UNSENT, max(each.made_on for each in written))
    sent = reminders_of(written, since)
    if sent and on < sent[-1] + PATIENCE:
        return Held(Hold.REMINDED, sent[-1])
    if on < since + cycle.after:
        return Held(Hold.RECENT, since)
    if any(each.is_notice for each in written):
        return Held(Hold.NOTICE_GIVEN, sent[-1])
    if is_notice and cycle.level(len(sent)) is not Level.NOTICE:
        return Held(Hold.REMINDERS_FIRST)
    if not is_notice and cycle.level(len(sent)) is Level.NOTICE:
        return Held(Hold.NOTICE_NEXT)
    if sent and on < sent[-1] + cycle.every:
        return Held(Hold.NEXT, sent[-1] + cycle.every)
    return None
