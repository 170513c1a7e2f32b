"""What is said of objectives and of where their actions stand."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from secretariat.base.formats import date_text
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.meetings.decisions.rules import DecisionState
from secretariat.objectives.rows import ActionRow, ObjectiveRow


def vote_text(objective: ObjectiveRow) -> str:
    """Who voted it, or will be asked to."""
    vote = objective.vote
    if vote is None:
        if objective.voted_on is None:
            return _("Not voted by an assembly")
        return _("Voted by the assembly of {date}", date=date_text(objective.voted_on))
    day = date_text(vote.held_on)
    if vote.resolution_id is not None:
        return _("Voted by the assembly of {date}, resolution {number}", date=day, number=vote.number)
    if vote.is_held:
        return _("Voted by the assembly of {date}", date=day)
    return _("Proposed to the assembly of {date}", date=day)


def state_text(action: ActionRow) -> str:
    return _("Late") if action.is_late else _(action.state.label)


def tally_text(actions: Sequence[ActionRow]) -> str:
    """« 5 actions : 2 faites, 2 en cours, 1 en retard »: each is counted once."""
    if not actions:
        return _("No action yet")
    counts = Counter(None if each.is_late else each.state for each in actions)
    done, dropped = counts[DecisionState.DONE], counts[DecisionState.DROPPED]
    running, waiting = counts[DecisionState.IN_PROGRESS], counts[DecisionState.TO_DO]
    parts = (
        (done, ngettext("{count} carried out", "{count} carried out", done)),
        (running, pgettext("actions", "{count} in progress", count=running)),
        (waiting, pgettext("actions", "{count} to do", count=waiting)),
        (counts[None], pgettext("actions", "{count} late", count=counts[None])),
        (dropped, ngettext("{count} action dropped", "{count} actions dropped", dropped)),
    )
    said = ", ".join(text for count, text in parts if count)
    return ngettext("{count} action: {parts}", "{count} actions: {parts}", len(actions), parts=said)
