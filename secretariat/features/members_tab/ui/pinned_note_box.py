"""Show a member's pinned note and next task in the inspector."""

from __future__ import annotations

from datetime import date

from PySide6.QtCore import Qt

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.features.members_tab.rows import (
    FullMemberRecord,
    MemberTimelineEntry,
)
from secretariat.features.tasks.ui.shared.task_list import CaptionedTextButton, TaskList
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.basic_controls import (
    ThemedIcon,
    button,
    column,
    divider_line,
)
from secretariat.ui.widgets.layout_containers import Panel

_MAX_NOTE_LINES = 5

_MAX_NOTE_CHARS = 260


class PinnedNoteBox(Panel):
    """Show the pinned note and the next task, or hide if there is neither.

    An enlarged record shows its tasks elsewhere.
    """

    def __init__(self, page: Page) -> None:
        super().__init__("soft", margins=(8, 6), spacing=4)
        self._pinned: MemberTimelineEntry | None = None
        self._is_expanded = False
        self._byline = ""
        self.note = CaptionedTextButton(_("Change the note"), column(1, ThemedIcon("note"), None, spacing=0))
        self.expand_button = button(_("See all"), "link", on=self._expand, compact=True)
        self._rule = divider_line()
        self.tasks = TaskList(page, most=1)
        self.add(self.note, (self.expand_button, Qt.AlignmentFlag.AlignRight), self._rule, self.tasks)

    def set_record(self, record: FullMemberRecord, today: date, *, is_large: bool) -> None:
        """Show the pinned note and next task of a member's record."""
        pinned = record.pinned_line
        if pinned != self._pinned:
            self._is_expanded = False
        self._pinned = pinned

        self._byline = ""
        if is_large and pinned and pinned.note and pinned.on:
            byline_parts = (
                pinned.note.author.partition(" ")[0],
                locale_formatting.format_short_day_month(pinned.on, today),
            )
            self._byline = ", ".join(filter(None, byline_parts))
        self._show_note()

        self.tasks.set_tasks(record.tasks)
        has_tasks = bool(self.tasks.lines()) and not is_large
        self.note.setVisible(pinned is not None)
        self.tasks.setVisible(has_tasks)
        self._rule.setVisible(pinned is not None and has_tasks)
        self.setVisible(pinned is not None or has_tasks)

    def _show_note(self) -> None:
        text = self._pinned.text if self._pinned else ""
        start = "\n".join(text.splitlines()[:_MAX_NOTE_LINES])[:_MAX_NOTE_CHARS].rstrip()
        is_cut = len(start) < len(text) and not self._is_expanded
        self.note.set_texts(f"{start}…" if is_cut else text, self._byline)
        self.expand_button.setVisible(is_cut)

    def _expand(self) -> None:
        self._is_expanded = True
        self.note.setFocus()
        self._show_note()
