"""Edit a text block of the newsletter."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from PySide6.QtCore import QEvent, QObject, Signal
from PySide6.QtGui import QGuiApplication, QKeyEvent, QKeySequence, QTextCursor
from PySide6.QtWidgets import QApplication, QFrame, QTextEdit, QWidget

from secretariat.core.member_kind import MemberKind
from secretariat.features.mail.text.template_types import TemplateType
from secretariat.features.mail.ui.shared.letter_editor import LetterTemplateEditor
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.ensure_visible import scroll_into_view
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    column,
)

_PAUSE_MS = 400

_LINK = re.compile(r"(https?://|www\.)[^\s/]+\.\S+")

_END_OF_SENTENCE = re.compile(r"[.!?…]\s+")


def get_clipboard_link() -> str:
    """Return the clipboard text if it is a URL, otherwise an empty string."""
    text = QGuiApplication.clipboard().text().strip()
    return text if _LINK.fullmatch(text) else ""


class _LinkAwareEditor(LetterTemplateEditor):
    """Emit ``link_pasted`` instead of inserting a URL pasted at the start of a paragraph."""

    link_pasted = Signal(str)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if isinstance(event, QKeyEvent) and event.type() == QEvent.Type.KeyPress:
            link = get_clipboard_link() if event.matches(QKeySequence.StandardKey.Paste) else ""
            # A link pasted after other text (« Inscrivez-vous ici : ») is part of the sentence.
            cursor = watched.textCursor() if isinstance(watched, QTextEdit) else None
            follows_text = cursor is not None and cursor.selectionStart() > cursor.block().position()
            if link and not follows_text:
                self.link_pasted.emit(link)
                return True
        return super().eventFilter(watched, event)


class NewsletterTextField(QFrame):
    """Edit a text block; emit ``typed`` after a pause in typing and ``left`` on loss of focus."""

    typed = Signal()
    left = Signal()

    def __init__(self, name: str, menu_parent: QWidget) -> None:
        """Create the field; the placeholder menu opened by « / » is shown over ``menu_parent``."""
        super().__init__()
        self.setProperty("tags", True)
        self.editor = _LinkAwareEditor(is_small=True)
        self.editor.setAccessibleName(name)
        self.editor.menu.set_container(menu_parent)
        self.has_cursor = False

        self._typing_timer = make_debounce_timer(self, _PAUSE_MS, self.typed)
        self._focus_out_timer = make_debounce_timer(self, 0, lambda: self._set_focused(False))
        self.editor.changed.connect(self._typing_timer.start)
        self.editor.changed.connect(self._scroll_into_view)
        self.setFocusProxy(self.editor)
        self.setLayout(column(self.editor, spacing=0, margins=(7, 5, 7, 5)))

        application = QApplication.instance()
        assert isinstance(application, QApplication)
        application.focusChanged.connect(self._on_focus_changed)

    def set_read_only(self, is_read_only: bool) -> None:
        """Disable or enable editing of the text."""
        self.setEnabled(not is_read_only)
        if is_read_only:
            self._set_focused(False)

    def set_template(self, kind: TemplateType, text: str, values: Mapping[str, Any], member_kind: MemberKind) -> None:
        """Show a template text with its placeholders filled from one reader's values."""
        self.editor.set_template_type(kind, has_organisations=member_kind.has_organisations)
        self.editor.set_merge_values(values)
        self.editor.set_template(text)

    def text(self) -> str:
        """Return the text as template source."""
        return self.editor.template()

    @property
    def is_new(self) -> bool:
        """Return whether no text has been set yet."""
        return not self.editor.editors()

    @property
    def is_typing(self) -> bool:
        """Return whether there are edits for which ``typed`` has not been emitted yet."""
        return self._typing_timer.isActive()

    def focus_at_end(self, *, on_last_sentence: bool) -> None:
        """Focus the end of the text, optionally selecting the last sentence to be typed over."""
        last = self.editor.editors()[-1]
        cursor = last.textCursor()
        cursor.movePosition(QTextCursor.MoveOperation.End)
        if on_last_sentence:
            ends = [match.end() for match in _END_OF_SENTENCE.finditer(last.toPlainText().rstrip())]
            cursor.setPosition(ends[-1] if ends else 0)
            cursor.movePosition(QTextCursor.MoveOperation.End, QTextCursor.MoveMode.KeepAnchor)
        last.setTextCursor(cursor)
        last.setFocus()

    def flush(self) -> None:
        """Emit a pending ``typed`` signal immediately."""
        if self._typing_timer.isActive():
            self._typing_timer.stop()
            self.typed.emit()

    def _scroll_into_view(self) -> None:
        if self.has_cursor:
            scroll_into_view(self)

    def _on_focus_changed(self, _before: QWidget | None, focused: QWidget | None) -> None:
        if focused is None:
            return  # another window is active: typing resumes when the user comes back
        if self.isAncestorOf(focused):
            self._focus_out_timer.stop()
            self._set_focused(True)
        elif self.has_cursor:
            self._focus_out_timer.start()  # deferred: after Enter, the new paragraph is about to get the focus

    def _set_focused(self, has_cursor: bool) -> None:
        if has_cursor == self.has_cursor:
            return

        self.has_cursor = has_cursor
        set_prop(self, within=has_cursor)
        edge = 6 if has_cursor else 7
        self.layout().setContentsMargins(edge, edge - 2, edge, edge - 2)  # type: ignore[union-attr]
        if not has_cursor:
            self.editor.menu.hide()
            self.flush()
            self.left.emit()
