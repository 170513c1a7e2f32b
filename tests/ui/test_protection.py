"""Test protecting an association with a password, and opening it afterwards, in the real window."""

from __future__ import annotations

import getpass
import shutil
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any
from unittest.mock import patch

import pypdfium2
import pytest
from PySide6.QtWidgets import QLabel
from pytestqt.qtbot import QtBot
from sqlalchemy import select

from secretariat.core import key_storage
from secretariat.core.clock import SystemClock
from secretariat.core.encryption import EncryptionKey, find_key, forget_keys
from secretariat.core.errors import OperationCancelledError
from secretariat.core.i18n import N_
from secretariat.core.questions import ActionQuestion
from secretariat.core.user_dirs import keys_folder, logs_folder
from secretariat.db.backups.backup import list_backups, make_backup
from secretariat.db.backups.backup_mirror import set_backup_mirror, sync_backup_mirror
from secretariat.db.errors import ReadOnlyError
from secretariat.db.file_encryption import change_file_key
from secretariat.features.association.models import Association
from secretariat.features.members.models import Party
from secretariat.shell.ui.key_steps_dialog import KeyStepsDialog
from secretariat.shell.ui.main_window import MainWindow
from secretariat.shell.ui.new_key_dialog import NewKeyDialog
from secretariat.shell.ui.protection import ProtectionDialog
from secretariat.shell.ui.sharing import SharingDialog, share_through
from secretariat.shell.ui.unlock import UnlockDialog
from secretariat.ui.dialogs import file_chooser
from secretariat.ui.open_external import write_temporary_copy
from tests.helpers.cli.runner import Run
from tests.helpers.encrypted_files import encrypt_file, needs_sqlcipher
from tests.helpers.protection import PASSWORD, find_readable_files, quick_passwords  # noqa: F401
from tests.helpers.shared_association import create_club
from tests.helpers.ui.members_sample import type_in
from tests.helpers.ui.windows import settle

pytestmark = [needs_sqlcipher, pytest.mark.usefixtures("quick_passwords")]
OTHER_PASSWORD = "un autre mot de passe"
Script = Callable[[UnlockDialog], object]


def read_key_identifier(file: Path) -> bytes:
    """Return the start of an encrypted file, which identifies its key."""
    return file.read_bytes()[:16]


@pytest.fixture
def unlock_scripts(window: MainWindow, monkeypatch: pytest.MonkeyPatch) -> list[Script]:
    """Return a list of what the user does in each of the next unlock dialogs; one dialog more fails the test."""
    scripts: list[Script] = []

    def run(dialog: UnlockDialog) -> int:
        dialog.show()
        scripts.pop(0)(dialog)
        assert not dialog.isVisible()
        return dialog.result()

    monkeypatch.setattr(UnlockDialog, "exec", run)
    window.context.ask = lambda *_question, **_options: True
    return scripts


def submit_step(dialog: KeyStepsDialog, qtbot: QtBot, **values: str) -> None:
    """Fill the fields of a step, press its main button and wait for its job."""
    for name, text in values.items():
        control: Any = dialog.form.fields[name].control
        control.setText(text)
    dialog.submit()
    qtbot.waitUntil(lambda: not dialog._is_busy)


def find_dialog(window: MainWindow, kind: type[KeyStepsDialog]) -> Any:
    return next(dialog for dialog in window.findChildren(kind) if dialog.isVisible())


def make_key(window: MainWindow, qtbot: QtBot, password: str = PASSWORD) -> EncryptionKey:
    """Go through the three steps of the open dialog, copying the key by hand."""
    dialog = find_dialog(window, NewKeyDialog)
    submit_step(dialog, qtbot, password=password, again=password)
    text = dialog.key_label.text()
    submit_step(dialog, qtbot)
    submit_step(dialog, qtbot, key=text.lower().replace("-", " "))
    settle(window)
    assert window.context.opened.store.key == EncryptionKey.parse(text)
    return EncryptionKey.parse(text)


def protect(window: MainWindow, qtbot: QtBot) -> EncryptionKey:
    window.menus.actions["show_protection"].trigger()
    return make_key(window, qtbot)


def close_association(window: MainWindow, qtbot: QtBot) -> Path:
    file = window.context.opened.store.file
    window.close_association()
    settle(window)
    qtbot.waitUntil(lambda: "welcome" in window._pages)
    assert file is not None
    return file


def type_new_member(window: MainWindow, qtbot: QtBot, name: str) -> None:
    window.show_tab("members")
    settle(window)
    window.new_record()
    settle(window)
    page: Any = window.page("members")
    type_in(page, "name", name, qtbot)
    window._save_drafts()


