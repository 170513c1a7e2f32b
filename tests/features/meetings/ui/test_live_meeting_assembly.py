"""Test live assemblies in the window: by college, with a casting vote, mixed, closed and without quorum."""

# ruff: noqa: F811  (imported fixtures are also parameters)

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from pathlib import Path

import pytest
from PySide6.QtCore import Qt

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.i18n import set_language
from secretariat.db.store import Store
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.live_meeting.commands import MeetingCheckOut
from secretariat.features.meetings.rules.states import AssemblyPart, MeetingState
from secretariat.features.meetings.rules.vote_enums import BallotChoice, ResolutionState
from secretariat.features.meetings.voting.rules.for_against_majority import Verdict
from secretariat.ui.background_jobs import JobRunner
from secretariat.ui.theme import Theme
from tests.helpers.services.meetings_sample import build_assembly as meeting_of
from tests.helpers.services.meetings_sample import prepare
from tests.helpers.services.voting_sample import add_resolution, set_rule
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.live_assembly import (  # noqa: F401  (fixture)
    PARIS,
    assembly,
    check_in_members,
    enable_colleges,
    evening,
    set_assembly_rules,
)
from tests.helpers.ui.live_meeting import LiveMeetingDriver, show_live_meeting

ENTER = Qt.Key.Key_Return


def check_in_then_open(driver: LiveMeetingDriver, *names: str) -> None:
    """Check the members in, and open the meeting with Enter."""
    check_in_members(driver, *names)
    driver.page.setFocus()
    driver.key(ENTER)
    assert driver.page.live is not None
    assert driver.page.live.is_open


def test_number_typed_while_a_button_has_the_focus_checks_the_member_in(assembly: LiveMeetingDriver) -> None:
    """Regression: returning to a meeting left the focus on « Quitter la séance », and scans were lost."""
    page = assembly.page
    arrival = assembly.page.presence.check_in.arrival.field
    page.header.leave.setFocus()
    page.show_record(assembly.meeting)
    assembly.settle()
    assert page.focusWidget() is arrival

    assert page.live is not None
    numbers = {elector.party_id: elector.number for elector in page.live.detail.electors}
    for name, focused in (("Abeille", page.header.leave), ("Tramontane", page.opening.open_button)):
        focused.setFocus()
        assembly.type(numbers[assembly.people[name]])
        assembly.key(ENTER)
        assert page.live.is_present(assembly.people[name])
        assert not page.live.is_open


def test_a_vote_by_colleges_is_counted_and_proclaimed_from_the_keyboard(assembly: LiveMeetingDriver) -> None:
    enable_colleges(assembly)
    check_in_then_open(assembly, "Abeille", "Tramontane", "Perdue", "Doyenne")
    assembly.key(ENTER)
    assert assembly.page.vote.table.isVisible()

    # For, against and abstentions of the first college, then of the second.
    for votes in ("2", "0", "0", "0", "2", "0"):
        assembly.type(votes)
        assembly.key(ENTER)
    assert assembly.page.focusWidget() is assembly.page.vote.proclaim
    assert_accessible(assembly.page)
    assert_no_cut_text(assembly.page, allow_elided=True)

    assembly.page.vote.flush_autosave()
    assembly.settle()
    assert assembly.page.vote.proclaim.isEnabled()
    assembly.key(ENTER)
    figures = assembly.app.voting.resolutions(assembly.meeting)[0].figures
    assert figures is not None
    assert figures.score == "2/3"
    assert figures.is_adopted
    assert [(result.college, result.tally.for_count, result.tally.against_count) for result in figures.by_college] == [
        ("Entreprises", 2, 0),
        ("Écoles", 0, 2),
    ]


