"""Test sharing an association through a folder: who may write, and how the other's work arrives."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtCore import QMetaObject
from PySide6.QtWidgets import QApplication, QLabel

from secretariat.core.draft_storage import drafts_file, read_drafts
from secretariat.db.backups.backup import list_backups
from secretariat.db.sharing.sharing_links import list_links, start_sharing
from secretariat.features.tasks.ui.shared.note_composer import NoteComposer
from secretariat.shell.ui.departure_banner import DepartureBanner
from secretariat.shell.ui.main_window import MainWindow
from secretariat.shell.ui.missing_actions_dialog import MissingActionsDialog
from secretariat.shell.ui.read_only_banner import ReadOnlyBanner
from secretariat.shell.ui.sharing import SharingDialog
from secretariat.ui.dialogs import file_chooser
from tests.helpers.shared_association import Volunteer, create_club, list_amounts, pay
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.windows import settle


@pytest.fixture(autouse=True)
def dialogs(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Check and accept each sharing dialog, typing a name if it asks for one, and collect their texts."""
    texts: list[str] = []

    def accept(dialog: SharingDialog) -> int:
        dialog.show()
        QApplication.processEvents()
        assert_no_cut_text(dialog)
        assert_accessible(dialog)
        if dialog.name.isVisible():
            dialog.name.setText("Inès")
        texts.append(" ".join(label.text() for label in dialog.findChildren(QLabel)))
        dialog.hide()
        return 1

    monkeypatch.setattr(SharingDialog, "exec", accept)
    return texts


@pytest.fixture
def paul(window: MainWindow, home: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Volunteer]:
    """Yield a volunteer on another computer, who has shared his club."""
    (home / "Dossier").mkdir()
    with Volunteer("Paul", home, monkeypatch) as volunteer:
        volunteer.file = create_club(home / "Club.secretariat", volunteer.settings)
        start_sharing(volunteer.file, home / "Dossier")
        yield volunteer
    monkeypatch.setenv("SECRETARIAT_HOME", str(home / "seat"))


@pytest.fixture
def this_computer(home: Path, monkeypatch: pytest.MonkeyPatch) -> Volunteer:
    """Return the window's computer, to switch back to it."""
    return Volunteer("seat", home, monkeypatch)


def _join(window: MainWindow, this_computer: Volunteer, home: Path) -> None:
    this_computer.activate()
    window.context.choose = lambda _parent, question: question.proposed != "Rejoindre le partage"
    window.open_target(str(home / "Dossier" / "Club.secretariat"))
    settle(window)


def _get_banner(window: MainWindow) -> ReadOnlyBanner:
    return window.findChildren(ReadOnlyBanner)[0]


def _refresh(window: MainWindow, this_computer: Volunteer) -> ReadOnlyBanner:
    this_computer.activate()
    _get_banner(window).refresh()
    settle(window)
    return _get_banner(window)


