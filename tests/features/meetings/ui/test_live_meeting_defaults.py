"""Test that a live meeting proposes and completes what the association already knows."""

# ruff: noqa: F811  (fixtures are taken by name from the module beside)
from __future__ import annotations

from datetime import date

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from secretariat.features.committees.commands import SaveMandate
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.routes import LiveMeetingRoute
from secretariat.features.meetings.rules.presence import ParticipationMode
from secretariat.features.meetings.ui.live_meeting.name_completion import complete_names
from tests.helpers.services.meeting_newcomers import join
from tests.helpers.services.meetings_sample import build_assembly
from tests.helpers.ui.live_meeting_keyboard import ENTER, Typist, typist  # noqa: F401
from tests.helpers.ui.windows import settle

KNOWN_NAMES = ("Camille Morel", "Jean-Paul Martin", "Léa Martin", "Aïssa N’Diaye")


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
def test_name_is_completed_only_when_it_matches_one_person(typed: str, whole: str) -> None:
    assert complete_names(typed, KNOWN_NAMES) == whole


def test_officers_of_the_meeting_are_completed_from_one_word(typist: Typist) -> None:
    """Regression: « morel » went into the minutes as it was typed."""
    typist.enter("abei", "tram", "perd")
    typist.press(Qt.Key.Key_F6)
    typist.enter("aub", "khelifi", "martin, zoe")
    assert "zoe" in typist.page.opening.name_warning.text()
    assert typist.page.opening.name_warning.isVisible()

    typist.press(ENTER)
    detail = typist.app.live_meeting.detail(typist.sample.meeting_id)
    assert (detail.chaired_by, detail.secretary, detail.tellers) == (
        "Claire Aubert",
        "Karim Khelifi",
        "Jean Martin, zoe",
    )


def test_tab_goes_from_one_officer_to_the_next(typist: Typist) -> None:
    """Regression: Tab went to the search results, and the secretary's name was then taken as an arrival."""
    typist.enter("abei", "tram", "perd")
    typist.press(Qt.Key.Key_F6)
    opening = typist.page.opening
    typist.type("aub")
    assert opening.chair.results.isVisible()
    for following in (opening.secretary, opening.tellers):
        QTest.keyClick(typist.main.windowHandle(), Qt.Key.Key_Tab)
        assert following.hasFocus()


def test_secretary_of_the_association_is_proposed_once_checked_in(typist: Typist) -> None:
    committees = typist.app.committees
    karim = next(choice for choice in committees.person_choices() if choice.name == "Karim Khelifi")
    bureau = next(committee for committee in committees.committees() if committee.kind is CommitteeKind.BUREAU)
    committees.save_mandate(
        SaveMandate(
            body_id=bureau.id,
            person_id=karim.person_id,
            organisation_id=karim.organisation_id,
            function=MandateFunction.SECRETARY,
            starts_on=date(2026, 1, 1),
        )
    )
    settle(typist.main)

    typist.enter("abei")
    assert typist.page.opening.secretary.text() == ""
    typist.enter("tram")
    assert typist.page.opening.secretary.text() == "Karim Khelifi"


def test_check_in_defaults_to_video_for_a_meeting_without_a_room(typist: Typist) -> None:
    assert typist.page.presence.check_in.chosen_mode is ParticipationMode.ROOM
    typist.main.go_to(
        LiveMeetingRoute(typist.app.meetings.save_meeting(build_assembly(room="", street="", postcode="", city="")))
    )
    settle(typist.main)
    assert typist.page.presence.check_in.chosen_mode is ParticipationMode.REMOTE


def test_new_member_is_added_to_the_roll_from_the_check_in_panel(typist: Typist) -> None:
    panel = typist.page.presence.check_in
    typist.enter("abei")
    assert panel.newcomers.isHidden()

    typist.enter("tardi")
    assert panel.newcomers.isVisible()

    newcomer = join(typist.app, "Tardive", date(2027, 6, 17))
    panel.newcomers.click()
    settle(typist.main)
    typist.enter("tardi")
    assert newcomer in typist.app.live_meeting.snapshot(typist.sample.meeting_id).present


def test_success_notice_is_not_overwritten_by_what_follows(typist: Typist) -> None:
    """Regression: the notice was overwritten at once by the next thing that the same key recorded."""
    notice = typist.main.overlay.notice.text
    typist.enter("abei", "tram", "perd")
    typist.page.opening.open_button.click()
    settle(typist.main)
    assert notice.text().startswith("Séance ouverte")

    typist.press(Qt.Key.Key_P, Qt.Key.Key_R, ENTER)
    assert typist.page.current_point().resolution.number == 2
    assert notice.text() == "Résolution 1 adoptée"


def test_next_item_is_named_by_its_agenda_number(typist: Typist) -> None:
    """Regression: after the election, which is item 3, the button gave the number of the next resolution."""
    meeting = typist.sample.meeting_id
    typist.app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title="Local"))
    typist.app.voting.create_resolutions_from_agenda(meeting)
    settle(typist.main)
    typist.page.choose_point(typist.page.points[2].key)
    assert typist.page._format_next_point() == "4"


def test_the_secretary_is_suggested_but_a_full_name_stays_as_typed(typist: Typist) -> None:
    typist.enter("tram")
    opening = typist.page.opening
    opening.secretary.setFocus()
    typist.type("Karim Khelif")
    assert opening.secretary.is_list_open
    typist.press(ENTER)
    assert opening.secretary.text() == "Karim Khelif"
    assert opening.tellers.hasFocus()
