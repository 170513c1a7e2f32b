"""Two records that were merged become two again: what returns and what stays is read first."""

from __future__ import annotations

from typing import TYPE_CHECKING

from PySide6.QtCore import QSize
from PySide6.QtGui import QKeyEvent

from secretariat.base.errors import Refusal
from secretariat.base.formats import date_text
from secretariat.base.i18n import _
from secretariat.lives.rows import Separation
from secretariat.ui.act import act
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.members.merging_follows import ConsequenceLine
from secretariat.ui.widgets.basics import label
from secretariat.ui.widgets.editor import Problems
from secretariat.ui.widgets.panels import Panel, ScrollColumn
from secretariat.ui.widgets.recording import records

if TYPE_CHECKING:
    from secretariat.ui.members.page import MembersPage


class SeparationDialog(SheetDialog):
    """Separates the records of one merge, and goes to the one that comes back."""

    def __init__(self, page: MembersPage, seen: Separation) -> None:
        merge = seen.merge
        said = (
            _(
                "Merged on {date}. The record comes back with its number, {number}.",
                date=date_text(merge.merged_on),
                number=merge.number,
            )
            if merge.number
            else ""
        )
        super().__init__(page, _("Separate {name}", name=merge.name), said, size=QSize(600, 480))
        self._page, self._merge = page, merge
        lines = Panel("surface", margins=(0, 0, 8, 0), spacing=8)
        for title, part in seen.parts:
            lines.add(label(title, "strong"), *map(ConsequenceLine, part), 6)
        lines.add(None)
        self.problems = Problems()
        self.body.addWidget(ScrollColumn(lines), 1)
        self.body.addWidget(self.problems)
        self.add_button(_("Close"), on=self.reject).setFocus()
        self.record = self.add_button(_("Separate"), "primary", icon="split", on=self.submit)
        self.record.setEnabled(not seen.obstacle and not page.app.store.is_read_only)
        if seen.obstacle:
            self.problems.show_sentence(seen.obstacle)

    def submit(self) -> None:
        """Separate them."""
        context, lives, merge_id = self._page.context, self._page.app.lives, self._merge.id
        act(context, lambda _progress: lives.separate(merge_id), on_done=self._done, on_refused=self._refused)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if records(event):
            self.record.click()
        else:
            super().keyPressEvent(event)

    def _done(self, _result: object) -> None:
        self.accept()
        self._page.follow_record(self._merge.absorbed_id if self._merge.number else self._merge.kept_id)

    def _refused(self, refusal: Refusal) -> None:
        self.problems.show_sentence(str(refusal))


def open_separation(page: MembersPage, merge_id: int) -> None:
    """Show what separating the records of a merge would do."""
    lives = page.app.lives
    act(
        page.context,
        lambda _progress: lives.separation(merge_id),
        owner=page,
        on_done=lambda seen: SeparationDialog(page, seen).open(),
    )
