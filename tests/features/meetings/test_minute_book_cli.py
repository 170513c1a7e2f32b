"""The commands of the register; ``check`` says whether it holds, and ends with 1 when it does not."""

from __future__ import annotations

import json
import shutil
import sqlite3
from pathlib import Path

from tests.helpers.cli.runner import CliResult, Run


def test_check_ends_with_one_and_names_the_broken_link(run: Run, demo: Path, tmp_path: Path) -> None:
    file = tmp_path / "broken.secretariat"
    shutil.copy(demo, file)
    whole = run("--db", file, "check", "--json")
    assert (whole.code, json.loads(whole.out)["register"]) == (0, "ok")
    with sqlite3.connect(file) as connection:
        connection.execute("UPDATE meeting SET minutes_state = 'sealed' WHERE minutes_state = 'draft'")
    connection.close()
    broken = run("--db", file, "check", "--json")
    assert broken.code == 1
    assert "devrait être dans le registre" in json.loads(broken.out)["register"]
    assert "registre des procès-verbaux" in broken.err


def test_minutes_go_to_the_register_by_commands_and_their_paper_is_compared(
    run: Run, demo: Path, tmp_path: Path
) -> None:
    meetings = json.loads(run("--db", demo, "meetings", "list", "--json").out)
    draft = next(row["reference"] for row in meetings if row["minutes_status"] == "draft")

    def register(*arguments: object) -> CliResult:
        return run("--db", demo, "register", *arguments)

    assert "brouillon" in register("correct", draft).err
    fingerprint = register("finish", draft).out.partition(" code ")[2].strip()
    assert "--on" in register("approve", draft).err  # today does not stand for the day of the approval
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
