"""Test the pipeline that follows every action: its order, its journal, and what it forbids in tests."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from typing import Any

import pytest
from sqlalchemy import select, update

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.change_journal import journal_change, journal_entry
from secretariat.db.model_base import Record
from secretariat.db.pipeline import CommitStep, Pipeline, StepContractError, StepKind
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.closing.commit_steps import keep_locked_figures
from secretariat.features.closing.lock_checks import LOCKED_TABLES
from secretariat.features.members.models import Activity, Category
from tests.helpers.project_files import ROOT

pytestmark = pytest.mark.quick

Run = Callable[[WriteUnit], Iterable[str] | None]


def build_step(
    name: str,
    kind: StepKind = StepKind.EFFECT,
    run: Run = lambda _unit: None,
    follows: type[Record] = Category,
    after: tuple[str, ...] = (),
) -> CommitStep:
    return CommitStep(name=name, kind=kind, follows=(follows,), after=after, run=run)


def add_rate(app: Application, *steps: CommitStep) -> list[str]:
    """Run an action that changes ``Category`` through these steps alone, and return its notices."""
    app.store.pipeline = Pipeline(steps)
    notices: list[str] = []
    app.store.changes.subscribe(lambda changes: notices.extend(changes.notices))
    with app.store.write("Rate added") as unit:
        unit.add(Category(name="Adulte"))
    return notices


def add_activity(unit: WriteUnit) -> None:
    unit.session.add(Activity(name=f"Piano {unit.kind}"))


def insert_activities(unit: WriteUnit) -> None:
    unit.insert_rows(Activity, [{"name": "Piano"}])


def rename_without_journal(unit: WriteUnit) -> None:
    unit.session.execute(update(Category).values(name="Senior"))


def refuse(_unit: WriteUnit) -> None:
    raise UserError("Refused")


def ask(_unit: WriteUnit) -> None:
    chooses_alternative(ActionQuestion(title="", text="", proposed="", alternative=""))


def read_names(app: Application, model: Any) -> list[str]:
    with app.store.read() as unit:
        return list(unit.session.scalars(select(model.name)))


def test_the_architecture_lists_the_steps_in_their_order(app: Application) -> None:
    text = (ROOT / "docs" / "architecture.md").read_text("utf-8")

    listed = re.findall(r"^\| (effect|check|question|notice) \| `(.+?)` \|", text, re.MULTILINE)

    assert listed == [(step.kind.name.lower(), step.name) for step in app.store.pipeline.steps]


def test_the_check_of_locked_periods_follows_every_locked_table() -> None:
    assert set(keep_locked_figures.follows or ()) == set(LOCKED_TABLES)


def test_steps_are_ordered_by_kind_then_after_those_that_they_name() -> None:
    pipeline = Pipeline(
        [
            build_step("notice", StepKind.NOTICE),
            build_step("question", StepKind.QUESTION),
            build_step("check", StepKind.CHECK),
            build_step("second", after=("first",)),
            build_step("first"),
        ]
    )

    assert [step.name for step in pipeline.steps] == ["first", "second", "check", "question", "notice"]


@pytest.mark.parametrize(
    "steps",
    [
        [build_step("one", after=("misspelt",))],
        [build_step("one", after=("other",)), build_step("other", after=("one",))],
        [build_step("one", after=("check",)), build_step("check", StepKind.CHECK)],
        [build_step("one"), build_step("one")],
    ],
    ids=["unknown", "cycle", "later kind", "same name"],
)
def test_steps_that_cannot_be_ordered_are_rejected(steps: list[CommitStep]) -> None:
    with pytest.raises(ValueError, match="one"):
        Pipeline(steps)


def test_a_step_follows_what_an_earlier_effect_wrote(app: Application) -> None:
    report = build_step("report", StepKind.NOTICE, lambda _unit: ["Seen"], follows=Activity)

    assert add_rate(app, build_step("write", run=add_activity), report) == ["Seen"]


def test_a_check_refuses_an_action_with_its_effects(app: Application) -> None:
    with pytest.raises(UserError):
        add_rate(app, build_step("write", run=add_activity), build_step("no", StepKind.CHECK, refuse, Activity))

    assert "Adulte" not in read_names(app, Category)
    assert read_names(app, Activity) == []


def test_a_step_is_skipped_when_its_models_are_unchanged(app: Application, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Pipeline, "is_strict", False)

    add_rate(app, build_step("no", StepKind.CHECK, refuse, follows=Activity))

    assert "Adulte" in read_names(app, Category)


def test_the_effects_of_an_undo_are_in_its_journal_entry_and_it_has_no_notice(app: Application) -> None:
    notices = add_rate(app, build_step("write", run=add_activity), build_step("say", StepKind.NOTICE, lambda _: ["Hi"]))

    app.undo()

    query = select(journal_change.c.table_name, journal_change.c.operation).join(
        journal_entry, journal_entry.c.id == journal_change.c.entry_id
    )
    with app.store.read() as unit:
        changes = unit.session.execute(query.where(journal_entry.c.kind == "undo").order_by(journal_change.c.id)).all()
    assert [tuple(change) for change in changes] == [
        (Activity.__tablename__, "delete"),
        (Category.__tablename__, "delete"),
        (Activity.__tablename__, "insert"),
    ]
    assert notices == ["Hi"]


@pytest.mark.parametrize("run", [add_activity, rename_without_journal, refuse, ask, lambda _unit: ["Said"]])
def test_a_skipped_step_that_would_have_acted_fails_a_test(app: Application, run: Run) -> None:
    with pytest.raises(StepContractError, match="does not follow"):
        add_rate(app, build_step("skipped", run=run, follows=Activity))


@pytest.mark.parametrize("kind", [StepKind.CHECK, StepKind.QUESTION, StepKind.NOTICE])
@pytest.mark.parametrize("run", [add_activity, insert_activities, rename_without_journal])
def test_a_check_or_a_notice_that_writes_fails_a_test(app: Application, kind: StepKind, run: Run) -> None:
    with pytest.raises(StepContractError, match="only an effect"):
        add_rate(app, build_step("writer", kind, run))
