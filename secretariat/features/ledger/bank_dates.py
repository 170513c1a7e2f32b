"""Move transactions to the dates of their bank lines, and back."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import (
    load_first_unlocked_date,
)
from secretariat.features.ledger.models import Reversal, Transaction
from secretariat.features.ledger.mutations import (
    set_booking_date,
)
from secretariat.features.ledger.queries.conditions import is_booked, is_of_payments


def redate_transaction(unit: WriteUnit, transaction: Transaction, day: date) -> date | None:
    """Move a transaction to a date and return its previous one.

    Does nothing and returns None if either date is locked, or if the transaction would change places with another step
    of the same money: a cheque's receipt, its slip, a use of its credit, its refund or its bounce.
    """
    session = unit.session
    before = transaction.booked_on
    if before is None or day == before or min(day, before) < load_first_unlocked_date(session):
        return None

    payment = unit.get(Transaction, transaction.payment_id or transaction.id)
    cheques = select(Transaction.id).where(Transaction.slip_id == transaction.id)
    is_related = is_of_payments([payment.id]) | is_of_payments(cheques) | (Transaction.id == payment.slip_id)
    steps = select(Transaction.booked_on, Transaction.id).where(is_related, Transaction.id != transaction.id)
    for step_on, step_id in session.execute(steps.where(is_booked())):
        if step_on is None:
            continue
        is_earlier_step = (step_on, step_id) < (before, transaction.id)
        would_change_places = day < step_on if is_earlier_step else day > step_on
        if would_change_places:
            return None

    transaction.paid_on = day
    set_booking_date(unit, transaction, day)
    return before


def bring_forward(unit: WriteUnit, transaction: Transaction, day: date) -> date | None:
    """Move a transaction back to the open date on which the bank shows it, with the steps that have to precede it.

    Those are a slip's cheques, or the deposit of a cheque that went back. Returns the former date, or None if it stays.
    """
    before = transaction.booked_on
    if before is None or before <= day:
        return None

    steps = list(unit.session.scalars(select(Transaction).filter_by(slip_id=transaction.id)))
    if transaction.payment_id is not None:
        payment = unit.get(Transaction, transaction.payment_id)
        steps.append(payment)
        if isinstance(transaction, Reversal) and payment.slip_id is not None:
            steps.append(unit.get(Transaction, payment.slip_id))

    has_moved_step = False
    for step in steps:
        if bring_forward(unit, step, day):
            has_moved_step = True
    notice = _("Cheques dated after this bank line now bear its date: {day}.", day=format_short_date(day))
    if has_moved_step and notice not in unit.notices:
        unit.notices.append(notice)

    transaction.paid_on = min(transaction.paid_on, day)
    if transaction.deposit_from is not None:
        transaction.deposit_from = min(transaction.deposit_from, day)
    set_booking_date(unit, transaction, day)
    return before


def load_later_cheque_dates(unit: WriteUnit, slip: Transaction, day: date) -> dict[str, dict[str, str]]:
    """Load the dates of the cheques that would move back to a day with their slip, for ``BankMatch.cheque_dates``."""
    if slip.booked_on is None or slip.booked_on <= day:
        return {}

    dates = {}
    query = select(Transaction).where(Transaction.slip_id == slip.id, Transaction.booked_on > day)
    for cheque in unit.session.scalars(query):
        days = {"booked_on": cheque.booked_on, "paid_on": cheque.paid_on, "deposit_from": cheque.deposit_from}
        dates[str(cheque.id)] = {name: on.isoformat() for name, on in days.items() if on}
    return dates


def restore_cheque_dates(
    unit: WriteUnit, slip: Transaction, moved_to: date, dates: Mapping[str, Mapping[str, str]]
) -> None:
    """Give a slip's cheques their former dates, unless they were given others since."""
    for cheque in unit.session.scalars(select(Transaction).filter_by(slip_id=slip.id, booked_on=moved_to)).all():
        days = {name: date.fromisoformat(text) for name, text in dates.get(str(cheque.id), {}).items()}
        if days and redate_transaction(unit, cheque, days["booked_on"]):
            cheque.paid_on = days["paid_on"]
            cheque.deposit_from = days.get("deposit_from")
