"""Load meetings with their agenda, documents, minutes and attendance."""

from __future__ import annotations

import hashlib
from collections import Counter
from collections.abc import Sequence
from datetime import date, timedelta
from functools import cache
from typing import Any

from sqlalchemy import Select, and_, func, or_, select
from sqlalchemy.orm import Session

from secretariat.core.date_parsing import add_months
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import Reason
from secretariat.core.text_normalization import search_key
from secretariat.db.statement_cache import Query, cache_statement, find_record_by, load_records_by
from secretariat.features.association import queries as association_queries
from secretariat.features.association.rows import AssociationDetail, StatuteRow
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind, Statutes, Territory, resolve_statutes
from secretariat.features.committees.models import Committee
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.rules.message_states import IN_PROGRESS_STATES, MANUAL_SEND_STATES
from secretariat.features.meetings.models.live_meeting import AttendeeMovement, LiveMeeting
from secretariat.features.meetings.models.meetings import (
    Attendance,
    Meeting,
    MeetingAgendaItem,
    MeetingDocument,
    MeetingMinutes,
    Postponement,
    Roll,
)
from secretariat.features.meetings.models.voting import Election, Resolution
from secretariat.features.meetings.queries.convocation_send_log import (
    get_manual_sending,
    select_all_convocations,
    select_current_convocations,
)
from secretariat.features.meetings.queries.late_agenda_items import load_item_announcements
from secretariat.features.meetings.queries.members_to_convene import load_unconvened_names, select_joined_after
from secretariat.features.meetings.rows import (
    AgendaRow,
    ConvocationMailing,
    ConvocationProgress,
    DocumentRow,
    MeetingDetail,
    MeetingRow,
    MinutesRow,
)
from secretariat.features.meetings.rules.agenda_subjects import SPECIAL_RULE_SUBJECTS, adapt_opening_quorum
from secretariat.features.meetings.rules.association_identity import AssociationIdentity
from secretariat.features.meetings.rules.convocation import (
    CONVOCATION_WAYS,
    ManualSending,
    PostponementRow,
    compute_convocation_deadline,
    find_convocation_gaps,
)
from secretariat.features.meetings.rules.states import HELD_MEETING_STATES, MeetingState
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.members.rules.members import Channel


def load_meeting_rows(session: Session, today: date) -> tuple[MeetingRow, ...]:
    """Load all meetings: upcoming ones (nearest first), then past ones (latest first)."""
    titles: dict[int, list[str]] = {}
    for meeting_id, title in session.execute(select(MeetingAgendaItem.meeting_id, MeetingAgendaItem.title)):
        titles.setdefault(meeting_id, []).append(title)

    rules = association_queries.load_statute_rows(session)
    territory = association_queries.load_association_detail(session).territory

    def get_statutes(meeting: Meeting) -> Statutes:
        if meeting.statutes is not None:
            return Statutes.from_json(meeting.statutes)
        return resolve_statutes(rules, meeting.kind, meeting.held_on)

    postponed_ids = set(session.scalars(select(Postponement.meeting_id)))
    short_ids = set(session.scalars(_select_short_meeting_ids()))
    rows = [
        copy_fields(
            MeetingRow,
            meeting,
            place=meeting.room or meeting.city,
            has_video=bool(meeting.video_link),
            body=body,
            agenda_count=count,
            last_sending_on=_compute_last_sending_date(meeting, rules, territory, today),
            is_past=meeting.is_past_on(today) or meeting.state in HELD_MEETING_STATES,
            to_send_count=to_send,
            has_short_minutes=meeting.id in short_ids,
            is_sending=bool(sending),
            is_postponed=meeting.id in postponed_ids,
            shows_deadline=meeting.kind in ASSEMBLIES or get_statutes(meeting).sets_notice,
            is_informal=meeting.kind not in ASSEMBLIES and get_statutes(meeting).leaves_informal(meeting.kind),
            unconvened_count=len(load_unconvened_names(session, meeting, today)),
            search_key=search_key(
                meeting.reference, meeting.title, body, meeting.room, meeting.city, *titles.get(meeting.id, ())
            ),
        )
        for meeting, body, count, to_send, sending in session.execute(_select_meetings())
    ]

    coming = sorted((row for row in rows if not row.is_past), key=lambda row: (row.sort_key, row.id))
    past = sorted((row for row in rows if row.is_past), key=lambda row: (row.sort_key, row.id), reverse=True)
    return (*coming, *past)


