"""Give other features the report's main figures, as of today or as they were frozen."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy.orm import Session

from secretariat.features.reports.queries import report_versions
from secretariat.features.reports.queries.event_figures import count_events
from secretariat.features.reports.queries.member_figures import count_members
from secretariat.features.reports.queries.report_context import ReportContext
from secretariat.features.reports.queries.report_periods import (
    find_association_year,
    load_elapsed_span,
    to_association_date,
)

HEADLINES = (
    "members",
    "jobs",
    "jobs_known",
    "areas",
    "events",
    "participations",
    "people",
    "came",
    "joined",
    "left",
)
"""Keys of the figures that other features quote; ``areas`` counts départements or provinces."""


def compute_current_headlines(session: Session, now: datetime) -> dict[str, int]:
    """Compute the headline figures of the current year up to today, by key."""
    today = to_association_date(session, now)
    year = find_association_year(session, today)
    span = load_elapsed_span(session, year, today)
    year_versions = report_versions.load_report_versions(session, year)
    counts_managers = year_versions[-1].counts_managers if year_versions else False

    context = ReportContext(session, now, counts_managers=counts_managers)
    figures = [*count_members(context, span), *count_events(context, span)]
    values = {figure.key: figure.value for figure in figures}
    return {key: values.get(key, 0) for key in HEADLINES}


def load_frozen_headlines(session: Session, year: int) -> dict[str, int] | None:
    """Return the known headline figures of the frozen report on the whole season starting in ``year``, or None."""
    if (version := report_versions.find_official_version(session, year)) is None:
        return None
    report = report_versions.load_frozen_report(session, version)
    return {key: report.value(key) for key in HEADLINES if report.get(key)}
