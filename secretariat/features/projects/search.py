"""Give the global search the projects."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime

from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.features.projects import FEATURE
from secretariat.features.projects.queries import load_projects
from secretariat.features.projects.routes import ProjectRoute
from secretariat.hookspecs.search import SEARCH_SOURCES, SearchEntry, build_work_entry


@SEARCH_SOURCES.implement(FEATURE, order=60)
def iter_project_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry for each project, which is also found by its lead, its note and its label's number."""
    for row in load_projects(session):
        facts = join_details(row.carrier, row.label_number)
        yield build_work_entry(ProjectRoute(row.id), row.title, _("Project"), row.carrier, row.summary, facts)
