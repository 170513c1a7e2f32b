"""Find the members to convene to a meeting, including those missed by the first mailing."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import date

from sqlalchemy import Select, func, select
from sqlalchemy.orm import Session

from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.committees.models import Committee
from secretariat.features.committees.queries.committee_readers import load_departure_reasons
from secretariat.features.committees.queries.mandates import load_mandate_rows, select_seats
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import GOVERNING_KINDS, CommitteeKind, MandateFunction
from secretariat.features.committees.terms import select_in_office
from secretariat.features.dues.queries.dues_status import load_unrenewed_ids
from secretariat.features.mail.models import Message
from secretariat.features.mail.rules.message_states import SENT_STATES
from secretariat.features.meetings.models.meetings import Meeting, Roll, RollLine
from secretariat.features.meetings.models.voting import Election
from secretariat.features.meetings.queries.convocation_send_log import select_current_convocations
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.members.models import Membership, Party
from secretariat.features.members.queries.readers import ReaderKind, load_readers
from secretariat.features.members.queries.season_members import narrow_to_parties

_COMMITTEE_KINDS = {MeetingKind.BOARD: CommitteeKind.BOARD, MeetingKind.BUREAU: CommitteeKind.BUREAU}
# The kinds of meeting that elect each committee, most likely first.
_RENEWED_BY = {MeetingKind.BOARD: (ASSEMBLIES,), MeetingKind.BUREAU: ({MeetingKind.BOARD}, ASSEMBLIES)}


def load_meeting_mandates(session: Session, meeting: Meeting) -> list[MandateRow]:
    """Load the mandates in force at a committee meeting, in order of precedence.

    If the committee is renewed later the same day, the outgoing mandates are returned.
    """
    day = meeting.held_on
    committee = None if meeting.committee_id is None else session.get(Committee, meeting.committee_id)
    if committee is None:  # It is created with its first meeting.
        committee = Committee(kind=_COMMITTEE_KINDS.get(meeting.kind), includes_officers=True)

    mandates = load_mandate_rows(session, day)
    before_renewal = any(mandate.starts_on == day for mandate in mandates) and _precedes_renewal(session, meeting)
    voters = select_seats(
        committee, _ignore_own_election(session, meeting, mandates), day, before_renewal=before_renewal
    )
    return voters or select_seats(committee, mandates, day)


def load_opening_offices(session: Session, meeting: Meeting) -> list[MandateRow]:
    """Load the mandates of the association's officers as a meeting opens, before its elections and any later ones."""
    day = meeting.held_on
    mandates = _ignore_own_election(session, meeting, load_mandate_rows(session, day))
    offices = [
        row for row in mandates if row.committee_kind in GOVERNING_KINDS and row.function is not MandateFunction.MEMBER
    ]
    if meeting.kind in ASSEMBLIES or _precedes_renewal(session, meeting):
        offices = [row for row in offices if row.starts_on < day]

    # An office that ends on the day stands unless somebody took it over earlier that day.
    by_function = ([row for row in offices if row.function is function] for function in MandateFunction)
    return [row for holders in by_function for row in select_in_office(holders, day)]


def _ignore_own_election(
    session: Session, meeting: Meeting, mandates: tuple[MandateRow, ...]
) -> tuple[MandateRow, ...]:
    """Return the mandates as they were before the meeting elected officers: those who voted stay on its list."""
    added_ids: set[int] = set()
    ended_ids: set[int] = set()
    for election in session.scalars(select(Election).where(Election.meeting_id == meeting.id)):
        if changes := election.mandate_changes:
            added_ids.update(changes["added"])
            ended_ids.update(mandate_id for mandate_id, column, *_values in changes["updated"] if column == "ended_on")

    earlier = [row for row in mandates if row.id not in added_ids]
    return tuple(replace(row, in_office_until=None) if row.id in ended_ids else row for row in earlier)


def _precedes_renewal(session: Session, meeting: Meeting) -> bool:
    """Return whether a meeting starts before the first one that day that may elect its committee."""
    that_day = (Meeting.held_on == meeting.held_on, Meeting.state != MeetingState.CANCELLED)
    for kinds in _RENEWED_BY.get(meeting.kind, ()):
        if first := session.scalar(select(func.min(Meeting.starts)).where(*that_day, Meeting.kind.in_(kinds))):
            return meeting.starts is not None and meeting.starts < first
    return False


