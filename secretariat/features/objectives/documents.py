"""Build the progress report on objectives for the general assembly."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_date, format_short_date
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import Stationery
from secretariat.features.objectives import text as objectives_text
from secretariat.features.objectives.rows import ActionPlan, ActionRow
from secretariat.pdf.sectioned_summary import SectionedSummaryContent, SummarySection
from secretariat.pdf.table_layout import PdfColumn


def get_progress_report_title() -> str:
    return _("Where our objectives stand")


def build_progress_report(stationery: Stationery, plan: ActionPlan) -> SectionedSummaryContent:
    """Build the report on objectives and their actions for the next assembly.

    Omits actions closed by the last assembly, which were reported then, and objectives that have only such actions.
    """
    last, coming = plan.last_assembly, plan.next_assembly
    reportable = [
        action for action in plan.actions if last is None or action.closed_on is None or action.closed_on > last.held_on
    ]
    parts = []
    for objective in plan.objectives:
        objective_actions = [action for action in reportable if action.objective_id == objective.id]
        if objective_actions or not objective.actions:
            leads = (
                objective.details,
                f"{objectives_text.format_objective_vote(objective)} · "
                f"{objectives_text.format_action_counts(objective_actions)}",
            )
            parts.append(_build_section(objective.title, leads, objective_actions))
    # An action with only a name exists to allocate expenses to and needs no report.
    others = [
        action
        for action in reportable
        if action.objective_id is None and (action.responsible or action.due_on or action.standing)
    ]
    if others:
        parts.append(_build_section(_("Other actions of the year"), (), others))
    listed_actions = [action for action in reportable if action.objective_id is not None] + others
    notes = (
        _("For the assembly of {date}", date=format_date(coming.held_on)) if coming else "",
        " · ".join(
            (_("As of {date}", date=format_date(plan.today)), objectives_text.format_action_counts(listed_actions))
        ),
    )
    return SectionedSummaryContent(
        letterhead=build_letterhead(stationery.association, stationery.logo),
        title=get_progress_report_title(),
        notes=tuple(filter(None, notes)),
        parts=tuple(parts),
    )


def _build_section(title: str, leads: Sequence[str], actions: Sequence[ActionRow]) -> SummarySection:
    columns = (
        PdfColumn(title=pgettext("objective", "Action"), width=39),
        PdfColumn(title=pgettext("decision", "Horizon"), width=23),
        PdfColumn(title=_("In charge"), width=27),
        PdfColumn(title=pgettext("decision", "Due"), width=21),
        PdfColumn(title=_("State"), width=22),
        PdfColumn(title=_("Where it stands"), width=38),
    )
    rows = [
        (
            action.name,
            _(action.horizon.label),
            action.responsible or "—",
            format_short_date(action.due_on) if action.due_on else "—",
            objectives_text.format_action_state(action),
            action.standing,
        )
        for action in actions
    ]
    return SummarySection(title=title, leads=tuple(filter(None, leads)), columns=columns, rows=rows)
