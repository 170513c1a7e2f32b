"""Test that a live meeting has no dead end: announced keys work, and a refused entry can be corrected in place."""

# ruff: noqa: F811
from __future__ import annotations

from datetime import date

import pytest
from PySide6.QtWidgets import QWidget

from secretariat.core.field_copying import copy_fields
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import MeetingKind, TieBreak
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.rules.states import Ballot
from secretariat.features.meetings.ui.election_setup_dialog import ElectionSetupDialog
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.voting.commands import RecordRound
from secretariat.features.meetings.voting.service.election_rounds import LotRequiredError
from tests.helpers.services.voting_sample import set_rule
from tests.helpers.ui.live_meeting import LiveMeetingDriver, check_in_people, driver, notice_texts  # noqa: F401  (fixtures)
from tests.helpers.ui.live_meeting_election import answer
from tests.helpers.ui.live_meeting_voting_methods import assert_accessible_and_uncut, elect, open_on_first_resolution
from tests.helpers.ui.signing_steps import dialog
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.voting_steps import choose_voting_method, count_boxes, read_result_strip

SMALL = (911, 485)


def is_fully_visible(widget: QWidget) -> bool:
    return widget.visibleRegion().boundingRect() == widget.rect()


def enter_three_candidates(driver: LiveMeetingDriver, user: SimulatedUser, seats: str = "") -> ElectionSetupDialog:
    """Open the candidates dialog for a new bureau, add two names and type a third without adding it."""
    open_on_first_resolution(driver, user, size=SMALL)
    choose_voting_method(user, 3)
    asked = dialog(ElectionSetupDialog)
    asked.form.restore_draft({"body_id": CommitteeKind.BUREAU} | ({"seats": seats} if seats else {}))
    for name in ("Basile", "Clémence"):
        asked.person.setText(name)
        asked.add_candidate()
        user.wait()
    user.type("damien")
    return asked


def test_seats_default_to_the_number_of_candidates_and_the_term_can_be_entered_last(
    driver: LiveMeetingDriver, user: SimulatedUser
) -> None:
    asked = enter_three_candidates(driver, user)
    assert asked.form.fields["term_months"].isVisible()
    asked.form.restore_draft({"term_months": 24})
    user.press("Ctrl+Return")
    user.wait()
    (election,) = driver.app.voting.elections(driver.meeting)
    assert election.seats == len(election.active_candidates) == 3
    assert election.term_months == 24
    assert driver.page.current_key == f"election:{election.id}"


@pytest.mark.parametrize("is_by_keys", [False, True], ids=["by mouse", "by keyboard"])
def test_list_longer_than_the_seats_leads_back_to_the_seats_field(
    driver: LiveMeetingDriver, user: SimulatedUser, is_by_keys: bool
) -> None:
    enter_three_candidates(driver, user, seats="2")
    user.press("Ctrl+Return")
    driver.page.activateWindow()
    user.wait()
    assert is_fully_visible(driver.page.vote.card.candidates_button)
    assert_accessible_and_uncut(driver)

    if is_by_keys:
        choose_voting_method(user, 3)
    else:
        user.click(driver.page.vote.card.candidates_button)
    form = dialog(ElectionSetupDialog).form
    assert form.value("seats") == "2"
    assert form.fields["seats"].state == "warning"

    form.restore_draft({"seats": "3"})
    user.press("Ctrl+Return")
    user.wait()
    assert driver.app.voting.elections(driver.meeting)[0].seats == 3


def count_tied_round(driver: LiveMeetingDriver, user: SimulatedUser) -> int:
    """Count an approval round in which one candidate leads and two tie for the other seat; return the election's id."""
    election = elect(driver, user, 2, "Basile", "Clémence", "Damien")
    choose_voting_method(user, 2)
    user.press("Return")
    count_boxes(user, 17, 0, 0, 15, 2, 9, 8, 9, 8)
    return election


