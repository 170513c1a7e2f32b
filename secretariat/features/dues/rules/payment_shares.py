"""Share a payment among the debts that the user named (docs/design/money.md#sharing-payments)."""

from collections.abc import Mapping, Sequence
from decimal import Decimal

from secretariat.features.dues.rules.settlement import Charge
from secretariat.features.ledger.rules.kinds import ZERO


def fill_debts(amount: Decimal, debts: Sequence[Charge], parts: Mapping[int, Decimal]) -> dict[int, Decimal]:
    """Add an amount to ``parts``, given by debt id: each debt in turn takes what held cheques leave of its balance."""
    filled = {}
    for debt in debts:
        part = parts.get(debt.id, ZERO)
        added = max(min(amount, debt.balance - debt.held - part), ZERO)
        filled[debt.id] = part + added
        amount -= added
    filled |= {debt_id: part for debt_id, part in parts.items() if debt_id not in filled}
    return {debt_id: part for debt_id, part in filled.items() if part > 0}
