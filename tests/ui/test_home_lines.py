"""Each place of the program is there, and shows what it is called after."""

from __future__ import annotations

from dataclasses import fields
from typing import Any

import pytest
from PySide6.QtWidgets import QApplication, QDialog

from secretariat.directory import places
from secretariat.directory.places import Decisions, MeetingStep, OneMeeting, PageBefore, Place, Program, SameFile
from secretariat.dues.commands import IssueInvoices
from secretariat.dues.rules.invoices import Taxation
from secretariat.members.rules import Channel
from secretariat.ui.main_window import MainWindow
from secretariat.ui.pages import tab_of
from tests.ui.hands import Hands
from tests.ui.test_mail_page import write_to


def _all(kind: type[Place]) -> list[type[Place]]:
    return [kind, *(below for each in kind.__subclasses__() for below in _all(each))]


# The file that is open, opened again, shows nothing else: test_opening.py; nor does the page that one came from.
PLACES = [each for each in _all(Place) if each not in (Place, Program, SameFile, PageBefore)]


def _made(kind: type[Place], opened: MainWindow) -> Place:
    app = opened.context.app
    assert app is not None
    ids = {
        "party_id": app.directory.rows()[0].id,
        "event_id": app.events.year_rows(app.clock.today(str(app.zone)).year)[0].id,
        "meeting_id": next(each.id for each in app.meetings.meetings() if not each.is_past),
        "mailing_id": write_to(app, Channel.EMAIL) if kind is places.OneMailing else 0,
        "year": app.association.period().year,
        "payment_ids": tuple(each.id for each in app.dues.payments()[:1]),
        "pledge_id": app.pledges.pledges()[0].id,
        "release_id": app.press.releases()[0].id,
        "project_id": 1,
    }
    if kind is places.Invoicing:
        due = app.dues.campaign_sheet().rows[0]
        ids["invoice_ids"] = app.dues.issue_invoices(IssueInvoices(due_ids=(due.id,), taxation=Taxation.OUTSIDE))
    return kind(**{each.name: ids[each.name] for each in fields(kind) if each.name in ids})


@pytest.mark.parametrize("kind", PLACES, ids=lambda kind: kind.__name__)
@pytest.mark.leaves_home
def test_a_place_shows_something_of_its_own(opened: MainWindow, hands: Hands, kind: type[Place]) -> None:
    """WINDOW-05: the late decisions, not the next meeting; and each other way from a page to another."""
    place = _made(kind, opened)
    opened.go_to(place)
    hands.wait()
    dialogs = [each for each in QApplication.topLevelWidgets() if isinstance(each, QDialog) and each.isVisible()]
    if isinstance(place, Program):
        assert dialogs
    else:
        # A message to the members of the list goes on to the desk where it is written.
        shown = "writing" if isinstance(place, places.MessageToMembers) else tab_of(place).key
        assert opened.current_page() is opened.page(shown)
    for each in dialogs:
        each.close()
    hands.wait()


def test_every_place_is_answered_by_its_page() -> None:
    """A place that no page names in its « match » would show its page, and nothing else."""
    import inspect

    from secretariat.ui import window_dialogs
    from secretariat.ui.dues.page import DuesPage
    from secretariat.ui.events.page import EventsPage
    from secretariat.ui.mailing.page import MailPage
    from secretariat.ui.meetings.page import MeetingsPage
    from secretariat.ui.members.page import MembersPage

    answers = {
        places.Members: MembersPage,
        places.Dues: DuesPage,
        places.Events: EventsPage,
        places.Meetings: MeetingsPage,
        places.Mail: MailPage,
        Program: window_dialogs,
    }
    for room, page in answers.items():
        source = inspect.getsource(page)
        assert room.__subclasses__()
        assert not [each.__name__ for each in room.__subclasses__() if f"{each.__name__}(" not in source]


def test_the_late_decisions_are_shown_with_their_filter(opened: MainWindow, hands: Hands) -> None:
    opened.go_to(Decisions(only_late=True))
    hands.wait()
    page: Any = opened.page("meetings")
    assert page.right.currentWidget() is page.decisions
    assert page.decisions.chips.current() == "late"


@pytest.mark.parametrize("step", [each for each in MeetingStep if each is not MeetingStep.PREPARE])
@pytest.mark.leaves_home
def test_a_link_to_a_meeting_that_is_gone_acts_on_no_other(opened: MainWindow, hands: Hands, step: MeetingStep) -> None:
    """« Convoquer » on a line of this morning must not convene the meeting that happens to be shown."""
    opened.go_to(OneMeeting())
    hands.wait()
    page: Any = opened.page("meetings")
    assert page.view.sheet is not None
    went: list[str] = []
    page.go = went.append
    opened.go_to(OneMeeting(999_999, step))
    hands.wait()
    assert not went


@pytest.mark.parametrize(
    "place", [places.OneMember(999_999), places.DuesOf(999_999), places.NewPayment(999_999), places.OneEvent(999_999)]
)
@pytest.mark.leaves_home
def test_a_link_to_a_record_that_is_gone_ends_somewhere(opened: MainWindow, hands: Hands, place: Place) -> None:
    """A list that is read again and again in search of it would never come to rest."""
    opened.go_to(place)
    hands.wait()
    assert not opened.context.runner.pending()
    assert opened.current_page() is opened.page(tab_of(place).key)


def test_a_payment_can_be_typed_on_the_first_visit_of_the_dues(opened: MainWindow, hands: Hands) -> None:
    hands.click(opened.page("home").payment_button)  # type: ignore[attr-defined]
    page: Any = opened.page("dues")
    assert page.isVisible()
    assert page.pile.row.isAncestorOf(QApplication.focusWidget())
