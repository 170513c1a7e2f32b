"""The commands on projects, on the demonstration."""

from __future__ import annotations

import json
from functools import partial
from pathlib import Path

from tests.helpers.cli.runner import Run
from tests.helpers.proofreading import extract_pdf_text


def test_projects_are_listed_shown_and_printed(run: Run, demo: Path, tmp_path: Path) -> None:
    projects = partial(run, "--db", demo, "projects")
    target = tmp_path / "a.pdf"
    rows = {row["title"]: row for row in json.loads(projects("--json").out)}
    port = rows["Jumeau numérique du port"]
    last = [row["opinion"] for row in rows.values() if row["call_title"] == port["call_title"]]
    assert last == ["labelled", "reserves", "reserves", "adjourned", "refused"]
    assert (port["note"], port["stage"]) == ("3.60", "followed")
    assert port["number"] in projects().out
    assert "3,60" in projects("show", port["id"]).out
    shown = json.loads(projects("--json", "show", rows["Traçabilité des circuits courts"]["id"]).out)
    assert len(shown["opinions"][0]["recused"]) == 1
    assert projects("issue", shown["opinions"][0]["meeting"]).code == 1
    assert projects("attestation", port["id"], target).code == 0
    assert port["number"] in " ".join(extract_pdf_text(target.read_bytes()).split())
    assert projects("attestation", rows["Place de marché du bâtiment"]["id"], target).code == 1
    assert projects("grid", port["id"], target).code == 0
    assert "projects" in projects("show", 999).err
    assert json.loads(projects("dates", "2027-06-15", "--json").out)["committee_on"] == "2027-06-04"