def _compute_last_sending_date(
    meeting: Meeting, rules: Sequence[StatuteRow], territory: Territory, today: date
) -> date | None:
    if meeting.state is not MeetingState.DRAFT or meeting.is_past_on(today):
        return None
    statutes = resolve_statutes(rules, meeting.kind, meeting.held_on)
    return compute_convocation_deadline(meeting.held_on, statutes, territory, today).last_on


def load_agenda_records(session: Session, meeting_id: int) -> list[MeetingAgendaItem]:
    return load_records_by(session, MeetingAgendaItem.meeting_id, meeting_id, MeetingAgendaItem.position)


def load_agenda_rows(session: Session, meeting: Meeting, last_sending_on: date) -> tuple[AgendaRow, ...]:
    """Load the agenda of a meeting, numbered from 1, flagging the items announced too late."""
    items = load_agenda_records(session, meeting.id)
    is_bound = any(item.is_late for item in items) and load_meeting_statutes(session, meeting).agenda_binds
    announcements = load_item_announcements(session, meeting, items, last_sending_on) if is_bound else {}
    return tuple(
        copy_fields(
            AgendaRow,
            item,
            position=rank,
            is_late=item.id in announcements and announcements[item.id].is_late,
            announced_on=announcements[item.id].announced_on if item.id in announcements else None,
        )
        for rank, item in enumerate(items, start=1)
    )


def load_announced_item_ids(session: Session, meeting: Meeting) -> frozenset[int]:
    """Return the ids of added items that a corrected convocation announced to all in time (AG-10)."""
    items = load_agenda_records(session, meeting.id)
    if not any(item.is_late for item in items):
        return frozenset()

    statutes = load_meeting_statutes(session, meeting)
    territory = association_queries.load_association_detail(session).territory
    last_on = compute_convocation_deadline(meeting.held_on, statutes, territory, meeting.held_on).adding_until
    announcements = load_item_announcements(session, meeting, items, last_on)
    return frozenset(item_id for item_id, announcement in announcements.items() if not announcement.is_late)


def load_document_records(session: Session, meeting_id: int) -> list[MeetingDocument]:
    return load_records_by(session, MeetingDocument.meeting_id, meeting_id, MeetingDocument.position)


def load_document_rows(session: Session, meeting_id: int) -> tuple[DocumentRow, ...]:
    """Load a meeting's documents in order, with their positions renumbered from 1."""
    return tuple(
        copy_fields(DocumentRow, document, position=rank)
        for rank, document in enumerate(load_document_records(session, meeting_id), start=1)
    )


def load_minutes_record(session: Session, meeting_id: int) -> MeetingMinutes | None:
    return find_record_by(session, MeetingMinutes.meeting_id, meeting_id)


def has_short_minutes(session: Session, meeting: Meeting) -> bool:
    """Return whether a meeting has, or will have, a « compte rendu » rather than formal minutes."""
    if meeting.kind in ASSEMBLIES:
        return False
    return session.scalar(_select_short_meeting_ids().where(Meeting.id == meeting.id)) is not None


@cache
def _select_short_meeting_ids() -> Select[int]:
    """Build a query for the meetings with short minutes, and those to which nothing formal has happened yet."""
    formal_records = (
        select(MeetingMinutes.meeting_id),
        select(LiveMeeting.meeting_id),
        select(AttendeeMovement.meeting_id),
        select(Election.meeting_id),
        select(Resolution.meeting_id).where(Resolution.state != ResolutionState.PENDING),
    )
    is_undecided = and_(
        Meeting.kind.not_in(ASSEMBLIES),
        Meeting.state.in_((MeetingState.DRAFT, MeetingState.CONVENED, MeetingState.CLOSED)),
        Meeting.body_id.not_in(select(Committee.id).where(Committee.has_formal_minutes)),
        *(Meeting.id.not_in(query) for query in formal_records),
    )
    started = select(MeetingMinutes.meeting_id).where(MeetingMinutes.is_short)
    return select(Meeting.id).where(or_(Meeting.id.in_(started), is_undecided))


