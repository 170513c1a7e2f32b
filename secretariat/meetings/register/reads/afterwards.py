"""What a meeting whose minutes are signed leaves to do: a declaration, rules to change, readers, decisions."""

from __future__ import annotations

from datetime import date, datetime, timedelta

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.association import reads as association_reads
from secretariat.association.rules import ASSEMBLIES
from secretariat.bodies.reads.officers import officers_change
from secretariat.bodies.records import Declaration
from secretariat.bodies.rules.terms import declaration_deadline
from secretariat.mailing.reads import already
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.decisions.reads import decision_rows
from secretariat.meetings.phrases.wordings import MINUTES
from secretariat.meetings.reads import electors
from secretariat.meetings.reads.recipients import recipients
from secretariat.meetings.records import AgendaItem, Meeting
from secretariat.meetings.register.rows import Afterwards
from secretariat.meetings.register.rules.amendments import articles_in
from secretariat.meetings.rows import RecipientRow
from secretariat.meetings.rules.subjects import Subject, subject_of
from secretariat.meetings.voting.records import Candidate, Election, Resolution
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.meetings.writing.printing import signatories
from secretariat.meetings.writing.reads import meeting_facts

_FOR_THE_REGISTRY = (Subject.STATUTES, Subject.ELECTION, Subject.RATIFICATION, Subject.DISSOLUTION, Subject.FORMALITIES)


def adopted(session: Session, meeting: Meeting, *subjects: Subject) -> list[Resolution]:
    """The adopted resolutions on these subjects, by default those that the registry of associations is to read."""
    query = (
        select(Resolution, AgendaItem.subject)
        .outerjoin(AgendaItem, AgendaItem.id == Resolution.agenda_item_id)
        .where(Resolution.meeting_id == meeting.id, Resolution.state == ResolutionState.ADOPTED)
    )
    return [
        each
        for each, subject in session.execute(query.order_by(Resolution.number))
        if (subject_of(each.title) if subject in (None, Subject.OTHER) else subject) in (subjects or _FOR_THE_REGISTRY)
    ]


def readers(session: Session, meeting: Meeting, today: date) -> tuple[RecipientRow, ...]:
    """Who gets the minutes: those who were to be convened, and are still there."""
    roll = electors.roll_sheet(session, meeting, meeting_reads.statutes_of(session, meeting), today)
    return recipients(session, meeting, roll, today=today, with_candidates=False)


def afterwards(session: Session, meeting: Meeting, *, now: datetime, today: date) -> Afterwards:
    """All of it, of one moment."""
    day, facts = meeting.held_on, meeting_facts(session, meeting, now=now, today=today)
    change = officers_change(session, day - timedelta(days=1), day)
    amending = adopted(session, meeting, Subject.STATUTES) if meeting.kind in ASSEMBLIES else []
    is_declared = bool(amending or adopted(session, meeting, Subject.DISSOLUTION)) or not change.is_empty
    declared_on = select(func.min(Declaration.declared_on)).where(Declaration.changed_on >= day)
    mandates = select(func.count(Candidate.mandate_id)).join(Election).where(Election.meeting_id == meeting.id)
    return Afterwards(
        signers=tuple((each.name, each.role) for each in signatories(facts)),
        incoming_count=len(change.incoming),
        has_other_officers=not change.is_empty,
        amending=tuple(each.number for each in amending),
        articles=_to_update(session, amending, day),
        deadline=declaration_deadline(day, association_reads.association_sheet(session).territory)
        if is_declared
        else None,
        declared_on=session.scalar(declared_on),
        reader_count=len(readers(session, meeting, today)),
        sent_count=len(already(session, MINUTES.name, Meeting.__tablename__, meeting.id, today)),
        has_votes=any(item.resolutions or item.elections for item in facts.all_items),
        mandate_count=session.scalar(mandates) or 0,
        open_decision_count=len(decision_rows(session, today, open_only=True, meeting_id=meeting.id)),
    )


def _to_update(session: Session, amending: list[Resolution], day: date) -> tuple[str, ...]:
    """The changed articles that a recorded rule comes from, until one of their rules is recorded anew."""
    rules = association_reads.statute_rows(session)
    named = [article for each in amending for article in articles_in(f"{each.title}. {each.text}")]
    if not named:
        return ("",) if amending and all(each.effective_on < day for each in rules) else ()
    latest: dict[str, date] = {}
    for rule in rules:
        for article in articles_in(rule.article) or articles_in(f"art. {rule.article}"):
            for whole in {article, article.replace("-", ".").partition(".")[0]}:
                latest[whole] = max(rule.effective_on, latest.get(whole, date.min))
    return tuple(article for article in dict.fromkeys(named) if article in latest and latest[article] < day)
