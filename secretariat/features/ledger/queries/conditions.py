"""Build the SQL that the queries on transactions and their splits share."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Select, func, select

from secretariat.features.ledger.models import Split, Transaction
from secretariat.features.ledger.rules.kinds import LATEST, PaymentMethod


def is_booked(on: date = LATEST) -> ColumnElement[bool]:
    """Build the SQL condition that a transaction counts on a date."""
    return Transaction.booked_on <= on


def is_held() -> ColumnElement[bool]:
    """Build the SQL condition that a transaction is a cheque kept for later, which does not count yet."""
    return Transaction.booked_on.is_(None) & Transaction.cancelled_on.is_(None)


def was_held(on: date) -> ColumnElement[bool]:
    """Build the SQL condition that a transaction is a cheque handed in by a date, and deposited only later."""
    is_later = is_held() | (Transaction.booked_on > on)
    return is_later & (Transaction.method == PaymentMethod.CHEQUE) & (Transaction.paid_on <= on)


def original_payment_id() -> ColumnElement[int]:
    """Build the SQL column for the id of the payment that a transaction follows, or else its own id."""
    return func.coalesce(Transaction.payment_id, Transaction.id)


def is_of_payments(payment_ids: Collection[int] | Select[Any]) -> ColumnElement[bool]:
    """Build the SQL condition that a transaction is one of these payments, or follows one."""
    return Transaction.id.in_(payment_ids) | Transaction.payment_id.in_(payment_ids)


def select_splits(*columns: Any) -> Select[Any]:
    """Build a SELECT over the splits, each joined with its transaction."""
    return select(*columns).select_from(Split).join(Transaction, Transaction.id == Split.transaction_id)
