"""Statutes as most associations have them, for tests that are about something else than their silence."""

from __future__ import annotations

from datetime import date
from typing import Any

from secretariat.application import Application
from secretariat.association.rules import PARAMETER_OF, MeetingKind, Statutes
from secretariat.demo.statutes import CUSTOMS, customs

_USUAL = {name: PARAMETER_OF[name].restore(value) for name, value in CUSTOMS[MeetingKind.ORDINARY].items()}


def usual(**rules: Any) -> Statutes:
    """The customary rules of an assembly, but for those given."""
    return Statutes(**_USUAL | rules)


def record_usual(app: Application) -> None:
    """Record the customary rules of every kind of meeting, older than any that a test records."""
    app.association.set_statute(*customs(date(1990, 1, 1)))
