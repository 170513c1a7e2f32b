"""What users ask of objectives and actions."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_
from secretariat.meetings.decisions.rules import DecisionState, Horizon


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveObjective:
    """Add an objective, or change the one with ``objective_id``; a resolution names its assembly by itself."""

    title: str
    details: str = ""
    meeting_id: int | None = None
    resolution_id: int | None = None
    voted_on: date | None = None
    objective_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze("title")
        check.require("title", N_("Say what the objective is."))
        check.years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveAction:
    """Add an action, or change the one with ``action_id``; one that ends without ``closed_on`` ends today."""

    name: str
    objective_id: int | None = None
    horizon: Horizon = Horizon.SHORT
    person_id: int | None = None
    responsible: str = ""
    due_on: date | None = None
    state: DecisionState = DecisionState.TO_DO
    closed_on: date | None = None
    standing: str = ""
    action_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze("name", "responsible")
        check.require("name", N_("Say what is to be done."))
        check.word("horizon", Horizon)
        check.word("state", DecisionState)
        if self.state is DecisionState.DROPPED:
            check.require("standing", N_("Say why it is dropped: the assembly will ask."))
        check.years()
        check.finish()
