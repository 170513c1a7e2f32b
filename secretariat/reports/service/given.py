"""What features below the report are given of it; and its papers."""

from __future__ import annotations

from datetime import datetime
from io import BytesIO

from sqlalchemy.orm import Session

from secretariat.association import reads as association
from secretariat.documents.target import Target
from secretariat.reports.phrases import file_name
from secretariat.reports.reads import versions
from secretariat.reports.reads.counting import Ground
from secretariat.reports.reads.events import count_events
from secretariat.reports.reads.members import count_members
from secretariat.reports.reads.network import count_hours
from secretariat.reports.rows import Report

HEADLINES = (
    "members",
    "jobs",
    "jobs_known",
    "areas",
    "events",
    "participations",
    "people",
    "came",
    "hours",
    "joined",
    "left",
)
"""The figures that others quote; ``hours`` are minutes, ``areas`` départements or provinces."""


def figures_today(session: Session, now: datetime) -> dict[str, int]:
    """The :data:`HEADLINES` of the year that runs, up to today."""
    today = versions.day_of(session, now)
    year = versions.year_holding(session, today)
    span, kept = versions.begun_span(session, year, today), versions.versions_of(session, year)
    ground = Ground(session, now, counts_managers=bool(kept and kept[-1].counts_managers))
    sources = (count_members, count_events, count_hours)
    found = {each.key: each.value for source in sources for each in source(ground, span)}
    return {key: found.get(key, 0) for key in HEADLINES}


def frozen_figures(session: Session, year: int) -> dict[str, int] | None:
    """Return the known :data:`HEADLINES` of the frozen report of a whole year; ``None`` without such a report."""
    report = _standing(session, year)
    return None if report is None else {key: report.value(key) for key in HEADLINES if report.get(key)}


def frozen_paper(session: Session, year: int) -> tuple[str, bytes] | None:
    """Its file name and its PDF."""
    if (report := _standing(session, year)) is None:
        return None
    paper = BytesIO()
    write_paper(session, report, paper)
    return file_name(report), paper.getvalue()


def write_paper(session: Session, report: Report, target: Target, *, is_portrait: bool = False) -> int:
    """Write a report, or the portrait that is drawn from it; the number of pages."""
    from secretariat.documents.year_report import write_year_report
    from secretariat.reports.printing import portrait, whole_report

    make = portrait if is_portrait else whole_report
    return write_year_report(target, make(report, association.association_sheet(session), association.logo(session)))


def _standing(session: Session, year: int) -> Report | None:
    version = versions.standing_version(session, year)
    return None if version is None else versions.frozen_report(session, version)
