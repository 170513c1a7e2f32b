"""Load a meeting in progress and its state at a given time."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from datetime import date, datetime

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.core.signed_qr_codes import ScannedCodeVerifier
from secretariat.db.statement_cache import Query, cache_statement, find_record_by, load_records_by
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.queries.mandates import load_mandate_rows
from secretariat.features.committees.rules import GOVERNING_KINDS, MandateFunction
from secretariat.features.committees.terms import select_in_office
from secretariat.features.meetings.models.live_meeting import (
    AttendeeMovement,
    LiveMeeting,
    LiveMeetingNote,
    LiveMeetingPause,
    OfficerHandover,
)
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.proxies import Proxy
from secretariat.features.meetings.queries import electoral_roll as rolls
from secretariat.features.meetings.queries import proxies as proxy_queries
from secretariat.features.meetings.queries.meeting_detail import load_meeting_detail
from secretariat.features.meetings.queries.meetings import load_attendance_records, load_meeting_statutes
from secretariat.features.meetings.queries.members_to_convene import load_meeting_mandates
from secretariat.features.meetings.rows import (
    FormerRoll,
    LiveMeetingDetail,
    MeetingNoteRow,
    MovementRow,
    PauseRow,
    PremarkedAttendee,
    RollDetail,
)
from secretariat.features.meetings.rules.officers import MeetingOfficers, find_officers_at
from secretariat.features.meetings.rules.presence import MODE_BY_ATTENDANCE, Elector, MovementKind
from secretariat.features.members.models import Party
from secretariat.features.members.queries.membership_cards import load_card_holders, load_door_code_reader


def load_live_meeting_record(session: Session, meeting_id: int) -> LiveMeeting | None:
    return find_record_by(session, LiveMeeting.meeting_id, meeting_id)


def load_officer_handovers(session: Session, meeting_id: int) -> list[OfficerHandover]:
    """Load the changes of chair or secretary during a meeting, oldest first."""
    return load_records_by(session, OfficerHandover.meeting_id, meeting_id, OfficerHandover.at)


def load_meeting_officers(session: Session, live_meeting: LiveMeeting) -> tuple[MeetingOfficers, ...]:
    """Load the successive officers of a meeting, starting with those at the opening."""
    changes = load_officer_handovers(session, live_meeting.meeting_id)
    opening = _build_officers(live_meeting, live_meeting.opened_at)
    return (opening, *(_build_officers(change, change.at) for change in changes))


def _build_officers(row: LiveMeeting | OfficerHandover, since: datetime | None) -> MeetingOfficers:
    return copy_fields(MeetingOfficers, row, since=since)


def find_chair_at(session: Session, meeting_id: int, at: datetime) -> int | None:
    """Return the party id of a meeting's chair at a given time, or None if the chair is not a voter."""
    live_meeting = load_live_meeting_record(session, meeting_id)
    return None if live_meeting is None else find_officers_at(load_meeting_officers(session, live_meeting), at).chair_id


