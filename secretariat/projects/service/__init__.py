"""Provide the service for labelled projects, from application to yearly follow-up."""

from __future__ import annotations

from secretariat.projects.service.applications_and_follow_ups import ProjectApplicationActions
from secretariat.projects.service.committee_review import ProjectCommitteeActions
from secretariat.projects.service.project_documents import ProjectDocumentActions


class ProjectsService(ProjectApplicationActions, ProjectCommitteeActions, ProjectDocumentActions):
    """Combine the application, committee and document actions on projects."""
