"""Add the projects and the certificates of their labels to the full export."""

from functools import partial

from secretariat.core.i18n import N_, _
from secretariat.features.association.export_archive import FULL_EXPORT, ExportArchive
from secretariat.features.projects import FEATURE
from secretariat.features.projects.queries import load_projects
from secretariat.features.projects.service import ProjectsService


@FULL_EXPORT.implement(FEATURE)
def _export_projects(archive: ExportArchive) -> None:
    folder = _("Projects")
    projects = load_projects(archive.session)
    archive.add_rows(
        (folder, _("Projects")),
        projects,
        {
            N_("Project"): lambda row: row.title,
            N_("Project leader"): lambda row: row.carrier,
            N_("Partners"): lambda row: ", ".join(row.partners),
            N_("Budget"): lambda row: row.budget,
            N_("State"): lambda row: row.state,
            N_("Labelled on"): lambda row: row.granted_on,
            N_("Label number"): lambda row: row.label_number,
            N_("Note"): lambda row: row.summary,
        },
    )

    service = ProjectsService(archive.store)
    for project in projects:
        if project.has_certificate:
            name = f"{project.label_number} {project.title}.pdf".lstrip()
            archive.add_document((folder, name), partial(service.print_certificate, project.id))