@pytest.mark.parametrize(
    ("key", "casting", "verdict"),
    [
        pytest.param(Qt.Key.Key_Space, BallotChoice.FOR, Verdict.CASTING_FOR, id="for"),
        pytest.param(Qt.Key.Key_Right, BallotChoice.AGAINST, Verdict.CASTING_AGAINST, id="against"),
    ],
)
def test_the_casting_vote_of_the_president_decides_a_tie(
    assembly: LiveMeetingDriver, key: Qt.Key, casting: BallotChoice, verdict: Verdict
) -> None:
    set_assembly_rules(assembly, casting_vote=True)
    check_in_then_open(assembly, "Abeille", "Tramontane", "Perdue", "Doyenne")
    vote = assembly.page.vote

    assembly.key(Qt.Key.Key_P)
    assembly.type("2")
    assembly.key(Qt.Key.Key_C)
    assembly.type("2")
    assert vote.casting_row.isVisible()
    assert not vote.proclaim.isEnabled()
    assert "président de séance" in vote.strip.text.text()

    assembly.key(ENTER)  # goes to the choice of the chair
    assembly.key(key)
    assert vote.proclaim.isEnabled()
    assert_accessible(assembly.page)
    assert_no_cut_text(assembly.page, allow_elided=True)

    assembly.key(ENTER)
    row = assembly.app.voting.resolutions(assembly.meeting)[0]
    assert row.figures is not None
    assert row.figures.verdict is verdict
    assert row.figures.casting is casting


def test_a_tie_without_a_casting_vote_is_a_rejection(assembly: LiveMeetingDriver) -> None:
    check_in_then_open(assembly, "Abeille", "Tramontane")
    assembly.key(Qt.Key.Key_P)
    assembly.type("1")
    assembly.key(Qt.Key.Key_C)
    assembly.type("1")
    assert assembly.page.vote.casting_row.isHidden()
    assembly.key(ENTER)
    assert assembly.states()[0] is ResolutionState.REJECTED


@pytest.fixture
def mixed(tmp_path: Path, runner: JobRunner, app_theme: Theme) -> Iterator[LiveMeetingDriver]:
    """Show a mixed assembly with quorums of 1/4 (accounts) and 2/3 (statutes)."""
    set_language("fr")
    clock = FixedClock(datetime(2027, 6, 1, 12, 0, tzinfo=PARIS))
    app = Application(Store.create(tmp_path / "a.secretariat", clock=clock, actor="Camille Morel", workstation="s"))
    sample = prepare(app)
    set_rule(app, "quorum", "1/4", MeetingKind.MIXED)
    set_rule(app, "quorum", "2/3", MeetingKind.EXTRAORDINARY)
    meeting = app.meetings.save_meeting(meeting_of(kind=MeetingKind.MIXED))
    add_resolution(app, meeting, "Comptes")
    add_resolution(app, meeting, "Statuts", part=AssemblyPart.EXTRAORDINARY)
    add_resolution(app, meeting, "Siège", part=AssemblyPart.EXTRAORDINARY)
    app.meetings.convene(meeting)
    clock.instant = evening(18, 30)
    yield from show_live_meeting(LiveMeetingDriver(app, clock, meeting, sample.members), runner, app_theme, [])


def test_each_part_of_a_mixed_assembly_has_its_own_quorum(mixed: LiveMeetingDriver) -> None:
    check_in_then_open(mixed, "Abeille", "Tramontane")
    quorum = mixed.page.presence.quorum

    # Two members are enough to adopt the accounts, but not to vote on the statutes.
    for key in (ENTER, Qt.Key.Key_R, ENTER):
        mixed.key(key)
    assert mixed.states()[0] is ResolutionState.ADOPTED
    assert mixed.page.vote.card.title.text() == "Statuts"
    assert quorum.title.text() == "Quorum (AGE)"
    assert quorum.pill.text == "Non atteint"
    assert not mixed.page.vote.proclaim.isEnabled()
    assert_no_cut_text(mixed.page, allow_elided=True)

    # X withholds that resolution from the vote.
    mixed.page.setFocus()
    mixed.key(Qt.Key.Key_X)
    mixed.type("Quorum des deux tiers non atteint")
    mixed.key(ENTER)
    assert mixed.states()[1] is ResolutionState.NOT_PUT
    assert mixed.page.vote.card.title.text() == "Siège"

    # Two more members give the extraordinary part its quorum.
    check_in_members(mixed, "Perdue", "Doyenne")
    assert quorum.pill.text == "Atteint"
    mixed.page.setFocus()
    for key in (ENTER, Qt.Key.Key_R, ENTER):
        mixed.key(key)
    assert mixed.states() == [ResolutionState.ADOPTED, ResolutionState.NOT_PUT, ResolutionState.ADOPTED]
    assert quorum.title.text() == "Quorum"
    figures = mixed.app.voting.resolutions(mixed.meeting)[2].figures
    assert figures is not None
    assert figures.rule.fraction is not None
    assert str(figures.rule.fraction) == "2/3"


