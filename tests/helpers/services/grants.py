"""Provide shared test setup: grants."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Any

from secretariat.application import Application
from secretariat.features.grants.commands import RecordGrantDecision, SaveGrant
from secretariat.features.grants.rows import GrantRow
from secretariat.features.grants.service import GrantsService

NOTIFIED, PAID_ON, TODAY = date(2026, 1, 12), date(2026, 4, 3), date(2027, 6, 1)


def asked(app: Application, amount: int = 120_000, **other: Any) -> int:
    values = {"funder": "Région", "action": "Animation", "year_from": 2026} | other
    return app.service(GrantsService).save_grant(SaveGrant(asked=Decimal(amount), **values))


def granted(app: Application, amount: int = 120_000, **other: Any) -> int:
    id_ = asked(app, amount, **other)
    app.service(GrantsService).record_decision(
        RecordGrantDecision(subsidy_id=id_, done_on=NOTIFIED, granted=Decimal(amount))
    )
    return id_


def row(app: Application, id_: int) -> GrantRow:
    return app.service(GrantsService).detail(id_).row
