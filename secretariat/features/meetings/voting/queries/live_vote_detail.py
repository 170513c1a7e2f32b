"""Load a vote for the live meeting window: voters, counts, provisional result and blocking problem."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import replace
from datetime import date, datetime, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, Reason
from secretariat.db.change_journal import load_insertion_times, load_last_write_time
from secretariat.features.meetings.models.live_meeting import AttendeeMovement
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import BallotMark, ElectionRound, NamedVote, Resolution, VoteCount
from secretariat.features.meetings.queries.applicable_statutes import load_statutes_for_subject
from secretariat.features.meetings.queries.meetings import load_meeting_statutes
from secretariat.features.meetings.rules.presence import MovementKind
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.meetings.rules.vote_enums import (
    ADVANCE_CHANNELS,
    BallotChoice,
    ResolutionState,
    VoteChannel,
    VoteProcedure,
)
from secretariat.features.meetings.voting.queries.resolutions import (
    compute_resolution_decision,
    find_chair_choice,
    load_attendance_at,
    load_ballot_marks,
    load_count_records,
    load_counting_rules,
    load_counts,
    load_electorate,
    load_meeting_college_weights,
    load_named_votes,
    load_recusal_rows,
    load_resolution_row,
    load_rule_at,
    sum_by_channel,
)
from secretariat.features.meetings.voting.rows import VoteDetail, VoterRow
from secretariat.features.meetings.voting.rules.electorate import Electorate, build_electorate
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.resolution_outcome import TIED_VOTE, TOO_MANY_IN_FILE, sum_by_college
from secretariat.features.meetings.voting.rules.result_snapshots import (
    GroupTally,
    VoteDecision,
    compute_turnout_by_channel,
)

_MICROSECOND = timedelta(microseconds=1)
_TOO_MANY = N_("You counted {counted} votes, but those present have {present}. Count again.")
_TOO_MANY_IN_COLLEGE = N_(
    "In the college “{college}”, you counted {counted} votes, but those present have {present}. Count again."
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
    obstacle: Reason | None = None
    try:
        decision = compute_resolution_decision(session, meeting, rule, counted, voters, chair_choice)
    except UserError as error:
        obstacle = (error.message, error.values)

    voted = sum(mark.votes for mark in marks.values())
    has_colleges = load_meeting_statutes(session, meeting).votes_by_college
    excess = find_excess_votes(voters, counted, has_colleges)
    missing = find_count_mismatch(voters, counted, marks.values())
    if obstacle is None:
        obstacle = excess or missing
        if obstacle is None and decision is not None and decision.awaits_casting:
            obstacle = (TIED_VOTE, {})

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
        voted_votes=voted,
        difference=voters.votes - tally.total,
        decision=decision,
        casting=chair_choice,
        obstacle=obstacle,
        needs_explanation=obstacle is not None and obstacle is missing,
        secret_if_asked_by=rules.compute_secret_ballot_threshold(len(attendance.present)),
        secret_article=rules.articles.get("secret_if_asked_by", ""),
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


def compute_vote_end_time(
    session: Session, meeting: Meeting, resolution: Resolution, now: datetime, today: date
) -> datetime:
    """Compute when a resolution's vote ended: now, or before counted voters left the meeting.

    In a show of hands, people gone before the first count did not vote. People arriving after it did not vote either,
    even if the count is corrected later, unless a roll call or ballot marks show that they did.
    """
    rows = [
        record for record in load_count_records(session, resolution.id) if record.counted_as not in ADVANCE_CHANNELS
    ]
    since = resolution.opened_at
    if since is None or not rows or not _load_departure_times(session, meeting, since, now):
        return now

    record_ids = [record.id for record in rows]
    creation_times = load_insertion_times(session, VoteCount.__tablename__, record_ids).values()

    if resolution.method is VoteProcedure.SHOW_OF_HANDS:
        since = min(creation_times, default=now)
    count_times = [load_last_write_time(session, VoteCount.__tablename__, record_ids)]
    if resolution.method is not VoteProcedure.ROLL_CALL and not _has_live_ballot_marks(session, resolution):
        count_times.append(max(creation_times, default=None))

    live_votes = sum(
        count.tally.total for count in load_counts(session, resolution.id) if count.counted_as not in ADVANCE_CHANNELS
    )
    recused = [recusal.party_id for recusal in load_recusal_rows(session, resolution.id)]
    return _find_time_with_votes_present(
        session, meeting, resolution.part, (since, now), today, live_votes, count_times, recused
    )


def compute_round_end_time(
    session: Session, meeting: Meeting, round_: ElectionRound, ballots: int, now: datetime, today: date
) -> datetime:
    """Compute when an election round ended: now, or before the voters of its ballots left the meeting."""
    count_times = [load_last_write_time(session, ElectionRound.__tablename__, [round_.id])]
    return _find_time_with_votes_present(
        session, meeting, AssemblyPart.ORDINARY, (round_.opened_at, now), today, ballots, count_times
    )


def _find_time_with_votes_present(
    session: Session,
    meeting: Meeting,
    part: AssemblyPart,
    span: tuple[datetime, datetime],
    today: date,
    votes: int,
    count_times: Iterable[datetime | None],
    recused: Collection[int] = (),
) -> datetime:
    """Find an instant in ``span`` at which ``votes`` votes were present, else return the span's end.

    ``count_times`` are the instants at which the count was entered, the most likely first.
    """
    since, now = span
    departures = _load_departure_times(session, meeting, since, now)
    if not departures:
        return now

    def count_votes_present(at: datetime) -> int:
        return build_electorate(load_attendance_at(session, meeting, part, at, today), recused).votes

    for instant in count_times:
        if instant is not None and since <= instant < departures[0] and count_votes_present(instant) == votes:
            return instant  # Everyone had voted: later arrivals must not replace voters who left.

    # Otherwise go back from now, to just before each departure, until enough votes were present.
    for instant in (now, *(max(left_at - _MICROSECOND, since) for left_at in departures)):
        if count_votes_present(instant) >= votes:
            return instant
    return now


def _has_live_ballot_marks(session: Session, resolution: Resolution) -> bool:
    marks = load_ballot_marks(session, resolution_id=resolution.id).values()
    return any(mark.counted_as not in ADVANCE_CHANNELS for mark in marks)


def _load_departure_times(session: Session, meeting: Meeting, since: datetime, now: datetime) -> list[datetime]:
    """Load the times of the departures in a period, latest first."""
    query = select(AttendeeMovement.at).where(
        AttendeeMovement.meeting_id == meeting.id,
        AttendeeMovement.kind == MovementKind.LEFT,
        AttendeeMovement.at > since,
        AttendeeMovement.at <= now,
    )
    return list(session.scalars(query.order_by(AttendeeMovement.at.desc())))
