"""Declare the hooks through which higher features take part in the book."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.db.unit_of_work import WriteUnit
    from secretariat.features.ledger.rows.book import ReceivableRow


DUE_DATES: Hook[Callable[[Session, date, Sequence[ReceivableRow]], dict[int, dict[date, Decimal]]]] = Hook()
"""Split by due date, as of a date, the balances of unpaid dues. One that is payable on its own date may be omitted."""

INCOME_SAVED: Hook[Callable[[WriteUnit, int], None]] = Hook()
"""React in the same action to an income, by id, that a user entered or corrected. It may become a ``Payment``."""
