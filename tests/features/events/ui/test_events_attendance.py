"""Test mobile check-in, badge scanning and half-day attendance in the window."""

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
from secretariat.core.clock import FixedClock
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.rules.events import EventKind
from secretariat.features.events.ui.half_day_attendance_dialog import HalfDaysDialog
from secretariat.features.mobile_checkin.server import MobileCheckInServer
from secretariat.features.mobile_checkin.ui import qr_code_window as mobile_checkin_window
from secretariat.features.mobile_checkin.ui.qr_code_window import MobileCheckInWindow
from secretariat.startup.ui.main_window import MainWindow
from secretariat.ui.theme import Theme
from tests.helpers.services.events import draft
from tests.helpers.services.mobile_checkin import exchange, gesture, request
from tests.helpers.ui.events_page import Screen, app, clock, show
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text, assert_within_reach
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.trainings import find_training
from tests.helpers.ui.windows import settle

__all__ = ["app", "clock"]  # fixtures


@pytest.fixture(autouse=True)
def networks(monkeypatch: pytest.MonkeyPatch) -> list[tuple[str, str]]:
    """Make loopback the only local network."""
    interfaces = [("127.0.0.1", "Wi-Fi")]
    monkeypatch.setattr(mobile_checkin_window, "list_local_networks", lambda: list(interfaces))
    return interfaces


@pytest.fixture
def screen(qtbot: QtBot, app_theme: Theme, app: Application) -> Iterator[Screen]:
    """Show a training event held today from 8:00 to 17:00, with two participants."""
    event_id = app.events.create_event(draft("Le RGPD", kind=EventKind.TRAINING, starts=time(8), ends=time(17)))
    for name in ("Paul Martin", "Zoé Aubert"):
        app.events.register(RegisterParticipant(event_id=event_id, name=name))
    shown = show(qtbot, app_theme, app)
    yield shown
    shown.page.panel.check_in.tools[0].close_keeping()


def open_mobile_check_in(screen: Screen, user: SimulatedUser) -> MobileCheckInWindow:
    user.click(screen.page.panel.check_in.tools[0].button)
    screen.settle()
    (window,) = screen.page.panel.check_in.tools[0].windows.values()
    return window


def assert_nothing_listens(server: MobileCheckInServer) -> None:
    with pytest.raises(ConnectionRefusedError):
        request(server)


def test_the_check_in_server_listens_until_its_close_button_is_clicked(
    screen: Screen, user: SimulatedUser, app: Application, clock: FixedClock
) -> None:
    window = open_mobile_check_in(screen, user)
    panel = screen.page.panel
    server = window.server

    # The QR code holds the server's link.
    picture = window.code.grab().toImage().convertToFormat(QImage.Format.Format_RGBA8888)
    image = Image.frombytes("RGBA", (picture.width(), picture.height()), bytes(picture.constBits())).convert("L")
    assert [code.text for code in zxingcpp.read_barcodes(image)] == [server.link]

    # A phone checks somebody in, then falls silent.
    exchange(server, gesture("in", person=panel.detail.registrations[0].id))
    screen.settle()
    window.refresh()
    assert panel.detail.row.counts.present == 1
    assert window.phones.text() == "1 téléphone connecté"

    clock.instant += timedelta(minutes=1)
    window.refresh()
    assert window.silent.text().startswith("Téléphone 1 ne répond plus")

    for check in (assert_accessible, assert_no_cut_text, assert_within_reach):
        check(window)

    # Escape leaves the server running.
    user.press("Esc")
    assert server.is_open
    assert panel.check_in.tools[0].button.text() == "Pointage sur téléphone actif"
    assert panel.check_in.field.hasFocus()
    assert open_mobile_check_in(screen, user) is window

    user.click(window.close_button)
    assert_nothing_listens(server)
    assert panel.check_in.tools[0].button.text() == "Pointer sur téléphone"


def test_a_promotion_caused_by_a_phone_is_shown_on_the_phone_and_once_on_the_computer(
    screen: Screen, app: Application
) -> None:
    event_id = app.events.create_event(draft(starts=time(22), ends=time(23), capacity=1))
    wrong = app.events.add_walk_in(RegisterParticipant(event_id=event_id, name="Paul Erreur"))
    app.events.register(RegisterParticipant(event_id=event_id, name="Zoé Attend", email="zoe@quai.example"))
    window = MobileCheckInWindow(screen.context, app.events.detail(event_id).row, screen.page)
    screen.settle()

    # The phone sends the same check-out twice.
    check_out = gesture("out", person=wrong.registration_id, version=wrong.version)
    reply = exchange(window.server, check_out, check_out)["answers"][check_out["id"]]
    window.refresh()
    window.close()

    assert reply["tone"] == "warn"
    assert "Zoé Attend" in reply["detail"]
    assert "@" not in reply["detail"]
    (notice,) = screen.notices
    assert (notice.kind, notice.action) == ("warning", "Écrire")
    assert notice.text.endswith("Zoé Attend · zoe@quai.example")


