"""The page that an assembly asks for: where each objective stands."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.association.printing import letterhead
from secretariat.association.rows import Stationery
from secretariat.base.formats import date_text, short_date
from secretariat.base.i18n import _, pgettext
from secretariat.documents.summary import Part, Summary
from secretariat.documents.tables import Column
from secretariat.objectives import phrases
from secretariat.objectives.rows import ActionRow, Plan


def page_title() -> str:
    return _("Where our objectives stand")


def assembly_page(paper: Stationery, plan: Plan) -> Summary:
    """What ended before the last assembly was told to that one, and is left out; so is an objective with no more."""
    last, coming = plan.last_assembly, plan.next_assembly
    told = [each for each in plan.actions if last is None or each.closed_on is None or each.closed_on > last.held_on]
    parts = []
    for objective in plan.objectives:
        own = [each for each in told if each.objective_id == objective.id]
        if own or not objective.actions:
            leads = (objective.details, f"{phrases.vote_text(objective)} · {phrases.tally_text(own)}")
            parts.append(_part(objective.title, leads, own))
    # A bare name that expenses are shared with is nothing to account for.
    others = [each for each in told if each.objective_id is None and (each.responsible or each.due_on or each.standing)]
    if others:
        parts.append(_part(_("Other actions of the year"), (), others))
    shown = [each for each in told if each.objective_id is not None] + others
    notes = (
        _("For the assembly of {date}", date=date_text(coming.held_on)) if coming else "",
        " · ".join((_("As of {date}", date=date_text(plan.today)), phrases.tally_text(shown))),
    )
    return Summary(
        letterhead=letterhead(paper.association, paper.logo),
        title=page_title(),
        notes=tuple(filter(None, notes)),
        parts=tuple(parts),
    )


def _part(title: str, leads: Sequence[str], actions: Sequence[ActionRow]) -> Part:
    columns = (
        Column(title=pgettext("objective", "Action"), width=39),
        Column(title=pgettext("decision", "Horizon"), width=23),
        Column(title=_("In charge"), width=27),
        Column(title=pgettext("decision", "Due"), width=21),
        Column(title=_("State"), width=22),
        Column(title=_("Where it stands"), width=38),
    )
    rows = [
        (
            each.name,
            _(each.horizon.label),
            each.responsible or "—",
            short_date(each.due_on) if each.due_on else "—",
            phrases.state_text(each),
            each.standing,
        )
        for each in actions
    ]
    return Part(title=title, leads=tuple(filter(None, leads)), columns=columns, rows=rows)
