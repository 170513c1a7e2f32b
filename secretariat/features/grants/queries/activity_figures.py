"""Load the figures of the activity report that a grant's dossier quotes to the funder."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from sqlalchemy.orm import Session

from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.reports.queries.counted_records import load_held_events, load_participations, load_year_span
from secretariat.features.reports.queries.headlines import load_frozen_headlines
from secretariat.features.reports.queries.report_context import ReportContext
from secretariat.features.reports.queries.report_periods import to_association_date


def load_grant_year_figures(session: Session, year: int, now: datetime) -> tuple[bool, Mapping[str, int]]:
    """Return ``(is_frozen, figures)`` for the annual report of the season that starts in ``year``.

    The figures include ``came`` (members who attended an event), ``events`` and ``participations``.
    """
    frozen = load_frozen_headlines(session, year)
    if frozen is not None and "came" in frozen:
        return True, frozen

    span = load_year_span(session, year)
    attendances = load_participations(session, span, now)
    elapsed = AccountingPeriod(span.first_on, min(span.last_on, to_association_date(session, now)))
    context = ReportContext(session, now)
    counted = context.members(elapsed) if context.knows_members(elapsed) else context.members_on(elapsed.last_on)
    members = {attendance.member_id for attendance in attendances} & counted.keys()

    counts = {
        "came": len(members),
        "events": len(load_held_events(session, span, now)),
        "participations": len(attendances),
    }
    return frozen is not None, counts | (frozen or {})