def is_short_minutes_started(session: Session, meeting_id: int) -> bool:
    minutes = load_minutes_record(session, meeting_id)
    return minutes is not None and minutes.is_short


def load_minutes_association(session: Session, meeting_id: int | None) -> AssociationDetail:
    """Load the association as a draft of minutes names it: a correction can keep a former name and address."""
    association = association_queries.load_association_detail(session)
    minutes = None if meeting_id is None else load_minutes_record(session, meeting_id)
    if minutes is None or minutes.correction_identity is None:
        return association
    return AssociationIdentity(**minutes.correction_identity).apply_to(association)


def load_minutes_row(session: Session, meeting_id: int) -> MinutesRow:
    """Load the minutes of a meeting; return an empty row without version if none were saved."""
    minutes = load_minutes_record(session, meeting_id)
    if minutes is None:
        return MinutesRow(version=None, body="", chaired_by="", secretary="", saved_at=None)
    return copy_fields(MinutesRow, minutes)


def load_meeting_statutes(session: Session, meeting: Meeting) -> Statutes:
    """Return the statutes frozen when a meeting was convened, else those in force on its date."""
    if meeting.statutes is not None:
        return Statutes.from_json(meeting.statutes)
    statutes = association_queries.load_statutes_on(session, meeting.kind, meeting.held_on)
    if meeting.kind is MeetingKind.EXTRAORDINARY:
        major_subjects = {item.subject for item in load_agenda_records(session, meeting.id)} & SPECIAL_RULE_SUBJECTS
        if len(major_subjects) == 1:
            statutes = adapt_opening_quorum(statutes, *major_subjects)
    return statutes.for_second_meeting() if meeting.rank == 2 else statutes


def load_meeting_detail(session: Session, meeting: Meeting, today: date) -> MeetingDetail:
    """Load the full detail of a meeting, except its electoral roll."""
    association = association_queries.load_association_detail(session)
    statutes = load_meeting_statutes(session, meeting)

    messages = session.execute(_select_convocation_states(meeting.id)).all()
    postponements = load_postponement_rows(session, meeting)
    former_messages = _load_sent_convocations(session, meeting.id) if postponements else ()
    is_cancelled = meeting.state is MeetingState.CANCELLED
    to_send_count = 0 if is_cancelled else len({row.party_id for row in messages if row.sent_on is None})
    missing = load_unconvened_names(session, meeting, today)

    # The notice period runs from today for as long as somebody is still to be convened.
    sending_on = today if to_send_count or missing else (meeting.convened_on or today)
    sending = compute_convocation_deadline(meeting.held_on, statutes, association.territory, sending_on)
    agenda = load_agenda_rows(session, meeting, sending.adding_until)
    last_sent_on = _load_last_sending_date(session, messages, sending.last_on)

    presences = Counter(row.presence for row in session.execute(_select_presences(meeting.id)) if row.votes)
    body, frozen_at = session.execute(_select_committee_and_roll(meeting.id, meeting.body_id)).one()
    is_over = meeting.is_past_on(today) or meeting.state is MeetingState.CLOSED
    resolution_count, election_count = count_results(session, meeting.id) if is_over else (0, 0)

    return MeetingDetail(
        id=meeting.id,
        version=meeting.version,
        reference=meeting.reference,
        kind=meeting.kind,
        title=meeting.title,
        held_on=meeting.held_on,
        starts=meeting.starts,
        ends=meeting.ends,
        time_zone=meeting.time_zone,
        today=today,
        body_id=meeting.body_id,
        body=body or "",
        room=meeting.room,
        street=meeting.street,
        postcode=meeting.postcode,
        city=meeting.city,
        video_link=meeting.video_link,
        video_opens=meeting.video_opens,
        rank=meeting.rank,
        convened_by=meeting.convened_by,
        candidacy_text=meeting.candidacy_text,
        proxies_due_on=meeting.proxies_due_on,
        proxies_due_at=meeting.proxies_due_at,
        roll_on=meeting.roll_on,
        state=meeting.state,
        minutes_state=meeting.minutes_state,
        convened_on=meeting.convened_on,
        convened_way=meeting.convened_way,
        statutes=statutes,
        agenda=agenda,
        documents=load_document_rows(session, meeting.id),
        minutes=load_minutes_row(session, meeting.id),
        issued_count=len({row.party_id for row in messages}),
        to_send_count=to_send_count,
        sending_progress=_compute_sending_progress(messages) if to_send_count else None,
        mailings=_list_mailings([*former_messages, *messages]),
        manual_sendings=_list_manual_sendings(messages),
        last_sent_on=last_sent_on,
        unconvened=missing,
        postponements=postponements,
        has_results=bool(resolution_count or election_count),
        resolution_count=resolution_count,
        has_short_minutes=has_short_minutes(session, meeting),
        sending=sending,
        roll_frozen_at=frozen_at,
        presences=presences,
        is_past=meeting.is_past_on(today),
        totals=meeting.totals,
        lists_attendees=meeting.lists_attendees,
        blank_proxies=meeting.blank_proxies,
        gaps=load_convocation_gaps(session, meeting, len(agenda), is_informal=statutes.leaves_informal(meeting.kind)),
        latest_on=_compute_latest_date(meeting, statutes, association),
        candidacies_due_on=meeting.candidacies_due_on,
        first_meeting_id=meeting.first_meeting_id,
    )


