"""Declare the hooks through which higher features take part in the book."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.db.unit_of_work import WriteUnit
    from secretariat.features.ledger.rows.book import ReceivableRow
    from secretariat.features.ledger.rules.periods import AccountingPeriod
    from secretariat.features.ledger.rules.result_parts import DueLines


DUE_DATES: Hook[Callable[[Session, date, Sequence[ReceivableRow]], dict[int, dict[date, Decimal]]]] = Hook()
"""Split by due date, as of a date, the balances of unpaid dues. One that is payable on its own date may be omitted."""

INCOME_SAVED: Hook[Callable[[WriteUnit, int], None]] = Hook()
"""React in the same action to an income, by id, that a user entered or corrected. It may become a ``Payment``."""

DUE_LINES: Hook[Callable[[Session, Collection[int], date], Mapping[int, DueLines]]] = Hook()
"""Return by id the lines, as of a date, of those among some receivables that are dues and charge for an activity."""

SUPPLEMENT_COUNTS: Hook[Callable[[Session, AccountingPeriod], Mapping[int, int]]] = Hook()
"""Return by activity id how many of each supplement the dues of a period charge, paid or not."""

EVENT_NAMES: Hook[Callable[[Session], Mapping[int, str]]] = Hook()
"""Return by id the title and date of every event, earliest first."""

GRANT_NAMES: Hook[Callable[[Session], Mapping[int, str]]] = Hook()
"""Return by id the names of the grants that an expense can be charged to, latest first."""
