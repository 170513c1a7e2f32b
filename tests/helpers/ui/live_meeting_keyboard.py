"""Drive a live assembly in the main window, by keyboard alone."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtTest import QTest
from pytestqt.qtbot import QtBot

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.store import Store
from secretariat.features.association.rules import TieBreak
from secretariat.features.committees.commands import SaveCommittee
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.routes import LiveMeetingRoute
from secretariat.features.meetings.rules.vote_enums import ElectionKind, ResolutionState
from secretariat.features.meetings.ui.live_meeting.page import LiveMeetingPage
from secretariat.features.meetings.voting.commands import SaveCandidate, SaveElection
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.services.meetings_sample import MeetingSample, prepare
from tests.helpers.ui.live_assembly import PARIS, evening
from tests.helpers.ui.windows import open_on_blank_page, settle

ENTER = Qt.Key.Key_Return
NONE = Qt.KeyboardModifier.NoModifier
CONTROL = Qt.KeyboardModifier.ControlModifier


class Typist:
    """Send keys to the widget that has the focus, as somebody without a mouse would."""

    def __init__(self, main: MainWindow, clock: FixedClock, sample: MeetingSample) -> None:
        self.main = main
        self.clock = clock
        self.sample = sample
        assert main.context.app is not None
        self.app: Application = main.context.app

    @property
    def page(self) -> LiveMeetingPage:
        page = self.main.current_page()
        assert isinstance(page, LiveMeetingPage)
        return page

    def press(self, *keys: Qt.Key, modifiers: Qt.KeyboardModifier = NONE) -> None:
        for key in keys:
            QTest.keyClick(self.main.focusWidget() or self.main, key, modifiers)
            settle(self.main)
            self._restore_focus()

    def _restore_focus(self) -> None:
        # The offscreen platform has no window manager to give the focus back when a list of names closes.
        focused = QGuiApplication.focusWindow()
        if focused is None or not focused.isVisible():
            self.main.activateWindow()
            settle(self.main)

    def type(self, text: str) -> None:
        for letter in text:
            QTest.keyClicks(self.main.focusWidget() or self.main, letter)
        settle(self.main)

    def enter(self, *texts: str) -> None:
        """Type each text, followed by Enter."""
        for text in texts:
            self.type(text)
            self.press(ENTER)

    def states(self) -> list[ResolutionState]:
        return [row.state for row in self.app.voting.resolutions(self.sample.meeting_id)]


@pytest.fixture
def typist(window: MainWindow, home: Path, qtbot: QtBot) -> Typist:
    """Show the live meeting of four voting members, with two resolutions and an election for one seat."""
    clock = FixedClock(datetime(2027, 6, 1, 12, 0, tzinfo=PARIS))
    file = home / "assembly.secretariat"
    application = Application(Store.create(file, clock=clock, actor="Camille Morel", workstation="other"))
    sample = prepare(application)

    body = application.committees.save_committee(SaveCommittee(name="Bureau", kind=CommitteeKind.BUREAU, seats=1))
    item = application.meetings.detail(sample.meeting_id).agenda[2]
    election = application.voting.save_election(
        SaveElection(
            meeting_id=sample.meeting_id,
            agenda_item_id=item.id,
            body_id=body,
            seats=1,
            title="Élection au bureau",
            kind=ElectionKind.SEVERAL,
            tie_break=TieBreak.OLDEST,
        )
    )
    persons = {choice.organisation_id: choice.person_id for choice in application.committees.person_choices()}
    for name in ("Abeille", "Tramontane"):
        application.voting.save_candidate(SaveCandidate(election_id=election, person_id=persons[sample.members[name]]))

    application.meetings.convene(sample.meeting_id)
    clock.instant = evening(18, 30)
    application.store.close()

    window.opening.open_with = lambda target, settings, **more: bootstrap.open_association(
        target, settings, **{**more, "clock": clock}
    )
    open_on_blank_page(window, str(file))
    window.go_to(LiveMeetingRoute(sample.meeting_id))
    settle(window)
    window.activateWindow()
    qtbot.waitUntil(window.isActiveWindow)
    return Typist(window, clock, sample)
