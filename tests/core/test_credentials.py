"""Test that a server's password is kept in the keyring, and never in addresses, settings or the process list."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import keyring
import pytest

from secretariat.core import credentials
from secretariat.core.workstation_settings import load_settings

pytestmark = pytest.mark.quick


class MemoryKeyring:
    """A keyring for one test. It is not a ``KeyringBackend``, since a subclass would be found by every other test."""

    def __init__(self) -> None:
        self.passwords: dict[tuple[str, str], str] = {}

    def get_password(self, service: str, username: str) -> str | None:
        return self.passwords.get((service, username))

    def set_password(self, service: str, username: str, password: str) -> None:
        self.passwords[service, username] = password


@pytest.fixture(autouse=True)
def memory_keyring(monkeypatch: pytest.MonkeyPatch) -> MemoryKeyring:
    backend = MemoryKeyring()
    monkeypatch.setattr(credentials, "_session_passwords", {})
    monkeypatch.delenv("PGPASSWORD", raising=False)
    monkeypatch.setattr(keyring, "get_password", backend.get_password)
    monkeypatch.setattr(keyring, "set_password", backend.set_password)
    return backend


@pytest.mark.parametrize(
    ("typed", "shown", "password"),
    [
        ("postgresql://camille:secret@base.exemple/asso", "postgresql://camille@base.exemple/asso", "secret"),
        (
            "postgres://camille:se%40cret@base.exemple:5433/asso?sslmode=require",
            "postgres://camille@base.exemple:5433/asso?sslmode=require",
            "se@cret",
        ),
        (
            "postgresql://camille@base.exemple/asso?password=secret&sslmode=require",
            "postgresql://camille@base.exemple/asso?sslmode=require",
            "secret",
        ),
    ],
)
def test_the_password_of_an_address_moves_to_the_keyring(
    typed: str, shown: str, password: str, memory_keyring: MemoryKeyring
) -> None:
    assert credentials.extract_passwords(typed) == shown
    assert credentials.get_password(shown) == password
    assert list(memory_keyring.passwords) == [("secretariat:base.exemple/asso", "camille")]


def test_a_file_path_that_looks_like_it_holds_a_password_is_unchanged() -> None:
    path = "/home/camille/asso:2@027.secretariat"
    assert credentials.extract_passwords(path) == path


@pytest.mark.skipif(os.name != "posix", reason="Windows protects a user's files through the profile folder")
def test_only_its_owner_can_read_the_settings_file(tmp_path: Path) -> None:
    file = tmp_path / "settings.toml"
    load_settings(file)
    assert file.stat().st_mode & 0o077 == 0


@pytest.mark.skipif(not Path("/proc/self/cmdline").exists(), reason="the list of processes is read from /proc")
def test_the_list_of_processes_shows_no_password() -> None:
    program = (
        "from secretariat.core.credentials import hide_command_line_passwords, get_password;"
        "hide_command_line_passwords();"
        "print(open('/proc/self/cmdline').read().replace(chr(0), ' '));"
        "print(get_password('postgresql://camille@base.exemple/asso'))"
    )
    command = [sys.executable, "-c", program, "open", "postgresql://camille:secret@base.exemple/asso"]
    environment = {**os.environ, "PYTHON_KEYRING_BACKEND": "keyring.backends.null.Keyring"}

    result = subprocess.run(command, env=environment, capture_output=True, text=True, check=True, timeout=60)
    shown, password = result.stdout.splitlines()
    assert "postgresql://camille@base.exemple/asso" in shown
    assert "secret@" not in shown
    assert password == "secret"
