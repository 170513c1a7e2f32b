"""Declare the hook for work that goes on in a window whichever page is shown."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Protocol

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from secretariat.ui.context import UiContext


class BackgroundWorker(Protocol):
    def start(self) -> None:
        """Start working for the association that was just opened."""

    def stop(self) -> None:
        """Stop working, because the association is about to be closed."""

    def close(self) -> None:
        """Stop and wait for the work to end, because the window closes."""


BACKGROUND_WORKERS: Hook[Callable[[UiContext], BackgroundWorker]] = Hook()
"""Return the window's worker, the same one at each call (see ``UiContext.shared``)."""
