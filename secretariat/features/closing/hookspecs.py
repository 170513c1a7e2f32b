"""Declare the hooks through which other features complete the accounts of a period."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.features.closing.rows import ClosingIssue, PeriodAccounts

PERIOD_DETAILS: Hook[Callable[[Session, PeriodAccounts], PeriodAccounts]] = Hook()
"""Return the accounts with the feature's own list filled in, such as its hours. The entries must not change."""

CLOSING_CHECKS: Hook[Callable[[Session, PeriodAccounts], Iterable[ClosingIssue]]] = Hook()
"""Return what should be resolved before the period is closed."""
