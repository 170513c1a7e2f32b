"""What screens and papers receive about objectives and their actions."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from secretariat.meetings.decisions.rules import OPEN_STATES, DecisionState, Horizon


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionRow:
    """One action; ``is_late`` is judged on the day that was asked for."""

    id: int
    version: int
    name: str
    objective_id: int | None
    objective: str
    horizon: Horizon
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
class VoteChoice:
    """An assembly, or one of the resolutions that it adopted, with its ``number``; not yearly if extraordinary."""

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
    """One objective with its actions; ``vote`` is None where no assembly of the file stands behind it."""

    id: int
    version: int
    title: str
    details: str
    meeting_id: int | None
    resolution_id: int | None
    voted_on: date | None
    vote: VoteChoice | None
    actions: tuple[ActionRow, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """All objectives in the order in which they were written, all actions, and the assemblies from the latest."""

    today: date
    objectives: tuple[ObjectiveRow, ...]
    actions: tuple[ActionRow, ...]
    votes: tuple[VoteChoice, ...]

    @property
    def last_assembly(self) -> VoteChoice | None:
        return next((each for each in self.votes if each.is_held and each.is_yearly), None)

    @property
    def next_assembly(self) -> VoteChoice | None:
        return next((each for each in reversed(self.votes) if not each.is_held and each.is_yearly), None)
