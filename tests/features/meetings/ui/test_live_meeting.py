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
from tests.helpers.ui.live_meeting import Held, check_in_people, open_sitting
from tests.helpers.ui.live_meeting import held as held
from tests.helpers.ui.live_meeting import notice_texts as notice_texts


def test_typing_three_letters_and_enter_checks_a_member_in(held: Held) -> None:
    assert held.page.focusWidget() is held.page.presence.check_in.arrival.field

    held.clock.instant = at(14, 51)
    held.type("gue")
    assert [line.text for line in held.page.presence.check_in.arrival.results.lines()] == ["Léa Guérin"]
    held.key(Qt.Key.Key_Return)
    live = held.page.live
    assert live is not None
    assert live.is_present(held.people["Léa"])
    assert held.page.presence.movements.lines()[0].right == "14\u00a0h\u00a051"
    assert held.page.presence.quorum.gauge.accessibleName().startswith("Quorum\u00a0: 1 ")
    assert held.page.presence.check_in.arrival.field.text() == ""

    held.type("lgue")
    held.key(Qt.Key.Key_Return)
    assert "14\u00a0h\u00a051" in held.page.presence.check_in.status_strip.detail.text()
    assert len(held.app.live_meeting.detail(held.meeting).movements) == 1


def test_an_arrival_is_shown_without_reading_the_roll_again(held: Held, monkeypatch: pytest.MonkeyPatch) -> None:
    check_in_people(held, 1)  # the first one freezes the roll
    reads: list[int] = []
    load_detail = held.app.live_meeting.detail
    monkeypatch.setattr(held.app.live_meeting, "detail", lambda id_: reads.append(id_) or load_detail(id_))

    held.type("kh")
    held.key(Qt.Key.Key_Return)
    held.type("delm")
    held.key(Qt.Key.Key_Return)

    assert held.page.live is not None
    assert len(held.page.live.snapshot.present) == 3
    assert not reads
    again = load_detail(held.meeting).snapshot()
    assert held.page.live.snapshot.present == again.present
    assert held.page.live.snapshot.quorum == again.quorum


def test_departure_button_is_beside_the_check_in_field(held: Held) -> None:
    """Regression: only the recusal link was visible, and a recusal leaves the person in the quorum."""
    open_sitting(held, 12)
    panel = held.page.presence.check_in
    assert panel.departure.isVisible()
    panel.departure.click()
    assert panel.leaver.isVisible()
    assert not panel.departure.isVisible()
    assert_no_cut_text(panel)


def test_digit_chooses_a_search_result_and_ctrl_enter_checks_in_by_video(held: Held) -> None:
    held.type("l")
    lines = held.page.presence.check_in.arrival.results.lines()
    assert len(lines) > 1
    assert [line.key for line in lines[:2]] == ["1", "2"]

    held.type("2")
    assert held.page.live is not None
    assert held.page.live.is_present(lines[1].id)

    held.type("roy")
    held.key(Qt.Key.Key_Return, Qt.KeyboardModifier.ControlModifier)
    assert held.page.live.snapshot.quorum.remote == 1


def test_open_button_is_enabled_only_with_a_quorum(held: Held) -> None:
    check_in_people(held, 8)
    assert not held.page.opening.open.isEnabled()
    assert not held.page.opening.failed.isHidden()
    assert "8 pour un quorum de 9" in held.page.opening.strip.detail.text()

    check_in_people(held, 0)
    held.app.live_meeting.check_in(MeetingCheckIn(meeting_id=held.meeting, party_id=held.people["Quentin"]))
    held.settle()
    held.page.setFocus()
    held.key(Qt.Key.Key_Return)

    detail = held.app.live_meeting.detail(held.meeting)
    assert detail.opened_at is not None
    assert detail.chaired_by == "Alix Renard"


def test_opening_panel_warns_until_the_meeting_is_convened(held: Held) -> None:
    assert held.page.opening.unsent.isVisible()
    held.app.meetings.convene(held.meeting)
    held.settle()
    assert not held.page.opening.unsent.isVisible()


