"""Declare the hooks through which other features complete the accounts of a period."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from datetime import date
from typing import TYPE_CHECKING

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.features.closing.rows import ClosingIssue, PeriodAccounts
    from secretariat.features.ledger.rules.periods import AccountingPeriod

PERIOD_DETAILS: Hook[Callable[[Session, PeriodAccounts], PeriodAccounts]] = Hook()
"""Return the accounts with the feature's own list filled in, such as its hours. The entries must not change."""

BALANCE_CHECKS: Hook[Callable[[Session, AccountingPeriod, date], Iterable[ClosingIssue]]] = Hook()
"""Return the reasons to doubt the balances of a period, given today's date."""
