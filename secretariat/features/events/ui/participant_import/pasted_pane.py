"""Show the pasted text of a participant import, with the people found in it."""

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
from secretariat.ui.widgets.basic_controls import (
    label,
    row,
    with_accessible_name,
)
from secretariat.ui.widgets.layout_containers import Panel

_MAX_HIGHLIGHTS = 500


class PastedPane(Panel):
    """Show the pasted text in the editable field ``edit``."""

    def __init__(self) -> None:
        super().__init__("surface", margins=(26, 12, 16, 14), spacing=8)
        self.edit = with_accessible_name(QPlainTextEdit(), _("Pasted text"))
        self.edit.setTabChangesFocus(True)
        self.count_label = label("", "small", tone="ok")
        hint_text = _("Paste names, e-mail addresses, spreadsheet cells or a whole message here.")
        hint = label(hint_text, "small", wrap=True)
        self.add(row(label(_("Pasted text"), "strong"), None, self.count_label), (self.edit, 1), hint)

    def show_steps(self, steps: Sequence[ParticipantImportStep], text: str) -> None:
        """Highlight the people found in ``text``, unless the field was edited since."""
        self.count_label.setText(ngettext("{count} person found", "{count} people found", len(steps)) if steps else "")
        if text != self.edit.toPlainText():
            return

        look = theme.current()
        marks = []
        for step in steps[:_MAX_HIGHLIGHTS]:
            if step.line.span is None:
                continue
            if step.action is ParticipantImportAction.CHOOSE:
                tone = "warn"
            elif step.is_ticked:
                tone = "accent"
            else:
                tone = "neutral"

            # Qt counts positions in UTF-16 units, and Python in characters.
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
        if step is None or step.line.span is None or self.edit.hasFocus():
            return

        start, _end = step.line.span
        block = self.edit.document().findBlockByNumber(self.edit.toPlainText().count("\n", 0, start))
        if not self.edit.viewport().rect().contains(self.edit.cursorRect(QTextCursor(block))):
            self.edit.verticalScrollBar().setValue(block.firstLineNumber() - 1)
