"""Build the SQL for the amounts owed and paid on receivables as of a date, on which all balance queries rest.

Later events (a bounced cheque, a reduction, a cancellation) do not change the result for that date.
"""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ColumnElement, Select, case, func, select, type_coerce
from sqlalchemy.orm import Session

from secretariat.db.column_types import Cents
from secretariat.db.statement_cache import Query, cache_statement
from secretariat.features.ledger.models import (
    Invoice,
    InvoiceItem,
    Receivable,
    ReceivableAdjustment,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.conditions import is_booked, select_splits, was_held
from secretariat.features.ledger.queries.invoices import select_invoiced
from secretariat.features.ledger.rules.kinds import LATEST, AdjustmentKind


class BalanceSql:
    """Provide SQL columns for the ``amount`` and the total ``paid``, as of a date, of the receivables of one class.

    ``amount`` ignores a cancellation, whereas ``balance`` counts a cancelled receivable as zero. ``held`` is
    what cheques kept for later will pay; it is no part of ``paid``.
    """

    def __init__(self, kind: type[Receivable], on: date = LATEST, *conditions: ColumnElement[bool]) -> None:
        received = _select_received(on)
        changed = _select_adjusted(on)
        if conditions:
            ids = select(kind.id).where(*conditions)
            received = received.where(Split.receivable_id.in_(ids))
            changed = changed.where(ReceivableAdjustment.receivable_id.in_(ids))

        self._received = received.group_by(Split.receivable_id).subquery()
        self._changed = changed.group_by(ReceivableAdjustment.receivable_id).subquery()
        self._kind = kind
        self._on = on
        self._conditions = conditions

        self.is_changed = self._changed.c.receivable_id.is_not(None)
        self.amount = kind.amount + func.coalesce(self._changed.c.by, 0, type_=Cents)
        self.paid = func.coalesce(self._received.c.paid, 0, type_=Cents)

    @property
    def settled(self) -> ColumnElement[Decimal]:
        """Return what is marked as settled before the import."""
        return type_coerce(-func.coalesce(self._changed.c.settled, 0), Cents)

    @property
    def mark(self) -> ColumnElement[Decimal]:
        """Return the part of ``settled`` that payments can replace: none once an invoice has fixed the amount."""
        is_invoiced = select_invoiced(Invoice.id).where(InvoiceItem.receivable_id == self._kind.id).exists()
        is_payable = (self.settled > 0) & self._kind.cancelled_on.is_(None) & ~is_invoiced
        return type_coerce(case((is_payable, self.settled), else_=0), Cents)

    @property
    def held(self) -> ColumnElement[Decimal]:
        return func.coalesce(self._received.c.held, 0, type_=Cents)

    @property
    def last_paid_on(self) -> ColumnElement[date]:
        return case((self.paid > 0, self._received.c.last_paid_on))

    @property
    def balance(self) -> ColumnElement[Decimal]:
        return type_coerce(case((self._kind.cancelled_on <= self._on, 0), else_=self.amount) - self.paid, Cents)

    def select_amounts(self, *columns: Any) -> Select[Any]:
        """Do as :meth:`select` for columns that need no payment, so that a view of them does not follow payments."""
        query = select(*columns).select_from(self._kind).where(*self._conditions)
        return query.outerjoin(self._changed, self._changed.c.receivable_id == self._kind.id)

    def select(self, *columns: Any) -> Select[Any]:
        """Build a SELECT over the matching receivables; columns may come from them or from this object."""
        return self.select_amounts(*columns).outerjoin(self._received, self._received.c.receivable_id == self._kind.id)


@cache_statement
def _select_received(on: date) -> Query:
    # A cheque that has bounced by then no longer gives the date of the last payment.
    is_standing_payment = (Split.amount > 0) & (Transaction.cancelled_on.is_(None) | (Transaction.cancelled_on > on))
    is_counted = is_booked(on)
    return select_splits(
        Split.receivable_id,
        func.sum(case((is_counted, Split.amount), else_=0), type_=Cents).label("paid"),
        func.sum(case((is_counted, 0), else_=Split.amount), type_=Cents).label("held"),
        func.max(case((is_counted & is_standing_payment, Transaction.booked_on))).label("last_paid_on"),
    ).where(is_counted | was_held(on))


@cache_statement
def _select_adjusted(on: date) -> Query:
    is_settlement = ReceivableAdjustment.kind == AdjustmentKind.SETTLED
    return select(
        ReceivableAdjustment.receivable_id,
        func.sum(ReceivableAdjustment.amount, type_=Cents).label("by"),
        func.sum(case((is_settlement, ReceivableAdjustment.amount), else_=0), type_=Cents).label("settled"),
    ).where(ReceivableAdjustment.noted_on <= on)


def load_amount_and_paid(session: Session, receivable_id: int) -> tuple[Decimal, Decimal]:
    """Load a receivable's current amount and the total paid on it."""
    balances = BalanceSql(Receivable, LATEST, Receivable.id == receivable_id)
    amount, paid = session.execute(balances.select(balances.amount, balances.paid)).one()
    return amount, paid
