"""Add what is owed besides dues."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Any

from secretariat.application import Application
from secretariat.features.ledger.commands import SaveReceivable
from secretariat.features.ledger.rules.kinds import CategoryKey


def add_sale(app: Application, description: str, amount: int, **debtor: Any) -> int:
    """Add a sale that is owed since 1 March 2027, and return its receivable id."""
    category_id = next(row.id for row in app.ledger.categories() if row.key is CategoryKey.SALES)
    return app.ledger.save_receivable(
        SaveReceivable(
            called_on=date(2027, 3, 1),
            amount=Decimal(amount),
            category_id=category_id,
            description=description,
            **debtor,
        )
    )
