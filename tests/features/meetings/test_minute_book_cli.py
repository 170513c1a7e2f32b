"""Test the commands of the minute book, and that ``check`` exits with 1 when the book is broken."""

from __future__ import annotations

import json
import shutil
import sqlite3
from pathlib import Path

from tests.helpers.cli.runner import CliResult, Run


def test_check_command_exits_with_one_and_describes_a_broken_minute_book(run: Run, demo: Path, tmp_path: Path) -> None:
    file = tmp_path / "broken.secretariat"
    shutil.copy(demo, file)
    intact = run("--db", file, "check", "--json")
    assert intact.code == 0
    assert json.loads(intact.out)["register"] == "ok"

    # Mark the draft minutes as sealed without adding them to the minute book.
    with sqlite3.connect(file) as connection:
        connection.execute("UPDATE meeting SET minutes_state = 'sealed' WHERE minutes_state = 'draft'")
    connection.close()

    broken = run("--db", file, "check", "--json")
    assert broken.code == 1
    assert "devrait être dans le registre" in json.loads(broken.out)["register"]
    assert "registre des procès-verbaux" in broken.err


def test_register_commands_finish_correct_approve_and_verify_minutes(run: Run, demo: Path, tmp_path: Path) -> None:
    meetings = json.loads(run("--db", demo, "meetings", "list", "--json").out)
    draft = next(row["reference"] for row in meetings if row["minutes_status"] == "draft")

    def register(*arguments: object) -> CliResult:
        return run("--db", demo, "register", *arguments)

    # A draft cannot be corrected: it must be finished first.
    refused = register("correct", draft)
    assert refused.code != 0
    assert "brouillon" in refused.err
    fingerprint = register("finish", draft).out.partition(" code ")[2].strip()

    # The date of approval does not default to today.
    refused = register("approve", draft)
    assert refused.code != 0
    assert "--on" in refused.err

    # Correct, finish again, approve, and write the filing pack.
    day = next(row["starts_at"] for row in meetings if row["reference"] == draft)[:10]
    for step, *more in (("correct",), ("finish",), ("approve", "--on", day), ("pack", str(tmp_path))):
        assert register(step, draft, *more).code == 0

    # Both the pack's minutes and the fingerprint of the first version match the minute book.
    (minutes,) = tmp_path.glob("*/01 *.pdf")
    result = register("verify", minutes, "--fingerprint", fingerprint)
    assert result.code == 0
    assert result.out.count("correspond au registre") == 2

    # An unknown fingerprint does not.
    result = register("verify", "--fingerprint", "0" * 16)
    assert result.code == 1
    assert "ne correspond à aucun document" in result.err

    # With nothing left to compare with, the verdict warns that a complete forgery would not show.
    assert register("forget").code == 0
    assert "entièrement falsifié" in register("verify").out
