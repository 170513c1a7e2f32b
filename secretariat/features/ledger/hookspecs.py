"""Declare the hooks through which higher features take part in the book."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from secretariat.db.unit_of_work import WriteUnit


INCOME_SAVED: Hook[Callable[[WriteUnit, int], None]] = Hook()
"""React in the same action to an income, by id, that a user entered or corrected. It may become a ``Payment``."""
