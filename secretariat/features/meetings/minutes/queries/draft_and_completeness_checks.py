"""Load the current minutes, combining typed text with recorded facts, and their completeness checks."""

from __future__ import annotations

from datetime import date, datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.date_parsing_and_holidays import add_months
from secretariat.features.committees.models import Committee
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings import queries as meeting_queries
from secretariat.features.meetings.live_meeting import queries as live_meeting_queries
from secretariat.features.meetings.minutes.queries import load_annexes, load_meeting_facts
from secretariat.features.meetings.minutes.queries.participant_names import ParticipantNames
from secretariat.features.meetings.minutes.queries.speakers import load_speakers
from secretariat.features.meetings.minutes.rows import MinutesEditorData
from secretariat.features.meetings.minutes.rules import completeness_checks
from secretariat.features.meetings.minutes.rules.meeting_facts import MeetingFacts
from secretariat.features.meetings.minutes.rules.minutes_generator import build_minutes_entries, render_minutes
from secretariat.features.meetings.minutes.rules.speaker_autocomplete import SpeakerIndex
from secretariat.features.meetings.models import Meeting, MeetingAgendaItem
from secretariat.features.meetings.rules.subjects_and_standard_resolutions import get_standard_resolution_text
from secretariat.features.meetings.text import format_reasons
from secretariat.features.meetings.voting.models import Candidate, Election, Resolution
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.members.models import Contact, Membership, Party

__all__ = ["load_annexes", "load_minutes_checks", "load_checks_for_facts", "load_minutes_page", "load_rendered_minutes"]

_DECLARED_COMMITTEE_KINDS = (CommitteeKind.BOARD, CommitteeKind.BUREAU)


def load_minutes_page(session: Session, meeting: Meeting, *, now: datetime, today: date) -> MinutesEditorData:
    """Load all the data of the minutes editor except the typed text."""
    facts = load_meeting_facts(session, meeting, now=now, today=today)
    live_meeting = live_meeting_queries.load_live_meeting_detail(session, meeting, now=now, today=today)
    return MinutesEditorData(
        facts=facts,
        entries=build_minutes_entries(facts),
        check_context=_load_check_context(session, meeting, today),
        speakers=SpeakerIndex(load_speakers(session, live_meeting, ParticipantNames(session, live_meeting))),
        live_meeting=live_meeting,
    )


def load_rendered_minutes(session: Session, meeting: Meeting, *, now: datetime, today: date) -> str:
    """Load a meeting's minutes as the Markdown to sign, with all fact references expanded."""
    facts = load_meeting_facts(session, meeting, now=now, today=today)
    return render_minutes(facts, meeting_queries.load_minutes_row(session, meeting.id).body)


def load_minutes_checks(
    session: Session, meeting: Meeting, *, now: datetime, today: date
) -> tuple[completeness_checks.MinutesCheck, ...]:
    """Check a meeting's saved minutes for required content and return all checks, passed or not."""
    return load_checks_for_facts(session, meeting, load_meeting_facts(session, meeting, now=now, today=today), today)


def load_checks_for_facts(
    session: Session, meeting: Meeting, facts: MeetingFacts, today: date
) -> tuple[completeness_checks.MinutesCheck, ...]:
    """Check a meeting's saved minutes for required content, using facts that are already loaded."""
    return completeness_checks.compute_minutes_checks(
        facts, meeting_queries.load_minutes_row(session, meeting.id).body, _load_check_context(session, meeting, today)
    )


def _find_member_id(session: Session, person_id: int) -> int:
    """Find the member whose record shows a person: the person, else the person's organisation."""
    own_membership = select(Membership.party_id).where(Membership.party_id == person_id)
    organisations = select(Contact.organisation_id).where(Contact.person_id == person_id)
    organisations = organisations.order_by(Contact.until.is_not(None), Contact.id)
    return session.scalar(own_membership.limit(1)) or session.scalar(organisations.limit(1)) or person_id


def _load_ineligible_winners(
    session: Session, meeting: Meeting, election_id: int, today: date
) -> tuple[tuple[int, str, str], ...]:
    elected = [
        candidate
        for candidate in election_queries.load_candidates(session, election_id)
        if candidate.mandate_id is not None
    ]
    election = session.get_one(Election, election_id)
    warnings = (
        election_queries.compute_candidate_warnings(session, meeting, election, elected, today) if elected else {}
    )
    return tuple(
        (
            candidate.organisation_id or _find_member_id(session, candidate.person_id or 0),
            candidate.name,
            format_reasons(reasons),
        )
        for candidate in elected
        if (reasons := election_queries.filter_personal_warnings(warnings.get(candidate.id, ())))
    )


def _load_check_context(session: Session, meeting: Meeting, today: date) -> completeness_checks.MinutesCheckContext:
    query = (
        select(Election.id, Committee)
        .join(Committee, Committee.id == Election.body_id)
        .where(Election.meeting_id == meeting.id)
    )
    committees = dict(session.execute(query).all())
    undeclared: dict[int, tuple[tuple[int, str, int], ...]] = {}
    elected = (
        select(Candidate.election_id, Party)
        .join(Party, Party.id == Candidate.person_id)
        .where(Candidate.election_id.in_(committees), Candidate.mandate_id.is_not(None))
        .order_by(Party.sort_key, Party.id)
    )
    for election_id, person in session.execute(elected):
        if committees[election_id].kind in _DECLARED_COMMITTEE_KINDS and not (
            person.profession and person.nationality and person.city
        ):
            winner = _find_member_id(session, person.id), person.name, person.id
            undeclared[election_id] = (*undeclared.get(election_id, ()), winner)
    ends = {id_: add_months(meeting.held_on, body.term_months) for id_, body in committees.items() if body.term_months}
    subjects = (
        select(Resolution.id, MeetingAgendaItem.subject)
        .join(MeetingAgendaItem, MeetingAgendaItem.id == Resolution.agenda_item_id)
        .where(Resolution.meeting_id == meeting.id)
    )
    texts = {id_: get_standard_resolution_text(subject, meeting.kind) for id_, subject in session.execute(subjects)}
    unfit = {id_: _load_ineligible_winners(session, meeting, id_, today) for id_ in committees}
    return completeness_checks.MinutesCheckContext(
        usual_texts=texts, usual_ends=ends, undeclared=undeclared, ineligible=unfit
    )
