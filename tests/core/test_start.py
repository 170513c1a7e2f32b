"""The program's start loads only what is asked for."""

from __future__ import annotations

import subprocess
import sys

import pytest

pytestmark = pytest.mark.quick

HEAVY = {"babel", "email_validator", "holidays", "phonenumbers", "schwifty", "sqlalchemy", "PySide6", "stdnum"}


def _loaded(script: str) -> set[str]:
    shown = f"import sys; {script}; print(*{{name.partition('.')[0] for name in sys.modules}})"
    done = subprocess.run([sys.executable, "-c", shown], capture_output=True, text=True, check=True)
    return set(done.stdout.split())


def test_importing_the_base_layer_loads_no_heavy_library() -> None:
    loaded = _loaded(
        "from secretariat.core import postal_addresses, date_parsing, locale_formatting, postcode_lookup, "
        "identifier_validation, money, text_normalization"
    )
    assert "secretariat" in loaded
    assert not HEAVY & loaded


def test_a_command_that_opens_no_file_loads_no_database() -> None:
    loaded = _loaded("from secretariat.__main__ import main; main(['--version'])")
    assert "secretariat" in loaded
    assert not HEAVY & loaded
