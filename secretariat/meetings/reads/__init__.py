"""Meetings with their agenda, documents, minutes and registers, as rows."""

from __future__ import annotations

import hashlib
from collections.abc import Sequence
from datetime import date, timedelta
from typing import Any

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.association import reads as association_reads
from secretariat.association.rows import AssociationSheet, StatuteRow
from secretariat.association.rules import MeetingKind, Statutes, Territory, membership_period, resolve
from secretariat.base.dates import add_months
from secretariat.base.fields import made_from
from secretariat.base.text import search_key
from secretariat.bodies.records import Body
from secretariat.bodies.rules import BodyKind
from secretariat.mailing.records import Mailing, Message
from secretariat.mailing.rules import BY_A_PERSON, ON_THE_WAY
from secretariat.meetings.reads.announcing import announcements
from secretariat.meetings.reads.convened import joined_after, unconvened
from secretariat.meetings.reads.convocations import convocations, written
from secretariat.meetings.records import (
    AgendaItem,
    Attendance,
    Meeting,
    MeetingDocument,
    Minutes,
    Roll,
)
from secretariat.meetings.rows import AgendaRow, DocumentRow, Leaving, MeetingRow, MeetingSheet, MinutesRow
from secretariat.meetings.rules import (
    MeetingState,
    QuorumFigures,
    Reason,
    convocation_gaps,
    presence_counts,
    sending_limit,
)
from secretariat.meetings.rules.subjects import GRAVE, opening_for
from secretariat.members.rules import Channel
from secretariat.store.statements import Query, built_once, record_with, records_with

_HELD = frozenset({MeetingState.CLOSED, MeetingState.QUORUM_FAILED})


def meeting_rows(session: Session, today: date) -> tuple[MeetingRow, ...]:
    """Every meeting: those to come first, the nearest first, then the past ones, the latest first."""
    titles: dict[int, list[str]] = {}
    for meeting_id, title in session.execute(select(AgendaItem.meeting_id, AgendaItem.title)):
        titles.setdefault(meeting_id, []).append(title)
    rules = association_reads.statute_rows(session)
    territory = association_reads.association_sheet(session).territory
    rows = [
        made_from(
            MeetingRow,
            meeting,
            place=meeting.room or meeting.city,
            has_video=bool(meeting.video_link),
            body=body,
            agenda_count=count,
            last_sending_on=_last_sending(meeting, rules, territory, today),
            is_past=meeting.held_on < today or meeting.state in _HELD,
            to_send_count=to_send,
            is_sending=bool(sending),
            unconvened_count=len(unconvened(session, meeting, today)),
            search_key=search_key(
                meeting.reference, meeting.title, body, meeting.room, meeting.city, *titles.get(meeting.id, ())
            ),
        )
        for meeting, body, count, to_send, sending in session.execute(_meetings())
    ]
    coming = sorted((row for row in rows if not row.is_past), key=lambda row: (row.held_on, row.starts, row.id))
    past = sorted((row for row in rows if row.is_past), key=lambda row: (row.held_on, row.starts, row.id), reverse=True)
    return (*coming, *past)


def _last_sending(meeting: Meeting, rules: Sequence[StatuteRow], territory: Territory, today: date) -> date | None:
    if meeting.state is not MeetingState.DRAFT or meeting.held_on < today:
        return None
    statutes = resolve(rules, meeting.kind, meeting.held_on)
    return sending_limit(meeting.held_on, statutes, territory, today).last_on


def agenda_records(session: Session, meeting_id: int) -> list[AgendaItem]:
    return records_with(session, AgendaItem.meeting_id, meeting_id, AgendaItem.position)


def agenda_rows(session: Session, meeting: Meeting, last_sending_on: date) -> tuple[AgendaRow, ...]:
    """The agenda in order, numbered from 1."""
    items = agenda_records(session, meeting.id)
    is_bound = any(item.is_late for item in items) and statutes_of(session, meeting).agenda_binds
    added = announcements(session, meeting, items, last_sending_on) if is_bound else {}
    return tuple(
        made_from(
            AgendaRow,
            item,
            position=rank,
            is_late=item.id in added and added[item.id].is_late,
            told_on=added[item.id].told_on if item.id in added else None,
        )
        for rank, item in enumerate(items, start=1)
    )


def announced_items(session: Session, meeting: Meeting) -> frozenset[int]:
    """The items added after the convocations that corrected ones announced to everybody in time (AG-10)."""
    items = agenda_records(session, meeting.id)
    if not any(item.is_late for item in items):
        return frozenset()
    statutes, territory = statutes_of(session, meeting), association_reads.association_sheet(session).territory
    last_on = sending_limit(meeting.held_on, statutes, territory, meeting.held_on).adding_until
    added = announcements(session, meeting, items, last_on)
    return frozenset(item_id for item_id, each in added.items() if not each.is_late)


