"""Every instant is told by the clock of the association, never by that of the computer."""

from __future__ import annotations

import secretariat.application.backup_manager
import secretariat.db.backup
import secretariat.db.backup_mirror
import secretariat.db.server_backup
import secretariat.db.writer_note
import secretariat.startup.cli.database_commands
from tests.helpers.discovery import (
    find_modules,
)

WITHOUT_ONE = {
    secretariat.startup.cli.database_commands: (
        "names a file beside a damaged or replaced one, while no association is open"
    ),
    secretariat.application.backup_manager: "only the file of a kept version says when it was kept",
    secretariat.db.server_backup: "names the backup of a server whose schema is too old to give its time zone",
    secretariat.db.writer_note: "speaks before the file is open; the window says it again in the association's zone",
    secretariat.db.backup: "reads what the first versions wrote",
    secretariat.db.backup_mirror: "reads what the first versions wrote",
}


def test_nothing_is_told_by_the_clock_of_the_computer() -> None:
    modules = find_modules(r"datetime\.now\(\)|\.astimezone\(\)|fromtimestamp|QDateTime|QTime\.")
    assert modules == set(WITHOUT_ONE)
