"""Reading a sitting, and what was true at one of its moments."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from datetime import date, datetime, timedelta

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.association import reads as association_reads
from secretariat.association.rules import ASSEMBLIES
from secretariat.association.rules.codes import CodeReader
from secretariat.base.fields import made_from
from secretariat.bodies.reads import mandate_rows
from secretariat.bodies.rules import Function
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.proxies import reads as proxy_reads
from secretariat.meetings.proxies.records import Proxy
from secretariat.meetings.reads import electors as rolls
from secretariat.meetings.reads.seats import seats_at
from secretariat.meetings.records import Meeting
from secretariat.meetings.rows import RollSheet
from secretariat.meetings.sitting.records import Movement, OfficersChange, Sitting, SittingNote, SittingPause
from secretariat.meetings.sitting.rows import MovementRow, NoteRow, PauseRow, SittingSheet
from secretariat.meetings.sitting.rules import PRESENCES, Elector, Mode, Moment, MovementKind, Officers, officers_at
from secretariat.members.reads.cards import card_bearers
from secretariat.members.records import Party
from secretariat.store.statements import Query, built_once, record_with, records_with


def sitting_record(session: Session, meeting_id: int) -> Sitting | None:
    return record_with(session, Sitting.meeting_id, meeting_id)


def officers_changes(session: Session, meeting_id: int) -> list[OfficersChange]:
    """Each time another took the chair or the minutes, in the order of time."""
    return records_with(session, OfficersChange.meeting_id, meeting_id, OfficersChange.at)


def officers_of(session: Session, sitting: Sitting) -> tuple[Officers, ...]:
    """Those of the opening, then those who took over, in the order of time."""
    changes = officers_changes(session, sitting.meeting_id)
    return _officers(sitting, sitting.opened_at), *(_officers(row, row.at) for row in changes)


def _officers(row: Sitting | OfficersChange, since: datetime | None) -> Officers:
    return made_from(Officers, row, since=since)


def chair_at(session: Session, meeting_id: int, at: datetime) -> int | None:
    """The voter who chaired a meeting at an instant, when the chair is one."""
    sitting = sitting_record(session, meeting_id)
    return None if sitting is None else officers_at(officers_of(session, sitting), at).chair_id


def sitting_sheet(
    session: Session, meeting: Meeting, *, now: datetime, today: date, reads_codes: bool = True
) -> SittingSheet:
    """Everything that the sitting of a meeting rests on; only one that ``reads_codes`` knows every member's cards."""
    sitting = sitting_record(session, meeting.id)
    statutes = meeting_reads.statutes_of(session, meeting)
    roll = rolls.roll_sheet(session, meeting, statutes, today)
    electors = electors_of(roll)
    movements, is_opened = movement_rows(session, meeting.id, electors), sitting and sitting.opened_at
    return SittingSheet(
        meeting=meeting_reads.meeting_sheet(session, meeting, today, roll.quorum),
        version=sitting.version if sitting else None,
        opened_at=sitting.opened_at if sitting else None,
        closed_at=sitting.closed_at if sitting else None,
        officers=officers_of(session, sitting) if sitting else (Officers(),),
        tellers=sitting.tellers if sitting else "",
        statutes=statutes,
        figures=roll.quorum,
        non_voter_ids=roll.non_voter_ids,
        non_voting_giver_ids=roll.non_voting_giver_ids,
        electors=electors,
        movements=movements,
        noted=() if is_opened else _noted(session, meeting, electors, movements),
        pouvoirs=proxy_reads.pouvoirs(session, meeting.id, meeting.time_zone),
        pauses=tuple(
            made_from(PauseRow, row)
            for row in records_with(session, SittingPause.meeting_id, meeting.id, SittingPause.from_at)
        ),
        notes=tuple(
            made_from(NoteRow, row) for row in records_with(session, SittingNote.meeting_id, meeting.id, SittingNote.at)
        ),
        president_id=president_of(session, meeting, sitting),
        proxies_due_at=proxy_reads.due_at(meeting, statutes),
        now=now,
        codes=code_reader(session, meeting, today) if reads_codes else CodeReader(),
    )


def _noted(
    session: Session, meeting: Meeting, electors: Iterable[Elector], movements: Iterable[MovementRow]
) -> tuple[tuple[int, Mode, str], ...]:
    awaited = {each.party_id for each in electors} - {each.party_id for each in movements}
    return tuple(
        (row.party_id, mode, row.organisation if meeting.kind in ASSEMBLIES and row.organisation != row.name else "")
        for row in meeting_reads.attendance_records(session, meeting.id)
        for mode, presence in PRESENCES.items()
        if row.party_id in awaited and row.presence is presence
    )


