"""Whom a meeting convenes, and who came since it was convened and was told nothing."""

from __future__ import annotations

from datetime import date

from sqlalchemy import ColumnElement, Select, and_, func, or_, select
from sqlalchemy.orm import Session

from secretariat.association.rules import ASSEMBLIES
from secretariat.mailing.records import Message
from secretariat.mailing.rules import REACHED
from secretariat.meetings.reads.convocations import convocations
from secretariat.meetings.reads.seats import seats_at
from secretariat.meetings.records import Meeting, Roll, RollLine
from secretariat.meetings.rules import MeetingState
from secretariat.members.records import Membership, Party
from secretariat.members.rules import State

CONVENED_STATES = (State.ACTIVE, State.SUSPENDED)


def stays_until(day: date) -> ColumnElement[bool]:
    """Whether a membership lasts until a day, departures recorded ahead included."""
    return or_(Membership.left_on.is_(None), Membership.left_on > day)


def joined_after(day: date) -> Select[int]:
    """Who joined after the last day of sending: their convocation makes nothing late for the others."""
    return select(Membership.party_id).where(Membership.joined_on > day)


def recipient_count(session: Session, meeting: Meeting) -> int:
    """How many a meeting has still to convene, candidates left out; counted without reading them."""
    had = convocations(meeting.id, Message.party_id).where(Message.state.in_(REACHED), Message.party_id.is_not(None))
    if meeting.kind not in ASSEMBLIES:
        told = set(session.scalars(had))
        return sum(seat.person_id not in told for seat in seats_at(session, meeting))
    left = select(func.count()).select_from(Membership).where(_is_convened(meeting), Membership.party_id.not_in(had))
    return session.scalar(left) or 0


def unconvened(session: Session, meeting: Meeting, today: date) -> tuple[str, ...]:
    """Who is to be convened to a coming meeting that was convened without them, in the order of names.

    Where no letter tells who was convened, only who joined the association since is known not to have been.
    """
    if meeting.state is not MeetingState.CONVENED or meeting.convened_on is None or meeting.held_on <= today:
        return ()
    made = convocations(meeting.id, Message.party_id)
    is_known = session.scalar(made.where(Message.sent_on <= meeting.convened_on).limit(1)) is not None
    if meeting.kind not in ASSEMBLIES:
        if not is_known:
            return ()
        told = set(session.scalars(made))
        seats = seats_at(session, meeting)
        return tuple(seat.person for seat in seats if seat.person_id not in told)
    query = (
        select(Party.name)
        .join(Membership, Membership.party_id == Party.id)
        .where(_is_convened(meeting), Party.id.not_in(made))
        .order_by(Party.sort_key, Party.id)
    )
    return tuple(session.scalars(query if is_known else query.where(Membership.joined_on > meeting.convened_on)))


def _is_convened(meeting: Meeting) -> ColumnElement[bool]:
    """Whether a membership is convened to an assembly: on its roll, once that is drawn up."""
    lines = select(RollLine.party_id).join(Roll, Roll.id == RollLine.roll_id).where(Roll.meeting_id == meeting.id)
    is_frozen = select(Roll.id).where(Roll.meeting_id == meeting.id).exists()
    return and_(
        Membership.state.in_(CONVENED_STATES),
        stays_until(meeting.held_on),
        or_(~is_frozen, Membership.party_id.in_(lines)),
    )


def convened_ids(session: Session, meeting: Meeting) -> frozenset[int]:
    """Whom a meeting convenes, by party: with a person who sits for an organisation, that organisation."""
    if meeting.kind in ASSEMBLIES:
        return frozenset(session.scalars(select(Membership.party_id).where(_is_convened(meeting))))
    seats = seats_at(session, meeting)
    return frozenset(each for seat in seats for each in (seat.person_id, seat.organisation_id) if each)
