"""Record sample grants, their payments and other transactions."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Any

from secretariat.application import Application
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.grants.commands import SaveGrant
from secretariat.features.grants.rows import GrantRow
from secretariat.features.grants.service import GrantsService
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.rows.book import ReceivableFilter
from secretariat.features.ledger.rules.kinds import CategoryKey

NOTIFIED = date(2026, 1, 12)
PAID_ON = date(2026, 4, 3)
TODAY = date(2027, 6, 1)


def asked(app: Application, amount: int = 120_000, **other: Any) -> int:
    """Record a grant requested from the region for 2026, and return its id."""
    values = {"funder": "Région", "purpose": "Animation", "year_from": 2026} | other
    return app.service(GrantsService).save_grant(SaveGrant(asked=Decimal(amount), **values))


def granted(app: Application, amount: int = 120_000, **other: Any) -> int:
    """Record a grant that was requested and granted in full, and return its id."""
    return asked(app, amount, granted=Decimal(amount), decided_on=NOTIFIED, **other)


def row(app: Application, id_: int) -> GrantRow:
    return app.service(GrantsService).grant(id_)


def pay(app: Application, id_: int, amount: int, paid_on: date = PAID_ON) -> int:
    """Record a grant's payment as the payment form does, oldest year first, and return its id."""
    allocation = {}
    left = Decimal(amount)
    for receivable in sorted(app.ledger.receivables(ReceivableFilter(grant_id=id_)), key=lambda owed: owed.id):
        if part := min(left, receivable.balance):
            allocation[receivable.id] = part
            left -= part

    command = RecordPayment(payer=row(app, id_).funder, paid_on=paid_on, amount=Decimal(amount), allocation=allocation)
    return app.dues.record_payment(command)


def category_id(app: Application, key: CategoryKey) -> int:
    return next(category.id for category in app.ledger.categories() if category.key is key)


def book(app: Application, amount: int, key: CategoryKey, on: date = PAID_ON, **other: Any) -> int:
    """Record an income, or an expense if the amount is negative, outside any grant."""
    split = SplitDraft(Decimal(amount), category_id=category_id(app, key))
    return app.ledger.save_transaction(SaveTransaction(paid_on=on, splits=(split,), **other))
