"""What says that something lacks leads to the field where it is typed."""

from __future__ import annotations

from typing import Any

import pytest
from PySide6.QtWidgets import QApplication

from secretariat.association.records import Association
from secretariat.directory.places import Convening, OneMeeting, Particulars
from secretariat.meetings.records import Meeting
from secretariat.members.reads import contacts
from secretariat.ui.main_window import MainWindow
from tests.ui.hands import Hands
from tests.ui.screens import an_app, assembly, show

pytestmark = pytest.mark.leaves_home


def test_a_convocation_that_nobody_signs_leads_to_the_signatories(opened: MainWindow, hands: Hands) -> None:
    association = an_app(opened).association
    for each in association.signatories():
        association.remove_signatory(each.id)
    desk: Any = show(opened, "desk")
    hands.wait(1000)
    assert desk.message.change.text() == "Ajouter un signataire"
    hands.click(desk.message.change)
    dialog: Any = QApplication.activeModalWidget()
    assert dialog.section("signatories").isVisible()
    dialog.reject()


def test_a_convocation_without_a_seat_leads_to_the_address(opened: MainWindow, hands: Hands) -> None:
    with an_app(opened).store.write("Sample") as unit:
        unit.get(Association, 1).city = ""
    desk: Any = show(opened, "desk")
    hands.wait(1000)
    assert "adresse" in desk.message.change.text()
    hands.click(desk.message.change)
    dialog: Any = QApplication.activeModalWidget()
    assert dialog.section("association").isVisible()
    dialog.reject()


def test_a_convocation_without_a_place_leads_back_to_its_meeting(opened: MainWindow, hands: Hands) -> None:
    meeting_id = assembly(an_app(opened))
    with an_app(opened).store.write("Sample") as unit:
        meeting = unit.get(Meeting, meeting_id)
        meeting.room = meeting.street = meeting.city = meeting.video_link = ""
    opened.go_to(OneMeeting(meeting_id))
    hands.wait()
    before = opened.current_page()
    opened.go_to(Convening(meeting_id))
    hands.wait(1000)
    desk: Any = opened.current_page()
    assert "compléter" in desk.message.change.text()
    hands.click(desk.message.change)
    assert opened.current_page() is before is not desk


def test_the_profession_of_who_was_elected_is_typed_at_once(opened: MainWindow, hands: Hands) -> None:
    app = an_app(opened)
    today = app.today
    with app.store.read() as unit:
        who = next(iter(contacts(unit.session, today)))
    opened.go_to(Particulars(who.organisation_id, who.person_id))
    hands.wait(1000)
    dialog: Any = QApplication.activeModalWidget()
    hands.press("Ctrl+A")
    hands.type("Potier")
    assert (dialog.windowTitle(), dialog.form.value("profession")) == (who.name, "Potier")
    dialog.reject()
