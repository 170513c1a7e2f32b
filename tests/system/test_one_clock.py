"""Test that dates and times come from the association's clock, never from the computer's."""

from __future__ import annotations

import re
import subprocess
import sys

import secretariat.application.backup_manager
import secretariat.core.clock
import secretariat.core.time_zones
import secretariat.db.backups.backup
import secretariat.db.backups.erasure_carryover
import secretariat.db.backups.erasure_expiry
import secretariat.db.backups.server_backup
import secretariat.db.date_guard
import secretariat.db.store
import secretariat.shell.cli.database_commands
from tests.helpers.discovery import (
    find_modules,
)
from tests.helpers.project_files import ROOT
from tests.helpers.shifted_clock import TESTS_START

ALLOWED_MODULES = {
    secretariat.core.clock: "gives forms a date until they have loaded the association's",
    secretariat.shell.cli.database_commands: (
        "names a file beside a damaged or replaced one, while no association is open"
    ),
    secretariat.application.backup_manager: "only the file of a kept version says when it was kept",
    secretariat.db.backups.server_backup: "names the backup of a server whose schema is too old to give its time zone",
    secretariat.core.time_zones: "gives a new association its time zone",
    secretariat.db.date_guard: "quotes the date that the computer shows",
    secretariat.db.store: "names the backup of a file whose schema is too old to give its time zone",
    secretariat.db.backups.erasure_carryover: "a restore may come while no association is open",
    secretariat.db.backups.erasure_expiry: "only its name or its file dates a copy that was set aside",
    secretariat.db.backups.backup: "only its name dates a backup whose description is lost",
}


def test_only_the_listed_modules_use_the_time_zone_of_the_computer() -> None:
    modules = find_modules(r"datetime\.now\(\)|\.astimezone\(\)|fromtimestamp|QDateTime|QTime\.")
    assert modules == set(ALLOWED_MODULES)


def test_only_the_clock_reads_the_real_date() -> None:
    call = re.compile(r"\b(date|datetime)\.(today|now|utcnow)\b|\btime\.time\(|\.current(Date|DateTime)\(")
    files = [file for folder in ("secretariat", "guide_builder", "tests") for file in (ROOT / folder).rglob("*.py")]

    readers = {file.relative_to(ROOT).as_posix() for file in files if call.search(file.read_text(encoding="utf-8"))}

    assert readers == {
        "secretariat/core/clock.py",
        "tests/helpers/shifted_clock.py",
    }


def test_a_child_process_runs_on_the_date_of_the_tests() -> None:
    script = "from secretariat.core.clock import SystemClock; print(SystemClock().today('Europe/Paris'))"
    printed = subprocess.check_output([sys.executable, "-c", script], cwd=ROOT, text=True)
    assert printed.strip() == TESTS_START.date().isoformat()
