"""Run what follows every action: effects write, then checks refuse, then notices only read."""

from __future__ import annotations

import enum
from collections.abc import Callable, Collection, Iterable
from typing import TYPE_CHECKING, ClassVar

from secretariat.core.i18n import document_language, for_screen, screen_language
from secretariat.core.questions import ActionQuestion, answering
from secretariat.core.structs import Struct

if TYPE_CHECKING:  # the command line reads the hooks before it needs SQLAlchemy
    from secretariat.db.model_base import Record
    from secretariat.db.unit_of_work import WriteUnit

EVERY_MODEL = None


class StepKind(enum.IntEnum):
    """The kinds of steps, in the order in which they run."""

    EFFECT = enum.auto()
    CHECK = enum.auto()
    QUESTION = enum.auto()
    """A check that leaves the refusal to the user. It comes last, so that an action that is refused asks nothing."""
    NOTICE = enum.auto()


class CommitStep(Struct, frozen=True, kw_only=True):
    """One thing that follows an action, an undo or a redo, in its transaction.

    Attributes:
        name: That of its feature and its function, as in ``dues.use_advances``.
        follows: It runs only if the action or an earlier step changed the table of one of these models.
        after: The names of the steps that must run first.
        run: Its function. That of a notice returns translated sentences.
    """

    name: str
    kind: StepKind
    follows: tuple[type[Record], ...] | None
    after: tuple[str, ...] = ()
    run: Callable[[WriteUnit], Iterable[str] | None]

    def is_concerned(self, changed_tables: Collection[str]) -> bool:
        if self.follows is EVERY_MODEL:
            return True
        return any(model.__tablename__ in changed_tables for model in self.follows)


class StepContractError(AssertionError):
    """Raised by a strict pipeline when a step does something that its declaration excludes."""


class Pipeline:
    """The steps that follow every action, in their order."""

    is_strict: ClassVar[bool] = False
    """Set by the tests: a step that would be skipped runs anyway and must do nothing, and only an effect may write."""

    def __init__(self, steps: Iterable[CommitStep] = ()) -> None:
        """Order the steps by kind, then by ``after``, then as given. Raises ``ValueError`` if that is impossible."""
        waiting = sorted(steps, key=lambda step: step.kind)
        ordered: dict[str, CommitStep] = {}
        while waiting:
            first = waiting[0]
            ready = (step for step in waiting if step.kind is first.kind and ordered.keys() >= set(step.after))
            step = next(ready, None)
            if step is None:
                raise ValueError(f"{first.name} waits for a step that is unknown, of a later kind, or in a cycle")
            if step.name in ordered:
                raise ValueError(f"two steps are named {step.name}")
            waiting.remove(step)
            ordered[step.name] = step

        self.steps = tuple(ordered.values())

    def add(self, step: CommitStep) -> None:
        """Add a step that only this opening of the association needs."""
        self.steps = Pipeline((*self.steps, step)).steps

    def run(self, unit: WriteUnit) -> tuple[str, ...]:
        """Run the steps that an action concerns, and return all its notices, in the screens' language.

        Raises what a step raises to refuse the action.
        """
        unit.session.flush()
        action_length = len(unit.row_changes)
        changed_tables = {change.table for change in unit.row_changes}

        for step in self.steps:
            if step.kind is StepKind.NOTICE and unit.kind == "undo":
                continue
            if step.is_concerned(changed_tables):
                first = len(unit.row_changes)
                self._run_step(step, unit)
                changed_tables.update(change.table for change in unit.row_changes[first:])
            elif self.is_strict:
                _check_step_does_nothing(step, unit)

        # An undo or a redo has written its entry already. The effects belong to it too.
        if unit.journal_entry_id is not None:
            unit.append_to_journal(unit.journal_entry_id, unit.row_changes[action_length:])
        return tuple(for_screen(unit.notices))

    def _run_step(self, step: CommitStep, unit: WriteUnit) -> None:
        write_count = unit.write_count
        _call_step(step, unit)
        if self.is_strict and step.kind is not StepKind.EFFECT and unit.write_count != write_count:
            raise StepContractError(f"{step.name} wrote, which only an effect may do")


def _call_step(step: CommitStep, unit: WriteUnit) -> None:
    # What an effect stores is the association's text.
    with screen_language() if step.kind is StepKind.NOTICE else document_language():
        unit.notices.extend(step.run(unit) or ())
        unit.session.flush()


def _check_step_does_nothing(step: CommitStep, unit: WriteUnit) -> None:
    """Raise ``StepContractError`` if a step whose models are unchanged writes, refuses, asks or says anything."""
    error = StepContractError(f"{step.name} acted after a change of {sorted(unit.touched)}, which it does not follow")

    def fail(_question: ActionQuestion) -> bool:
        raise error

    counts = (unit.write_count, len(unit.notices))
    try:
        with answering(fail):
            _call_step(step, unit)
    except Exception as cause:
        raise StepContractError(*error.args) from cause
    if (unit.write_count, len(unit.notices)) != counts:
        raise error