def _load_last_sending_date(session: Session, messages: Sequence[Any], deadline: date) -> date | None:
    """Return the day on which the last convocation left, ignoring errata and members who joined after the deadline."""
    if not messages:
        return None
    newcomer_ids = set(session.scalars(select_joined_after(deadline)))
    days = (row.sent_on for row in messages if row.sent_on and not row.is_erratum and row.party_id not in newcomer_ids)
    return max(days, default=None)


def count_results(session: Session, meeting_id: int) -> tuple[int, int]:
    """Count the decided resolutions and the closed elections of a meeting."""
    is_decided = Resolution.state.in_((ResolutionState.ADOPTED, ResolutionState.REJECTED))
    decided = select(func.count(Resolution.id)).where(Resolution.meeting_id == meeting_id, is_decided)
    closed = select(func.count(Election.id)).where(Election.meeting_id == meeting_id, Election.is_closed)
    resolutions, elections = session.execute(select(decided.scalar_subquery(), closed.scalar_subquery())).one()
    return resolutions, elections


def _compute_latest_date(meeting: Meeting, statutes: Statutes, association: AssociationDetail) -> date | None:
    """Return the last date that the statutes allow for the annual assembly, or None."""
    if statutes.held_within_months is None or meeting.kind is MeetingKind.EXTRAORDINARY:
        return None
    year = association.financial_years.find(meeting.held_on)
    return add_months(year.starts_on, statutes.held_within_months) - timedelta(days=1)


def _list_manual_sendings(messages: Sequence[Any]) -> tuple[ManualSending, ...]:
    sendings = {sending for row in messages if (sending := get_manual_sending(row))}
    return tuple(sorted(sendings, key=lambda sending: (sending.mailing_id, sending.sent_on, sending.channel.value)))


def _load_sent_convocations(session: Session, meeting_id: int) -> Sequence[Any]:
    """Load the convocations that were sent, including those for a date that was given up."""
    columns = (Message.mailing_id, Message.channel, Message.sent_on, Mailing.created_at, Mailing.is_erratum)
    return session.execute(select_all_convocations(meeting_id, *columns).where(Message.sent_on.is_not(None))).all()


