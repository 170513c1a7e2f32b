"""Provide customary statutes for tests that are not about missing rules."""

from __future__ import annotations

from datetime import date
from typing import Any

from secretariat.application import Application
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import PARAMETERS_BY_NAME, MeetingKind, Statutes
from secretariat.features.meetings.demo.statutes import CUSTOMARY_RULES, iter_customary_statutes

_USUAL = {
    name: PARAMETERS_BY_NAME[name].deserialize(value) for name, value in CUSTOMARY_RULES[MeetingKind.ORDINARY].items()
}


def usual_statutes(**rules: Any) -> Statutes:
    """Return the customary rules of an assembly, overridden by ``rules``."""
    return Statutes(**_USUAL | rules)


def record_usual_statutes(app: Application) -> None:
    """Record the customary rules of every kind of meeting, older than any that a test records."""
    app.association.set_statute(*iter_customary_statutes(date(1990, 1, 1)))


def require_approval_of_minutes(app: Application) -> None:
    """Record that the minutes of an assembly are approved by the next one."""
    app.association.set_statute(
        SetStatute(meeting_kind=MeetingKind.ORDINARY, name="minutes_approved", value=True, effective_on=app.today)
    )
