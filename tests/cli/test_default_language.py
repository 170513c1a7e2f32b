"""Test that the screens follow the system's language until the user chooses one."""

from __future__ import annotations

import ctypes
from types import SimpleNamespace

import pytest

from secretariat.core import system_language
from secretariat.core.workstation_settings import Settings, load_settings
from tests.helpers.cli.runner import Run


@pytest.fixture(autouse=True)
def _system_without_language(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(system_language, "sys", SimpleNamespace(platform="linux"))
    for name in ("SECRETARIAT_LANGUAGE", "LANGUAGE", "LC_ALL", "LC_MESSAGES", "LANG"):
        monkeypatch.delenv(name, raising=False)


def read_language(run: Run) -> str:
    return {"usage:": "en", "utilisation": "fr"}[run("undo", "--help").out.split()[0]]


@pytest.mark.parametrize(
    ("variables", "language"),
    [
        ("", "fr"),
        ("LANG=C.UTF-8", "fr"),
        ("LANG=POSIX", "fr"),
        ("LANG=fr_BE@euro", "fr"),
        ("LANG=en_US.UTF-8", "en"),
        ("LANG=de_DE LC_ALL=", "en"),
        ("LANG=en_US LC_MESSAGES=fr_FR", "fr"),
        ("LANG=en_US LANGUAGE=fr:en", "fr"),
        ("LANG=en_US LANGUAGE=en LC_ALL=C", "fr"),
    ],
)
def test_locale_variables_give_the_default_language(
    run: Run, monkeypatch: pytest.MonkeyPatch, variables: str, language: str
) -> None:
    for assignment in variables.split():
        monkeypatch.setenv(*assignment.split("="))
    assert read_language(run) == language


@pytest.mark.parametrize(
    ("identifier", "language"),
    [
        pytest.param(0x040C, "fr", id="France"),
        pytest.param(0x0C0C, "fr", id="French Canada"),
        pytest.param(0x7F, "fr", id="invariant"),
        pytest.param(0x0407, "en", id="Germany"),
    ],
)
def test_the_display_language_of_windows_gives_the_default(
    monkeypatch: pytest.MonkeyPatch, identifier: int, language: str
) -> None:
    kernel = SimpleNamespace(GetUserDefaultUILanguage=lambda: identifier)
    monkeypatch.setattr(system_language.sys, "platform", "win32")
    monkeypatch.setattr(ctypes, "windll", SimpleNamespace(kernel32=kernel), raising=False)
    assert system_language.detect_default_language() == language


def test_saving_the_settings_does_not_make_the_default_a_choice(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    assert read_language(run) == "fr"
    load_settings().save()

    monkeypatch.setenv("LANG", "en_GB")
    assert read_language(run) == "en"


def test_a_saved_choice_overrides_the_system(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    Settings(language="fr").save()
    monkeypatch.setenv("LANG", "en_GB")
    assert read_language(run) == "fr"
