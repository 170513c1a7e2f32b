"""Test the ``privacy`` commands, from an access request to the erasure."""

from __future__ import annotations

import json
from pathlib import Path

from tests.helpers.cli.runner import Run


def test_a_former_contact_gets_a_copy_and_is_erased_only_after_confirmation(
    run: Run, demo: Path, tmp_path: Path
) -> None:
    def privacy(*arguments: object) -> object:
        result = run("--db", demo, "privacy", *arguments, "--json")
        assert result.code == 0, result.err
        return json.loads(result.out)

    people = privacy("people")
    assert isinstance(people, list)
    contact = next(row for row in people if row["tie"] == "contact")

    assert privacy("years", "--contact", 2) == {
        "member": 3,
        "contact": 2,
        "prospect": 3,
        "guest": 3,
        "outsider": 3,
        "deleted": 1,
    }
    assert contact["name"] in run("--db", demo, "privacy", "due", "--year", int(contact["until"][:4]) + 1).out

    # An open access request blocks the erasure until it is marked as answered.
    assert "Répondre au plus tard le" in run("--db", demo, "privacy", "request", contact["email"], "access").out
    privacy("export", f"#{contact['id']}", tmp_path / "copie.json")
    assert contact["email"] in (tmp_path / "copie.json").read_text("utf-8")
    refused = run("--db", demo, "privacy", "anonymise", contact["email"], "--yes")
    assert refused.code == 1
    assert "Envoyez-la d’abord" in refused.err
    (request,) = (row for row in privacy("requests") if not row["answered_on"])  # type: ignore[attr-defined]
    privacy("answered", request["id"])

    # Without --yes nothing is erased.
    assert "Rien n’a été modifié" in run("--db", demo, "privacy", "anonymise", contact["email"]).out
    assert privacy("anonymise", contact["email"], "--yes")["wiped"]  # type: ignore[index]
    assert contact["email"].encode() not in demo.read_bytes()
    unknown = run("--db", demo, "privacy", "show", contact["email"])
    assert unknown.code == 1
    assert "privacy people" in unknown.err