def select_joined_after(day: date) -> Select[int]:
    """Build a query for the ids of the parties who joined after a date.

    Convening them after the sending deadline does not make the convocation late.
    """
    return select(Membership.party_id).where(Membership.joined_on > day)


def _load_mandates_to_convene(session: Session, meeting: Meeting) -> list[MandateRow]:
    """Load the mandates in force at a committee meeting, without those whose holder the convocation sets apart."""
    mandates = load_meeting_mandates(session, meeting)
    departures = load_departure_reasons(session, mandates, meeting.held_on)
    return [mandate for mandate in mandates if mandate.id not in departures]


def count_remaining_recipients(session: Session, meeting: Meeting) -> int:
    """Count the members not yet reached by a convocation, excluding applicants."""
    reached_query = select_current_convocations(meeting.id, Message.party_id).where(
        Message.state.in_(SENT_STATES), Message.party_id.is_not(None)
    )
    reached_ids = set(session.scalars(reached_query))
    if meeting.kind not in ASSEMBLIES:
        return sum(mandate.person_id not in reached_ids for mandate in _load_mandates_to_convene(session, meeting))
    return len(_load_convened_member_ids(session, meeting) - reached_ids)


def load_unconvened_names(session: Session, meeting: Meeting, today: date) -> tuple[str, ...]:
    """Return the sorted names of the members left out of an upcoming meeting's convocation.

    If no sent convocation is recorded, only the members who joined afterwards are returned.
    """
    if meeting.state is not MeetingState.CONVENED or meeting.convened_on is None or meeting.held_on <= today:
        return ()
    recipients_query = select_current_convocations(meeting.id, Message.party_id)
    has_sent_messages = (
        session.scalar(recipients_query.where(Message.sent_on <= meeting.convened_on).limit(1)) is not None
    )
    recipient_ids = set(session.scalars(recipients_query))

    if meeting.kind not in ASSEMBLIES:
        if not has_sent_messages:
            return ()
        mandates = _load_mandates_to_convene(session, meeting)
        return tuple(mandate.person for mandate in mandates if mandate.person_id not in recipient_ids)

    candidates = select(Membership.party_id) if has_sent_messages else select_joined_after(meeting.convened_on)
    missed_ids = set(session.scalars(candidates)) - recipient_ids
    return _load_sorted_names(session, _load_convened_member_ids(session, meeting, missed_ids))


def load_unrenewed_names(session: Session, meeting: Meeting, today: date) -> tuple[str, ...]:
    """Return the sorted names of the members to convene who have not renewed; none before dues are called."""
    if meeting.held_on < today:
        return ()
    return _load_sorted_names(session, load_unrenewed_ids(session, today, _load_convened_member_ids(session, meeting)))


def _load_sorted_names(session: Session, party_ids: Collection[int]) -> tuple[str, ...]:
    query = select(Party.id, Party.name).where(narrow_to_parties(Party.id, list(party_ids)))
    return tuple(row.name for row in session.execute(query.order_by(Party.sort_key, Party.id)) if row.id in party_ids)


def _load_convened_member_ids(
    session: Session, meeting: Meeting, party_ids: Collection[int] | None = None
) -> frozenset[int]:
    """Load the party ids of the members to convene to an assembly, limited to the roll once it is frozen."""
    member_ids = load_readers(session, meeting.held_on, ReaderKind.CONVENED, party_ids).ids
    roll_id = session.scalar(select(Roll.id).where(Roll.meeting_id == meeting.id))
    if roll_id is None:
        return member_ids
    return member_ids.intersection(session.scalars(select(RollLine.party_id).where(RollLine.roll_id == roll_id)))


def load_convened_ids(session: Session, meeting: Meeting) -> frozenset[int]:
    """Return the ids of the parties to convene, with the organisations that committee members represent."""
    if meeting.kind in ASSEMBLIES:
        return _load_convened_member_ids(session, meeting)
    mandates = load_meeting_mandates(session, meeting)
    return frozenset(
        party_id for mandate in mandates for party_id in (mandate.person_id, mandate.organisation_id) if party_id
    )
