"""What the report of a year tells, for subsidies, which stand below it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from sqlalchemy.orm import Session

from secretariat.reports.reads.participations import held_events, members_on, participations, span_of, stays
from secretariat.reports.reads.versions import day_of
from secretariat.reports.service.given import frozen_figures


def year_figures(session: Session, year: int, now: datetime) -> tuple[bool, Mapping[str, int]]:
    """Whether the report is frozen, and the members who ``came``, the ``events``, the ``participations``."""
    frozen = frozen_figures(session, year)
    if frozen is not None and "came" in frozen:
        return True, frozen
    span = span_of(session, year)
    came = participations(session, span, now)
    last_on = min(span.last_on, day_of(session, now))  # as in the report: the members of the last day
    members = {each.member_id for each in came} & members_on(stays(session), last_on).keys()
    counts = {"came": len(members), "events": len(held_events(session, span, now)), "participations": len(came)}
    return frozen is not None, counts | (frozen or {})
