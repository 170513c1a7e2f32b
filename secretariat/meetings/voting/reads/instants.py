"""When a vote ended: people leave as soon as they have voted, and long before the tellers are done."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from datetime import date, datetime, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import Part
from secretariat.meetings.sitting.records import Movement
from secretariat.meetings.sitting.rules import MovementKind
from secretariat.meetings.voting import reads
from secretariat.meetings.voting.records import ElectionRound, Resolution, VoteCount
from secretariat.meetings.voting.rules.electorate import ADVANCE, electorate_of
from secretariat.meetings.voting.rules.words import VoteMethod
from secretariat.store.journal import made_at, written_at

_BEFORE = timedelta(microseconds=1)


def vote_ended_at(session: Session, meeting: Meeting, resolution: Resolution, now: datetime, today: date) -> datetime:
    """Now, unless people whose votes are counted have left since: then before they did.

    Hands are counted as they are raised: who left before the first count raised none. Who came after it has not
    voted, though the count be corrected later, unless a roll call or the ticks at the box tell who did.
    """
    rows = [each for each in reads.count_records(session, resolution.id) if each.counted_as not in ADVANCE]
    since = next((each.at for each in reversed(reads.earlier_of(resolution))), resolution.opened_at)
    if since is None or not rows or not _departures(session, meeting, since, now):
        return now
    typed = VoteCount.__tablename__, [each.id for each in rows]
    begun = made_at(session, *typed).values()
    if resolution.method is VoteMethod.SHOW_OF_HANDS:
        since = min(begun, default=now)
    counted = [written_at(session, *typed)]
    if resolution.method is not VoteMethod.ROLL_CALL and not _is_ticked(session, resolution):
        counted.append(max(begun, default=None))
    here = sum(each.tally.total for each in reads.counts(session, resolution.id) if each.counted_as not in ADVANCE)
    recused = [each.party_id for each in reads.recusal_rows(session, resolution.id)]
    return _with_voters(session, meeting, resolution.part, (since, now), today, here, counted, recused)


def round_ended_at(
    session: Session, meeting: Meeting, round_: ElectionRound, ballots: int, now: datetime, today: date
) -> datetime:
    """The same of a round with so many ballots in the box."""
    counted = [written_at(session, ElectionRound.__tablename__, [round_.id])]
    return _with_voters(session, meeting, Part.ORDINARY, (round_.opened_at, now), today, ballots, counted)


def _with_voters(
    session: Session,
    meeting: Meeting,
    part: Part,
    span: tuple[datetime, datetime],
    today: date,
    votes: int,
    counted: Iterable[datetime | None],
    recused: Collection[int] = (),
) -> datetime:
    """The instant of a span at which the voters of so many votes were there; its end where there is none.

    ``counted`` are the instants at which the count was typed, the likeliest first.
    """
    since, now = span
    departures = _departures(session, meeting, since, now)
    if not departures:
        return now

    def present(at: datetime) -> int:
        return electorate_of(reads.moment_of_part(session, meeting, part, at, today), recused).votes

    for instant in counted:
        if instant is not None and since <= instant < departures[0] and present(instant) == votes:
            return instant  # everybody had voted: who came later does not stand in for who left
    return next((at for at in (now, *(max(at - _BEFORE, since) for at in departures)) if present(at) >= votes), now)


def _is_ticked(session: Session, resolution: Resolution) -> bool:
    marks = reads.ballot_marks(session, resolution_id=resolution.id).values()
    return any(mark.counted_as not in ADVANCE for mark in marks)


def _departures(session: Session, meeting: Meeting, since: datetime, now: datetime) -> list[datetime]:
    left = select(Movement.at).where(Movement.meeting_id == meeting.id, Movement.kind == MovementKind.LEFT)
    return list(session.scalars(left.where(Movement.at > since, Movement.at <= now).order_by(Movement.at.desc())))