def test_quorum_failure_is_recorded_and_offers_a_second_meeting(held: Held) -> None:
    check_in_people(held, 5)
    held.page.context.ask = lambda *_args, **_more: True
    held.page.opening.failed.click()
    held.settle()
    assert held.app.meetings.detail(held.meeting).state is MeetingState.QUORUM_FAILED
    assert held.page.closed.isVisible()
    assert held.page.closed.second.isVisible()


def test_undoing_a_quorum_failure_returns_to_check_in(held: Held) -> None:
    check_in_people(held, 5)
    held.page.context.ask = lambda *_args, **_more: True
    held.page.opening.failed.click()
    held.settle()
    held.app.undo()
    held.settle()
    assert held.app.live_meeting.detail(held.meeting).opened_at is None
    assert held.page.opening.isVisible()


def test_a_resolution_is_voted_from_the_keyboard_alone(held: Held) -> None:
    open_sitting(held)
    assert held.page.vote.isVisible()

    held.key(Qt.Key.Key_P)  # opens the vote
    assert held.states()[0] is ResolutionState.OPEN
    held.type("12")
    held.key(Qt.Key.Key_C)
    held.type("3")
    assert not held.page.vote.proclaim.isEnabled()
    assert "2 voix" in held.page.vote.strip.text.text()

    held.key(Qt.Key.Key_A)
    held.key(Qt.Key.Key_R)
    assert [held.page.vote.boxes[choice].value for choice in held.page.vote.boxes][:3] == [12, 3, 2]
    assert held.page.vote.proclaim.isEnabled()
    assert "adoptée" in held.page.vote.strip.text.text()

    held.key(Qt.Key.Key_Return)
    first = held.app.voting.resolutions(held.meeting)[0]
    assert first.state is ResolutionState.ADOPTED
    assert first.figures is not None
    assert (first.figures.tally.for_count, first.figures.tally.against_count) == (12, 3)
    point = held.page.current_point()
    assert point is not None
    assert point.title == "Budget 2027"

    held.key(Qt.Key.Key_Return)  # opens the second vote
    held.key(Qt.Key.Key_R)  # all of them for
    held.key(Qt.Key.Key_Return)
    second = held.app.voting.resolutions(held.meeting)[1].figures
    assert second is not None
    assert second.is_unanimous


def test_vote_with_missing_votes_is_proclaimed_only_once_explained(held: Held) -> None:
    open_sitting(held)
    held.key(Qt.Key.Key_P)
    held.type("16")
    held.key(Qt.Key.Key_Return)
    assert held.states()[0] is ResolutionState.OPEN
    assert not held.page.vote.explanation.isHidden()

    held.page.vote.explanation.setFocus()
    held.type("Une personne dehors")
    held.key(Qt.Key.Key_Return)
    figures = held.app.voting.resolutions(held.meeting)[0].figures
    assert figures is not None
    assert figures.explanation == "Une personne dehors"


def test_undo_button_of_an_arrival_undoes_the_arrival_and_not_the_count(held: Held) -> None:
    open_sitting(held, 12)

    held.page.edit_record()
    live = held.page.live
    assert live is not None
    latecomer = next(person for person in held.people.values() if not live.is_present(person))
    held.type(live.name(latecomer))
    held.key(Qt.Key.Key_Return)

    held.page.setFocus()
    held.key(Qt.Key.Key_P)
    held.type("9")
    held.page.vote.flush_autosave()
    held.settle()

    held.page.presence.check_in.undo.click()
    held.settle()
    assert held.page.live is not None
    assert not held.page.live.is_present(latecomer)
    assert held.page.vote.boxes[BallotChoice.FOR].value == 9


def test_check_in_status_is_hidden_when_another_meeting_is_shown(held: Held) -> None:
    held.type("gue")
    held.key(Qt.Key.Key_Return)
    assert held.page.presence.check_in.status_strip.isVisible()
    other = SaveMeeting(kind=MeetingKind.BOARD, held_on=at(15, 0).date(), starts=at(15, 0).time())
    held.page.show_record(held.app.meetings.save_meeting(other))
    held.settle()
    assert not held.page.presence.check_in.status_strip.isVisible()


def test_vote_shortcuts_do_not_act_in_a_text_field(held: Held) -> None:
    open_sitting(held)
    held.key(Qt.Key.Key_P)
    held.page.edit_record()
    held.type("pca")
    assert held.page.presence.check_in.arrival.field.text() == "pca"
    assert all(box.value == 0 for box in held.page.vote.boxes.values())


