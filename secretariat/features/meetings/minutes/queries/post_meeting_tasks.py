"""Load the tasks left after minutes are signed: declaration, rule updates and mailing."""

from __future__ import annotations

from datetime import date, timedelta

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.db.statement_cache import load_records_by
from secretariat.features.association import queries as association_queries
from secretariat.features.committees.models import Declaration
from secretariat.features.committees.queries.declarations import load_days_to_declare
from secretariat.features.committees.queries.officer_notices import build_vacant_office_notices
from secretariat.features.committees.queries.officers import load_officers_change
from secretariat.features.committees.rules import compute_declaration_deadline
from secretariat.features.mail.rules.message_states import (
    IN_PROGRESS_STATES,
    MANUAL_SEND_STATES,
    SENT_STATES,
)
from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.minutes.book_rows import UNNAMED_ARTICLE, PostMeetingTasks
from secretariat.features.meetings.minutes.queries.quoted_text import can_quote_minutes
from secretariat.features.meetings.minutes.queries.recipients import load_minutes_recipients, load_sent_minutes
from secretariat.features.meetings.minutes.rules.hash_chain import parse_article_numbers
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Candidate, Election, Resolution
from secretariat.features.meetings.queries.vote_order import load_vote_order
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject, may_decide
from secretariat.features.meetings.rules.agenda_titles import guess_subject
from secretariat.features.meetings.rules.vote_enums import ResolutionState

_DECLARABLE_SUBJECTS = (
    AgendaSubject.STATUTES,
    AgendaSubject.HEAD_OFFICE,
    AgendaSubject.ELECTION,
    AgendaSubject.RATIFICATION,
    AgendaSubject.DISSOLUTION,
    AgendaSubject.FORMALITIES,
)


def load_adopted_resolutions(session: Session, meeting: Meeting, *subjects: AgendaSubject) -> list[Resolution]:
    """Load the adopted resolutions on some subjects, by default those to declare to the prefecture."""
    wanted = [subject for subject in subjects or _DECLARABLE_SUBJECTS if may_decide(meeting.kind, subject)]
    query = select(Resolution).where(Resolution.meeting_id == meeting.id, Resolution.state == ResolutionState.ADOPTED)
    return [row for row in session.scalars(query.order_by(Resolution.number)) if _get_subject(row) in wanted]


def _get_subject(resolution: Resolution) -> AgendaSubject:
    """Return the subject of a resolution. Its title is enough to add « Pouvoirs pour formalités » to an extract."""
    return guess_subject(resolution.title) if resolution.subject is AgendaSubject.OTHER else resolution.subject


def _load_adopted_texts(session: Session, meeting: Meeting, subject: AgendaSubject) -> list[str]:
    """Load the adopted resolutions on a subject, and the decisions on it that were taken without a vote."""
    decisions = select(MeetingDecision.text).where(
        MeetingDecision.meeting_id == meeting.id, MeetingDecision.subject == subject
    )
    resolutions = load_adopted_resolutions(session, meeting, subject)
    return [*(f"{row.title}. {row.text}" for row in resolutions), *session.scalars(decisions)]


def load_post_meeting_tasks(session: Session, meeting: Meeting, today: date) -> PostMeetingTasks:
    """Load the tasks left after a meeting: declaration, rule updates and mailing."""
    day = meeting.held_on
    change = load_officers_change(session, day - timedelta(days=1), day)
    amending = _load_adopted_texts(session, meeting, AgendaSubject.STATUTES)
    moves_head_office = bool(_load_adopted_texts(session, meeting, AgendaSubject.HEAD_OFFICE))
    dissolves = bool(_load_adopted_texts(session, meeting, AgendaSubject.DISSOLUTION))
    must_declare = bool(amending) or moves_head_office or dissolves or not change.is_empty

    first_declaration = select(func.min(Declaration.declared_on)).where(Declaration.changed_on >= day)
    if change.is_empty:
        # A later filing pack holds the earlier meetings that changed officers, and no others.
        first_declaration = first_declaration.where(Declaration.changed_on == day)

    candidates = select(Candidate).join(Election).where(Election.meeting_id == meeting.id)
    elected = session.scalars(candidates.where(Candidate.mandate_id.is_not(None))).all()
    has_elected_without_office = any(not (row.offices or row.title) for row in elected)

    deadline = None
    change_days: list[date] = []
    if must_declare:
        territory = association_queries.load_association_detail(session).territory
        change_days = load_days_to_declare(session, day, today)
        deadline = compute_declaration_deadline(min(change_days, default=day), territory)

    messages = load_sent_minutes(session, meeting, today).values()
    waiting = [row for row in messages if row.state in MANUAL_SEND_STATES | IN_PROGRESS_STATES]
    return PostMeetingTasks(
        has_other_officers=not change.is_empty,
        moves_head_office=moves_head_office,
        amending=tuple(amending),
        articles=_find_outdated_articles(session, amending, day),
        deadline=deadline,
        earlier_change_days=tuple(change_day for change_day in change_days if change_day < day),
        declared_on=session.scalar(first_declaration),
        reader_count=len(load_minutes_recipients(session, meeting, today)),
        sent_count=sum(row.state in SENT_STATES for row in messages),
        to_send_count=len(waiting),
        waiting_mailing_id=waiting[0].mailing_id if waiting else None,
        offers_extract=can_quote_minutes(session, meeting.id)
        and bool(
            load_vote_order(session, meeting.id) or load_records_by(session, MeetingDecision.meeting_id, meeting.id)
        ),
        mandate_count=len(elected),
        lacks_offices=has_elected_without_office and bool(build_vacant_office_notices(session, today)),
    )


def load_earlier_meetings_to_declare(session: Session, meeting: Meeting, today: date) -> list[Meeting]:
    """Load the other meetings whose changes of officers are declared with those of ``meeting``, oldest first."""
    days = load_days_to_declare(session, meeting.held_on, today)
    query = select(Meeting).where(Meeting.held_on.in_(days), Meeting.id != meeting.id)
    electing_ids = set(session.scalars(select(Election.meeting_id)))
    return [
        other
        for other in session.scalars(query.order_by(Meeting.held_on, Meeting.id))
        if other.id in electing_ids or load_adopted_resolutions(session, other)
    ]


def _find_outdated_articles(session: Session, amending: list[str], day: date) -> tuple[str, ...]:
    """Return the amended articles whose recorded rules all predate the meeting.

    If the resolutions name no article and every rule predates the meeting, return only ``UNNAMED_ARTICLE``.
    """
    rules = association_queries.load_statute_rows(session)
    amended: list[str] = []
    for text in amending:
        amended += parse_article_numbers(text)
    if not amended:
        return (UNNAMED_ARTICLE,) if amending and all(row.effective_on < day for row in rules) else ()

    latest: dict[str, date] = {}
    for rule in rules:
        for article in parse_article_numbers(rule.article) or parse_article_numbers(f"art. {rule.article}"):
            # A rule of article 9.2 or 9-2 is also a rule of article 9.
            main_article = article.replace("-", ".").partition(".")[0]
            for number in {article, main_article}:
                latest[number] = max(rule.effective_on, latest.get(number, date.min))

    return tuple(article for article in dict.fromkeys(amended) if article in latest and latest[article] < day)
