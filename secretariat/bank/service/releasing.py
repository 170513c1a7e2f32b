"""A match has two ends: a payment that is cancelled lets go of its line, in the same step."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date
from zoneinfo import ZoneInfo

from sqlalchemy import exists, select

from secretariat.association.reads import first_open_day, time_zone
from secretariat.bank.records import BankLine, BankMatch
from secretariat.bank.rules.kinds import MatchKind
from secretariat.bank.service.matches import take_back
from secretariat.bank.service.payments import void
from secretariat.base.errors import Refusal
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_
from secretariat.dues.records import Payment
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
    tied = select(BankMatch, BankLine.booked_on, Payment).join(BankLine).join(Payment).where(
        Payment.id.between(min(cancelled), max(cancelled)), Payment.ending.is_(None), ~went_back
    )
    days = []
    for match, day, payment in session.execute(tied).all():
        if payment.id not in cancelled:
            continue
        open_on, said = first_open_day(session), {"number": payment.number, "day": short_date(day)}
        if (match.counts_on or day) < open_on:
            raise HeldByLine(
                N_("{number} is the bank line of {day}, in a locked period. If it was given back, match that line in "
                   "“Bank”; if it was a mistake, first unlock in “Accountant”."), **said,
            )  # fmt: skip
        if unit.kind != "do":
            raise HeldByLine(N_("{number} is the bank line of {day}: first have that line decided again."), **said)
        today = unit.now.astimezone(ZoneInfo(time_zone(session))).date()
        take_back(unit, session.scalars(select(BankMatch).filter_by(line_id=match.line_id)).all(), today)
        void(unit, [payment.id] if payment.paid_on >= open_on else [], today)
        session.flush()
        days.append(day)
    return days
