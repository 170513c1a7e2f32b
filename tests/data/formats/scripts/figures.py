"""Add to a JSON file what the released version on ``PYTHONPATH`` says of an association on the day of the tests."""

from __future__ import annotations

import argparse
import contextlib
import io
import json
import os
import shutil
import tempfile
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from old_version import REVISION, OldVersion, find

from secretariat.__main__ import main as run_program

TESTS_START = datetime(2026, 12, 31, 8, tzinfo=UTC)
COMMANDS = ["check", "members list", "dues list --year 2025", "dues list --year 2026", "register list"]
if REVISION >= "0041":
    COMMANDS += [f"finance report --year {year} --basis cash" for year in (2025, 2026)]


def run_command(target: str, command: str) -> Any:
    with contextlib.redirect_stdout(io.StringIO()) as output:
        run_program(["--db", target, *command.split(), "--json"])
    return json.loads(output.getvalue())


def read_debts(target: str) -> dict[str, str]:
    """Return what remains of every debt and bill, by reference, since no command lists them all."""
    old = OldVersion(target)
    with old.app.store.read() as unit:
        rows = find("load_receivable_rows")(unit.session, find("ReceivableFilter")())
    old.app.close()
    return {row.reference: f"{row.balance:.2f}" for row in rows if row.balance}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("target", help="a file, which is copied first, or the URL of a PostgreSQL database")
    parser.add_argument("figures", type=Path)
    arguments = parser.parse_args()
    find("SystemClock").now = lambda _clock: TESTS_START

    with tempfile.TemporaryDirectory() as home:
        os.environ["SECRETARIAT_HOME"] = home
        target = arguments.target if "://" in arguments.target else shutil.copy(arguments.target, home)
        outputs = {command: run_command(target, command) for command in COMMANDS}
        if REVISION >= "0041":
            outputs["debts"] = read_debts(target)

    figures = json.loads(arguments.figures.read_text("utf-8")) if arguments.figures.exists() else {}
    arguments.figures.write_text(json.dumps(figures | {REVISION: outputs}, ensure_ascii=False, indent=1), "utf-8")


if __name__ == "__main__":
    main()