def test_departing_member_can_give_a_proxy_to_somebody_present(held: Held) -> None:
    open_sitting(held)

    held.clock.instant = at(15, 48)
    held.key(Qt.Key.Key_F3)
    held.type("delm")
    held.key(Qt.Key.Key_Return)
    held.type("gue")
    held.key(Qt.Key.Key_Return)

    live = held.page.live
    assert live is not None
    assert live.snapshot.votes == 17
    assert len(live.snapshot.present) == 16
    assert live.snapshot.represented == {held.people["Hugo"]: held.people["Léa"]}
    assert held.page.presence.movements.lines()[0].detail == "départ, pouvoir à Léa Guérin"

    held.key(Qt.Key.Key_F3)
    held.type("roy")
    held.key(Qt.Key.Key_Return)
    held.key(Qt.Key.Key_Return)  # without a proxy
    assert held.page.live is not None
    assert held.page.live.snapshot.votes == 16


def test_a_lost_quorum_blocks_the_vote(held: Held) -> None:
    open_sitting(held, 9)
    held.key(Qt.Key.Key_P)
    held.key(Qt.Key.Key_R)
    assert held.page.vote.proclaim.isEnabled()

    held.key(Qt.Key.Key_F3)
    held.type("delm")
    held.key(Qt.Key.Key_Return)
    held.key(Qt.Key.Key_Return)
    assert "quorum" in held.page.vote.strip.text.text().lower()
    assert not held.page.vote.proclaim.isEnabled()


def test_roll_call_is_answered_with_the_keys_p_c_and_a(held: Held) -> None:
    held.app.voting.set_method(held.app.voting.resolutions(held.meeting)[0].id, VoteProcedure.ROLL_CALL)
    open_sitting(held, 9)
    held.key(Qt.Key.Key_Return)
    assert held.page.vote.voters.isVisible()

    for letter in (Qt.Key.Key_P, Qt.Key.Key_C, Qt.Key.Key_A, *[Qt.Key.Key_P] * 6):
        held.key(letter)
    boxes = held.page.vote.boxes.values()
    assert [box.value for box in boxes][:3] == [7, 1, 1]
    held.key(Qt.Key.Key_Return)
    assert held.states()[0] is ResolutionState.ADOPTED


def test_secret_ballot_marks_who_voted_and_hides_its_counts_on_the_room_screen(held: Held) -> None:
    resolution = held.app.voting.resolutions(held.meeting)[0]
    held.app.voting.set_method(resolution.id, VoteProcedure.SECRET)
    open_sitting(held, 9)
    held.key(Qt.Key.Key_Return)

    held.page.vote.voters.list.setFocus()
    held.key(Qt.Key.Key_Return)
    detail = held.app.voting.vote_detail(resolution.id)
    assert detail.voted_votes == 1
    assert all(row.choice is None for row in detail.voters)

    held.page.show_screen()
    held.key(Qt.Key.Key_P)
    held.type("8")
    held.key(Qt.Key.Key_B)
    held.type("1")
    screen = held.page.screen_window
    assert screen is not None
    assert screen._counts.isHidden()

    held.page.vote.explanation.setText("Urne")
    held.page.setFocus()
    held.key(Qt.Key.Key_Return)
    figures = held.app.voting.resolutions(held.meeting)[0].figures
    assert figures is not None
    assert (figures.tally.for_count, figures.tally.blank_count) == (8, 1)
    screen.close()


def test_member_is_recused_from_one_vote_by_keyboard(held: Held) -> None:
    open_sitting(held)
    held.key(Qt.Key.Key_D)
    held.type("delm")
    held.key(Qt.Key.Key_Return)
    held.type("Parent du cocontractant")
    held.key(Qt.Key.Key_Return)

    assert held.states()[0] is ResolutionState.PENDING
    (row,) = held.app.voting.resolutions(held.meeting)[0].recused
    assert (row.name, row.reason) == ("Hugo Delmas", "Parent du cocontractant")
    preview = held.page.vote.compute_preview()
    assert preview is not None
    assert preview.present == 16


