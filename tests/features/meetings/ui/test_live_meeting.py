"""Test running a live meeting from the keyboard alone, on the real services."""

from __future__ import annotations

import pytest
from PySide6.QtCore import Qt

from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn, MeetingCheckOut
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.rules.vote_enums import BallotChoice, ResolutionState, VoteProcedure
from secretariat.features.meetings.ui.live_meeting.page import LiveMeetingPage
from tests.helpers.services.board_sample import at
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.live_meeting import LiveMeetingDriver, check_in_people, open_live_meeting
from tests.helpers.ui.live_meeting import driver as driver
from tests.helpers.ui.live_meeting import notice_texts as notice_texts


def test_typing_three_letters_and_enter_checks_a_member_in(driver: LiveMeetingDriver) -> None:
    assert driver.page.focusWidget() is driver.page.presence.check_in.arrival.field

    driver.clock.instant = at(14, 51)
    driver.type("gue")
    assert [line.text for line in driver.page.presence.check_in.arrival.results.lines()] == ["Léa Guérin"]
    driver.key(Qt.Key.Key_Return)
    live = driver.page.live
    assert live is not None
    assert live.is_present(driver.people["Léa"])
    assert driver.page.presence.movements.lines()[0].right == "14\u00a0h\u00a051"
    assert driver.page.presence.quorum.gauge.accessibleName().startswith("Quorum\u00a0: 1 ")
    assert driver.page.presence.check_in.arrival.field.text() == ""

    # Entering her again shows when she arrived, and records nothing.
    driver.type("lgue")
    driver.key(Qt.Key.Key_Return)
    assert "14\u00a0h\u00a051" in driver.page.presence.check_in.status_strip.detail.text()
    assert len(driver.app.live_meeting.detail(driver.meeting).movements) == 1


def test_an_arrival_is_shown_without_reading_the_roll_again(
    driver: LiveMeetingDriver, monkeypatch: pytest.MonkeyPatch
) -> None:
    check_in_people(driver, 1)  # the first one freezes the roll
    reads: list[int] = []
    load_detail = driver.app.live_meeting.detail
    monkeypatch.setattr(driver.app.live_meeting, "detail", lambda id_: reads.append(id_) or load_detail(id_))

    driver.type("kh")
    driver.key(Qt.Key.Key_Return)
    driver.type("delm")
    driver.key(Qt.Key.Key_Return)

    assert driver.page.live is not None
    assert len(driver.page.live.snapshot.present) == 3
    assert not reads
    again = load_detail(driver.meeting).snapshot()
    assert driver.page.live.snapshot.present == again.present
    assert driver.page.live.snapshot.quorum == again.quorum


def test_departure_button_is_beside_the_check_in_field(driver: LiveMeetingDriver) -> None:
    """Regression: only the recusal link was visible, and a recusal leaves the person in the quorum."""
    open_live_meeting(driver, 12)
    panel = driver.page.presence.check_in
    assert panel.departure.isVisible()
    panel.departure.click()
    assert panel.leaver.isVisible()
    assert not panel.departure.isVisible()
    assert_no_cut_text(panel)


def test_digit_chooses_a_search_result(driver: LiveMeetingDriver) -> None:
    driver.type("l")
    lines = driver.page.presence.check_in.arrival.results.lines()
    assert len(lines) > 1
    assert [line.key for line in lines[:2]] == ["1", "2"]

    driver.type("2")
    assert driver.page.live is not None
    assert driver.page.live.is_present(lines[1].id)


def test_ctrl_enter_checks_in_by_video(driver: LiveMeetingDriver) -> None:
    driver.type("roy")
    driver.key(Qt.Key.Key_Return, Qt.KeyboardModifier.ControlModifier)
    assert driver.page.live is not None
    assert driver.page.live.snapshot.quorum.remote == 1


def test_open_button_is_enabled_only_with_a_quorum(driver: LiveMeetingDriver) -> None:
    check_in_people(driver, 8)
    assert not driver.page.opening.open_button.isEnabled()
    assert not driver.page.opening.quorum_failure_button.isHidden()
    assert "8 pour un quorum de 9" in driver.page.opening.strip.detail.text()

    # With a ninth member, Enter opens the meeting.
    driver.app.live_meeting.check_in(MeetingCheckIn(meeting_id=driver.meeting, party_id=driver.people["Quentin"]))
    driver.settle()
    driver.page.setFocus()
    driver.key(Qt.Key.Key_Return)

    detail = driver.app.live_meeting.detail(driver.meeting)
    assert detail.opened_at is not None
    assert detail.chaired_by == "Alix Renard"


