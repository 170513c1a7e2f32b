"""Open the sample board meeting on a vote or an election, and check the page's layout."""

from __future__ import annotations

from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.voting.commands import SaveCandidate, SaveElection
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.live_meeting import LiveMeetingDriver, open_live_meeting
from tests.helpers.ui.simulated_user import SimulatedUser


def open_on_first_resolution(
    driver: LiveMeetingDriver, user: SimulatedUser, size: tuple[int, int] = (1366, 720)
) -> int:
    """Open the meeting with all seventeen present, and return the id of its first resolution."""
    first = driver.app.voting.resolutions(driver.meeting)[0].id
    driver.page.resize(*size)
    open_live_meeting(driver)
    driver.page.activateWindow()
    user.wait()
    driver.page.take_focus()
    return first


def elect(driver: LiveMeetingDriver, user: SimulatedUser, seats: int, *names: str, rounds: int = 2) -> int:
    """Create an election, open the meeting and select the election; return its id."""
    voting = driver.app.voting
    election = voting.save_election(
        SaveElection(
            meeting_id=driver.meeting, body_id=CommitteeKind.BUREAU, seats=seats, term_months=36, rounds=rounds
        )
    )
    for name in names:
        voting.save_candidate(SaveCandidate(election_id=election, person_id=driver.people[name]))
    open_on_first_resolution(driver, user)
    driver.page.choose_point(f"election:{election}")
    user.wait()
    driver.page.take_focus()
    return election


def assert_accessible_and_uncut(driver: LiveMeetingDriver) -> None:
    """Assert that the page's controls have accessible names and that no text is cut."""
    assert_accessible(driver.page)
    assert_no_cut_text(driver.page, allow_elided=True)
