"""Declare the hooks through which higher features take part in the actions on the association."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from sqlalchemy.orm import Session


HAS_AMOUNTS: Hook[Callable[[Session], bool]] = Hook()
"""Return whether the feature has recorded an amount, after which the currency can no longer change."""
