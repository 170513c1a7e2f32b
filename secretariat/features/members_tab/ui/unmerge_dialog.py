"""Provide the dialog that separates two merged records."""

from __future__ import annotations

from PySide6.QtCore import QSize

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date
from secretariat.core.roles import Permission
from secretariat.features.members_tab.ui.merge_consequences import ConsequenceLine
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.features.merge.rows import (
    UnmergePreview,
)
from secretariat.ui.actions import act
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import (
    label,
)
from secretariat.ui.widgets.form_frame import FormErrorSummary
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn


class UnmergeDialog(ModalDialog):
    """Undo one merge and select the restored record."""

    def __init__(self, page: BaseMembersPage, preview: UnmergePreview) -> None:
        merge = preview.merge
        subtitle = ""
        if merge.number:
            subtitle = _(
                "Merged on {date}. The record will get its number {number} back.",
                date=format_date(merge.merged_on),
                number=merge.number,
            )

        super().__init__(page, _("Separate {name}", name=merge.name), subtitle, size=QSize(600, 480))
        self._page = page
        self._merge = merge

        lines = Panel("surface", margins=(0, 0, 8, 0), spacing=8)
        for title, part in preview.sections:
            lines.add(label(title, "strong"), *map(ConsequenceLine, part), 6)
        lines.add(None)

        self.problems = FormErrorSummary()
        self.body.addWidget(ScrollColumn(lines), 1)
        self.body.addWidget(self.problems)

        self.unmerge_button = self.add_form_buttons(_("Separate"), icon="split", on=self.submit)
        self.form_footer.close_button.setFocus()
        self.unmerge_button.setEnabled(not preview.obstacle)
        if preview.obstacle:
            self.problems.show_message(preview.obstacle)

    @needs(Permission.SECRETARIAT)
    def submit(self) -> None:
        """Undo the merge of the two records."""
        context = self._page.context
        service = self._page.app.merge
        merge_id = self._merge.id
        act(context, lambda _progress: service.unmerge(merge_id), on_done=self._on_done, on_refused=self._on_error)

    def _on_done(self, _result: object) -> None:
        self.accept()
        self._page.reload_and_show_record(self._merge.absorbed_id if self._merge.number else self._merge.kept_id)

    def _on_error(self, error: UserError) -> None:
        self.problems.show_message(str(error))


def open_unmerge_dialog(page: BaseMembersPage, merge_id: int) -> None:
    """Open the dialog that shows the effects of undoing a merge."""
    service = page.app.merge
    act(
        page.context,
        lambda _progress: service.preview_unmerge(merge_id),
        owner=page,
        on_done=lambda preview: UnmergeDialog(page, preview).open(),
    )
