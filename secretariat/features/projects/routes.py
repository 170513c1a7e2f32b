"""Define the routes to labelled projects and to the letters about them."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.core.roles import Permission
from secretariat.core.routes import Route
from secretariat.features.mail.routes import ComposerRoute


class ProjectsRoute(Route):
    """List the projects that apply for the label or have it."""


@dataclass(frozen=True)
class ProjectRoute(ProjectsRoute):
    """Show a project regardless of the filters."""

    project_id: int


class NewProjectRoute(ProjectsRoute):
    """Open the form for a new project."""

    permission = Permission.SECRETARIAT


class LabelRulesRoute(ProjectsRoute):
    """Edit the label's scoring grid and lead times."""

    permission = Permission.SECRETARIAT


@dataclass(frozen=True)
class NotifyOpinionsRoute(ComposerRoute):
    """Compose the letters that notify a meeting's opinions to the applicants.

    An applicant with several projects is notified of ``project_id`` first.
    """

    permission = Permission.SECRETARIAT

    meeting_id: int
    project_id: int | None = None


@dataclass(frozen=True)
class RequestProjectNewsRoute(ComposerRoute):
    """Compose the yearly progress request, for one project or for all whose update is due."""

    permission = Permission.SECRETARIAT

    project_id: int | None = None
