"""Load the projects with their leads and partners."""

from __future__ import annotations

from collections import defaultdict

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.association.queries import load_currency
from secretariat.features.members.models import Party
from secretariat.features.projects.models import Project, ProjectPartner
from secretariat.features.projects.rows import ProjectRow


def load_projects(session: Session) -> tuple[ProjectRow, ...]:
    """Load all projects, the last entered first."""
    currency = load_currency(session).code
    partners = _load_partner_names(session)
    query = select(Project, Party.name).join(Party, Party.id == Project.carrier_id).order_by(Project.id.desc())
    return tuple(
        ProjectRow(
            id=project.id,
            version=project.version,
            title=project.title,
            carrier_id=project.carrier_id,
            carrier=carrier,
            partners=tuple(partners[project.id]),
            budget=project.budget,
            currency=currency,
            state=project.state,
            granted_on=project.granted_on,
            label_number=project.label_number or "",
            summary=project.summary,
        )
        for project, carrier in session.execute(query).all()
    )


def _load_partner_names(session: Session) -> defaultdict[int, list[str]]:
    """Load the names of the partners by project id, without one that has since been merged with the lead."""
    query = (
        select(ProjectPartner, Party.name)
        .join(Project, Project.id == ProjectPartner.project_id)
        .outerjoin(Party, Party.id == ProjectPartner.party_id)
        .where(ProjectPartner.party_id.is_distinct_from(Project.carrier_id))
        .order_by(ProjectPartner.id)
    )
    names = defaultdict(list)
    for partner, party_name in session.execute(query):
        names[partner.project_id].append(party_name or partner.name)
    return names
