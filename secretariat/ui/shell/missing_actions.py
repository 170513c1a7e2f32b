"""Tell the user which actions the open file lacks, until she acknowledges them."""

from __future__ import annotations

from typing import Any


def show_missing_actions(window: Any) -> None:
    """Look for unacknowledged missing actions in the background, and show them."""
