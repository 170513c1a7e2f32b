"""Show the pasted text with the recognised names highlighted."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtGui import QTextCursor
from PySide6.QtWidgets import QPlainTextEdit, QTextEdit

from secretariat.core.i18n import _, ngettext
from secretariat.features.events.rules.participant_import.plan_types import (
    ParticipantImportAction,
    ParticipantImportStep,
)
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import label, row, with_accessible_name
from secretariat.ui.widgets.layout_containers import Panel

_MAX_HIGHLIGHTS = 500


class PastedPane(Panel):
    """Show the pasted text in the editable field ``edit``."""

    def __init__(self) -> None:
        super().__init__("surface", margins=(26, 12, 16, 14), spacing=8)
        self.edit = with_accessible_name(QPlainTextEdit(), _("Pasted text"))
        self.edit.setTabChangesFocus(True)
        self.count = label("", "small", tone="ok")
        hint_text = _("Names, e-mails, cells of a spreadsheet, a whole message: paste it as it is.")
        hint = label(hint_text, "small", wrap=True)
        self.add(row(label(_("Pasted text"), "strong"), None, self.count), (self.edit, 1), hint)

    def show_steps(self, steps: Sequence[ParticipantImportStep], text: str) -> None:
        """Highlight the people found in ``text``, unless the field was edited since."""
        self.count.setText(ngettext("{count} person read", "{count} people read", len(steps)) if steps else "")
        if text != self.edit.toPlainText():
            return
        look, marks = theme.current(), []
        for step in steps[:_MAX_HIGHLIGHTS]:
            if step.line.span is None:
                continue
            tone = (
                "warn" if step.action is ParticipantImportAction.CHOOSE else "accent" if step.is_ticked else "neutral"
            )
            cursor = QTextCursor(self.edit.document())
            start, end = (len(text[:offset].encode("utf-16-le", "surrogatepass")) // 2 for offset in step.line.span)
            cursor.setPosition(start)
            cursor.setPosition(end, QTextCursor.MoveMode.KeepAnchor)
            mark = QTextEdit.ExtraSelection()
            mark.cursor = cursor
            mark.format.setBackground(look.color(f"{tone}_soft"))
            mark.format.setForeground(look.color("accent_text" if tone == "accent" else tone))
            marks.append(mark)
        self.edit.setExtraSelections(marks)

    def show_line(self, step: ParticipantImportStep | None) -> None:
        """Scroll to a step's source text without moving the cursor, unless the field has the focus."""
        if step is not None and step.line.span is not None and not self.edit.hasFocus():
            block = self.edit.document().findBlockByNumber(self.edit.toPlainText().count("\n", 0, step.line.span[0]))
            if not self.edit.viewport().rect().contains(self.edit.cursorRect(QTextCursor(block))):
                self.edit.verticalScrollBar().setValue(block.firstLineNumber() - 1)
