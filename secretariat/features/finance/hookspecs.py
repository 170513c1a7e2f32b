"""Declare the hooks through which other features follow changes to the book."""

from __future__ import annotations

from collections.abc import Callable, Collection
from typing import TYPE_CHECKING

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from secretariat.db.unit_of_work import WriteUnit

BEFORE_TRANSACTIONS_DELETED: Hook[Callable[[WriteUnit, Collection[int]], None]] = Hook()
"""Remove the feature's references to the transactions, given by id, that the user is deleting."""
