"""Ask what a list does not say about its money: deposited cheques, the dates of refunds, and instalments.

An import writes inside ``PaymentInquiry.gathering()``. The rules that need one of these facts ask that inquiry, so its
questions are only about what is really written.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from typing import NamedTuple

import msgspec

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_list, format_money, format_short_date, join_details
from secretariat.core.money import get_currency
from secretariat.core.structs import Struct

NONE_DEPOSITED = date.min
"""The answer that all the cheques of a list are still in hand."""

_USUAL_WAIT = timedelta(days=30)  # a cheque that is older has usually gone to the bank


class RefundDateError(UserError):
    """Raised when a refund is given a date on which it cannot have been made."""


class UnknownRefundDateError(RefundDateError):
    """Raised when a refund that may belong to an earlier financial year is given no date."""


class PaymentAnswers(Struct, frozen=True, kw_only=True):
    """Hold the user's answers. What is missing takes the proposed answer.

    Attributes:
        deposited_until: The cheques received up to this day are at the bank.
        refund_dates: By ``RefundQuestion.key``.
        has_instalments: Whether the campaign of a list of orders can be paid in instalments.
        exported_on: The day on which the list was true, if that is not today.
        was_export_old: The earlier lists, which showed the refunded orders as valid, were exported before the refunds.
    """

    deposited_until: date | None = None
    refund_dates: Mapping[str, date] = msgspec.field(default_factory=dict)
    has_instalments: bool | None = None
    exported_on: date | None = None
    was_export_old: bool = False

    def expects_instalments(self, remembered: bool | None) -> bool:
        """Return whether orders wait for the list of payments, given the campaign's last answer, if any."""
        return bool(remembered) if self.has_instalments is None else self.has_instalments


class ListedCheque(NamedTuple):
    paid_on: date
    amount: Decimal


class RefundQuestion(Struct, frozen=True, kw_only=True):
    """Describe a refund that a list does not date. ``key`` is the reference of its order, or else the name.

    ``valid_on`` is the day of the last list that showed the order as valid. ``day`` is the date that is taken,
    unless the refund ``needs_date``: it may belong to an earlier financial year, and the user has not dated it.
    """

    key: str
    name: str
    amount: Decimal
    paid_on: date
    valid_on: date | None
    day: date
    needs_date: bool

    def describe(self, currency: str) -> str:
        """Return whose order it is and the amount, in the currency with a code."""
        order = "" if self.key == self.name else _("Order {order}", order=self.key)
        return join_details(self.name, order, format_money(self.amount, get_currency(currency)))

    def is_contradicted(self, day: date, today: date) -> bool:
        """Return whether only an earlier list, which may have been an old export, rules out a day."""
        return self.valid_on is not None and min(self.paid_on, today) <= day < min(self.valid_on, today)

    def check(self, day: date, today: date, *, was_export_old: bool = False) -> None:
        """Raise ``RefundDateError`` if the refund cannot have been made on a day."""
        if day > today:
            raise RefundDateError(N_("The refund of {order} is in the future. Check its date."), order=self.key)
        if self.valid_on and day < min(self.valid_on, today) and not was_export_old:
            message = N_("Order {order} was still valid on {day}. Its refund cannot be earlier.")
            raise RefundDateError(message, order=self.key, day=format_short_date(self.valid_on))
        if day < min(self.paid_on, today):
            message = N_("Order {order} was paid on {day}. Its refund cannot be earlier.")
            raise RefundDateError(message, order=self.key, day=format_short_date(self.paid_on))


class PaymentQuestions(Struct, frozen=True, kw_only=True):
    """Hold what an import had to ask, with the answers that it took.

    ``awaited_count`` is the number of orders whose money is left to HelloAsso's list of payments.
    """

    cheques: tuple[ListedCheque, ...] = ()
    deposited_until: date = NONE_DEPOSITED
    refunds: tuple[RefundQuestion, ...] = ()
    asks_instalments: bool = False
    awaited_count: int = 0

    @property
    def cheques_in_hand(self) -> list[ListedCheque]:
        return [cheque for cheque in self.cheques if cheque.paid_on > self.deposited_until]


class PaymentInquiry:
    """Answer the rules during one import, and keep their questions.

    With ``has_old_cheques``, all the cheques are proposed as deposited, whatever date they are given.
    """

    def __init__(self, answers: PaymentAnswers, today: date, *, has_old_cheques: bool = False) -> None:
        self.answers = answers
        self.exported_on = min(answers.exported_on or today, today)
        self.asks_instalments = False
        self.awaited_count = 0
        self._today = today
        self._deposited_until = answers.deposited_until or (today if has_old_cheques else today - _USUAL_WAIT)
        self._cheques: list[ListedCheque] = []
        self._refunds: dict[str, RefundQuestion] = {}

    @contextmanager
    def gathering(self) -> Iterator[None]:
        """Take the questions asked in the block. Raises ``RefundDateError`` at its end, when all are known."""
        token = _inquiry.set(self)
        try:
            yield
        finally:
            _inquiry.reset(token)

        if undated := [refund.key for refund in self._refunds.values() if refund.needs_date]:
            message = N_("Give the date of the refund (order {orders}). It decides in which financial year it counts.")
            raise UnknownRefundDateError(message, orders=format_list(undated))
        for refund in self._refunds.values():
            refund.check(refund.day, self._today, was_export_old=self.answers.was_export_old)

    def is_deposited(self, cheque: ListedCheque) -> bool:
        self._cheques.append(cheque)
        return cheque.paid_on <= self._deposited_until

    def date_refund(
        self, key: str, name: str, amount: Decimal, paid_on: date, valid_on: date | None, *, spans_years: bool
    ) -> date:
        """Return the date of a refund. The parts that have one key share a question.

        With ``spans_years``, the days on which it can have been made are in several open financial years.
        """
        # Today is the only day by which the refund has surely been made.
        day = self.answers.refund_dates.get(key, self._today)
        needs_date = spans_years and key not in self.answers.refund_dates
        question = RefundQuestion(
            key=key, name=name, amount=amount, paid_on=paid_on, valid_on=valid_on, day=day, needs_date=needs_date
        )
        if known := self._refunds.get(key):
            question = replace(question, amount=known.amount + amount, paid_on=max(known.paid_on, paid_on))
        self._refunds[key] = question
        return max(min(day, self._today), paid_on)

    @property
    def questions(self) -> PaymentQuestions:
        return PaymentQuestions(
            cheques=tuple(self._cheques),
            deposited_until=self._deposited_until,
            refunds=tuple(self._refunds.values()),
            asks_instalments=self.asks_instalments,
            awaited_count=self.awaited_count,
        )


_inquiry: ContextVar[PaymentInquiry | None] = ContextVar("payment_inquiry", default=None)


def is_cheque_deposited(paid_on: date, amount: Decimal) -> bool:
    """Return whether the user says that a new cheque is at the bank. Only an import asks her."""
    inquiry = _inquiry.get()
    return inquiry is not None and inquiry.is_deposited(ListedCheque(paid_on, amount))


def get_payment_inquiry(today: date) -> PaymentInquiry:
    """Return the inquiry of the running import, or else one without answers."""
    return _inquiry.get() or PaymentInquiry(PaymentAnswers(), today)