def code_reader(session: Session, meeting: Meeting, today: date) -> CodeReader:
    """Reads cards, and the pouvoirs for this meeting: those given for its first call hold for the same agenda."""
    references, first = [meeting.reference], meeting.first_meeting_id
    while first is not None:
        called = session.get_one(Meeting, first)
        references.append(called.reference)
        first = called.first_meeting_id
    reader = association_reads.code_reader(session, min(today, meeting.held_on), references)
    return reader if meeting.kind in ASSEMBLIES else replace(reader, bearers=card_bearers(session))


def moment(session: Session, meeting: Meeting, at: datetime, *, today: date | None = None) -> Moment:
    """What is true at an instant of a meeting; the roll is the frozen one once somebody came."""
    return sitting_sheet(session, meeting, now=at, today=today or meeting.held_on, reads_codes=False).moment(at)


def electors_of(roll: RollSheet) -> tuple[Elector, ...]:
    """Everybody on the roll, without a vote too."""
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
        )
        for entry in roll.entries
    )


def movement_rows(session: Session, meeting_id: int, electors: tuple[Elector, ...]) -> tuple[MovementRow, ...]:
    """Arrivals and departures in the order of time."""
    names = {elector.party_id: elector.name for elector in electors}
    given = {
        (giver_id, received_at): names.get(holder_id or 0, "")
        for giver_id, received_at, holder_id in session.execute(_given_in_session(meeting_id))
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
            holder=given.get((row.party_id, row.at), "") if row.kind is MovementKind.LEFT else "",
        )
        for row in session.execute(_movements(meeting_id))
    )


def last_movement(session: Session, meeting_id: int, party_id: int) -> Movement | None:
    query = select(Movement).where(Movement.meeting_id == meeting_id, Movement.party_id == party_id)
    return session.scalar(query.order_by(Movement.rank.desc()).limit(1))


def last_instant(session: Session, meeting_id: int) -> datetime | None:
    """When somebody last came or left."""
    return session.scalar(select(func.max(Movement.at)).where(Movement.meeting_id == meeting_id))


def president_of(session: Session, meeting: Meeting, sitting: Sitting | None) -> int | None:
    """Who receives the blank pouvoirs: the voter in the chair at the opening, else the president known by then."""
    if sitting is not None:
        return sitting.president_id or sitting.chair_id
    chairs = (Function.PRESIDENT, Function.CO_PRESIDENT)
    presidents = [row for row in mandate_rows(session, meeting.held_on) if row.is_sitting and row.function in chairs]
    if meeting.kind in ASSEMBLIES:
        return next((row.organisation_id or row.person_id for row in presidents), None)
    if len(presidents) > 1:  # on the day of a renewal the former one and the new one: who sits here comes first
        seated = {seat.person_id for seat in seats_at(session, meeting)}
        presidents.sort(key=lambda row: row.person_id not in seated)
    return next((row.person_id for row in presidents), None)


@built_once
def _movements(meeting_id: int) -> Query:
    return (
        select(Movement.id, Movement.party_id, Movement.person, Movement.kind, Movement.mode, Movement.at, Party.name)
        .join(Party, Party.id == Movement.party_id)
        .where(Movement.meeting_id == meeting_id)
        .order_by(Movement.at, Movement.rank, Movement.id)
    )


@built_once
def _given_in_session(meeting_id: int) -> Query:
    return select(Proxy.giver_id, Proxy.received_at, Proxy.holder_id).where(
        Proxy.meeting_id == meeting_id, Proxy.is_given_in_session, Proxy.withdrawn_at.is_(None)
    )


def lengths(session: Session) -> dict[int, timedelta]:
    """By meeting, from the opening to the closing of each sitting that is closed."""
    found = session.execute(select(Sitting.meeting_id, Sitting.opened_at, Sitting.closed_at))
    return {meeting_id: closed - opened for meeting_id, opened, closed in found if opened and closed}


def find_sitting_attendees(session: Session, meeting: Meeting, now: datetime) -> set[int]:
    """Return the parties checked in or represented at the sitting; nobody until it is closed."""
    sitting = sitting_record(session, meeting.id)
    if sitting is None or sitting.closed_at is None:
        return set()
    return collect_attendees(sitting_sheet(session, meeting, now=now, today=meeting.held_on))


def collect_attendees(sheet: SittingSheet) -> set[int]:
    """Return the parties who came, or were represented at the opening or the closing."""
    represented = (giver for at in (sheet.opened_at, sheet.closed_at) for giver in sheet.moment(at).all_represented)
    return {*represented, *(each.party_id for each in sheet.movements)}
