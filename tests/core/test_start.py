"""Test that the program's start imports no heavy library."""

from __future__ import annotations

import subprocess
import sys

import pytest

pytestmark = pytest.mark.quick

HEAVY = {"babel", "email_validator", "holidays", "phonenumbers", "schwifty", "sqlalchemy", "PySide6", "stdnum"}


def _list_loaded_packages(script: str) -> set[str]:
    program = f"import sys; {script}; print(*{{name.partition('.')[0] for name in sys.modules}})"
    result = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True)
    return set(result.stdout.split())


def test_importing_the_base_layer_loads_no_heavy_library() -> None:
    loaded = _list_loaded_packages(
        "from secretariat.core import postal_addresses, date_parsing, locale_formatting, postcode_lookup, "
        "identifier_validation, money, text_normalization"
    )
    assert "secretariat" in loaded
    assert not HEAVY & loaded


def test_a_command_that_opens_no_file_loads_no_database() -> None:
    loaded = _list_loaded_packages("from secretariat.__main__ import main; main(['--version'])")
    assert "secretariat" in loaded
    assert not HEAVY & loaded


def test_the_version_loads_the_commands_of_no_feature() -> None:
    script = "import sys; from secretariat.__main__ import main; main(['--version']); print(*sys.modules)"
    modules = subprocess.check_output([sys.executable, "-c", script], text=True, encoding="utf-8").split()
    assert "secretariat.shell.cli.main" in modules
    assert "secretariat.features.dues.cli" not in modules
