"""Find the people who have a conflict of interest in a project."""

from __future__ import annotations

from datetime import date
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.committees.models import Mandate
from secretariat.features.committees.queries.mandates import load_unended_mandate_ids
from secretariat.features.members.models import Contact, Party
from secretariat.features.members.queries.company_groups import load_company_groups
from secretariat.features.projects.models import Project, ProjectPartner


class ProjectConflict(NamedTuple):
    """Name the project's carrier or partner to which a person is linked."""

    party_name: str
    is_carrier: bool


def load_conflicted_people(session: Session, project: Project, on: date) -> dict[int, ProjectConflict]:
    """Load the people who are, or belong to, a project's carrier, its partners or a company of their groups on a date.

    Returns each one's conflict by person id.
    """
    partners = select(ProjectPartner.party_id).where(ProjectPartner.project_id == project.id)
    is_party = (Party.id == project.carrier_id) | Party.id.in_(partners)
    names = dict(session.execute(select(Party.id, Party.name).where(is_party)).all())
    groups = load_company_groups(session)

    # The carrier comes last, so that a link to it wins.
    conflicts = {}
    for party_id in sorted(names, key=lambda id_: (id_ == project.carrier_id, id_)):
        company_ids = {party_id, *(id_ for id_, group in groups.items() if group == groups.get(party_id))}
        for person_id in load_company_people(session, company_ids, on):
            conflicts[person_id] = ProjectConflict(names[party_id], is_carrier=party_id == project.carrier_id)
    return conflicts


def load_company_people(session: Session, company_ids: set[int], on: date) -> set[int]:
    """Load the ids of those who work or sit for some parties on a date, and of these parties, which may be persons."""
    working = select(Contact.person_id).where(
        Contact.organisation_id.in_(company_ids), Contact.until.is_(None) | (Contact.until >= on)
    )
    seated = select(Mandate.person_id).where(
        Mandate.organisation_id.in_(company_ids), Mandate.id.in_(load_unended_mandate_ids(session, on))
    )
    return {*company_ids, *session.scalars(working.union(seated))}
