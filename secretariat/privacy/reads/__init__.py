"""The register of requests, and the times of keeping; the rest is loaded when it is asked for."""

from __future__ import annotations

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.base.fields import made_from
from secretariat.privacy.records import DataRequest, Retention
from secretariat.privacy.rows import RequestRow
from secretariat.privacy.rules import YEARS, Tie


def requests(session: Session, *, only_open: bool = False) -> tuple[RequestRow, ...]:
    """Those that wait first, the most pressing at their head; then the answered ones, the latest first."""
    query = select(DataRequest).where(DataRequest.answered_on.is_(None)) if only_open else select(DataRequest)
    rows = [made_from(RequestRow, each, person_id=each.party_id) for each in session.scalars(query)]
    waiting = sorted((each for each in rows if each.answered_on is None), key=lambda each: (each.due_on, each.id))
    answered = sorted((each for each in rows if each.answered_on), key=lambda each: (each.received_on, each.id))
    return (*waiting, *reversed(answered))


def years_kept(session: Session) -> dict[Tie, int]:
    """For how many years each is kept."""
    return YEARS | {row.tie: row.years for row in session.scalars(select(Retention))}
