"""Load what a newsletter announces: calls for tenders and coming events."""

from __future__ import annotations

from datetime import date, datetime, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.events.models import Event
from secretariat.features.events.queries.events import load_event_rows
from secretariat.features.events.rows.events import EventRow
from secretariat.features.events.rules.events import EventStatus
from secretariat.features.members.models import Party
from secretariat.features.members.queries.categories import load_domains
from secretariat.features.newsletter.audience import Audience, load_newsletter_audience
from secretariat.features.newsletter.models import Tender
from secretariat.features.newsletter.rows import TenderRow

_EVENT_HORIZON = timedelta(weeks=6)
_ANNOUNCED_STATUSES = (EventStatus.OPEN, EventStatus.FULL)


def load_tenders(session: Session, today: date, audience: Audience | None = None) -> tuple[TenderRow, ...]:
    """Load the open calls for tenders by nearest deadline, then the closed ones by latest deadline.

    A call is open up to and including the day of its deadline. ``audience`` saves loading today's readers again.
    """
    audience = audience or load_newsletter_audience(session, today)
    domains = load_domains(session)
    parties = session.execute(select(Party.id, Party.name).order_by(Party.sort_key, Party.id)).all()

    rows = []
    for tender in session.scalars(select(Tender).order_by(Tender.id)):
        is_open = tender.answer_by is None or tender.answer_by >= today
        reader_ids = audience.find_tender_readers(tender.domain_ids) if is_open else frozenset()
        row = TenderRow(
            id=tender.id,
            version=tender.version,
            title=tender.title,
            link=tender.link,
            answer_by=tender.answer_by,
            domains=tuple(domain.name for domain in domains if domain.id in tender.domain_ids),
            is_for_all=not tender.domain_ids,
            is_open=is_open,
            readers={party.id: party.name for party in parties if party.id in reader_ids} if reader_ids else {},
        )
        rows.append(row)
    return tuple(sorted(rows, key=lambda row: (not row.is_open, abs((row.answer_by or date.max) - today))))


def load_coming_events(session: Session, today: date, now: datetime) -> tuple[EventRow, ...]:
    """Load the events of the next six weeks that take registrations or are full, earliest first.

    Leave out those meant for the members of one activity, and today's, which may be over when the letter is read.
    """
    first_on = today + timedelta(days=1)
    for_one_activity = set(session.scalars(select(Event.id).where(Event.activity_id.is_not(None))))
    return tuple(
        event
        for event in load_event_rows(session, first_on, first_on + _EVENT_HORIZON, now=now)
        if event.status in _ANNOUNCED_STATUSES and event.starts_on >= first_on and event.id not in for_one_activity
    )