@pytest.mark.quick
def test_the_file_menu_shares_through_a_folder_and_says_what_the_others_open(
    window: MainWindow, home: Path, dialogs: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    window.open_target(str(create_club(home / "Club.secretariat", window.settings)))
    settle(window)

    (home / "Dossier").mkdir()
    monkeypatch.setattr(file_chooser, "ask_folder", lambda *_args: home / "Dossier")
    window.menus.actions["show_sharing"].trigger()
    settle(window)

    assert "Club.secretariat" in dialogs[-1]
    assert str(home / "Dossier") in dialogs[-1]
    assert (home / "Dossier" / "Club.secretariat").exists()
    assert not _get_banner(window).isVisible()
    pay(window.context.opened, 1)  # raises unless the window may still write


def test_second_volunteer_is_read_only_until_the_first_has_finished(
    window: MainWindow, paul: Volunteer, this_computer: Volunteer, home: Path
) -> None:
    window.settings.actor = ""
    pay(paul.open(), 1)

    _join(window, this_computer, home)
    banner = _get_banner(window)
    assert banner.text.text().startswith("Paul travaille dans ce fichier depuis")
    assert banner.take_over_button.isVisible()
    assert not banner.work_button.isVisible()

    composer = NoteComposer(window.context)
    composer.set_party(1)
    assert composer.text.placeholderText() == "Pour l’instant, vous pouvez seulement consulter."
    composer.deleteLater()

    # What Paul publishes can be read while he is still working.
    paul.app.shared_folder.publish()
    _refresh(window, this_computer).update_button.click()
    settle(window)
    assert list_amounts(window.context.opened) == [1]

    # Once he has closed the file, the window may write, and it is his turn to wait.
    pay(paul.app, 2)
    paul.close()
    banner = _refresh(window, this_computer)
    assert not banner.take_over_button.isVisible()
    assert banner.work_button.isVisible()

    banner.work_button.click()
    settle(window)
    pay(window.context.opened, 3)
    assert list_amounts(window.context.opened) == [1, 2, 3]
    assert "Inès travaille" in str(paul.open().store.read_only_error)


def test_taking_over_needs_a_confirmation(
    window: MainWindow, paul: Volunteer, this_computer: Volunteer, home: Path
) -> None:
    paul.open()
    _join(window, this_computer, home)
    for answer in (False, True):
        window.context.ask = lambda *_args, answer=answer, **_options: answer
        _get_banner(window).take_over_button.click()
        settle(window)
        assert window.context.opened.store.is_read_only is not answer


def test_writer_whose_file_was_taken_over_gets_the_other_version_and_her_missing_actions(
    window: MainWindow, paul: Volunteer, this_computer: Volunteer, home: Path
) -> None:
    _join(window, this_computer, home)
    pay(window.context.opened, 111)
    pay(paul.open(takes_over=True), 222)
    paul.close()

    _refresh(window, this_computer)
    assert list_amounts(window.context.opened) == [222]
    dialog = window.findChild(MissingActionsDialog)
    assert "111,00" in dialog.reader.toPlainText()
    dialog.reject()


def test_opening_the_shared_copy_again_keeps_the_right_to_write(
    window: MainWindow, paul: Volunteer, this_computer: Volunteer, home: Path
) -> None:
    _join(window, this_computer, home)
    _join(window, this_computer, home)
    pay(window.context.opened, 1)
    assert "Camille Morel travaille" in str(paul.open().store.read_only_error)


def test_closing_without_the_folder_says_that_the_work_is_not_shared(
    window: MainWindow, paul: Volunteer, this_computer: Volunteer, home: Path
) -> None:
    _join(window, this_computer, home)
    (home / "Dossier").rename(home / "débranché")
    pay(window.context.opened, 1)
    assert "introuvable" in _refresh(window, this_computer).text.text()

    titles: list[str] = []
    window.context.ask = lambda _parent, title, *_args, **_options: titles.append(title) or True
    window.close_association()
    settle(window)
    assert titles == ["Vos modifications ne sont pas encore dans le dossier partagé"]


def test_a_name_is_required_unless_this_computer_has_one(demo_window: MainWindow) -> None:
    for person, typed, is_accepted in (("", " ", False), ("", "Inès", True), ("Paul", "", True)):
        demo_window.context.opened.store.person = person
        dialog = SharingDialog(demo_window, "Partager", "Un dossier commun.", verb="Continuer")
        dialog.show()
        dialog.name.setText(typed)
        dialog.main_button.click()
        assert dialog.isHidden() == is_accepted
        assert ("Indiquez votre nom" in dialog.name.accessibleDescription()) != is_accepted
        assert_no_cut_text(dialog)
        dialog.reject()


def test_a_name_given_on_joining_is_not_asked_for_again(
    window: MainWindow, paul: Volunteer, this_computer: Volunteer, home: Path
) -> None:
    window.settings.actor = ""
    _join(window, this_computer, home)
    assert window.settings.actor == "Inès"
    assert not window.overlay.notice.isVisible()


@pytest.mark.parametrize("typed", ["Inès", ""])
def test_escape_on_joining_keeps_the_typed_name_or_still_asks_for_one(
    window: MainWindow,
    paul: Volunteer,
    this_computer: Volunteer,
    home: Path,
    monkeypatch: pytest.MonkeyPatch,
    typed: str,
) -> None:
    def escape(dialog: SharingDialog) -> int:
        dialog.name.setText(typed)
        dialog.reject()
        return dialog.result()

    monkeypatch.setattr(SharingDialog, "exec", escape)
    window.settings.actor = ""
    _join(window, this_computer, home)

    assert window.context.opened.store.person == typed
    notice = window.overlay.notice
    assert (notice.isVisible() and "nom" in notice.text.text()) == (not typed)


def _close_viewers(window: MainWindow) -> None:
    for viewer in list(window.backup_viewers):
        settle(viewer)
        runner = viewer.context.runner
        viewer.close()
        runner.wait_idle()
    settle(window)


@pytest.mark.parametrize("answer", [True, None], ids=["only look", "close"])
def test_a_folder_that_she_does_not_join_is_not_remembered(
    window: MainWindow, paul: Volunteer, this_computer: Volunteer, home: Path, answer: bool | None
) -> None:
    this_computer.activate()
    window.context.choose = lambda _parent, _question: answer
    window.open_target(str(home / "Dossier" / "Club.secretariat"))
    settle(window)

    assert [viewer.context.opened.store.is_read_only for viewer in window.backup_viewers] == ([True] if answer else [])
    assert window.context.app is None
    assert window.settings.recent_files == []
    assert list_links() == []
    _close_viewers(window)


@pytest.mark.parametrize("moves", [False, True])
def test_opening_a_copy_of_the_folder_moves_the_open_association_only_if_she_chooses_to(
    window: MainWindow, paul: Volunteer, this_computer: Volunteer, home: Path, moves: bool
) -> None:
    _join(window, this_computer, home)
    copy = shutil.copytree(home / "Dossier", home / "Clé") / "Club.secretariat"
    pay(window.context.opened, 1)

    window.context.choose = lambda _parent, _question: moves
    window.open_target(str(copy))
    settle(window)

    folder = copy.parent if moves else home / "Dossier"
    assert [Path(link.shared_file).parent for link in list_links()] == [folder]
    assert window.context.opened.shared_folder.shared_file.parent == folder
    assert len(window.backup_viewers) == (not moves)
    _close_viewers(window)
    pay(window.context.opened, 2)
    assert list_amounts(window.context.opened) == [1, 2]


def test_a_colleague_who_stops_sharing_is_announced_until_the_banner_is_dismissed(
    window: MainWindow, paul: Volunteer, this_computer: Volunteer, home: Path
) -> None:
    _join(window, this_computer, home)
    assert not window.findChild(DepartureBanner).isVisible()
    paul.open().shared_folder.stop_sharing()
    paul.close()

    _refresh(window, this_computer)
    banner = window.findChild(DepartureBanner)
    assert banner.isVisible()
    assert banner.text.text() == "Paul travaille désormais sans ce dossier partagé."

    banner.dismiss_button.click()
    settle(window)
    assert not banner.isVisible()
    window.opening.reopen()
    settle(window)
    assert not any(banner.isVisible() for banner in window.findChildren(DepartureBanner))


def _shut_down() -> None:
    """Do what Qt does when Windows ends the session. The process may be ended at once, so no event is handled."""
    QMetaObject.invokeMethod(QApplication.instance(), "aboutToQuit")


@pytest.mark.gate
def test_shutting_down_publishes_backs_up_keeps_the_draft_and_lets_the_others_work(
    window: MainWindow, paul: Volunteer, this_computer: Volunteer, home: Path
) -> None:
    _join(window, this_computer, home)
    app = window.context.opened
    pay(app, 7)
    composer = NoteComposer(window.context)
    composer.setParent(window.current_page())
    composer.set_party(1)
    composer.text.setPlainText("Rappeler demain")

    _shut_down()

    assert "Rappeler demain" in str(read_drafts(drafts_file(app.store.target)))
    assert len(list_backups(Path(app.store.target))) == 1
    pay(paul.open(), 8)
    assert list_amounts(paul.app) == [7, 8]


def test_shutting_down_without_the_folder_asks_nothing(
    window: MainWindow, paul: Volunteer, this_computer: Volunteer, home: Path
) -> None:
    _join(window, this_computer, home)
    file = Path(window.context.opened.store.target)
    pay(window.context.opened, 7)
    (home / "Dossier").rename(home / "débranché")
    window.context.ask = lambda _parent, title, *_args, **_options: pytest.fail(title)

    _shut_down()

    assert len(list_backups(file)) == 1


@pytest.mark.parametrize("step", ["opening", "closing"])
def test_shutting_down_in_the_middle_of_a_job_lets_the_others_work(
    window: MainWindow, paul: Volunteer, this_computer: Volunteer, home: Path, step: str
) -> None:
    _join(window, this_computer, home)
    target = window.context.opened.store.target
    window.close_association()
    if step == "opening":
        settle(window)
        window.open_target(target)

    _shut_down()

    pay(paul.open(), 8)
    assert list_amounts(paul.app) == [8]
