"""Load the full detail of a meeting."""

from __future__ import annotations

import hashlib
from collections import Counter
from datetime import date, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.date_arithmetic import add_months
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import Reason
from secretariat.db.statement_cache import Query, cache_statement
from secretariat.features.association import queries as association_queries
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.rules import MeetingKind, Statutes
from secretariat.features.association.signers import load_signers
from secretariat.features.committees.models import Committee
from secretariat.features.meetings.models.meetings import (
    Attendance,
    Meeting,
    Roll,
)
from secretariat.features.meetings.queries.convocation_progress import (
    compute_sending_progress,
    list_convocation_mailings,
    list_manual_sendings,
    load_last_sending_date,
    load_sent_convocations,
    select_convocation_states,
)
from secretariat.features.meetings.queries.meetings import (
    has_results,
    load_agenda_rows,
    load_document_rows,
    load_meeting_statutes,
    load_minutes_kind,
    load_minutes_row,
    load_postponement_rows,
)
from secretariat.features.meetings.queries.members_to_convene import load_unconvened_names
from secretariat.features.meetings.rows import (
    MeetingDetail,
)
from secretariat.features.meetings.rules.convocation import (
    compute_convocation_deadline,
    find_convocation_gaps,
)
from secretariat.features.meetings.rules.states import MeetingState


def load_meeting_detail(session: Session, meeting: Meeting, today: date) -> MeetingDetail:
    """Load the full detail of a meeting, except its electoral roll."""
    association = association_queries.load_association_detail(session)
    statutes = load_meeting_statutes(session, meeting)

    messages = session.execute(select_convocation_states(meeting.id)).all()
    postponements = load_postponement_rows(session, meeting)
    former_messages = load_sent_convocations(session, meeting.id) if postponements else ()
    is_cancelled = meeting.state is MeetingState.CANCELLED
    to_send_count = 0 if is_cancelled else len({row.party_id for row in messages if row.sent_on is None})
    missing = load_unconvened_names(session, meeting, today)

    # The notice period runs from today for as long as somebody is still to be convened.
    sending_on = today if to_send_count or missing else (meeting.convened_on or today)
    sending = compute_convocation_deadline(meeting.held_on, statutes, association.territory, sending_on)
    agenda = load_agenda_rows(session, meeting, sending.adding_until)
    last_sent_on = load_last_sending_date(session, messages, sending.last_on)

    presences = Counter(row.presence for row in session.execute(_select_presences(meeting.id)) if row.votes)
    committee, frozen_at = session.execute(_select_committee_and_roll(meeting.id, meeting.committee_id)).one()

    return copy_fields(
        MeetingDetail,
        meeting,
        today=today,
        committee=committee or "",
        statutes=statutes,
        agenda=agenda,
        documents=load_document_rows(session, meeting.id),
        minutes=load_minutes_row(session, meeting.id),
        issued_count=len({row.party_id for row in messages}),
        to_send_count=to_send_count,
        sending_progress=compute_sending_progress(messages) if to_send_count else None,
        mailings=list_convocation_mailings([*former_messages, *messages]),
        manual_sendings=list_manual_sendings(messages),
        last_sent_on=last_sent_on,
        unconvened=missing,
        postponements=postponements,
        has_results=meeting.held_on <= today and has_results(session, meeting.id),
        minutes_kind=load_minutes_kind(session, meeting),
        sending=sending,
        roll_frozen_at=frozen_at,
        presences=presences,
        is_past=meeting.is_past_on(today),
        gaps=load_convocation_gaps(
            session, meeting, len(agenda), today, is_informal=statutes.leaves_informal(meeting.kind)
        ),
        latest_on=_compute_latest_date(meeting, statutes, association),
    )


def _compute_latest_date(meeting: Meeting, statutes: Statutes, association: AssociationDetail) -> date | None:
    """Return the last date that the statutes allow for the annual assembly, or None."""
    if statutes.held_within_months is None or meeting.kind is MeetingKind.EXTRAORDINARY:
        return None
    year = association.financial_years.find(meeting.held_on)
    return add_months(year.starts_on, statutes.held_within_months) - timedelta(days=1)


def load_convocation_gaps(
    session: Session, meeting: Meeting, agenda_count: int, today: date, *, is_informal: bool = False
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
        signatory_count=len(load_signers(session, today)),
    )


def compute_convocation_digest(detail: MeetingDetail) -> str:
    """Hash the meeting data printed in convocations, so that later changes can be detected."""
    content = (
        detail.kind.value,
        detail.title,
        [getattr(detail, name) for name in Meeting.list_announced_columns()],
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


@cache_statement
def _select_presences(meeting_id: int) -> Query:
    return select(Attendance.presence, Attendance.votes).where(Attendance.meeting_id == meeting_id)


@cache_statement
def _select_committee_and_roll(meeting_id: int, committee_id: int) -> Query:
    return select(
        select(Committee.name).where(Committee.id == committee_id).scalar_subquery(),
        select(Roll.frozen_at).where(Roll.meeting_id == meeting_id).scalar_subquery(),
    )
