"""What says that something lacks leads to the field where it is typed."""

from __future__ import annotations

from typing import Any

import pytest
from PySide6.QtWidgets import QApplication

from secretariat.core.routes import OfficerDetailsRoute
from secretariat.features.association.models import Association
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.routes import MeetingRoute, SendConvocationRoute
from secretariat.features.members.queries.members import load_contacts
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.ui.screens import assembly, get_app, show
from tests.helpers.ui.simulated_user import SimulatedUser

pytestmark = pytest.mark.leaves_home


def test_a_convocation_that_nobody_signs_leads_to_the_signatories(opened: MainWindow, hands: SimulatedUser) -> None:
    association = get_app(opened).association
    for signatory in association.signatories():
        association.remove_signatory(signatory.id)
    composer: Any = show(opened, "desk")
    hands.wait(1000)
    first_dialog: Any = QApplication.activeModalWidget()
    first_dialog.reject()
    hands.wait()
    assert composer.message.change.text() == "Compléter"
    hands.click(composer.message.change)
    dialog: Any = QApplication.activeModalWidget()
    assert list(dialog.form.fields) == ["signatory", "title"]
    dialog.reject()


def test_a_convocation_without_a_seat_leads_to_the_address(opened: MainWindow, hands: SimulatedUser) -> None:
    with get_app(opened).store.write("Sample") as unit:
        unit.get(Association, 1).city = ""
    composer: Any = show(opened, "desk")
    hands.wait(1000)
    assert not composer.foot.send.isEnabled()
    dialog: Any = QApplication.activeModalWidget()
    assert list(dialog.form.fields) == ["street", "postcode", "city"]
    dialog.reject()


def test_a_convocation_without_a_place_leads_back_to_its_meeting(opened: MainWindow, hands: SimulatedUser) -> None:
    meeting_id = assembly(get_app(opened))
    with get_app(opened).store.write("Sample") as unit:
        meeting = unit.get(Meeting, meeting_id)
        meeting.room = meeting.street = meeting.city = meeting.video_link = ""
    opened.go_to(MeetingRoute(meeting_id))
    hands.wait()
    before = opened.current_page()
    opened.go_to(SendConvocationRoute(meeting_id))
    hands.wait(1000)
    composer: Any = opened.current_page()
    assert "compléter" in composer.message.change.text()
    hands.click(composer.message.change)
    assert opened.current_page() is before is not composer


def test_the_profession_of_who_was_elected_is_typed_at_once(opened: MainWindow, hands: SimulatedUser) -> None:
    app = get_app(opened)
    today = app.today
    with app.store.read() as unit:
        who = next(iter(load_contacts(unit.session, today)))
    opened.go_to(OfficerDetailsRoute(who.organisation_id, who.person_id))
    hands.wait(1000)
    dialog: Any = QApplication.activeModalWidget()
    hands.press("Ctrl+A")
    hands.type("Potier")
    assert (dialog.windowTitle(), dialog.form.value("profession")) == (who.name, "Potier")
    dialog.reject()
