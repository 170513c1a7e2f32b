"""Objectives and actions as rows."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.rules import ASSEMBLIES, MeetingKind
from secretariat.base.fields import made_from
from secretariat.meetings.decisions.rules import Horizon, is_late, order_key
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import MeetingState
from secretariat.meetings.voting.records import Resolution
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.members.records import Party
from secretariat.objectives.records import Action, Objective
from secretariat.objectives.rows import ActionRow, ObjectiveRow, Plan, VoteChoice


def actions(session: Session, on: date) -> tuple[ActionRow, ...]:
    """From the short term to the long one; in each, those late on a day first, closed ones last."""
    query = (
        select(Action, Objective.title, Party.name)
        .outerjoin(Objective, Objective.id == Action.objective_id)
        .outerjoin(Party, Party.id == Action.person_id)
    )
    rows = [
        made_from(
            ActionRow,
            action,
            objective=objective or "",
            responsible=person or action.responsible,
            is_late=is_late(action.state, action.due_on, on),
        )
        for action, objective, person in session.execute(query.order_by(Action.id))
    ]
    terms = list(Horizon)
    return tuple(sorted(rows, key=lambda row: (terms.index(row.horizon), order_key(row.state, row.due_on, "", on))))


def votes(session: Session, on: date) -> tuple[VoteChoice, ...]:
    """The assemblies that decided or will, from the latest; after each the resolutions that it adopted."""
    void = (MeetingState.CANCELLED, MeetingState.QUORUM_FAILED)
    assemblies = select(Meeting).where(Meeting.kind.in_(sorted(ASSEMBLIES)), Meeting.state.not_in(void))
    adopted = session.execute(
        select(Resolution.meeting_id, Resolution.id, Resolution.number, Resolution.title)
        .join(Meeting, Meeting.id == Resolution.meeting_id)
        .where(Meeting.kind.in_(sorted(ASSEMBLIES)), Resolution.state == ResolutionState.ADOPTED)
        .order_by(Resolution.number)
    ).all()
    found = []
    for meeting in session.scalars(assemblies.order_by(Meeting.held_on.desc(), Meeting.id.desc())):
        whole = VoteChoice(
            meeting_id=meeting.id,
            meeting=meeting.title,
            held_on=meeting.held_on,
            is_yearly=meeting.kind is not MeetingKind.EXTRAORDINARY,
            is_held=meeting.state is MeetingState.CLOSED or meeting.held_on < on,
        )
        found += [
            whole,
            *(
                made_from(VoteChoice, whole, resolution_id=resolution_id, number=number, title=title)
                for meeting_id, resolution_id, number, title in adopted
                if meeting_id == meeting.id
            ),
        ]
    return tuple(found)


def plan(session: Session, on: date) -> Plan:
    """All that the page of the actions shows."""
    every, choices = actions(session, on), votes(session, on)
    known = {(each.meeting_id, each.resolution_id): each for each in choices}
    second = {
        first_id: id_
        for id_, first_id in session.execute(select(Meeting.id, Meeting.first_meeting_id))
        if first_id and (id_, None) in known
    }
    objectives = tuple(
        made_from(
            ObjectiveRow,
            each,
            meeting_id=(meeting_id := second.get(each.meeting_id or 0, each.meeting_id)),
            vote=known.get((meeting_id or 0, each.resolution_id)),
            actions=tuple(action for action in every if action.objective_id == each.id),
        )
        for each in session.scalars(select(Objective).order_by(Objective.id))
    )
    return Plan(today=on, objectives=objectives, actions=every, votes=choices)
