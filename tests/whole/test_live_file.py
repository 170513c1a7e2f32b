"""STORE-01: the file that is open is opened by SQLite only, whoever names it and wherever."""

from __future__ import annotations

import ast
import shutil
import sys
from collections.abc import Callable, Iterator
from contextlib import suppress
from importlib import import_module
from pathlib import Path

import pytest

import secretariat.application.door.page
import secretariat.application.sent
import secretariat.association.phrases
import secretariat.base.apart
import secretariat.base.catalogues
import secretariat.base.databases
import secretariat.base.geography
import secretariat.base.i18n
import secretariat.base.leftovers
import secretariat.base.logs
import secretariat.base.places
import secretariat.base.settings
import secretariat.books.printing
import secretariat.books.service
import secretariat.documents.merging
import secretariat.documents.metadata
import secretariat.documents.target
import secretariat.dues.service.letters
import secretariat.interchange.calendars
import secretariat.interchange.messages
import secretariat.interchange.spreadsheets
import secretariat.interchange.vcards
import secretariat.interchange.writers
import secretariat.meetings.register.reads.seen
import secretariat.meetings.register.service.afterwards
import secretariat.meetings.voting.transfer
import secretariat.pledges.transfer
import secretariat.privacy.service.answers
import secretariat.search.rules.questions
import secretariat.selftest
import secretariat.store.backup
import secretariat.store.copying
import secretariat.store.engine
import secretariat.store.restoring
import secretariat.store.seal
import secretariat.subsidies.service.dossiers
import secretariat.ui.dialogs.files
import secretariat.ui.drafts
import secretariat.ui.home.help
import secretariat.ui.home.safer_place
import secretariat.ui.icons
import secretariat.ui.mailing.desk_sending
import secretariat.ui.mailing.message
import secretariat.ui.meetings.meeting_actions
import secretariat.ui.members.noting
import secretariat.ui.online.desk
import secretariat.ui.pledges.actions
import secretariat.ui.printing
import secretariat.ui.search.documents
import secretariat.ui.stylesheet
import secretariat.ui.subsidies.files
import secretariat.ui.theme
from secretariat.application import Application
from secretariat.association.commands import CreateAssociation
from secretariat.association.records import Association
from secretariat.base.databases import is_database, read_chosen, refuse_database
from secretariat.base.errors import EnvironmentFault, Refusal, SecretariatError
from secretariat.base.writing import replacing
from secretariat.demo.build import prepare_target
from secretariat.interchange.tables import read_table
from secretariat.members.records import Category
from secretariat.store.backup import copy_elsewhere
from secretariat.store.copying import copy_database
from secretariat.store.engine import check_file, is_sound
from secretariat.store.restoring import restore_backup
from secretariat.store.store import Store
from secretariat.ui.mailing.desk_compose import read_file
from tests.helpers.beside import is_guarded, look_from_outside
from tests.helpers.discovery import (
    read_sources,
)

# Who opens files by itself, and why none of them can be an association: all others use ``read_chosen``.
OPENERS = {
    secretariat.application.sent: "the numbers of what left this seat, in its own folder",
    secretariat.association.phrases: "the texts of the program",
    secretariat.base.apart: "the lines between two processes",
    secretariat.base.catalogues: "the catalogues of the program",
    secretariat.base.databases: "what it has found to be no database",
    secretariat.base.geography: "the communes of the program",
    secretariat.base.i18n: "the catalogues of the program",
    secretariat.base.leftovers: "the notes of the seat",
    secretariat.base.logs: "the logs of the seat",
    secretariat.base.places: "the list of file systems",
    secretariat.base.settings: "the settings of the seat",
    secretariat.books.printing: "workbooks that were just written",
    secretariat.books.service: "a new file, made by replacing",
    secretariat.documents.merging: "letters that were just printed",
    secretariat.documents.metadata: "the colours of the program",
    secretariat.documents.target: "a new file, made by replacing",
    secretariat.dues.service.letters: "a paper that was sent, written anew",
    secretariat.interchange.calendars: "a new file, made by replacing",
    secretariat.interchange.messages: "a new file, made by replacing",
    secretariat.interchange.spreadsheets: "a new file, made by replacing",
    secretariat.interchange.vcards: "a new file, made by replacing",
    secretariat.interchange.writers: "a new file, made by replacing",
    secretariat.meetings.register.reads.seen: "what the seat remembers of fingerprints",
    secretariat.meetings.register.service.afterwards: "new files, made by replacing",
    secretariat.pledges.transfer: "a new file, made by replacing",
    secretariat.privacy.service.answers: "a new file, made by replacing",
    secretariat.search.rules.questions: "the synonyms of the program",
    secretariat.selftest: "files of its own",
    secretariat.store.backup: "the notes beside backups",
    secretariat.store.copying: "a file that does not exist yet",
    secretariat.application.door.page: "the page of the door, and the colours of the program",
    secretariat.store.engine: "a file that does not exist yet",
    secretariat.store.restoring: "a file that nobody has open",
    secretariat.store.seal: "a new copy; the file itself only in another process",
    secretariat.subsidies.service.dossiers: "a new file, made by replacing",
    secretariat.meetings.voting.transfer: "a new file of voters, put in its place when it is whole",
    secretariat.ui.drafts: "the drafts of the seat",
    secretariat.ui.home.help: "the help of the program, and the licences",
    secretariat.ui.home.safer_place: "the drafts of the seat",
    secretariat.ui.icons: "the icons of the program",
    secretariat.ui.mailing.desk_sending: "letters that were just written",
    secretariat.ui.mailing.message: "a file that went with a message",
    secretariat.ui.meetings.meeting_actions: "a new copy of a document",
    secretariat.ui.members.noting: "a new copy of a file of a record",
    secretariat.ui.online.desk: "a new copy of a file of votes",
    secretariat.ui.pledges.actions: "a new copy of a proof or a document",
    secretariat.ui.printing: "a PDF that was just written",
    secretariat.ui.search.documents: "a new copy of a document",
    secretariat.ui.stylesheet: "the colours and the style of the program",
    secretariat.ui.subsidies.files: "a new copy of a paper of a subsidy",
    secretariat.ui.theme: "drawings of the program",
}
READING = {"read_bytes", "read_text", "write_bytes", "write_text"}
COPYING = {"copy", "copy2", "copyfile", "copyfileobj", "copytree", "move"}
# Qt's own ways; QFileDialog reads every file it lists unless it is told not to.
OF_QT = {"QFile", "QFileDialog", "QFileIconProvider", "QFileSystemModel", "QSaveFile", "QSqlDatabase"}


