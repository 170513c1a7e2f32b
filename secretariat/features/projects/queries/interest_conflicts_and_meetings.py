"""Find the people linked to a project, and the meetings that may examine it (NET-35)."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.models import Mandate
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.rules import ENDED_MEETING_STATES
from secretariat.features.meetings.voting.models import Resolution
from secretariat.features.members.models import Contact, Party
from secretariat.features.projects.models import Examination, Project, ProjectPartner
from secretariat.features.projects.rows import CommitteeMeetingChoice


def load_conflicted_people(session: Session, project: Project, on: date) -> dict[int, tuple[str, bool]]:
    """Load the people who are, or belong to, a project's carrier or partners on a date.

    Returns {person id: (name of that party, whether it is the carrier)}.
    """
    partners = select(ProjectPartner.party_id).where(ProjectPartner.project_id == project.id)
    is_party = (Party.id == project.carrier_id) | Party.id.in_(partners)
    names = dict(session.execute(select(Party.id, Party.name).where(is_party)).all())
    working = select(Contact.person_id, Contact.organisation_id).where(
        Contact.organisation_id.in_(names), Contact.until.is_(None) | (Contact.until >= on)
    )
    is_running = Mandate.ended_on.is_(None) & (Mandate.planned_end_on.is_(None) | (Mandate.planned_end_on >= on))
    seated = select(Mandate.person_id, Mandate.organisation_id).where(
        Mandate.organisation_id.in_(names), is_running | (Mandate.ended_on >= on)
    )
    links = [*((party_id, party_id) for party_id in names), *session.execute(working), *session.execute(seated)]
    links.sort(key=lambda link: link[1] == project.carrier_id)  # a link to the carrier comes last, so it wins
    return {person_id: (names[party_id], party_id == project.carrier_id) for person_id, party_id in links if party_id}


def load_open_committee_meetings(session: Session) -> tuple[CommitteeMeetingChoice, ...]:
    """Load the committee meetings that have not ended, earliest first."""
    query = select(Meeting).where(
        Meeting.kind == MeetingKind.COMMISSION, Meeting.state.not_in(sorted(ENDED_MEETING_STATES))
    )
    return tuple(
        copy_fields(CommitteeMeetingChoice, meeting) for meeting in session.scalars(query.order_by(Meeting.held_on))
    )


def find_last_committee_id(session: Session) -> int | None:
    """Return the id of the committee that a project was last submitted to, or None."""
    query = (
        select(Meeting.body_id)
        .join(Resolution, Resolution.meeting_id == Meeting.id)
        .join(Examination, Examination.resolution_id == Resolution.id)
    )
    return session.scalar(query.order_by(Examination.id.desc()).limit(1))
