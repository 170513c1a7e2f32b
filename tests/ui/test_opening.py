"""Test opening, switching and closing associations, their copies, and dropped files."""

from __future__ import annotations

import shutil
import sys
from datetime import datetime
from pathlib import Path

import pytest
from PySide6.QtCore import QRect, QSignalBlocker
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton
from pytestqt.qtbot import QtBot

import secretariat.shell.ui.window_navigation
import secretariat.ui
from secretariat import bootstrap
from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.errors import InfrastructureError
from secretariat.core.workstation_settings import Settings, load_settings
from secretariat.db.backups.backup_restore import restore_backup
from secretariat.db.errors import WrongPasswordError
from secretariat.features.association.commands import CreateAssociation, SetTemplate
from secretariat.features.association.ui.identity_settings import IdentitySection
from secretariat.features.mail.ui.shared.background_sender import BackgroundMailSender
from secretariat.features.member_import.ui.shared import import_wizard
from secretariat.features.members.commands import SaveCollege
from secretariat.shell.ui.backup_recovery import report_missing_file
from secretariat.shell.ui.main_window import MainWindow
from secretariat.shell.ui.new_association_dialog import NewAssociationDialog, NewAssociationRequest
from secretariat.shell.ui.sharing import SharingDialog
from secretariat.shell.ui.unsafe_database_location_banner import UnsafeLocationBanner
from secretariat.shell.ui.welcome_page import WelcomePage
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from tests.helpers.discovery import (
    UI,
    attribute_name,
    find_modules,
)
from tests.helpers.ui.windows import another_association, settle

SETUP = InitialSetup(CreateAssociation(name="Amis du marais"))


@pytest.fixture
def members_file(home: Path) -> Path:
    file = home / "liste.csv"
    file.write_text("Nom;CP;Ville\nAbeille Data;79000;Niort\n", encoding="utf-8")
    return file


def record_imports(monkeypatch: pytest.MonkeyPatch, files: list[Path | None]) -> None:
    """Replace the import wizard with a function that appends its file to ``files``."""
    monkeypatch.setattr(
        import_wizard, "open_member_import", lambda _window, _context, file, _payers, **_options: files.append(file)
    )


