"""The text that was pasted, with what was understood of it in colour."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtGui import QTextCursor
from PySide6.QtWidgets import QPlainTextEdit, QTextEdit

from secretariat.base.i18n import _, ngettext
from secretariat.events.rules.lists.steps import Deed, Step
from secretariat.ui import theme
from secretariat.ui.widgets.basics import label, named, row
from secretariat.ui.widgets.panels import Panel

_MOST_COLOURED = 500


class PastedPane(Panel):
    """``edit`` holds the text."""

    def __init__(self) -> None:
        super().__init__("surface", margins=(26, 12, 16, 14), spacing=8)
        self.edit = named(QPlainTextEdit(), _("Pasted text"))
        self.edit.setTabChangesFocus(True)
        self.count = label("", "small", tone="ok")
        how = _("Names, e-mails, cells of a spreadsheet, a whole message: paste it as it is.")
        hint = label(how, "small", wrap=True)
        self.add(row(label(_("Pasted text"), "strong"), None, self.count), (self.edit, 1), hint)

    def show_steps(self, steps: Sequence[Step], text: str) -> None:
        """Colour whom a text names, unless it was edited since."""
        self.count.setText(ngettext("{count} person read", "{count} people read", len(steps)) if steps else "")
        if text != self.edit.toPlainText():
            return
        look, marks = theme.current(), []
        for step in steps[:_MOST_COLOURED]:
            if step.line.span is None:
                continue
            tone = "warn" if step.deed is Deed.CHOOSE else "accent" if step.is_ticked else "neutral"
            cursor = QTextCursor(self.edit.document())
            start, end = (len(text[:at].encode("utf-16-le", "surrogatepass")) // 2 for at in step.line.span)
            cursor.setPosition(start)
            cursor.setPosition(end, QTextCursor.MoveMode.KeepAnchor)
            mark = QTextEdit.ExtraSelection()
            mark.cursor = cursor
            mark.format.setBackground(look.color(f"{tone}_soft"))
            mark.format.setForeground(look.color("accent_text" if tone == "accent" else tone))
            marks.append(mark)
        self.edit.setExtraSelections(marks)

    def show_line(self, step: Step | None) -> None:
        """Bring the words that a line was read from in sight, unless the text is being edited; its cursor stays."""
        if step is not None and step.line.span is not None and not self.edit.hasFocus():
            block = self.edit.document().findBlockByNumber(self.edit.toPlainText().count("\n", 0, step.line.span[0]))
            if not self.edit.viewport().rect().contains(self.edit.cursorRect(QTextCursor(block))):
                self.edit.verticalScrollBar().setValue(block.firstLineNumber() - 1)
