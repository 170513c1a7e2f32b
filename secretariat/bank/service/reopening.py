"""Lines that a lock had pushed to a later day go back to their own when it is lifted, with what they recorded."""

from __future__ import annotations

from sqlalchemy import ColumnElement, exists, select

from secretariat.association.reads import first_open_day
from secretariat.bank.records import BankLine, BankMatch
from secretariat.bank.rules.kinds import MatchKind
from secretariat.bank.service.explaining import EndPayment
from secretariat.bank.service.payments import follow_bank, redate, revive, slip_follows_bank
from secretariat.dues.records import Allocation, Payment, Refund, Slip
from secretariat.store.units import WriteUnit


def reopen_lines(unit: WriteUnit, end: EndPayment) -> None:
    """Let each match count on the day of its line, or on the first one that is open now; a refund keeps its day."""
    open_on = first_open_day(unit.session)
    query = select(BankMatch, BankLine.booked_on).join(BankLine).where(BankMatch.counts_on > open_on)
    # What came is moved before what went back.
    for match, booked_on in unit.session.execute(query.order_by(BankMatch.amount.desc(), BankMatch.id)).all():
        match.counts_on, day = open_on if booked_on < open_on else None, max(booked_on, open_on)
        if match.slip_id is not None and match.typed_on is None:
            match.typed_on = slip_follows_bank(unit, unit.get(Slip, match.slip_id), booked_on, open_on)
        if match.payment_id is None:
            continue
        payment = unit.get(Payment, match.payment_id)
        reason, noted_on, ending = payment.cancel_reason, payment.cancelled_on, payment.ending
        if not match.is_recorded:
            match.typed_on = match.typed_on or follow_bank(unit, payment, match.kind, booked_on, open_on)
        elif match.kind is not MatchKind.PAYMENT:
            end(unit, payment, reason, noted_on or day, max(day, payment.paid_on), ending)
        elif noted_on is None or unit.session.scalar(select(_has_counted(payment))):
            redate(unit, payment, day)
        else:  # it came and went on one day, so that nothing of it counted which could begin earlier
            went_on = payment.paid_on
            revive(unit, payment, payment.amount)
            redate(unit, payment, day)
            end(unit, payment, reason, noted_on, went_on, ending)
    unit.session.flush()


def _has_counted(payment: Payment) -> ColumnElement[bool]:
    lasted = exists().where(Allocation.payment_id == payment.id, Allocation.ends_on > Allocation.begins_on)
    return lasted | exists().where(Refund.payment_id == payment.id)
