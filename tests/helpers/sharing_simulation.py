"""Play seeded histories of three computers and one shared folder, with the program's real sharing code and real files.

    python -m tests.helpers.sharing_simulation 2000

The folder is either a network share or is synchronised file by file, with delays, incomplete files and conflicted
copies. Computers go offline, have wrong clocks, and are killed with SIGKILL at any file operation. They queue, send
and take over mail, protect the file and change its key, while somebody puts old or decrypted copies in the folder. To
keep a history short, the files hold only the journal, what the outbox reads and one table, and every key is known.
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
from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext
from datetime import UTC, datetime, timedelta
from functools import cache, partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any, NoReturn

from sqlalchemy import insert
from sqlalchemy.dialects import sqlite
from sqlalchemy.schema import CreateTable

import secretariat.application  # noqa: F401  (imports all models)
from secretariat.core.clock import FixedClock, SystemClock
from secretariat.core.encryption import EncryptionKey, forget_keys, is_encrypted_header, register_key
from secretariat.core.errors import InfrastructureError
from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.core.questions import ActionQuestion, answering
from secretariat.core.tempfiles import remove_stale_temp_files
from secretariat.db.backups.verified_copy import is_intact
from secretariat.db.checksum import invalidate_checksum, write_checksum
from secretariat.db.engines import create_database_file, create_sqlite_engine
from secretariat.db.file_encryption import change_file_key
from secretariat.db.model_base import Base
from secretariat.db.raw_sqlite import raw_connection, read_file_key
from secretariat.db.sharing.kept_versions import list_version_files
from secretariat.db.sharing.missing_actions import acknowledge_reports, list_missing_actions
from secretariat.db.sharing.shared_folder import SharedFolder
from secretariat.db.sharing.sharing_links import resolve_link, start_sharing
from secretariat.db.store import Store
from secretariat.features.association.models import Association
from secretariat.features.mail.accounts import MailAccount
from secretariat.features.mail.commands import QueueMailing
from secretariat.features.mail.rows import OutgoingMessage
from secretariat.features.mail.rules.message_states import QUEUED_STATES, HoldReason
from secretariat.features.mail.sender import MailSender
from secretariat.features.mail.service.outbox import OutboxService
from secretariat.features.members.rules.members import Channel
from secretariat.net.mail_results import SmtpOutcome, SmtpResult

NAME = "Club.secretariat"
STEPS = 36
_SENDER = "bureau@example.org"
_TABLES = (
    "journal_entry journal_change counter attachment mailing mailing_source message message_file"
    " stored_mail_account association party party_merge membership membership_state contact erasure"
    " committee mandate signature"
)
_SCHEMA = [str(CreateTable(Base.metadata.tables[name]).compile(dialect=sqlite.dialect())) for name in _TABLES.split()]
_FILE_EVENTS = {"open", "os.rename", "os.remove", "os.chmod", "os.mkdir", "sqlite3.connect", "shutil.copyfile"}
_INSERT_ENTRY = (
    "INSERT INTO journal_entry (at, actor, seat, kind, message, message_values, is_undoable)"
    " VALUES (?, ?, ?, 'do', ?, ?, 1)"
)


@cache  # a new engine would compile every statement again
def _get_store(file: Path, name: str) -> Store:
    """Return a store that writes, but without the background threads that a fork would lose."""
    store = Store(
        create_sqlite_engine(file), str(file), clock=SystemClock(), actor=name, workstation=name, read_only=True
    )
    store.read_only_error = None
    store.is_shared = True
    return store


class _Account(MailAccount):
    """Stand for a mail server that accepts everything, and lists the recipients in the file named by ``server``."""

    @property
    def has_credentials(self) -> bool:
        return True

    def create_connection(self, *_arguments: Any, **_options: Any) -> Any:
        return nullcontext(SimpleNamespace(delay_s=0, is_open=True, send=self._receive))

    def _receive(self, _sender: str, recipient: str, _content: bytes) -> SmtpResult:
        with Path(self.server).open("a", encoding="utf-8") as received:
            print(recipient, file=received)
        Path(self.server).read_bytes()  # a file operation, so that a kill may fall before the reply
        return SmtpResult(SmtpOutcome.ACCEPTED, "250")


class Computer:
    """Hold one volunteer's computer: its settings folder, its view of the shared folder and its clock."""

    def __init__(self, name: str, root: Path) -> None:
        self.name = name
        self.home = root / name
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
        self.is_protected = False
        self.recovered: set[Path] = set()  # the kept versions whose mail was looked at

    def activate(self) -> None:
        os.environ["SECRETARIAT_HOME"] = str(self.home)

    def open(self, *, takes_over: bool = False) -> None:
        """Start the program, by double-clicking the shared copy the first time, and read what it reports."""
        remove_stale_temp_files()
        try:
            file = self.local_file or self.folder / NAME
            if (link := resolve_link(file)) is None:
                return  # the folder has not reached this computer yet
            shared = SharedFolder(link, workstation=self.name, name=self.name, now=lambda: self.now)
            shared.open(takes_over=takes_over)
        except InfrastructureError:
            assert self.local_file is None, "only a computer that has no file yet may fail to open"
            return

        self.shared = shared
        self.local_file = shared.local_file
        with raw_connection(self.local_file, mode="rw") as connection:
            connection.execute("PRAGMA journal_mode=WAL")
        self._recover_mail(shared)

    def _recover_mail(self, shared: SharedFolder) -> None:
        """Reconcile the outbox with diverged or kept versions, as ``bootstrap.open_association`` does."""
        versions = set(list_version_files(self.local_file))
        if not shared.is_writer or (not shared.link.has_diverged and versions == self.recovered):
            return

        with self.use_outbox() as outbox:
            if shared.link.has_diverged:
                outbox.mark_queued_uncertain()
            for version in sorted(versions):
                outbox.recover_sent_mail(version)
        shared.update_link(has_diverged=False)
        self.recovered = versions

    def reopen(self, *, takes_over: bool) -> None:
        self.close()
        self.open(takes_over=takes_over)

    @contextmanager
    def use_outbox(self) -> Iterator[OutboxService]:
        self.now += timedelta(microseconds=1)
        store = _get_store(self.local_file, self.name)
        store.clock = FixedClock(self.now)
        try:
            yield OutboxService(store)
        finally:
            store.close()

    def send_mail(self, received: Path) -> None:
        with self.use_outbox() as outbox:
            sender = MailSender(outbox, lambda: [_Account(address=_SENDER, server=str(received))], FixedClock(self.now))
            sender.pace_s = 0
            sender.deliver(Progress())

    def change_key(self, key: EncryptionKey) -> None:
        assert self.local_file is not None
        self.close()
        change_file_key(self.local_file, key, now=self.now, actor=self.name, workstation=self.name)
        self.now += timedelta(microseconds=1)  # opening may add an entry too, and entries are told apart by their time
        self.open()

    def read_reports(self) -> None:
        if self.shared is not None:
            reports = list_missing_actions(self.shared.local_file)
            self.reported |= {action.values.get("item", "") for report in reports for action in report.actions}
            acknowledge_reports(self.shared.local_file, reports)

    def write(self, item: str, *, is_automatic: bool = False, then: Callable[[], None] = lambda: None) -> None:
        """Commit an action as the store does; ``then`` is called while its write-ahead log is still open."""
        assert self.local_file is not None
        at = f"{self.now:%Y-%m-%d %H:%M:%S.%f}"
        message = "" if is_automatic else "Added: {item}"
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
    """Play one history, then let everything settle and check that no work was lost without a report."""

    def __init__(self, seed: int, root: Path) -> None:
        self.random = random.Random(seed)
        self.root = root
        self.is_network = seed % 4 == 0
        self.takeover_rate = self.random.choice((0, 0.3, 1))
        self.computers = [Computer(name, root) for name in ("Marie", "Paul", "Inès")]
        self.cloud: dict[str, bytes] = {}
        self.counts = Counter[str]()
        self.received = root / "received.txt"
        self.taken_over = Counter[str]()  # by address, how often a person accepted the risk of a second e-mail
        self.old_copies: list[bytes] = []

    def play(self) -> Counter[str]:
        """Return what happened, by kind. Raises ``AssertionError`` if something was lost or damaged."""
        self._start()

        computer = self.computers[0]
        for step in range(STEPS):
            is_working = computer.shared is not None and computer.shared.is_writer
            if not is_working or self.random.random() < 0.5:
                computer = self.random.choice(self.computers)
            computer.activate()
            computer.now += timedelta(microseconds=self.random.randrange(10**9))

            with answering(self._answer), _checking_protection(computer):
                self._act(computer, f"{computer.name} {step}")

            if computer.is_online and self.random.random() < 0.08:
                self._replay_copy(computer)
            for other in self.computers:
                if other.is_online and self.random.random() < 0.6:
                    self._synchronise(other, share=self.random.choice((0.5, 1)))

            if self.is_network and not self.counts["takeovers"]:
                assert sum(bool(other.shared and other.shared.is_writer) for other in self.computers) <= 1

        self._settle()
        self._check()
        return self.counts

    def _start(self) -> None:
        forget_keys()
        self.received.touch()
        (self.root / "share").mkdir()
        for computer in self.computers:
            if self.is_network:
                computer.folder.symlink_to(self.root / "share")
            else:
                computer.folder.mkdir()

        first = self.computers[0]
        first.activate()
        first.local_file = first.home / NAME
        create_database_file(first.local_file)
        with raw_connection(first.local_file, mode="rw") as connection:
            connection.executescript(";".join(["BEGIN", *_SCHEMA, "CREATE TABLE item (name TEXT)", "COMMIT"]))
        engine = create_sqlite_engine(first.local_file)
        with engine.begin() as creation:
            creation.execute(insert(Association).values(id=1, name="Club"))  # sending reads who may sign
        engine.dispose()

        first.write("creation")
        start_sharing(first.local_file, first.folder)
        first.open()
        self._queue_mail(first)
        first.close()

        self.old_copies.append((first.folder / NAME).read_bytes())
        for computer in self.computers:
            self._synchronise(computer, share=1)

    def _act(self, computer: Computer, item: str) -> None:
        draw = self.random.random()
        shared = computer.shared

        if draw < 0.08:
            self._set_online(computer, not computer.is_online)
        elif draw < 0.12:
            computer.now += timedelta(days=self.random.uniform(-800, 800))
            self.counts["wrong clocks"] += 1
        elif shared is None:
            self._run(computer, computer.open)
        elif not shared.is_writer:
            takes_over = self.random.random() < self.takeover_rate
            if takes_over:
                self.counts["takeovers"] += 1
            self._run(computer, partial(computer.reopen, takes_over=takes_over))
        elif draw < 0.38:
            self._write(computer, item)
        elif draw < 0.45:
            self._queue_mail(computer)
        elif draw < 0.61:
            self._run(computer, partial(computer.send_mail, self.received), operations=16)
        elif draw < 0.64:
            self._release_mail(computer)
        elif draw < 0.70:
            self.counts["key changes" if computer.is_protected else "protections"] += 1
            self._run(computer, partial(computer.change_key, self._make_key()), operations=150)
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

    def _queue_mail(self, computer: Computer) -> None:
        addresses = [f"member{self.counts['e-mails queued'] + rank}@example.org" for rank in range(2)]
        self.counts["e-mails queued"] += len(addresses)
        messages = [
            OutgoingMessage(party_id=0, name=address, channel=Channel.EMAIL, address=address, text="Bonjour")
            for address in addresses
        ]
        with computer.use_outbox() as outbox:
            outbox.enqueue(QueueMailing(title="Relance", sender=_SENDER, messages=messages, held_s=0))

    def _release_mail(self, computer: Computer) -> None:
        with computer.use_outbox() as outbox:
            for mailing in outbox.mailings():
                if mailing.hold is HoldReason.ELSEWHERE:
                    self.taken_over.update(
                        row.address for row in outbox.messages(mailing.id) if row.state in QUEUED_STATES
                    )
                if mailing.hold is not None:
                    self.counts["e-mails released"] += outbox.release(mailing.id)

    def _make_key(self) -> EncryptionKey:
        key = EncryptionKey(self.random.randbytes(16))
        register_key(key)
        return key

    def _answer(self, question: ActionQuestion) -> bool:
        """Sometimes accept the work in an exposed copy, but never agree to give up the protection."""
        self.counts["questions"] += 1
        return question.alternative == _("Accept this copy") and self.random.random() < 0.4

    def _replay_copy(self, computer: Computer) -> None:
        """Play somebody who has left: she keeps the shared copy, or puts an old one back, perhaps decrypted."""
        shared_file = computer.folder / NAME
        if not shared_file.exists() or NAME in computer.incomplete:
            return
        self.old_copies.append(shared_file.read_bytes())
        if not any(other.is_protected for other in self.computers):
            return

        home = Path(tempfile.mkdtemp(dir=self.root))
        os.environ["SECRETARIAT_HOME"] = str(home)
        copy = home / NAME
        copy.write_bytes(self.random.choice(self.old_copies))
        if self.random.random() < 0.5:
            for key in (read_file_key(copy) or self._make_key(), None):
                change_file_key(copy, key, now=computer.now, actor="Ève", workstation="Ève")
        shutil.copyfile(copy, shared_file)
        self.counts["replayed copies"] += 1

    def _run(self, computer: Computer, step: Callable[[], object], *, operations: int = 60) -> None:
        """Run a step, and sometimes kill it within its first ``operations`` file operations."""
        if self.random.random() < 0.12:
            self._kill(computer, step, after=self.random.randrange(operations))
        else:
            step()

    def _kill(self, computer: Computer, step: Callable[[], object], *, after: int) -> None:
        """Run a step in a child process that is killed before its ``after``-th file operation, or at its end."""
        pid = os.fork()
        if pid == 0:
            _run_until_killed(step, after)

        _pid, status = os.waitpid(pid, 0)
        assert os.waitstatus_to_exitcode(status) == -signal.SIGKILL
        computer.shared = None
        self.counts["kills"] += 1

    def _set_online(self, computer: Computer, is_online: bool) -> None:
        if computer.is_online and not is_online:
            self.counts["offline periods"] += 1
        if self.is_network and is_online != computer.is_online:
            if is_online:
                computer.folder.symlink_to(self.root / "share")
            else:
                computer.folder.unlink()
        computer.is_online = is_online

    def _synchronise(self, computer: Computer, *, share: float, is_reliable: bool = False) -> None:
        """Exchange a random share of the files with the cloud, as OneDrive or Dropbox would."""
        if self.is_network:
            return

        files = computer.read_folder()
        for name in sorted(files.keys() | self.cloud.keys() | computer.synchronised.keys()):
            if self.random.random() >= share:
                continue
            winner = self._choose_content(computer, name, files.get(name))
            if winner is None:
                self.cloud.pop(name, None)
                computer.synchronised.pop(name, None)
                (computer.folder / name).unlink(missing_ok=True)
                continue

            self.cloud[name] = winner
            computer.synchronised[name] = winner
            if winner != files.get(name):
                self._download(computer, name, winner, is_reliable=is_reliable)

    def _choose_content(self, computer: Computer, name: str, mine: bytes | None) -> bytes | None:
        """Return what a file holds after a three-way comparison with the cloud, or ``None`` if it is deleted."""
        base = computer.synchronised.get(name)
        theirs = self.cloud.get(name)
        if name in computer.incomplete and base is not None and mine == base[: len(base) // 2]:
            mine = base  # an interrupted download is no local change
        computer.incomplete.discard(name)

        if mine == base:
            return theirs
        if theirs == base:
            return mine
        return self._resolve(name, mine, theirs)

    def _download(self, computer: Computer, name: str, content: bytes, *, is_reliable: bool) -> None:
        if not is_reliable and self.random.random() < 0.08:
            computer.incomplete.add(name)
            content = content[: len(content) // 2]
            self.counts["incomplete files"] += 1

        file = computer.folder / name
        file.parent.mkdir(exist_ok=True)
        file.write_bytes(content)
        instant = self.random.randrange(10**18, 2 * 10**18)  # the program must not rely on dates of files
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
            with _checking_protection(computer):
                computer.close()

        for turn in range(3):
            for computer in self.computers:
                for other in self.computers * 2:
                    self._synchronise(other, share=1, is_reliable=True)
                computer.activate()
                with _checking_protection(computer):
                    computer.open()
                    is_writer = computer.shared is not None and computer.shared.is_writer
                    assert turn < 2 or is_writer, f"{computer.name} stays blocked"
                    if is_writer and turn == 1:
                        computer.send_mail(self.received)
                    computer.read_reports()
                    computer.close()

    def _check(self) -> None:
        for address, count in Counter(self.received.read_text(encoding="utf-8").split()).items():
            assert count <= 1 + self.taken_over[address], f"{address} received {count} e-mails"
            self.counts["e-mails sent"] += count

        if any(computer.is_protected for computer in self.computers):
            assert read_file_key(self.computers[0].folder / NAME), "the shared copy stays in clear"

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
            if self.is_network and not (self.counts["takeovers"] or self.counts["replayed copies"]):
                assert not computer.reported, "taking turns must never lose an action"


@contextmanager
def _checking_protection(computer: Computer) -> Iterator[None]:
    """Check that a computer whose file was protected keeps it so, and writes nothing readable in the folder."""
    was_reachable = computer.folder.exists()
    before = computer.read_folder() if computer.is_protected else {}
    yield

    is_encrypted = computer.local_file is not None and read_file_key(computer.local_file) is not None
    if computer.is_protected:
        after = computer.read_folder() if was_reachable else {}
        for name, content in after.items():
            assert content == before.get(name) or is_encrypted_header(content), f"{name} was published in clear"
        assert is_encrypted, f"{computer.name} has lost the protection"
    computer.is_protected = is_encrypted


def _run_until_killed(step: Callable[[], object], operations: int) -> NoReturn:
    """Run a step, and kill this process after that many file operations or at the end. An error exits with 1."""

    def count_operation(event: str, _arguments: object) -> None:
        nonlocal operations
        if event in _FILE_EVENTS:
            if operations == 0:
                _kill_self()
            operations -= 1

    sys.addaudithook(count_operation)
    try:
        step()
        _kill_self()
    except BaseException:
        operations = sys.maxsize  # printing the traceback opens files
        traceback.print_exc()
    os._exit(1)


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
            totals["histories"] += 1
            try:
                totals += History(seed, root).play()
            except Exception:
                totals["failures"] += 1
                print(f"{traceback.format_exc()}seed {seed}", file=sys.stderr)
            shutil.rmtree(root)
            if totals["histories"] % 25 == 0:
                print(f"{totals['histories']} of {count} histories, {totals['failures']} failed", file=sys.stderr)
    print(json.dumps(totals))
    sys.exit(1 if totals["failures"] else 0)


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
