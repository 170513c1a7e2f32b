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
    assert (intact.code, json.loads(intact.out)["register"]) == (0, "ok")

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

    assert "brouillon" in register("correct", draft).err
    fingerprint = register("finish", draft).out.partition(" code ")[2].strip()
    assert "--on" in register("approve", draft).err  # The date of approval does not default to today.

    day = next(row["starts_at"] for row in meetings if row["reference"] == draft)[:10]
    for step, *more in (("correct",), ("finish",), ("approve", "--on", day), ("pack", str(tmp_path))):
        assert register(step, draft, *more).code == 0

    (minutes,) = tmp_path.glob("*/01 *.pdf")
    result = register("verify", minutes, "--fingerprint", fingerprint)
    assert (result.code, result.out.count("correspond au registre")) == (0, 2)

    result = register("verify", "--fingerprint", "0" * 16)
    assert (result.code, "ne correspond à aucun document" in result.err) == (1, True)

    assert register("forget").code == 0
    assert "entièrement falsifié" in register("verify").out