def test_opening_panel_warns_until_the_meeting_is_convened(driver: LiveMeetingDriver) -> None:
    assert driver.page.opening.unsent_strip.isVisible()
    driver.app.meetings.convene(driver.meeting)
    driver.settle()
    assert not driver.page.opening.unsent_strip.isVisible()


def test_quorum_failure_is_recorded_and_offers_a_second_meeting(driver: LiveMeetingDriver) -> None:
    check_in_people(driver, 5)
    driver.page.context.ask = lambda *_args, **_more: True
    driver.page.opening.quorum_failure_button.click()
    driver.settle()
    assert driver.app.meetings.detail(driver.meeting).state is MeetingState.QUORUM_FAILED
    assert driver.page.closed.isVisible()
    assert driver.page.closed.second.isVisible()


def test_undoing_a_quorum_failure_returns_to_check_in(driver: LiveMeetingDriver) -> None:
    check_in_people(driver, 5)
    driver.page.context.ask = lambda *_args, **_more: True
    driver.page.opening.quorum_failure_button.click()
    driver.settle()
    driver.app.undo()
    driver.settle()
    assert driver.app.live_meeting.detail(driver.meeting).opened_at is None
    assert driver.page.opening.isVisible()


def test_a_resolution_is_voted_from_the_keyboard_alone(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver)
    assert driver.page.vote.isVisible()

    driver.key(Qt.Key.Key_P)  # opens the vote
    assert driver.states()[0] is ResolutionState.OPEN
    driver.type("12")
    driver.key(Qt.Key.Key_C)
    driver.type("3")
    assert not driver.page.vote.proclaim.isEnabled()
    assert "2 voix" in driver.page.vote.strip.text.text()

    # A moves to the abstentions, and R gives them the remaining votes.
    driver.key(Qt.Key.Key_A)
    driver.key(Qt.Key.Key_R)
    assert [driver.page.vote.boxes[choice].value for choice in driver.page.vote.boxes][:3] == [12, 3, 2]
    assert driver.page.vote.proclaim.isEnabled()
    assert "adoptée" in driver.page.vote.strip.text.text()

    driver.key(Qt.Key.Key_Return)
    first = driver.app.voting.resolutions(driver.meeting)[0]
    assert first.state is ResolutionState.ADOPTED
    assert first.figures is not None
    assert (first.figures.tally.for_count, first.figures.tally.against_count) == (12, 3)
    point = driver.page.current_point()
    assert point is not None
    assert point.title == "Budget 2027"

    driver.key(Qt.Key.Key_Return)  # opens the second vote
    driver.key(Qt.Key.Key_R)  # all of them for
    driver.key(Qt.Key.Key_Return)
    second = driver.app.voting.resolutions(driver.meeting)[1].figures
    assert second is not None
    assert second.is_unanimous


def test_vote_with_missing_votes_is_proclaimed_only_once_explained(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver)
    driver.key(Qt.Key.Key_P)
    driver.type("16")
    driver.key(Qt.Key.Key_Return)
    assert driver.states()[0] is ResolutionState.OPEN
    assert not driver.page.vote.explanation.isHidden()

    driver.page.vote.explanation.setFocus()
    driver.type("Une personne dehors")
    driver.key(Qt.Key.Key_Return)
    figures = driver.app.voting.resolutions(driver.meeting)[0].figures
    assert figures is not None
    assert figures.explanation == "Une personne dehors"


def test_undo_button_of_an_arrival_undoes_the_arrival_and_not_the_count(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver, 12)

    # Check a latecomer in, then start a count.
    driver.page.edit_record()
    live = driver.page.live
    assert live is not None
    latecomer = next(person for person in driver.people.values() if not live.is_present(person))
    driver.type(live.name(latecomer))
    driver.key(Qt.Key.Key_Return)

    driver.page.setFocus()
    driver.key(Qt.Key.Key_P)
    driver.type("9")
    driver.page.vote.flush_autosave()
    driver.settle()

    driver.page.presence.check_in.undo.click()
    driver.settle()
    assert driver.page.live is not None
    assert not driver.page.live.is_present(latecomer)
    assert driver.page.vote.boxes[BallotChoice.FOR].value == 9


def test_check_in_status_is_hidden_when_another_meeting_is_shown(driver: LiveMeetingDriver) -> None:
    driver.type("gue")
    driver.key(Qt.Key.Key_Return)
    assert driver.page.presence.check_in.status_strip.isVisible()
    other = SaveMeeting(kind=MeetingKind.BOARD, held_on=at(15, 0).date(), starts=at(15, 0).time())
    driver.page.show_record(driver.app.meetings.save_meeting(other))
    driver.settle()
    assert not driver.page.presence.check_in.status_strip.isVisible()


