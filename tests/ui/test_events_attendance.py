"""In the window: the door opened to telephones and closed, a badge scanned, the half-days ticked from their sheet."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import time, timedelta
from urllib.parse import urlsplit

import pytest
import zxingcpp
from PIL import Image
from PySide6.QtCore import QCoreApplication, QEvent
from PySide6.QtGui import QImage
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.application.door import OpenDoor
from secretariat.base.clock import FixedClock
from secretariat.events.commands import Register
from secretariat.events.rules import EventKind
from secretariat.ui.events import phones
from secretariat.ui.events.half_days import HalfDaysDialog
from secretariat.ui.events.phones import PhonesWindow
from secretariat.ui.main_window import MainWindow
from secretariat.ui.theme import Theme
from tests.services.test_door import exchange, gesture, request
from tests.services.test_events import draft
from tests.ui.hands import Hands
from tests.ui.looking import assert_accessible, assert_no_cut_text, assert_within_reach
from tests.ui.test_events_page import Screen, app, clock, show
from tests.ui.trainings import a_training
from tests.ui.windows import settle

__all__ = ["app", "clock"]  # fixtures


@pytest.fixture(autouse=True)
def networks(monkeypatch: pytest.MonkeyPatch) -> list[tuple[str, str]]:
    """This computer is on one network, which is itself."""
    found = [("127.0.0.1", "Wi-Fi")]
    monkeypatch.setattr(phones, "networks", lambda: list(found))
    return found


@pytest.fixture
def screen(qtbot: QtBot, look: Theme, app: Application) -> Iterator[Screen]:
    """A training of today, from 8 to 17, for Paul Martin and Zoé Aubert."""
    event_id = app.events.create_event(draft("Le RGPD", kind=EventKind.TRAINING, starts=time(8), ends=time(17)))
    for name in ("Paul Martin", "Zoé Aubert"):
        app.events.register(Register(event_id=event_id, name=name))
    shown = show(qtbot, look, app)
    yield shown
    shown.page.panel.door.phones.close_keeping()


def open_door(screen: Screen, hands: Hands) -> PhonesWindow:
    hands.click(screen.page.panel.door.phones.button)
    screen.settle()
    (window,) = screen.page.panel.door.phones.windows.values()
    return window


def assert_nothing_listens(door: OpenDoor) -> None:
    with pytest.raises(ConnectionRefusedError):
        request(door)


def test_the_door_listens_as_long_as_its_window_is_open(
    screen: Screen, hands: Hands, app: Application, clock: FixedClock
) -> None:
    window, panel = open_door(screen, hands), screen.page.panel
    door, picture = window.door, window.code.grab().toImage().convertToFormat(QImage.Format.Format_RGBA8888)
    seen = Image.frombytes("RGBA", (picture.width(), picture.height()), bytes(picture.constBits())).convert("L")
    assert [code.text for code in zxingcpp.read_barcodes(seen)] == [door.link]
    exchange(door, gesture("in", person=panel.sheet.registrations[0].id))
    screen.settle()
    window.look()
    assert (panel.sheet.row.counts.present, window.phones.text()) == (1, "1 téléphone connecté")
    clock.instant += timedelta(minutes=1)
    window.look()
    assert window.silent.text().startswith("Téléphone 1 ne répond plus")
    for looked_at in (assert_accessible, assert_no_cut_text, assert_within_reach):
        looked_at(window)
    hands.press("Esc")
    assert (door.is_open, panel.door.phones.button.text()) == (True, "La porte est ouverte")
    assert panel.door.field.hasFocus()
    assert open_door(screen, hands) is window
    hands.click(window.shut)
    assert_nothing_listens(door)
    assert panel.door.phones.button.text() == "Ouvrir la porte"


def test_a_place_that_a_telephone_frees_is_said_there_and_once_on_the_computer(
    screen: Screen, app: Application
) -> None:
    event_id = app.events.create_event(draft(starts=time(22), ends=time(23), capacity=1))
    wrong = app.events.add_walk_in(Register(event_id=event_id, name="Paul Erreur"))
    app.events.register(Register(event_id=event_id, name="Zoé Attend", email="zoe@quai.example"))
    window = PhonesWindow(screen.context, app.events.sheet(event_id).row, screen.page)
    screen.settle()
    made = gesture("out", person=wrong.registration_id, version=wrong.version)
    told = exchange(window.door, made, made)["answers"][made["id"]]
    window.look()
    window.close()
    assert (told["tone"], "Zoé Attend" in told["detail"], "@" in told["detail"]) == ("warn", True, False)
    (notice,) = screen.notices
    assert (notice.kind, notice.action) == ("warning", "Écrire")
    assert notice.text.endswith("Zoé Attend · zoe@quai.example")


def test_without_a_network_the_window_says_so_and_opens_once_there_is_one(
    screen: Screen, hands: Hands, networks: list[tuple[str, str]]
) -> None:
    wifi = networks.pop()
    window = open_door(screen, hands)
    assert (window.door, window.code.isVisible(), "aucun réseau local" in window.trouble.text()) == (None, False, True)
    networks.append(wifi)
    window.look()
    screen.settle()
    door = window.door
    assert urlsplit(window.code.link).hostname == "127.0.0.1"
    networks.clear()
    window.look()
    assert (window.door, "a quitté le réseau" in window.trouble.text()) == (door, True)


def test_no_door_outlives_its_association(opened: MainWindow) -> None:
    page, sheet = a_training(opened)
    button = page.panel.door.phones
    button.set_event(sheet.row)
    button.open_door()
    settle(opened)
    door = button.windows[sheet.row.id].door
    opened.leave_pages()
    assert_nothing_listens(door)
    QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)


def test_a_badge_is_scanned_at_the_laptop(screen: Screen, hands: Hands, app: Application) -> None:
    panel = screen.page.panel
    hands.type(app.attendance.badges(panel.sheet.row.id).badges[0].token, into=panel.door.field)
    hands.press("Return")
    screen.settle()
    assert panel.door.result.text.text().startswith("Zoé Aubert est")


def test_the_signed_sheet_is_typed_with_arrows_and_space(screen: Screen, hands: Hands, app: Application) -> None:
    hands.click(screen.page.panel.half_days)
    screen.settle()
    dialog = screen.page.window().findChild(HalfDaysDialog)
    hands.press("Space", "Down", "Space")  # everybody this morning, but the first
    screen.settle()
    sheet = dialog.grid.presences.sheet
    assert {row.name: len(sheet.attended[row.id]) for row in sheet.people} == {"Zoé Aubert": 0, "Paul Martin": 1}
    hands.press("Right", "Space")
    screen.settle()
    assert dialog.problems.isVisible(), "the afternoon has not begun"
    assert dialog.grid.presences.sheet == sheet
    hands.press("Esc")
