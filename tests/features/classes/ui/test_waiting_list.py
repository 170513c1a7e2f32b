"""Test the waiting list on the page of classes, and the way to it from the home page."""

from datetime import date

import pytest
from PySide6.QtWidgets import QLabel

from secretariat.application import Application
from secretariat.features.classes.routes import ClassesRoute, EnrolWaitingPupilRoute
from secretariat.features.classes.ui.page import ClassesPage
from secretariat.features.classes.ui.waiting_dialog import WaitingListDialog
from secretariat.features.dues.ui.shared.enrolment_dialog import EnrolmentDialog
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.dashboard import load_todos
from tests.helpers.full_class import FullClub
from tests.helpers.ui.controls import click_button
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.windows import settle


@pytest.fixture
def club(window: MainWindow, app: Application, target: str) -> FullClub:
    """Open the club, in which Léa and then Eve wait for Jazz."""
    club = FullClub(app)
    club.add("Léa Roy", mobile="0612345678")
    club.add("Eve Sol")
    app.close_without_backup()

    window.open_target(target)
    settle(window)
    club.app = window.context.opened
    club.go_to(date(2027, 1, 15))
    return club


def open_list(window: MainWindow, club: FullClub) -> WaitingListDialog:
    window.go_to(ClassesRoute(club.jazz))
    settle(window)
    page = window.current_page()
    assert isinstance(page, ClassesPage)
    (show,) = (call for text, call, _is_on in page.list_actions(page.rows[1]) if text == "Voir la liste d’attente")
    show()
    settle(window)
    return window.findChild(WaitingListDialog)


def test_somebody_is_taken_off_the_list(window: MainWindow, club: FullClub) -> None:
    dialog = open_list(window, club)
    assert_accessible(dialog)
    assert_no_cut_text(dialog)
    assert any("06 12 34 56 78" in " ".join(text.text().split()) for text in dialog.findChildren(QLabel))

    click_button(next(iter(dialog.remove_buttons.values())))
    settle(window)

    assert club.list_waiting() == ["Eve Sol"]


def test_enrolling_from_the_list_asks_while_the_class_is_full(window: MainWindow, club: FullClub) -> None:
    questions = []
    window.context.choose = lambda _parent, question: bool(questions.append(question))
    dialog = open_list(window, club)
    _lea, eve = dialog.enrol_buttons

    click_button(dialog.enrol_buttons[eve])
    settle(window)
    click_button(window.findChild(EnrolmentDialog).record)
    settle(window)

    assert [question.title for question in questions] == ["Le cours «\u00a0Jazz\u00a0» est complet"]
    assert club.asked(eve) == {2026: 320}
    assert club.list_waiting() == ["Léa Roy"]


def test_the_home_page_opens_the_form_with_the_awaited_class_ticked(window: MainWindow, club: FullClub) -> None:
    app = club.app
    app.dues.add_to_waiting_list(club.bea, club.eveil)
    (todo,) = (item for item in load_todos(app) if isinstance(item.route, EnrolWaitingPupilRoute))

    window.go_to(todo.route)
    settle(window)
    click_button(window.findChild(EnrolmentDialog).record)
    settle(window)

    assert club.asked() == {2026: 570}
    assert club.list_waiting() == ["Léa Roy", "Eve Sol"]
