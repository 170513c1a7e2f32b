"""Store the counts and the named votes of a resolution, inside a unit of work."""

from __future__ import annotations

from collections.abc import Iterable

from sqlalchemy import select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import NamedVote, Resolution, VoteCount
from secretariat.features.meetings.queries.meetings import load_meeting_statutes
from secretariat.features.meetings.rules.vote_enums import (
    ADVANCE_CHANNELS,
    BallotChoice,
    VoteChannel,
)
from secretariat.features.meetings.voting.mutations import set_tally
from secretariat.features.meetings.voting.queries.resolutions import (
    load_ballot_marks,
    load_count_records,
    load_named_votes,
)
from secretariat.features.meetings.voting.rules.electorate import Electorate
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import NO_COLLEGE, GroupTally


def replace_counts(
    unit: WriteUnit, resolution_id: int, counts: Iterable[GroupTally], keep: tuple[VoteChannel, ...]
) -> None:
    """Replace a resolution's stored counts, without deleting those of the channels in ``keep``."""
    former = {(row.college, row.counted_as): row for row in load_count_records(unit.session, resolution_id)}
    for count in counts:
        row = former.pop((count.college, count.counted_as), None)
        row = row or VoteCount(resolution_id=resolution_id, college=count.college, counted_as=count.counted_as)
        set_tally(row, count.tally)
        unit.add(row)
    for row in former.values():
        if row.counted_as not in keep:
            unit.delete(row)


def save_named_votes(unit: WriteUnit, resolution_id: int, voters: Electorate, choices: dict[int, BallotChoice]) -> None:
    """Save named votes and recompute the resolution's counts."""
    existing = load_named_votes(unit.session, resolution_id)
    for party_id, choice in choices.items():
        vote = existing.get(party_id) or NamedVote(resolution_id=resolution_id, party_id=party_id, choice=choice)
        vote.choice = choice
        vote.votes = voters.electors[party_id].votes
        vote.counted_as = voters.channels[party_id]
        unit.add(vote)
    recount_named_votes(unit, resolution_id, voters)


def recount_named_votes(unit: WriteUnit, resolution_id: int, voters: Electorate) -> None:
    """Recompute a resolution's counts from its named votes, keeping anonymous advance totals."""
    resolution = unit.get(Resolution, resolution_id)
    meeting = unit.get(Meeting, resolution.meeting_id)
    has_colleges = load_meeting_statutes(unit.session, meeting).votes_by_college

    tallies: dict[tuple[str, VoteChannel], VoteTally] = {}
    for vote in unit.session.scalars(select(NamedVote).where(NamedVote.resolution_id == resolution_id)):
        elector = voters.electors.get(vote.party_id)
        key = (elector.college if has_colleges and elector else NO_COLLEGE, vote.counted_as)
        tallies[key] = tallies.get(key, VoteTally()).with_added_votes(vote.choice, vote.votes)

    # Anonymous advance totals cannot be derived from named votes, so they stay as they are.
    marked = {mark.counted_as for mark in load_ballot_marks(unit.session, resolution_id=resolution_id).values()}
    named = {channel for _college, channel in tallies}
    keep = tuple(channel for channel in ADVANCE_CHANNELS if channel in marked or channel not in named)

    counts = [
        GroupTally(college=college, counted_as=channel, tally=tally)
        for (college, channel), tally in tallies.items()
        if channel not in keep
    ]
    replace_counts(unit, resolution_id, counts, keep=keep)
