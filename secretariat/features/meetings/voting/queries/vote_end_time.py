"""Determine when a vote really ended, since voters often leave before the counting is done."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from datetime import date, datetime, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.change_journal import load_insertion_times, load_last_write_time
from secretariat.features.meetings.live_meeting.models import AttendeeMovement
from secretariat.features.meetings.live_meeting.rules import MovementKind
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.rules import AssemblyPart
from secretariat.features.meetings.voting import queries
from secretariat.features.meetings.voting.models import ElectionRound, Resolution, VoteCount
from secretariat.features.meetings.voting.rules.electorate import ADVANCE_CHANNELS, build_electorate
from secretariat.features.meetings.voting.rules.enums import VoteProcedure

_MICROSECOND = timedelta(microseconds=1)


def compute_vote_end_time(
    session: Session, meeting: Meeting, resolution: Resolution, now: datetime, today: date
) -> datetime:
    """Compute when a resolution's vote ended: now, or before counted voters left the meeting.

    In a show of hands, people gone before the first count did not vote. People arriving after it did not vote either,
    even if the count is corrected later, unless a roll call or ballot marks show that they did.
    """
    rows = [
        record
        for record in queries.load_count_records(session, resolution.id)
        if record.counted_as not in ADVANCE_CHANNELS
    ]
    since = next((figures.at for figures in reversed(queries.get_earlier_rounds(resolution))), resolution.opened_at)
    if since is None or not rows or not _load_departure_times(session, meeting, since, now):
        return now
    table_and_ids = VoteCount.__tablename__, [record.id for record in rows]
    creation_times = load_insertion_times(session, *table_and_ids).values()
    if resolution.method is VoteProcedure.SHOW_OF_HANDS:
        since = min(creation_times, default=now)
    count_times = [load_last_write_time(session, *table_and_ids)]
    if resolution.method is not VoteProcedure.ROLL_CALL and not _has_live_ballot_marks(session, resolution):
        count_times.append(max(creation_times, default=None))
    live_votes = sum(
        count.tally.total
        for count in queries.load_counts(session, resolution.id)
        if count.counted_as not in ADVANCE_CHANNELS
    )
    recused = [recusal.party_id for recusal in queries.load_recusal_rows(session, resolution.id)]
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
        return build_electorate(queries.load_attendance_at(session, meeting, part, at, today), recused).votes

    for instant in count_times:
        if instant is not None and since <= instant < departures[0] and count_votes_present(instant) == votes:
            return instant  # Everyone had voted: later arrivals must not replace voters who left.
    return next(
        (at for at in (now, *(max(at - _MICROSECOND, since) for at in departures)) if count_votes_present(at) >= votes),
        now,
    )


def _has_live_ballot_marks(session: Session, resolution: Resolution) -> bool:
    marks = queries.load_ballot_marks(session, resolution_id=resolution.id).values()
    return any(mark.counted_as not in ADVANCE_CHANNELS for mark in marks)


def _load_departure_times(session: Session, meeting: Meeting, since: datetime, now: datetime) -> list[datetime]:
    left = select(AttendeeMovement.at).where(
        AttendeeMovement.meeting_id == meeting.id, AttendeeMovement.kind == MovementKind.LEFT
    )
    return list(
        session.scalars(
            left.where(AttendeeMovement.at > since, AttendeeMovement.at <= now).order_by(AttendeeMovement.at.desc())
        )
    )
