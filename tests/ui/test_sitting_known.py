"""A sitting does not ask again what the association knows."""

# ruff: noqa: F811  (fixtures are taken by name from the module beside)
from __future__ import annotations

from datetime import date

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from secretariat.bodies.commands import SaveMandate
from secretariat.bodies.rules import BodyKind, Function
from secretariat.directory.places import Sitting
from secretariat.meetings.commands import SaveAgendaItem
from secretariat.meetings.sitting.rules import Mode
from secretariat.ui.sitting.officer_names import whole_names
from tests.services.meetings_sample import assembly
from tests.services.test_newcomers import join
from tests.ui.test_sitting_keyboard import ENTER, Typist, home, typist, window  # noqa: F401
from tests.ui.windows import settle

KNOWN = ("Camille Morel", "Jean-Paul Martin", "Léa Martin", "Aïssa N’Diaye")


@pytest.mark.parametrize(
    ("typed", "whole"),
    [
        ("morel", "Camille Morel"),
        ("lea martin", "Léa Martin"),
        ("mor, aissa et Luc Petit", "Camille Morel, Aïssa N’Diaye et Luc Petit"),
        ("martin", "martin"),
        ("cam mor, lea mar", "Camille Morel, Léa Martin"),
        ("paul mar", "paul mar"),
        ("Léa Mart", "Léa Mart"),
        ("Paul Martin", "Paul Martin"),
        ("", ""),
    ],
)
def test_a_name_is_written_out_only_where_it_means_one_person(typed: str, whole: str) -> None:
    assert whole_names(typed, KNOWN) == whole


def test_the_officers_are_named_in_one_word(typist: Typist) -> None:
    """MEETINGS-19: « morel » went to the minutes as it was typed."""
    typist.enter("abei", "tram", "perd")
    typist.press(Qt.Key.Key_F6)
    typist.enter("aub", "khelifi", "martin, zoe")
    assert "zoe" in typist.page.opening.half_named.text()
    assert typist.page.opening.half_named.isVisible()
    typist.press(ENTER)
    sheet = typist.app.sitting.sheet(typist.sample.meeting_id)
    assert (sheet.chaired_by, sheet.secretary, sheet.tellers) == ("Claire Aubert", "Karim Khelifi", "Jean Martin, zoe")


def test_tab_goes_from_one_officer_to_the_next(typist: Typist) -> None:
    """A secretary's trial: it went to the answers, whence the secretary's name reached the door as an arrival."""
    typist.enter("abei", "tram", "perd")
    typist.press(Qt.Key.Key_F6)
    opening = typist.page.opening
    typist.type("aub")
    assert opening.chair.answers.isVisible()
    for following in (opening.secretary, opening.tellers):
        QTest.keyClick(typist.main.windowHandle(), Qt.Key.Key_Tab)
        assert following.hasFocus()


def test_the_secretary_of_the_association_is_proposed_once_there(typist: Typist) -> None:
    """MEETINGS-19: the mandates are known."""
    bodies = typist.app.bodies
    karim = next(each for each in bodies.person_choices() if each.name == "Karim Khelifi")
    bureau = next(each for each in bodies.bodies() if each.kind is BodyKind.BUREAU)
    bodies.save_mandate(
        SaveMandate(
            body_id=bureau.id,
            person_id=karim.person_id,
            organisation_id=karim.organisation_id,
            function=Function.SECRETARY,
            starts_on=date(2026, 1, 1),
        )
    )
    settle(typist.main)
    typist.enter("abei")
    assert typist.page.opening.secretary.text() == ""
    typist.enter("tram")
    assert typist.page.opening.secretary.text() == "Karim Khelifi"


def test_people_arrive_by_video_at_a_meeting_that_has_no_room(typist: Typist) -> None:
    """MEETINGS-19: « Salle » was its default."""
    assert typist.page.presence.door.chosen_mode is Mode.ROOM
    typist.main.go_to(Sitting(typist.app.meetings.save_meeting(assembly(room="", street="", postcode="", city=""))))
    settle(typist.main)
    assert typist.page.presence.door.chosen_mode is Mode.REMOTE


def test_who_joined_that_evening_is_put_on_the_roll_at_the_door(typist: Typist) -> None:
    door = typist.page.presence.door
    typist.enter("abei")
    assert door.newcomers.isHidden()
    typist.enter("tardi")
    assert door.newcomers.isVisible()
    late = join(typist.app, "Tardive", date(2027, 6, 17))
    door.newcomers.click()
    settle(typist.main)
    typist.enter("tardi")
    assert late in typist.app.sitting.moment(typist.sample.meeting_id).present


def test_what_succeeded_is_the_last_thing_said_and_stays_in_sight(typist: Typist) -> None:
    """MEETINGS-22: a message of success was overwritten at once, by what the same key went on to record."""
    notice = typist.main.overlay.notice.text
    typist.enter("abei", "tram", "perd")
    typist.page.opening.open.click()
    settle(typist.main)
    assert notice.text().startswith("Séance ouverte")
    typist.press(Qt.Key.Key_P, Qt.Key.Key_R, ENTER)
    assert typist.page.point().resolution.number == 2
    assert notice.text() == "Résolution 1 adoptée"


def test_the_next_point_is_called_by_the_number_that_the_agenda_shows(typist: Typist) -> None:
    """After the election, which is point 3, the button said « Passer à 3 »: the number of the resolution."""
    meeting = typist.sample.meeting_id
    typist.app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title="Local"))
    typist.app.voting.make_resolutions(meeting)
    settle(typist.main)
    typist.page.choose_point(typist.page.points[2].key)
    assert typist.page._following() == "4"
