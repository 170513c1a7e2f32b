"""Define the routes to the projects."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.core.roles import Permission
from secretariat.core.routes import Route


class ProjectsRoute(Route):
    """List the projects that apply for the label or have it."""


@dataclass(frozen=True)
class ProjectRoute(ProjectsRoute):
    """Show a project regardless of the filters."""

    project_id: int


class NewProjectRoute(ProjectsRoute):
    """Open the form for a new project."""

    permission = Permission.SECRETARIAT
