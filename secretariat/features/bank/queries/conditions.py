"""Build the SQL that the queries of the bank share."""

from __future__ import annotations

from typing import Any

from sqlalchemy import ColumnElement, Select, exists, select

from secretariat.features.ledger.bank_models import BankLine, BankMatch
from secretariat.features.ledger.models import (
    Account,
    Transaction,
)
from secretariat.features.ledger.rules.kinds import (
    AccountKind,
)


def build_unmatched_filter() -> ColumnElement[bool]:
    """Build the SQL condition that a bank line has no match."""
    return ~exists().where(BankMatch.line_id == BankLine.id)


def select_bank_movements(*extra_columns: Any) -> Select[Any]:
    """Build a query for the columns of ``BankMovement`` and any extra columns, ordered by date."""
    columns: list[Any] = [
        BankLine.id,
        BankLine.booked_on,
        BankLine.amount,
        BankLine.text,
        BankLine.payer,
        BankLine.iban,
        BankLine.email,
        BankLine.reference,
        (Account.kind == AccountKind.ONLINE).label("is_online"),
        BankLine.account_id,
    ]
    joined = select(*columns, *extra_columns).select_from(BankLine)
    return joined.join(Account, Account.id == BankLine.account_id).order_by(BankLine.booked_on, BankLine.id)


def is_unmatched() -> ColumnElement[bool]:
    """Build the SQL condition that no bank line confirms a transaction. A tick set by hand does not count."""
    return ~exists().where(BankMatch.transaction_id == Transaction.id)
