"""Provide report figures and PDFs to other features."""

from __future__ import annotations

from datetime import datetime
from io import BytesIO

from sqlalchemy.orm import Session

from secretariat.features.association import queries as association
from secretariat.features.reports.queries import draft_and_frozen_reports
from secretariat.features.reports.queries.event_figures import count_events
from secretariat.features.reports.queries.figure_builders import ReportContext
from secretariat.features.reports.queries.member_figures import count_members
from secretariat.features.reports.rows import AnnualReport
from secretariat.features.reports.text import format_report_file_name
from secretariat.pdf.atomic_file_output import Target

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
    today = draft_and_frozen_reports.to_association_date(session, now)
    year = draft_and_frozen_reports.find_association_year(session, today)
    span, year_versions = (
        draft_and_frozen_reports.load_elapsed_span(session, year, today),
        draft_and_frozen_reports.load_report_versions(session, year),
    )
    context = ReportContext(session, now, counts_managers=bool(year_versions and year_versions[-1].counts_managers))
    sources = (count_members, count_events)
    values = {figure.key: figure.value for source in sources for figure in source(context, span)}
    return {key: values.get(key, 0) for key in HEADLINES}


def load_frozen_headlines(session: Session, year: int) -> dict[str, int] | None:
    """Return the known headline figures of a year's frozen full-year report, or None without one."""
    report = _load_official_report(session, year)
    return None if report is None else {key: report.value(key) for key in HEADLINES if report.get(key)}


def render_frozen_report(session: Session, year: int) -> tuple[str, bytes] | None:
    """Return the file name and PDF of a year's frozen full-year report, or None without one."""
    if (report := _load_official_report(session, year)) is None:
        return None
    pdf = BytesIO()
    write_report_pdf(session, report, pdf)
    return format_report_file_name(report), pdf.getvalue()


def write_report_pdf(session: Session, report: AnnualReport, target: Target, *, is_portrait: bool = False) -> int:
    """Write a report, or its one-page portrait, as a PDF and return the page count."""
    from secretariat.features.reports.documents import build_full_report, build_portrait
    from secretariat.features.reports.pdf.annual_report import write_annual_report

    build_document = build_portrait if is_portrait else build_full_report
    return write_annual_report(
        target, build_document(report, association.load_association_detail(session), association.load_logo(session))
    )


def _load_official_report(session: Session, year: int) -> AnnualReport | None:
    version = draft_and_frozen_reports.find_official_version(session, year)
    return None if version is None else draft_and_frozen_reports.load_frozen_report(session, version)