def load_former_convocation_ways(session: Session, meeting_id: int) -> tuple[str, ...]:
    """Load how the last date that was given up had been announced, as keys of ``CONVOCATION_WAYS``."""
    records = load_postponement_records(session, meeting_id)
    if not records:
        return ()

    *earlier, last = records
    after_id = max((record.last_mailing_id or 0 for record in earlier), default=0)
    ways = {
        row.channel.value
        for row in _load_sent_convocations(session, meeting_id)
        if after_id < row.mailing_id <= (last.last_mailing_id or 0)
    }
    return tuple(way for way in CONVOCATION_WAYS if way in (ways or {last.convened_way}))


def _list_mailings(messages: Sequence[Any]) -> tuple[ConvocationMailing, ...]:
    under_way = {row.mailing_id for row in messages if row.sent_on is None}
    return tuple(
        ConvocationMailing(
            id=mailing_id, created_at=row.created_at, is_erratum=row.is_erratum, has_unsent=mailing_id in under_way
        )
        for mailing_id, row in sorted({row.mailing_id: row for row in messages}.items())
    )


def _compute_sending_progress(messages: Sequence[Any]) -> ConvocationProgress:
    """Summarise the progress of the mailings that still have unsent convocations."""
    under_way = {row.mailing_id for row in messages if row.sent_on is None}
    emails = [row for row in messages if row.mailing_id in under_way and row.channel is Channel.EMAIL]
    return ConvocationProgress(
        emails=len(emails),
        emails_sent=sum(row.sent_on is not None for row in emails),
        letters_unsent=sum(row.sent_on is None and row.channel is not Channel.EMAIL for row in messages),
        to_note=sum(row.state in MANUAL_SEND_STATES for row in messages),
        sending_id=next(
            (row.mailing_id for row in emails if row.state in IN_PROGRESS_STATES and not row.is_paused), None
        ),
    )


def load_convocation_gaps(
    session: Session, meeting: Meeting, agenda_count: int, *, is_informal: bool = False
) -> tuple[Reason, ...]:
    """List the required information missing from the convocation of a meeting (AG-6)."""
    association = association_queries.load_association_detail(session)
    return find_convocation_gaps(
        association=association.name,
        seat_city=association.city,
        is_informal=is_informal,
        has_hour=meeting.starts is not None,
        place=meeting.room or meeting.street or meeting.city,
        video_link=meeting.video_link,
        agenda_count=agenda_count,
        signatory_count=sum(signatory.is_default for signatory in association_queries.load_signatories(session)),
    )


def compute_convocation_digest(detail: MeetingDetail) -> str:
    """Hash the meeting data printed in convocations, so that later changes can be detected."""
    content = (
        detail.kind.value,
        detail.title,
        detail.held_on,
        detail.starts,
        detail.room,
        detail.street,
        detail.postcode,
        detail.city,
        detail.video_link,
        detail.video_opens,
        detail.rank,
        detail.convened_by,
        detail.candidacy_text,
        detail.proxies_due_on,
        detail.proxies_due_at,
        detail.roll_on,
        detail.statutes.to_json(),
        detail.candidacies_due_on,
        detail.postponements,
        tuple((item.title, item.details, item.ballot.value, item.part.value) for item in detail.agenda),
        tuple((document.title, document.state.value) for document in detail.documents),
    )
    return hashlib.sha256(repr(content).encode()).hexdigest()


def load_postponement_records(session: Session, meeting_id: int) -> list[Postponement]:
    """Load the postponements of a meeting, oldest first."""
    return load_records_by(session, Postponement.meeting_id, meeting_id, Postponement.id)


def load_postponement_rows(session: Session, meeting: Meeting) -> tuple[PostponementRow, ...]:
    """Load the dates that were announced for a meeting before its final one, oldest first."""
    records = load_postponement_records(session, meeting.id)
    return tuple(PostponementRow(planned_on=row.planned_on, convened_on=row.convened_on) for row in records)


def load_roll_record(session: Session, meeting_id: int) -> Roll | None:
    return find_record_by(session, Roll.meeting_id, meeting_id)


