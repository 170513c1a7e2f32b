"""Adjust the activity report that the last demo assembly approved."""

from __future__ import annotations

from datetime import UTC, datetime, time

from secretariat.demo.context import DemoContext
from secretariat.demo.event_and_assembly_dates import compute_past_assembly_date, compute_report_year
from secretariat.features.reports.queries.draft_and_frozen_reports import load_report_versions


def backdate_approved_report(demo: DemoContext) -> None:
    """Date the freezing of the report from the evening of its vote."""
    held_on = compute_past_assembly_date(demo.profile, demo.today, compute_report_year(demo.today))
    frozen_at = datetime.combine(held_on, time(19), demo.app.zone).astimezone(UTC)
    with demo.app.store.write("") as unit:
        for version in load_report_versions(unit.session, held_on.year - 1):
            version.frozen_at = frozen_at
