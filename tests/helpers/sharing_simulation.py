"""Play seeded histories of three computers and one shared folder, with the program's real sharing code and real files.

    python -m tests.helpers.sharing_simulation 2000

The folder is either a network share or is synchronised file by file, with delays, incomplete files and conflicted
copies. Computers go offline, have wrong clocks, and are killed with SIGKILL at any file operation. The files hold the
real journal and one table, so that a history takes a fraction of a second.
"""

from __future__ import annotations

import json
import os
import random
import shutil
import signal
import sys
import tempfile
import traceback
from collections import Counter
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from pathlib import Path

from sqlalchemy.dialects import sqlite
from sqlalchemy.schema import CreateTable

from secretariat.core.errors import InfrastructureError
from secretariat.core.tempfiles import remove_stale_temp_files
from secretariat.db.change_journal import counter, journal_change, journal_entry
from secretariat.db.checksum import invalidate_checksum, write_checksum
from secretariat.db.engines_and_file_checks import create_database_file
from secretariat.db.kept_versions import acknowledge_reports, list_missing_actions, list_version_files
from secretariat.db.raw_sqlite import raw_connection
from secretariat.db.shared_folder import SharedFolder, find_link, start_sharing
from secretariat.db.verified_copy import is_intact

NAME = "Club.secretariat"
STEPS = 36
_SCHEMA = [
    str(CreateTable(table).compile(dialect=sqlite.dialect())) for table in (journal_entry, journal_change, counter)
]
_FILE_EVENTS = {"open", "os.rename", "os.remove", "os.chmod", "os.mkdir", "sqlite3.connect", "shutil.copyfile"}
_INSERT_ENTRY = (
    "INSERT INTO journal_entry (at, actor, seat, kind, message, message_values, is_undoable)"
    " VALUES (?, ?, ?, 'do', ?, ?, 1)"
)


class Computer:
    """Hold one volunteer's computer: its settings folder, its view of the shared folder and its clock."""

    def __init__(self, name: str, root: Path) -> None:
        self.name, self.home = name, root / name
        self.folder = self.home / "Partage"
        self.home.mkdir()
        self.now = datetime(2026, 9, 1, 9, tzinfo=UTC)
        self.is_online = True
        self.shared: SharedFolder | None = None  # while the program is open
        self.local_file: Path | None = None
        self.synchronised: dict[str, bytes] = {}  # each file as the synchronisation client last left it
        self.incomplete: set[str] = set()
        self.acknowledged: set[str] = set()  # the actions that the program said it had recorded
        self.reported: set[str] = set()

    def activate(self) -> None:
        os.environ["SECRETARIAT_HOME"] = str(self.home)

    def open(self, *, takes_over: bool = False) -> None:
        """Start the program, by double-clicking the shared copy the first time, and read what it reports."""
        remove_stale_temp_files()
        try:
            file = self.local_file or self.folder / NAME
            if (link := find_link(file)) is None:
                return  # the folder has not reached this computer yet
            shared = SharedFolder(link, workstation=self.name, name=self.name, now=lambda: self.now)
            shared.open(takes_over=takes_over)
        except InfrastructureError:
            assert self.local_file is None, "only a computer that has no file yet may fail to open"
            return
        self.shared, self.local_file = shared, shared.local_file
        with raw_connection(self.local_file, mode="rw") as connection:
            connection.execute("PRAGMA journal_mode=WAL")

    def read_reports(self) -> None:
        if self.shared is not None:
            reports = list_missing_actions(self.shared.local_file)
            self.reported |= {action.values["item"] for report in reports for action in report.actions}
            acknowledge_reports(self.shared.local_file, reports)

    def write(self, item: str, *, is_automatic: bool = False, then: Callable[[], None] = lambda: None) -> None:
        """Commit an action as the store does; ``then`` is called while its write-ahead log is still open."""
        assert self.local_file is not None
        at, message = f"{self.now:%Y-%m-%d %H:%M:%S.%f}", "" if is_automatic else "Added: {item}"
        with raw_connection(self.local_file, mode="rw") as connection:
            connection.execute("BEGIN IMMEDIATE")
            invalidate_checksum(connection.execute, self.local_file)
            connection.execute("INSERT INTO item VALUES (?)", (item,))
            connection.execute(_INSERT_ENTRY, (at, self.name, self.name, message, json.dumps({"item": item})))
            connection.commit()
            then()

    def close(self) -> None:
        if self.shared is not None:
            write_checksum(self.shared.local_file)
            self.shared.close()
            self.shared = None

    def read_folder(self) -> dict[str, bytes]:
        files = (file for file in self.folder.rglob("*") if file.is_file() and file.name[0] not in "~.")
        return {file.relative_to(self.folder).as_posix(): file.read_bytes() for file in files}


