"""Define the validated commands of the decisions service."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveDecision:
    """Record a decision of a meeting, or change the one with ``decision_id``.

    Without ``body_id`` the committee of the meeting follows the decision up. ``responsible`` names a person in charge
    who has no ``person_id``. With a person in charge or a due date, the decision also gets a task.
    """

    meeting_id: int
    text: str
    body_id: int | None = None
    person_id: int | None = None
    responsible: str = ""
    due_on: date | None = None
    decision_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        if not self.text.strip():
            raise ValidationError({"text": UserError(N_("Enter the text of the decision."))})
