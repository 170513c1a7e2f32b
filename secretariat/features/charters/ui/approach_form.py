"""Build the side form that records an approach to a public official."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.charters.commands import (
    RecordLobbyingApproach,
)
from secretariat.features.charters.rows import CharterRow, LobbyingSummary
from secretariat.features.charters.text import format_lobbying_status
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basic_controls import column, icon_button, label, row
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.inspector_panel import SidePanelSection
from secretariat.ui.widgets.name_picker import build_text_picker
from secretariat.ui.widgets.validated_form_grid import FormWidget


def _build_approach_history(lobbying: LobbyingSummary, remove: Callable[[int], object]) -> SidePanelSection:
    section = SidePanelSection(_("History"))
    section.content.setContentsMargins(0, 0, 0, 0)
    for approach in lobbying.rows:
        description = column(
            label(approach.official, wrap=True),
            label(f"{format_short_date(approach.made_on)} · {approach.made_by}", "small"),
            spacing=0,
        )
        delete_button = icon_button("trash", _("Delete"), on=partial(remove, approach.id), compact=True)
        section.add(row((description, 1), delete_button))
    return section


def build_approach_form(
    context: UiContext, charter: CharterRow, lobbying: LobbyingSummary, remove: Callable[[int], object]
) -> FormPanel:
    """Build the form that records an approach to an official, above the list of earlier ones."""
    form = FormWidget(context)
    author_edit = build_text_picker(sorted(approach.made_by for approach in lobbying.rows))
    author_edit.set_value(lobbying.rows[0].made_by if lobbying.rows else "")

    form.add_text(
        "official",
        _("Official contacted"),
        required=True,
        help=_("Minister, member of parliament, regional president…"),
    )
    form.add_date("made_on", _("Day"), context.today(), tense=DateTense.PAST, span=6, required=True)
    form.add("made_by", _("Made by"), author_edit, 6, required=True)
    if lobbying.rows:
        form.add_widget(_build_approach_history(lobbying, remove))

    status, rule = format_lobbying_status(lobbying)
    return FormPanel(
        form,
        lambda typed: RecordLobbyingApproach(pledge_id=charter.id, **typed),
        title=_("Lobbying contacts"),
        hint=f"{status}. {rule}",
        verb=_("Save"),
        drafts=context.drafts,
        draft_name=f"approach:new:{charter.id}",
    )