def document_records(session: Session, meeting_id: int) -> list[MeetingDocument]:
    return records_with(session, MeetingDocument.meeting_id, meeting_id, MeetingDocument.position)


def document_rows(session: Session, meeting_id: int) -> tuple[DocumentRow, ...]:
    return tuple(
        made_from(DocumentRow, document, position=rank)
        for rank, document in enumerate(document_records(session, meeting_id), start=1)
    )


def minutes_record(session: Session, meeting_id: int) -> Minutes | None:
    return record_with(session, Minutes.meeting_id, meeting_id)


def minutes_row(session: Session, meeting_id: int) -> MinutesRow:
    """The minutes of a meeting; empty with no version while nothing was saved."""
    minutes = minutes_record(session, meeting_id)
    if minutes is None:
        return MinutesRow(version=None, body="", chaired_by="", secretary="", saved_at=None)
    return made_from(MinutesRow, minutes)


def statutes_of(session: Session, meeting: Meeting) -> Statutes:
    """The meeting's own copy of the rules once it is convened, those of its date before."""
    if meeting.statutes is not None:
        return Statutes.from_json(meeting.statutes)
    statutes = association_reads.statutes_on(session, meeting.kind, meeting.held_on)
    if meeting.kind is MeetingKind.EXTRAORDINARY:
        grave = {item.subject for item in agenda_records(session, meeting.id)} & GRAVE
        statutes = opening_for(statutes, *grave) if len(grave) == 1 else statutes
    return statutes.on_second_call() if meeting.rank == 2 else statutes


def meeting_sheet(session: Session, meeting: Meeting, today: date, quorum: QuorumFigures | None = None) -> MeetingSheet:
    """Everything about one meeting but its roll (:func:`secretariat.meetings.reads.electors.roll_sheet`).

    Pass the roll's ``quorum`` to compare ``presences`` with a threshold: without it only voters are counted.
    """
    association = association_reads.association_sheet(session)
    statutes = statutes_of(session, meeting)
    made = session.execute(_convocations(meeting.id)).all()
    is_off = meeting.state is MeetingState.CANCELLED
    to_send_count = 0 if is_off else len({row.party_id for row in made if row.sent_on is None})
    missing = unconvened(session, meeting, today)
    leaves_on = today if to_send_count or missing else meeting.convened_on or today
    sending = sending_limit(meeting.held_on, statutes, association.territory, leaves_on)
    agenda = agenda_rows(session, meeting, sending.adding_until)
    newcomers = set(session.scalars(joined_after(sending.last_on)) if made else ())
    attended = [
        (row.presence, quorum.weigh(row.party_id, row.votes) if quorum else row.votes)
        for row in session.execute(_presences(meeting.id))
    ]
    body, frozen_at = session.execute(_body_and_roll(meeting.id, meeting.body_id)).one()
    return made_from(
        MeetingSheet,
        meeting,
        today=today,
        body=body or "",
        statutes=statutes,
        agenda=agenda,
        documents=document_rows(session, meeting.id),
        minutes=minutes_row(session, meeting.id),
        issued_count=len({row.party_id for row in made}),
        to_send_count=to_send_count,
        leaving=_leaving(made) if to_send_count else None,
        last_sent_on=max(
            (row.sent_on for row in made if row.sent_on and not row.is_erratum and row.party_id not in newcomers),
            default=None,
        ),
        unconvened=missing,
        sending=sending,
        roll_frozen_at=frozen_at,
        presences=presence_counts(attended, statutes.quorum_base),
        gaps=gaps_of(session, meeting, len(agenda)),
        latest_on=_latest_day(meeting, statutes, association),
    )


def _latest_day(meeting: Meeting, statutes: Statutes, association: AssociationSheet) -> date | None:
    """The last day for the assembly of the year, where the statutes want it within some months of the year's end."""
    if statutes.held_within_months is None or meeting.kind is MeetingKind.EXTRAORDINARY:
        return None
    year = membership_period(association.year_kind, association.year_start_month, meeting.held_on)
    return add_months(year.starts_on, statutes.held_within_months) - timedelta(days=1)


def _leaving(made: Sequence[Any]) -> Leaving:
    """What became of the mailings of which something is still here."""
    under_way = {row.mailing_id for row in made if row.sent_on is None}
    emails = [row for row in made if row.mailing_id in under_way and row.channel is Channel.EMAIL]
    return Leaving(
        emails=len(emails),
        emails_left=sum(row.sent_on is not None for row in emails),
        letters_here=sum(row.sent_on is None and row.channel is not Channel.EMAIL for row in made),
        to_note=sum(row.state in BY_A_PERSON for row in made),
        sending_id=next((row.mailing_id for row in emails if row.state in ON_THE_WAY and not row.is_paused), None),
    )


