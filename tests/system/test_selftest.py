"""Test that the self-test always ends with a report and an exit code, whatever is broken."""

from __future__ import annotations

import os
import subprocess
import sys
import threading
from pathlib import Path
from types import SimpleNamespace

import pytest

from secretariat.shell import selftest
from secretariat.shell.selftest import FAILED, PASSED, UNWRITABLE, SelfTestState, run_self_test

pytestmark = pytest.mark.release  # scenarios across features


def _run_python(*arguments: str, **environment: str) -> int:
    variables = os.environ | {"QT_QPA_PLATFORM": "offscreen"} | environment
    timeout = selftest.LIMIT_S + 30  # lets the self-test reach its own limit, which it reports
    return subprocess.run(
        [sys.executable, *arguments], env=variables, stdin=subprocess.DEVNULL, timeout=timeout
    ).returncode


def _passing_check(_state: SelfTestState) -> str:
    return "as it should be"


@pytest.mark.release
def test_program_passes_its_self_test(tmp_path: Path) -> None:
    report = tmp_path / "é è" / "report.txt"
    report.parent.mkdir()
    assert _run_python("-m", "secretariat", "--self-test", str(report)) == PASSED, report.read_text("utf-8")
    lines = report.read_text("utf-8").splitlines()
    assert lines[-1] == "passed"
    assert all(line.startswith("ok ") for line in lines[1:-1]), lines


def test_a_check_that_fails_is_reported_and_the_others_still_run(tmp_path: Path) -> None:
    def broken(_state: SelfTestState) -> str:
        raise LookupError("nothing there")

    report = tmp_path / "report.txt"
    assert run_self_test(str(report), (("broken", broken), ("fine", _passing_check))) == FAILED

    text = report.read_text("utf-8")
    assert "FAILED  broken: nothing there" in text
    assert "LookupError" in text
    assert "ok      fine: as it should be" in text
    assert text.endswith("1 failed\n")


@pytest.mark.parametrize("error", [SystemExit, KeyboardInterrupt, GeneratorExit])
def test_check_cannot_end_the_self_test_early(tmp_path: Path, error: type[BaseException]) -> None:
    def raising_step(_state: SelfTestState) -> str:
        raise error

    report = tmp_path / "report.txt"
    assert run_self_test(str(report), (("leaving", raising_step), ("fine", _passing_check))) == FAILED
    assert "ok      fine" in report.read_text("utf-8")


def test_an_error_in_a_thread_that_nobody_catches_is_a_failure(tmp_path: Path) -> None:
    def raise_in_thread(_state: SelfTestState) -> str:
        thread = threading.Thread(target=lambda: 1 // 0)
        thread.start()
        thread.join()
        return "looks fine"

    report = tmp_path / "report.txt"
    hook = threading.excepthook
    assert run_self_test(str(report), (("careless", raise_in_thread),)) == FAILED
    assert "ZeroDivisionError" in report.read_text("utf-8")
    assert threading.excepthook is hook


def test_a_module_that_is_missing_from_the_program_is_reported(tmp_path: Path) -> None:
    report = tmp_path / "report.txt"
    script = (
        "import sys; sys.modules['msal'] = None; from secretariat.shell import selftest;"
        "selftest.CHECKS = [each for each in selftest.CHECKS if each[0] == 'libraries']; selftest.main(sys.argv[1])"
    )
    assert _run_python("-c", script, str(report)) == FAILED
    assert "FAILED  libraries" in report.read_text("utf-8")


def test_hanging_check_is_stopped_and_the_report_shows_where(tmp_path: Path) -> None:
    report = tmp_path / "report.txt"
    script = (
        "import sys, threading; from secretariat.shell.selftest import run_self_test;"
        "run_self_test(sys.argv[1], (('hangs', lambda state: threading.Event().wait()),), limit=0.5)"
    )
    assert _run_python("-c", script, str(report)) == FAILED
    text = report.read_text("utf-8")
    assert "Timeout" in text
    assert "threading.py" in text


def test_a_report_that_cannot_be_written_ends_with_a_code_of_its_own(tmp_path: Path) -> None:
    assert _run_python("-m", "secretariat", "--self-test", str(tmp_path)) == UNWRITABLE
    assert _run_python("-m", "secretariat", "--self-test", str(tmp_path / "nowhere" / "report.txt")) == UNWRITABLE


def test_self_test_does_not_touch_the_settings_of_the_workstation(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def save_settings(_state: SelfTestState) -> str:
        from secretariat.core.workstation_settings import load_settings

        load_settings().save()
        return "saved"

    monkeypatch.setenv("SECRETARIAT_HOME", str(tmp_path / "home"))
    assert run_self_test(str(tmp_path / "report.txt"), (("spoiling", save_settings),)) == PASSED
    assert os.environ["SECRETARIAT_HOME"] == str(tmp_path / "home")
    assert not (tmp_path / "home").exists()


@pytest.mark.parametrize(
    ("python", "sqlite", "code"),
    [
        pytest.param((3, 13, 15), (3, 51, 3), PASSED, id="both recent"),
        pytest.param((3, 13, 2), (3, 53, 4), FAILED, id="old Python"),
        pytest.param((3, 13, 15), (3, 45, 3), FAILED, id="old SQLite"),
    ],
)
def test_only_the_windows_program_refuses_an_old_python_or_sqlite(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, python: tuple[int, ...], sqlite: tuple[int, ...], code: int
) -> None:
    monkeypatch.setattr(selftest, "sys", SimpleNamespace(**vars(sys) | {"version_info": python}))
    monkeypatch.setattr("sqlite3.sqlite_version_info", sqlite)
    checks = tuple(check for check in selftest.CHECKS if check[0] == "versions")

    monkeypatch.setattr(selftest, "_is_windows_program", lambda: False)
    assert run_self_test(str(tmp_path / "report.txt"), checks) == PASSED

    monkeypatch.setattr(selftest, "_is_windows_program", lambda: True)
    assert run_self_test(str(tmp_path / "report.txt"), checks) == code


@pytest.mark.parametrize(("is_built", "expected"), [(False, PASSED), (True, FAILED)])
def test_only_the_built_program_needs_the_postgresql_driver(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, is_built: bool, expected: int
) -> None:
    monkeypatch.setitem(sys.modules, "psycopg", None)
    monkeypatch.setattr(sys, "frozen", is_built, raising=False)
    checks = tuple(check for check in selftest.CHECKS if check[0] in ("libraries", "PostgreSQL"))
    report = tmp_path / "report.txt"

    assert run_self_test(str(report), checks) == expected
    assert "ok      libraries" in report.read_text("utf-8")
    assert "psycopg" in report.read_text("utf-8")
