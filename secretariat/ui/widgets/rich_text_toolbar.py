"""Show the formatting buttons of a rich text editor."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QToolButton, QWidget

from secretariat.core.i18n import _
from secretariat.ui import theme
from secretariat.ui.widgets.rich_text_edit import RichTextEdit


class RichTextToolbar(QWidget):
    """Show the formatting buttons of an editor. They leave the focus in the text."""

    def __init__(self, editor: RichTextEdit, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.editor = editor
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(theme.current().px(2))

        for text, action in (
            (_("Title"), RichTextEdit.toggle_heading),
            (_("Bold"), RichTextEdit.toggle_bold),
            (_("Italic"), RichTextEdit.toggle_italic),
            (_("Bullets"), RichTextEdit.toggle_list),
            (_("Numbering"), lambda target: target.toggle_list(number=1)),
            (_("Table"), RichTextEdit.insert_table),
            (_("Link"), RichTextEdit.edit_link),
            (_("Picture"), RichTextEdit.choose_picture),
        ):
            button = QToolButton(self)
            button.setText(text)
            button.setAutoRaise(True)
            button.setFocusPolicy(Qt.FocusPolicy.NoFocus)
            button.clicked.connect(lambda _checked=False, action=action: self._apply(action))
            row.addWidget(button)
        row.addStretch()

    def _apply(self, action: Callable[[RichTextEdit], None]) -> None:
        if self.editor.is_in_free_text():
            self.editor.setFocus()
            action(self.editor)
