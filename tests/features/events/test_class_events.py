"""Test who is told that an event meant for a class is called off."""

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.features.events.commands.events import PostponeEvent, RegisterParticipant
from tests.helpers.dance_club import DanceClub
from tests.helpers.families import add_person
from tests.helpers.proofreading import proofread_letter
from tests.helpers.services.events import draft

pytestmark = pytest.mark.quick


@pytest.fixture
def club(app: Application) -> DanceClub:
    return DanceClub(app)


def list_recipients(app: Application, event_id: int) -> dict[str, bool]:
    """Return by name whether each listed recipient is ticked."""
    return {row.name: not row.exclusion_reason for row in app.event_letters.prepare_mailing(event_id).addressees}


def test_a_cancelled_lesson_is_announced_to_its_pupils_and_to_those_registered(club: DanceClub) -> None:
    app = club.app
    add_person(app, "Eva Petit", activity_ids=(club.eveil,))
    jade = add_person(app, "Jade Abel", activity_ids=(club.jazz,))
    lesson = app.events.create_event(draft("Jazz", date(2027, 2, 3), activity_id=club.jazz))
    app.events.register(RegisterParticipant(event_id=lesson, person_id=jade))
    app.events.cancel_event(lesson)

    assert list_recipients(app, lesson) == {"Jade Abel": True, "Bea Noel": True}


def test_those_yet_to_renew_are_listed_but_left_out(club: DanceClub) -> None:
    club.open_next_season()
    club.go_to(date(2027, 9, 6))
    lesson = club.app.events.create_event(draft("Jazz", date(2027, 9, 8), activity_id=club.jazz))
    club.app.events.cancel_event(lesson)

    assert list_recipients(club.app, lesson) == {"Bea Noel": False}


def test_a_pupil_who_did_not_register_is_not_told_that_her_registration_stands(club: DanceClub) -> None:
    app = club.app
    lesson = app.events.create_event(draft("Jazz", date(2027, 2, 3), activity_id=club.jazz))
    app.events.postpone(PostponeEvent(event_id=lesson, version=app.events.detail(lesson).row.version))

    letters = app.event_letters.prepare_mailing(lesson)
    (bea,) = letters.addressees
    _subject, text, *_rest = proofread_letter(letters, bea)
    assert "reporter" in text
    assert "inscription" not in text
