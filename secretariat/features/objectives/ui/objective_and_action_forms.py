"""Open the forms that edit an objective or an action."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from PySide6.QtWidgets import QLineEdit, QPlainTextEdit

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.committees.rows import CommitteePersonChoice
from secretariat.features.meetings.decisions.rules import HORIZON_LABELS, STATE_LABELS, DecisionHorizon, DecisionState
from secretariat.features.meetings.ui.decision_follow_up_forms import ResponsibleField
from secretariat.features.objectives.commands import SaveObjective, SaveObjectiveAction
from secretariat.features.objectives.rows import ActionPlan, ActionRow, ObjectiveRow, ObjectiveVoteChoice
from secretariat.ui.kit.master_detail_page import MasterDetailPage, build_identity_kwargs
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField, EnumField
from secretariat.ui.widgets.validated_form_grid import FormWidget


def _get_vote_key(vote: ObjectiveVoteChoice | None) -> str | None:
    return None if vote is None else f"{vote.meeting_id}:{vote.resolution_id or ''}"


def _format_vote_choice(vote: ObjectiveVoteChoice) -> str:
    if vote.resolution_id is None:
        return f"{format_short_date(vote.held_on)} · {vote.meeting}"
    return f"{format_short_date(vote.held_on)} · " + _("No. {number}: {title}", number=vote.number, title=vote.title)


def edit_objective(
    page: MasterDetailPage, plan: ActionPlan, existing: ObjectiveRow | None, on_saved: Callable[[int], Any]
) -> None:
    """Open the form of an objective; a new one defaults to the last assembly."""
    form, votes = FormWidget(), {_get_vote_key(vote): vote for vote in plan.votes}
    options = [(key, _format_vote_choice(vote)) for key, vote in votes.items()]
    choice = ComboField([(None, _("No assembly of this file")), *options])
    form.add("title", _("Objective"), QLineEdit(), required=True)
    form.add("vote", _("Voted by"), choice, 8, help=_("An assembly, or one of its resolutions"))
    day = form.add("voted_on", _("Voted on"), DateEdit(DateTense.PAST, today=page.context.today), 4)
    form.add("details", _("In a few lines"), QPlainTextEdit())

    def update_date_visibility() -> None:
        day.setVisible(choice.value() is None)

    def build_command(typed: dict[str, Any]) -> SaveObjective:
        vote = votes.get(typed.pop("vote"))
        return SaveObjective(
            **typed,
            **build_identity_kwargs("objective_id", existing),
            meeting_id=vote.meeting_id if vote else None,
            resolution_id=vote.resolution_id if vote else None,
        )

    choice.currentIndexChanged.connect(update_date_visibility)
    values = {key: getattr(existing, key, None) for key in form.fields}
    page.open_editor(
        form,
        values | {"vote": _get_vote_key(existing.vote if existing else plan.last_assembly)},
        build_command,
        page.app.objectives.save_objective,
        title=_("Edit the objective") if existing else _("New objective"),
        draft=f"objective:{existing.id if existing else 'new'}",
        then=on_saved,
    )
    update_date_visibility()


def edit_action(
    page: MasterDetailPage,
    plan: ActionPlan,
    existing: ActionRow | None,
    objective_id: int | None,
    on_saved: Callable[[int], Any],
    people: Sequence[CommitteePersonChoice],
    *,
    state: DecisionState | None = None,
) -> None:
    """Open the form of an existing or new action, preselecting ``state`` if given."""
    form, responsible_field = FormWidget(), ResponsibleField()
    responsible_field.set_choices(people)
    objectives = ComboField(
        [(None, _("No objective")), *((objective.id, objective.title) for objective in plan.objectives)]
    )
    form.add("name", pgettext("objective", "Action"), QLineEdit(), required=True)
    form.add("objective_id", _("Objective"), objectives, 8)
    form.add("horizon", pgettext("decision", "Horizon"), EnumField(DecisionHorizon, HORIZON_LABELS), 4)
    form.add("responsible", _("Person in charge"), responsible_field, 8, help=_("A known person, or any name"))
    form.add("due_on", pgettext("decision", "Due"), DateEdit(DateTense.COMING, today=page.context.today), 4)
    form.add("state", _("State"), EnumField(DecisionState, STATE_LABELS), 4)
    form.add("standing", _("Where it stands"), QPlainTextEdit(), help=_("The assembly reads these lines"))
    values = {key: getattr(existing, key, None) for key in form.fields}
    if existing is None:
        values |= {"objective_id": objective_id, "horizon": DecisionHorizon.SHORT, "state": DecisionState.TO_DO}
    else:
        values["responsible"] = next(
            (person for person in people if person.person_id == existing.person_id), existing.responsible
        )

    def build_command(typed: dict[str, Any]) -> SaveObjectiveAction:
        person = typed.pop("responsible")
        if existing is not None and existing.person_id is None and responsible_field.text() == existing.responsible:
            person = None  # an unchanged free-text name is not linked to a person of the same name
        return SaveObjectiveAction(
            **typed,
            **build_identity_kwargs("action_id", existing),
            person_id=person and person.person_id,
            responsible=responsible_field.text(),
        )

    page.open_editor(
        form,
        values | ({"state": state} if state else {}),
        build_command,
        page.app.objectives.save_action,
        title=_("Edit the action") if existing else _("New action"),
        draft=f"action:{existing.id if existing else 'new'}",
        then=on_saved,
    )
    if existing is not None:
        form.focus("standing")