def _opens(node: ast.AST) -> bool:
    if not isinstance(node, ast.Call):
        return False
    called = node.func
    if isinstance(called, ast.Name):
        return called.id == "open"
    if not isinstance(called, ast.Attribute):
        return False
    if isinstance(called.value, ast.Name) and called.value.id in {"shutil", "os", "io"}:
        return called.attr in COPYING | {"open"}
    if called.attr == "open":  # that of a dialog takes nothing, and Store.open is ours
        is_ours = isinstance(called.value, ast.Name) and called.value.id[:1].isupper()
        return not is_ours and (bool(node.keywords) or any(isinstance(each, ast.Constant) for each in node.args))
    return called.attr in READING


def test_nobody_opens_files_by_a_way_of_his_own() -> None:
    """STORE-01."""
    found, dialogs = set(), set()
    for name, source in read_sources().items():
        tree = ast.parse(source)
        if any(map(_opens, ast.walk(tree))):
            found.add(import_module(name))
        if any(isinstance(node, ast.Name) and node.id in OF_QT for node in ast.walk(tree)):
            dialogs.add(import_module(name))
    assert secretariat.base.databases in found
    assert found <= set(OPENERS), "read a chosen file with read_chosen, or say here why it is no association"
    assert dialogs == {secretariat.ui.dialogs.files}


