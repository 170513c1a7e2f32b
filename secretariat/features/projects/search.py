"""Give the global search the projects and the opinions voted on them."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.features.members.models import Party
from secretariat.features.projects import FEATURE
from secretariat.features.projects.models import Examination, Project
from secretariat.features.projects.routes import ProjectRoute
from secretariat.hookspecs.search import RESOLUTION_OUTCOMES, SEARCH_SOURCES, SearchEntry, build_work_entry


@SEARCH_SOURCES.implement(FEATURE, order=60)
def iter_project_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry for each project, which is also found by its lead organisation."""
    query = (
        select(Project.id, Project.title, Project.summary, Project.call_title, Party.name)
        .join(Party, Party.id == Project.carrier_id)
        .order_by(Project.id.desc())
    )
    for id_, title, summary, call, carrier in session.execute(query):
        yield build_work_entry(ProjectRoute(id_), title, _("Project"), carrier, summary, join_details(carrier, call))


@RESOLUTION_OUTCOMES.implement(FEATURE)
def load_resolution_outcomes(session: Session) -> dict[tuple[int, str], str]:
    """Load the opinion that each resolution gives on a project, by the resolution's id and text."""
    examinations = select(Examination.resolution_id, Examination.text, Examination.opinion)
    return {(id_, text): _(opinion.label) for id_, text, opinion in session.execute(examinations) if id_ and opinion}
