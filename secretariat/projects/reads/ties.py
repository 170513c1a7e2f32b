"""Who is tied to a project, and which meetings may examine one (NET-35)."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.rules import MeetingKind
from secretariat.base.fields import made_from
from secretariat.bodies.records import Mandate
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import ENDINGS
from secretariat.meetings.voting.records import Resolution
from secretariat.members.records import Contact, Party
from secretariat.projects.records import Examination, Project, ProjectPartner
from secretariat.projects.rows import SittingChoice


def tied_people(session: Session, project: Project, on: date) -> dict[int, tuple[str, bool]]:
    """By person who belongs to its carrier or to a partner on a day, or is one: that name, and whether it carries."""
    partners = select(ProjectPartner.party_id).where(ProjectPartner.project_id == project.id)
    is_party = (Party.id == project.carrier_id) | Party.id.in_(partners)
    names = dict(session.execute(select(Party.id, Party.name).where(is_party)).all())
    working = select(Contact.person_id, Contact.organisation_id).where(
        Contact.organisation_id.in_(names), Contact.until.is_(None) | (Contact.until >= on)
    )
    last_on = Mandate.ended_on.is_(None) & (Mandate.planned_end_on.is_(None) | (Mandate.planned_end_on >= on))
    seated = select(Mandate.person_id, Mandate.organisation_id).where(
        Mandate.organisation_id.in_(names), last_on | (Mandate.ended_on >= on)
    )
    ties = [*((each, each) for each in names), *session.execute(working), *session.execute(seated)]
    ties.sort(key=lambda tie: tie[1] == project.carrier_id)  # the closer tie is the one that is told
    return {person_id: (names[party_id], party_id == project.carrier_id) for person_id, party_id in ties if party_id}


def sittings(session: Session) -> tuple[SittingChoice, ...]:
    """The meetings of commissions and committees that are not over, the earliest first."""
    query = select(Meeting).where(Meeting.kind == MeetingKind.COMMISSION, Meeting.state.not_in(sorted(ENDINGS)))
    return tuple(made_from(SittingChoice, each) for each in session.scalars(query.order_by(Meeting.held_on)))


def last_committee(session: Session) -> int | None:
    """The id of the body that a project was last put to."""
    query = (
        select(Meeting.body_id)
        .join(Resolution, Resolution.meeting_id == Meeting.id)
        .join(Examination, Examination.resolution_id == Resolution.id)
    )
    return session.scalar(query.order_by(Examination.id.desc()).limit(1))
