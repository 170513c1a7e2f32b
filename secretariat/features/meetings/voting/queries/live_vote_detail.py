"""Load a vote for the live meeting window: voters, counts, provisional result and blocking problem."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, datetime

from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import Reason
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import BallotMark, NamedVote, Resolution
from secretariat.features.meetings.queries.applicable_statutes import load_statutes_for_subject
from secretariat.features.meetings.queries.meetings import load_meeting_statutes
from secretariat.features.meetings.rules.vote_enums import (
    BallotChoice,
    ResolutionState,
)
from secretariat.features.meetings.voting.queries.count_differences import find_count_mismatch, find_excess_votes
from secretariat.features.meetings.voting.queries.resolutions import (
    compute_resolution_decision,
    find_chair_choice,
    load_ballot_marks,
    load_counting_rules,
    load_counts,
    load_electorate,
    load_meeting_college_weights,
    load_named_votes,
    load_resolution_row,
    load_rule_at,
)
from secretariat.features.meetings.voting.queries.vote_attendance import load_attendance_at
from secretariat.features.meetings.voting.rows import VoteDetail, VoterRow
from secretariat.features.meetings.voting.rules.electorate import Electorate
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.resolution_outcome import TIED_VOTE
from secretariat.features.meetings.voting.rules.result_snapshots import (
    VoteDecision,
    compute_turnout_by_channel,
)


def load_vote_detail(
    session: Session,
    meeting: Meeting,
    resolution: Resolution,
    *,
    at: datetime,
    today: date,
    casting: BallotChoice | None = None,
) -> VoteDetail:
    """Load the voters, counts and provisional result of a resolution at an instant.

    ``casting`` is the chair's choice in a tie, used if the chair has no named vote.
    """
    attendance = load_attendance_at(session, meeting, resolution.part, at, today, resolution)
    voters = load_electorate(session, meeting, attendance, resolution_id=resolution.id)

    # Advance votes stay sealed until the vote opens (AG-31).
    is_sealed = resolution.state is ResolutionState.PENDING
    counted = () if is_sealed else load_counts(session, resolution.id)
    tally = sum((count.tally for count in counted), VoteTally())
    marks = load_ballot_marks(session, resolution_id=resolution.id)
    named = load_named_votes(session, resolution.id)

    rule = load_rule_at(session, resolution, voters, at)
    chair_choice = find_chair_choice(session, meeting.id, resolution.id, at) or casting
    decision: VoteDecision | None = None
    rule_error: Reason | None = None
    try:
        decision = compute_resolution_decision(session, meeting, rule, counted, voters, chair_choice)
    except UserError as error:
        rule_error = (error.message, error.values)

    has_colleges = load_meeting_statutes(session, meeting).votes_by_college
    excess = find_excess_votes(voters, counted, has_colleges)
    mismatch = find_count_mismatch(voters, counted, marks.values())
    tie: Reason | None = (TIED_VOTE, {}) if decision is not None and decision.awaits_casting else None
    obstacle = rule_error or excess or mismatch or tie

    rules = load_statutes_for_subject(session, meeting, resolution.part, resolution.subject)
    colleges: dict[str, int] = {}
    if has_colleges:
        names = load_meeting_college_weights(session, meeting)
        colleges = {college: voters.count_college_votes(college) for college in names}

    return VoteDetail(
        resolution=replace(load_resolution_row(session, resolution), rule=rule),
        at=attendance.at,
        quorum=attendance.quorum,
        ways=compute_turnout_by_channel(voters),
        votes_present=voters.votes,
        colleges=colleges,
        scales=load_counting_rules(session, meeting, rule, voters),
        voters=build_voter_rows(voters, named, marks, is_sealed=is_sealed),
        cast=voters.cast,
        counts=counted,
        tally=tally,
        voted_votes=sum(mark.votes for mark in marks.values()),
        difference=voters.votes - tally.total,
        decision=decision,
        casting=chair_choice,
        obstacle=obstacle,
        needs_explanation=obstacle is not None and obstacle is mismatch,
        secret_if_asked_by=rules.compute_secret_ballot_threshold(len(attendance.present)),
        secret_article=rules.articles.get("secret_if_asked_by", ""),
    )


def build_voter_rows(
    voters: Electorate, named: dict[int, NamedVote], marks: dict[int, BallotMark], *, is_sealed: bool
) -> tuple[VoterRow, ...]:
    """Build a row per eligible voter, sorted by name. Choices are hidden if ``is_sealed``."""
    rows = []
    for party_id, channel in voters.channels.items():
        elector = voters.electors[party_id]
        holder_id = voters.holders.get(party_id)
        holder = voters.electors.get(holder_id) if holder_id is not None else None
        vote = named.get(party_id)
        rows.append(
            VoterRow(
                party_id=party_id,
                number=elector.number,
                name=elector.name,
                sort_key=elector.sort_key,
                representative=elector.representative,
                college=elector.college,
                votes=elector.votes,
                way=channel,
                holder_id=holder_id,
                holder=holder.name if holder else "",
                choice=vote.choice if vote and not is_sealed else None,
                has_voted=vote is not None or party_id in marks,
            )
        )

    rows.sort(key=lambda row: (row.sort_key, row.number, row.party_id))
    return tuple(rows)
