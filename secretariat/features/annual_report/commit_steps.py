"""Declare what follows an action for the activity report."""

from __future__ import annotations

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.annual_report import FEATURE
from secretariat.features.meetings.models.voting import Resolution
from secretariat.hookspecs.database import effect


@effect(FEATURE, follows=(Resolution,), after=("meetings.settle_rules",))
def approve_reports(unit: WriteUnit) -> None:
    from secretariat.features.annual_report.approval_sync import sync_report_approvals

    sync_report_approvals(unit)
