"""Define the read-only decision rows used by screens and documents."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from secretariat.features.meetings.decisions.rules import OPEN_STATES, DecisionHorizon, DecisionState


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionRow:
    """Describe one decision; ``is_late`` is evaluated at the date given to the query."""

    id: int
    version: int
    reference: str
    meeting_id: int
    meeting: str
    held_on: date
    resolution_id: int | None
    body_id: int | None
    body: str
    text: str
    person_id: int | None
    responsible: str
    due_on: date | None
    state: DecisionState
    horizon: DecisionHorizon
    closed_on: date | None
    outcome: str
    is_late: bool

    @property
    def is_open(self) -> bool:
        return self.state in OPEN_STATES
