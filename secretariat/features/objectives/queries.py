"""Load objectives and their actions as rows."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.meetings.decisions.rules import DecisionHorizon, decision_sort_key, is_late
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.rules import MeetingState
from secretariat.features.meetings.voting.models import Resolution
from secretariat.features.meetings.voting.rules.enums import ResolutionState
from secretariat.features.members.models import Party
from secretariat.features.objectives.models import Action, Objective
from secretariat.features.objectives.rows import ActionPlan, ActionRow, ObjectiveRow, ObjectiveVoteChoice


def load_objective_actions(session: Session, on: date) -> tuple[ActionRow, ...]:
    """Load all actions from short to long term; within a term, late first and closed last."""
    query = (
        select(Action, Objective.title, Party.name)
        .outerjoin(Objective, Objective.id == Action.objective_id)
        .outerjoin(Party, Party.id == Action.person_id)
    )
    rows = [
        copy_fields(
            ActionRow,
            action,
            objective=objective or "",
            responsible=person or action.responsible,
            is_late=is_late(action.state, action.due_on, on),
        )
        for action, objective, person in session.execute(query.order_by(Action.id))
    ]
    terms = list(DecisionHorizon)
    return tuple(
        sorted(rows, key=lambda row: (terms.index(row.horizon), decision_sort_key(row.state, row.due_on, "", on)))
    )


def load_vote_choices(session: Session, on: date) -> tuple[ObjectiveVoteChoice, ...]:
    """Load past and coming assemblies, newest first, each followed by its adopted resolutions."""
    void = (MeetingState.CANCELLED, MeetingState.QUORUM_FAILED)
    assemblies = select(Meeting).where(Meeting.kind.in_(sorted(ASSEMBLIES)), Meeting.state.not_in(void))
    adopted = session.execute(
        select(Resolution.meeting_id, Resolution.id, Resolution.number, Resolution.title)
        .join(Meeting, Meeting.id == Resolution.meeting_id)
        .where(Meeting.kind.in_(sorted(ASSEMBLIES)), Resolution.state == ResolutionState.ADOPTED)
        .order_by(Resolution.number)
    ).all()
    choices = []
    for meeting in session.scalars(assemblies.order_by(Meeting.held_on.desc(), Meeting.id.desc())):
        assembly_choice = ObjectiveVoteChoice(
            meeting_id=meeting.id,
            meeting=meeting.title,
            held_on=meeting.held_on,
            is_yearly=meeting.kind is not MeetingKind.EXTRAORDINARY,
            is_held=meeting.state is MeetingState.CLOSED or meeting.held_on < on,
        )
        choices += [
            assembly_choice,
            *(
                copy_fields(
                    ObjectiveVoteChoice, assembly_choice, resolution_id=resolution_id, number=number, title=title
                )
                for meeting_id, resolution_id, number, title in adopted
                if meeting_id == meeting.id
            ),
        ]
    return tuple(choices)


def load_action_plan(session: Session, on: date) -> ActionPlan:
    """Load all objectives, actions and assemblies, judging lateness as of ``on``."""
    all_actions, choices = load_objective_actions(session, on), load_vote_choices(session, on)
    choices_by_key = {(choice.meeting_id, choice.resolution_id): choice for choice in choices}
    reconvened_ids = {
        first_id: id_
        for id_, first_id in session.execute(select(Meeting.id, Meeting.first_meeting_id))
        if first_id and (id_, None) in choices_by_key
    }
    objectives = tuple(
        copy_fields(
            ObjectiveRow,
            objective,
            meeting_id=(meeting_id := reconvened_ids.get(objective.meeting_id or 0, objective.meeting_id)),
            vote=choices_by_key.get((meeting_id or 0, objective.resolution_id)),
            actions=tuple(action for action in all_actions if action.objective_id == objective.id),
        )
        for objective in session.scalars(select(Objective).order_by(Objective.id))
    )
    return ActionPlan(today=on, objectives=objectives, actions=all_actions, votes=choices)
