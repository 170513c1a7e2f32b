"""Provide the service for labelled projects, from application to yearly follow-up."""

from __future__ import annotations

from secretariat.features.projects.service.applications_and_follow_ups import ProjectApplicationActions
from secretariat.features.projects.service.letter_and_pdf_generation import ProjectDocumentActions
from secretariat.features.projects.service.submit_to_committee_agenda import ProjectCommitteeActions


class ProjectsService(ProjectApplicationActions, ProjectCommitteeActions, ProjectDocumentActions):
    """Combine the application, committee and document actions on projects."""
