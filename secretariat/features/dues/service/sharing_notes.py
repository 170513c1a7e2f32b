"""Remember whether the user chose the shares of a payment, or only its debts.

See docs/design/money.md#sharing-payments.
"""

from collections.abc import Sequence

from sqlalchemy import select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.household_dues import is_due_of
from secretariat.features.dues.queries.shared_payments import load_unpaid_debts
from secretariat.features.dues.service.payment_resplitting import load_original_excess, load_original_splits
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import Payment
from secretariat.features.ledger.mutations import replace_splits
from secretariat.features.ledger.rules.kinds import PaymentSharing


def note_sharing(unit: WriteUnit, payments: Sequence[Payment], *, is_typed: bool = False) -> None:
    """Note who shared some payments that were just saved together, unless they pay only their member's dues, or none.

    The program pays debts in full until the money runs out, so any other shares count as typed.
    """
    splits = {payment: load_original_splits(unit, payment) for payment in payments}
    debt_ids = {split.receivable_id for parts in splits.values() for split in parts if split.receivable_id}
    dues = select(Due.id).where(Due.id.in_(debt_ids))
    own_ids = set(unit.session.scalars(dues.where(is_due_of([payments[0].party_id]))))
    if own_ids == debt_ids or unit.session.scalar(dues.limit(1)) is None:
        return

    unpaid_ids = {debt.id for debt in load_unpaid_debts(unit.session, debt_ids)}
    excesses = {payment: load_original_excess(unit, payment) for payment in payments}
    is_typed = is_typed or len(unpaid_ids) > 1 or bool(unpaid_ids and any(excesses.values()))

    for payment in payments:
        payment.sharing = PaymentSharing.TYPED if is_typed else PaymentSharing.PROPOSED

        # The debt that took what was left comes last, so that sharing the payment again gives the same result.
        ordered = sorted(splits[payment], key=lambda split: split.receivable_id in unpaid_ids)
        if not is_typed and ordered != splits[payment]:
            replace_splits(unit, payment, [*ordered, SplitDraft(excesses[payment])])
