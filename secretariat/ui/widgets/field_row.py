"""Show a form's control with its label and its message."""

from __future__ import annotations

from functools import cached_property

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QSizePolicy, QWidget

from secretariat.core.i18n import _
from secretariat.core.tones import OptionalTone
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import ThemedIcon, column, label, row, set_shown

_SIGNS: dict[str, tuple[str, OptionalTone]] = {
    "error": ("errorc", "bad"),
    "warning": ("alert", "warn"),
    "ok": ("check", "ok"),
    "help": ("info", ""),
}


class FieldRow(QWidget):
    """Show a control with a label above and at most one message below."""

    def __init__(
        self, text: str, control: QWidget, *, required: bool = False, help: str = "", parent: QWidget | None = None
    ) -> None:
        super().__init__(parent)
        self.control = control
        self._help = help
        self._state = ""
        self._message_widget: FieldMessage | None = None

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

    def _ensure_message_widget(self) -> FieldMessage:
        """Return the message widget, created on first use because most fields never need it."""
        if self._message_widget is None:
            self._message_widget = FieldMessage()
            self.message_layout.addWidget(self._message_widget)
        return self._message_widget

    def set_state(self, state: str, text: str = "") -> None:
        """Show an ``error``, ``warning``, ``ok`` or ``help`` message. An empty state restores the help text."""
        if not text and state in ("", "help") and self._help:
            state = "help"
            text = self._help
        self._state = state
        self.message = text
        set_prop(self.control, state=state if state in ("error", "warning") else "")
        if text or self._message_widget is not None:
            self._ensure_message_widget().show_message(state, text)
        self.control.setAccessibleDescription(text)

    def set_help(self, text: str) -> None:
        """Replace the help text. Another message stays in its place until it is cleared."""
        self._help = text
        if self._state in ("", "help"):
            self.set_state("")

    def add_link(self, widget: QWidget) -> None:
        """Put a link above the right end of the control."""
        self._header_layout.addWidget(widget)

    def add_action(self, widget: QWidget) -> None:
        """Put a link after the message."""
        self._ensure_message_widget().content.addWidget(widget, 0, Qt.AlignmentFlag.AlignTop)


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
