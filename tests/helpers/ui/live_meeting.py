"""Show a board meeting in the live meeting window, and drive it by keyboard."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.i18n import set_language
from secretariat.db.store import Store
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn
from secretariat.features.meetings.rules.states import Ballot
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.ui.live_meeting.page import LiveMeetingPage
from secretariat.ui.background_jobs import JobRunner
from secretariat.ui.context import Notice, UiChangeFeed, UiContext
from secretariat.ui.theme import Theme
from tests.helpers.services.board_sample import at, prepare_board
from tests.helpers.ui.page_setup import make_settle

Settle = Callable[[], None]
ITEMS = ("Approbation du procès-verbal", "Budget 2027", "Convention avec la mairie")


class LiveMeetingDriver:
    """Drive the live meeting page; hold its application, clock, meeting id and party ids by name."""

    def __init__(self, app: Application, clock: FixedClock, meeting: int, people: dict[str, int]) -> None:
        self.app = app
        self.clock = clock
        self.meeting = meeting
        self.people = people
        self.page: LiveMeetingPage
        self.settle: Settle

    def key(self, key: Qt.Key, modifiers: Qt.KeyboardModifier = Qt.KeyboardModifier.NoModifier) -> None:
        """Send one key to the widget that has the focus."""
        QTest.keyClick(self.focus(), key, modifiers)
        self.settle()

    def type(self, text: str) -> None:
        for letter in text:
            QTest.keyClicks(self.focus(), letter)
        self.settle()

    def focus(self) -> QWidget:
        return self.page.focusWidget() or self.page

    def states(self) -> list[ResolutionState]:
        return [row.state for row in self.app.voting.resolutions(self.meeting)]


@pytest.fixture
def driver(tmp_path: Path, runner: JobRunner, app_theme: Theme, notice_texts: list[str]) -> Iterator[LiveMeetingDriver]:
    """Yield the page on the meeting of a board of seventeen, with three resolutions, at 14:30."""
    set_language("fr")
    clock = FixedClock(at(14, 30))
    app = Application(Store.create(tmp_path / "a.secretariat", clock=clock, actor="Camille Morel", workstation="s"))
    meeting, people = prepare_board(app)
    for title in ITEMS:
        app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title=title, ballot=Ballot.OPEN))
    app.voting.create_resolutions_from_agenda(meeting)
    yield from show_live_meeting(LiveMeetingDriver(app, clock, meeting, people), runner, app_theme, notice_texts)


def show_live_meeting(
    live_meeting: LiveMeetingDriver, runner: JobRunner, theme: Theme, notice_texts: list[str]
) -> Iterator[LiveMeetingDriver]:
    """Show the live meeting window, then close it together with its file."""
    app = live_meeting.app
    context = UiContext(app=app, runner=runner, feed=UiChangeFeed(), theme=theme)

    def on_notice(notice: Notice) -> None:
        notice_texts.append(notice.text)

    def ask_nothing(_parent: QWidget, title: str, *_args: object, **_more: object) -> bool:
        raise AssertionError(f"nobody expects a question: {title}")  # its window would wait for ever

    context.ask = ask_nothing
    context.notices.posted.connect(on_notice)
    unsubscribe = app.changes.subscribe(context.feed.post)

    wait_for_jobs = make_settle(runner)

    def wait() -> None:
        live_meeting.page.name_detector.end()  # a pause after each key
        wait_for_jobs()

    live_meeting.settle = wait
    live_meeting.page = LiveMeetingPage(context)
    live_meeting.page.resize(1366, 720)
    live_meeting.page.show()
    live_meeting.page.show_record(live_meeting.meeting)
    wait()
    yield live_meeting

    wait()
    live_meeting.page.close()
    live_meeting.page.deleteLater()
    unsubscribe()
    app.close_without_backup()


@pytest.fixture
def notice_texts() -> list[str]:
    return []


def check_in_people(driver: LiveMeetingDriver, count: int = 17) -> None:
    """Check people in through the service, in the order of the sample."""
    for person in list(driver.people.values())[:count]:
        driver.app.live_meeting.check_in(MeetingCheckIn(meeting_id=driver.meeting, party_id=person))
    driver.settle()


def open_live_meeting(driver: LiveMeetingDriver, count: int = 17) -> None:
    """Check in the first ``count`` people at 15:00, and open the meeting by keyboard."""
    driver.clock.instant = at(15, 0)
    check_in_people(driver, count)
    driver.page.keys.setFocus()
    driver.page.setFocus()
    driver.key(Qt.Key.Key_Return)
