"""Tell where the payments and statement lines of an online order come from, and add up or split their amounts."""

from collections.abc import Iterable, Sequence
from decimal import Decimal

from secretariat.core.text_normalization import normalize
from secretariat.features.dues.models import LIST_OPERATION_PREFIX, OrderItem
from secretariat.features.dues.queries.online_orders import (
    OnlineOrder,
)
from secretariat.features.ledger.bank_models import BankLine
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import Payment, Split, Transaction
from secretariat.features.ledger.queries.allocations import Allocation
from secretariat.features.ledger.rules.kinds import (
    ZERO,
)
from secretariat.formats.statements.order_texts import parse_campaign_type


def is_imported_payment(order: OnlineOrder, payment: Payment) -> bool:
    """Return whether an import made a payment. One that the user typed is never changed."""
    if payment.id in order.erased_payment_ids:
        return True
    return payment.reference == order.reference or (payment.operation or "").startswith(LIST_OPERATION_PREFIX)


def is_of_campaign(line: BankLine, wanted_type: str) -> bool:
    campaign_type, _gift = parse_campaign_type(line.text)
    return normalize(campaign_type) == wanted_type


def sum_row_amounts(rows: Iterable[OrderItem | BankLine | Transaction | Split | SplitDraft]) -> Decimal:
    return sum((row.amount for row in rows), ZERO)


def negate_splits(splits: Sequence[SplitDraft]) -> list[SplitDraft]:
    return [split._replace(amount=-split.amount) for split in splits]


def take_parts(allocations: Sequence[Allocation], amount: Decimal) -> list[SplitDraft]:
    """Return the first parts of some allocations that add up to an amount, or all of them if they fall short."""
    parts = []
    for allocation in allocations:
        if (part := min(allocation.amount, amount)) > 0:
            parts.append(SplitDraft.from_allocation(allocation, part))
            amount -= part
    return parts
