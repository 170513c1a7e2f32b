"""Let the money that a lowered due frees complete the places and sales that its payment paid.

See docs/design/money.md#sharing-payments.
"""

from collections.abc import Collection

from sqlalchemy import select

from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.queries.other_debts import is_other_debt
from secretariat.features.dues.queries.shared_payments import load_debts_to_complete
from secretariat.features.dues.rules.payment_shares import fill_debts
from secretariat.features.dues.service.allocations import allocate_credit
from secretariat.features.dues.service.payment_resplitting import load_original_splits
from secretariat.features.ledger.models import Payment, Receivable, ReceivableAdjustment, Split
from secretariat.features.ledger.queries.allocations import load_allocations
from secretariat.features.ledger.queries.conditions import is_of_payments
from secretariat.features.ledger.rules.kinds import ZERO


def complete_other_debts(unit: WriteUnit, adjustment_ids: Collection[int]) -> None:
    """Spend on places and sales what some adjustments have freed. The replay of advances does so for dues."""
    for condition in iter_id_filters(ReceivableAdjustment.id, adjustment_ids):
        lowered_ids = select(ReceivableAdjustment.receivable_id).where(condition, ReceivableAdjustment.amount < 0)
        paying_ids = select(Split.transaction_id).where(Split.receivable_id.in_(lowered_ids)).correlate(None)
        query = select(Payment).join(Split, Split.transaction_id == Payment.id)
        query = query.join(Receivable, Receivable.id == Split.receivable_id)
        query = query.where(Payment.id.in_(paying_ids), Payment.booked_on.is_not(None), is_other_debt())
        for payment in unit.session.scalars(query.order_by(Payment.id)).unique().all():
            _complete_payment(unit, payment)


def _complete_payment(unit: WriteUnit, payment: Payment) -> None:
    allocations = load_allocations(unit.session, is_of_payments([payment.id]))
    credit = next((part for part in allocations if part.is_credit), None)
    if credit is None:
        return

    shares = {split.receivable_id: split.amount for split in load_original_splits(unit, payment) if split.receivable_id}
    still_paid = sum((part.amount for part in allocations if part.receivable_id in shares), ZERO)
    freed = min(sum(shares.values(), ZERO) - still_paid, credit.amount)

    debts = load_debts_to_complete(unit.session, payment)
    parts = fill_debts(freed, debts, {})
    if other_parts := {debt.id: parts[debt.id] for debt in debts if debt.id in parts and not debt.is_due}:
        allocate_credit(unit, credit, other_parts)