def test_member_list_opened_on_the_welcome_page_creates_an_association_then_is_imported(
    window: MainWindow, home: Path, members_file: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    imported: list[Path | None] = []
    monkeypatch.setattr(window.context, "ask_open", lambda *_args: members_file)
    monkeypatch.setattr(
        "secretariat.shell.ui.new_association_dialog.ask_new_association",
        lambda _window, _context, given: NewAssociationRequest(home / "amis.secretariat", SETUP, member_list=given),
    )
    record_imports(monkeypatch, imported)

    window.choose_file()
    settle(window)

    assert window.context.app is not None
    assert "Amis du marais" in window.windowTitle()
    assert imported == [members_file]


def test_member_list_opened_in_an_association_is_imported_into_it(
    demo_window: MainWindow, members_file: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    imported: list[Path | None] = []
    record_imports(monkeypatch, imported)
    demo_window.opening.open_or_import(members_file)
    settle(demo_window)
    assert imported == [members_file]


def test_cancelling_the_creation_page_opens_no_association(
    window: MainWindow, members_file: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("secretariat.shell.ui.new_association_dialog.ask_new_association", lambda *_args: None)
    window.opening.open_or_import(members_file)
    settle(window)
    assert window.context.app is None


def test_picture_or_folder_dropped_on_the_welcome_page_is_refused(
    window: MainWindow, home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    asked: list[object] = []
    monkeypatch.setattr(
        "secretariat.shell.ui.new_association_dialog.ask_new_association", lambda *given: asked.append(given)
    )
    picture = home / "logo.png"
    picture.write_bytes(b"\x89PNG")

    window.opening.open_or_import(picture)
    window.opening.open_or_import(home)
    settle(window)

    assert asked == []
    assert window.overlay.notice.isVisible()
    assert "ni une association" in window.overlay.notice.text.text()


def test_creation_page_names_the_dropped_member_list(window: MainWindow, members_file: Path) -> None:
    dialog = NewAssociationDialog(window, window.context, members_file)
    assert members_file.name in dialog.subtitle.text()
    dialog.deleteLater()


def test_long_notice_is_not_cut(window: MainWindow) -> None:
    notice = window.overlay.notice
    window.context.notify(
        "Arrivée de Marie-Antoinette de La Rochefoucauld à « Visite de l’usine » enregistrée "
        + "sans inscription préalable, place comprise",
        kind="warning",
    )
    settle(window)
    text = notice.text
    assert text.heightForWidth(text.width()) <= notice.height()


@pytest.fixture
def dropbox_file(window: MainWindow, demonstration: Path, home: Path) -> Path:
    """Open a copy of the demo association in a Dropbox folder."""
    file = home / "Dropbox" / "Été des amis.secretariat"
    file.parent.mkdir()
    shutil.copy(demonstration, file)
    window.open_target(str(file))
    settle(window)
    return file


def find_location_warning(window: MainWindow) -> UnsafeLocationBanner | None:
    banner = window.opening._file_warning
    return banner if banner is not None and banner.strip.isVisible() else None


def test_file_in_a_synchronised_folder_opens_with_a_warning_until_it_is_dismissed(
    window: MainWindow, dropbox_file: Path
) -> None:
    assert window.context.app is not None
    banner = find_location_warning(window)
    assert banner is not None
    assert "Été des amis.secretariat" in banner.strip.text.text()

    banner.stay_button.click()
    assert find_location_warning(window) is None

    window.open_target(str(dropbox_file))
    settle(window)
    assert find_location_warning(window) is None


def test_location_warning_closes_with_its_association_and_returns_if_unanswered(
    window: MainWindow, dropbox_file: Path
) -> None:
    window.close_association()
    settle(window)
    assert find_location_warning(window) is None

    window.open_target(str(dropbox_file))
    settle(window)
    assert find_location_warning(window) is not None, "it was not answered"


def test_a_file_in_a_synchronised_folder_is_shared_through_it_with_its_drafts(
    window: MainWindow, dropbox_file: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(SharingDialog, "exec", lambda _dialog: 1)
    window.context.drafts.save("member:new", {"name": "Brouillon et Fils"})
    typed = _type_tagline(window, " du marais")

    banner = find_location_warning(window)
    assert banner is not None
    banner.share_button.click()
    settle(window)

    local_file = window.context.opened.store.file
    assert dropbox_file.parent not in local_file.parents
    assert window.context.drafts.get("member:new") == {"name": "Brouillon et Fils"}
    assert typed.endswith(" du marais")
    assert _type_tagline(window) == typed
    assert window.settings.recent_files == [str(local_file)]
    assert sorted(path.name for path in dropbox_file.parent.iterdir()) == ["Été des amis (partage)", dropbox_file.name]
    assert not window.opening._file_warning.isVisible()


def _type_tagline(window: MainWindow, typed: str = "") -> str:
    """Type in the tagline setting, close without saving, and return the value that was shown."""
    dialog = window.show_settings("association")
    settle(window)
    section = dialog.section("association")
    assert isinstance(section, IdentitySection)
    control = section.form.fields["tagline"].control
    QTest.keyClicks(control, typed)
    shown = str(section.form.value("tagline"))
    dialog.close()
    settle(window)
    return shown


def test_a_file_created_in_a_synchronised_folder_is_offered_sharing(
    window: MainWindow, home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    folder = home / "OneDrive - Amis"
    folder.mkdir()
    monkeypatch.setattr(
        "secretariat.shell.ui.new_association_dialog.ask_new_association",
        lambda *_args: NewAssociationRequest(folder / "amis.secretariat", SETUP),
    )

    window.create_association()
    settle(window)
    assert find_location_warning(window).share_button.isVisible()


def test_an_association_that_was_being_opened_is_closed_with_the_window(
    window: MainWindow, demonstration: Path, home: Path
) -> None:
    file = home / "amis.secretariat"
    shutil.copy(demonstration, file)
    window.open_target(str(file))
    window.close()
    settle(window)
    assert not window.isVisible()
    assert not file.with_name("amis.secretariat-wal").exists(), "SQLite removes this file when the database is closed"


def test_failed_backup_asks_before_closing(demo_window: MainWindow, monkeypatch: pytest.MonkeyPatch) -> None:
    asked: list[str] = []
    app = demo_window.context.app
    assert app is not None
    app.association.set_template(SetTemplate(name="convocation", body=app.association.template("convocation") + "\n"))

    def fail() -> None:
        raise InfrastructureError("The disk is full.")

    def decline(_parent: object, title: str, text: str, **_options: object) -> bool:
        asked.append(f"{title}: {text}")
        return False

    monkeypatch.setattr(app.backup_manager, "create_backup", fail)
    monkeypatch.setattr(demo_window.context, "ask", decline)
    demo_window.close()
    settle(demo_window)

    assert len(asked) == 1
    assert "The disk is full." in asked[0]
    assert demo_window.isVisible()
    assert demo_window.context.app is not None

    # Let the window close at the end of the test.
    monkeypatch.setattr(demo_window.context, "ask", lambda *_args, **_options: True)


def test_password_refused_by_the_server_is_asked_for_and_saved(
    window: MainWindow, demonstration: Path, home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The address is kept and shown without its password."""
    address = "postgresql://camille@base.exemple/asso"
    file = shutil.copy(demonstration, home / "a.secretariat")
    saved_passwords: list[tuple[str, ...]] = []
    shown: list[tuple[str, str]] = []
    opener = window.opening.open_with

    def open_with(target: str, settings: Settings) -> Application:
        if not saved_passwords:
            raise WrongPasswordError("The server refuses this password.")
        return opener(str(file), settings)

    def answer(_parent: object, asked: str, reason: str) -> str:
        shown.append((asked, reason))
        return "secret"

    monkeypatch.setattr(window.opening, "open_with", open_with)
    monkeypatch.setattr("secretariat.ui.dialogs.password_dialog.ask_password", answer)
    monkeypatch.setattr(
        "secretariat.shell.ui.association_opener.save_password", lambda *given: saved_passwords.append(given)
    )

    window.open_target(address)
    settle(window)

    assert saved_passwords == [(address, "secret")]
    assert [asked for asked, _reason in shown] == ["asso sur le serveur base.exemple (camille)"]
    assert window.context.app is not None


@pytest.fixture
def other_file(demonstration: Path, home: Path) -> Path:
    """Create the file of another association."""
    return another_association(demonstration, home / "autre.secretariat")


def test_copy_of_the_current_file_opens_read_only_until_the_user_switches_to_it(
    demo_window: MainWindow, home: Path, qtbot: QtBot
) -> None:
    app = demo_window.context.app
    original = home / "demo.secretariat"
    assert app is not None
    copy = home / "clé" / "copie.secretariat"
    copy.parent.mkdir()
    app.copy_to(copy)

    demo_window.open_target(str(copy))
    settle(demo_window)
    (viewer,) = demo_window.backup_viewers
    settle(viewer)
    assert viewer.context.app.store.is_read_only  # type: ignore[union-attr]
    assert demo_window.context.app is app
    assert load_settings().last_file == demo_window.settings.last_file == str(original)

    button_text = "Travailler désormais dans cette copie"
    (switch_button,) = (button for button in viewer.findChildren(QPushButton) if button.text() == button_text)
    switch_button.click()
    qtbot.waitUntil(lambda: not demo_window.backup_viewers)
    settle(demo_window)
    assert demo_window.settings.last_file == demo_window.context.app.store.target == str(copy)  # type: ignore[union-attr]


def test_file_put_aside_by_a_restore_opens_in_a_viewer(
    window: MainWindow, demonstration: Path, home: Path, qtbot: QtBot
) -> None:
    """That file holds actions that the restored one lacks, and must still count as a copy."""
    file = another_association(demonstration, home / "amis.secretariat")
    aside = restore_backup(demonstration, file, now=datetime(2027, 6, 1)).replaced

    for path in (file, aside):
        window.open_target(str(path))
        settle(window)
    assert window.settings.last_file == str(file)
    assert len(window.backup_viewers) == 1
    window.backup_viewers[0].close()
    qtbot.waitUntil(lambda: not window.backup_viewers)


def test_copy_given_at_startup_opens_in_a_viewer_beside_the_original(
    demo_window: MainWindow, home: Path, qtbot: QtBot
) -> None:
    copy = home / "copie.secretariat"
    demo_window.context.app.copy_to(copy)  # type: ignore[union-attr]
    demo_window.close_association()
    settle(demo_window)

    demo_window.opening.open_at_startup(str(copy))
    settle(demo_window)

    assert demo_window.context.app.store.target == str(home / "demo.secretariat")  # type: ignore[union-attr]
    assert len(demo_window.backup_viewers) == 1
    demo_window.backup_viewers[0].close()
    qtbot.waitUntil(lambda: not demo_window.backup_viewers)


def test_notice_closes_when_its_association_is_left(demo_window: MainWindow, other_file: Path) -> None:
    """Otherwise its button would act on the next association, or on a closed one."""
    notice = demo_window.overlay.notice
    for leave in (lambda: demo_window.open_target(str(other_file)), demo_window.close_association):
        demo_window.context.app.members.save_college(SaveCollege(name="Nouveau collège"))  # type: ignore[union-attr]
        settle(demo_window)
        assert notice.isVisible()
        leave()
        settle(demo_window)
        assert not notice.isVisible()


@pytest.mark.expects_warnings  # a system failure is logged
def test_action_that_fails_after_its_association_was_left_offers_no_retry(
    demo_window: MainWindow, other_file: Path
) -> None:
    def fail(_progress: object) -> None:
        raise InfrastructureError("Le disque est plein.")

    demo_window.open_target(str(other_file))
    act(demo_window.context, fail)
    settle(demo_window)
    assert demo_window.overlay.notice.text.text() == "Le disque est plein."
    assert not demo_window.overlay.notice.action.isVisible()


@pytest.mark.skipif(sys.platform == "win32", reason="Windows lets nobody move a file that is open")
@pytest.mark.expects_warnings  # a system failure is logged
def test_replaced_file_is_reported_once_and_can_be_reopened(
    demo_window: MainWindow, other_file: Path, home: Path
) -> None:
    notice = demo_window.overlay.notice
    with QSignalBlocker(demo_window._poll_timer):  # it must not poll between the renames
        settle(demo_window)
        for path in home.glob("demo.secretariat*"):
            path.rename(home / path.name.replace("demo", "ailleurs"))
        other_file.rename(home / "demo.secretariat")

    demo_window._poll_changes()
    settle(demo_window)
    assert "a été remplacé" in notice.text.text()
    assert not demo_window._poll_timer.isActive()
    assert notice.action.text() == "Rouvrir le fichier"

    before = demo_window.context.app
    notice.action.click()
    settle(demo_window)
    assert demo_window.context.app is not before
    assert not notice.isVisible()
    assert demo_window._poll_timer.isActive()


def test_only_window_navigation_releases_the_association() -> None:
    """Other code could forget to stop the e-mails being sent, or to keep what is being typed."""
    closing = rf"\.{attribute_name(lambda: UiContext.app)} = None"
    assert find_modules(closing, UI) == {secretariat.shell.ui.window_navigation}


def test_mail_sender_is_stopped_before_the_association_is_left(
    demo_window: MainWindow, monkeypatch: pytest.MonkeyPatch
) -> None:
    ended: list[bool] = []
    monkeypatch.setattr(
        demo_window.context.shared(BackgroundMailSender),
        "stop",
        lambda: ended.append(demo_window.context.app is not None),
    )

    app = demo_window.context.opened
    demo_window.leave_association()
    app.close_without_backup()
    assert ended == [True]


def test_file_opened_from_a_viewer_closes_it_and_opens_in_the_main_window(
    demo_window: MainWindow, home: Path, qtbot: QtBot
) -> None:
    original = home / "demo.secretariat"
    before = demo_window.context.app
    demo_window.opening.open_read_only_copy(original, "Copie")
    settle(demo_window)
    (viewer,) = demo_window.backup_viewers
    settle(viewer)

    viewer.open_target(str(original))
    qtbot.waitUntil(lambda: not demo_window.backup_viewers and demo_window.context.app is not before)
    settle(demo_window)


def test_missing_file_is_recreated_from_its_last_backup_which_stays_unchanged(
    demo_window: MainWindow, home: Path, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(
        "secretariat.shell.ui.unsafe_database_location_banner.get_default_database_folder", lambda: home
    )
    file = home / "demo.secretariat"
    backup = demo_window.context.opened.backup_manager.create_backup()
    notices = []
    before = backup.path.read_bytes()

    demo_window.close_association()
    settle(demo_window)
    file.unlink()
    demo_window.context.notices.posted.connect(notices.append)

    # The notice offers the last backup, which opens in a viewer.
    report_missing_file(demo_window, file)
    settle(demo_window)
    notices[-1].on_action()
    settle(demo_window)
    (viewer,) = demo_window.backup_viewers
    settle(viewer)

    # Choosing to work in it recreates the file.
    next(button for button in viewer.findChildren(QPushButton) if "Travailler" in button.text()).click()
    qtbot.waitUntil(lambda: not demo_window.backup_viewers and demo_window.context.app is not None)
    settle(demo_window)
    assert demo_window.context.opened.store.file == file
    assert str(file) in notices[-1].text

    # The backup is unchanged, even after it was opened directly.
    by_command = bootstrap.open_association(backup.path, demo_window.settings)
    by_command.close()
    assert by_command.store.is_read_only
    assert backup.path.read_bytes() == before


@pytest.mark.skipif(sys.platform == "win32", reason="Windows lets nobody delete a file that is open")
def test_cancelled_closing_of_a_deleted_file_offers_its_last_backup(demo_window: MainWindow) -> None:
    app = demo_window.context.opened
    messages = list[str]()
    app.backup_now()
    demo_window.context.notices.posted.connect(lambda notice: messages.append(notice.action))
    demo_window.context.ask = lambda *_question, **_options: False

    Path(app.store.target).unlink()
    demo_window.close()
    settle(demo_window)

    assert isinstance(demo_window.current_page(), WelcomePage)
    assert messages[-1] == "Voir la dernière sauvegarde"


def test_viewer_of_a_copy_fits_on_a_small_screen(
    demo_window: MainWindow, home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    area = QRect(0, 0, 911, 472)
    monkeypatch.setattr("secretariat.shell.ui.window_geometry.work_areas", lambda: [area])
    demo_window.opening.open_read_only_copy(home / "demo.secretariat", "Copie")
    settle(demo_window)
    (viewer,) = demo_window.backup_viewers
    settle(viewer)
    heights = viewer.minimumHeight(), viewer.normalGeometry().height()
    viewer.close()
    assert max(heights) < area.height()
