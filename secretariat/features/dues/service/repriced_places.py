"""Pay the new price of a place from what was paid beyond the old one."""

from collections.abc import Collection

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.dues.service.payment_resplitting import (
    load_original_excess,
    spend_excess,
)
from secretariat.features.ledger.models import (
    Credit,
    Payment,
    ReceivableAdjustment,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.allocations import load_held_amounts
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.rules.kinds import ZERO


def complete_places(unit: WriteUnit, receivable_ids: Collection[int | None]) -> None:
    """Give places whose price was too low the excess of their own payments, unless a user has disposed of it."""
    session = unit.session
    followed_ids = select(Transaction.payment_id).where(Transaction.payment_id > 0, ~Transaction.is_automatic)
    later_changes = select(ReceivableAdjustment.id).where(
        ReceivableAdjustment.receivable_id == Split.receivable_id, ReceivableAdjustment.noted_on > Payment.paid_on
    )
    query = select(Payment, Split.receivable_id).join(Split, Split.transaction_id == Payment.id)
    query = query.where(
        Split.receivable_id.in_(receivable_ids),
        Payment.booked_on >= load_first_unlocked_date(session),
        Payment.reserved_on.is_(None),
        Payment.id.in_(select(Credit.payment_id)),
        Payment.id.not_in(followed_ids.correlate(None)),
        ~later_changes.exists(),
    )

    for payment, debt_id in session.execute(query.order_by(Payment.paid_on, Payment.id)).all():
        assert debt_id is not None
        amount, paid = load_amount_and_paid(session, debt_id)
        held = load_held_amounts(session, Split.receivable_id == debt_id).get(debt_id, ZERO)
        if (part := min(amount - paid - held, load_original_excess(unit, payment))) > 0:
            spend_excess(unit, payment, {debt_id: part})
            unit.notices.append(_("The excess of payment {number} goes to the new price.", number=payment.number))
