"""Give other features the report's main figures, as they were frozen."""

from __future__ import annotations

from sqlalchemy.orm import Session

from secretariat.features.reports.queries import report_versions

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


def load_frozen_headlines(session: Session, year: int) -> dict[str, int] | None:
    """Return the known headline figures of the frozen report on the whole season starting in ``year``, or None."""
    if (version := report_versions.find_official_version(session, year)) is None:
        return None
    report = report_versions.load_frozen_report(session, version)
    return {key: report.value(key) for key in HEADLINES if report.get(key)}