def load_live_meeting_detail(
    session: Session,
    meeting: Meeting,
    *,
    now: datetime,
    today: date,
    reads_codes: bool = True,
    roll: RollDetail | None = None,
) -> LiveMeetingDetail:
    """Load the roll, check-ins, proxies, officers and notes of a meeting in progress.

    Membership card codes are loaded only if ``reads_codes``. Pass the ``roll`` if it is already loaded.
    """
    live_meeting = load_live_meeting_record(session, meeting.id)
    statutes = load_meeting_statutes(session, meeting)
    roll = roll or rolls.load_roll_detail(session, meeting, statutes, today)
    electors = build_electors(roll)
    movements = load_movement_rows(session, meeting.id, electors)
    is_opened = live_meeting is not None and live_meeting.opened_at is not None

    return LiveMeetingDetail(
        meeting=load_meeting_detail(session, meeting, today),
        version=live_meeting.version if live_meeting else None,
        opened_at=live_meeting.opened_at if live_meeting else None,
        closed_at=live_meeting.closed_at if live_meeting else None,
        officers=load_meeting_officers(session, live_meeting) if live_meeting else (MeetingOfficers(),),
        tellers=live_meeting.tellers if live_meeting else "",
        statutes=statutes.with_blank_proxies(meeting.blank_proxies),
        figures=roll.quorum,
        non_voter_ids=roll.non_voter_ids,
        non_voting_giver_ids=roll.non_voting_giver_ids,
        electors=electors,
        former_rolls=tuple(_build_former_roll(until, former) for until, former in roll.former),
        opening_reason=live_meeting.opening_reason if live_meeting else "",
        no_quorum_reason=live_meeting.no_quorum_reason if live_meeting else "",
        movements=movements,
        premarked=() if is_opened else _load_premarked_attendees(session, meeting, electors, movements),
        proxies=proxy_queries.load_received_proxies(session, meeting.id, meeting.time_zone),
        pauses=tuple(
            copy_fields(PauseRow, row)
            for row in load_records_by(session, LiveMeetingPause.meeting_id, meeting.id, LiveMeetingPause.from_at)
        ),
        notes=tuple(
            copy_fields(MeetingNoteRow, row)
            for row in load_records_by(session, LiveMeetingNote.meeting_id, meeting.id, LiveMeetingNote.at)
        ),
        president_id=find_president_id(session, meeting, live_meeting),
        proxies_due_at=proxy_queries.compute_proxy_deadline(meeting, statutes),
        now=now,
        codes=load_meeting_code_reader(session, meeting, today) if reads_codes else ScannedCodeVerifier(),
    )


def _build_former_roll(until: datetime, roll: RollDetail) -> FormerRoll:
    return FormerRoll(
        until=until,
        electors=build_electors(roll),
        figures=roll.quorum,
        non_voter_ids=roll.non_voter_ids,
        non_voting_giver_ids=roll.non_voting_giver_ids,
    )


def _load_premarked_attendees(
    session: Session, meeting: Meeting, electors: Iterable[Elector], movements: Iterable[MovementRow]
) -> tuple[PremarkedAttendee, ...]:
    """Load the members ticked on the attendance list who have not checked in."""
    awaited_ids = {elector.party_id for elector in electors} - {movement.party_id for movement in movements}

    attendees = []
    for row in load_attendance_records(session, meeting.id):
        if row.party_id in awaited_ids and row.presence in MODE_BY_ATTENDANCE:
            person = row.organisation if meeting.kind in ASSEMBLIES and row.organisation != row.name else ""
            attendees.append(PremarkedAttendee(row.party_id, MODE_BY_ATTENDANCE[row.presence], person))
    return tuple(attendees)


def load_meeting_code_reader(session: Session, meeting: Meeting, today: date) -> ScannedCodeVerifier:
    """Build the reader of membership cards and proxy forms, including forms for the first call."""
    references = [meeting.reference]
    earlier_id = meeting.first_meeting_id
    while earlier_id is not None:
        earlier = session.get_one(Meeting, earlier_id)
        references.append(earlier.reference)
        earlier_id = earlier.first_meeting_id

    reader = load_door_code_reader(session, min(today, meeting.held_on), references)
    return reader if meeting.kind in ASSEMBLIES else replace(reader, bearers=load_card_holders(session))


def build_electors(roll: RollDetail) -> tuple[Elector, ...]:
    """Convert all entries of a roll to electors, including those without a vote."""
    return tuple(
        Elector(
            party_id=entry.party_id,
            number=entry.number,
            name=entry.name,
            sort_key=entry.sort_key,
            representative=entry.representative,
            college=entry.college,
            votes=entry.votes,
            may_vote=entry.may_vote,
            reasons=entry.reasons,
            changes=entry.changes,
            weight=entry.weight,
        )
        for entry in roll.entries
    )


