"""Test that only SQLite opens the association's file, so that the file keeps its locks and its latest writes."""

from __future__ import annotations

import ast
import shutil
import sys
from collections.abc import Callable, Iterator
from contextlib import suppress
from importlib import import_module
from pathlib import Path

import pytest

import secretariat.bootstrap
import secretariat.core.atomic_write
import secretariat.core.catalogues
import secretariat.core.draft_storage
import secretariat.core.error_trace
import secretariat.core.i18n
import secretariat.core.key_storage
import secretariat.core.lock_preserving_file_reads
import secretariat.core.logging_setup
import secretariat.core.postcode_lookup
import secretariat.core.resources
import secretariat.core.sandbox_worker
import secretariat.core.search_vocabulary
import secretariat.core.tempfiles
import secretariat.core.unsafe_locations
import secretariat.core.untrusted_files
import secretariat.core.user_guide
import secretariat.core.workstation_settings
import secretariat.db.action_log
import secretariat.db.backups.backup
import secretariat.db.backups.backup_restore
import secretariat.db.backups.verified_copy
import secretariat.db.checksum
import secretariat.db.engines
import secretariat.db.key_history
import secretariat.db.private_copy
import secretariat.db.replaced_file_detection
import secretariat.db.sharing.departure_notes
import secretariat.db.sharing.folder_visits
import secretariat.db.sharing.kept_versions
import secretariat.db.sharing.shared_copy_transfer
import secretariat.db.sharing.shared_folder
import secretariat.db.sharing.sharing_links
import secretariat.db.sharing.work_notes
import secretariat.db.sharing.writer_note
import secretariat.features.accounts_tab.ui.transactions_list
import secretariat.features.association.default_letter_texts
import secretariat.features.association.export_archive
import secretariat.features.charters.signatory_export
import secretariat.features.charters.ui.page
import secretariat.features.closing.documents.accountant_archive
import secretariat.features.closing.service
import secretariat.features.dashboard.handover
import secretariat.features.grants.ui.files_dialog
import secretariat.features.invoices.service
import secretariat.features.mail.sent_mail_log
import secretariat.features.mail.ui.composer.base_page
import secretariat.features.mail.ui.shared.message_dialogs
import secretariat.features.meetings.minutes.fingerprint_log
import secretariat.features.meetings.minutes.service.filing_pack
import secretariat.features.meetings.ui.attachment_actions
import secretariat.features.members_tab.ui.notes_controller
import secretariat.features.privacy.access_request
import secretariat.features.search.ui.open_document
import secretariat.formats.eml_writer
import secretariat.formats.icalendar_writer
import secretariat.formats.table_writer
import secretariat.formats.vcards
import secretariat.formats.workbook_writer
import secretariat.net.microsoft_sign_in
import secretariat.pdf.archive_metadata
import secretariat.pdf.atomic_file_output
import secretariat.pdf.enclosures
import secretariat.shell.cli.creation_commands
import secretariat.shell.selftest
import secretariat.shell.ui.new_key_dialog
import secretariat.ui.design_tokens
import secretariat.ui.dialogs.file_chooser
import secretariat.ui.dialogs.problem_report_dialog
import secretariat.ui.pdf_output
import secretariat.ui.theme
from secretariat.application import Application
from secretariat.core.atomic_write import write_atomically
from secretariat.core.errors import InfrastructureError, SecretariatError, UserError
from secretariat.core.lock_preserving_file_reads import check_not_database, is_database, read_user_file
from secretariat.db.backups.backup_restore import restore_backup
from secretariat.db.backups.earlier_copies import export_database_copy
from secretariat.db.backups.verified_copy import copy_database
from secretariat.db.file_checks import check_database_file, passes_integrity_check
from secretariat.db.store import Store
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.association.models import Association
from secretariat.features.mail.mail_merge import read_mail_attachment
from secretariat.features.members.models import Category
from secretariat.formats.table_reader import read_table
from secretariat.shell.demo.build import remove_old_demo
from tests.helpers.discovery import (
    read_sources,
)
from tests.helpers.external_reader import count_entries_externally, holds_file_locks

pytestmark = pytest.mark.release  # damaged, encrypted or shared files