@pytest.fixture(scope="session")
def example(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A small association that passes for a demonstration."""
    file = tmp_path_factory.mktemp("example") / "example.secretariat"
    store = Store.create(file)
    with store.write("Created") as unit:
        unit.add(Association(name="Amis du lien", is_demonstration=True))
    store.close()
    return file


@pytest.fixture
def live(example: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[tuple[Store, Path]]:
    """An association that is open, and written to."""
    monkeypatch.setenv("SECRETARIAT_HOME", str(tmp_path / "seat"))
    file = Path(shutil.copy(example, tmp_path / "open.secretariat"))
    store = Store.open(file)
    _add(store, "Avant")
    yield store, file
    store.close()


def _add(store: Store, name: str) -> None:
    with store.write("Added") as unit:
        unit.add(Category(name=name))


def _write_over(file: Path) -> None:
    with replacing(file) as partial:
        partial.write_text("a list")


GESTURES: dict[str, Callable[[Path], object]] = {
    "opened again": check_file,
    "opened in a second window": lambda file: Store.open(file).close(),
    "looked at": lambda file: Store.open(file, read_only=True).close(),
    "checked": is_sound,
    "chosen as a list to import": read_table,
    "chosen as an attachment or an image": lambda file: read_chosen(file, 1),
    "joined to a message": read_file,
    "its journal chosen": lambda file: read_chosen(Path(f"{file}-shm"), 1),
    "chosen as the name of a document": refuse_database,
    "written over by a document": _write_over,
    "written over by a demonstration": prepare_target,
    "copied": lambda file: copy_database(file, file.with_name("copy.secretariat")),
    "copied over itself": lambda file: copy_elsewhere(file, file),
    "restored from itself": lambda file: restore_backup(file, file, now=_now()),
    "replaced by a backup": lambda file: restore_backup(_copy(file), file, now=_now()),
}


def _now() -> object:
    from datetime import datetime

    return datetime(2027, 6, 1)


def _copy(file: Path) -> Path:
    copy = file.with_name("copy.secretariat")
    copy_database(file, copy)
    return copy


@pytest.mark.parametrize("gesture", GESTURES.values(), ids=GESTURES)
def test_no_gesture_on_the_open_file_takes_its_locks(
    live: tuple[Store, Path], gesture: Callable[[Path], object]
) -> None:
    """STORE-01."""
    store, file = live
    with suppress(SecretariatError):
        gesture(file)
    assert is_guarded(file)
    _add(store, "Après")
    assert {"Avant", "Après"} <= _names(file)


def _names(file: Path) -> set[str]:
    store = Store.open(file, read_only=True)
    with store.read() as unit:
        found = {row.name for row in unit.session.query(Category)}
    store.close()
    return found


@pytest.mark.skipif(sys.platform == "win32", reason="Windows keeps a journal that is open in its place")
def test_what_is_recorded_after_another_program_took_the_journal_is_kept(live: tuple[Store, Path]) -> None:
    """STORE-01."""
    store, file = live
    with file.open("rb"):  # what no part of the program does any more
        pass
    assert not is_guarded(file)
    _add(store, "Après")
    assert is_guarded(file)
    assert {"Avant", "Après"} <= _names(file)
    assert store.integrity() == "ok"


@pytest.mark.skipif(sys.platform == "win32", reason="Windows keeps a journal that is open in its place")
def test_what_is_being_recorded_when_the_journal_is_taken_is_kept(live: tuple[Store, Path]) -> None:
    """STORE-01."""
    store, file = live
    with file.open("rb"):
        pass
    with store.write("Added") as unit:
        unit.add(Category(name="Pendant"))
        look_from_outside(file)
    assert look_from_outside(file)
    _add(store, "Après")
    assert {"Avant", "Pendant", "Après"} <= _names(file)


@pytest.mark.skipif(sys.platform == "win32", reason="Windows does not replace a file that is open")
def test_nothing_is_recorded_in_a_file_whose_place_was_taken(live: tuple[Store, Path]) -> None:
    """STORE-01."""
    store, file = live
    other = _copy(file)
    other.replace(file)
    with pytest.raises(EnvironmentFault, match=r"Another file|autre fichier"):
        _add(store, "Perdue")


@pytest.mark.skipif(sys.platform == "win32", reason="Windows does not replace a file that is open")
def test_an_older_copy_put_over_the_open_file_takes_nothing_however_often_one_tries_again(
    live: tuple[Store, Path],
) -> None:
    store, file = live
    other = _copy(file)
    _add(store, "Après")
    other.replace(file)
    before = file.read_bytes()
    retried: tuple[Callable[[], object], ...] = (
        lambda: None,
        lambda: store.poll(),
        store.engine.dispose,  # its connections are opened anew
        lambda: store.poll(),
        lambda: Path(f"{file}-wal").unlink(missing_ok=True),
        lambda: store.poll(),
    )
    for between in retried:
        with suppress(EnvironmentFault):
            between()
        with pytest.raises(EnvironmentFault, match=r"Another file|autre fichier"):
            _add(store, "Perdue")
    store.close()
    assert file.read_bytes() == before
    again = Store.open(file)
    _add(again, "De nouveau")
    again.close()
    assert _names(file) == {"Avant", "De nouveau"}


def test_only_databases_are_taken_for_one(tmp_path: Path, live: tuple[Store, Path]) -> None:
    contents = {"empty": b"", "short": b"a", "list": b"Nom;Ville\n" * 900, "zeros": bytes(9000), "folder": None}
    for name, content in contents.items():
        if content is None:
            (tmp_path / name).mkdir()
        else:
            (tmp_path / name).write_bytes(content)
        assert not is_database(tmp_path / name), name
    assert not is_database(tmp_path / "nowhere")
    assert is_database(live[1])
    with pytest.raises(Refusal):
        read_chosen(live[1], 1)


def test_a_stop_while_the_journal_was_brought_over_is_no_damage(tmp_path: Path) -> None:
    """The file alone says that it has pages which only the journal holds."""
    app = Application(Store.create(tmp_path / "amis.secretariat"))
    app.association.create_association(CreateAssociation(name="Amis"))
    stopped = tmp_path / "stopped"
    stopped.mkdir()
    for each in tmp_path.glob("amis.secretariat*"):
        if not each.name.endswith("-shm"):
            shutil.copy(each, stopped / each.name)
    file = stopped / "amis.secretariat"
    assert Path(f"{file}-wal").stat().st_size, "the last writing stands in the journal"
    header = bytearray(file.read_bytes())
    header[28:32], header[92:96] = (10_000).to_bytes(4, "big"), header[24:28]
    file.write_bytes(header)
    app.store.close()
    again = Store.open(file)
    assert again.integrity() == "ok"
    again.close()
