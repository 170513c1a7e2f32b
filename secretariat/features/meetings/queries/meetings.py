"""Load the records of a meeting, such as its agenda, documents and minutes, and the statutes that it follows."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.db.remembered_reads import read_once
from secretariat.db.statement_cache import find_record_by, load_records_by
from secretariat.features.association import queries as association_queries
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind, Statutes
from secretariat.features.committees.models import Committee
from secretariat.features.mail.models import Message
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
    select_all_convocations,
)
from secretariat.features.meetings.queries.late_agenda_items import load_item_announcements
from secretariat.features.meetings.rows import (
    AgendaRow,
    DocumentRow,
    MinutesRow,
)
from secretariat.features.meetings.rules.agenda_subjects import SPECIAL_RULE_SUBJECTS, adapt_opening_quorum
from secretariat.features.meetings.rules.association_identity import AssociationIdentity
from secretariat.features.meetings.rules.convocation import (
    PostponementRow,
    compute_convocation_deadline,
)
from secretariat.features.meetings.rules.states import SECOND_CONVOCATION, MeetingState, MinutesKind
from secretariat.features.meetings.rules.vote_enums import ResolutionState


def load_committee_name(session: Session, meeting: Meeting) -> str:
    """Load the name of the committee that holds a meeting; empty if it will be created with that meeting."""
    return session.scalar(select(Committee.name).where(Committee.id == meeting.committee_id)) or ""


@read_once(MeetingAgendaItem)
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


@read_once(MeetingMinutes)
def load_minutes_record(session: Session, meeting_id: int) -> MeetingMinutes | None:
    return find_record_by(session, MeetingMinutes.meeting_id, meeting_id)


def load_minutes_kinds(session: Session) -> dict[int, MinutesKind]:
    """Load by meeting the title of its minutes. Until one is chosen, it is that of the committee's last minutes."""
    query = select(Meeting.id, Meeting.kind, Meeting.committee_id, MeetingMinutes.kind).outerjoin(
        MeetingMinutes, MeetingMinutes.meeting_id == Meeting.id
    )
    kinds = {}
    last_kinds: dict[int, MinutesKind] = {}
    for meeting_id, meeting_kind, committee_id, chosen in session.execute(query.order_by(Meeting.held_on, Meeting.id)):
        default = MinutesKind.MINUTES if meeting_kind in ASSEMBLIES else MinutesKind.SHORT
        last_kinds[committee_id] = chosen or last_kinds.get(committee_id, default)
        kinds[meeting_id] = last_kinds[committee_id]
    return kinds


def load_minutes_kind(session: Session, meeting: Meeting) -> MinutesKind:
    return load_minutes_kinds(session)[meeting.id]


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
        return MinutesRow(version=None, body="", chaired_by="", secretary="")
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
    return statutes.for_second_meeting() if meeting.rank == SECOND_CONVOCATION else statutes


def has_results(session: Session, meeting_id: int) -> bool:
    """Return whether a resolution or an election of a meeting has been decided."""
    states = {resolution.state for resolution in load_resolutions(session, meeting_id)}
    is_decided = ResolutionState.ADOPTED in states or ResolutionState.REJECTED in states
    return is_decided or any(election.is_closed for election in load_elections(session, meeting_id))


def load_postponement_records(session: Session, meeting_id: int) -> list[Postponement]:
    """Load the postponements of a meeting, oldest first."""
    return load_records_by(session, Postponement.meeting_id, meeting_id, Postponement.id)


def load_postponement_rows(session: Session, meeting: Meeting) -> tuple[PostponementRow, ...]:
    """Load the dates that were announced for a meeting before its final one, oldest first."""
    records = load_postponement_records(session, meeting.id)
    return tuple(PostponementRow(planned_on=row.planned_on, convened_on=row.convened_on) for row in records)


@read_once(Roll)
def load_roll_record(session: Session, meeting_id: int) -> Roll | None:
    return find_record_by(session, Roll.meeting_id, meeting_id)


@read_once(Attendance)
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


def find_failed_quorum_date(session: Session, meeting: Meeting) -> date | None:
    """Return the date of the first meeting if this one follows a failed quorum, else None (AG-11)."""
    first = session.get(Meeting, meeting.first_meeting_id) if meeting.first_meeting_id is not None else None
    return first.held_on if first is not None and first.state is MeetingState.QUORUM_FAILED else None


def load_assembly_dates(session: Session, since: date) -> list[date]:
    """Load the dates of the general assemblies on or after a date, except cancelled ones."""
    query = select(Meeting.held_on).where(Meeting.kind.in_(ASSEMBLIES), Meeting.held_on >= since)
    return list(session.scalars(query.where(Meeting.state != MeetingState.CANCELLED)))


@read_once(Resolution, MeetingAgendaItem)
def load_resolutions(session: Session, meeting_id: int) -> list[Resolution]:
    return load_records_by(session, Resolution.meeting_id, meeting_id, Resolution.number)


@read_once(Election)
def load_elections(session: Session, meeting_id: int) -> list[Election]:
    return load_records_by(session, Election.meeting_id, meeting_id)
