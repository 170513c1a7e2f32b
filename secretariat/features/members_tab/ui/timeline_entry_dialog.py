"""Show the full text of a line of a member's journal."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QPlainTextEdit, QWidget

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.features.members_tab.rows import MemberTimelineEntry
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import button, with_accessible_name

JournalLineAction = tuple[str, str, Callable[[], object]]
"""Action on a journal line: (label, icon name, callback)."""


# A text below both limits is shown in a smaller dialog.
_SHORT_TEXT_LENGTH = 400

_SHORT_TEXT_LINE_BREAKS = 5


def _format_entry_subtitle(line: MemberTimelineEntry) -> str:
    """Format a line's date and, for a note, the person concerned and the author."""
    parts = []
    if line.on is not None and line.hour:
        parts.append(locale_formatting.format_date_and_time(line.on, line.hour))
    elif line.on is not None:
        parts.append(locale_formatting.format_long_date(line.on))

    if line.note is not None:
        parts.append(line.note.person)
        if line.note.author:
            parts.append(_("noted by {name}", name=line.note.author))
    return join_details(*parts)


class TimelineEntryDialog(ModalDialog):
    """Show the full text of a journal line, with a button for each action."""

    def __init__(self, parent: QWidget, line: MemberTimelineEntry, actions: Sequence[JournalLineAction]) -> None:
        note = line.note
        title = _(note.kind.label) if note and note.text.startswith(line.title) else line.title
        is_short = len(line.text) < _SHORT_TEXT_LENGTH and line.text.count("\n") < _SHORT_TEXT_LINE_BREAKS
        super().__init__(parent, title, _format_entry_subtitle(line), size=QSize(680, 320 if is_short else 560))

        self.text = with_accessible_name(QPlainTextEdit(line.text), title)
        self.text.setReadOnly(True)
        self.text.setTabChangesFocus(True)
        self.body.addWidget(self.text, 1)

        for index, (caption, icon, call) in enumerate(actions):
            self.footer.insertWidget(index, button(caption, icon=icon, on=partial(self._close_and_run, call)))
        self.add_button(_("Close"), on=self.accept, is_default=True).setFocus()

    def _close_and_run(self, call: Callable[[], object]) -> None:
        self.accept()
        call()
