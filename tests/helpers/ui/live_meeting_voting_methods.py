"""Open the sample board meeting on a vote or an election, and check the page's layout."""

from __future__ import annotations

from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.voting.commands import SaveCandidate, SaveElection
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.live_meeting import Held, open_sitting
from tests.helpers.ui.simulated_user import SimulatedUser


def sit(held: Held, user: SimulatedUser, size: tuple[int, int] = (1366, 720)) -> int:
    """Open the meeting with all seventeen present, and return the id of its first resolution."""
    first = held.app.voting.resolutions(held.meeting)[0].id
    held.page.resize(*size)
    open_sitting(held)
    held.page.activateWindow()
    user.wait()
    held.page.take_focus()
    return first


def elect(held: Held, user: SimulatedUser, seats: int, *names: str, rounds: int = 2) -> int:
    """Create an election, open the meeting and select the election; return its id."""
    voting = held.app.voting
    election = voting.save_election(
        SaveElection(meeting_id=held.meeting, body_id=CommitteeKind.BUREAU, seats=seats, term_months=36, rounds=rounds)
    )
    for name in names:
        voting.save_candidate(SaveCandidate(election_id=election, person_id=held.people[name]))
    sit(held, user)
    held.page.choose_point(f"election:{election}")
    user.wait()
    held.page.take_focus()
    return election


def app_theme(held: Held) -> None:
    """Assert that the page's controls have accessible names and that no text is cut."""
    assert_accessible(held.page)
    assert_no_cut_text(held.page, allow_elided=True)
