"""Weigh the parsed cells of one line: whether they prove a payment, and of how much."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from secretariat.core.text_normalization import NO_WORDS, normalize
from secretariat.features.dues.importing.understanding.dues_column_detection import DuesColumn
from secretariat.features.ledger.rules.kinds import ZERO

_NOT_YET = NO_WORDS | {"non paye", "non regle", "en attente"}

ColumnValues = Sequence[tuple[DuesColumn, object]]
"""The values parsed from one line, with their columns; ``None`` stands for a cell that was not understood."""


def select_proof_columns(columns: Sequence[DuesColumn]) -> list[DuesColumn]:
    """Return the columns in which a filled cell proves a payment."""
    proofs = [column for column in columns if column.is_proof]
    # How somebody pays proves nothing where another column says whether, when or how much.
    return [column for column in proofs if not column.is_method] or proofs


def flatten_values(parsed: ColumnValues) -> list[tuple[DuesColumn, object]]:
    """Return one entry per value: a cell such as « chq 12/02 » holds both a method and a date."""
    entries: list[tuple[DuesColumn, object]] = []
    for column, value in parsed:
        if type(value) is tuple:
            entries.extend((column, part) for part in value)
        else:
            entries.append((column, value))
    return entries


def select_evidence(parsed: ColumnValues, proofs: Sequence[DuesColumn]) -> ColumnValues:
    """Return the values that describe the payment.

    Leaves out unreadable cells, balances, and amounts under a payment method when another column is the proof.
    """
    return [
        (column, value)
        for column, value in parsed
        if value is not None and not column.is_balance and (column in proofs or not _is_method_amount(column, value))
    ]


def accept_partial_payment(
    cells: Sequence[str], evidence: ColumnValues, proofs: Sequence[DuesColumn], amount: Decimal
) -> ColumnValues:
    """Return the evidence with zero for « Payé : non » beside an amount received, where it means « not in full »."""
    denials = [column for column, value in evidence if value is False and normalize(cells[column.index]) in _NOT_YET]
    if denials and any(column in proofs and column.shows_payment and value == amount for column, value in evidence):
        return [(column, ZERO if column in denials else value) for column, value in evidence]
    return evidence


def has_proof(evidence: ColumnValues, proofs: Sequence[DuesColumn]) -> bool:
    """Return whether one of the values comes from a column that proves a payment."""
    return any(column in proofs for column, _value in evidence)


def claims_payment(
    cells: Sequence[str], columns: Sequence[DuesColumn], evidence: ColumnValues, proofs: Sequence[DuesColumn]
) -> bool:
    """Return whether a line fills the cells that a payment needs; another cell may still contradict them."""
    if proofs:
        return has_proof(evidence, proofs)
    # Where other lines write a balance of zero, an empty balance does not mean that all was paid.
    has_balances = all(cells[column.index] for column in columns if column.has_zeros)
    return has_balances and any(column.shows_payment for column, _value in evidence)


def compute_paid_amount(parsed: ColumnValues, evidence: ColumnValues, proofs: Sequence[DuesColumn]) -> Decimal | None:
    """Return the amount paid, or ``None`` if the line gives no amount.

    Takes the sum of the instalments, else the largest amount received, else the amount asked less the balance.
    """
    amounts = [(column, value) for column, value in evidence if isinstance(value, Decimal)]
    instalments = [value for column, value in amounts if column.is_part]
    received = [sum(instalments, ZERO)] if instalments else [value for column, value in amounts if column in proofs]
    amount = max(received or [value for _column, value in amounts], default=None)

    prices = [value for column, value in amounts if not column.is_proof]
    if amount and prices and all(column.is_method for column in proofs):
        amount = min(amount, max(prices))  # the cheque paid a gift or a shirt too
    return amount if received else _deduct_balance(amount, parsed)


def _deduct_balance(price: Decimal | None, parsed: ColumnValues) -> Decimal | None:
    """Subtract the balance still owed, if any, from a price; the result is zero if either figure is unknown."""
    balances = [value for column, value in parsed if column.is_balance and value not in (False, ZERO)]
    if not balances:
        return price
    return price - balances[0] if price is not None and isinstance(balances[0], Decimal) else ZERO


def _is_method_amount(column: DuesColumn, value: object) -> bool:
    return column.is_method and isinstance(value, Decimal)
