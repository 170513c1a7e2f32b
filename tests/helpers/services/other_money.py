"""Record money that is not dues."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Any

from secretariat.application import Application
from secretariat.features.ledger.commands import SaveReceivable, SaveTransaction, SplitDraft
from secretariat.features.ledger.rules.kinds import CategoryKey


def find_category_id(app: Application, key: CategoryKey) -> int:
    return next(row.id for row in app.ledger.categories() if row.key is key)


def add_gift(app: Application, amount: int, on: date | None = None, **values: Any) -> int:
    """Record an income in the gifts category, as the list of transactions does."""
    split = SplitDraft(Decimal(amount), category_id=find_category_id(app, CategoryKey.GIFTS))
    return app.ledger.save_transaction(SaveTransaction(paid_on=on or app.today, splits=(split,), **values))


def add_claim(app: Application, party_id: int, on: date | None = None) -> int:
    """Record that the association owes a volunteer 36 of travel."""
    command = SaveReceivable(
        called_on=on or app.today,
        amount=Decimal(-36),
        category_id=find_category_id(app, CategoryKey.TRAVEL),
        description="Billet de train",
        party_id=party_id,
    )
    return app.ledger.save_receivable(command)
