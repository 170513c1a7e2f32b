"""What a new seat, a new employer, another day or a rejection means for the projects that wait for their vote."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import select

from secretariat.base.i18n import _
from secretariat.bodies.records import Mandate
from secretariat.meetings.records import Meeting, Roll
from secretariat.meetings.rules import ENDINGS
from secretariat.meetings.voting.records import Resolution
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.members.records import Contact
from secretariat.projects.records import Examination
from secretariat.store.units import WriteUnit


def follow_ties(unit: WriteUnit) -> None:
    """Who comes to be seated or tied steps aside. All are looked at when the day changes and when the seats are frozen,
    however they came into the file."""
    seats, jobs = (unit.changed(kind, *kind.__table__.columns.keys()) for kind in (Mandate, Contact))
    frozen = (after["meeting_id"] for _before, after in unit.changed(Roll, "meeting_id").values())
    meetings = {*unit.changed(Meeting, "held_on"), *frozen}
    if unit.kind != "do" or not (seats or jobs or meetings):
        return
    session = unit.session
    query = select(Examination.project_id, Resolution).join(Resolution, Resolution.id == Examination.resolution_id)
    query = query.join(Meeting, Meeting.id == Resolution.meeting_id).where(Meeting.state.not_in(ENDINGS))
    if waiting := session.execute(query.where(Resolution.state == ResolutionState.PENDING)).all():
        from secretariat.projects.changes import step_aside

        rows = (*(session.get(Mandate, each) for each in seats), *(session.get(Contact, each) for each in jobs))
        people = {row.person_id for row in rows if row is not None}
        for project_id, vote in waiting:
            step_aside(unit, project_id, vote, None if vote.meeting_id in meetings else people)


def opinions_entailed(unit: WriteUnit) -> Iterator[str]:
    """A label that is voted down is no refusal yet: the committee votes one in this sitting, or in another."""
    votes = (unit.session.get(Resolution, each) for each in unit.changed(Resolution, "state"))
    rejected = {vote.id: vote.meeting_id for vote in votes if vote and vote.state is ResolutionState.REJECTED}
    if not rejected:
        return
    examined = select(Examination.resolution_id).where(Examination.resolution_id.in_(rejected))
    if (vote_id := unit.session.scalar(examined.limit(1))) is None:
        return
    if unit.get(Meeting, rejected[vote_id]).state in ENDINGS:
        yield _("The project has no opinion now: put it to another sitting in “Labelled projects”.")
    else:
        yield _("The project has no opinion yet: before closing, write another in “Labelled projects” and vote it.")
