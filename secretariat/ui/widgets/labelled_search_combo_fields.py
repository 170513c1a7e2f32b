"""Provide the labelled form field with its message, the search field and the combo boxes."""

from __future__ import annotations

import enum
from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QComboBox, QLineEdit, QSizePolicy, QWidget

from secretariat.core.i18n import _
from secretariat.core.tones import OptionalTone
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.icons import FieldIcon
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import KeyCap, ThemedIcon, column, label, row, set_shown

_SIGNS: dict[str, tuple[str, OptionalTone]] = {
    "error": ("errorc", "bad"),
    "warning": ("alert", "warn"),
    "ok": ("check", "ok"),
    "help": ("info", ""),
}

_SEARCH_PADDING = 46  # width of a search field's icon and borders


class FieldRow(QWidget):
    """Show a control with a label above and at most one message below."""

    def __init__(
        self, text: str, control: QWidget, *, required: bool = False, help: str = "", parent: QWidget | None = None
    ) -> None:
        super().__init__(parent)
        self.control = control
        self._help = help
        self._state = ""

        self.title = label(text, "field")
        if "&" not in text:  # with a buddy, Qt would treat the & of « R&D » as a mnemonic
            self.title.setBuddy(control)
        if not control.accessibleName():
            control.setAccessibleName(text.replace("&", ""))

        self._header_layout = row(self.title)
        self._header_layout.addStretch(1)
        self._layout = column(self._header_layout, control, spacing=4)
        self.message_layout = self._layout
        self.setLayout(self._layout)
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Maximum)

        self.set_state("")
        if required:
            self.mark_required(True)

    def mark_required(self, is_required: bool) -> None:
        """Show or hide « obligatoire » after the label."""
        self._required_mark.setVisible(is_required)

    @cached_property
    def _required_mark(self) -> QWidget:
        mark = label(_("required"), "caption")
        self._header_layout.insertWidget(1, mark)
        return mark

    @property
    def state(self) -> str:
        """Return the message state: ``error``, ``warning``, ``ok``, ``help`` or an empty string."""
        return self._state

    @cached_property
    def _foot(self) -> FieldMessage:
        """Return the message widget, created on first use because most fields never need it."""
        message_widget = FieldMessage()
        self.message_layout.addWidget(message_widget)
        return message_widget

    def set_state(self, state: str, text: str = "") -> None:
        """Show an ``error``, ``warning``, ``ok`` or ``help`` message. An empty state restores the help text."""
        if not text and state in ("", "help") and self._help:
            state = "help"
            text = self._help
        self._state = state
        self.message = text
        set_prop(self.control, state=state if state in ("error", "warning") else "")
        has_message_widget = "_foot" in self.__dict__  # reading the cached property would create the widget
        if text or has_message_widget:
            self._foot.show_message(state, text)
        self.control.setAccessibleDescription(text)

    def add_link(self, widget: QWidget) -> None:
        """Put a link above the right end of the control."""
        self._header_layout.addWidget(widget)

    def add_action(self, widget: QWidget) -> None:
        """Put a link after the message."""
        self._foot.content.addWidget(widget, 0, Qt.AlignmentFlag.AlignTop)


class FieldMessage(QWidget):
    """Show a field's message with its icon."""

    def __init__(self) -> None:
        super().__init__()
        self._sign = ThemedIcon("info", "text2", 14)
        self._message = label("", "small", wrap=True)
        self.content = row((self._sign, Qt.AlignmentFlag.AlignTop), (self._message, 1), spacing=6, margins=(2, 0, 0, 0))
        self.setLayout(self.content)

    def show_message(self, state: str, text: str) -> None:
        """Show a message in the style of ``state``. An empty text hides the widget."""
        set_shown(self, bool(text))
        self._message.setText(text)
        if state in _SIGNS:
            name, tone = _SIGNS[state]
            self._sign.set_picture(name, tone or "text2")
            self._sign.setVisible(state != "help")
            set_prop(self._message, tone=tone)


