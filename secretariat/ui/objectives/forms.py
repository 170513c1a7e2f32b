"""The forms of an objective and of an action."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from PySide6.QtWidgets import QLineEdit, QPlainTextEdit

from secretariat.base.dates import Tense
from secretariat.base.formats import short_date
from secretariat.base.i18n import _, pgettext
from secretariat.bodies.rows import PersonChoice
from secretariat.meetings.decisions.rules import HORIZON_LABELS, STATE_LABELS, DecisionState, Horizon
from secretariat.objectives.commands import SaveAction, SaveObjective
from secretariat.objectives.rows import ActionRow, ObjectiveRow, Plan, VoteChoice
from secretariat.ui.meetings.beside import BesidePage, naming
from secretariat.ui.meetings.decision_editors import ResponsibleField
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import ComboField, EnumField
from secretariat.ui.widgets.form import Form


def _key(vote: VoteChoice | None) -> str | None:
    return None if vote is None else f"{vote.meeting_id}:{vote.resolution_id or ''}"


def _vote_text(vote: VoteChoice) -> str:
    if vote.resolution_id is None:
        return f"{short_date(vote.held_on)} · {vote.meeting}"
    return f"{short_date(vote.held_on)} · " + _("No. {number}: {title}", number=vote.number, title=vote.title)


def edit_objective(page: BesidePage, plan: Plan, known: ObjectiveRow | None, then: Callable[[int], Any]) -> None:
    """A new one is of the last assembly."""
    form, votes = Form(), {_key(each): each for each in plan.votes}
    offered = [(key, _vote_text(each)) for key, each in votes.items()]
    choice = ComboField([(None, _("No assembly of this file")), *offered])
    form.add("title", _("Objective"), QLineEdit(), required=True)
    form.add("vote", _("Voted by"), choice, 8, help=_("An assembly, or one of its resolutions"))
    day = form.add("voted_on", _("Voted on"), DateEdit(Tense.PAST, today=page.context.today), 4)
    form.add("details", _("In a few lines"), QPlainTextEdit())

    def follow() -> None:
        day.setVisible(choice.value() is None)

    def make(typed: dict[str, Any]) -> SaveObjective:
        vote = votes.get(typed.pop("vote"))
        return SaveObjective(
            **typed,
            **naming("objective_id", known),
            meeting_id=vote.meeting_id if vote else None,
            resolution_id=vote.resolution_id if vote else None,
        )

    choice.currentIndexChanged.connect(follow)
    values = {key: getattr(known, key, None) for key in form.fields}
    page.edit(
        form,
        values | {"vote": _key(known.vote if known else plan.last_assembly)},
        make,
        page.app.objectives.save_objective,
        title=_("Edit the objective") if known else _("New objective"),
        draft=f"objective:{known.id if known else 'new'}",
        then=then,
    )
    follow()


def edit_action(
    page: BesidePage,
    plan: Plan,
    known: ActionRow | None,
    objective_id: int | None,
    then: Callable[[int], Any],
    people: Sequence[PersonChoice],
    *,
    state: DecisionState | None = None,
) -> None:
    """With a ``state`` the form opens on that one, the cursor where one says why."""
    form, who = Form(), ResponsibleField()
    who.set_choices(people)
    objectives = ComboField([(None, _("No objective")), *((each.id, each.title) for each in plan.objectives)])
    form.add("name", pgettext("objective", "Action"), QLineEdit(), required=True)
    form.add("objective_id", _("Objective"), objectives, 8)
    form.add("horizon", pgettext("decision", "Horizon"), EnumField(Horizon, HORIZON_LABELS), 4)
    form.add("responsible", _("Person in charge"), who, 8, help=_("A known person, or any name"))
    form.add("due_on", pgettext("decision", "Due"), DateEdit(Tense.COMING, today=page.context.today), 4)
    form.add("state", _("State"), EnumField(DecisionState, STATE_LABELS), 4)
    form.add("standing", _("Where it stands"), QPlainTextEdit(), help=_("The assembly reads these lines"))
    values = {key: getattr(known, key, None) for key in form.fields}
    if known is None:
        values |= {"objective_id": objective_id, "horizon": Horizon.SHORT, "state": DecisionState.TO_DO}
    else:
        values["responsible"] = next((each for each in people if each.person_id == known.person_id), known.responsible)

    def make(typed: dict[str, Any]) -> SaveAction:
        person = typed.pop("responsible")
        if known is not None and known.person_id is None and who.text() == known.responsible:
            person = None  # a free name stays one, whoever bears it
        return SaveAction(
            **typed,
            **naming("action_id", known),
            person_id=person and person.person_id,
            responsible=who.text(),
        )

    page.edit(
        form,
        values | ({"state": state} if state else {}),
        make,
        page.app.objectives.save_action,
        title=_("Edit the action") if known else _("New action"),
        draft=f"action:{known.id if known else 'new'}",
        then=then,
    )
    if known is not None:
        form.focus("standing")