def load_attendance_record(session: Session, meeting_id: int, party_id: int) -> Attendance | None:
    return session.scalar(
        select(Attendance).where(Attendance.meeting_id == meeting_id, Attendance.party_id == party_id)
    )


def load_attendance_records(session: Session, meeting_id: int) -> list[Attendance]:
    return load_records_by(session, Attendance.meeting_id, meeting_id)


def find_meeting_by_reference(session: Session, reference: str) -> Meeting | None:
    return find_record_by(session, Meeting.reference, reference)


def has_dependent_records(session: Session, meeting_id: int) -> bool:
    """Return whether a meeting has convocations, a roll, minutes or attendance, which bar deletion."""
    queries = [select_all_convocations(meeting_id, Message.id)]
    for model in (Postponement, Roll, MeetingMinutes, Attendance):
        queries.append(select(model.id).where(model.meeting_id == meeting_id))
    return any(session.scalar(query.limit(1)) is not None for query in queries)


@cache_statement
def _select_meetings() -> Query:
    agendas = (
        select(MeetingAgendaItem.meeting_id, func.count().label("item_count"))
        .group_by(MeetingAgendaItem.meeting_id)
        .subquery()
    )

    not_cancelled = select(Meeting.id).where(Meeting.state != MeetingState.CANCELLED)
    is_sending = (Message.state.in_(IN_PROGRESS_STATES), Mailing.is_paused.is_(False))
    sending_count = func.count().filter(*is_sending).label("sending_count")
    member_count = func.count(func.distinct(Message.party_id)).label("member_count")
    unsent = (
        select_current_convocations(None, Mailing.about_id.label("meeting_id"), member_count, sending_count)
        .where(Message.sent_on.is_(None), Mailing.about_id.in_(not_cancelled))
        .group_by(Mailing.about_id)
        .subquery()
    )

    return (
        select(
            Meeting,
            Committee.name,
            func.coalesce(agendas.c.item_count, 0),
            func.coalesce(unsent.c.member_count, 0),
            unsent.c.sending_count,
        )
        .join(Committee, Committee.id == Meeting.body_id)
        .outerjoin(agendas, agendas.c.meeting_id == Meeting.id)
        .outerjoin(unsent, unsent.c.meeting_id == Meeting.id)
    )


@cache_statement
def _select_convocation_states(meeting_id: int) -> Query:
    return select_current_convocations(
        meeting_id,
        Message.party_id,
        Message.mailing_id,
        Message.channel,
        Message.state,
        Message.sent_on,
        Message.attempts,
        Mailing.created_at,
        Mailing.is_erratum,
        Mailing.is_paused,
    )


@cache_statement
def _select_presences(meeting_id: int) -> Query:
    return select(Attendance.presence, Attendance.votes).where(Attendance.meeting_id == meeting_id)


@cache_statement
def _select_committee_and_roll(meeting_id: int, body_id: int) -> Query:
    return select(
        select(Committee.name).where(Committee.id == body_id).scalar_subquery(),
        select(Roll.frozen_at).where(Roll.meeting_id == meeting_id).scalar_subquery(),
    )


def find_failed_quorum_date(session: Session, meeting: Meeting) -> date | None:
    """Return the date of the first meeting if this one follows a failed quorum, else None (AG-11)."""
    first = session.get(Meeting, meeting.first_meeting_id) if meeting.first_meeting_id is not None else None
    return first.held_on if first is not None and first.state is MeetingState.QUORUM_FAILED else None


def load_assembly_dates(session: Session, since: date) -> list[date]:
    """Load the dates of the general assemblies on or after a date, except cancelled ones."""
    query = select(Meeting.held_on).where(Meeting.kind.in_(ASSEMBLIES), Meeting.held_on >= since)
    return list(session.scalars(query.where(Meeting.state != MeetingState.CANCELLED)))


def load_resolutions(session: Session, meeting_id: int) -> list[Resolution]:
    return load_records_by(session, Resolution.meeting_id, meeting_id, Resolution.number)