@pytest.mark.usefixtures("unlock_scripts")
def test_no_file_holds_a_name_address_or_iban_after_encryption(
    demo_window: MainWindow, home: Path, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch
) -> None:
    for folder in (home / "temp", home / "stick", home / "shared", logs_folder()):
        folder.mkdir(parents=True, exist_ok=True)
    monkeypatch.setattr(SharingDialog, "exec", lambda _dialog: 1)
    monkeypatch.setattr(tempfile, "tempdir", str(home / "temp"))
    share_through(demo_window, home / "shared")
    settle(demo_window)

    app = demo_window.context.opened
    file = Path(app.store.target)
    with app.store.read() as unit:
        parties = unit.session.execute(select(Party.name, Party.street, Party.email, Party.iban)).all()
        iban = unit.session.scalar(select(Association.iban))
    assert iban
    # The settings hold the name of this computer's own user.
    secrets = {text for party in parties for text in party if len(text) > 8} - {demo_window.settings.actor}
    secrets |= {iban, "Brasserie du canal", "Fromagerie du port"}

    set_backup_mirror(file, home / "stick")
    make_backup(file, now=app.clock.now(), member_count=40, is_manual=True)
    sync_backup_mirror(file)
    demo_window.settings.save()
    type_new_member(demo_window, qtbot, "Brasserie du canal")

    # Before encryption, the search finds the secrets in each kind of place.
    readable = find_readable_files(home, secrets)
    for place in (
        "demo.secretariat",
        "shared/",
        "stick/",
        "seat/backups/",
        "seat/drafts/",
    ):
        assert any(path.startswith(place) for path in readable), place

    key = protect(demo_window, qtbot)
    secrets |= {key.text, key.secret.hex(), PASSWORD}
    assert find_readable_files(home, secrets) == set()
    assert "Brasserie du canal" in str(
        [demo_window.context.drafts.get(name) for name in demo_window.context.drafts.names()]
    )

    # What is written afterwards, and at closing, is unreadable too.
    type_new_member(demo_window, qtbot, "Fromagerie du port")
    assert list((home / "seat" / "drafts").iterdir())
    assert find_readable_files(home, secrets) == set()

    close_association(demo_window, qtbot)
    assert list((home / "stick").rglob("*.secretariat"))
    assert find_readable_files(home, secrets) == set()


def test_nothing_is_stored_or_encrypted_until_the_recovery_key_is_typed_back(
    demo_window: MainWindow, home: Path, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch
) -> None:
    demo_window.show_protection()
    dialog = find_dialog(demo_window, NewKeyDialog)
    submit_step(dialog, qtbot, password="court", again="autre")
    assert dialog.form.invalid_keys() == ("password", "again")

    dialog.remember_box.setChecked(True)
    submit_step(dialog, qtbot, password=PASSWORD, again=PASSWORD)
    assert "Décochez" in dialog.problem.text()  # tests have no keyring

    dialog.remember_box.setChecked(False)
    submit_step(dialog, qtbot)

    # The recovery sheet holds the key and the association's name.
    text = dialog.key_label.text()
    monkeypatch.setattr(file_chooser, "choose_path", lambda *_arguments: (str(home / "fiche"), ""))
    dialog.save_button.click()
    settle(demo_window)
    with pypdfium2.PdfDocument(home / "fiche.pdf") as sheet:
        (printed,) = (page.get_textpage().get_text_range() for page in sheet)
    assert text in printed
    assert demo_window.context.opened.association.detail().name in printed

    submit_step(dialog, qtbot)
    assert not [shown for shown in dialog.findChildren(QLabel) if shown.isVisible() and text in shown.text()]

    submit_step(dialog, qtbot, first=text[:4], last="UUUU")
    assert dialog.form.invalid_keys() == ("last",)

    dialog.reject()
    settle(demo_window)
    assert demo_window.context.opened.store.key is None
    assert not keys_folder().exists()