def test_meeting_closes_without_a_question_once_everything_is_voted(assembly: LiveMeetingDriver) -> None:
    check_in_then_open(assembly, "Abeille", "Tramontane", "Perdue")
    for _resolution in range(3):
        # On an election without candidates, Enter would ask for some, so the button is clicked.
        assembly.page.vote.proclaim.click()
        assembly.settle()
        for key in (Qt.Key.Key_R, ENTER):
            assembly.key(key)
    assert set(assembly.states()) == {ResolutionState.ADOPTED}
    assert assembly.page.discussion.isVisible()

    assembly.clock.instant = evening(19, 45)
    assembly.page.header.end.click()
    assembly.settle()
    detail = assembly.app.live_meeting.detail(assembly.meeting)
    assert detail.closed_at == evening(19, 45)
    assert assembly.app.meetings.detail(assembly.meeting).state is MeetingState.CLOSED

    closed = assembly.page.closed
    assert closed.isVisible()
    assert "19\u00a0h\u00a045" in closed.title.text()
    assert closed.minutes.isVisible()
    assert closed.second.isHidden()
    assert assembly.page.header.end.isHidden()
    assert_accessible(assembly.page)
    assert_no_cut_text(assembly.page, allow_elided=True)


def test_meeting_that_loses_its_quorum_before_any_vote_ends_as_failed(assembly: LiveMeetingDriver) -> None:
    check_in_then_open(assembly, "Abeille", "Tramontane")
    for name in ("Abeille", "Tramontane"):
        assembly.app.live_meeting.check_out(
            MeetingCheckOut(meeting_id=assembly.meeting, party_id=assembly.people[name])
        )
    assembly.settle()

    # The user declines the first question and accepts the second.
    asked: list[str] = []
    assembly.page.context.ask = lambda _parent, title, *_args, **_more: asked.append(title) or len(asked) > 1

    assembly.page.header.end.click()
    assembly.settle()
    assert assembly.app.meetings.detail(assembly.meeting).state is MeetingState.OPEN

    assembly.page.header.end.click()
    assembly.settle()
    assert asked == ["Lever la séance faute de quorum ?"] * 2
    assert assembly.app.meetings.detail(assembly.meeting).state is MeetingState.QUORUM_FAILED
    assert assembly.page.closed.second.isVisible()


def test_meeting_that_loses_its_quorum_after_a_vote_closes_normally(assembly: LiveMeetingDriver) -> None:
    check_in_then_open(assembly, "Abeille", "Tramontane")
    for key in (ENTER, Qt.Key.Key_R, ENTER):
        assembly.key(key)

    for name in ("Abeille", "Tramontane"):
        assembly.app.live_meeting.check_out(
            MeetingCheckOut(meeting_id=assembly.meeting, party_id=assembly.people[name])
        )
    assembly.settle()

    assembly.page.context.ask = lambda *_args, **_more: True
    assembly.page.header.end.click()
    assembly.settle()
    assert assembly.app.meetings.detail(assembly.meeting).state is MeetingState.CLOSED
