"""Load the figures of the annual report that funders ask for."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from sqlalchemy.orm import Session

from secretariat.features.reports.queries.attendance_and_membership_sql import (
    load_held_events,
    load_membership_periods,
    load_participations,
    load_year_span,
    members_on,
)
from secretariat.features.reports.queries.draft_and_frozen_reports import to_association_date
from secretariat.features.reports.service.api import load_frozen_headlines


def load_grant_year_figures(session: Session, year: int, now: datetime) -> tuple[bool, Mapping[str, int]]:
    """Return ``(is_frozen, figures)`` for the annual report of a year.

    The figures include ``came`` (members who attended an event), ``events`` and ``participations``.
    """
    frozen = load_frozen_headlines(session, year)
    if frozen is not None and "came" in frozen:
        return True, frozen
    span = load_year_span(session, year)
    attendances = load_participations(session, span, now)
    # like the report, count the members on the last date
    last_on = min(span.last_on, to_association_date(session, now))
    members = {attendance.member_id for attendance in attendances} & members_on(
        load_membership_periods(session), last_on
    ).keys()
    counts = {
        "came": len(members),
        "events": len(load_held_events(session, span, now)),
        "participations": len(attendances),
    }
    return frozen is not None, counts | (frozen or {})
