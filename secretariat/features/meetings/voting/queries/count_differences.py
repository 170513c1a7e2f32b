"""Compare the votes counted with those present, or marked as cast."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.core.i18n import N_, Reason
from secretariat.features.meetings.models.voting import BallotMark
from secretariat.features.meetings.rules.vote_enums import (
    ADVANCE_CHANNELS,
    VoteChannel,
)
from secretariat.features.meetings.voting.queries.resolutions import (
    sum_by_channel,
)
from secretariat.features.meetings.voting.rules.electorate import Electorate
from secretariat.features.meetings.voting.rules.resolution_outcome import TOO_MANY_IN_FILE, sum_by_college
from secretariat.features.meetings.voting.rules.result_snapshots import (
    GroupTally,
)

_TOO_MANY = N_("You counted {counted} votes, but those present have {present}. Count again.")

_TOO_MANY_IN_COLLEGE = N_(
    "In the college “{college}”, you counted {counted} votes, but those present have {present}. Count again."
)


def find_excess_votes(voters: Electorate, counted: tuple[GroupTally, ...], has_colleges: bool) -> Reason | None:
    """Return a message if more votes were counted than are present, overall, by channel or by college."""
    for channel, tally in sum_by_channel(counted).items():
        if channel in ADVANCE_CHANNELS and tally.total > voters.count_channel_votes(channel):
            return TOO_MANY_IN_FILE, {"counted": tally.total, "present": voters.count_channel_votes(channel)}

    total = sum(count.tally.total for count in counted)
    if total > voters.votes:
        return _TOO_MANY, {"counted": total, "present": voters.votes}

    for channel, tally in sum_by_channel(counted).items():
        if channel is not VoteChannel.ALL and tally.total > voters.count_channel_votes(channel):
            return _TOO_MANY, {"counted": tally.total, "present": voters.count_channel_votes(channel)}

    if has_colleges:
        for college, tally in sum_by_college(counted).items():
            if tally.total > voters.count_college_votes(college):
                return _TOO_MANY_IN_COLLEGE, {
                    "college": college or "—",
                    "counted": tally.total,
                    "present": voters.count_college_votes(college),
                }
    return None


def find_count_mismatch(
    voters: Electorate, counted: tuple[GroupTally, ...], marks: Iterable[BallotMark]
) -> Reason | None:
    """Return a message if the counts differ from the votes present or marked, in a way that must be explained."""
    total = sum(count.tally.total for count in counted)
    in_box = sum(count.tally.total for count in counted if count.counted_as not in ADVANCE_CHANNELS)
    marked_live = sum(mark.votes for mark in marks if mark.counted_as not in ADVANCE_CHANNELS)
    return find_uncounted_votes(voters.votes, total) or find_ballot_box_excess(in_box, marked_live)


def find_uncounted_votes(present: int, counted: int) -> Reason | None:
    """Return a message if fewer votes were counted than are present, else None."""
    if counted >= present:
        return None
    missing = present - counted
    if missing == 1:
        return N_("One vote is still to be counted. Enter it, or explain the difference."), {}
    return N_("{missing} votes are still to be counted. Enter them, or explain the difference."), {"missing": missing}


def find_ballot_box_excess(in_box: int, marked: int) -> Reason | None:
    """Return a message if the ballot box holds more votes than were marked as cast.

    Returns None otherwise, or if no voter was marked.
    """
    if not marked or in_box <= marked:
        return None
    return (
        N_(
            "There are {counted} votes in the ballot box and {marked} on the voters’ list. Count again, or "
            "explain the difference."
        ),
        {"counted": in_box, "marked": marked},
    )
