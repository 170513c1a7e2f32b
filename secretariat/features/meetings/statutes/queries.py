"""Load the answers of the statutes interview, their passages in the statutes, and the meetings that they affect."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.association import queries as association_queries
from secretariat.features.association.rules import (
    ASSEMBLIES,
    PARAMETERS_BY_NAME,
    MeetingKind,
    Statutes,
    resolve_statutes,
)
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.queries.mandates import find_committee_by_kind
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.finished_minutes.models import SignedDocument
from secretariat.features.meetings.models.live_meeting import LiveMeeting
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.states import MeetingState, MinutesState
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.statutes.rows import DraftMeeting, StatutesAdoption, StatutesInterview, StatutesText
from secretariat.features.meetings.statutes.rules.fill_in_blank_sentences import BOARD
from secretariat.features.meetings.statutes.rules.interview import build_answer, filter_question_rules
from secretariat.features.meetings.statutes.rules.passage_search import find_statutes_passage
from secretariat.features.meetings.statutes.rules.questions import (
    INTERVIEW_RULE_KEYS,
    QUESTIONS,
    find_inapplicable_questions,
    list_questions,
)
from secretariat.features.meetings.statutes.rules.sentence_splitting import split_statutes_sentences

INTERVIEW_MEETING_KINDS = (MeetingKind.ORDINARY, MeetingKind.EXTRAORDINARY, MeetingKind.BOARD)


def load_interview(session: Session, today: date) -> StatutesInterview:
    """Load the latest answers of the statutes interview, even if not in force yet, and their history."""
    recorded = association_queries.load_statute_rows(session)
    body = find_committee_by_kind(session, CommitteeKind.BOARD)
    board = {name: getattr(body, name) for name in BOARD.names if name not in PARAMETERS_BY_NAME} if body else {}

    histories = {}
    for question in QUESTIONS:
        question_rules = filter_question_rules(question, recorded)
        days = sorted({rule.effective_on for rule in question_rules}, reverse=True)
        histories[question.key] = tuple(
            replace(build_answer(question, question_rules, day, board), since=day) for day in days
        )

    answer_dates = [rule.effective_on for rule in recorded if (rule.meeting_kind, rule.name) in INTERVIEW_RULE_KEYS]
    questions = list_questions(association_queries.load_member_kind(session))
    answers = {key: build_answer(question, recorded, date.max, board) for key, question in questions.items()}
    ordinary, extra, board_rules = (resolve_statutes(recorded, kind, date.max) for kind in INTERVIEW_MEETING_KINDS)
    answered_keys = [key for key, answer in answers.items() if answer.since]

    return StatutesInterview(
        today=today,
        since=max(answer_dates, default=SINCE_ALWAYS),
        answers=answers,
        histories=histories,
        inapplicable=find_inapplicable_questions(ordinary, extra, board_rules, answered_keys),
        board=board,
        adoptions=_load_adoptions(session),
        drafts=tuple(
            DraftMeeting(meeting.title, meeting.held_on, meeting.kind) for meeting in load_unfrozen_meetings(session)
        ),
    )


def is_interview_begun(session: Session) -> bool:
    """Return whether any question about the statutes was answered."""
    recorded = association_queries.load_statute_rows(session)
    return any((rule.meeting_kind, rule.name) in INTERVIEW_RULE_KEYS for rule in recorded)


def is_interview_due(session: Session) -> bool:
    """Return whether to remind the user of the questions: once begun, or once there is a general assembly."""
    assembly = select(Meeting.id).where(Meeting.kind.in_(ASSEMBLIES)).limit(1)
    return session.scalar(assembly) is not None or is_interview_begun(session)


def load_unfrozen_meetings(session: Session) -> list[Meeting]:
    """Load the draft meetings that have no snapshot of the statutes yet, in date order."""
    query = select(Meeting).where(Meeting.state == MeetingState.DRAFT).order_by(Meeting.held_on, Meeting.id)
    return [meeting for meeting in session.scalars(query) if meeting.statutes is None]


def find_first_statutes_date(session: Session) -> date | None:
    """Return the date from which the first recorded statutes hold, or None if there are none."""
    recorded = association_queries.load_statute_rows(session)
    answers = [rule for rule in recorded if (rule.meeting_kind, rule.name) in INTERVIEW_RULE_KEYS]
    return min((rule.effective_on for rule in answers or recorded), default=None)


def load_meetings_before_statutes(session: Session, first_on: date) -> list[Meeting]:
    """Load the meetings held before the first statutes, or convened before these were entered.

    A meeting that was opened, or whose minutes are signed, keeps its figures.
    """
    recorded = association_queries.load_statute_rows(session)
    was_opened = Meeting.id.in_(select(LiveMeeting.meeting_id).where(LiveMeeting.opened_at.is_not(None)))
    was_finished = Meeting.id.in_(select(SignedDocument.meeting_id))
    query = select(Meeting).where(
        Meeting.minutes_state != MinutesState.SEALED,
        Meeting.state.in_((MeetingState.DRAFT, MeetingState.CONVENED))
        | ((Meeting.state == MeetingState.CLOSED) & ~was_opened & ~was_finished),
    )

    def ignores_statutes(meeting: Meeting) -> bool:
        first = resolve_statutes(recorded, meeting.kind, first_on)
        if meeting.held_on < first_on:
            return first != resolve_statutes(recorded, meeting.kind, meeting.held_on)

        # A meeting still to be held may have been convened, and its rules frozen, before any was entered.
        if first_on != SINCE_ALWAYS or meeting.statutes is None or meeting.state is MeetingState.CLOSED:
            return False
        frozen = Statutes.from_json(meeting.statutes)
        return first.specifies(*PARAMETERS_BY_NAME) and not frozen.specifies(*PARAMETERS_BY_NAME)

    return list(filter(ignores_statutes, session.scalars(query)))


def find_later_statutes_date(session: Session, meeting_id: int) -> date | None:
    """Return the date of the first statutes if a meeting ignores them because it is earlier, else None."""
    first_on = find_first_statutes_date(session)
    earlier = load_meetings_before_statutes(session, first_on) if first_on else ()
    return first_on if any(meeting.id == meeting_id for meeting in earlier) else None


def _load_adoptions(session: Session) -> tuple[StatutesAdoption, ...]:
    """Load the open and closed assemblies, latest first."""
    adopted = select(Resolution).where(Resolution.state == ResolutionState.ADOPTED).order_by(Resolution.number)
    numbers: dict[int, int] = {}
    for resolution in session.scalars(adopted):
        if resolution.subject is AgendaSubject.STATUTES:
            numbers.setdefault(resolution.meeting_id, resolution.number)

    assemblies = select(Meeting.id, Meeting.held_on).order_by(Meeting.held_on.desc(), Meeting.id.desc())
    assemblies = assemblies.where(
        Meeting.kind.in_(ASSEMBLIES), Meeting.state.in_((MeetingState.OPEN, MeetingState.CLOSED))
    )
    return tuple(
        StatutesAdoption(meeting_id=id_, held_on=on, number=numbers.get(id_)) for id_, on in session.execute(assemblies)
    )


def load_statutes_passages(session: Session) -> StatutesText | None:
    """Load the passage for each question from the latest PDF of the statutes; None without a PDF."""
    text = association_queries.load_statute_text(session, date.max)
    if text is None:
        return None
    sentences = split_statutes_sentences(text.pages)
    passages = {}
    for question in QUESTIONS:
        if passage := find_statutes_passage(question, sentences):
            passages[question.key] = passage
    return StatutesText(file_name=text.file_name, has_text=bool(sentences), passages=passages)
