"""Show the full text of a journal line: a note, an e-mail or one day's changes."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QPlainTextEdit, QWidget

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.features.member_directory.rows import MemberTimelineEntry
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import button, with_accessible_name

JournalLineAction = tuple[str, str, Callable[[], object]]
"""Action on a journal line: (label, icon name, callback)."""
_SHORT_TEXT_LENGTH = 400


class TimelineEntryDialog(ModalDialog):
    """Show the full text of a journal line, with a button for each action."""

    def __init__(self, parent: QWidget, line: MemberTimelineEntry, actions: Sequence[JournalLineAction]) -> None:
        note = line.note
        when = ""
        if line.on is not None:
            when = (
                locale_formatting.format_date_and_time(line.on, line.hour)
                if line.hour
                else locale_formatting.format_long_date(line.on)
            )
        people = (note.person, note.author and _("noted by {name}", name=note.author)) if note else ()
        title = _(note.kind.label) if note and note.text.startswith(line.title) else line.title
        is_short = len(line.text) < _SHORT_TEXT_LENGTH and line.text.count("\n") < 5
        size = QSize(680, 320 if is_short else 560)
        super().__init__(parent, title, " · ".join(filter(None, (when, *people))), size=size)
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
