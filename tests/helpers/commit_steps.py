"""Add steps to the pipeline that follows every action."""

from __future__ import annotations

from collections.abc import Callable

from secretariat.application import Application
from secretariat.db.pipeline import EVERY_MODEL, CommitStep, StepKind
from secretariat.db.unit_of_work import WriteUnit


def run_before_commits(app: Application, function: Callable[[WriteUnit], None]) -> None:
    """Call a function in each later action, once everything is written and checked."""
    app.store.pipeline.add(CommitStep(name="tests.last", kind=StepKind.QUESTION, follows=EVERY_MODEL, run=function))
