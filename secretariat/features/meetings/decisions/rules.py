"""Format the references of decisions."""

from __future__ import annotations

from datetime import date

from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.rules.states import SERIES


def format_decision_series(kind: MeetingKind, held_on: date) -> str:
    """Return the prefix within which decisions are numbered, e.g. ``2027-CA-06`` (CA-7)."""
    return f"{held_on.year:04d}-{SERIES[kind]}-{held_on.month:02d}"


def format_decision_reference(kind: MeetingKind, held_on: date, number: int) -> str:
    """Return the reference of a decision, e.g. ``2027-CA-06-01`` (CA-7)."""
    return f"{format_decision_series(kind, held_on)}-{number:02d}"
