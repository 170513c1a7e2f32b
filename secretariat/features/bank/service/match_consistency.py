"""Keep bank matches consistent when a payment is cancelled or an action is undone."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, exists, func, select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.model_base import Record
from secretariat.db.statement_cache import alias
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date, load_time_zone
from secretariat.features.bank.models import BankLine, BankMatch
from secretariat.features.bank.queries.matching_context import build_payment_received_filter
from secretariat.features.bank.rules.match_kinds_and_categories import MatchKind
from secretariat.features.bank.service.payment_redating_and_voiding import void_payments
from secretariat.features.bank.service.reconciliation import revert_matches
from secretariat.features.dues.models import DepositSlip, Payment, Refund


class BankMatchConflictError(UserError):
    """Raised when a change to a payment conflicts with a bank match that cannot be removed now."""


def unmatch_cancelled_payments(unit: WriteUnit, cancelled: Collection[int]) -> list[date]:
    """Unmatch the bank lines of payments cancelled as mistakes, and return the lines' dates.

    The bank still has that money. Bounced or refunded payments keep their lines. Raises ``BankMatchConflictError`` for
    a cheque on a credited deposit slip, for a locked date, and during an undo or redo, which may make no additional
    change.
    """
    session, other = unit.session, alias(BankMatch, "ending")
    is_reversed = exists().where(other.payment_id == Payment.id, other.kind != MatchKind.PAYMENT)
    mistakes = (Payment.id.between(min(cancelled), max(cancelled)), Payment.ending.is_(None), ~is_reversed)
    matched = select(BankMatch, BankLine.booked_on, Payment).join(BankLine).join(Payment).where(*mistakes)
    credited = (
        select(Payment.id, DepositSlip.number).join(DepositSlip).join(BankMatch, BankMatch.slip_id == DepositSlip.id)
    )
    for id_, number in session.execute(credited.where(*mistakes)):
        if id_ in cancelled:
            raise BankMatchConflictError(
                N_(
                    "The bank has credited this cheque with the slip {number}: it is no mistake. Change "
                    "its member, or say that it came back unpaid."
                ),
                number=number,
            )
    days = []
    for match, day, payment in session.execute(matched).all():
        if payment.id not in cancelled:
            continue
        open_on, values = load_first_unlocked_date(session), {"number": payment.number, "day": format_short_date(day)}
        if (match.counts_on or day) < open_on:
            raise BankMatchConflictError(
                N_(
                    "{number} is the bank line of {day}, in a locked period. If it was given back, match that line in "
                    "“Bank”; if it was a mistake, first unlock in “Accountant”."
                ),
                **values,
            )
        if unit.kind != "do":
            raise BankMatchConflictError(
                N_("{number} is the bank line of {day}: first have that line decided again."), **values
            )
        today = unit.now.astimezone(ZoneInfo(load_time_zone(session))).date()
        revert_matches(unit, session.scalars(select(BankMatch).filter_by(line_id=match.line_id)).all(), today)
        void_payments(unit, [payment.id] if payment.paid_on >= open_on else [], today)
        session.flush()
        days.append(day)
    return days


def check_matches_still_valid(unit: WriteUnit) -> None:
    """Raise ``BankMatchConflictError`` if an undo makes a match disagree with its payment or deposit slip."""

    def was_changed(kind: type[Record]) -> ColumnElement[bool]:
        ids = [
            id_
            for change in unit.row_changes
            if change.table == kind.__tablename__
            for id_ in (change.first_id, change.last_id)
        ]
        return kind.id.between(min(ids, default=0), max(ids, default=0))

    is_valid_receipt = (
        build_payment_received_filter() & Payment.slip_id.is_(None) & (Payment.amount == BankMatch.amount)
    )
    refunded = select(func.coalesce(func.sum(Refund.amount), 0)).where(Refund.payment_id == Payment.id)
    rest = Payment.amount - refunded.correlate(Payment).scalar_subquery()
    is_valid_reversal = (
        build_payment_received_filter() & Payment.cancelled_on.is_not(None) & (rest == -BankMatch.amount)
    )
    is_receipt, matched = BankMatch.kind == MatchKind.PAYMENT, select(BankLine.booked_on).select_from(BankLine)
    matched = matched.join(BankMatch)
    for query in (
        matched.add_columns(Payment.number)
        .join(Payment, Payment.id == BankMatch.payment_id)
        .where(
            was_changed(BankMatch) | was_changed(Payment),
            (is_receipt & ~is_valid_receipt) | (~is_receipt & ~is_valid_reversal),
        ),
        matched.add_columns(DepositSlip.number)
        .join(DepositSlip, DepositSlip.id == BankMatch.slip_id)
        .where(was_changed(BankMatch), DepositSlip.cancelled_on.is_not(None)),
    ):
        if (conflict := unit.session.execute(query.limit(1)).first()) is not None:
            raise BankMatchConflictError(
                N_("{number} would no longer be what the bank line of {day} says: this is not undone."),
                number=conflict[1],
                day=format_short_date(conflict[0]),
            )
