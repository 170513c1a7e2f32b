"""Check the figures of an election against the attendance."""

from __future__ import annotations

from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Election
from secretariat.features.meetings.queries.meetings import load_meeting_statutes
from secretariat.features.meetings.queries.online_voters import load_online_voters
from secretariat.features.meetings.queries.vote_order import get_vote_key
from secretariat.features.meetings.voting.queries.elections import load_candidate_votes, load_rounds
from secretariat.features.meetings.voting.queries.typed_elections import describe_missing_votes
from secretariat.features.meetings.voting.queries.voters import load_vote_voters
from secretariat.features.meetings.voting.rules.imported_ballots import AWAITS_ROOM_MESSAGE
from secretariat.features.meetings.voting.rules.list_vote import ListVote
from secretariat.features.meetings.voting.service.election_counts import NEEDS_COLLEGES_MESSAGE


def find_count_problem(session: Session, meeting: Meeting, election: Election) -> str:
    """Return why the stored figures of an election do not add up, or no longer fit the attendance; empty if they do."""
    rounds = load_rounds(session, election.id) if election.is_closed else []
    shortfall = next(filter(None, (describe_missing_votes(session, election, round_) for round_ in rounds)), "")
    if not election.is_closed or election.is_by_board:
        return shortfall

    by_college = ListVote.from_json(election.stated).by_college
    list_votes = sum(filter(None, (election.for_count, election.against_count, election.abstention_count)))
    counts = {1: list_votes + sum(tally.total for tally in by_college.values())}
    for round_ in rounds:
        scores = [row.votes + row.against + row.abstentions for row in load_candidate_votes(session, round_.id)]
        needed = max(scores, default=counts.get(round_.number, 0)) + round_.blank_count + round_.null_count
        counts[round_.number] = max(round_.ballot_count, needed)

    if not counts[1] and election.stated is not None and load_online_voters(session, get_vote_key(election)):
        return _(AWAITS_ROOM_MESSAGE)  # They were imported after the result was entered.

    for number, count in counts.items():
        present = load_vote_voters(session, meeting, election, number).electorate.votes if count else 0
        if 0 < present < count:
            return _(
                "You entered {count} votes, but those present have only {present}. Correct the figures or the"
                " attendance.",
                count=count,
                present=present,
            )

    if election.for_count is not None and load_meeting_statutes(session, meeting).votes_by_college:
        return _(NEEDS_COLLEGES_MESSAGE)
    return shortfall
