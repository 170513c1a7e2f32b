"""Define the states, references and sort order of decisions."""

from __future__ import annotations

from datetime import date

from secretariat.core.i18n import N_, TextChoices, get_choice_labels
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.rules import SERIES


class DecisionState(TextChoices):
    TO_DO = "to_do", N_("To do")
    IN_PROGRESS = "in_progress", N_("In progress")
    DONE = "done", N_("Done")
    DROPPED = "dropped", N_("Dropped")


class DecisionHorizon(TextChoices):
    SHORT = "short", N_("Short term")
    MEDIUM = "medium", N_("Medium term")
    LONG = "long", N_("Long term")


STATE_LABELS = get_choice_labels(DecisionState)
HORIZON_LABELS = get_choice_labels(DecisionHorizon)
OPEN_STATES = frozenset({DecisionState.TO_DO, DecisionState.IN_PROGRESS})


def format_decision_series(kind: MeetingKind, held_on: date) -> str:
    """Return the prefix within which decisions are numbered, e.g. ``2027-CA-06`` (CA-7)."""
    return f"{held_on.year:04d}-{SERIES[kind]}-{held_on.month:02d}"


def format_decision_reference(kind: MeetingKind, held_on: date, number: int) -> str:
    """Return the reference of a decision, e.g. ``2027-CA-06-01`` (CA-7)."""
    return f"{format_decision_series(kind, held_on)}-{number:02d}"


def is_late(state: DecisionState, due_on: date | None, on: date) -> bool:
    """Return whether a decision is still open and was due before the date ``on``."""
    return state in OPEN_STATES and due_on is not None and due_on < on


def decision_sort_key(
    state: DecisionState, due_on: date | None, reference: str, on: date
) -> tuple[bool, bool, date, str]:
    """Return a key that sorts decisions: overdue, open by due date, open without date, closed."""
    return (not is_late(state, due_on, on), state not in OPEN_STATES, due_on or date.max, reference)