# The modules that open files directly, and why those are never an association. All others use ``read_user_file``.
OPENERS = {
    secretariat.features.mail.sent_mail_log: "the numbers of the messages sent by this workstation, in its own folder",
    secretariat.features.association.default_letter_texts: "the texts of the program",
    secretariat.features.association.export_archive: "documents that were just written",
    secretariat.core.sandbox_worker: "the pipes between two processes",
    secretariat.core.catalogues: "the catalogues of the program",
    secretariat.core.lock_preserving_file_reads: "what it has found to be no database",
    secretariat.core.postcode_lookup: "the communes of the program",
    secretariat.core.i18n: "the catalogues of the program",
    secretariat.core.tempfiles: "the notes of the workstation",
    secretariat.core.logging_setup: "the logs of the workstation",
    secretariat.core.unsafe_locations: "the list of file systems",
    secretariat.core.workstation_settings: "the settings of the workstation",
    secretariat.features.closing.documents.accountant_archive: "workbooks that were just written",
    secretariat.features.closing.service: "a new file, made by replacing",
    secretariat.pdf.enclosures: "letters that were just printed",
    secretariat.pdf.archive_metadata: "the colours of the program",
    secretariat.pdf.atomic_file_output: "a new file, made by replacing",
    secretariat.features.invoices.service: "a paper that was sent, written anew",
    secretariat.formats.icalendar_writer: "a new file, made by replacing",
    secretariat.formats.eml_writer: "a new file, made by replacing",
    secretariat.formats.workbook_writer: "a new file, made by replacing",
    secretariat.formats.vcards: "a new file, made by replacing",
    secretariat.formats.table_writer: "a new file, made by replacing",
    secretariat.features.meetings.minutes.fingerprint_log: "the fingerprint log",
    secretariat.features.meetings.minutes.service.filing_pack: "new files, made by replacing",
    secretariat.features.charters.signatory_export: "a new file, made by replacing",
    secretariat.features.privacy.access_request: "a new file, made by replacing",
    secretariat.core.search_vocabulary: "the synonyms of the program",
    secretariat.shell.cli.creation_commands: "the sample PDFs of the demonstration",
    secretariat.shell.selftest: "files of its own",
    secretariat.db.backups.backup: "the notes beside backups",
    secretariat.db.action_log: "the logs of the actions seen on this computer",
    secretariat.db.sharing.kept_versions: "the list of acknowledged actions",
    secretariat.db.key_history: "the list of the keys that a file has had",
    secretariat.db.private_copy: "a file that this process has not opened",
    secretariat.db.replaced_file_detection: "a WAL, on which SQLite holds no lock",
    secretariat.db.sharing.writer_note: "the note beside the file",
    secretariat.db.backups.verified_copy: "a file that does not exist yet",
    secretariat.db.engines: "a file that does not exist yet",
    secretariat.db.backups.backup_restore: "a file that nobody has open",
    secretariat.db.checksum: "a new copy; the file itself only in another process",
    secretariat.core.draft_storage: "the drafts of the workstation",
    secretariat.core.error_trace: "the logs of this computer",
    secretariat.core.atomic_write: "a temporary file that it has just created",
    secretariat.ui.dialogs.problem_report_dialog: "a new file, made by replacing",
    secretariat.core.user_guide: "the guide of the program",
    secretariat.db.sharing.departure_notes: "the notes beside the shared copy",
    secretariat.db.sharing.folder_visits: "the counts beside the shared copy",
    secretariat.db.sharing.shared_copy_transfer: "the shared copy, which SQLite never opens",
    secretariat.db.sharing.shared_folder: "a new copy",
    secretariat.db.sharing.sharing_links: "the links of this computer",
    secretariat.db.sharing.work_notes: "the notes beside the shared copy",
    secretariat.bootstrap: "no file: it starts the sharing of a folder",
    secretariat.net.microsoft_sign_in: "the encrypted tokens of this computer",
    secretariat.core.key_storage: "the wrapped keys of this computer",
    secretariat.core.untrusted_files: "a new file, made by replacing, and its mark",
    secretariat.features.dashboard.handover: "a new file, made by replacing",
    secretariat.shell.ui.new_key_dialog: "a new file, made by replacing",
    secretariat.core.resources: "the icons of the program",
    secretariat.features.mail.ui.composer.base_page: "letters that were just written",
    secretariat.features.mail.ui.shared.message_dialogs: "a file that went with a message",
    secretariat.features.meetings.ui.attachment_actions: "a new copy of a document",
    secretariat.features.members_tab.ui.notes_controller: "a new copy of a file of a record",
    secretariat.features.accounts_tab.ui.transactions_list: "a new copy of a receipt",
    secretariat.features.charters.ui.page: "a new copy of a proof or a document",
    secretariat.ui.pdf_output: "a PDF that was just written",
    secretariat.features.search.ui.open_document: "a new copy of a document",
    secretariat.ui.design_tokens: "the colours and the style of the program",
    secretariat.features.grants.ui.files_dialog: "a new copy of a document of a subsidy",
    secretariat.ui.theme: "drawings of the program",
}
PATH_METHODS = {"read_bytes", "read_text", "write_bytes", "write_text"}
COPY_FUNCTIONS = {"copy", "copy2", "copyfile", "copyfileobj", "copytree", "move"}
# QFileDialog reads every file that it lists, unless an option prevents it.
QT_FILE_CLASSES = {"QFile", "QFileDialog", "QFileIconProvider", "QFileSystemModel", "QSaveFile", "QSqlDatabase"}


