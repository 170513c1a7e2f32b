"""Every instant is told by the clock of the association, never by that of the computer."""

from __future__ import annotations

import secretariat.cli.database_maintenance_and_undo
import secretariat.db.backup
import secretariat.db.backup_mirror
from tests.helpers.discovery import (
    find_modules,
)

WITHOUT_ONE = {
    secretariat.cli.database_maintenance_and_undo: (
        "names a file beside a damaged or replaced one, while no association is open"
    ),
    secretariat.db.backup: "reads what the first versions wrote",
    secretariat.db.backup_mirror: "reads what the first versions wrote",
}


def test_nothing_is_told_by_the_clock_of_the_computer() -> None:
    modules = find_modules(r"datetime\.now\(\)|\.astimezone\(\)|fromtimestamp|QDateTime|QTime\.")
    assert modules == set(WITHOUT_ONE)
