"""Provide the dialog that previews and undoes the merge of two records."""

from __future__ import annotations

from PySide6.QtCore import QSize
from PySide6.QtGui import QKeyEvent

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date
from secretariat.features.member_directory.ui.merge_consequences import ConsequenceLine
from secretariat.features.member_directory.ui.page_base import BaseMembersPage
from secretariat.features.merge.rows import UnmergePreview
from secretariat.ui.actions import act
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.record_editor import FormErrorSummary


class UnmergeDialog(ModalDialog):
    """Undo one merge and select the restored record."""

    def __init__(self, page: BaseMembersPage, preview: UnmergePreview) -> None:
        merge = preview.merge
        subtitle = (
            _(
                "Merged on {date}. The record comes back with its number, {number}.",
                date=format_date(merge.merged_on),
                number=merge.number,
            )
            if merge.number
            else ""
        )
        super().__init__(page, _("Separate {name}", name=merge.name), subtitle, size=QSize(600, 480))
        self._page, self._merge = page, merge
        lines = Panel("surface", margins=(0, 0, 8, 0), spacing=8)
        for title, part in preview.sections:
            lines.add(label(title, "strong"), *map(ConsequenceLine, part), 6)
        lines.add(None)
        self.problems = FormErrorSummary()
        self.body.addWidget(ScrollColumn(lines), 1)
        self.body.addWidget(self.problems)
        self.add_button(_("Close"), on=self.reject).setFocus()
        self.unmerge_button = self.add_button(_("Separate"), "primary", icon="split", on=self.submit)
        self.unmerge_button.setEnabled(not preview.obstacle and not page.app.store.is_read_only)
        if preview.obstacle:
            self.problems.show_message(preview.obstacle)

    def submit(self) -> None:
        """Undo the merge of the two records."""
        context, service, merge_id = self._page.context, self._page.app.merge, self._merge.id
        act(context, lambda _progress: service.unmerge(merge_id), on_done=self._on_done, on_refused=self._on_error)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Undo the merge on Ctrl+Enter."""
        if is_submit_key(event):
            self.unmerge_button.click()
        else:
            super().keyPressEvent(event)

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
