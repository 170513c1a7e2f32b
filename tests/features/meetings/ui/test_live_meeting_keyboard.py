"""Test a whole assembly held in the main window without a mouse, from the first arrival to the minutes."""

from __future__ import annotations

from PySide6.QtCore import Qt

from secretariat.features.meetings.rules.presence import MovementKind
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.rules.vote_enums import ResolutionState, VoteProcedure
from secretariat.features.meetings.ui.minutes.text_edit import MinutesTextEdit
from tests.helpers.ui.live_assembly import evening
from tests.helpers.ui.live_meeting_keyboard import CONTROL, ENTER, Typist
from tests.helpers.ui.live_meeting_keyboard import typist as typist
from tests.helpers.ui.windows import home, window

__all__ = ["home", "window"]


def test_an_assembly_is_held_from_the_keyboard_alone(typist: Typist) -> None:
    app = typist.app
    meeting = typist.sample.meeting_id

    # Arrivals: letters and Enter; the last one by video.
    typist.enter("abei", "tram", "perd")
    typist.type("doy")
    typist.press(ENTER, modifiers=CONTROL)
    snapshot = app.live_meeting.snapshot(meeting)
    assert len(snapshot.present) == 4
    assert snapshot.quorum.remote == 1

    # F6 goes to the opening: chair, secretary, tellers, and the button.
    typist.clock.instant = evening(18, 35)
    typist.press(Qt.Key.Key_F6)
    assert typist.main.focusWidget() is typist.page.opening.chair.field
    typist.enter("aub", "Camille Morel", "Paul Martin")
    assert app.live_meeting.detail(meeting).opened_at is None
    typist.press(ENTER)
    detail = app.live_meeting.detail(meeting)
    assert detail.opened_at == evening(18, 35)
    assert (detail.secretary, detail.tellers) == ("Camille Morel", "Paul Martin")
    assert detail.chaired_by == "Claire Aubert"

    # The first resolution: P opens the vote, digits count it, A takes one, R the rest.
    typist.press(Qt.Key.Key_P)
    typist.type("2")
    typist.press(Qt.Key.Key_A)
    typist.type("1")
    typist.press(Qt.Key.Key_C, Qt.Key.Key_R, ENTER)
    figures = app.voting.resolutions(meeting)[0].figures
    assert figures is not None
    assert (figures.tally.for_count, figures.tally.against_count, figures.tally.abstention_count) == (2, 1, 1)

    # A member leaves and gives a proxy; then a note is taken, and the meeting is paused.
    typist.clock.instant = evening(18, 50)
    typist.press(Qt.Key.Key_F3)
    typist.enter("perd", "tram")
    assert app.live_meeting.snapshot(meeting).represented == {
        typist.sample.members["Perdue"]: typist.sample.members["Tramontane"]
    }
    typist.press(Qt.Key.Key_Escape)
    typist.press(Qt.Key.Key_N, modifiers=CONTROL)
    typist.enter("Le club de lecture est cree.")
    assert len(app.live_meeting.detail(meeting).notes) == 1
    typist.press(Qt.Key.Key_F8)
    assert typist.page.live is not None
    assert typist.page.live.is_paused
    typist.press(Qt.Key.Key_F8)

    # The second resolution by secret ballot, because one voter asks for it.
    typist.press(Qt.Key.Key_S)
    typist.enter("1")
    assert app.voting.resolutions(meeting)[1].method is VoteProcedure.SECRET
    typist.press(ENTER)  # opens the vote
    typist.press(Qt.Key.Key_P)
    typist.type("3")
    typist.press(Qt.Key.Key_B)
    typist.type("1")
    typist.press(ENTER)
    assert typist.states() == [ResolutionState.ADOPTED, ResolutionState.ADOPTED]

    # The election: ballots, blank and null ones, then the votes of each candidate; Enter after each.
    typist.press(ENTER)
    typist.enter("4", "0", "0", "3", "1")
    typist.press(ENTER)  # closes the round
    typist.press(ENTER)  # proclaims those elected
    (election,) = app.voting.elections(meeting)
    assert election.is_closed
    assert [candidate.name for candidate in election.candidates if candidate.elected_in == 1] == ["Claire Aubert"]

    # A question that comes up is voted too.
    typist.press(Qt.Key.Key_F7)
    typist.type("Revocation du tresorier")
    typist.press(Qt.Key.Key_Tab, Qt.Key.Key_Tab)
    typist.type("Incident de seance")
    typist.press(ENTER, modifiers=CONTROL)
    typist.press(ENTER, Qt.Key.Key_R, ENTER)
    assert typist.states()[-1] is ResolutionState.ADOPTED

    # F9 closes, and opens the minutes.
    assert typist.page.discussion.isVisible()
    typist.clock.instant = evening(19, 40)
    typist.press(Qt.Key.Key_F9)
    detail = app.live_meeting.detail(meeting)
    assert detail.closed_at == evening(19, 40)
    assert app.meetings.detail(meeting).state is MeetingState.CLOSED
    assert [row.kind for row in detail.movements].count(MovementKind.LEFT) == 1
    assert typist.main.current_page() is typist.main.page("meetings")
    assert isinstance(typist.main.focusWidget(), MinutesTextEdit)


def test_a_failed_quorum_is_recorded_from_the_keyboard_alone(typist: Typist) -> None:
    typist.main.context.ask = lambda *_args, **_more: True
    typist.press(Qt.Key.Key_F6)
    typist.enter("aub", "Camille Morel", "")
    assert typist.main.focusWidget() is typist.page.opening.quorum_failure_button
    typist.press(ENTER)
    assert typist.app.meetings.detail(typist.sample.meeting_id).state is MeetingState.QUORUM_FAILED
    assert typist.main.focusWidget() is typist.page.closed.second
