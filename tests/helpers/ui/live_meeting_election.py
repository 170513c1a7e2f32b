"""Prepare and count an election in the live meeting window."""

from __future__ import annotations

from PySide6.QtCore import Qt

from secretariat.features.association.rules import TieBreak
from secretariat.features.committees.commands import SaveCommittee
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.rules.vote_enums import ElectionKind
from secretariat.features.meetings.voting.commands import SaveCandidate, SaveElection
from tests.helpers.ui.live_meeting import LiveMeetingDriver


def elect(driver: LiveMeetingDriver, seats: int, names: tuple[str, ...]) -> int:
    """Create a bureau election with the named candidates and return its id."""
    body = driver.app.committees.save_committee(SaveCommittee(name="Bureau", kind=CommitteeKind.BUREAU, seats=seats))
    election = driver.app.voting.save_election(
        SaveElection(
            meeting_id=driver.meeting,
            body_id=body,
            seats=seats,
            title="Élection au bureau",
            kind=ElectionKind.SEVERAL,
            tie_break=TieBreak.LOT,
        )
    )
    for name in names:
        driver.app.voting.save_candidate(SaveCandidate(election_id=election, person_id=driver.people[name]))
    driver.settle()
    return election


def count(driver: LiveMeetingDriver, numbers: tuple[int, ...]) -> None:
    """Type the ballots, blank and null ones, then the votes of each candidate, each ended by Enter."""
    view = driver.page.election
    view.ballots.setFocus()
    for number in numbers:
        driver.type(str(number))
        driver.key(Qt.Key.Key_Return)


def plain(text: str) -> str:
    """Replace non-breaking spaces with ordinary ones."""
    return text.replace("\u00a0", " ").replace("\u202f", " ")


def answer(driver: LiveMeetingDriver) -> list[tuple[str, str]]:
    """Answer yes to every question from now on; return the list that receives their ``(title, text)``."""
    asked: list[tuple[str, str]] = []

    def ask(_parent: object, title: str, text: str = "", **_more: object) -> bool:
        asked.append((plain(title), plain(text)))
        return True

    driver.page.context.ask = ask
    return asked
