"""Declare the hooks for commits and undo. They run for all features, even those switched off."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from functools import partial
from typing import TYPE_CHECKING

from secretariat.core.registry import Feature, Hook
from secretariat.db.pipeline import CommitStep, StepKind

if TYPE_CHECKING:
    from secretariat.db.model_base import Record
    from secretariat.db.undo import ReplayGuard, UndoHandler
    from secretariat.db.unit_of_work import WriteUnit

COMMIT_STEPS: Hook[CommitStep] = Hook("commit_steps")
"""The steps after every action. Register with :func:`effect`, :func:`check`, :func:`question` or :func:`notice`."""

UNDO_HANDLERS: Hook[Callable[[], Mapping[str, UndoHandler]]] = Hook()
"""Return, by the name given to ``set_undo_handler``, the functions that undo an action by a counter-entry."""

UNDO_GUARDS: Hook[ReplayGuard] = Hook()
"""Inspect the row changes that an undo or a redo is about to replay, and raise ``UserError`` to refuse it."""


def _register(
    kind: StepKind, feature: Feature, *, follows: tuple[type[Record], ...] | None, after: tuple[str, ...] = ()
) -> Callable[[Callable[[WriteUnit], Iterable[str] | None]], CommitStep]:
    def add_step(function: Callable[[WriteUnit], Iterable[str] | None]) -> CommitStep:
        name = f"{feature.name}.{function.__name__}"
        return COMMIT_STEPS.add(feature, CommitStep(name=name, kind=kind, follows=follows, after=after, run=function))

    return add_step


effect = partial(_register, StepKind.EFFECT)
"""Register a function that makes the feature's rows follow an action. It may add to ``unit.notices``."""

check = partial(_register, StepKind.CHECK)
"""Register a function that raises ``UserError`` to refuse an action, and writes nothing."""

question = partial(_register, StepKind.QUESTION)
"""Register a check that asks the user whether to go on."""

notice = partial(_register, StepKind.NOTICE)
"""Register a function that returns translated sentences about an action, and writes nothing. An undo has none."""
