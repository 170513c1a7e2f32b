"""Test the fullest pages and dialogs on a screen of 1366 × 768 at 150 %."""

from __future__ import annotations

from datetime import time
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat import bootstrap
from secretariat.core.routes import CommitteesRoute
from secretariat.features.association.rules import MeetingKind
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.dues.ui.new_season_dialog import NewSeasonDialog
from secretariat.features.kept_items.models import KeptItem
from secretariat.features.ledger.routes import NewTransactionRoute
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.routes import MeetingRoute, MeetingStep
from secretariat.features.members.rules.discounts import Discount
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.dialogs.base import ModalDialog
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.ui.forms import close_dialogs, find_open_form
from tests.helpers.ui.registration_forms import show_priced_registration
from tests.helpers.ui.screens_steps import walk
from tests.helpers.ui.windows import open_on_blank_page, settle

pytestmark = pytest.mark.leaves_home


@pytest.fixture
def window(window: MainWindow) -> MainWindow:
    window.resize(911, 512)
    return window


@pytest.fixture
def club_window(window: MainWindow, home: Path) -> MainWindow:
    app = bootstrap.new_association(home / "club.secretariat", window.settings)
    create_club(app)
    app.dues.save_activities([PricedActivity(name="Piano", amount=Decimal(150))])
    add_person(app, "Marie-Christine de La Roche-Saint-André", discount=Discount(percent=10))
    app.store.close()
    open_on_blank_page(window, str(home / "club.secretariat"))
    return window


def test_questions_on_pasted_participants_leave_the_buttons_on_the_screen(demo_window: MainWindow) -> None:
    actions, detail, _row = show_priced_registration(demo_window)
    actions.open_import(detail, "Nom\tPrénom\tAdultes\tEnfants\tTombola\tTotal\tChèque\nRoy\tLuc\t2\t1\t4\t45\t45")

    walk(demo_window, may_scroll=True)
    close_dialogs(demo_window)


def test_a_dialog_returns_within_the_window_once_its_content_has_shrunk(window: MainWindow) -> None:
    dialog = ModalDialog(window, "Titre")
    content = QWidget()
    dialog.body.addWidget(content)
    dialog.open()
    for size in (1200, 100):
        content.setMinimumSize(size, size)
        settle(window)

    walk(window)
    dialog.reject()


@pytest.mark.parametrize("width", [911, 1366])
def test_a_new_season_shows_its_rates_and_discounts_whole(club_window: MainWindow, width: int) -> None:
    club_window.resize(width, 512)
    dialog = NewSeasonDialog(club_window, club_window.context, club_window.context.opened.dues.season_draft())
    dialog.open()

    assert dialog.discount_boxes
    walk(club_window)
    dialog.reject()


def test_the_attendance_of_an_assembly_cuts_no_button(club_window: MainWindow) -> None:
    app = club_window.context.opened
    command = SaveMeeting(kind=MeetingKind.ORDINARY, held_on=app.today, starts=time(18))
    club_window.go_to(MeetingRoute(app.meetings.save_meeting(command), MeetingStep.ATTEND))

    walk(club_window)


def test_the_table_of_the_board_shows_a_usual_office_whole(demo_window: MainWindow) -> None:
    demo_window.go_to(CommitteesRoute())
    settle(demo_window)
    page: Any = demo_window.current_page()
    page.add.click()
    walk(demo_window)

    form: Any = find_open_form(demo_window)
    office = form.get_office_field(form.rows[0]).findChild(QLineEdit)
    assert office.width() > office.fontMetrics().horizontalAdvance("Présidente")
    close_dialogs(demo_window)


def test_the_text_of_a_kept_item_does_not_overlap_its_buttons(club_window: MainWindow) -> None:
    with club_window.context.opened.store.write("Kept") as unit:
        unit.add(KeptItem(area="Projets", title="Note", text="Texte", person_name="", file_name=""))
    section: Any = club_window.show_settings("kept_items").section("kept_items")
    walk(club_window)

    assert section.view.geometry().bottom() < section.text.y()
    assert section.text.geometry().bottom() < section.copy_button.y()
    close_dialogs(club_window)


def test_the_form_of_an_expense_shows_several_fields(demo_window: MainWindow) -> None:
    demo_window.go_to(NewTransactionRoute())
    settle(demo_window)

    form = find_open_form(demo_window)
    assert form.visibleRegion().boundingRect().height() >= 180

    page: Any = demo_window.current_page()
    page.on_escape()
    assert page.summary.isVisible()
