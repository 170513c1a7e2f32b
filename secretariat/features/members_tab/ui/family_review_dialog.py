"""Provide the dialog in which the families proposed after an upgrade are accepted."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from PySide6.QtCore import QSize

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list
from secretariat.features.members.rows import ProposedFamily
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.widgets.validated_form_grid import FormWidget

if TYPE_CHECKING:
    from secretariat.features.members_tab.ui.page_base import BaseMembersPage


def open_family_review_dialog(page: BaseMembersPage, families: Sequence[ProposedFamily]) -> FormDialog:
    """Open the list of proposed families, all ticked."""
    form = FormWidget()
    party_ids = {f"family_{family.party_ids[0]}": family.party_ids for family in families}  # by field
    for key, family in zip(party_ids, families, strict=True):
        names = format_list(family.names)
        form.add_checkbox(key, names, value=True, text=names.replace("&", "&&"))
        form.fields[key].title.hide()

    dialog = FormDialog(
        page,
        form,
        title=_("Create the families"),
        subtitle=_("These people share a parent or an address. Untick those who are not a family."),
        verb=_("Save"),
        size=QSize(760, 520),
        make=lambda ticks: [ids for key, ids in party_ids.items() if ticks[key]],
        send=page.app.members.accept_families,
        draft_name="family_review",
    )
    dialog.begin()
    return dialog