class SearchField(QLineEdit):
    """Show a search box with a placeholder and a shortcut hint.

    ``searched`` emits the text at once, which is fast enough for 20,000 rows; raise ``delay`` (milliseconds) for
    costlier searches. Escape clears the text. ↓ and Enter emit ``list_focus_requested``.
    """

    searched = Signal(str)
    list_focus_requested = Signal()
    entered = Signal()  # emitted for Enter only, after ``list_focus_requested``

    def __init__(
        self,
        hint: str,
        *,
        key: str = "",
        delay: int = 0,
        quiet: bool = False,
        scope: QWidget | None = None,
        widths: tuple[int, int] | None = None,
        parent: QWidget | None = None,
    ) -> None:
        """Create the field. ``widths`` is (minimum, maximum)."""
        super().__init__(parent)
        self.set_hint(hint)
        if widths is not None:
            min_width, max_width = widths
            self.setMinimumWidth(min_width)
            self.setMaximumWidth(max_width)
        if quiet:
            self.setProperty("quiet", True)

        self._cap = KeyCap(key, parent=self) if key else None
        FieldIcon(self, "search")
        self._debounce = make_debounce_timer(self, delay, self._emit_search)
        self.textChanged.connect(self._on_text_changed)
        if key and scope is not None:
            shortcut = QShortcut(QKeySequence(key), scope)
            shortcut.activated.connect(self.take_focus)

    def set_hint(self, hint: str) -> None:
        """Set the placeholder and accessible name, which describe what is searched."""
        self.setPlaceholderText(hint)
        self.setAccessibleName(hint)

    def fit_hint(self) -> None:
        """Set the minimum width so that the placeholder is not clipped."""
        self.setMinimumWidth(self.fontMetrics().horizontalAdvance(self.placeholderText()) + _SEARCH_PADDING)

    def connect_table(self, table: Any) -> None:
        """Make this field filter a table view, and move the focus to it on ↓ or Enter."""
        self.searched.connect(table.search)
        self.list_focus_requested.connect(table.setFocus)

    def take_focus(self) -> None:
        """Focus the field and select its text."""
        self.setFocus(Qt.FocusReason.ShortcutFocusReason)
        self.selectAll()

    def keyPressEvent(self, event: Any) -> None:
        """Clear on Escape and move to the list on Down or Enter; Enter also emits ``entered``."""
        if event.key() == Qt.Key.Key_Escape and self.text():
            self.clear()
            return
        if event.key() in (Qt.Key.Key_Down, Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self._flush()
            self.list_focus_requested.emit()
            if event.key() != Qt.Key.Key_Down and not event.isAutoRepeat():
                self.entered.emit()
            return
        super().keyPressEvent(event)

    def resizeEvent(self, event: Any) -> None:
        """Keep the shortcut hint at the right edge."""
        super().resizeEvent(event)
        if self._cap is not None:
            size = self._cap.sizeHint()
            self._cap.setGeometry(
                self.width() - size.width() - 8, (self.height() - size.height()) // 2, size.width(), size.height()
            )
            self._show_key()

    def _show_key(self) -> None:
        """Show the shortcut hint if the field is empty and wide enough."""
        if self._cap is None:
            return
        key_width = self._cap.sizeHint().width() + 4
        hint_width = self.fontMetrics().horizontalAdvance(self.placeholderText())
        fits = hint_width + key_width + _SEARCH_PADDING <= self.width()
        self._cap.setVisible(fits and not self.text())
        self.setTextMargins(0, 0, key_width if self._cap.isVisibleTo(self) else 0, 0)

    def _on_text_changed(self, text: str) -> None:
        self._show_key()
        if self._debounce.interval() == 0:
            self.searched.emit(text)
        else:
            self._debounce.start()

    def _flush(self) -> None:
        if self._debounce.isActive():
            self._debounce.stop()
            self._emit_search()

    def _emit_search(self) -> None:
        self.searched.emit(self.text())


class ComboField(QComboBox):
    """Show a combo box whose options each carry a value."""

    def __init__(self, options: Sequence[tuple[Any, str]] = (), *, parent: QWidget | None = None) -> None:
        """Create the combo box from (value, text) options."""
        super().__init__(parent)
        self.setSizeAdjustPolicy(QComboBox.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
        self.setMinimumContentsLength(6)
        self.setMaxVisibleItems(16)
        self._string_values: dict[str, str] = {}
        self.set_options(options)

    def set_options(self, options: Sequence[tuple[Any, str]]) -> None:
        """Replace the (value, text) options, keeping the selected value if it is still offered."""
        selected = self.value()
        self._string_values = {value: value for value, _text in options if isinstance(value, str)}
        if list(options) == [(self.itemData(index), self.itemText(index)) for index in range(self.count())]:
            return  # do not disturb an open popup

        self.blockSignals(True)
        self.clear()
        for value, text in options:
            self.addItem(text, value)
        self.blockSignals(False)
        self.set_value(selected)

    def value(self) -> Any:
        """Return the selected value. String enum members, which Qt turns into plain text, are restored."""
        data = self.currentData()
        return self._string_values.get(data, data) if isinstance(data, str) else data

    def set_value(self, value: Any) -> None:
        """Select the option with this value. An unknown value clears the selection; None defaults to the first."""
        for index in range(self.count()):
            if self.itemData(index) == value:
                if index != self.currentIndex():  # otherwise an open popup would jump back
                    self.setCurrentIndex(index)
                return
        self.setCurrentIndex(0 if value is None and self.count() else -1)

    def showPopup(self) -> None:
        """Widen the popup to its longest option, however narrow the field is."""
        view = self.view()
        longest = view.sizeHintForColumn(0) + view.verticalScrollBar().sizeHint().width() + 2 * view.frameWidth()
        view.setMinimumWidth(min(longest, self.screen().availableGeometry().width() // 2))
        super().showPopup()

    def wheelEvent(self, event: Any) -> None:
        # A wheel over a form scrolls the form and never changes a value by accident.
        event.ignore()


class EnumField(ComboField):
    """Show a combo box of the members of an enum."""

    def __init__(self, enum_class: type[enum.StrEnum], labels: Mapping[Any, str]) -> None:
        super().__init__([(member, _(labels[member])) for member in enum_class])