def test_vote_shortcuts_do_not_act_in_a_text_field(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver)
    driver.key(Qt.Key.Key_P)
    driver.page.edit_record()
    driver.type("pca")
    assert driver.page.presence.check_in.arrival.field.text() == "pca"
    assert {box.value for box in driver.page.vote.boxes.values()} == {0}


def test_departing_member_keeps_a_vote_only_by_giving_a_proxy(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver)

    # F3 asks who leaves, then who takes the proxy.
    driver.clock.instant = at(15, 48)
    driver.key(Qt.Key.Key_F3)
    driver.type("delm")
    driver.key(Qt.Key.Key_Return)
    driver.type("gue")
    driver.key(Qt.Key.Key_Return)

    live = driver.page.live
    assert live is not None
    assert live.snapshot.votes == 17
    assert len(live.snapshot.present) == 16
    assert live.snapshot.represented == {driver.people["Hugo"]: driver.people["Léa"]}
    assert driver.page.presence.movements.lines()[0].detail == "départ, pouvoir à Léa Guérin"

    driver.key(Qt.Key.Key_F3)
    driver.type("roy")
    driver.key(Qt.Key.Key_Return)
    driver.key(Qt.Key.Key_Return)  # without a proxy
    assert driver.page.live is not None
    assert driver.page.live.snapshot.votes == 16


def test_a_lost_quorum_blocks_the_vote(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver, 9)
    driver.key(Qt.Key.Key_P)
    driver.key(Qt.Key.Key_R)
    assert driver.page.vote.proclaim.isEnabled()

    # One of the nine leaves without giving a proxy.
    driver.key(Qt.Key.Key_F3)
    driver.type("delm")
    driver.key(Qt.Key.Key_Return)
    driver.key(Qt.Key.Key_Return)
    assert "quorum" in driver.page.vote.strip.text.text().lower()
    assert not driver.page.vote.proclaim.isEnabled()


def test_roll_call_is_answered_with_the_keys_p_c_and_a(driver: LiveMeetingDriver) -> None:
    driver.app.voting.set_method(driver.app.voting.resolutions(driver.meeting)[0].id, VoteProcedure.ROLL_CALL)
    open_live_meeting(driver, 9)
    driver.key(Qt.Key.Key_Return)
    assert driver.page.vote.voters.isVisible()

    for letter in (Qt.Key.Key_P, Qt.Key.Key_C, Qt.Key.Key_A, *[Qt.Key.Key_P] * 6):
        driver.key(letter)
    boxes = driver.page.vote.boxes.values()
    assert [box.value for box in boxes][:3] == [7, 1, 1]
    driver.key(Qt.Key.Key_Return)
    assert driver.states()[0] is ResolutionState.ADOPTED


def test_secret_ballot_marks_who_voted_and_hides_its_counts_on_the_room_screen(driver: LiveMeetingDriver) -> None:
    resolution = driver.app.voting.resolutions(driver.meeting)[0]
    driver.app.voting.set_method(resolution.id, VoteProcedure.SECRET)
    open_live_meeting(driver, 9)
    driver.key(Qt.Key.Key_Return)

    driver.page.vote.voters.list.setFocus()
    driver.key(Qt.Key.Key_Return)
    detail = driver.app.voting.vote_detail(resolution.id)
    assert detail.voted_votes == 1
    assert {row.choice for row in detail.voters} == {None}

    # Count eight votes for and one blank, with the room screen shown.
    driver.page.show_screen()
    driver.key(Qt.Key.Key_P)
    driver.type("8")
    driver.key(Qt.Key.Key_B)
    driver.type("1")
    screen = driver.page.screen_window
    assert screen is not None
    assert screen._counts.isHidden()

    driver.page.vote.explanation.setText("Urne")
    driver.page.setFocus()
    driver.key(Qt.Key.Key_Return)
    figures = driver.app.voting.resolutions(driver.meeting)[0].figures
    assert figures is not None
    assert (figures.tally.for_count, figures.tally.blank_count) == (8, 1)
    screen.close()


def test_member_is_recused_from_one_vote_by_keyboard(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver)
    driver.key(Qt.Key.Key_D)
    driver.type("delm")
    driver.key(Qt.Key.Key_Return)
    driver.type("Parent du cocontractant")
    driver.key(Qt.Key.Key_Return)

    assert driver.states()[0] is ResolutionState.PENDING
    (row,) = driver.app.voting.resolutions(driver.meeting)[0].recused
    assert (row.name, row.reason) == ("Hugo Delmas", "Parent du cocontractant")
    preview = driver.page.vote.compute_preview()
    assert preview is not None
    assert preview.present == 16


