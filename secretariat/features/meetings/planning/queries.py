"""Load the upcoming meetings, the deadlines of one, and the allowed dates of its second meeting."""

from __future__ import annotations

from datetime import date, timedelta

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.features.association import queries as association_queries
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem
from secretariat.features.meetings.models.proxies import Proxy
from secretariat.features.meetings.models.voting import Candidate, Election, Resolution
from secretariat.features.meetings.planning.rows import MeetingPlan, SecondMeetingWindow
from secretariat.features.meetings.planning.rules.deadlines import (
    PlanningContext,
    compute_deadlines,
    compute_earliest_second_meeting,
)
from secretariat.features.meetings.queries.convocation_send_log import load_unsent_convocations
from secretariat.features.meetings.queries.held_meetings import build_held_filter
from secretariat.features.meetings.queries.meetings import (
    load_agenda_records,
    load_document_records,
    load_meeting_statutes,
)
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.convocation import compute_convocation_deadline
from secretariat.features.meetings.rules.states import Ballot, DocumentState, MeetingState

_MAX_UPCOMING_MEETINGS = 12
_UPCOMING_STATES = (MeetingState.DRAFT, MeetingState.CONVENED)


def load_meeting_plan(session: Session, meeting: Meeting, today: date) -> MeetingPlan:
    """Load the deadlines of a meeting and the agenda items that still need preparing."""
    statutes = load_meeting_statutes(session, meeting)
    agenda = load_agenda_records(session, meeting.id)
    documents = load_document_records(session, meeting.id)

    elections = session.scalars(select(Election).where(Election.meeting_id == meeting.id))
    election_rows = [election for election in elections if not election.is_blank]
    election_ids = [row.id for row in election_rows]
    items_with_election = {row.agenda_item_id for row in election_rows}
    resolutions = session.scalars(select(Resolution).where(Resolution.meeting_id == meeting.id))
    items_with_text = {resolution.agenda_item_id for resolution in resolutions if resolution.text}
    prepared_ids = items_with_election | items_with_text
    unprepared = [item for item in agenda if item.ballot is not Ballot.NONE and item.id not in prepared_ids]

    deadlines = compute_deadlines(
        copy_fields(
            PlanningContext,
            meeting,
            statutes=statutes,
            territory=association_queries.load_association_detail(session).territory,
            today=today,
            convened_on=None if load_unsent_convocations(session, meeting.id) else meeting.convened_on,
            has_election=bool(election_ids or meeting.candidacy_text) or any(is_election(item) for item in agenda),
            may_have_auditor=association_queries.load_member_kind(session).has_organisations,
            agenda=tuple(item.subject for item in agenda),
            attached=tuple(document.title for document in documents if document.state is DocumentState.ATTACHED),
            expected=tuple(document.title for document in documents if document.state is DocumentState.EXPECTED),
        )
    )

    candidates = select(func.count()).where(Candidate.election_id.in_(election_ids), Candidate.withdrawn_at.is_(None))
    proxies = select(func.count()).where(Proxy.meeting_id == meeting.id, Proxy.withdrawn_at.is_(None))
    second = None
    if meeting.state is MeetingState.QUORUM_FAILED:
        second = load_second_meeting_window(session, meeting, today)

    return copy_fields(
        MeetingPlan,
        meeting,
        meeting_id=meeting.id,
        today=today,
        deadlines=deadlines,
        candidate_count=(session.scalar(candidates) or 0) if election_ids else 0,
        proxy_count=session.scalar(proxies) or 0,
        second=second,
        to_write=tuple(item.title for item in unprepared if not is_election(item) and not item.details.strip()),
        to_elect=tuple(item.title for item in unprepared if is_election(item)),
    )


def load_upcoming_plans(session: Session, today: date) -> tuple[MeetingPlan, ...]:
    """Load the plans, with deadlines, of the upcoming meetings, nearest first."""
    return tuple(load_meeting_plan(session, meeting, today) for meeting in load_upcoming_meetings(session, today))


def load_upcoming_meetings(session: Session, today: date) -> list[Meeting]:
    """Load the next twelve draft or convened meetings, nearest first."""
    query = select(Meeting).where(
        Meeting.held_on >= today, Meeting.attendance_totals.is_(None), Meeting.state.in_(_UPCOMING_STATES)
    )
    return list(
        session.scalars(query.order_by(Meeting.held_on, Meeting.starts, Meeting.id).limit(_MAX_UPCOMING_MEETINGS))
    )


def load_second_meeting_window(session: Session, meeting: Meeting, today: date) -> SecondMeetingWindow:
    """Load the allowed dates of the second meeting, and its id if already called (AG-11)."""
    statutes = load_meeting_statutes(session, meeting)
    second_id = session.scalar(
        select(Meeting.id).where(Meeting.first_meeting_id == meeting.id, Meeting.state != MeetingState.CANCELLED)
    )

    earliest_on = compute_earliest_second_meeting(meeting.held_on, statutes)
    proposed_on = max(earliest_on, today)
    territory = association_queries.load_association_detail(session).territory
    while compute_convocation_deadline(proposed_on, statutes, territory, today).is_late:
        proposed_on += timedelta(days=1)

    proxies = select(func.count()).where(
        Proxy.meeting_id == meeting.id, Proxy.withdrawn_at.is_(None), Proxy.is_given_in_session.is_(False)
    )
    within_days = statutes.second_within_days
    return SecondMeetingWindow(
        proposed_on=proposed_on,
        proxy_count=session.scalar(proxies) or 0,
        keeps_proxies=statutes.keeps_proxies,
        first_on=meeting.held_on,
        earliest_on=earliest_on,
        gap_days=statutes.second_gap_days,
        is_clear=statutes.specifies_clear_days,
        is_cautious=statutes.assumes_clear_days,
        article=statutes.articles.get("second_gap_days", ""),
        meeting_id=second_id,
        latest_on=meeting.held_on + timedelta(days=within_days) if within_days else None,
    )


def is_election(item: MeetingAgendaItem) -> bool:
    """Return whether an agenda item is an election that is put to a vote."""
    return item.ballot is not Ballot.NONE and item.subject is AgendaSubject.ELECTION


def has_earlier_meeting(session: Session, meeting: Meeting) -> bool:
    """Return whether the same committee held a meeting before this one."""
    query = select(Meeting.id).where(
        Meeting.committee_id == meeting.committee_id, build_held_filter(), Meeting.held_on < meeting.held_on
    )
    return session.scalar(query.limit(1)) is not None
