"""Define the read-only rows of objectives and their actions."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from secretariat.features.meetings.decisions.rules import OPEN_STATES, DecisionHorizon, DecisionState


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionRow:
    """Hold an action; ``is_late`` is as of the date of the query."""

    id: int
    version: int
    name: str
    objective_id: int | None
    objective: str
    horizon: DecisionHorizon
    person_id: int | None
    responsible: str
    due_on: date | None
    state: DecisionState
    closed_on: date | None
    standing: str
    noted_on: date | None
    is_late: bool

    @property
    def is_open(self) -> bool:
        return self.state in OPEN_STATES


@dataclass(frozen=True, slots=True, kw_only=True)
class ObjectiveVoteChoice:
    """Identify an assembly, or one of its adopted resolutions, that an objective can refer to.

    ``is_yearly`` is False for an extraordinary assembly.
    """

    meeting_id: int
    meeting: str
    held_on: date
    is_held: bool
    is_yearly: bool = True
    resolution_id: int | None = None
    number: int = 0
    title: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ObjectiveRow:
    """Hold an objective with its actions; ``vote`` is None if no assembly on file voted it."""

    id: int
    version: int
    title: str
    details: str
    meeting_id: int | None
    resolution_id: int | None
    voted_on: date | None
    vote: ObjectiveVoteChoice | None
    actions: tuple[ActionRow, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionPlan:
    """Hold all objectives in creation order, all actions, and the assemblies, newest first."""

    today: date
    objectives: tuple[ObjectiveRow, ...]
    actions: tuple[ActionRow, ...]
    votes: tuple[ObjectiveVoteChoice, ...]

    @property
    def last_assembly(self) -> ObjectiveVoteChoice | None:
        return next((vote for vote in self.votes if vote.is_held and vote.is_yearly), None)

    @property
    def next_assembly(self) -> ObjectiveVoteChoice | None:
        return next((vote for vote in reversed(self.votes) if not vote.is_held and vote.is_yearly), None)
