"""Format the votes of objectives and the progress of their actions."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date
from secretariat.features.meetings.decisions.rules import DecisionState
from secretariat.features.objectives.rows import ActionRow, ObjectiveRow


def format_objective_vote(objective: ObjectiveRow) -> str:
    """Describe which assembly voted an objective, or will be asked to."""
    vote = objective.vote
    if vote is None:
        if objective.voted_on is None:
            return _("Not voted by an assembly")
        return _("Voted by the assembly of {date}", date=format_date(objective.voted_on))
    day = format_date(vote.held_on)
    if vote.resolution_id is not None:
        return _("Voted by the assembly of {date}, resolution {number}", date=day, number=vote.number)
    if vote.is_held:
        return _("Voted by the assembly of {date}", date=day)
    return _("Proposed to the assembly of {date}", date=day)


def format_action_state(action: ActionRow) -> str:
    return _("Late") if action.is_late else _(action.state.label)


def format_action_counts(actions: Sequence[ActionRow]) -> str:
    """Count actions by state: « 5 actions : 2 faites, 2 en cours, 1 en retard ».

    A late action is counted only as late.
    """
    if not actions:
        return _("No action yet")
    counts = Counter(None if action.is_late else action.state for action in actions)
    done, dropped = counts[DecisionState.DONE], counts[DecisionState.DROPPED]
    running, waiting = counts[DecisionState.IN_PROGRESS], counts[DecisionState.TO_DO]
    parts = (
        (done, ngettext("{count} carried out", "{count} carried out", done)),
        (running, pgettext("actions", "{count} in progress", count=running)),
        (waiting, pgettext("actions", "{count} to do", count=waiting)),
        (counts[None], pgettext("actions", "{count} late", count=counts[None])),
        (dropped, ngettext("{count} action dropped", "{count} actions dropped", dropped)),
    )
    breakdown = ", ".join(text for count, text in parts if count)
    return ngettext("{count} action: {parts}", "{count} actions: {parts}", len(actions), parts=breakdown)
