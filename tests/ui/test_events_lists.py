"""« Coller ou importer des inscrits » by the keyboard, and what the panel then says and gives of the people."""

from __future__ import annotations

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest
from PySide6.QtCore import QMimeData, QPointF, Qt, QUrl
from PySide6.QtGui import QDragEnterEvent, QDropEvent, QGuiApplication
from PySide6.QtWidgets import QApplication, QDialog, QLabel, QWidget
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.base.clock import FixedClock
from secretariat.base.progress import Progress
from secretariat.directory.places import OneEvent, WritingToGuests
from secretariat.events.commands import Register
from secretariat.events.commands.tickets import TakeList
from secretariat.events.phrases import doubt_text
from secretariat.events.rules import RegistrationState
from secretariat.store.store import Store
from secretariat.ui.events.lists.dialog import ListDialog
from secretariat.ui.events.lists.lines import StepsTable
from secretariat.ui.events.participants import for_caterer, participants
from secretariat.ui.members.import_wizard import open_import
from secretariat.ui.shown_list import write_list_of, write_table_of
from secretariat.ui.theme import Theme
from tests.helpers.reading import pages_of
from tests.services.test_events import draft
from tests.services.tickets_sample import HELLOASSO, TWELVE, of_file, people, planned, workshop, written
from tests.ui.hands import Hands
from tests.ui.looking import assert_accessible, assert_no_cut_text, assert_within_reach
from tests.ui.test_events_page import Screen, clock, show

__all__ = ["clock"]  # a fixture


@pytest.fixture
def app(tmp_path: Path, clock: FixedClock) -> Iterator[Application]:
    made = Application(Store.create(tmp_path / "events.secretariat", clock=clock, actor="Camille", seat="seat-1"))
    workshop(made)
    yield made
    made.store.close()


@pytest.fixture
def screen(qtbot: QtBot, look: Theme, app: Application) -> Screen:
    made = show(qtbot, look, app)
    made.page.show_record(1)
    made.settle()
    return made


def standing() -> QDialog:
    (found,) = (each for each in QApplication.topLevelWidgets() if isinstance(each, QDialog) and each.isVisible())
    return found


def drop(file: Path, on: QWidget, hands: Hands) -> ListDialog:
    data, how = QMimeData(), (Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier)
    data.setUrls([QUrl.fromLocalFile(str(file))])
    QApplication.sendEvent(on, QDragEnterEvent(on.rect().center(), Qt.DropAction.CopyAction, data, *how))
    QApplication.sendEvent(on, QDropEvent(QPointF(on.rect().center()), Qt.DropAction.CopyAction, data, *how))
    hands.wait()
    dialog = standing()
    assert isinstance(dialog, ListDialog)
    return dialog


@pytest.mark.parametrize("size", [(1366, 719), (911, 485)])
def test_a_dropped_file_is_registered_in_two_keys_and_brings_nothing_the_second_time(
    screen: Screen, hands: Hands, app: Application, tmp_path: Path, size: tuple[int, int]
) -> None:
    gone_to: list[object] = []
    screen.context.go_to = gone_to.append
    screen.page.resize(*size)
    file = written(tmp_path, HELLOASSO, *TWELVE)
    dialog = drop(file, screen.page.panel, hands)
    assert dialog.choices.title.text() == "Quel Julien Marchand\u202f?"
    assert dialog.record.text() == "Inscrire 8 personnes"
    assert_no_cut_text(dialog, allow_elided=True)
    assert_within_reach(dialog)
    assert_accessible(dialog)
    hands.type("é")  # 2, on a French keyboard
    hands.press("Return")
    assert (dialog.record.text(), app.events.registrations(1)) == ("Inscrire 9 personnes", ())
    last = app.history(limit=1)[0].id
    with hands.slow_computer():
        hands.press("Ctrl+Return", "Ctrl+Return")
    rows = people(app, 1)
    assert (app.history(limit=1)[0].id, len(rows)) == (last + 1, 9)
    assert rows["Julien Marchand"].organisation_name == "Corail Interactive"
    assert gone_to == [WritingToGuests(1, "registration", tuple(sorted(row.id for row in rows.values())))]
    again = drop(file, screen.page.panel.door.field, hands)
    assert (again.empty.title.text().split()[:5], again.record.isEnabled()) == (
        ["Rien", "de", "nouveau", "depuis", "le"],
        False,
    )
    hands.press("Esc")


