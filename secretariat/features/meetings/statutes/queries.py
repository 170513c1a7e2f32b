"""Load the sentences of the statutes, and the meetings that a change of rules affects."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.association import queries as association_queries
from secretariat.features.association.rules import (
    ASSEMBLIES,
    PARAMETERS_BY_NAME,
    Statutes,
    resolve_statutes,
)
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.queries.mandates import find_committee_by_kind
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.minutes.models import Seal, SignedDocument
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.queries.held_meetings import build_held_filter
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.states import MeetingState, MinutesState
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.statutes.rows import StatutesPage
from secretariat.features.meetings.statutes.rules.sentences import SENTENCE_RULE_KEYS, SENTENCES, read_sentence


def load_statutes_page(session: Session) -> StatutesPage:
    """Load the latest version of each sentence, even if it is not in force yet."""
    recorded = association_queries.load_statute_rows(session)
    board = find_committee_by_kind(session, CommitteeKind.BOARD)
    term = {"term_months": board.term_months, "lots": board.lots} if board else {}
    text = association_queries.load_statute_text(session, date.max)
    return StatutesPage(
        sentences={key: read_sentence(sentence, recorded, term) for key, sentence in SENTENCES.items()},
        file_name=text.file_name if text else "",
    )


def has_any_sentence(session: Session) -> bool:
    """Return whether any sentence of the statutes was recorded."""
    recorded = association_queries.load_statute_rows(session)
    return any((rule.meeting_kind, rule.name) in SENTENCE_RULE_KEYS for rule in recorded)


def load_unfrozen_meetings(session: Session) -> list[Meeting]:
    """Load the draft meetings that have no snapshot of the statutes yet, in date order."""
    query = select(Meeting).where(Meeting.state == MeetingState.DRAFT).order_by(Meeting.held_on, Meeting.id)
    return [meeting for meeting in session.scalars(query) if meeting.statutes is None]


def find_first_statutes_date(session: Session) -> date | None:
    """Return the date from which the first recorded statutes hold, or None if there are none."""
    recorded = association_queries.load_statute_rows(session)
    answers = [rule for rule in recorded if (rule.meeting_kind, rule.name) in SENTENCE_RULE_KEYS]
    return min((rule.effective_on for rule in answers or recorded), default=None)


def load_meetings_before_statutes(session: Session, first_on: date) -> list[Meeting]:
    """Load the meetings held before the first statutes, or convened before these were entered.

    A meeting whose minutes were finished keeps its figures.
    """
    recorded = association_queries.load_statute_rows(session)
    was_finished = Meeting.id.in_(select(SignedDocument.meeting_id)) | Meeting.id.in_(select(Seal.meeting_id))
    query = select(Meeting).where(
        Meeting.minutes_state != MinutesState.SEALED,
        Meeting.state.in_((MeetingState.DRAFT, MeetingState.CONVENED))
        | ((Meeting.state == MeetingState.CLOSED) & ~was_finished),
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


def load_amendment_dates(session: Session) -> set[date]:
    """Load the dates of the assemblies that adopted a change of the statutes."""
    query = select(Resolution, Meeting.held_on).join(Meeting, Meeting.id == Resolution.meeting_id)
    query = query.where(
        Resolution.state == ResolutionState.ADOPTED,
        Meeting.kind.in_(ASSEMBLIES),
        build_held_filter(),
    )
    return {held_on for vote, held_on in session.execute(query) if vote.subject is AgendaSubject.STATUTES}