def test_without_a_network_the_window_shows_a_message_and_starts_the_server_once_connected(
    screen: Screen, user: SimulatedUser, networks: list[tuple[str, str]]
) -> None:
    wifi = networks.pop()
    window = open_mobile_check_in(screen, user)
    assert window.server is None
    assert not window.code.isVisible()
    assert "connecté à aucun réseau" in window.trouble.text()

    networks.append(wifi)
    window.refresh()
    screen.settle()
    server = window.server
    assert urlsplit(window.code.link).hostname == "127.0.0.1"

    # Losing the network again keeps the server.
    networks.clear()
    window.refresh()
    assert window.server == server
    assert "déconnecté du réseau" in window.trouble.text()


def test_a_finished_event_fits_its_panel_during_phone_check_in(
    screen: Screen, user: SimulatedUser, app: Application, clock: FixedClock
) -> None:
    open_mobile_check_in(screen, user)
    panel = screen.page.panel

    clock.instant += timedelta(days=1)
    app.events.register(RegisterParticipant(event_id=panel.detail.row.id, name="Léa Roy"))
    screen.settle()
    assert panel.check_in.status_label.text().startswith("Cochez")
    assert panel.check_in.minimumSizeHint().width() <= panel.scroller.viewport().width()


def test_closing_the_association_stops_the_check_in_server(demo_window: MainWindow) -> None:
    page, detail = find_training(demo_window)
    button = page.panel.check_in.tools[0]
    button.set_event(detail.row)
    button.open_mobile_checkin()
    settle(demo_window)
    server = button.windows[detail.row.id].server
    demo_window.close_pages()
    assert_nothing_listens(server)
    QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)


def test_a_badge_scanned_at_the_computer_checks_its_holder_in(
    screen: Screen, user: SimulatedUser, app: Application
) -> None:
    panel = screen.page.panel
    user.type(app.attendance.build_badges(panel.detail.row.id).badges[0].token, into=panel.check_in.field)
    user.press("Return")
    screen.settle()
    assert panel.check_in.result.text.text().startswith("Zoé Aubert\u00a0: présence notée")


def test_half_day_attendance_is_ticked_with_the_arrow_keys_and_space(
    screen: Screen, user: SimulatedUser, app: Application
) -> None:
    user.click(screen.page.panel.half_days)
    screen.settle()
    dialog = screen.page.window().findChild(HalfDaysDialog)
    user.press("Space", "Down", "Space")  # everybody this morning, but the first
    screen.settle()
    detail = dialog.grid.presences.detail
    assert {row.name: len(detail.attended[row.id]) for row in detail.people} == {"Zoé Aubert": 0, "Paul Martin": 1}

    user.press("Right", "Space")
    screen.settle()
    assert dialog.problems.isVisible(), "the afternoon has not begun"
    assert dialog.grid.presences.detail == detail
    user.press("Esc")


def test_a_click_in_the_half_day_grid_ticks_that_person_only(screen: Screen, user: SimulatedUser) -> None:
    user.click(screen.page.panel.half_days)
    screen.settle()
    grid = screen.page.window().findChild(HalfDaysDialog).grid
    first_person_morning = grid.currentIndex().siblingAtRow(1)  # the grid opens on the « everybody » row

    user.click(grid.viewport(), grid.visualRect(first_person_morning).center())
    screen.settle()

    detail = grid.presences.detail
    assert {row.name: len(detail.attended[row.id]) for row in detail.people} == {"Zoé Aubert": 1, "Paul Martin": 0}
    user.press("Esc")


def test_the_firewall_is_explained_when_no_phone_has_connected_after_a_minute(
    screen: Screen, user: SimulatedUser, clock: FixedClock
) -> None:
    window = open_mobile_check_in(screen, user)
    clock.instant += timedelta(seconds=59)
    window.refresh()
    assert not window.firewall.isVisible()

    clock.instant += timedelta(seconds=1)
    window.refresh()
    assert window.firewall.isVisible()
    assert "pare-feu" in window.firewall.text()
    assert_no_cut_text(window)

    opened: list[str] = []
    screen.page.open_help = opened.append
    window.guide_link.click()
    assert opened == ["telephones-bloques"]

    exchange(window.server)
    clock.instant += timedelta(minutes=5)  # a phone that falls silent did get through
    window.refresh()
    assert not window.firewall.isVisible()
