"""Compute when a vote or an election round ended, if voters left before its result was declared."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from datetime import date, datetime, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.change_journal import load_insertion_times, load_last_write_time
from secretariat.features.meetings.models.live_meeting import AttendeeMovement
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import ElectionRound, Resolution, VoteCount
from secretariat.features.meetings.rules.presence import MovementKind
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.meetings.rules.vote_enums import (
    ADVANCE_CHANNELS,
    VoteProcedure,
)
from secretariat.features.meetings.voting.queries.resolutions import (
    load_ballot_marks,
    load_count_records,
    load_counts,
    load_recusal_rows,
)
from secretariat.features.meetings.voting.queries.vote_attendance import load_attendance_at
from secretariat.features.meetings.voting.rules.electorate import build_electorate

_MICROSECOND = timedelta(microseconds=1)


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

    last_departure = departures[0]
    for instant in count_times:
        if instant is not None and since <= instant < last_departure and count_votes_present(instant) == votes:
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
