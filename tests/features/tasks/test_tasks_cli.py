"""Test the ``tasks`` and ``notes`` commands."""

from __future__ import annotations

import json
from functools import partial
from pathlib import Path

from tests.helpers.cli.runner import Run


def test_tasks_are_added_assigned_listed_and_finished(run: Run, demo: Path) -> None:
    tasks = partial(run, "--db", demo, "tasks")
    own_task = json.loads(tasks("add", "Réserver la salle dans 10 jours", "--json").out)
    assert own_task["text"] == "Réserver la salle"
    assert own_task["due_on"]

    # A colleague's task is listed only with --all.
    assert tasks("add", "Relire le bail", "--for", "Léa Roy", "--member", "0001").code == 0
    assert "Relire le bail" not in tasks().out
    assert [task["assignee"] for task in json.loads(tasks("--all", "--member", "0001", "--json").out)] == ["Léa Roy"]

    assert "Réserver la salle" in tasks("done", own_task["id"]).out
    assert [task["id"] for task in json.loads(tasks("--done", "--json").out)] == [own_task["id"]]

    # A finished task is no longer among those that can be removed.
    removal = tasks("remove", own_task["id"])
    assert removal.code == 1
    assert "tasks --all" in removal.err


def test_a_note_creates_its_task_and_appears_in_the_journal_with_an_attached_file(
    run: Run, demo: Path, tmp_path: Path
) -> None:
    notes = partial(run, "--db", demo, "notes")
    assert "À faire" in notes("add", "0001", "Un stand. Rappeler jeudi", "--kind", "call").out

    (tmp_path / "plan.pdf").write_bytes(b"%PDF")
    assert json.loads(notes("keep", "0001", tmp_path / "plan.pdf", "--json").out) == {"kept": 1}
    assert {"plan.pdf", "Appel"} <= {entry["title"] for entry in json.loads(notes("journal", "0001", "--json").out)}


def test_tasks_are_added_to_an_objective_and_listed_by_objective_or_term(run: Run, demo: Path) -> None:
    tasks = partial(run, "--db", demo, "tasks")
    assert tasks("add", "Trouver un local", "--objective", "Déménager", "--term", "long").code == 0
    (task,) = json.loads(tasks("--objective", "demenager", "--json").out)
    assert (task["text"], task["objective"], task["term"]) == ("Trouver un local", "Déménager", "long")
    assert {task["term"] for task in json.loads(tasks("--all", "--term", "medium", "--json").out)} == {"medium"}