def gaps_of(session: Session, meeting: Meeting, agenda_count: int) -> tuple[Reason, ...]:
    """What the convocation of a meeting still lacks (AG-6)."""
    association = association_reads.association_sheet(session)
    return convocation_gaps(
        association=association.name,
        seat_city=association.city,
        place=meeting.room or meeting.street or meeting.city,
        video_link=meeting.video_link,
        agenda_count=agenda_count,
        signatory_count=sum(each.is_default for each in association_reads.signatories(session)),
    )


def stamp_of(sheet: MeetingSheet) -> str:
    """A digest of all that the convocations say of the meeting: another stamp means that something changed."""
    content = (
        sheet.kind.value,
        sheet.title,
        sheet.held_on,
        sheet.starts,
        sheet.room,
        sheet.street,
        sheet.postcode,
        sheet.city,
        sheet.video_link,
        sheet.video_opens,
        sheet.rank,
        sheet.convened_by,
        sheet.candidacy_text,
        sheet.proxies_due_on,
        sheet.proxies_due_at,
        sheet.roll_on,
        sheet.statutes.to_json(),
        sheet.candidacies_due_on,
        tuple((item.title, item.details, item.ballot.value, item.part.value) for item in sheet.agenda),
        tuple((document.title, document.state.value) for document in sheet.documents),
    )
    return hashlib.sha256(repr(content).encode()).hexdigest()


def roll_record(session: Session, meeting_id: int) -> Roll | None:
    return record_with(session, Roll.meeting_id, meeting_id)


def attendance_record(session: Session, meeting_id: int, party_id: int) -> Attendance | None:
    return session.scalar(
        select(Attendance).where(Attendance.meeting_id == meeting_id, Attendance.party_id == party_id)
    )


def attendance_records(session: Session, meeting_id: int) -> list[Attendance]:
    return records_with(session, Attendance.meeting_id, meeting_id)


def body_of_kind(session: Session, kind: BodyKind) -> Body | None:
    return session.scalar(select(Body).where(Body.kind == kind).order_by(Body.position, Body.id).limit(1))


def meeting_by_reference(session: Session, reference: str) -> Meeting | None:
    return record_with(session, Meeting.reference, reference)


def has_papers(session: Session, meeting_id: int) -> bool:
    """Whether something was issued, frozen or written for a meeting, so that it is not simply removed."""
    kinds = (select(kind.id).where(kind.meeting_id == meeting_id) for kind in (Roll, Minutes, Attendance))
    return any(session.scalar(each.limit(1)) is not None for each in (written(meeting_id, Message.id), *kinds))


@built_once
def _meetings() -> Query:
    counts = select(AgendaItem.meeting_id, func.count().label("n")).group_by(AgendaItem.meeting_id).subquery()
    held = select(Meeting.id).where(Meeting.state != MeetingState.CANCELLED)
    leaves = func.count().filter(Message.state.in_(ON_THE_WAY), Mailing.is_paused.is_(False)).label("leaving")
    members = func.count(func.distinct(Message.party_id)).label("n")
    waiting = (
        convocations(None, Mailing.about_id.label("meeting_id"), members, leaves)
        .where(Message.sent_on.is_(None), Mailing.about_id.in_(held))
        .group_by(Mailing.about_id)
        .subquery()
    )
    return (
        select(Meeting, Body.name, func.coalesce(counts.c.n, 0), func.coalesce(waiting.c.n, 0), waiting.c.leaving)
        .join(Body, Body.id == Meeting.body_id)
        .outerjoin(counts, counts.c.meeting_id == Meeting.id)
        .outerjoin(waiting, waiting.c.meeting_id == Meeting.id)
    )


@built_once
def _convocations(meeting_id: int) -> Query:
    return convocations(
        meeting_id,
        Message.party_id,
        Message.mailing_id,
        Message.channel,
        Message.state,
        Message.sent_on,
        Mailing.is_erratum,
        Mailing.is_paused,
    )


@built_once
def _presences(meeting_id: int) -> Query:
    return select(Attendance.party_id, Attendance.presence, Attendance.votes).where(Attendance.meeting_id == meeting_id)


@built_once
def _body_and_roll(meeting_id: int, body_id: int) -> Query:
    return select(
        select(Body.name).where(Body.id == body_id).scalar_subquery(),
        select(Roll.frozen_at).where(Roll.meeting_id == meeting_id).scalar_subquery(),
    )


def failed_on(session: Session, meeting: Meeting) -> date | None:
    """The day on which the quorum failed, of a meeting that is called a second time for that (AG-11)."""
    first = session.get(Meeting, meeting.first_meeting_id) if meeting.first_meeting_id is not None else None
    return first.held_on if first is not None and first.state is MeetingState.QUORUM_FAILED else None