def _is_file_opening(node: ast.AST) -> bool:
    if not isinstance(node, ast.Call):
        return False
    called = node.func
    if isinstance(called, ast.Name):
        return called.id == "open"
    if not isinstance(called, ast.Attribute):
        return False
    if isinstance(called.value, ast.Name) and called.value.id in {"shutil", "os", "io"}:
        return called.attr in COPY_FUNCTIONS | {"open"}
    if called.attr == "open":  # a dialog's ``open`` takes no argument, and ``Store.open`` is the program's own
        is_ours = isinstance(called.value, ast.Name) and called.value.id[:1].isupper()
        return not is_ours and (
            bool(node.keywords) or any(isinstance(argument, ast.Constant) for argument in node.args)
        )
    return called.attr in PATH_METHODS


def test_only_the_listed_modules_open_files_directly() -> None:
    openers = set()
    dialogs = set()
    for name, source in read_sources().items():
        tree = ast.parse(source)
        if any(map(_is_file_opening, ast.walk(tree))):
            openers.add(import_module(name))
        if any(isinstance(node, ast.Name) and node.id in QT_FILE_CLASSES for node in ast.walk(tree)):
            dialogs.add(import_module(name))

    assert secretariat.core.lock_preserving_file_reads in openers
    assert openers <= set(OPENERS), "use read_user_file, or state in OPENERS why the file is not an association"
    assert dialogs == {secretariat.ui.dialogs.file_chooser}


