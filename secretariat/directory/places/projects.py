"""The places of labelled projects, and of objectives with their actions; both stand under the tab of meetings."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.directory.places.place import Place
from secretariat.directory.places.writing import Writing


class Projects(Place):
    """The projects that ask for the label, or have it."""


@dataclass(frozen=True)
class OneProject(Projects):
    """A project, whatever the filters."""

    project_id: int


class NewProject(Projects):
    """An empty form of a project."""


class RulesOfLabel(Projects):
    """The grid and the delays."""


@dataclass(frozen=True)
class NotifyingOpinions(Writing):
    """The opinions of a meeting, to their carriers; who carries several hears of ``project_id`` first."""

    meeting_id: int
    project_id: int | None = None


@dataclass(frozen=True)
class AskingNews(Writing):
    """The yearly request for news, to all carriers who owe them or to the one of a project."""

    project_id: int | None = None


@dataclass(frozen=True)
class Objectives(Place):
    """The actions of all objectives; only those that are late, if asked; at an objective or an action, if told."""

    only_late: bool = False
    objective_id: int | None = None
    action_id: int | None = None


class NewAction(Objectives):
    """An empty form of an action."""


class AssemblyPage(Objectives):
    """Where the objectives stand, on paper."""
