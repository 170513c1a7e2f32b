"""Add the projects, with their opinions, certificates and follow-up, to the full export."""

from functools import partial
from itertools import chain

from secretariat.core.i18n import N_, _
from secretariat.features.association.export_archive import FULL_EXPORT, ExportArchive
from secretariat.features.projects import FEATURE
from secretariat.features.projects.models import FollowUp
from secretariat.features.projects.queries import load_projects
from secretariat.features.projects.rows import ReviewRow
from secretariat.features.projects.service import ProjectsService
from secretariat.features.projects.text import format_project_state


@FULL_EXPORT.implement(FEATURE)
def _export_projects(archive: ExportArchive) -> None:
    folder = _("Projects")
    projects = load_projects(archive.session)
    archive.add_rows(
        (folder, _("Projects")),
        projects,
        {
            N_("Project"): lambda row: row.title,
            N_("Project lead"): lambda row: row.carrier,
            N_("Partners"): lambda row: ", ".join(row.partners),
            N_("Date"): lambda row: row.received_on,
            N_("State"): format_project_state,
            N_("Call for projects"): lambda row: row.call_title,
            N_("Budget"): lambda row: row.budget,
            N_("Amount asked"): lambda row: row.asked,
            N_("Granted"): lambda row: row.aid,
            N_("Labelled on"): lambda row: row.labelled_on,
            N_("Summary"): lambda row: row.summary,
            N_("Reason"): lambda row: row.stop_reason,
        },
    )

    archive.add_rows(
        (folder, _("Opinions")),
        [opinion for opinion in chain.from_iterable(project.opinions for project in projects) if opinion.is_given],
        {
            N_("Project"): lambda row: row.title,
            N_("Date"): lambda row: row.given_on,
            N_("Opinion"): lambda row: row.opinion,
            N_("Number"): lambda row: row.number,
            N_("Text"): lambda row: row.voted_text,
            N_("Reason"): lambda row: row.reasons,
            N_("Advice"): lambda row: row.advice,
        },
    )

    archive.add_records(
        (folder, _("Follow-up")),
        {
            N_("Project"): FollowUp.project_id,
            N_("Date"): FollowUp.noted_on,
            N_("Progress"): FollowUp.advance,
            N_("Jobs"): FollowUp.jobs,
            N_("Text"): FollowUp.text,
        },
    )

    reviews: list[ReviewRow] = []
    titles: dict[int, str] = {}
    for project in projects:
        reviews += project.reviews
        titles |= {review.id: project.title for review in project.reviews}
    archive.add_rows(
        (folder, _("Reviews")),
        reviews,
        {
            N_("Project"): lambda row: titles[row.id],
            N_("Name"): lambda row: row.name,
            N_("Marks"): lambda row: ", ".join(map(str, row.marks)),
            N_("Comment"): lambda row: row.comment,
        },
    )

    service = ProjectsService(archive.store)
    for project in projects:
        if project.label is not None and project.label.number and project.stop is None:
            name = f"{project.label.number} {project.title}.pdf"
            archive.add_document((folder, name), partial(service.print_attestation, project.id))
