"""Test that the automatic backups go to OneDrive once the user agrees, and that a new computer finds them there."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QAbstractButton, QApplication, QDialog, QLabel, QWidget
from pytestqt.qtbot import QtBot

from secretariat import bootstrap
from secretariat.core.clock import read_system_time
from secretariat.core.encryption import EncryptionKey, forget_keys, register_key
from secretariat.core.i18n import set_language
from secretariat.core.questions import ActionQuestion
from secretariat.core.routes import BackupsRoute
from secretariat.core.workstation_settings import Settings
from secretariat.db.file_encryption import change_file_key
from secretariat.db.sharing.sharing_links import start_sharing
from secretariat.features.members.commands import NewMemberData, SaveCategory
from secretariat.shell.ui.main_window import MainWindow
from secretariat.shell.ui.missing_actions_dialog import MissingActionsDialog
from secretariat.shell.ui.settings.backups import BackupsSection
from tests.helpers.encrypted_files import needs_sqlcipher
from tests.helpers.shared_association import create_club, list_amounts, pay
from tests.helpers.ui.windows import make_test_window, settle

ONLY_HERE = "sur cet ordinateur seulement"
RECOVER = "Récupérer l’association"
ACCEPT = "Sauvegarder dans OneDrive"


class Laptop:
    """Run the program in a home folder, with a OneDrive folder that outlives it."""

    def __init__(self, root: Path, monkeypatch: pytest.MonkeyPatch, qtbot: QtBot) -> None:
        self.onedrive = root / "OneDrive"
        self.window: MainWindow | None = None
        self._monkeypatch = monkeypatch
        self._qtbot = qtbot
        (self.onedrive / "Documents").mkdir(parents=True)
        monkeypatch.setenv("OneDriveConsumer", str(self.onedrive))
        self.use_home(root / "first")

    def use_home(self, home: Path) -> None:
        self.home = home
        (home / "Documents").mkdir(parents=True, exist_ok=True)
        for name in ("HOME", "USERPROFILE"):
            self._monkeypatch.setenv(name, str(home))
        self._monkeypatch.setenv("SECRETARIAT_HOME", str(home / "data"))
        self.use_documents(home / "Documents")

    def use_documents(self, folder: Path) -> None:
        self._monkeypatch.setattr("platformdirs.PlatformDirs.user_documents_dir", str(folder))

    def start(self, file: Path | None = None) -> MainWindow:
        self.quit()
        self.window = make_test_window(Settings(actor="Marie", theme="light", seat=self.home.name))
        if file is not None:
            self.window.open_target(str(file))
        settle(self.window)
        return self.window

    def quit(self) -> None:
        if (window := self.window) is not None:
            window.close()
            self._qtbot.waitUntil(lambda: not window.isVisible(), timeout=30_000)
            window.deleteLater()
            self.window = None

    def replace(self) -> MainWindow:
        """Delete the home folder, and start in a new one."""
        self.quit()
        shutil.rmtree(self.home)
        self.use_home(self.home.with_name(f"{self.home.name}-next"))
        return self.start()

    def list_online_backups(self) -> list[Path]:
        return sorted(self.onedrive.rglob("*.secretariat"))


@pytest.fixture
def laptop(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, qtbot: QtBot) -> Iterator[Laptop]:
    set_language("fr")
    computer = Laptop(tmp_path, monkeypatch, qtbot)
    yield computer
    computer.quit()


def _read_visible_text(widget: QWidget) -> str:
    children = (*widget.findChildren(QLabel), *widget.findChildren(QAbstractButton))
    return "\n".join(child.text() for child in children if child.isVisible())


def _click(window: MainWindow, text: str) -> None:
    (button,) = (child for child in window.findChildren(QAbstractButton) if child.isVisible() and child.text() == text)
    button.click()
    settle(window)


def _create_association(window: MainWindow, *, declines_backup: bool | None = False) -> ActionQuestion:
    """Create a club from the welcome page, and return the question about OneDrive, which None leaves unanswered."""
    questions = []

    def choose(_parent: QWidget, question: ActionQuestion) -> bool | None:
        questions.append(question)
        return declines_backup

    def answer() -> None:
        dialog = QApplication.activeModalWidget()
        dialog.name.edit.setText("Chorale")
        dialog.start_button.click()

    window.context.choose = choose
    QTimer.singleShot(0, answer)
    _click(window, "Créer mon association")
    (question,) = questions
    return question


def test_nothing_goes_online_while_the_question_is_unanswered(laptop: Laptop) -> None:
    window = laptop.start()
    question = _create_association(window, declines_backup=None)

    assert not question.has_default
    assert "ne sont pas chiffrées" in question.text
    assert question.text in _read_visible_text(window)  # the banner asks again
    laptop.quit()
    assert laptop.list_online_backups() == []


@pytest.mark.parametrize("declines", [True, None, False])
def test_a_folder_of_onedrive_chosen_in_the_settings_needs_her_consent(
    laptop: Laptop, monkeypatch: pytest.MonkeyPatch, declines: bool | None
) -> None:
    monkeypatch.setattr("secretariat.shell.ui.settings.backups.ask_folder", lambda *_given: laptop.onedrive)
    window = laptop.start(create_club(laptop.home / "club.secretariat", Settings()))
    window.context.choose = lambda _parent, _question: declines
    dialog = window.show_settings("backups")
    settle(window)

    dialog.findChild(BackupsSection).choose_mirror()
    settle(window)
    dialog.close()

    assert bool(laptop.list_online_backups()) == (declines is False)


def test_recovering_from_a_stick_s_folder_that_was_copied_into_onedrive_asks_before_backing_up_there(
    laptop: Laptop, tmp_path: Path
) -> None:
    window = laptop.start(create_club(laptop.home / "club.secretariat", Settings()))
    window.context.opened.backup_manager.set_mirror(tmp_path / "stick")
    shutil.copytree(tmp_path / "stick", laptop.onedrive / "stick")

    window = laptop.replace()
    _click(window, RECOVER)

    assert window.context.opened.backup_manager.status().mirror is None
    assert ACCEPT in _read_visible_text(window)


@needs_sqlcipher
def test_the_old_computer_says_that_another_has_a_protected_version_and_lists_its_work_once_unlocked(
    laptop: Laptop, monkeypatch: pytest.MonkeyPatch
) -> None:
    first_home = laptop.home
    file = create_club(first_home / "club.secretariat", Settings())
    _click(laptop.start(file), ACCEPT)
    laptop.quit()
    laptop.use_home(first_home.with_name("second"))
    window = laptop.start()
    _click(window, RECOVER)
    recovered = window.context.opened.store.file
    laptop.quit()
    key = EncryptionKey.generate()
    change_file_key(recovered, key, now=read_system_time(), actor="Marie", workstation="second")
    pay(laptop.start(recovered).context.opened, 85)
    laptop.quit()
    forget_keys()

    laptop.use_home(first_home)
    window = laptop.start(file)
    assert "version plus récente, protégée" in _read_visible_text(window)

    monkeypatch.setattr("secretariat.shell.ui.unlock.ask_key", lambda *_given: register_key(key) or True)
    _click(window, "Déverrouiller…")
    dialog = window.findChild(MissingActionsDialog)
    shown = dialog.reader.toPlainText()
    dialog.reject()
    assert "85" in shown


@pytest.mark.parametrize("are_documents_synchronised", [pytest.param(True, marks=pytest.mark.quick), False])
def test_after_a_yes_to_onedrive_a_new_computer_gets_the_association_back(
    laptop: Laptop, are_documents_synchronised: bool
) -> None:
    if are_documents_synchronised:
        laptop.use_documents(laptop.onedrive / "Documents")
    window = laptop.start()
    _create_association(window)
    app = window.context.opened
    category_id = app.members.save_category(SaveCategory(name="Alto"))
    app.members.add_member(NewMemberData(name="Aubry", category_id=category_id, joined_on=app.today))
    pay(app, 130)

    assert laptop.list_online_backups()
    assert ONLY_HERE not in _read_visible_text(window)

    window = laptop.replace()
    assert "Chorale" in _read_visible_text(window)
    assert "Ne travaillez plus sur l’ancien ordinateur" in _read_visible_text(window)
    _click(window, RECOVER)
    app = window.context.opened
    assert app.association.detail().name == "Chorale"
    assert list_amounts(app) == [130]
    assert app.store.file.is_relative_to(laptop.home)
    assert ONLY_HERE not in _read_visible_text(window)
    assert RECOVER not in _read_visible_text(laptop.start())

    # The new computer goes on backing up there.
    pay(laptop.start(app.store.file).context.opened, 85)
    window = laptop.replace()
    _click(window, RECOVER)
    assert list_amounts(window.context.opened) == [85, 130]


def test_the_old_computer_lists_what_was_done_on_the_one_that_recovered_the_association(laptop: Laptop) -> None:
    first_home = laptop.home
    file = create_club(first_home / "club.secretariat", Settings())
    _click(laptop.start(file), ACCEPT)
    laptop.quit()
    laptop.use_home(first_home.with_name("second"))
    window = laptop.start()
    _click(window, RECOVER)
    pay(window.context.opened, 85)
    laptop.quit()

    laptop.use_home(first_home)
    dialog = laptop.start(file).findChild(MissingActionsDialog)

    shown = _read_visible_text(dialog) + dialog.reader.toPlainText()
    dialog.reject()
    assert "1 action faite sur un autre ordinateur" in shown
    assert "Partager par un dossier" in shown
    assert "85" in shown


def test_a_downloaded_copy_of_a_shared_file_is_only_looked_at(laptop: Laptop, tmp_path: Path) -> None:
    file = create_club(laptop.home / "club.secretariat", Settings())
    start_sharing(file, tmp_path)
    bootstrap.open_association(file, Settings()).close()
    window = laptop.replace()
    window.context.choose = lambda _parent, _question: False

    window.open_target(str(shutil.copy(tmp_path / file.name, laptop.home)))
    settle(window)

    assert "Ce fichier n’en est qu’une copie" in _read_visible_text(window)
    assert window.context.opened.store.is_read_only


def test_the_home_page_says_what_would_be_lost_once_there_are_members(laptop: Laptop) -> None:
    window = laptop.start()
    _create_association(window, declines_backup=True)
    assert "copy" not in {item.key for item in window.page("home").today.visible_items()}

    window = laptop.start(create_club(laptop.home / "club.secretariat", Settings()))
    home = window.page("home")
    assert home.first_steps.steps
    assert "Si cet ordinateur est perdu, vous perdez tout" in {item.title for item in home.today.visible_items()}

    _click(window, ACCEPT)
    assert "copy" not in {item.key for item in home.today.visible_items()}


def test_the_settings_name_the_online_folder(laptop: Laptop) -> None:
    window = laptop.start(create_club(laptop.home / "club.secretariat", Settings()))
    _click(window, ACCEPT)
    window.go_to(BackupsRoute())
    settle(window)

    shown = _read_visible_text(window)
    for dialog in window.findChildren(QDialog):
        dialog.close()
    assert "Les sauvegardes sont aussi copiées dans OneDrive" in shown


def test_a_recovered_association_is_not_said_to_have_no_backup(laptop: Laptop) -> None:
    _click(laptop.start(create_club(laptop.home / "club.secretariat", Settings())), ACCEPT)
    window = laptop.replace()
    _click(window, RECOVER)

    assert "pas encore de sauvegarde" not in _read_visible_text(window)
    status = window.context.opened.backup_manager.status()
    assert status.created_at == status.mirrored_at


def test_declined_online_backup_copies_nothing_and_the_dashboard_says_so(laptop: Laptop) -> None:
    window = laptop.start()
    _create_association(window, declines_backup=True)

    shown = _read_visible_text(laptop.start(window.context.opened.store.file))
    assert ONLY_HERE in shown
    assert ACCEPT not in shown
    assert laptop.list_online_backups() == []


def test_a_folder_that_cannot_be_written_does_not_prevent_the_creation(laptop: Laptop) -> None:
    (laptop.onedrive / "Sauvegardes Secrétariat").touch()
    window = laptop.start()
    _create_association(window)
    assert ACCEPT in _read_visible_text(window)


@pytest.mark.parametrize("answer", [ACCEPT, "Non merci"])
def test_online_backup_is_offered_once_for_an_existing_file(laptop: Laptop, answer: str) -> None:
    file = create_club(laptop.home / "club.secretariat", Settings())
    window = laptop.start(file)
    assert ONLY_HERE in _read_visible_text(window)

    _click(window, answer)
    assert bool(laptop.list_online_backups()) == (answer == ACCEPT)
    assert (ONLY_HERE in _read_visible_text(window)) == (answer != ACCEPT)
    assert ACCEPT not in _read_visible_text(laptop.start(file))


def test_deleted_online_folder_no_longer_counts_as_a_backup(laptop: Laptop) -> None:
    file = create_club(laptop.home / "club.secretariat", Settings())
    _click(laptop.start(file), ACCEPT)
    shutil.rmtree(laptop.onedrive / "Sauvegardes Secrétariat")
    assert ONLY_HERE in _read_visible_text(laptop.start(file))


def test_the_previous_backup_is_offered_when_the_last_is_damaged(laptop: Laptop) -> None:
    _click(laptop.start(create_club(laptop.home / "club.secretariat", Settings())), ACCEPT)
    laptop.quit()
    last = laptop.list_online_backups()[-1]
    shutil.copy(last, last.with_stem("2020-01-01_10-00-00"))
    last.write_bytes(last.read_bytes()[:50_000])

    window = laptop.replace()

    # The first attempt fails on the damaged backup, and offers the one of 2020.
    _click(window, RECOVER)
    shown = _read_visible_text(window)
    assert "2020" in shown
    assert "Celle-ci est plus ancienne" in shown
    assert f"{last.name}\u00a0» est endommagée" in shown
    assert "déplacé ou supprimé" not in shown
    _click(window, RECOVER)
    assert window.context.opened.association.detail().name == "Club"


def test_a_shared_association_is_recovered_only_if_its_folder_is_lost(laptop: Laptop, tmp_path: Path) -> None:
    file = create_club(laptop.home / "club.secretariat", Settings())
    _click(laptop.start(file), ACCEPT)
    laptop.quit()
    start_sharing(file, tmp_path)
    bootstrap.open_association(file, Settings()).close()

    window = laptop.replace()
    assert "club.secretariat" in _read_visible_text(window)
    assert RECOVER not in _read_visible_text(window)

    window.context.ask = lambda *_question, **_options: False
    _click(window, "Le dossier partagé est perdu…")
    assert window.context.app is None

    window.context.ask = lambda *_question, **_options: True
    _click(window, "Le dossier partagé est perdu…")
    assert window.context.opened.association.detail().name == "Club"
    pay(window.context.opened, 85)  # raises unless the recovered file can be written


def test_a_former_mirror_is_listed_among_the_remaining_copies_until_it_is_deleted(laptop: Laptop) -> None:
    window = laptop.start(create_club(laptop.home / "club.secretariat", Settings()))
    _click(window, ACCEPT)
    manager = window.context.opened.backup_manager
    manager.set_mirror(None)

    copies = manager.find_remaining_copies()
    assert copies.is_online
    assert copies.former_folders == (laptop.onedrive / "Sauvegardes Secrétariat",)

    shutil.rmtree(copies.former_folders[0])
    assert manager.find_remaining_copies().former_folders == ()


@needs_sqlcipher
def test_a_protected_association_is_recovered_with_its_key(laptop: Laptop, monkeypatch: pytest.MonkeyPatch) -> None:
    file = create_club(laptop.home / "club.secretariat", Settings())
    key = EncryptionKey.generate()
    change_file_key(file, key, now=read_system_time(), actor="Marie", workstation="Marie")
    _click(laptop.start(file), ACCEPT)
    laptop.quit()
    forget_keys()

    def give_key(*_arguments: object) -> bool:
        register_key(key)
        return True

    monkeypatch.setattr("secretariat.shell.ui.unlock.ask_key", give_key)
    window = laptop.replace()
    _click(window, RECOVER)
    assert window.context.opened.store.key == key
