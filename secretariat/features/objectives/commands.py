"""Define the validated commands for objectives and their actions."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from secretariat.core.field_copying_and_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.features.meetings.decisions.rules import DecisionHorizon, DecisionState


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveObjective:
    """Add an objective or update ``objective_id``; a ``resolution_id`` overrides ``meeting_id``."""

    title: str
    details: str = ""
    meeting_id: int | None = None
    resolution_id: int | None = None
    voted_on: date | None = None
    objective_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("title")
        check.require("title", N_("Say what the objective is."))
        check.check_years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveObjectiveAction:
    """Add an action or update ``action_id``; when it is closed, ``closed_on`` defaults to today."""

    name: str
    objective_id: int | None = None
    horizon: DecisionHorizon = DecisionHorizon.SHORT
    person_id: int | None = None
    responsible: str = ""
    due_on: date | None = None
    state: DecisionState = DecisionState.TO_DO
    closed_on: date | None = None
    standing: str = ""
    action_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("name", "responsible")
        check.require("name", N_("Say what is to be done."))
        check.parse_choice("horizon", DecisionHorizon)
        check.parse_choice("state", DecisionState)
        if self.state is DecisionState.DROPPED:
            check.require("standing", N_("Say why it is dropped: the assembly will ask."))
        check.check_years()
        check.finish()
