"""Load the proxies of a meeting."""

from __future__ import annotations

from datetime import datetime, time
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.remembered_reads import read_once
from secretariat.db.statement_cache import load_records_by
from secretariat.features.association.rules import Statutes
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.proxies import Proxy, ProxyAssignment
from secretariat.features.meetings.rules.convocation import compute_proxy_due_date


@read_once(Proxy)
def load_proxy_records(session: Session, meeting_id: int) -> list[Proxy]:
    """Load the proxy records of a meeting in order of receipt."""
    return load_records_by(session, Proxy.meeting_id, meeting_id, Proxy.received_at)


def load_assignment_records(session: Session, proxy_id: int) -> list[ProxyAssignment]:
    """Load the successive assignments of a proxy to holders, oldest first."""
    return load_records_by(session, ProxyAssignment.proxy_id, proxy_id, ProxyAssignment.at)


@read_once(Proxy, ProxyAssignment)
def load_meeting_assignments(session: Session, meeting_id: int) -> list[ProxyAssignment]:
    """Load the changes of holder of all the proxies of a meeting, oldest first."""
    query = select(ProxyAssignment).join(Proxy, Proxy.id == ProxyAssignment.proxy_id)
    return list(session.scalars(query.where(Proxy.meeting_id == meeting_id).order_by(ProxyAssignment.id)))


def compute_proxy_deadline(meeting: Meeting, statutes: Statutes) -> datetime | None:
    """Return the deadline for proxies set by the meeting, else by the statutes, or None.

    Without a time, the deadline is the end of the day.
    """
    due_on = compute_proxy_due_date(meeting.held_on, statutes, meeting.proxies_due_on)
    if due_on is None:
        return None
    hour = meeting.proxies_due_at or time(23, 59, 59)
    return datetime.combine(due_on, hour, ZoneInfo(meeting.time_zone))
