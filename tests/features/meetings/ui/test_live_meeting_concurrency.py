"""Test counting one vote in two windows at once: each saves only the figures that were typed in it."""

# ruff: noqa: F811  (imported fixtures are also parameters)

from __future__ import annotations

from PySide6.QtCore import Qt

from secretariat.features.meetings.voting.commands import RecordCounts, RecordRound
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from tests.helpers.ui.live_meeting import LiveMeetingDriver, driver, notice_texts, open_live_meeting  # noqa: F401  (fixtures)
from tests.helpers.ui.live_meeting_election import elect
from tests.helpers.workstations import other_workstation


def test_a_vote_counted_in_two_windows_keeps_every_number(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver)
    vote = driver.page.vote
    driver.key(Qt.Key.Key_P)
    driver.type("12")
    vote.flush_autosave()
    driver.settle()

    resolution = driver.app.voting.resolutions(driver.meeting)[0].id
    with other_workstation(driver.app) as other:
        other.voting.record_counts(
            RecordCounts(resolution_id=resolution, counts=(GroupTally(tally=VoteTally(for_count=12, against_count=3)),))
        )

    driver.key(Qt.Key.Key_A)
    driver.type("2")
    vote.flush_autosave()
    driver.settle()
    (counted,) = driver.app.voting.vote_detail(resolution).counts
    assert counted.tally == VoteTally(for_count=12, against_count=3, abstention_count=2)
    assert vote.entry is not None
    assert vote.entry.tally() == counted.tally

    # Erasing one's own figure keeps the other window's.
    driver.key(Qt.Key.Key_A)
    driver.key(Qt.Key.Key_Backspace)
    vote.flush_autosave()
    driver.settle()
    assert driver.app.voting.vote_detail(resolution).counts[0].tally == VoteTally(for_count=12, against_count=3)


def test_a_round_counted_in_two_windows_keeps_every_number(driver: LiveMeetingDriver) -> None:
    election = elect(driver, 1, ("Basile", "Clémence"))
    open_live_meeting(driver)
    driver.page.choose_point(f"election:{election}")
    driver.settle()
    driver.page.setFocus()
    driver.key(Qt.Key.Key_Return)

    view = driver.page.election
    first, second = driver.page.election.candidates.fields
    driver.type("17")
    view._autosave_timer.timeout.emit()
    driver.settle()

    round_id = driver.app.voting.election(election).round_rows[0].id
    with other_workstation(driver.app) as other:
        other.voting.record_round(RecordRound(round_id=round_id, ballot_count=17, blank_count=1, votes={first: 9}))

    view.candidates.fields[second].setFocus()
    driver.type("7")
    view._autosave_timer.timeout.emit()
    driver.settle()

    (round_,) = driver.app.voting.election(election).round_rows
    assert round_.ballot_count == 17
    assert round_.blank_count == 1
    assert round_.votes == {first: 9, second: 7}