def test_wrong_password_or_key_changes_nothing_and_the_recovery_key_replaces_a_forgotten_password(
    demo_window: MainWindow, unlock_scripts: list[Script], qtbot: QtBot
) -> None:
    key = protect(demo_window, qtbot)
    file = close_association(demo_window, qtbot)
    before = {path: path.read_bytes() for path in (file, *keys_folder().iterdir())}

    def fail(dialog: UnlockDialog) -> None:
        submit_step(dialog, qtbot, password=OTHER_PASSWORD)
        assert "Mot de passe incorrect" in dialog.problem.text()
        dialog.forgotten_button.click()
        submit_step(dialog, qtbot, key="mon mot de passe")
        assert "n’est pas le mot de passe" in dialog.problem.text()
        submit_step(dialog, qtbot, key=key.text[:-2])
        assert "faute de frappe" in dialog.problem.text()
        submit_step(dialog, qtbot, key=EncryptionKey.generate().text)
        assert "n’ouvre pas ce fichier" in dialog.problem.text()
        dialog.reject()

    unlock_scripts.append(fail)
    demo_window.opening.open_at_startup(None)
    settle(demo_window)
    assert unlock_scripts == []
    assert demo_window.context.app is None
    assert demo_window.stack.currentWidget() is demo_window._pages["welcome"]
    assert {path: path.read_bytes() for path in before} == before

    def recover(dialog: UnlockDialog) -> None:
        dialog.forgotten_button.click()
        submit_step(dialog, qtbot, key=key.text)
        submit_step(dialog, qtbot, password=OTHER_PASSWORD, again=OTHER_PASSWORD)

    for script in (recover, lambda dialog: submit_step(dialog, qtbot, password=OTHER_PASSWORD)):
        unlock_scripts.append(script)
        demo_window.open_target(str(file))
        settle(demo_window)
        assert unlock_scripts == []
        assert demo_window.context.opened.store.key == key
        close_association(demo_window, qtbot)


def test_another_computer_asks_for_the_recovery_key_and_encrypts_its_backups_without_asking(
    demo_window: MainWindow, unlock_scripts: list[Script], qtbot: QtBot
) -> None:
    questions: list[str] = []
    demo_window.context.ask = lambda _parent, title, *_text, **_options: bool(questions.append(title))
    app = demo_window.context.opened
    backup = make_backup(Path(app.store.target), now=app.clock.now(), member_count=40, is_manual=True).path
    plain = backup.read_bytes()

    key = protect(demo_window, qtbot)
    file = close_association(demo_window, qtbot)

    # Another computer has no stored key, and its own backups are still plain.
    shutil.rmtree(keys_folder())
    backup.write_bytes(plain)

    def use_sheet(dialog: UnlockDialog) -> None:
        submit_step(dialog, qtbot, key=key.text)
        submit_step(dialog, qtbot, password=OTHER_PASSWORD, again=OTHER_PASSWORD)

    for script in (use_sheet, lambda dialog: submit_step(dialog, qtbot, password=OTHER_PASSWORD)):
        unlock_scripts.append(script)
        demo_window.open_target(str(file))
        settle(demo_window)
        close_association(demo_window, qtbot)

    assert unlock_scripts == []
    assert questions == []
    assert read_key_identifier(backup) == key.identifier


def test_backups_are_protected_although_the_first_opening_was_cut_short(window: MainWindow, home: Path) -> None:
    file = create_club(home / "Club.secretariat", window.settings)
    backup = make_backup(file, now=SystemClock().now(), member_count=1, is_manual=True).path
    key = encrypt_file(file)
    with patch("secretariat.shell.ui.key_change.reencrypt_copies", side_effect=OperationCancelledError):
        window.open_target(str(file))
        settle(window)
    window.opening.reopen()
    settle(window)
    assert read_key_identifier(backup) == key.identifier


def test_after_a_new_key_one_password_opens_the_file_and_restores_an_older_backup(
    demo_window: MainWindow, unlock_scripts: list[Script], home: Path, qtbot: QtBot
) -> None:
    former = protect(demo_window, qtbot)
    app = demo_window.context.opened
    backup = make_backup(Path(app.store.target), now=app.clock.now(), member_count=40).path
    older_backup = Path(shutil.copy(backup, home / "ancienne.secretariat"))

    demo_window.show_protection()
    find_dialog(demo_window, ProtectionDialog).new_key_button.click()
    key = make_key(demo_window, qtbot, OTHER_PASSWORD)
    file = close_association(demo_window, qtbot)
    assert key != former
    assert {read_key_identifier(backup.path) for backup in list_backups(file)} == {key.identifier}

    unlock_scripts.append(lambda dialog: submit_step(dialog, qtbot, password=OTHER_PASSWORD))
    demo_window.open_target(str(file))
    settle(demo_window)
    demo_window.opening.restore(older_backup)
    settle(demo_window)
    assert list(home.glob("demo-avant-restauration-*"))
    assert demo_window.context.opened.store.key == key