def test_a_pasted_text_is_coloured_follows_what_is_typed_and_outlives_echap(screen: Screen, hands: Hands) -> None:
    QGuiApplication.clipboard().setText("Bonjour 😀\nNadia Nasri\n")
    hands.press("Ctrl+V")
    hands.type("Paul Martin")
    hands.press("Esc")
    screen.page.activateWindow()
    hands.click(screen.page.panel.door.field)
    hands.press("Ctrl+V")
    dialog = standing()
    assert isinstance(dialog, ListDialog)
    coloured = [each.cursor.selectedText() for each in dialog.pasted.edit.extraSelections()]
    assert (coloured, dialog.record.text()) == (["Nadia Nasri", "Paul Martin"], "Inscrire 2 personnes")
    hands.press("Tab", "Space")
    assert dialog.record.text() == "Inscrire 1 personne"
    table = dialog.findChild(StepsTable)
    assert sorted(map(table._deed, table.shown_rows())) == ["Inscrire", "Rien\u00a0: non coché"]
    dialog.pasted.edit.clear()
    hands.wait(200)
    assert (dialog.empty.title.text(), dialog.record.isEnabled()) == ("Aucune personne dans ce texte", False)
    hands.press("Esc")


@pytest.mark.parametrize("size", [(1366, 719), (911, 485)])
def test_the_text_stays_in_sight_of_who_chooses_a_namesake(screen: Screen, hands: Hands, size: tuple[int, int]) -> None:
    screen.page.resize(*size)
    screen.page.panel.door.field.setFocus()
    QGuiApplication.clipboard().setText("Julien Marchand\n" + "\n" * 40 + "Paul Martin")
    hands.press("Ctrl+V")
    dialog = standing()
    assert [each.isVisible() for each in (dialog.pasted, dialog.table, dialog.choices)] == [True] * 3
    assert dialog.pasted.edit.firstVisibleBlock().text() == "Julien Marchand"
    assert not dialog.table.horizontalScrollBar().maximum()
    assert_within_reach(dialog)
    hands.type("12")
    assert dialog.current().who.organisation_name == "Corail Interactive", "a choice can be put right"
    hands.press("Esc")


@pytest.mark.parametrize(
    ("name", "is_told"),
    [
        ("export-soiree-des-voeux", True),
        ("billets-2027-06-22", False),
        ("liste-des-inscrits", False),
        ("atelier-facture-electronique-et-soiree-des-voeux", False),
    ],
)
def test_a_file_that_names_another_event_is_told(app: Application, name: str, is_told: bool) -> None:
    app.events.create_event(draft("Soirée des vœux", date(2027, 6, 22)))
    asked = of_file(1, HELLOASSO, TWELVE[2])
    sheet = app.tickets.examine(replace(asked, file=replace(asked.file, name=f"{name}.csv")))
    assert ("Soirée des vœux" in doubt_text(sheet)) is is_told


