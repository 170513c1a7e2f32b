"""Test that « Se connecter à un serveur… » explains failures, moves the file to a server and copies it back."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtWidgets import QPushButton

from secretariat.core import credentials
from secretariat.core.roles import Role
from secretariat.shell.ui.main_window import MainWindow
from secretariat.shell.ui.moved_file_banner import MovedFileBanner
from secretariat.shell.ui.server_dialog import ServerDialog
from tests.helpers.office_server import REMOTE_HOST, OfficeServer, run_office_server
from tests.helpers.ui.windows import settle

pytestmark = pytest.mark.postgresql


@pytest.fixture(scope="module")
def office() -> Iterator[OfficeServer]:
    with run_office_server() as server:
        server.execute("CREATE ROLE simple LOGIN PASSWORD 'secret'")
        yield server


@pytest.fixture(autouse=True)
def _forget_passwords(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(credentials, "_session_passwords", {})


def open_dialog(window: MainWindow) -> ServerDialog:
    window.menus.actions["connect_to_server"].trigger()
    return next(dialog for dialog in window.findChildren(ServerDialog) if dialog.isVisible())


def press(window: MainWindow, dialog: ServerDialog, button: QPushButton) -> str:
    """Press a button, wait for all that follows and return the dialog's message."""
    assert button.isVisible()
    button.click()
    for _step in range(3):  # closing, copying, opening
        settle(window)
    return dialog.strip.text.text()


def connect(window: MainWindow, office: OfficeServer, user: str, password: str = "secret") -> ServerDialog:
    dialog = open_dialog(window)
    for field, text in zip(
        (dialog.host, dialog.database, dialog.user, dialog.password),
        (f"{REMOTE_HOST}:{office.port}", "amis", user, password),
        strict=True,
    ):
        field.setText(text)
    press(window, dialog, dialog.main_button)
    return dialog


@pytest.mark.expects_warnings  # a system failure is logged
def test_wrong_password_is_reported_in_the_dialog_and_not_saved(window: MainWindow, office: OfficeServer) -> None:
    dialog = connect(window, office, "gestion", "wrong")
    assert "mot de passe" in dialog.strip.text.text()
    assert (dialog.database.text(), dialog.password.text()) == ("amis", "wrong")
    assert not credentials._session_passwords

    dialog.password.setText("secret")
    assert "pas d’association" in press(window, dialog, dialog.main_button)
    assert "ouvrez d’abord" in dialog.strip.detail.text()
    dialog.reject()


def test_a_failed_move_reopens_the_file(demo_window: MainWindow, office: OfficeServer) -> None:
    file = demo_window.context.app.store.target
    dialog = connect(demo_window, office, "simple")
    assert "identifiant" in press(demo_window, dialog, dialog.move_button)
    assert demo_window.context.app.store.target == file
    assert not demo_window.context.app.store.is_read_only
    dialog.reject()


def test_a_file_moves_to_the_server_and_back(demo_window: MainWindow, office: OfficeServer, home: Path) -> None:
    window = demo_window
    file = demo_window.context.app.store.target
    dialog = connect(window, office, "gestion")
    assert "maintenant sur le serveur" in press(window, dialog, dialog.move_button)
    assert window.context.app.store.is_server
    assert [action.text() for action in window.menus.recent.actions()] == ["amis sur le serveur 127.1 (gestion)"]
    dialog.cancel_button.click()

    # Add a user, whose password is never kept in a draft.
    settings = window.show_settings("users")
    settle(window)
    section = settings.section("users")
    section.add_button.click()
    card = section.list.cards[-1]
    for key, text in (("name", "Paul"), ("login", "paul"), ("password", "trois chats gris")):
        card.form.fields[key].control.setText(text)
    assert "trois chats gris" not in str(card.form.build_draft())
    card.save()
    settle(window)
    assert ("paul", Role.READ_ONLY) in [(user.login, user.role) for user in window.context.app.users.users]
    settings.accept()

    # The former file is read-only, and leads to the server.
    window.open_target(file)
    settle(window)
    assert "ancien fichier" in str(window.context.app.store.read_only_error)
    window.findChild(MovedFileBanner).server_button.click()
    settle(window)
    assert window.context.app.store.is_server

    # Copy the server back to a file.
    window.context.ask_save = lambda *_arguments: home / "retour.secretariat"
    dialog = open_dialog(window)
    dialog.copy_button.click()
    settle(window)
    assert "retour.secretariat" in dialog.strip.text.text()
    assert "identiques" in dialog.strip.detail.text()
    assert "n’est pas protégé" in dialog.strip.detail.text()
    assert "Protéger par un mot de passe" in dialog.strip.detail.text()
    dialog.reject()

    # The new user can connect, with his role.
    dialog = open_dialog(window)
    dialog.user.setText("paul")
    dialog.password.setText("trois chats gris")
    dialog.main_button.click()
    settle(window)
    assert window.context.app.store.person == "Paul"
    assert window.context.app.store.is_read_only
