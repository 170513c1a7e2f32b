"""Give a member the advance that her due left on a payment without a party (docs/design/money.md#sharing-payments)."""

from sqlalchemy import func, select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.dues.models import Due
from secretariat.features.ledger.models import Reallocation, Split, Transaction
from secretariat.features.ledger.queries.allocations import (
    UNKNOWN_PAYER_ID,
    PaymentCredit,
    load_allocations,
    load_credits,
)
from secretariat.features.ledger.queries.booked_party import BOOKED_TO_NOBODY
from secretariat.features.ledger.queries.conditions import is_of_payments
from secretariat.features.ledger.receiving import name_payer


def file_freed_advances(unit: WriteUnit) -> set[int]:
    """File each such payment under the member, since an advance is its payment's party's; return those members."""
    member_ids = set()
    for credit in load_credits(unit.session, [UNKNOWN_PAYER_ID]).get(UNKNOWN_PAYER_ID, ()):
        payment = unit.get(Transaction, credit.allocation.payment_id)
        member_id = _find_member_id(unit, credit)

        # A gift keeps its donor, who may have a tax receipt.
        parts = load_allocations(unit.session, is_of_payments([payment.id]))
        if member_id is not None and not any(part.category_id for part in parts):
            _file_payment(unit, payment, member_id)
            member_ids.add(member_id)

    unit.session.flush()
    return member_ids


def _find_member_id(unit: WriteUnit, credit: PaymentCredit) -> int | None:
    """Return the member whose dues freed most of a credit; None if some of it came from elsewhere."""
    moved = func.sum(Split.amount)
    query = (
        select(Due.party_id, moved)
        .join(Split, Split.receivable_id == Due.id)
        .join(Reallocation, Reallocation.id == Split.transaction_id)
        .where(Reallocation.payment_id == credit.allocation.payment_id)
        .group_by(Due.party_id)
        .having(moved < 0)
        .order_by(moved, Due.party_id)
    )
    freed = {party_id: -amount for party_id, amount in unit.session.execute(query)}
    if sum(freed.values()) < credit.amount:
        return None
    return next(iter(freed))


def _file_payment(unit: WriteUnit, payment: Transaction, member_id: int) -> None:
    payment.party_id = member_id
    name_payer(unit, payment, payment.payer.strip("?"))

    # Locked accounts go on naming the payer alone.
    if payment.booked_on is not None and payment.booked_on < load_first_unlocked_date(unit.session):
        payment.booked_to = BOOKED_TO_NOBODY
    else:
        payment.payer = ""
