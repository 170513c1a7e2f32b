"""Run a window or commands on one file, in subprocesses that may be killed at any time."""

from __future__ import annotations

import os
import sys
from collections.abc import Callable
from contextlib import suppress
from multiprocessing import get_context
from multiprocessing.connection import Connection
from pathlib import Path
from time import monotonic

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.core.workstation_settings import Settings
from secretariat.features.members.commands import AddMember

# A preloaded fork server makes child processes start quickly.
PROCESSES = get_context("spawn" if sys.platform == "win32" else "forkserver")
if sys.platform != "win32":
    PROCESSES.set_forkserver_preload([__name__, "tests.helpers.ui.windows"])


def run_then_kill(work: Callable[..., None], *arguments: object, seconds: float) -> float:
    """Run a function in a process that is killed after ``seconds`` at most, and return how long it ran.

    ``work`` receives a pipe after its arguments, on which it sends ``"begun"``, then ``"done"``.
    """
    parent_end, child_end = PROCESSES.Pipe()
    process = PROCESSES.Process(target=work, args=(*arguments, child_end), daemon=True)
    process.start()
    assert parent_end.recv() == "begun"

    begun = monotonic()
    parent_end.poll(seconds)
    duration = monotonic() - begun
    process.kill()
    process.join()
    return duration


class WriterProcess:
    """Control a process that adds members; ``saved_names`` holds the names it reported as saved."""

    def __init__(self, file: Path, home: Path, name: str, *, has_window: bool) -> None:
        self._pipe, child_pipe = PROCESSES.Pipe()
        work = _run_window if has_window else _run_commands
        self._process = PROCESSES.Process(target=_work, args=(work, file, home, name, child_pipe), daemon=True)
        self._process.start()
        child_pipe.close()
        self.saved_names: set[str] = set()

    def wait_for_first_save(self) -> None:
        while not self.saved_names:
            assert self._process.is_alive(), "it ended by itself"
            self.listen(0.05)

    def listen(self, seconds: float) -> None:
        """Collect the reported names for ``seconds``, or until the process pauses."""
        end = monotonic() + seconds
        with suppress(EOFError, OSError):
            while self._pipe.poll(max(end - monotonic(), 0)):
                name = self._pipe.recv()
                if name is None:
                    return
                self.saved_names.add(name)

    def pause(self) -> None:
        """Wait for the current action to finish and suspend the process."""
        self._pipe.send("pause")
        self.listen(60)

    def resume(self) -> None:
        self._pipe.send("go on")

    def kill(self) -> None:
        """Kill the process and collect the names it had already reported."""
        self._process.kill()
        self._process.join()
        self.listen(0)


def _work(work: object, file: Path, home: Path, name: str, pipe: Connection) -> None:
    os.environ |= {"SECRETARIAT_HOME": str(home), "QT_QPA_PLATFORM": "offscreen"}
    assert callable(work)
    work(file, name, pipe)


def _add_member(app: Application, name: str, pipe: Connection) -> None:
    app.members.add_member(AddMember(name=name, category_id=app.members.categories()[0].id))
    pipe.send(name)
    if pipe.poll():  # ``pause``: confirm it, then wait for ``resume``
        pipe.recv()
        pipe.send(None)
        pipe.recv()


def _run_commands(file: Path, name: str, pipe: Connection) -> None:
    """Imitate successive commands, each of which opens, reads, writes and closes the file."""
    for number in range(1_000_000):
        app = bootstrap.open_association(file, Settings(seat="commands"))
        app.overview.rows()
        _add_member(app, f"{name} {number}", pipe)
        app.store.close()


def _run_window(file: Path, name: str, pipe: Connection) -> None:
    """Add members in a window while repeatedly showing the « Ouvrir » dialog on the file's folder."""
    from PySide6.QtWidgets import QApplication, QFileDialog

    from secretariat.ui.dialogs.file_chooser import build_file_dialog
    from tests.helpers.ui.windows import make_test_window, settle

    application = QApplication(["secretariat"])
    window = make_test_window(Settings(seat="window"))
    window.open_target(str(file))
    settle(window)
    app = window.context.app
    assert app is not None

    for number in range(1_000_000):
        if number % 5 == 0:
            dialog = build_file_dialog(
                window, "Ouvrir", str(file.parent), [("", "*")], QFileDialog.FileMode.ExistingFile
            )
            dialog.show()
            for _round in range(5):
                application.processEvents()
            dialog.close()
            dialog.deleteLater()
        _add_member(app, f"{name} {number}", pipe)
        application.processEvents()
