"""Declare the hooks for commits and undo. They run for all features, even those switched off."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import TYPE_CHECKING

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from secretariat.db.undo import ReplayGuard, UndoHandler
    from secretariat.db.unit_of_work import WriteUnit

BEFORE_COMMIT: Hook[Callable[[WriteUnit], None]] = Hook()
"""Apply the effects of an action on the feature's own rows, in the same transaction."""

COMMIT_VALIDATORS: Hook[Callable[[WriteUnit], None]] = Hook()
"""Raise ``UserError`` to reject an action, after all ``BEFORE_COMMIT`` functions have run."""

NOTICES: Hook[Callable[[WriteUnit], Iterable[str]]] = Hook()
"""Return translated sentences that tell the user about the side effects of an action."""


UNDO_HANDLERS: Hook[Callable[[], Mapping[str, UndoHandler]]] = Hook()
"""Return, by the name given to ``set_undo_handler``, the functions that undo an action by a counter-entry."""

UNDO_GUARDS: Hook[ReplayGuard] = Hook()
"""Inspect the row changes that an undo or a redo is about to replay, and raise ``UserError`` to refuse it."""
