"""A match has two ends: a payment that is cancelled lets go of its line, in the same step."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, exists, func, select

from secretariat.association.reads import first_open_day, time_zone
from secretariat.bank.reads.known import was_received
from secretariat.bank.records import BankLine, BankMatch
from secretariat.bank.rules.kinds import MatchKind
from secretariat.bank.service.matches import take_back
from secretariat.bank.service.payments import void
from secretariat.base.errors import Refusal
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_
from secretariat.dues.records import Payment, Refund, Slip
from secretariat.store.base import Record
from secretariat.store.statements import alias
from secretariat.store.units import WriteUnit


class HeldByLine(Refusal):
    """The payment is a line of the bank that cannot be let go of now."""


def release_lines(unit: WriteUnit, cancelled: Collection[int]) -> list[date]:
    """Let the lines wait again whose payments were cancelled as mistakes: the bank has that money. Their days.

    One that bounced or was refunded keeps its line. Raises :class:`HeldByLine` for a line of a locked day, and in an
    undoing, which writes nothing but what it takes back.
    """
    session, other = unit.session, alias(BankMatch, "ending")
    went_back = exists().where(other.payment_id == Payment.id, other.kind != MatchKind.PAYMENT)
    mistakes = (Payment.id.between(min(cancelled), max(cancelled)), Payment.ending.is_(None), ~went_back)
    tied = select(BankMatch, BankLine.booked_on, Payment).join(BankLine).join(Payment).where(*mistakes)
    credited = select(Payment.id, Slip.number).join(Slip).join(BankMatch, BankMatch.slip_id == Slip.id)
    for id_, number in session.execute(credited.where(*mistakes)):
        if id_ in cancelled:
            raise HeldByLine(
                N_(
                    "The bank has credited this cheque with the slip {number}: it is no mistake. Change "
                    "its member, or say that it came back unpaid."
                ),
                number=number,
            )
    days = []
    for match, day, payment in session.execute(tied).all():
        if payment.id not in cancelled:
            continue
        open_on, said = first_open_day(session), {"number": payment.number, "day": short_date(day)}
        if (match.counts_on or day) < open_on:
            raise HeldByLine(
                N_(
                    "{number} is the bank line of {day}, in a locked period. If it was given back, match that line in "
                    "“Bank”; if it was a mistake, first unlock in “Accountant”."
                ),
                **said,
            )
        if unit.kind != "do":
            raise HeldByLine(N_("{number} is the bank line of {day}: first have that line decided again."), **said)
        today = unit.now.astimezone(ZoneInfo(time_zone(session))).date()
        take_back(unit, session.scalars(select(BankMatch).filter_by(line_id=match.line_id)).all(), today)
        void(unit, [payment.id] if payment.paid_on >= open_on else [], today)
        session.flush()
        days.append(day)
    return days


def keep_matches_true(unit: WriteUnit) -> None:
    """Raise :class:`HeldByLine` where an undoing leaves a match that names what is not so, or no longer."""

    def written(kind: type[Record]) -> ColumnElement[bool]:
        ids = [id_ for each in unit.images if each.table == kind.__tablename__ for id_ in (each.first_id, each.last_id)]
        return kind.id.between(min(ids, default=0), max(ids, default=0))

    came = was_received() & Payment.slip_id.is_(None) & (Payment.amount == BankMatch.amount)
    refunded = select(func.coalesce(func.sum(Refund.amount), 0)).where(Refund.payment_id == Payment.id)
    rest = Payment.amount - refunded.correlate(Payment).scalar_subquery()
    went = was_received() & Payment.cancelled_on.is_not(None) & (rest == -BankMatch.amount)
    is_coming, tied = BankMatch.kind == MatchKind.PAYMENT, select(BankLine.booked_on).select_from(BankLine)
    tied = tied.join(BankMatch)
    for query in (
        tied.add_columns(Payment.number)
        .join(Payment, Payment.id == BankMatch.payment_id)
        .where(written(BankMatch) | written(Payment), (is_coming & ~came) | (~is_coming & ~went)),
        tied.add_columns(Slip.number)
        .join(Slip, Slip.id == BankMatch.slip_id)
        .where(written(BankMatch), Slip.cancelled_on.is_not(None)),
    ):
        if (found := unit.session.execute(query.limit(1)).first()) is not None:
            raise HeldByLine(
                N_("{number} would no longer be what the bank line of {day} says: this is not undone."),
                number=found[1],
                day=short_date(found[0]),
            )
