"""Test a live meeting inside the main window: its own frame, its keys, and the way back."""

from __future__ import annotations

from datetime import date, datetime
from pathlib import Path

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.store import Store
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn
from secretariat.features.meetings.routes import LiveMeetingRoute
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.ui.live_meeting.page import LiveMeetingPage
from secretariat.features.meetings.ui.second_meeting_dialog import SecondMeetingDialog
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.services.meetings_sample import prepare
from tests.helpers.services.voting_sample import set_rule
from tests.helpers.ui.live_assembly import PARIS, evening
from tests.helpers.ui.windows import settle


def test_live_meeting_hides_the_main_header_takes_its_shortcuts_and_is_left_with_escape(
    demo_window: MainWindow, qtbot: QtBot
) -> None:
    app = demo_window.context.app
    assert app is not None
    row = next(meeting for meeting in app.meetings.meetings() if not meeting.is_past)

    demo_window.go_to(LiveMeetingRoute(row.id))
    settle(demo_window)
    demo_window.activateWindow()
    qtbot.waitUntil(demo_window.isActiveWindow)  # F2 belongs to the window's own actions
    page = demo_window.current_page()
    assert isinstance(page, LiveMeetingPage)
    assert demo_window.header.isHidden()
    assert page.live is not None
    assert page.opening.isVisible()

    # F3 starts a departure, and F2 returns to the arrivals.
    QTest.keyClick(page.presence.check_in.arrival.field, Qt.Key.Key_F3)
    assert page.presence.check_in.is_departing
    QTest.keyClick(page.presence.check_in.leaver.field, Qt.Key.Key_F2)
    assert not page.presence.check_in.is_departing
    assert demo_window.focusWidget() is page.presence.check_in.arrival.field

    # Ctrl+N starts a note.
    QTest.keyClick(page.presence.check_in.arrival.field, Qt.Key.Key_N, Qt.KeyboardModifier.ControlModifier)
    assert demo_window.focusWidget() is page.agenda.notes.field

    # The first Escape leaves the note, the second the meeting.
    QTest.keyClick(page.agenda.notes.field, Qt.Key.Key_Escape)
    QTest.keyClick(page.presence.check_in.arrival.field, Qt.Key.Key_Escape)
    settle(demo_window)
    assert not demo_window.header.isHidden()
    assert demo_window.current_page() is demo_window.page("meetings")


def test_quorum_failure_leads_to_a_second_meeting_with_the_same_agenda(window: MainWindow, home: Path) -> None:
    clock = FixedClock(datetime(2027, 6, 1, 12, 0, tzinfo=PARIS))
    file = home / "assembly.secretariat"
    application = Application(Store.create(file, clock=clock, actor="Camille Morel", workstation="other"))
    sample = prepare(application)
    set_rule(application, "quorum", "3/4", MeetingKind.ORDINARY)
    set_rule(application, "second_gap_days", 10, MeetingKind.ORDINARY)
    application.voting.create_resolutions_from_agenda(sample.meeting_id)
    application.meetings.convene(sample.meeting_id)
    clock.instant = evening(18, 30)
    application.live_meeting.check_in(MeetingCheckIn(meeting_id=sample.meeting_id, party_id=sample.members["Abeille"]))
    application.store.close()

    window.context.ask = lambda *_args, **_more: True
    window.opening.open_with = lambda target, settings, **more: bootstrap.open_association(
        target, settings, **{**more, "clock": clock}
    )
    window.open_target(str(file))
    settle(window)
    app = window.context.app
    assert app is not None

    window.go_to(LiveMeetingRoute(sample.meeting_id))
    settle(window)
    page = window.current_page()
    assert isinstance(page, LiveMeetingPage)
    assert not page.opening.open_button.isEnabled()
    page.opening.quorum_failure_button.click()
    settle(window)
    assert app.meetings.detail(sample.meeting_id).state is MeetingState.QUORUM_FAILED

    page.closed.second.click()
    settle(window)
    dialog = next(
        widget
        for widget in QApplication.topLevelWidgets()
        if isinstance(widget, SecondMeetingDialog) and widget.isVisible()
    )
    assert dialog.form.value("held_on") == date(2027, 7, 3)  # 15 clear days of notice outlast the gap of 10
    dialog.call.click()
    settle(window)

    second = next(row for row in app.meetings.meetings() if row.id != sample.meeting_id)
    detail = app.meetings.detail(second.id)
    first = app.meetings.detail(sample.meeting_id)
    assert detail.rank == 2
    assert detail.first_meeting_id == first.id
    assert detail.held_on == date(2027, 7, 3)
    assert [item.title for item in detail.agenda] == [item.title for item in first.agenda]
    assert [row.title for row in app.voting.resolutions(second.id)] == [
        row.title for row in app.voting.resolutions(first.id)
    ]
    assert detail.statutes.quorum is None
    assert window.current_page() is window.page("meetings")
