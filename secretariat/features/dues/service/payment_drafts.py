"""Build the column values and the splits of a payment from its command."""

from __future__ import annotations

from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.commands import (
    RecordPayment,
)
from secretariat.features.dues.rules.settlement import (
    PaymentSplit,
)
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import (
    FinanceCategory,
)
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.rules.kinds import (
    CategoryKey,
)


def build_splits(split: PaymentSplit, rest_category_id: int | None = None) -> list[SplitDraft]:
    """Build the splits of a payment that pays receivables, with the rest in a category or else as credit."""
    return [SplitDraft(part, due_id, None if due_id else rest_category_id) for due_id, part in split.shares]


def load_rest_category_id(unit: WriteUnit, command: RecordPayment) -> int | None:
    """Load the id of the category that takes what a payment leaves over; None to keep that as credit."""
    if isinstance(command.rest_category, CategoryKey):
        return load_category_id(unit.session, command.rest_category)
    if not command.rest_category:
        return command.rest_category
    return unit.get(FinanceCategory, command.rest_category).id


def build_payment_values(command: RecordPayment) -> dict[str, object]:
    """Build the column values that a payment takes from its command."""
    return {
        "account_id": command.account_id,
        "paid_on": command.paid_on,
        "amount": command.amount,
        "description": collapse_spaces(command.description),
        "party_id": command.party_id,
        "payer": collapse_spaces(command.payer),
        "payer_name": collapse_spaces(command.payer_name),
        "operation": None if command.operation is None else collapse_spaces(command.operation),
        "method": command.method,
        "cheque_number": collapse_spaces(command.cheque_number),
        "bank": collapse_spaces(command.bank),
        "deposit_from": command.deposit_from,
        "reference": collapse_spaces(command.reference),
        "note": collapse_spaces(command.note),
    }
