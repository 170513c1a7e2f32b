"""Labelled projects, from the file that comes in to the yearly news; one method per action."""

from __future__ import annotations

from secretariat.projects.service.committee import CommitteeActions
from secretariat.projects.service.files import FileActions
from secretariat.projects.service.papers import PaperActions


class ProjectsService(FileActions, CommitteeActions, PaperActions):
    """Everything about projects; the parts stand beside it."""
