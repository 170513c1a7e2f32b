"""Test that ``run.py`` sets up once, restarts an interrupted setup, and says what it cannot install itself."""

from __future__ import annotations

import ast
import os
import runpy
import subprocess
import sys
import threading
from pathlib import Path
from typing import Any

import pytest

import run

ROOT = Path(__file__).resolve().parents[2]
Commands = list[tuple[str, ...]]


@pytest.fixture
def setup_commands(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Commands:
    """Point ``run`` at a fresh folder and record setup commands instead of running them."""
    commands: Commands = []
    for name in ("RUN_FOLDER", "VENV", "STAMP_FILE", "CONSTRAINTS"):
        monkeypatch.setattr(run, name, tmp_path / "mes programmes été" / getattr(run, name).name)
    (tmp_path / "mes programmes été").mkdir()
    run.CONSTRAINTS.write_text("babel==2.18.0", "utf-8")
    monkeypatch.setattr(run, "run_setup_command", lambda *command: commands.append(command))
    return commands


def _pop_commands(setup_commands: Commands) -> list[str]:
    """Return a short form of the recorded commands, and clear the record."""
    commands = [" ".join(step[2:4]) if step[2] == "venv" else step[-1] for step in setup_commands]
    setup_commands.clear()
    return commands


def test_second_start_runs_no_setup_command(setup_commands: Commands) -> None:
    run.ensure_environment("[dev]")
    assert _pop_commands(setup_commands) == ["venv --clear", ".[dev]"]

    run.ensure_environment("[dev]")
    run.ensure_environment("")  # the program needs less than the tests
    assert _pop_commands(setup_commands) == []


def test_development_extra_is_added_to_the_existing_environment(setup_commands: Commands) -> None:
    run.ensure_environment("")
    assert _pop_commands(setup_commands) == ["venv --clear", "."]

    run.ensure_environment("[dev]")
    assert _pop_commands(setup_commands) == [".[dev]"]


def test_environment_is_rebuilt_when_the_constraints_or_python_change(
    setup_commands: Commands, monkeypatch: pytest.MonkeyPatch
) -> None:
    run.ensure_environment("")
    _pop_commands(setup_commands)

    run.CONSTRAINTS.write_text("babel==2.19.0", "utf-8")
    run.ensure_environment("")
    assert _pop_commands(setup_commands) == ["venv --clear", "."]

    monkeypatch.setattr(sys, "version", "3.99.0")
    run.ensure_environment("")
    assert _pop_commands(setup_commands) == ["venv --clear", "."]


@pytest.mark.parametrize("extra", ["", "[dev]"])
def test_interrupted_setup_starts_again(setup_commands: Commands, extra: str, monkeypatch: pytest.MonkeyPatch) -> None:
    def interrupted(*command: str) -> None:
        if "pip" in command:
            raise KeyboardInterrupt

    # With an extra, it is the addition to an existing environment that is interrupted.
    if extra:
        run.ensure_environment("")
    with monkeypatch.context() as patch:
        patch.setattr(run, "run_setup_command", interrupted)
        with pytest.raises(KeyboardInterrupt):
            run.ensure_environment(extra)

    _pop_commands(setup_commands)
    run.ensure_environment(extra)
    assert _pop_commands(setup_commands) == ["venv --clear", f".{extra}"]


def test_two_starts_at_once_prepare_one_after_the_other(
    setup_commands: Commands, monkeypatch: pytest.MonkeyPatch
) -> None:
    notified = threading.Event()
    monkeypatch.setattr(run, "print_message", lambda sentence: notified.set() if "en cours" in sentence else None)
    second = threading.Thread(target=run.ensure_environment, args=("",))

    with run.hold_setup_lock():
        second.start()
        assert notified.wait(60)
        assert setup_commands == []

    second.join(60)
    assert _pop_commands(setup_commands) == ["venv --clear", "."]


def test_setup_command_gets_the_install_and_build_constraints(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.chdir(ROOT)

    # The script fails, and the call raises, unless each variable names an existing file.
    script = "import os, sys; sys.exit(not all(os.path.exists(os.environ[n]) for n in sys.argv[1:]))"
    run.run_setup_command(sys.executable, "-c", script, "PIP_CONSTRAINT", "PIP_BUILD_CONSTRAINT")


def test_failed_setup_command_asks_to_try_again(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(ROOT)
    with pytest.raises(SystemExit, match="recommencez"):
        run.run_setup_command(sys.executable, "-c", "raise SystemExit(3)")


def test_script_has_a_syntax_that_an_old_python_can_read() -> None:
    ast.parse((ROOT / "run.py").read_text("utf-8"), feature_version=(3, 6))


def test_python_that_is_too_old_is_refused_in_one_sentence(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "version_info", (3, 10, 13, "final", 0))
    with pytest.raises(SystemExit, match=r"demande Python 3\.11 ou plus récent ; celui-ci est Python 3\.10\.$"):
        runpy.run_path(str(ROOT / "run.py"))["main"]([])


def test_unknown_command_names_the_two_valid_commands() -> None:
    with pytest.raises(SystemExit, match=r"« python run\.py » .* « python run\.py test »"):
        run.main(["tests"])


@pytest.fixture
def system_commands(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Simulate Debian without Qt's system libraries and record commands instead of running them."""
    commands: list[str] = []
    plugins = tmp_path / "lib" / "python3.11" / "site-packages" / "PySide6" / "Qt" / "plugins" / "platforms"
    plugins.mkdir(parents=True)
    (plugins / "libqxcb.so").write_bytes(b"")  # no library: it cannot be loaded

    def record_command(command: list[str], **_options: Any) -> subprocess.CompletedProcess[str]:
        commands.append(" ".join(command))
        return subprocess.CompletedProcess(command, 0)

    monkeypatch.setattr(run, "VENV", tmp_path)
    monkeypatch.setattr(run.subprocess, "run", record_command)
    monkeypatch.setattr(run.shutil, "which", lambda name: f"/usr/bin/{name}")
    return commands


@pytest.mark.skipif(sys.platform == "win32", reason="Qt needs no system library on Windows")
def test_missing_qt_libraries_are_installed_for_root(
    system_commands: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(os, "geteuid", lambda: 0)

    # Only the xcb plugin is one that cannot be loaded here.
    run.ensure_qt_libraries("offscreen")
    assert system_commands == []

    run.ensure_qt_libraries("xcb")
    assert system_commands[0].startswith("apt-get update")
    assert "libxcb-cursor0" in system_commands[1]


@pytest.mark.skipif(sys.platform == "win32", reason="Qt needs no system library on Windows")
def test_missing_qt_libraries_give_other_users_the_command_to_type(
    system_commands: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(os, "geteuid", lambda: 1000)
    with pytest.raises(SystemExit, match=r'(?m)^    sudo sh -c "apt-get update; apt-get install .*libegl1.*"$'):
        run.ensure_qt_libraries("xcb")
    assert system_commands == []


@pytest.mark.skipif(sys.platform != "linux", reason="other systems have no package of it")
@pytest.mark.parametrize(("user", "installed"), [(0, True), (1000, False)], ids=["root", "other user"])
def test_missing_postgresql_is_installed_for_root_and_skipped_for_other_users(
    system_commands: list[str],
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
    user: int,
    installed: bool,
) -> None:
    monkeypatch.setattr(os, "geteuid", lambda: user)
    run.ensure_postgresql()
    assert system_commands == []  # already installed

    monkeypatch.setattr(run.shutil, "which", lambda name: None if name == "initdb" else f"/usr/bin/{name}")
    monkeypatch.setattr(run.Path, "glob", lambda *_: iter(()))
    run.ensure_postgresql()
    assert any(line.endswith(" postgresql") for line in system_commands) == installed
    assert ("laissés de côté" in capsys.readouterr().err) != installed


@pytest.mark.parametrize(("options", "expected"), [([], []), (["--all"], ["postgresql", "cups"])])
def test_only_the_full_level_installs_postgresql_and_cups(options: list[str], expected: list[str]) -> None:
    script = (
        "import run, sys; run.ensure_environment = run.ensure_qt_libraries = str;"
        "run.exec_in_venv = lambda *_: sys.exit();"
        "run.ensure_postgresql = lambda: print('postgresql');"
        "run.ensure_cups = lambda: print('cups');"
        "run.main(sys.argv[1:])"
    )
    output = subprocess.check_output([sys.executable, "-c", script, "test", *options], cwd=ROOT, text=True)
    assert output.split() == expected


def test_python_without_venv_names_the_package_to_install(
    setup_commands: Commands, system_commands: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(os, "geteuid", lambda: 1000, raising=False)
    monkeypatch.setattr(run.importlib.util, "find_spec", lambda name: None)
    with pytest.raises(SystemExit, match=r"python3\.\d+-venv"):
        run.ensure_environment("")
    assert setup_commands == []


def test_the_exit_code_is_that_of_the_program() -> None:
    script = "import run, sys; run.VENV_PYTHON = sys.executable; run.exec_in_venv('-c', 'raise SystemExit(3)')"
    assert subprocess.run([sys.executable, "-c", script], cwd=ROOT).returncode == 3


def test_without_arguments_the_club_is_opened(setup_commands: Commands, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(ROOT)
    monkeypatch.setattr(os, "environ", {})
    monkeypatch.setattr("signal.signal", lambda *_: None)
    monkeypatch.setattr(run, "exec_in_venv", lambda *command: setup_commands.append(command))
    run.main([])
    assert setup_commands[-1] == ("-m", "secretariat", "demo", "--club", "--keep")


def test_no_library_is_compiled(setup_commands: Commands) -> None:
    run.ensure_environment("")
    assert "--only-binary=:all:" in setup_commands[-1]


def test_setup_command_shows_its_output_only_on_failure(capfd: pytest.CaptureFixture[str]) -> None:
    script = "import sys; print('Collecting', flush=True); print('Warning', file=sys.stderr)"
    run.run_setup_command(sys.executable, "-c", script)
    assert capfd.readouterr() == ("", "")

    with pytest.raises(SystemExit):
        run.run_setup_command(sys.executable, "-c", f"{script}; sys.exit(1)")
    assert capfd.readouterr().err.split() == ["Collecting", "Warning"]


@pytest.mark.parametrize("line", ["--language en test -k dues", "test -k dues --language=en"])
def test_the_language_option_reaches_the_messages_and_the_program(
    setup_commands: Commands, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], line: str
) -> None:
    monkeypatch.chdir(ROOT)
    monkeypatch.setattr(os, "environ", {"SECRETARIAT_LANGUAGE": "fr"})
    monkeypatch.setattr("signal.signal", lambda *_: None)
    monkeypatch.setattr(run, "exec_in_venv", lambda *command: sys.exit(" ".join(command)))

    with pytest.raises(SystemExit, match=r"^-m pytest -k dues$"):
        run.main(line.split())

    assert os.environ["SECRETARIAT_LANGUAGE"] == "en"
    assert capsys.readouterr().err.startswith("Setting up")