def test_note_is_attached_to_the_current_item_and_its_field_closes(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver)
    driver.page.new_record()
    driver.type("La subvention arrive.")
    driver.key(Qt.Key.Key_Return)

    (note,) = driver.app.live_meeting.detail(driver.meeting).notes
    point = driver.page.current_point()
    assert point is not None
    assert note.agenda_item_id == point.item_id
    assert "subvention" in driver.page.agenda.notes.text.text()
    assert driver.page.agenda.notes.field.isHidden()


def test_voting_is_disabled_while_the_meeting_is_paused(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver)
    driver.page.header.pause.click()
    driver.settle()
    assert not driver.page.vote.proclaim.isEnabled()
    assert "Suspendue" in driver.page.header.pill.text

    driver.page.header.pause.click()
    driver.settle()
    assert driver.page.vote.proclaim.isEnabled()


def test_reopened_page_shows_the_count_in_progress(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver)
    driver.key(Qt.Key.Key_P)
    driver.type("9")
    driver.page.vote.flush_autosave()
    driver.settle()

    again = LiveMeetingPage(driver.page.context)
    again.show()
    again.show_record(driver.meeting)
    driver.settle()
    assert again.vote.isVisible()
    assert again.vote.boxes[next(iter(again.vote.boxes))].value == 9
    again.close()
    again.deleteLater()


def test_a_vote_that_was_proclaimed_keeps_its_voters_when_people_leave(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver)
    first = driver.page.points[0].key
    for key in (Qt.Key.Key_P, Qt.Key.Key_R, Qt.Key.Key_Return):
        driver.key(key)

    driver.clock.instant = at(15, 20)
    driver.app.live_meeting.check_out(MeetingCheckOut(meeting_id=driver.meeting, party_id=driver.people["Hugo"]))
    driver.settle()

    driver.page.choose_point(first)
    driver.settle()
    assert driver.page.vote.entry is not None
    assert driver.page.vote.entry.voters.votes == 17


def test_late_load_does_not_return_to_the_previous_item(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver)
    before, after = (point.key for point in driver.page.points[:2])
    assert driver.page.current_key == before
    driver.page.choose_point(after)
    driver.page.choose_point(before)
    driver.page.choose_point(after)
    driver.settle()
    assert driver.page.current_key == after


def test_closing_the_meeting_first_asks_about_unvoted_resolutions(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver)
    asked: list[str] = []
    driver.page.context.ask = lambda _parent, title, text="", **_more: asked.append(text) or True

    driver.page.header.end.click()
    driver.settle()
    assert asked
    assert "Budget 2027" in asked[0]
    assert driver.app.meetings.detail(driver.meeting).state is MeetingState.CLOSED
    assert driver.page.closed.isVisible()


@pytest.mark.parametrize("size", [(911, 500), (1366, 720), (1920, 1000)])
def test_page_cuts_no_text_and_is_accessible_at_each_size(driver: LiveMeetingDriver, size: tuple[int, int]) -> None:
    driver.page.resize(*size)
    driver.settle()
    assert_no_cut_text(driver.page, allow_elided=True)

    driver.type("e")
    assert driver.page.height() == size[1]
    driver.key(Qt.Key.Key_Escape)

    open_live_meeting(driver)
    driver.key(Qt.Key.Key_P)
    driver.type("12")
    driver.settle()
    assert driver.page.width() == size[0]
    assert_accessible(driver.page)
    assert_no_cut_text(driver.page, allow_elided=True)

    driver.key(Qt.Key.Key_R)
    driver.key(Qt.Key.Key_Return)
    assert_no_cut_text(driver.page, allow_elided=True)

    driver.page.show_officers()
    assert_no_cut_text(driver.page, allow_elided=True)


def test_a_president_who_is_away_is_not_proposed_for_the_chair(driver: LiveMeetingDriver) -> None:
    """Regression: the minutes named an absent president as the chair."""
    chair = driver.page.opening.chair.field  # type: ignore[union-attr]
    president = driver.page.live.detail.president_id  # type: ignore[union-attr]
    assert president is not None
    assert not chair.text()

    driver.app.live_meeting.check_in(MeetingCheckIn(meeting_id=driver.meeting, party_id=president))
    driver.settle()
    assert chair.text() == driver.page.live.name(president)  # type: ignore[union-attr]