def test_colleague_types_each_new_recovery_key_once_and_then_only_a_password(
    demo_window: MainWindow, unlock_scripts: list[Script], home: Path, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch
) -> None:
    def open_at(computer: str, *scripts: Script) -> None:
        monkeypatch.setenv("SECRETARIAT_HOME", str(home / computer))
        demo_window.settings.seat = computer
        unlock_scripts.extend(scripts)
        demo_window.open_target(str(shared_file))
        settle(demo_window)
        assert unlock_scripts == []
        assert not demo_window.context.opened.store.is_read_only

    def type_password(password: str) -> Script:
        return lambda dialog: submit_step(dialog, qtbot, password=password)

    def type_sheet(key: EncryptionKey, password: str) -> Script:
        return lambda dialog: (
            submit_step(dialog, qtbot, key=key.text),
            submit_step(dialog, qtbot, password=password, again=password),
        )

    monkeypatch.setattr(SharingDialog, "exec", lambda _dialog: 1)
    (home / "shared").mkdir()
    share_through(demo_window, home / "shared")
    settle(demo_window)
    (shared_file,) = (home / "shared").glob("*.secretariat")
    conflicted = Path(shutil.copy(shared_file, shared_file.with_stem(f"{shared_file.stem} (conflit)")))

    first = protect(demo_window, qtbot)
    assert not conflicted.exists()
    close_association(demo_window, qtbot)

    open_at("colleague", type_sheet(first, OTHER_PASSWORD))
    close_association(demo_window, qtbot)

    open_at("seat", type_password(PASSWORD))
    demo_window.show_protection()
    find_dialog(demo_window, ProtectionDialog).new_key_button.click()
    second = make_key(demo_window, qtbot)
    close_association(demo_window, qtbot)

    open_at("colleague", type_sheet(second, OTHER_PASSWORD))  # which also opens her local file, under the first key
    close_association(demo_window, qtbot)
    open_at("colleague", type_password(OTHER_PASSWORD))
    assert find_key(first.identifier) == first


