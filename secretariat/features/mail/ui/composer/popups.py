"""Show the popups of the template editor: the cases of a conditional passage, and the value of a merge field."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from PySide6.QtCore import QCoreApplication, QEvent, QObject, QRect, Qt, Signal
from PySide6.QtGui import QCloseEvent, QKeyEvent
from PySide6.QtWidgets import QApplication, QFrame, QTextEdit, QWidget

from secretariat.core.i18n import _
from secretariat.features.mail.text.template_conditions import describe_condition_results
from secretariat.features.mail.text.template_document import find_active_case
from secretariat.features.mail.text.template_parser import TemplateBranch, TemplateConditionalNode, unparse_template
from secretariat.features.mail.text.template_types import find_merge_field
from secretariat.features.mail.ui.composer.template_edit import PhraseEdit
from secretariat.ui.widgets.basic_controls import KeyCap, Pill, button, column, icon_button, label, row

_POPUP_WIDTH = 400

_POPUP_GAP = 6

_FOCUS_STEPS = {Qt.Key.Key_Tab: 1, Qt.Key.Key_Backtab: -1}

_CLOSING_KEYS = (Qt.Key.Key_Return, Qt.Key.Key_Enter)


class EditorPopup(QFrame):
    """Float over the editor and close when the focus moves elsewhere; ``initial_focus`` is optional."""

    def __init__(self, title: str, parent: QWidget) -> None:
        self._window = parent.window()
        super().__init__(self._window)
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.setProperty("panel", "dialog")
        self.setFixedWidth(_POPUP_WIDTH)
        close = icon_button("x", _("Close"), on=self.close)
        self.content = column(row(label(title, "strong"), None, close), margins=(16, 12, 16, 16))
        self.setLayout(self.content)
        self.initial_focus: QWidget | None = None

    def open_at(self, anchor: QRect) -> None:
        """Show the popup below a rectangle in screen coordinates, or above it if space is lacking."""
        self.show()
        self.raise_()
        # let each field fit its text first
        QCoreApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
        self.adjustSize()

        bounds = self._window.rect()
        position = self._window.mapFromGlobal(anchor.topLeft())
        top = position.y() + anchor.height() + _POPUP_GAP
        if top + self.height() > bounds.height():
            top = max(0, position.y() - _POPUP_GAP - self.height())
        self.move(max(0, min(position.x(), bounds.width() - self.width())), top)

        if self.initial_focus is not None:
            self.initial_focus.setFocus()
        app = QApplication.instance()
        assert isinstance(app, QApplication)
        app.focusChanged.connect(self._on_focus_changed)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Close the popup on Escape."""
        if event.key() == Qt.Key.Key_Escape:
            self.close()
        else:
            super().keyPressEvent(event)

    def _on_focus_changed(self, _before: QWidget | None, focused: QWidget | None) -> None:
        if focused is not None and focused is not self and not self.isAncestorOf(focused):
            self.close()


def get_global_cursor_rect(text: QTextEdit) -> QRect:
    """Return the rectangle of an editor's text cursor in screen coordinates."""
    rect = text.cursorRect()
    return QRect(text.viewport().mapToGlobal(rect.topLeft()), rect.size())


class ConditionalCasesPopup(EditorPopup):
    """Edit the cases of a conditional passage.

    On closing, ``changed`` is emitted with the source of the passage if it was edited. Escape discards the edits.
    """

    changed = Signal(str)
    focus_released = Signal()  # the editor should take the focus back

    def __init__(self, passage: TemplateConditionalNode, values: Mapping[str, Any], parent: QWidget) -> None:
        super().__init__(_("This passage depends on the case"), parent)
        self._passage = passage
        active_index = find_active_case(passage, values)

        self.editors: list[PhraseEdit] = []
        for index, case in enumerate(passage.cases):
            caption = _("Left out") if passage.is_off else _format_case_label(passage.cases, case)
            editor = self._add_case(caption, is_shown=index == active_index)
            editor.values = values
            editor.set_markdown(unparse_template(case.body))
            self.editors.append(editor)

        done = button(_("Keep"), "primary", compact=True, on=self.close)
        self.content.addLayout(row(None, done, KeyCap("Return")))
        self.initial_focus = self.editors[active_index or 0]

    def _add_case(self, caption: str, *, is_shown: bool) -> PhraseEdit:
        """Add the heading and the empty editor of a case, and return the editor."""
        heading = row((label(caption, "field", wrap=True), 1))
        if is_shown:
            heading.addWidget(Pill(_("Case shown"), "accent", "none", parent=self))
        self.content.addLayout(heading)

        editor = PhraseEdit(is_framed=True)
        editor.setAccessibleName(caption)
        editor.installEventFilter(self)
        self.content.addWidget(editor)
        return editor

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Cycle through the cases with Tab; close on Enter, even with Ctrl, without saving the template."""
        if not isinstance(event, QKeyEvent) or event.key() not in (*_FOCUS_STEPS, *_CLOSING_KEYS):
            return False
        event.accept()
        if event.type() != QEvent.Type.KeyPress:
            return True

        if event.key() in _CLOSING_KEYS:
            self.close()
        else:
            editors = self.editors
            index = next(index for index, editor in enumerate(editors) if editor is watched)
            editors[(index + _FOCUS_STEPS[Qt.Key(event.key())]) % len(editors)].setFocus()
        return True

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Discard the edits and close on Escape."""
        if event.key() == Qt.Key.Key_Escape:
            self.editors.clear()
        super().keyPressEvent(event)

    def closeEvent(self, event: QCloseEvent) -> None:
        """Emit ``changed`` if a case was edited, and give the focus back."""
        cases = zip(self._passage.cases, self.editors, strict=False)
        source = "".join(case.opening + editor.markdown() for case, editor in cases) + self._passage.closing
        had_focus = self.isAncestorOf(QApplication.focusWidget() or self.window())
        is_edited = bool(self.editors) and source != unparse_template((self._passage,))
        self.editors = []
        if is_edited:
            self.changed.emit(source)
        if had_focus:
            self.focus_released.emit()
        super().closeEvent(event)


def _format_case_label(cases: Sequence[TemplateBranch], case: TemplateBranch) -> str:
    if case.condition:
        return describe_condition_results([(case.condition, True)]) or _("In some cases")
    opposite = describe_condition_results([(cases[0].condition, False)]) if len(cases) == 2 else ""
    return opposite or _("Otherwise")


class FieldOriginPopup(EditorPopup):
    """Show a merge field's value without taking the focus; ``edit_requested`` carries the field name."""

    edit_requested = Signal(str)

    def __init__(self, name: str, values: Mapping[str, Any], parent: QWidget) -> None:
        field = find_merge_field(name)
        assert field is not None
        super().__init__(_(field.label), parent)
        self.content.addWidget(label(str(values.get(name, "")) or _("No value"), wrap=True))
        if field.origin is not None:
            self.open = button(_("Open"), "link", on=self._on_open_clicked, compact=True)
            self.content.addLayout(row(label(_(field.origin.label), "small"), None, self.open))
        self._name = name

    def _on_open_clicked(self) -> None:
        self.close()
        self.edit_requested.emit(self._name)
