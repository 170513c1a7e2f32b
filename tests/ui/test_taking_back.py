"""Ctrl+Z with the cursor in a field that a recording has emptied, in every form that stays open."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from PySide6.QtWidgets import QPushButton, QWidget

from secretariat.application import Application
from secretariat.directory.places import Dues, Sitting
from secretariat.ui.dues.page import DuesPage
from secretariat.ui.main_window import MainWindow
from secretariat.ui.meetings.candidates import CandidatesDialog
from secretariat.ui.settings.dialog import open_settings
from secretariat.ui.sitting.page import SittingPage
from tests.ui.forms import close_dialogs, on_agenda, open_form
from tests.ui.hands import Hands
from tests.ui.windows import settle

Record = Callable[[MainWindow, Hands], QWidget]


def an_application(window: MainWindow) -> Application:
    assert window.context.app is not None
    return window.context.app


def a_payment(window: MainWindow, hands: Hands) -> QWidget:
    window.go_to(Dues())
    settle(window)
    window.new_record()
    settle(window)
    page = window.current_page()
    assert isinstance(page, DuesPage)
    panel = page.campaign.payment
    owing = next(row for row in page.campaign.list.table.shown_rows() if row.balance)
    panel.payer_chosen.emit(owing.party_id)
    settle(window)
    hands.type("VIR 12", into=panel.reference)
    hands.press("Ctrl+Return")
    return panel.reference


def an_arrival(window: MainWindow, hands: Hands) -> QWidget:
    app = an_application(window)
    meeting = next(row for row in app.meetings.meetings() if row.kind == "bureau")
    window.go_to(Sitting(meeting.id))
    settle(window)
    page = window.current_page()
    assert isinstance(page, SittingPage)
    assert page.live is not None
    field = page.presence.door.arrival.field
    hands.type(page.live.sheet.electors[0].name, into=field)
    hands.press("Return")
    return field


def a_candidate(window: MainWindow, hands: Hands) -> QWidget:
    window.show_tab("meetings")
    settle(window)
    on_agenda(window, lambda page, item: page.actions_of.edit_election(item))
    settle(window)
    dialog = open_form(window).window()
    assert isinstance(dialog, CandidatesDialog)
    dialog.save()
    settle(window)
    on_agenda(window, lambda page, item: page.actions_of.edit_election(item))
    settle(window)
    dialog = open_form(window).window()
    assert isinstance(dialog, CandidatesDialog)
    hands.type("Zoé Quelconque", into=dialog.person)
    hands.click(dialog.add)
    return dialog.person


def a_category(window: MainWindow, hands: Hands) -> QWidget:
    dialog = open_settings(window, window.context, "categories")
    settle(window)
    next(each for each in dialog.findChildren(QPushButton) if each.text() == "Ajouter un collège").click()
    hands.type("Usagers")
    hands.press("Ctrl+Return")
    return open_form(window).fields["name"].control


@pytest.mark.parametrize("record", [a_payment, an_arrival, a_candidate, a_category])
def test_what_was_recorded_is_taken_back_from_the_field_where_it_was_typed(
    opened: MainWindow, hands: Hands, record: Record
) -> None:
    app = an_application(opened)
    opened.activateWindow()
    field = record(opened, hands)
    settle(opened)
    last = app.history(limit=1)[0]
    assert not last.is_undone
    field.setFocus()
    hands.press("Ctrl+Z")
    settle(opened)
    assert next(each for each in app.history(limit=5) if each.id == last.id).is_undone, last.label
    close_dialogs(opened)


def test_letters_are_taken_back_and_nothing_recorded_however_often_the_key_is_pressed(
    opened: MainWindow, hands: Hands
) -> None:
    app = an_application(opened)
    opened.activateWindow()
    a_payment(opened, hands)
    last = app.history(limit=1)[0].id
    page = opened.current_page()
    assert isinstance(page, DuesPage)
    hands.type("abc", into=page.campaign.payment.reference)
    hands.press("Ctrl+Z", "Ctrl+Z", "Ctrl+Z")
    settle(opened)
    assert page.campaign.payment.reference.text() == ""
    assert app.history(limit=1)[0].id == last
