"""Move bank matches and their payments back to their own dates when a period lock is lifted."""

from __future__ import annotations

from sqlalchemy import ColumnElement, exists, select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.bank.models import BankLine, BankMatch
from secretariat.features.bank.rules.match_kinds_and_categories import MatchKind
from secretariat.features.bank.service.match_recording import EndPayment
from secretariat.features.bank.service.payment_redating_and_voiding import (
    apply_bank_date_to_deposit_slip,
    apply_bank_date_to_payment,
    redate_payment,
    reinstate_payment,
)
from secretariat.features.dues.models import Allocation, DepositSlip, Payment, Refund


def redate_unlocked_matches(unit: WriteUnit, end: EndPayment) -> None:
    """Move postponed matches back to their line's date, or to the first unlocked date.

    Their payments move too; refunds keep their dates.
    """
    open_on = load_first_unlocked_date(unit.session)
    query = select(BankMatch, BankLine.booked_on).join(BankLine).where(BankMatch.counts_on > open_on)
    # Move receipts before their reversals.
    for match, booked_on in unit.session.execute(query.order_by(BankMatch.amount.desc(), BankMatch.id)).all():
        match.counts_on, day = open_on if booked_on < open_on else None, max(booked_on, open_on)
        if match.slip_id is not None and match.typed_on is None:
            match.typed_on = apply_bank_date_to_deposit_slip(
                unit, unit.get(DepositSlip, match.slip_id), booked_on, open_on
            )
        if match.payment_id is None:
            continue
        payment = unit.get(Payment, match.payment_id)
        reason, noted_on, ending = payment.cancel_reason, payment.cancelled_on, payment.ending
        if not match.is_recorded:
            match.typed_on = match.typed_on or apply_bank_date_to_payment(unit, payment, match.kind, booked_on, open_on)
        elif match.kind is not MatchKind.PAYMENT:
            end(unit, payment, reason, noted_on or day, max(day, payment.paid_on), ending)
        elif noted_on is None or unit.session.scalar(select(_build_has_counted_filter(payment))):
            redate_payment(unit, payment, day)
        else:  # received and reversed on the same date: there is no allocation to extend, so replay both
            reversed_on = payment.paid_on
            reinstate_payment(unit, payment, payment.amount)
            redate_payment(unit, payment, day)
            end(unit, payment, reason, noted_on, reversed_on, ending)
    unit.session.flush()


def _build_has_counted_filter(payment: Payment) -> ColumnElement[bool]:
    lasted = exists().where(Allocation.payment_id == payment.id, Allocation.ends_on > Allocation.begins_on)
    return lasted | exists().where(Refund.payment_id == payment.id)
