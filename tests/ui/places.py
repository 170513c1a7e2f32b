"""The ways to the sheets and forms about the people of an event, for the tests that walk them all."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from secretariat.directory.places import OneEvent
from secretariat.events.records import Registration
from secretariat.events.rows import EventSheet, RegistrationRow
from secretariat.ui.events.lists.which import WhichEventDialog
from secretariat.ui.events.people import PeopleActions
from secretariat.ui.main_window import MainWindow
from tests.ui.forms import open_form
from tests.ui.windows import settle


def a_place(window: MainWindow) -> tuple[PeopleActions, EventSheet, RegistrationRow]:
    with window.context.opened.store.read() as unit:
        found = unit.session.query(Registration.id, Registration.event_id).filter(Registration.price > 0)
        id_, event_id = found.order_by(Registration.id.desc())[0]
    window.go_to(OneEvent(event_id))
    settle(window)
    page: Any = window.current_page()
    sheet = page.panel.sheet
    return page.panel.door.of_people, sheet, next(row for row in sheet.registrations if row.id == id_)


def _typed(window: MainWindow, key: str, text: str) -> None:
    settle(window)
    field: Any = open_form(window).fields[key].control
    if not field.text():
        field.setText(text)


def edit_registration(window: MainWindow) -> int:
    actions, sheet, row = a_place(window)
    actions.edit(sheet, row)
    return row.id


def a_correction(window: MainWindow) -> None:
    edit_registration(window)
    _typed(window, "note", "Arrive tard")


def a_payment(window: MainWindow) -> None:
    actions, sheet, row = a_place(window)
    actions.note_payment(sheet, row)


def an_option(window: MainWindow) -> None:
    actions, sheet, _row = a_place(window)
    actions.edit_offers(sheet)
    _typed(window, "name_0", "Déjeuner")


def a_pasted_list(window: MainWindow) -> None:
    actions, sheet, row = a_place(window)
    actions.take(sheet, f"{row.name}\nPaul Martin, Atelier du Marais")


def which_event(window: MainWindow) -> None:
    _actions, sheet, _row = a_place(window)
    WhichEventDialog(window, window.context, Path("billets.csv"), [sheet.row]).open()
