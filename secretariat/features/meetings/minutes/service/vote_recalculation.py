"""Recompute the voters and quorum of votes after a correction, without silently changing a result."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from secretariat.core.errors import UserError
from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.i18n import N_
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings import queries as meeting_queries
from secretariat.features.meetings.live_meeting import queries as live_meeting_queries
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.queries.applicable_statutes import load_statutes_for_part
from secretariat.features.meetings.queries.electoral_roll import load_roll_detail
from secretariat.features.meetings.queries.quorum import count_listed_quorum
from secretariat.features.meetings.rules import AssemblyPart, AttendanceStatus
from secretariat.features.meetings.voting import queries
from secretariat.features.meetings.voting.models import Election, Resolution
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.rules.electorate import Electorate
from secretariat.features.meetings.voting.rules.enums import BallotChoice, ResolutionState, VoteChannel
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally, serialize_fraction
from secretariat.features.meetings.voting.rules.resolution_outcome import TIED_VOTE
from secretariat.features.meetings.voting.rules.result_snapshots import (
    QuorumSnapshot,
    RecusalSnapshot,
    VoteFigures,
    compute_turnout_by_channel,
)
from secretariat.features.meetings.voting.service.resolution_vote_lifecycle import (
    TooManyVotesError,
    UnsettledTieError,
    label_with_vote_result,
)

_CHANNEL_BY_PRESENCE = {
    AttendanceStatus.PRESENT: VoteChannel.ROOM,
    AttendanceStatus.REMOTE: VoteChannel.REMOTE,
    AttendanceStatus.REPRESENTED: VoteChannel.PROXY,
}
WINNERS_DIFFER_MESSAGE = N_(
    "These figures would change who was elected. Check them, or write the correction below the election."
)


class ResultWouldChangeError(UserError):
    """Raised when a correction would change a proclaimed result."""


def recompute_votes_since(unit: WriteUnit, meeting: Meeting, since: datetime) -> None:
    """Update the voters and quorum of the votes from an instant on, using the corrected attendance.

    Raises ``TooManyVotesError`` or ``ResultWouldChangeError``.
    """
    session = unit.session
    for resolution in queries.load_resolutions(session, meeting.id):
        if resolution.result_text:
            continue
        if resolution.figures is None or (stored := VoteFigures.from_json(resolution.figures)).at < since:
            continue
        recomputed = compute_vote_figures_at(unit, meeting, resolution, stored.at, stored.casting)
        if recomputed.is_adopted != stored.is_adopted:
            raise ResultWouldChangeError(
                N_("This would change the result of resolution {number}. Correct its vote first."),
                number=resolution.number,
            )
        figures = replace(
            recomputed, opened_at=stored.opened_at, explanation=stored.explanation, recused=stored.recused
        )
        if figures != stored:
            resolution.figures = figures.to_json()
    for election in load_records_by(session, Election.meeting_id, meeting.id):
        for round_ in election_queries.load_rounds(session, election.id):
            if round_.closed_at is not None and round_.closed_at >= since:
                moment = queries.load_attendance_at(
                    session, meeting, AssemblyPart.ORDINARY, round_.closed_at, meeting.held_on
                )
                votes = queries.load_electorate(session, meeting, moment, round_id=round_.id).votes
                if round_.ballot_count > votes:
                    raise TooManyVotesError(
                        N_(
                            "“{title}” has {count} ballots, but only {votes} could have been cast at that time. Check"
                            " the time."
                        ),
                        title=election.title,
                        count=round_.ballot_count,
                        votes=votes,
                    )


def compute_vote_figures_at(
    unit: WriteUnit, meeting: Meeting, resolution: Resolution, at: datetime, casting: BallotChoice | None
) -> VoteFigures:
    """Compute a resolution's result from its counts and the voters at an instant.

    Raises ``TooManyVotesError`` or ``UnsettledTieError``.
    """
    session = unit.session
    voters, quorum = _load_voters_and_quorum(unit, meeting, resolution, at)
    counted = queries.load_counts(session, resolution.id)
    tally = sum((count.tally for count in counted), VoteTally())
    check_tally_within_votes(resolution, tally, voters.votes)
    rule = queries.load_rule_at(session, resolution, voters, at)
    decision = queries.compute_resolution_decision(session, meeting, rule, counted, voters, casting)
    if decision.awaits_casting:
        raise UnsettledTieError(TIED_VOTE)
    return copy_fields(
        VoteFigures,
        decision,
        at=at,
        opened_at=at,
        ways=compute_turnout_by_channel(voters),
        votes_present=voters.votes,
        quorum=quorum,
        tally=tally,
        by_way=queries.sum_by_channel(counted),
        rule=rule,
        score=serialize_fraction(decision.score),
        explanation="",
        casting=casting if decision.is_tie and rule.has_casting_vote else None,
        recused=tuple(copy_fields(RecusalSnapshot, row) for row in queries.load_recusal_rows(session, resolution.id)),
    )


def save_corrected_result(unit: WriteUnit, resolution: Resolution, figures: VoteFigures) -> None:
    """Store corrected figures on a resolution and mark it adopted or rejected.

    Raises ``ResultWouldChangeError`` if a slate's result would change.
    """
    was_adopted = resolution.state is ResolutionState.ADOPTED
    if resolution.election_id is not None and figures.is_adopted != was_adopted:
        raise ResultWouldChangeError(WINNERS_DIFFER_MESSAGE)
    if resolution.state in (ResolutionState.NOT_PUT, ResolutionState.WITHDRAWN):
        resolution.explanation = ""  # It gave the reason for not voting.
    label_with_vote_result(unit, resolution, figures)
    resolution.state = ResolutionState.ADOPTED if figures.is_adopted else ResolutionState.REJECTED
    resolution.closed_at, resolution.figures = figures.at, figures.to_json()


def check_tally_within_votes(resolution: Resolution, tally: VoteTally, votes: int) -> None:
    """Raise ``TooManyVotesError`` if a tally exceeds the votes that could be cast."""
    if tally.total and not votes:
        raise TooManyVotesError(N_("No voter is ticked as present. Complete the attendance list before the figures."))
    if tally.total > votes:
        raise TooManyVotesError(
            N_(
                "Resolution {number} has {count} votes, but only {votes} could be cast at that time. Correct the "
                "count or the attendance."
            ),
            number=resolution.number,
            count=tally.total,
            votes=votes,
        )


def _load_voters_and_quorum(
    unit: WriteUnit, meeting: Meeting, resolution: Resolution, at: datetime
) -> tuple[Electorate, QuorumSnapshot]:
    """Load the voters and quorum at an instant, or from the attendance list if not run live."""
    session = unit.session
    moment = queries.load_attendance_at(
        session, meeting, resolution.part, at, meeting.held_on, resolution.agenda_item_id
    )
    live_meeting = live_meeting_queries.load_live_meeting_record(session, meeting.id)
    if live_meeting is not None and live_meeting.closed_at is not None and at > live_meeting.closed_at:
        # Voted online after the closing, without the room.
        moment = replace(moment, present={}, represented={})
    voters = queries.load_electorate(session, meeting, moment, resolution_id=resolution.id)
    reason = VoteFigures.from_json(resolution.figures).quorum.reason if resolution.figures else ""
    quorum = copy_fields(QuorumSnapshot, moment.quorum, reason=reason)
    if live_meeting is not None and live_meeting.opened_at is not None:
        return voters, quorum
    channels = {
        row.party_id: _CHANNEL_BY_PRESENCE[row.presence]
        for row in meeting_queries.load_attendance_records(session, meeting.id)
        if row.party_id is not None and row.party_id in voters.electors and row.presence in _CHANNEL_BY_PRESENCE
    }
    # The vote may have another base than the opening, so the list is counted by the vote's own rules.
    statutes = load_statutes_for_part(session, meeting, resolution.part, resolution.agenda_item_id)
    figures = load_roll_detail(session, meeting, statutes, meeting.held_on).quorum
    listed_quorum = count_listed_quorum(figures, meeting_queries.load_attendance_records(session, meeting.id))
    return replace(voters, channels={**channels, **voters.channels}), replace(quorum, counted=listed_quorum.counted)
