"""Declare the hook through which optional features add to a member's activity."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.features.members_tab.rows import MemberTimelineEntry

TIMELINE_ENTRIES: Hook[Callable[[Session, int, str], Iterable[MemberTimelineEntry]]] = Hook()
"""Return the feature's entries for a party id; the last argument is the currency code."""