def test_where_the_statutes_are_silent_a_tie_may_go_to_the_next_round(
    driver: LiveMeetingDriver, user: SimulatedUser
) -> None:
    driver.app.association.set_statute(
        SetStatute(
            meeting_kind=MeetingKind.BOARD, name="tie_break", value=None, effective_on=date(2021, 1, 1), is_silent=True
        )
    )
    election = count_tied_round(driver, user)

    view = driver.page.election
    driver.page.resize(*SMALL)
    user.wait()
    assert read_result_strip(driver.page)[2] == "Passer au tour 2"
    assert view.main.isEnabled()
    assert view.lot.isVisible()
    assert_accessible_and_uncut(driver)

    user.click(view.main)
    assert [line.state.text for line in view.candidates.lines.values()] == ["Élu", "Égalité", "Égalité"]

    # The last round ties again, and only a lot can settle it.
    user.press("Return")
    count_boxes(user, 17, 0, 0, 9, 8, 9, 8)
    assert not view.main.isEnabled()
    user.click(view.lot)
    user.click(view.main)
    ended = driver.app.voting.election(election)
    assert sorted(candidate.elected_in or 0 for candidate in ended.candidates) == [0, 1, 2]

    # The round that left the tie can still be corrected from the minutes.
    driver.app.live_meeting.close_meeting(driver.meeting)
    first = ended.round_rows[0]
    driver.app.minutes.correct_round(copy_fields(RecordRound, first, round_id=first.id, against={}))


def test_statutes_that_draw_lots_give_a_tie_no_further_round(driver: LiveMeetingDriver, user: SimulatedUser) -> None:
    set_rule(driver.app, "tie_break", TieBreak.LOT.value)
    (round_,) = driver.app.voting.election(count_tied_round(driver, user)).round_rows
    assert not driver.page.election.main.isEnabled()
    with pytest.raises(LotRequiredError):
        driver.app.voting.close_round(round_.id, leaves_tie=True)


def test_enter_in_the_empty_arrival_field_opens_the_meeting_unless_pressed_twice_in_a_row(
    driver: LiveMeetingDriver, user: SimulatedUser
) -> None:
    page = driver.page
    page.resize(*SMALL)
    page.activateWindow()
    check_in_people(driver)
    assert is_fully_visible(page.opening.open_button)
    page.presence.check_in._repeat_guard.setInterval(60_000)  # however slow the computer

    user.type("gue")
    user.press("Return", "Return")
    assert driver.app.live_meeting.detail(driver.meeting).opened_at is None

    page.presence.check_in._repeat_guard.stop()
    user.press("Return")
    assert driver.app.live_meeting.detail(driver.meeting).opened_at is not None


def test_last_item_offers_to_close_the_meeting_after_confirmation(
    driver: LiveMeetingDriver, user: SimulatedUser
) -> None:
    driver.app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=driver.meeting, title="Divers", ballot=Ballot.NONE))
    open_on_first_resolution(driver, user)
    for row in driver.app.voting.resolutions(driver.meeting):
        driver.app.voting.mark_not_put_to_vote(row.id, "Retirée par son auteur")
    user.wait()

    driver.page.choose_point(next(point.key for point in driver.page.points if point.title == "Divers"))
    user.wait()
    assert driver.focus() == driver.page.discussion.next
    assert driver.page.discussion.next.text() == "Lever la séance"

    asked = answer(driver)
    user.press("Return")
    assert [title for title, _text in asked] == ["Lever la séance ?"]
    assert driver.app.live_meeting.detail(driver.meeting).closed_at is not None


@pytest.mark.parametrize("key", ["Return", "Esc", "F3"])
def test_on_a_small_window_the_quorum_comes_back_after_a_note(
    driver: LiveMeetingDriver, user: SimulatedUser, key: str
) -> None:
    open_on_first_resolution(driver, user, size=SMALL)
    driver.page.new_record()
    user.type("Vu")
    user.press(key)
    assert driver.page.presence.isVisible()
    assert not driver.page.agenda.isVisible()


def test_amendment_opens_with_one_key_and_its_author_is_completed(
    driver: LiveMeetingDriver, user: SimulatedUser
) -> None:
    first = open_on_first_resolution(driver, user)
    driver.app.voting.amend(first, "Tout.")

    user.type("t")
    user.wait(1000)
    asked = dialog(FactDialog)
    asked.form.restore_draft({"text": "Rien.", "amended_by": "xyz"})
    asked.submit()
    assert asked.form.invalid_keys() == ("amended_by",)

    user.type("gue")
    user.press("Return")
    assert asked.form.value("amended_by") == "Léa Guérin"

    user.press("Ctrl+Return")
    items = driver.app.minutes.page(driver.meeting).facts.all_items
    assert [resolution.amended_by for item in items for resolution in item.resolutions if resolution.id == first] == [
        "Léa Guérin"
    ]
