"""Describe a line of a vote file: its voter, its choices and whether it counts."""

from __future__ import annotations

import enum
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime

from secretariat.core.i18n import N_, Reason, _
from secretariat.features.meetings.text.meeting_phrases import format_reasons


class BallotStatus(enum.IntEnum):
    """List the statuses of a vote file's line in display order. The first three need the user's input."""

    UNKNOWN = enum.auto()
    WEIGHT = enum.auto()
    UNCLEAR = enum.auto()
    NO_RIGHT = enum.auto()
    ASIDE = enum.auto()
    REPLACED = enum.auto()
    COUNTED = enum.auto()
    ABSENT = enum.auto()


UNRESOLVED_BALLOT_STATUSES = (BallotStatus.UNKNOWN, BallotStatus.WEIGHT, BallotStatus.UNCLEAR)
SET_ASIDE = 0
"""Mark a ballot line that the user excluded from the count; it takes the place of the voter's party id."""


_HEADINGS = {
    BallotStatus.UNKNOWN: N_("To identify: voters not recognised"),
    BallotStatus.WEIGHT: N_("To check: number of votes differs from the roll"),
    BallotStatus.UNCLEAR: N_("To check: answers not recognised"),
    BallotStatus.REPLACED: N_("Replaced by a later vote of the same person"),
    BallotStatus.COUNTED: N_("Counted"),
    BallotStatus.ABSENT: N_("Did not vote"),
}


@dataclass(slots=True, kw_only=True)
class BallotLine:
    """Hold one line of a vote file; ``id`` is its line number and ``who`` the text naming its voter.

    ``likely_party_id`` is a guess for an unknown voter. ``reasons`` explain an exclusion. By column, ``ticks`` holds
    the parsed answers (None if not understood) and ``poll_keys`` the polls; ``ballots`` holds the answers by poll.
    ``votes`` includes the voter's proxies.
    """

    id: int
    cells: tuple[str, ...]
    who: str = ""
    at: datetime | None = None
    status: BallotStatus = BallotStatus.COUNTED
    reasons: tuple[Reason, ...] = ()
    party_id: int | None = None
    likely_party_id: int | None = None
    topic: str = ""
    is_by_proxy: bool = False
    ticks: dict[int, tuple[str, ...] | None] = field(default_factory=dict)
    poll_keys: dict[int, str] = field(default_factory=dict)
    ballots: dict[str, list[str]] = field(default_factory=dict)
    votes: int = 0
    written_votes: str = ""

    def exclude(self, reason: str, status: BallotStatus = BallotStatus.ASIDE) -> None:
        """Exclude the line from the count, with an untranslated reason."""
        self.status = status
        self.reasons = ((reason, {}),)


def find_same_voter_line_ids(lines: Sequence[BallotLine], line: BallotLine) -> list[int]:
    """Return the ids of a voter's lines if the file has one per question, else only the given line's id."""
    same = [other for other in lines if other.who == line.who and other.status is line.status]
    is_one_voter = line.who and len({other.topic for other in same}) == len(same)
    return [other.id for other in same] if is_one_voter else [line.id]


def format_ballot_status(line: BallotLine) -> str:
    """Format the status of a vote file's line, with the reason if it is not counted."""
    if line.status in _HEADINGS:
        return _(_HEADINGS[line.status])
    return _("Not counted: {reason}", reason=format_reasons(line.reasons) or _("no voting right on the roll"))
