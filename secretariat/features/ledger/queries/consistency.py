"""Check that the stored transactions are consistent."""

from __future__ import annotations

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.features.ledger.models import Split, Transaction
from secretariat.features.ledger.queries.conditions import is_booked


def count_unbalanced_transactions(session: Session) -> int:
    """Count the booked transactions whose splits do not add up to their amount."""
    total = select(func.coalesce(func.sum(Split.amount), 0)).where(Split.transaction_id == Transaction.id)
    query = select(func.count(Transaction.id)).where(is_booked(), Transaction.amount != total.scalar_subquery())
    return session.scalar(query) or 0
