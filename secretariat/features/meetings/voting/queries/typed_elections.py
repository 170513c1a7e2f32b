"""Load an election as it was typed: its dialog shows that, and a new count starts from it."""

from __future__ import annotations

from collections import Counter

from sqlalchemy.orm import Session

from secretariat.core.i18n import ngettext
from secretariat.features.meetings.models.voting import Candidate, Election, ElectionRound
from secretariat.features.meetings.queries.vote_order import get_vote_key
from secretariat.features.meetings.rules.vote_enums import ElectionKind, VoteProcedure
from secretariat.features.meetings.voting.commands import RecordElection, StatedBallots, StatedCandidate
from secretariat.features.meetings.voting.queries.elections import (
    SHARING_KEY,
    load_board_seats,
    load_candidate_votes,
    load_candidates,
    load_rounds,
)
from secretariat.features.meetings.voting.queries.online_ballots import load_online_ballots
from secretariat.features.meetings.voting.rules.election_winners import RoundCount, keeps_seat
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.imported_ballots import OnlineBallots
from secretariat.features.meetings.voting.rules.list_vote import ListVote
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.meetings.voting.rules.room_figures import add_round_counts
from secretariat.features.meetings.voting.rules.stated_result import StatedResult

ADDED_ONLINE_KEY = "online"
"""The key of ``Election.stated`` that holds, by round number, the online counts included in the stored ones."""

EMPTY_AGAINST_KEY = "empty_against"
EMPTY_ABSTENTIONS_KEY = "empty_abstentions"
"""These two keys list the candidates for whom that box was left empty, although their count holds zero."""


def read_answer_count(election: Election, empty_key: str, candidate_id: int, count: int | None) -> int | None:
    """Return a candidate's votes against or abstentions, or None if nobody entered any."""
    is_empty = candidate_id in (election.stated or {}).get(empty_key, ())
    return (count or None) if is_empty or election.kind is not ElectionKind.APPROVAL else count


def load_election_command(session: Session, election: Election) -> RecordElection:
    """Load the command that would record an election as it stands, with the figures of the room only."""
    counts = {
        round_.number: _load_room_count(session, election, round_) for round_ in load_rounds(session, election.id)
    }
    no_count = RoundCount(ballot_count=0, blank_count=0, null_count=0, votes={})
    rounds = [counts.get(number, no_count) for number in range(1, max(counts, default=1) + 1)]
    vote = ListVote.from_json(election.stated)

    candidates = tuple(
        StatedCandidate(
            person=row.person_id or row.name,
            organisation_id=row.organisation_id,
            votes=tuple(count.votes.get(row.id) for count in rounds),
            against=read_answer_count(election, EMPTY_AGAINST_KEY, row.id, rounds[0].against.get(row.id)),
            abstentions=read_answer_count(election, EMPTY_ABSTENTIONS_KEY, row.id, rounds[0].abstentions.get(row.id)),
            list_name=row.list_name,
            is_elected=keeps_seat(row) or row.id in vote.rejected_ids or not election.is_closed,
            offices=row.offices,
            title=row.title,
            replaces_offices=row.replaces_offices,
            is_newcomer=row.is_newcomer,
            is_reelected=row.is_reelected,
        )
        for row in load_standing_candidates(session, election.id)
    )

    online = _load_added_online(session, election, 1)
    for_count = _subtract(election.for_count, online.tally.for_count)
    by_college = {
        college: VoteTally.from_json(Counter(tally.to_json()) - Counter(online.counts.get(college, {})))
        for college, tally in vote.by_college.items()
    }
    stated = StatedResult.from_json(election.stated)
    board_seats = load_board_seats(session, election)
    return RecordElection(
        meeting_id=election.meeting_id,
        election_id=election.id,
        version=election.version,
        agenda_item_id=election.agenda_item_id,
        committee_id=election.committee_id,
        is_held=election.is_closed and bool(candidates or election.leaving_ids or board_seats),
        kind=election.kind,
        seats=election.seats or None,
        candidates=candidates,
        rounds=tuple(
            StatedBallots(
                ballot_count=count.ballot_count or None,
                blank_count=count.blank_count or None,
                null_count=count.null_count or None,
            )
            for count in rounds
        ),
        stated=stated or StatedResult(method=VoteProcedure.SECRET if election.is_secret else None),
        for_count=for_count,
        against_count=_subtract(election.against_count, online.tally.against_count),
        abstention_count=_subtract(election.abstention_count, online.tally.abstention_count),
        college_counts=tuple(GroupTally(college=college, tally=tally) for college, tally in by_college.items()),
        casting=vote.casting,
        leaving_ids=frozenset(election.leaving_ids or ()),
        staying_ids=frozenset(election.staying_ids or ()),
        sharing_ids=frozenset((election.stated or {}).get(SHARING_KEY, ())),
        board_seats=board_seats,
        is_by_board=election.is_by_board,
        is_accepted=election.is_accepted,
        ends_on=election.mandate_ends_on,
        ends_at_next_assembly=election.ends_at_next_assembly,
        lot=election.lot,
        totals=election.totals,
    )


def load_standing_candidates(session: Session, election_id: int) -> list[Candidate]:
    """Load the candidates who have not withdrawn, in the order of :func:`load_election_command`."""
    return [row for row in load_candidates(session, election_id) if row.withdrawn_at is None]


def _load_room_count(session: Session, election: Election, round_: ElectionRound) -> RoundCount:
    counted = load_candidate_votes(session, round_.id)
    total = RoundCount(
        ballot_count=round_.ballot_count,
        blank_count=round_.blank_count,
        null_count=round_.null_count,
        votes={row.candidate_id: row.votes for row in counted},
        against={row.candidate_id: row.against for row in counted},
        abstentions={row.candidate_id: row.abstentions for row in counted},
    )
    return add_round_counts(total, _load_added_online(session, election, round_.number).round_count, sign=-1)


def _load_added_online(session: Session, election: Election, number: int) -> OnlineBallots:
    if election.stated is None:  # Earlier versions added the boxes as they were imported.
        return load_online_ballots(session, get_vote_key(election), number)
    return OnlineBallots(voters={}, counts=election.stated.get(ADDED_ONLINE_KEY, {}).get(str(number), {}))


def _subtract(total: int | None, online: int) -> int | None:
    return None if total is None else total - online


def describe_missing_votes(session: Session, election: Election, round_: ElectionRound) -> str:
    """Say how many valid ballots of a round the votes do not account for; empty if they add up or are only partial."""
    rows = load_candidate_votes(session, round_.id)
    if election.kind is ElectionKind.TOGETHER and election.against_count is not None:
        counted = (election.for_count or 0) + election.against_count + (election.abstention_count or 0)
    elif not rows or (election.stated or {}).get(EMPTY_AGAINST_KEY):
        return ""
    elif election.kind is ElectionKind.APPROVAL:
        counted = max(row.votes + row.against + row.abstentions for row in rows)
    else:
        counted = sum(row.votes for row in rows)  # A valid ballot has at least one name.

    missing = round_.ballot_count - round_.blank_count - round_.null_count - counted
    if missing <= 0:
        return ""
    return ngettext(
        "One ballot is counted neither in the votes, nor as blank or spoilt.",
        "{count} ballots are counted neither in the votes, nor as blank or spoilt.",
        missing,
    )
