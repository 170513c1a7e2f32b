"""A whole assembly held in the real window without a mouse, from the first arrival to the minutes."""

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
    who = typist
    app = typist.app
    meeting = typist.sample.meeting_id
    # Arrivals: letters and Enter; the last one by video.
    who.enter("abei", "tram", "perd")
    who.type("doy")
    who.press(ENTER, modifiers=CONTROL)
    moment = app.live_meeting.snapshot(meeting)
    assert (len(moment.present), moment.quorum.remote) == (4, 1)
    # F6 goes to the opening: chair, secretary, tellers, and the button.
    who.clock.instant = evening(18, 35)
    who.press(Qt.Key.Key_F6)
    assert who.main.focusWidget() is who.page.opening.chair.field
    who.enter("aub", "Camille Morel", "Paul Martin")
    assert app.live_meeting.detail(meeting).opened_at is None
    who.press(ENTER)
    detail = app.live_meeting.detail(meeting)
    assert (detail.opened_at, detail.secretary, detail.tellers) == (evening(18, 35), "Camille Morel", "Paul Martin")
    assert detail.chaired_by == "Claire Aubert"
    # The first resolution: P opens the vote, digits count it, A takes one, R the rest.
    who.press(Qt.Key.Key_P)
    who.type("2")
    who.press(Qt.Key.Key_A)
    who.type("1")
    who.press(Qt.Key.Key_C, Qt.Key.Key_R, ENTER)
    figures = app.voting.resolutions(meeting)[0].figures
    assert figures is not None
    assert (figures.tally.for_count, figures.tally.against_count, figures.tally.abstention_count) == (2, 1, 1)
    # Somebody leaves with a pouvoir to somebody who stays; a note; a pause.
    who.clock.instant = evening(18, 50)
    who.press(Qt.Key.Key_F3)
    who.enter("perd", "tram")
    assert app.live_meeting.snapshot(meeting).represented == {
        who.sample.members["Perdue"]: who.sample.members["Tramontane"]
    }
    who.press(Qt.Key.Key_Escape)
    who.press(Qt.Key.Key_N, modifiers=CONTROL)
    who.enter("Le club de lecture est cree.")
    assert len(app.live_meeting.detail(meeting).notes) == 1
    who.press(Qt.Key.Key_F8)
    assert who.page.live is not None
    assert who.page.live.is_paused
    who.press(Qt.Key.Key_F8)
    # The second resolution by secret ballot, because one voter asks for it.
    who.press(Qt.Key.Key_S)
    who.enter("1")
    assert app.voting.resolutions(meeting)[1].method is VoteProcedure.SECRET
    who.press(ENTER)  # opens the vote
    who.press(Qt.Key.Key_P)
    who.type("3")
    who.press(Qt.Key.Key_B)
    who.type("1")
    who.press(ENTER)
    assert who.states() == [ResolutionState.ADOPTED, ResolutionState.ADOPTED]
    # The election: ballots, blank and null ones, then the votes of each candidate; Enter after each.
    who.press(ENTER)
    who.enter("4", "0", "0", "3", "1")
    who.press(ENTER)  # closes the round
    who.press(ENTER)  # proclaims those elected
    (election,) = app.voting.elections(meeting)
    assert election.is_closed
    assert [candidate.name for candidate in election.candidates if candidate.elected_in == 1] == ["Claire Aubert"]
    # A question that comes up is voted too.
    who.press(Qt.Key.Key_F7)
    who.type("Revocation du tresorier")
    who.press(Qt.Key.Key_Tab, Qt.Key.Key_Tab)
    who.type("Incident de seance")
    who.press(ENTER, modifiers=CONTROL)
    who.press(ENTER, Qt.Key.Key_R, ENTER)
    assert who.states()[-1] is ResolutionState.ADOPTED
    # F9 closes, and opens the minutes.
    assert who.page.discussion.isVisible()
    who.clock.instant = evening(19, 40)
    who.press(Qt.Key.Key_F9)
    detail = app.live_meeting.detail(meeting)
    assert detail.closed_at == evening(19, 40)
    assert app.meetings.detail(meeting).state is MeetingState.CLOSED
    assert [row.kind for row in detail.movements].count(MovementKind.LEFT) == 1
    assert who.main.current_page() is who.main.page("meetings")
    assert isinstance(who.main.focusWidget(), MinutesTextEdit)


def test_a_failed_quorum_is_recorded_from_the_keyboard_alone(typist: Typist) -> None:
    who = typist
    who.main.context.ask = lambda *_args, **_more: True
    who.press(Qt.Key.Key_F6)
    who.enter("aub", "Camille Morel", "")
    assert who.main.focusWidget() is who.page.opening.failed
    who.press(ENTER)
    assert who.app.meetings.detail(who.sample.meeting_id).state is MeetingState.QUORUM_FAILED
    assert who.main.focusWidget() is who.page.closed.second
