"""``privacy``: from a request to the erasure, by commands."""

from __future__ import annotations

import json
from pathlib import Path

from tests.helpers.cli.runner import Run


def test_a_former_contact_asks_gets_a_copy_and_is_erased_only_when_that_is_confirmed(
    run: Run, demo: Path, tmp_path: Path
) -> None:
    def privacy(*arguments: object) -> object:
        ran = run("--db", demo, "privacy", *arguments, "--json")
        assert ran.code == 0, ran.err
        return json.loads(ran.out)

    people = privacy("people")
    assert isinstance(people, list)
    gone = next(row for row in people if row["tie"] == "contact")
    assert privacy("years", "--contact", 2) == {
        "member": 3,
        "contact": 2,
        "prospect": 3,
        "guest": 3,
        "outsider": 3,
        "deleted": 1,
    }
    assert gone["name"] in run("--db", demo, "privacy", "due", "--year", int(gone["until"][:4]) + 1).out
    assert "Répondre au plus tard le" in run("--db", demo, "privacy", "request", gone["email"], "access").out
    privacy("export", f"#{gone['id']}", tmp_path / "copie.json")
    assert gone["email"] in (tmp_path / "copie.json").read_text("utf-8")
    refused = run("--db", demo, "privacy", "anonymise", gone["email"], "--yes")
    assert (refused.code, "Envoyez-la d’abord" in refused.err) == (1, True)
    (request,) = (row for row in privacy("requests") if not row["answered_on"])  # type: ignore[attr-defined]
    privacy("answered", request["id"])
    assert "Rien n’a été modifié" in run("--db", demo, "privacy", "anonymise", gone["email"]).out
    assert privacy("anonymise", gone["email"], "--yes")["wiped"]  # type: ignore[index]
    assert gone["email"].encode() not in demo.read_bytes()
    unknown = run("--db", demo, "privacy", "show", gone["email"])
    assert (unknown.code, "privacy people" in unknown.err) == (1, True)