class History:
    """Play one history, then let everything settle and check that no work vanished without a word."""

    def __init__(self, seed: int, root: Path) -> None:
        self.random, self.root = random.Random(seed), root
        self.is_network = seed % 4 == 0
        self.takeover_rate = self.random.choice((0, 0.3, 1))
        self.computers = [Computer(name, root) for name in ("Marie", "Paul", "Inès")]
        self.cloud: dict[str, bytes] = {}
        self.counts = Counter[str]()

    def play(self) -> Counter[str]:
        """Return what happened, by kind. Raises ``AssertionError`` if something was lost or damaged."""
        self._start()
        for step in range(STEPS):
            computer = self.random.choice(self.computers)
            computer.activate()
            computer.now += timedelta(microseconds=self.random.randrange(10**9))
            self._act(computer, f"{computer.name} {step}")
            for other in self.computers:
                if other.is_online and self.random.random() < 0.6:
                    self._synchronise(other, share=self.random.choice((0.5, 1)))
            if self.is_network and not self.counts["takeovers"]:
                assert sum(bool(other.shared and other.shared.is_writer) for other in self.computers) <= 1
        self._settle()
        self._check()
        return self.counts

    def _start(self) -> None:
        (self.root / "share").mkdir()
        for computer in self.computers:
            computer.folder.symlink_to(self.root / "share") if self.is_network else computer.folder.mkdir()
        first = self.computers[0]
        first.activate()
        first.local_file = first.home / NAME
        create_database_file(first.local_file)
        with raw_connection(first.local_file, mode="rw") as connection:
            connection.executescript(";".join([*_SCHEMA, "CREATE TABLE item (name TEXT)"]))
        first.write("creation")
        start_sharing(first.local_file, first.folder)
        first.open()
        first.close()
        for computer in self.computers:
            self._synchronise(computer, share=1)

    def _act(self, computer: Computer, item: str) -> None:
        draw, shared = self.random.random(), computer.shared
        if draw < 0.08:
            self._set_online(computer, not computer.is_online)
        elif draw < 0.12:
            computer.now += timedelta(days=self.random.uniform(-800, 800))
            self.counts["wrong clocks"] += 1
        elif shared is None:
            self._run(computer, computer.open)
        elif not shared.is_writer:
            takes_over = self.random.random() < self.takeover_rate
            self.counts["takeovers"] += takes_over
            self._run(computer, lambda: (computer.close(), computer.open(takes_over=takes_over)))
        elif draw < 0.55:
            self._write(computer, item)
        else:
            self._run(computer, self.random.choice((shared.publish, shared.refresh, computer.close, computer.close)))
        computer.read_reports()

    def _write(self, computer: Computer, item: str) -> None:
        draw = self.random.random()
        if draw < 0.15:
            computer.write(item, is_automatic=True)
            return
        if draw < 0.25:
            self._kill(computer, lambda: computer.write(item, then=_kill_self), after=sys.maxsize)
        else:
            computer.write(item)
        computer.acknowledged.add(item)
        self.counts["actions"] += 1

    def _run(self, computer: Computer, step: Callable[[], object]) -> None:
        if self.random.random() < 0.12:
            self._kill(computer, step, after=self.random.randrange(60))
        else:
            step()

    def _kill(self, computer: Computer, step: Callable[[], object], *, after: int) -> None:
        """Run a step in a child process that is killed before its ``after``-th file operation, or at its end."""
        if (pid := os.fork()) == 0:
            remaining = iter(range(after))
            sys.addaudithook(lambda event, _args: event in _FILE_EVENTS and next(remaining, -1) < 0 and _kill_self())
            try:
                step()
                _kill_self()
            except BaseException:
                remaining = iter(range(sys.maxsize))
                traceback.print_exc()
            os._exit(1)
        assert os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]) == -signal.SIGKILL
        computer.shared = None
        self.counts["kills"] += 1

    def _set_online(self, computer: Computer, is_online: bool) -> None:
        self.counts["offline periods"] += computer.is_online and not is_online
        if self.is_network and is_online != computer.is_online:
            computer.folder.symlink_to(self.root / "share") if is_online else computer.folder.unlink()
        computer.is_online = is_online

    def _synchronise(self, computer: Computer, *, share: float, is_reliable: bool = False) -> None:
        """Exchange a random share of the files with the cloud, as OneDrive or Dropbox would."""
        if self.is_network:
            return
        files = computer.read_folder()
        for name in sorted(files.keys() | self.cloud.keys() | computer.synchronised.keys()):
            if self.random.random() >= share:
                continue
            mine, base, theirs = files.get(name), computer.synchronised.get(name), self.cloud.get(name)
            if name in computer.incomplete and base is not None and mine == base[: len(base) // 2]:
                mine = base
            computer.incomplete.discard(name)
            winner = theirs if mine == base else mine if theirs == base else self._resolve(name, mine, theirs)
            for known in (self.cloud, computer.synchronised):
                known.pop(name, None) if winner is None else known.update({name: winner})
            file = computer.folder / name
            if winner is None:
                file.unlink(missing_ok=True)
            elif winner != files.get(name):
                if not is_reliable and self.random.random() < 0.08:
                    computer.incomplete.add(name)
                    winner = winner[: len(winner) // 2]
                    self.counts["incomplete files"] += 1
                file.parent.mkdir(exist_ok=True)
                file.write_bytes(winner)
                instant = self.random.randrange(10**18, 2 * 10**18)  # dates say nothing
                os.utime(file, ns=(instant, instant))

    def _resolve(self, name: str, mine: bytes | None, theirs: bytes | None) -> bytes | None:
        if mine is None or theirs is None or mine == theirs:
            return mine or theirs
        winner, loser = self.random.sample((mine, theirs), 2)
        if self.random.random() < 0.75:  # otherwise one version is dropped, as when a stick is copied by hand
            self.counts["conflicted copies"] += 1
            stem, _dot, suffix = name.rpartition(".")
            self.cloud[f"{stem} (conflit {self.counts['conflicted copies']}).{suffix}"] = loser
        return winner

    def _settle(self) -> None:
        """Bring everyone online, and let each open and close the program in turn, three times."""
        for computer in self.computers:
            self._set_online(computer, True)
            computer.activate()
            computer.close()
        for turn in range(3):
            for computer in self.computers:
                for other in self.computers * 2:
                    self._synchronise(other, share=1, is_reliable=True)
                computer.activate()
                computer.open()
                assert turn < 2 or (computer.shared and computer.shared.is_writer), f"{computer.name} stays blocked"
                computer.read_reports()
                computer.close()

    def _check(self) -> None:
        current = _read_items(self.computers[0].folder / NAME)
        for computer in self.computers:
            computer.activate()
            assert computer.local_file is not None
            for file in (
                computer.local_file,
                *computer.folder.glob("*.secretariat"),
                *list_version_files(computer.local_file),
            ):
                assert is_intact(file), f"{file} is damaged"
            assert _read_items(computer.local_file) == current, f"{computer.name} has another version"
            lost = computer.acknowledged - current
            assert lost <= computer.reported, f"{computer.name} was not told of {lost - computer.reported}"
            self.counts["actions reported as missing"] += len(lost)
            if self.is_network and not self.counts["takeovers"]:
                assert not computer.reported, "taking turns must never lose an action"


def _kill_self() -> None:
    os.kill(os.getpid(), signal.SIGKILL)


def _read_items(file: Path) -> set[str]:
    with raw_connection(file) as connection:
        return {name for (name,) in connection.execute("SELECT name FROM item")}


def main(count: int, first_seed: int = 0) -> None:
    """Play histories and print the totals as JSON; a failure names its seed."""
    totals = Counter[str]()
    with tempfile.TemporaryDirectory() as folder:
        root = Path(folder, "history")
        for seed in range(first_seed, first_seed + count):
            root.mkdir()
            try:
                totals += History(seed, root).play() + Counter(histories=1)
            except BaseException as error:
                error.add_note(f"seed {seed}")
                raise
            shutil.rmtree(root)
    print(json.dumps(totals))


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