def load_movement_rows(session: Session, meeting_id: int, electors: tuple[Elector, ...]) -> tuple[MovementRow, ...]:
    """Load the arrivals and departures of a meeting in time order."""
    names = {elector.party_id: elector.name for elector in electors}
    holder_names = {
        (giver_id, received_at): "" if holder_id is None else names.get(holder_id, "")
        for giver_id, received_at, holder_id in session.execute(_select_proxies_given_in_session(meeting_id))
    }

    return tuple(
        MovementRow(
            id=row.id,
            party_id=row.party_id,
            name=names.get(row.party_id, row.name),
            person=row.person,
            kind=row.kind,
            mode=row.mode,
            at=row.at,
            holder=holder_names.get((row.party_id, row.at), "") if row.kind is MovementKind.LEFT else "",
        )
        for row in session.execute(_select_movements(meeting_id))
    )


def find_last_movement(session: Session, meeting_id: int, party_id: int) -> AttendeeMovement | None:
    """Return a party's latest arrival or departure at a meeting, or None."""
    query = select(AttendeeMovement).where(
        AttendeeMovement.meeting_id == meeting_id, AttendeeMovement.party_id == party_id
    )
    return session.scalar(query.order_by(AttendeeMovement.rank.desc()).limit(1))


def find_last_movement_time(session: Session, meeting_id: int) -> datetime | None:
    """Return the time of the latest arrival or departure at a meeting, or None."""
    return session.scalar(select(func.max(AttendeeMovement.at)).where(AttendeeMovement.meeting_id == meeting_id))


def find_president_id(session: Session, meeting: Meeting, live_meeting: LiveMeeting | None) -> int | None:
    """Return the party that receives blank proxies: the chair at the opening, else the president."""
    if live_meeting is not None and (live_meeting.opened_at or live_meeting.president_id or live_meeting.chair_id):
        return live_meeting.president_id or live_meeting.chair_id

    chairs = (MandateFunction.PRESIDENT, MandateFunction.CO_PRESIDENT)
    presidents = [
        row for row in load_mandate_rows(session, meeting.held_on) if row.is_sitting and row.function in chairs
    ]

    if meeting.kind in ASSEMBLIES:
        # The proxies were given before this assembly elected anybody.
        presidents = [row for row in presidents if row.body_kind in GOVERNING_KINDS]
        presidents = select_in_office(presidents, meeting.held_on, before_renewal=True)
        return next((row.organisation_id or row.person_id for row in presidents), None)

    if len(presidents) > 1:  # On a renewal date both are in office: prefer the one on this committee.
        member_ids = {mandate.person_id for mandate in load_meeting_mandates(session, meeting)}
        presidents.sort(key=lambda row: row.person_id not in member_ids)
    return next((row.person_id for row in presidents), None)


@cache_statement
def _select_movements(meeting_id: int) -> Query:
    return (
        select(
            AttendeeMovement.id,
            AttendeeMovement.party_id,
            AttendeeMovement.person,
            AttendeeMovement.kind,
            AttendeeMovement.mode,
            AttendeeMovement.at,
            Party.name,
        )
        .join(Party, Party.id == AttendeeMovement.party_id)
        .where(AttendeeMovement.meeting_id == meeting_id)
        .order_by(AttendeeMovement.at, AttendeeMovement.rank, AttendeeMovement.id)
    )


@cache_statement
def _select_proxies_given_in_session(meeting_id: int) -> Query:
    return select(Proxy.giver_id, Proxy.received_at, Proxy.holder_id).where(
        Proxy.meeting_id == meeting_id, Proxy.is_given_in_session, Proxy.withdrawn_at.is_(None)
    )


def find_meeting_attendees(session: Session, meeting: Meeting, now: datetime) -> set[int]:
    """Return the parties checked in or represented at a meeting; empty until it is closed."""
    live_meeting = load_live_meeting_record(session, meeting.id)
    if live_meeting is None or live_meeting.closed_at is None:
        return set()
    return collect_attendees(load_live_meeting_detail(session, meeting, now=now, today=meeting.held_on))


def collect_attendees(detail: LiveMeetingDetail) -> set[int]:
    """Return the parties who came, or were represented at the opening or the closing."""
    party_ids = {movement.party_id for movement in detail.movements}
    for at in (detail.opened_at, detail.closed_at):
        party_ids.update(detail.snapshot(at).all_represented)
    return party_ids
