"""The minutes as they stand now: what was typed, woven with what is recorded."""

from __future__ import annotations

from datetime import date, datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.base.dates import add_months
from secretariat.bodies.records import Body
from secretariat.bodies.rules import BodyKind
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.phrases import reasons_text
from secretariat.meetings.records import AgendaItem, Meeting
from secretariat.meetings.rules.subjects import standard_text
from secretariat.meetings.sitting import reads as sitting_reads
from secretariat.meetings.voting.reads import elections as election_reads
from secretariat.meetings.voting.records import Candidate, Election, Resolution
from secretariat.meetings.writing.reads import annexes, meeting_facts
from secretariat.meetings.writing.reads.naming import Names
from secretariat.meetings.writing.reads.speakers import speakers
from secretariat.meetings.writing.rows import MinutesPage
from secretariat.meetings.writing.rules import checker
from secretariat.meetings.writing.rules.facts import MeetingFacts
from secretariat.meetings.writing.rules.minutes import minutes_entries, plain_text
from secretariat.meetings.writing.rules.speakers import Speakers
from secretariat.members.records import Contact, Membership, Party

__all__ = ["annexes", "checks", "checks_on", "minutes_page", "plain_body"]

_DECLARED = (BodyKind.BOARD, BodyKind.BUREAU)


def minutes_page(session: Session, meeting: Meeting, *, now: datetime, today: date) -> MinutesPage:
    """All that the page shows but what was typed."""
    facts = meeting_facts(session, meeting, now=now, today=today)
    sitting = sitting_reads.sitting_sheet(session, meeting, now=now, today=today)
    return MinutesPage(
        facts=facts,
        entries=minutes_entries(facts),
        known=_known(session, meeting, today),
        speakers=Speakers(speakers(session, sitting, Names(session, sitting))),
        sitting=sitting,
    )


def plain_body(session: Session, meeting: Meeting, *, now: datetime, today: date) -> str:
    """The text as it is signed: Markdown without any reference."""
    facts = meeting_facts(session, meeting, now=now, today=today)
    return plain_text(facts, meeting_reads.minutes_row(session, meeting.id).body)


def checks(session: Session, meeting: Meeting, *, now: datetime, today: date) -> tuple[checker.Check, ...]:
    """All that is asked of the minutes as they are kept, met or not."""
    return checks_on(session, meeting, meeting_facts(session, meeting, now=now, today=today), today)


def checks_on(session: Session, meeting: Meeting, facts: MeetingFacts, today: date) -> tuple[checker.Check, ...]:
    """The same, for who has read the facts already."""
    return checker.checks(facts, meeting_reads.minutes_row(session, meeting.id).body, _known(session, meeting, today))


def _record_of(session: Session, person_id: int) -> int:
    """The member on whose record a person is found: their own, else that of their organisation."""
    own = select(Membership.party_id).where(Membership.party_id == person_id)
    theirs = select(Contact.organisation_id).where(Contact.person_id == person_id)
    theirs = theirs.order_by(Contact.until.is_not(None), Contact.id)
    return session.scalar(own.limit(1)) or session.scalar(theirs.limit(1)) or person_id


def _unfit(session: Session, meeting: Meeting, election_id: int, today: date) -> tuple[tuple[int, str, str], ...]:
    elected = [each for each in election_reads.candidate_records(session, election_id) if each.mandate_id is not None]
    election = session.get_one(Election, election_id)
    warnings = election_reads.candidate_warnings(session, meeting, election, elected, today) if elected else {}
    return tuple(
        (each.organisation_id or _record_of(session, each.person_id or 0), each.name, reasons_text(reasons))
        for each in elected
        if (reasons := election_reads.personal(warnings.get(each.id, ())))
    )


def _known(session: Session, meeting: Meeting, today: date) -> checker.Known:
    held = select(Election.id, Body).join(Body, Body.id == Election.body_id).where(Election.meeting_id == meeting.id)
    bodies = dict(session.execute(held).all())
    undeclared: dict[int, tuple[tuple[int, str, int], ...]] = {}
    elected = (
        select(Candidate.election_id, Party)
        .join(Party, Party.id == Candidate.person_id)
        .where(Candidate.election_id.in_(bodies), Candidate.mandate_id.is_not(None))
        .order_by(Party.sort_key, Party.id)
    )
    for election_id, person in session.execute(elected):
        if bodies[election_id].kind in _DECLARED and not (person.profession and person.nationality and person.city):
            who = _record_of(session, person.id), person.name, person.id
            undeclared[election_id] = (*undeclared.get(election_id, ()), who)
    ends = {id_: add_months(meeting.held_on, body.term_months) for id_, body in bodies.items() if body.term_months}
    subjects = (
        select(Resolution.id, AgendaItem.subject)
        .join(AgendaItem, AgendaItem.id == Resolution.agenda_item_id)
        .where(Resolution.meeting_id == meeting.id)
    )
    texts = {id_: standard_text(subject, meeting.kind) for id_, subject in session.execute(subjects)}
    unfit = {id_: _unfit(session, meeting, id_, today) for id_ in bodies}
    return checker.Known(usual_texts=texts, usual_ends=ends, undeclared=undeclared, unfit=unfit)
