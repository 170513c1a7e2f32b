"""Load search entries for projects, grants, objectives and charters."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.core.routes import AllTasksRoute, ChartersRoute, GrantsRoute, ProjectRoute, Route
from secretariat.features.charters.models import Charter, CharterEdition
from secretariat.features.grants.queries import load_grants
from secretariat.features.members.models import Party
from secretariat.features.projects.models import Project
from secretariat.features.search.rows import SearchEntry, SearchEntrySource
from secretariat.features.search.rules import SearchGroup
from secretariat.features.tasks.models import Objective


def _build_entry(
    route: Route, title: str, category: str, owner: str = "", text: str = "", facts: str = ""
) -> SearchEntry:
    detail = join_details(category, owner)
    return SearchEntry(
        SearchGroup.WORKS, route, SearchEntrySource(title, detail), title, text, detail, facts=facts, about=detail
    )


def iter_project_and_grant_entries(session: Session, _now: datetime, today: date) -> Iterator[SearchEntry]:
    """Yield search entries for projects, grants, objectives and charters.

    A project is also found by its lead organisation, and a grant by its funder.
    """
    projects = select(Project.id, Project.title, Project.summary, Project.call_title, Party.name)
    for id_, title, summary, call, carrier in session.execute(
        projects.join(Party, Party.id == Project.carrier_id).order_by(Project.id.desc())
    ):
        yield _build_entry(ProjectRoute(id_), title, _("Project"), carrier, summary, join_details(carrier, call))
    for row in load_grants(session, today):
        facts = join_details(row.funder, row.reference)
        yield _build_entry(GrantsRoute(row.id), row.title, _("Subsidy of a funder"), row.funder, facts=facts)
    for title, details in session.execute(select(Objective.title, Objective.details)):
        yield _build_entry(AllTasksRoute(), title, _("Objective"), text=details)
    texts = dict(
        session.execute(select(CharterEdition.pledge_id, CharterEdition.text).order_by(CharterEdition.number)).all()
    )
    for id_, title, kind in session.execute(select(Charter.id, Charter.title, Charter.kind)):
        yield _build_entry(ChartersRoute(id_), title, _(kind.label), text=texts.get(id_, ""))