def test_a_plain_copy_in_the_folder_is_asked_about_and_nothing_stays_readable_after_closing(
    window: MainWindow, home: Path, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(SharingDialog, "exec", lambda _dialog: 1)
    window.open_target(str(create_club(home / "Club.secretariat", window.settings)))
    settle(window)
    (home / "shared").mkdir()
    share_through(window, home / "shared")
    settle(window)

    key = protect(window, qtbot)
    questions: list[ActionQuestion] = []
    window.context.choose = lambda _parent, question: bool(questions.append(question))

    # Somebody removes the encryption from the shared copy.
    now = window.context.opened.clock.now()
    change_file_key(home / "shared" / "Club.secretariat", None, now=now, actor="Ève", workstation="Ève")
    window.opening.reopen()
    settle(window)
    assert len(questions) == 1
    assert window.context.opened.store.key == key

    # Closing deletes the temporary copies of attachments.
    write_temporary_copy("certificat.txt", b"Durand")
    close_association(window, qtbot)
    assert find_readable_files(home, ["Durand"]) == set()


def test_a_trivial_password_is_refused_until_a_better_one_is_typed(window: MainWindow, qtbot: QtBot) -> None:
    dialog = KeyStepsDialog(window, "Protéger")
    dialog.begin_step()
    dialog.add_new_password("Mot de passe")
    dialog.show_step("Continuer", dialog.accept)
    dialog.open()
    field = dialog.form.fields["password"]
    qtbot.waitUntil(field.control.hasFocus)

    qtbot.keyClicks(field.control, "chorale1234")
    dialog.form.focus("again")
    qtbot.waitUntil(lambda: field.state == "error")

    submit_step(dialog, qtbot, again="chorale1234")
    assert dialog.form.invalid_keys() == ("password",)

    submit_step(dialog, qtbot, password=PASSWORD, again=PASSWORD)
    assert not dialog.isVisible()


def test_a_locked_backup_asks_for_the_password_before_it_is_shown(
    demo_window: MainWindow, unlock_scripts: list[Script], qtbot: QtBot
) -> None:
    protect(demo_window, qtbot)
    app = demo_window.context.opened
    backup = make_backup(Path(app.store.target), now=app.clock.now(), member_count=40)
    close_association(demo_window, qtbot)

    unlock_scripts.append(lambda dialog: submit_step(dialog, qtbot, password=PASSWORD))
    demo_window.opening.open_read_only_copy(backup.path, "Copie")
    settle(demo_window)
    (viewer,) = demo_window.backup_viewers
    assert unlock_scripts == []
    assert viewer.context.opened.store.is_read_only
    viewer.close()
    qtbot.waitUntil(lambda: not demo_window.backup_viewers)


@pytest.mark.usefixtures("unlock_scripts")
def test_a_read_only_user_changes_only_her_password_and_an_administrator_removes_the_protection(
    demo_window: MainWindow, qtbot: QtBot
) -> None:
    # A read-only user cannot protect the file.
    demo_window.context.opened.store.read_only_error = ReadOnlyError(N_("Read only"))
    demo_window.show_protection()
    assert not demo_window.findChildren(NewKeyDialog)

    demo_window.context.opened.store.read_only_error = None
    key = protect(demo_window, qtbot)

    # Once it is protected, she can only change her password, by giving the current one.
    demo_window.context.opened.store.read_only_error = ReadOnlyError(N_("Read only"))
    demo_window.show_protection()
    dialog = find_dialog(demo_window, ProtectionDialog)
    assert not dialog.new_key_button.isEnabled()
    assert not dialog.remove_button.isEnabled()
    dialog.password_button.click()
    submit_step(dialog, qtbot, current=OTHER_PASSWORD, password=OTHER_PASSWORD, again=OTHER_PASSWORD)
    assert dialog.problem.isVisible()
    submit_step(dialog, qtbot, current=PASSWORD)
    key_storage.unlock_with_password(key.identifier, OTHER_PASSWORD)

    # With the right to write, the protection can be removed.
    demo_window.context.opened.store.read_only_error = None
    demo_window.show_protection()
    find_dialog(demo_window, ProtectionDialog).remove_button.click()
    settle(demo_window)
    assert demo_window.context.opened.store.key is None
    assert close_association(demo_window, qtbot).read_bytes().startswith(b"SQLite format 3")


@pytest.mark.usefixtures("unlock_scripts")
def test_a_command_asks_for_the_password_on_a_terminal_only(
    demo_window: MainWindow, run: Run, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch
) -> None:
    protect(demo_window, qtbot)
    file = close_association(demo_window, qtbot)
    for is_terminal, password, code in ((False, PASSWORD, 1), (True, OTHER_PASSWORD, 1), (True, PASSWORD, 0)):
        forget_keys()
        monkeypatch.setattr(sys.stdin, "isatty", lambda is_terminal=is_terminal: is_terminal)
        monkeypatch.setattr(getpass, "getpass", lambda _prompt, password=password: password)
        assert run("--db", file, "members", "list").code == code


@pytest.mark.usefixtures("unlock_scripts")
def test_recovery_sheet_cannot_be_saved_in_the_shared_folder_and_a_notice_mentions_colleagues(
    demo_window: MainWindow, home: Path, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch
) -> None:
    shared = home / "shared"
    starts = []
    notices = []
    (shared / "papers").mkdir(parents=True)
    answers = [str(shared / "papers" / "fiche.pdf"), ""]

    def choose(_parent: object, _title: str, start: str, *_others: object) -> tuple[str, str]:
        starts.append(Path(start))
        return answers.pop(0), ""

    monkeypatch.setattr(SharingDialog, "exec", lambda _dialog: 1)
    monkeypatch.setattr(file_chooser, "choose_path", choose)
    monkeypatch.setattr("secretariat.shell.ui.new_key_dialog.documents_folder", lambda: shared / "papers")
    share_through(demo_window, shared)
    settle(demo_window)
    demo_window.context.notices.posted.connect(lambda notice: notices.append(notice.text))

    demo_window.show_protection()
    dialog = find_dialog(demo_window, NewKeyDialog)
    submit_step(dialog, qtbot, password=PASSWORD, again=PASSWORD)
    text = dialog.key_label.text()

    dialog.save_button.click()
    settle(demo_window)
    assert "ailleurs" in dialog.problem.text()
    dialog.save_button.click()  # cancelled
    assert not list(shared.rglob("*.pdf"))
    assert [start.is_relative_to(shared) for start in starts] == [False, False]

    submit_step(dialog, qtbot)
    assert list(dialog.form.fields) == ["key"]
    submit_step(dialog, qtbot, key=text)
    settle(demo_window)
    assert any("Donnez la fiche de secours à vos collègues" in notice for notice in notices)
    close_association(demo_window, qtbot)


@pytest.mark.usefixtures("unlock_scripts")
def test_protecting_warns_of_the_versions_kept_online(window: MainWindow, home: Path, qtbot: QtBot) -> None:
    (home / "OneDrive").mkdir(parents=True)
    file = create_club(home / "Club.secretariat", window.settings)
    set_backup_mirror(file, home / "OneDrive")
    window.open_target(str(file))
    settle(window)

    notices = []
    window.context.notices.posted.connect(notices.append)
    protect(window, qtbot)
    assert "OneDrive" in notices[-1].text
    assert notices[-1].kind == "warning"
    close_association(window, qtbot)