@pytest.fixture(scope="session")
def example_file(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Create a minimal association flagged as a demo."""
    file = tmp_path_factory.mktemp("example") / "example.secretariat"
    store = Store.create(file)
    with store.write("Created") as unit:
        unit.add(Association(name="Amis du lien", is_demonstration=True))
    store.close()
    return file


@pytest.fixture
def open_file(example_file: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[tuple[Store, Path]]:
    """Open a copy of the example, write to it, and yield the store and path."""
    monkeypatch.setenv("SECRETARIAT_HOME", str(tmp_path / "seat"))
    file = Path(shutil.copy(example_file, tmp_path / "open.secretariat"))
    store = Store.open(file)
    _add_category(store, "Avant")
    yield store, file
    store.close()


def _add_category(store: Store, name: str) -> None:
    with store.write("Added") as unit:
        unit.add(Category(name=name))


def _write_over(file: Path) -> None:
    with write_atomically(file) as partial:
        partial.write_text("a list")


OPERATIONS: dict[str, Callable[[Path], object]] = {
    "opened again": check_database_file,
    "opened in a second window": lambda file: Store.open(file).close(),
    "looked at": lambda file: Store.open(file, read_only=True).close(),
    "checked": passes_integrity_check,
    "chosen as a list to import": read_table,
    "chosen as an attachment or an image": lambda file: read_user_file(file, 1),
    "joined to a message": read_mail_attachment,
    "its journal chosen": lambda file: read_user_file(Path(f"{file}-shm"), 1),
    "chosen as the name of a document": check_not_database,
    "written over by a document": _write_over,
    "written over by a demonstration": remove_old_demo,
    "copied": lambda file: copy_database(file, file.with_name("copy.secretariat")),
    "copied over itself": lambda file: export_database_copy(file, file),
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


@pytest.mark.parametrize("operation", OPERATIONS.values(), ids=OPERATIONS)
def test_no_operation_on_the_open_file_releases_its_locks(
    open_file: tuple[Store, Path], operation: Callable[[Path], object]
) -> None:
    store, file = open_file
    with suppress(SecretariatError):
        operation(file)

    assert holds_file_locks(file)
    _add_category(store, "Après")
    assert {"Avant", "Après"} <= _read_category_names(file)


def _read_category_names(file: Path) -> set[str]:
    store = Store.open(file, read_only=True)
    with store.read() as unit:
        names = {row.name for row in unit.session.query(Category)}
    store.close()
    return names


@pytest.mark.skipif(sys.platform == "win32", reason="Windows does not let an open journal be removed")
def test_write_after_the_file_locks_were_lost_is_saved_and_restores_them(open_file: tuple[Store, Path]) -> None:
    store, file = open_file
    with file.open("rb"):  # closing it releases the locks of the whole process
        pass
    assert not holds_file_locks(file)

    _add_category(store, "Après")
    assert holds_file_locks(file)
    assert {"Avant", "Après"} <= _read_category_names(file)
    assert store.check_integrity() == "ok"


@pytest.mark.skipif(sys.platform == "win32", reason="Windows does not let an open journal be removed")
def test_write_is_saved_when_another_program_opens_the_unlocked_file_meanwhile(open_file: tuple[Store, Path]) -> None:
    store, file = open_file
    with file.open("rb"):  # closing it releases the locks of the whole process
        pass
    with store.write("Added") as unit:
        unit.add(Category(name="Pendant"))
        count_entries_externally(file)

    assert count_entries_externally(file)
    _add_category(store, "Après")
    assert {"Avant", "Pendant", "Après"} <= _read_category_names(file)


@pytest.mark.skipif(sys.platform == "win32", reason="Windows does not replace a file that is open")
def test_write_is_refused_once_the_open_file_was_replaced(open_file: tuple[Store, Path]) -> None:
    store, file = open_file
    other = _copy(file)
    other.replace(file)
    with pytest.raises(InfrastructureError, match=r"a été remplacé"):
        _add_category(store, "Perdue")


@pytest.mark.skipif(sys.platform == "win32", reason="Windows does not replace a file that is open")
def test_older_copy_put_over_the_open_file_is_never_written_to_despite_retries(
    open_file: tuple[Store, Path],
) -> None:
    store, file = open_file
    other = _copy(file)
    _add_category(store, "Après")
    other.replace(file)
    before = file.read_bytes()

    steps_between_retries: tuple[Callable[[], object], ...] = (
        lambda: None,
        lambda: store.poll(),
        store.engine.dispose,  # its connections are opened anew
        lambda: store.poll(),
        lambda: Path(f"{file}-wal").unlink(missing_ok=True),
        lambda: store.poll(),
    )

    for step in steps_between_retries:
        with suppress(InfrastructureError):
            step()
        with pytest.raises(InfrastructureError, match=r"a été remplacé"):
            _add_category(store, "Perdue")

    store.close()
    assert file.read_bytes() == before

    reopened = Store.open(file)
    _add_category(reopened, "De nouveau")
    reopened.close()
    assert _read_category_names(file) == {"Avant", "De nouveau"}


def test_only_a_database_is_recognised_as_a_database(tmp_path: Path, open_file: tuple[Store, Path]) -> None:
    _store, file = open_file
    contents = {"empty": b"", "short": b"a", "list": b"Nom;Ville\n" * 900, "zeros": bytes(9000), "folder": None}
    for name, content in contents.items():
        if content is None:
            (tmp_path / name).mkdir()
        else:
            (tmp_path / name).write_bytes(content)
        assert not is_database(tmp_path / name), name

    assert not is_database(tmp_path / "nowhere")
    assert is_database(file)


def test_a_database_cannot_be_read_as_a_user_file(open_file: tuple[Store, Path]) -> None:
    _store, file = open_file
    with pytest.raises(UserError):
        read_user_file(file, 1)


def test_file_from_an_interrupted_checkpoint_is_not_taken_for_damaged(tmp_path: Path) -> None:
    """The header of the file counts pages that only the write-ahead log holds."""
    app = Application(Store.create(tmp_path / "amis.secretariat"))
    app.association.create_association(CreateAssociation(name="Amis"))

    stopped = tmp_path / "stopped"
    stopped.mkdir()
    for path in tmp_path.glob("amis.secretariat*"):
        if not path.name.endswith("-shm"):
            shutil.copy(path, stopped / path.name)
    file = stopped / "amis.secretariat"
    assert Path(f"{file}-wal").stat().st_size, "the last write is in the write-ahead log"

    header = bytearray(file.read_bytes())
    header[28:32] = (10_000).to_bytes(4, "big")  # the page count
    header[92:96] = header[24:28]  # SQLite trusts that count only when these two change counters are equal
    file.write_bytes(header)
    app.store.close()

    reopened = Store.open(file)
    assert reopened.check_integrity() == "ok"
    reopened.close()
