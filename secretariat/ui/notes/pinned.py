"""The soft box of a record: what must be known before one answers."""

from __future__ import annotations

from datetime import date

from PySide6.QtCore import Qt

from secretariat.base import formats
from secretariat.base.i18n import _
from secretariat.directory.rows import JournalLine, WholeRecord
from secretariat.ui.notes.tasks import TaskList, WordsButton
from secretariat.ui.page import Page
from secretariat.ui.widgets.basics import Picture, button, column, line
from secretariat.ui.widgets.panels import Panel

_LINES, _LETTERS = 5, 260


class PinnedBox(Panel):
    """The pinned note and the next task; absent when there is neither. Enlarged, the tasks have a part of their own."""

    def __init__(self, page: Page) -> None:
        super().__init__("soft", margins=(8, 6), spacing=4)
        self._pinned: JournalLine | None = None
        self._is_whole, self._who = False, ""
        self.note = WordsButton(_("Change the note"), column(1, Picture("note"), None, spacing=0))
        self.whole = button(_("See all"), "link", on=self._show_whole, compact=True)
        self._rule, self.tasks = line(), TaskList(page, most=1)
        self.add(self.note, (self.whole, Qt.AlignmentFlag.AlignRight), self._rule, self.tasks)

    def set_record(self, record: WholeRecord, today: date, *, is_large: bool) -> None:
        """Show another record, or the same one read again."""
        pinned = record.pinned
        self._is_whole &= pinned == self._pinned
        self._pinned = pinned
        self._who = ""
        if is_large and pinned and pinned.note and pinned.on:
            who = (pinned.note.author.partition(" ")[0], formats.day_month(pinned.on, today))
            self._who = ", ".join(filter(None, who))
        self._say()
        self.tasks.set_tasks(record.tasks)
        has_tasks = bool(self.tasks.lines()) and not is_large
        self.note.setVisible(pinned is not None)
        self.tasks.setVisible(has_tasks)
        self._rule.setVisible(pinned is not None and has_tasks)
        self.setVisible(pinned is not None or has_tasks)

    def _say(self) -> None:
        text = self._pinned.text if self._pinned else ""
        start = "\n".join(text.splitlines()[:_LINES])[:_LETTERS].rstrip()
        is_cut = len(start) < len(text) and not self._is_whole
        self.note.say(f"{start}…" if is_cut else text, self._who)
        self.whole.setVisible(is_cut)

    def _show_whole(self) -> None:
        self._is_whole = True
        self.note.setFocus()
        self._say()