def test_the_bar_of_a_coming_event_shows_the_places_taken(screen: Screen, app: Application) -> None:
    event_id = app.events.create_event(draft("Soirée", date(2027, 6, 22), capacity=2))
    screen.page.show_record(event_id)
    bar, filled = screen.page.panel._bar, []
    for name in ("Luc Roy", "Zoé Lenoir"):
        app.events.register(Register(event_id=event_id, name=name))
        screen.settle()
        image = bar.grab().toImage()
        filled += [image.pixel(image.width() * at // 4, image.height() // 2) for at in (1, 3)]
    assert [each == filled[0] for each in filled] == [True, False, True, True]


def test_a_new_contact_is_the_same_typed_or_pasted(screen: Screen, hands: Hands, app: Application) -> None:
    hands.type("Paul Ravel, Corail Interactive")
    hands.press("Return")
    assert standing().record.text() == "Inscrire 1 personne"
    hands.press("Ctrl+Return")
    row = people(app, 1)["Paul Ravel"]
    assert row.person_id in [each.person_id for each in app.members.member(row.organisation_id).contacts]


def test_tickets_that_another_event_has_and_a_refund_left_unticked_are_told(
    screen: Screen, hands: Hands, app: Application, tmp_path: Path
) -> None:
    app.events.register(Register(event_id=1, name="Yves Lebrun", email="yves@courriel.example"))
    other = app.events.create_event(draft("Soirée", date(2027, 6, 22)))
    app.tickets.take_list(of_file(other, HELLOASSO, TWELVE[2]))
    assert not app.tickets.examine(of_file(other, HELLOASSO, TWELVE[2])).elsewhere
    screen.settle()
    dialog = drop(written(tmp_path, HELLOASSO, TWELVE[2], TWELVE[9]), screen.page.panel, hands)
    assert any("Soirée" in each.text() for each in dialog.problem.findChildren(QLabel) if each.isVisible())
    assert dialog.beside.whole_text().startswith("1 personne désistée reste inscrite")
    hands.press("Esc")


def test_a_file_without_headers_shows_its_columns_first(screen: Screen, hands: Hands, tmp_path: Path) -> None:
    dialog = drop(written(tmp_path, "Nadia Nasri;Cobalt", "Paul Martin;Marais"), screen.page.panel, hands)
    assert dialog.record.text() == "Continuer"
    hands.press("Ctrl+Return")
    assert dialog.record.text() == "Inscrire 2 personnes"
    hands.press("Esc")


def test_tickets_imported_as_members_ask_for_their_event(screen: Screen, hands: Hands, tmp_path: Path) -> None:
    gone_to: list[object] = []
    screen.context.go_to = gone_to.append
    open_import(screen.page, screen.context, written(tmp_path, HELLOASSO, *TWELVE))
    hands.wait()
    assert standing().windowTitle() == "Pour quel événement\u202f?"
    hands.press("Return")
    assert (type(standing()), gone_to) == (ListDialog, [OneEvent(1)])
    hands.press("Esc")


def test_a_misspelt_name_is_corrected_by_f2_with_its_price(screen: Screen, hands: Hands, app: Application) -> None:
    app.tickets.take_list(TakeList(event_id=1, text="Nadya Nasry"))
    hands.wait()
    hands.press("Down", "F2")
    hands.type("Nadia Nasri")
    hands.press("Ctrl+Return")
    (row,) = app.events.registrations(1)
    assert (row.name, row.organisation_name, row.price) == ("Nadia Nasri", "Cobalt Sécurité", 45)


def test_the_door_says_what_is_left_to_pay_and_notes_it(
    screen: Screen, hands: Hands, app: Application, clock: FixedClock
) -> None:
    app.tickets.take_list(of_file(1, HELLOASSO, TWELVE[2]))
    clock.instant = clock.instant.replace(day=15)
    screen.page.show_record(1)
    hands.wait()
    door = screen.page.panel.door
    hands.type("quere")
    hands.press("Return")
    assert door.result.detail.text().startswith("45,00\u00a0€ à payer")
    hands.click(door.result.next)
    hands.press("Down", "Ctrl+Return")
    (row,) = app.events.registrations(1)
    assert (row.left, row.moneys[-1].method, row.moneys[-1].on) == (0, "cash", date(2027, 6, 15))


def test_exported_people_come_back_and_the_caterer_reads_no_address(app: Application, tmp_path: Path) -> None:
    app.tickets.take_list(of_file(1, HELLOASSO, *TWELVE))
    sheet = app.events.sheet(1)
    write_table_of(tmp_path / "a.csv", participants(sheet), Progress())
    headers, *lines = (tmp_path / "a.csv").read_text("utf-8-sig").splitlines()
    assert headers.endswith("Prix à payer;Tarif;Payé;Reste dû;Déjeuner;Notes;Statut;Inscrit par")
    assert {step.deed for step in planned(app, of_file(1, headers, *lines)).steps} == {"already"}
    with ThreadPoolExecutor() as lane:
        lane.submit(write_list_of, app, tmp_path / "a.pdf", for_caterer(sheet)).result()
    said = " ".join(pages_of((tmp_path / "a.pdf").read_bytes()).split())
    assert ("8 personnes attendues" in said, "Déjeuner : Oui × 1" in said, "@" in said) == (True, True, False)


def test_the_excused_are_among_the_registered_as_in_the_panel(screen: Screen, hands: Hands) -> None:
    door = screen.page.panel.door
    door.desk.add(Register(event_id=door.desk.sheet.row.id, name="Xavier Ailleurs"), is_here=False)
    hands.wait()
    door.desk.mark(next(row for row in door.model.rows if row.name == "Xavier Ailleurs"), RegistrationState.EXCUSED)
    hands.wait()
    door.take("Nadia Nasri\nPaul Martin")
    hands.wait()
    dialog, counts = standing(), door.desk.sheet.row.counts
    said = " ".join(each.text() for each in dialog.findChildren(QLabel)).replace("\u00a0", " ")
    dialog.reject()
    assert (counts.excused, f" {counts.registered} inscrit" in said) == (1, True)
