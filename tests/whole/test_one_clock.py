"""Every instant is told by the clock of the association, never by that of the computer."""

from __future__ import annotations

import secretariat.cli.files
import secretariat.store.backup
import secretariat.store.second_place
from tests.helpers.discovery import (
    find_modules,
)

WITHOUT_ONE = {
    secretariat.cli.files: "names a file beside a damaged or replaced one, while no association is open",
    secretariat.store.backup: "reads what the first versions wrote",
    secretariat.store.second_place: "reads what the first versions wrote",
}


def test_nothing_is_told_by_the_clock_of_the_computer() -> None:
    found = find_modules(r"datetime\.now\(\)|\.astimezone\(\)|fromtimestamp|QDateTime|QTime\.")
    assert found == set(WITHOUT_ONE)