def test_note_is_attached_to_the_current_item_and_its_field_closes(held: Held) -> None:
    open_sitting(held)
    held.page.new_record()
    held.type("La subvention arrive.")
    held.key(Qt.Key.Key_Return)

    (note,) = held.app.live_meeting.detail(held.meeting).notes
    point = held.page.current_point()
    assert point is not None
    assert note.agenda_item_id == point.item_id
    assert "subvention" in held.page.agenda.notes.text.text()
    assert held.page.agenda.notes.field.isHidden()


def test_voting_is_disabled_while_the_meeting_is_paused(held: Held) -> None:
    open_sitting(held)
    held.page.header.pause.click()
    held.settle()
    assert not held.page.vote.proclaim.isEnabled()
    assert "Suspendue" in held.page.header.pill.text

    held.page.header.pause.click()
    held.settle()
    assert held.page.vote.proclaim.isEnabled()


def test_reopened_page_shows_the_count_in_progress(held: Held) -> None:
    open_sitting(held)
    held.key(Qt.Key.Key_P)
    held.type("9")
    held.page.vote.flush_autosave()
    held.settle()

    again = LiveMeetingPage(held.page.context)
    again.show()
    again.show_record(held.meeting)
    held.settle()
    assert again.vote.isVisible()
    assert again.vote.boxes[next(iter(again.vote.boxes))].value == 9
    again.close()
    again.deleteLater()


def test_a_vote_that_was_proclaimed_keeps_its_voters_when_people_leave(held: Held) -> None:
    open_sitting(held)
    first = held.page.points[0].key
    for key in (Qt.Key.Key_P, Qt.Key.Key_R, Qt.Key.Key_Return):
        held.key(key)

    held.clock.instant = at(15, 20)
    held.app.live_meeting.check_out(MeetingCheckOut(meeting_id=held.meeting, party_id=held.people["Hugo"]))
    held.settle()

    held.page.choose_point(first)
    held.settle()
    assert held.page.vote.entry is not None
    assert held.page.vote.entry.voters.votes == 17


def test_late_load_does_not_return_to_the_previous_item(held: Held) -> None:
    open_sitting(held)
    before, after = (point.key for point in held.page.points[:2])
    assert held.page.current == before
    held.page.choose_point(after)
    held.page.choose_point(before)
    held.page.choose_point(after)
    held.settle()
    assert held.page.current == after


def test_closing_the_meeting_first_asks_about_unvoted_resolutions(held: Held) -> None:
    open_sitting(held)
    asked: list[str] = []
    held.page.context.ask = lambda _parent, title, text="", **_more: asked.append(text) or True

    held.page.header.end.click()
    held.settle()
    assert asked
    assert "Budget 2027" in asked[0]
    assert held.app.meetings.detail(held.meeting).state is MeetingState.CLOSED
    assert held.page.closed.isVisible()


@pytest.mark.parametrize("size", [(911, 500), (1366, 720), (1920, 1000)])
def test_page_cuts_no_text_and_is_accessible_at_each_size(held: Held, size: tuple[int, int]) -> None:
    held.page.resize(*size)
    held.settle()
    assert_no_cut_text(held.page, allow_elided=True)

    held.type("e")
    assert held.page.height() == size[1]
    held.key(Qt.Key.Key_Escape)

    open_sitting(held)
    held.key(Qt.Key.Key_P)
    held.type("12")
    held.settle()
    assert held.page.width() == size[0]
    assert_accessible(held.page)
    assert_no_cut_text(held.page, allow_elided=True)

    held.key(Qt.Key.Key_R)
    held.key(Qt.Key.Key_Return)
    assert_no_cut_text(held.page, allow_elided=True)

    held.page.show_officers()
    assert_no_cut_text(held.page, allow_elided=True)


def test_a_president_who_is_away_is_not_proposed_for_the_chair(held: Held) -> None:
    """Regression: the minutes named an absent president as the chair."""
    chair = held.page.opening.chair.field  # type: ignore[union-attr]
    president = held.page.live.detail.president_id  # type: ignore[union-attr]
    assert president is not None
    assert not chair.text()

    held.app.live_meeting.check_in(MeetingCheckIn(meeting_id=held.meeting, party_id=president))
    held.settle()
    assert chair.text() == held.page.live.name(president)  # type: ignore[union-attr]
