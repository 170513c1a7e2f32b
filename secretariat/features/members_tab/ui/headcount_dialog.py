"""Open the dialog that records a member's headcount."""

from __future__ import annotations

from PySide6.QtCore import QSize

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _
from secretariat.features.members.commands import SetHeadcount
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.features.members.ui.shared.field_widgets import build_size_edit
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.widgets.validated_form_grid import FormWidget


def open_headcount_dialog(page: BaseMembersPage, row: MemberRow) -> FormDialog:
    """Open the dialog that records a member's number of employees on a date. Earlier counts are kept."""
    app = page.app
    counted_on = page.setting.recounted_on or page.setting.today
    form = FormWidget(page.context)
    form.add("count", _("Headcount"), build_size_edit(SizeMeasure.HEADCOUNT), 6, required=True)
    form.add_date("counted_on", _("Headcount on"), counted_on, tense=DateTense.PAST, span=6, required=True)
    subtitle = "" if row.headcount is None else _("Last known headcount: {count}", count=row.headcount)

    dialog = FormDialog(
        page,
        form,
        title=_("Headcount of {name}", name=row.name),
        subtitle=subtitle,
        verb=_("Save"),
        size=QSize(520, 260),
        make=lambda values: SetHeadcount(party_id=row.id, **values),
        send=app.members.set_headcount,
        draft_name=f"headcount:{row.id}",
    )
    dialog.begin()
    return dialog
