"""A line of a journal that says more than a line holds: a note, an e-mail, the changes of a day."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QPlainTextEdit, QWidget

from secretariat.base import formats
from secretariat.base.i18n import _
from secretariat.directory.rows import JournalLine
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.widgets.basics import button, named

Offer = tuple[str, str, Callable[[], object]]
"""What may be done with a line: its words, its pictogram, the call."""
_SHORT = 400


class LineReader(SheetDialog):
    """The whole text, with what may be done about it."""

    def __init__(self, parent: QWidget, line: JournalLine, offers: Sequence[Offer]) -> None:
        note = line.note
        when = ""
        if line.on is not None:
            when = formats.date_and_time(line.on, line.hour) if line.hour else formats.long_date(line.on)
        who = (note.person, note.author and _("noted by {name}", name=note.author)) if note else ()
        title = _(note.kind.label) if note and note.text.startswith(line.title) else line.title
        is_short = len(line.text) < _SHORT and line.text.count("\n") < 5
        size = QSize(680, 320 if is_short else 560)
        super().__init__(parent, title, " · ".join(filter(None, (when, *who))), size=size)
        self.text = named(QPlainTextEdit(line.text), title)
        self.text.setReadOnly(True)
        self.text.setTabChangesFocus(True)
        self.body.addWidget(self.text, 1)
        for at, (said, icon, call) in enumerate(offers):
            self.footer.insertWidget(at, button(said, icon=icon, on=partial(self._do, call)))
        self.add_button(_("Close"), on=self.accept, is_default=True).setFocus()

    def _do(self, call: Callable[[], object]) -> None:
        self.accept()
        call()
