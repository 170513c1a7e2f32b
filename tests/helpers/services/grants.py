"""Record sample grants, their instalments and other transactions."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Any

from secretariat.application import Application
from secretariat.features.grants.commands import RecordGrantDecision, SaveGrant, SaveGrantInstalment
from secretariat.features.grants.rows import GrantRow
from secretariat.features.grants.service import GrantsService
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.rules.kinds import CategoryKey

NOTIFIED = date(2026, 1, 12)
PAID_ON = date(2026, 4, 3)
TODAY = date(2027, 6, 1)


def asked(app: Application, amount: int = 120_000, **other: Any) -> int:
    """Record a grant requested from the region for 2026, and return its id."""
    values = {"funder": "Région", "action": "Animation", "year_from": 2026} | other
    return app.service(GrantsService).save_grant(SaveGrant(asked=Decimal(amount), **values))


def granted(app: Application, amount: int = 120_000, **other: Any) -> int:
    """Record a grant that was requested and granted in full, and return its id."""
    id_ = asked(app, amount, **other)
    app.service(GrantsService).record_decision(
        RecordGrantDecision(subsidy_id=id_, done_on=NOTIFIED, granted=Decimal(amount))
    )
    return id_


def row(app: Application, id_: int) -> GrantRow:
    return app.service(GrantsService).detail(id_).row


def pay(app: Application, id_: int, amount: int | str, **other: Any) -> None:
    values = {"done_on": PAID_ON} | other
    app.service(GrantsService).save_instalment(SaveGrantInstalment(subsidy_id=id_, amount=Decimal(amount), **values))


def category_id(app: Application, key: CategoryKey) -> int:
    return next(category.id for category in app.ledger.categories() if category.key is key)


def book(app: Application, amount: int, key: CategoryKey, on: date = PAID_ON, **other: Any) -> int:
    """Record an income, or an expense if the amount is negative, outside any grant."""
    split = SplitDraft(Decimal(amount), category_id=category_id(app, key))
    return app.ledger.save_transaction(SaveTransaction(paid_on=on, splits=(split,), **other))
