"""The fields of forms: a label, a control and one message that says what is wrong or what was understood."""

from __future__ import annotations

import enum
from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QComboBox, QLineEdit, QSizePolicy, QWidget

from secretariat.base.i18n import _
from secretariat.ui import theme
from secretariat.ui.icons import icon
from secretariat.ui.pause import pause
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import KeyCap, Picture, column, label, row, set_shown

_SIGNS = {"error": ("errorc", "bad"), "warning": ("alert", "warn"), "ok": ("check", "ok"), "help": ("info", "text2")}

_AROUND_HINT = 46  # the lens and the edges of a search field


class FieldRow(QWidget):
    """A label above, the control, and at most one message below it."""

    def __init__(
        self, text: str, control: QWidget, *, required: bool = False, help: str = "", parent: QWidget | None = None
    ) -> None:
        super().__init__(parent)
        self.control = control
        self._help = help
        self._state = ""
        self.title = label(text, "field")
        if "&" not in text:  # of a name, « R&D »: Qt would hide it, as the mark of a key
            self.title.setBuddy(control)
        if not control.accessibleName():
            control.setAccessibleName(text.replace("&", ""))
        self._heads = row(self.title)
        if required:
            self._heads.addWidget(label(_("required"), "caption"))
        self._heads.addStretch(1)
        self._whole = column(self._heads, control, spacing=4)
        self.setLayout(self._whole)
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Maximum)
        self.set_state("")

    @property
    def state(self) -> str:
        """``error``, ``warning``, ``ok``, ``help`` or "" at rest."""
        return self._state

    @cached_property
    def _foot(self) -> FieldFoot:
        """What stands below the control, built with its first words: most fields never need any."""
        made = FieldFoot()
        self._whole.addWidget(made)
        return made

    def set_state(self, state: str, text: str = "") -> None:
        """Say what is wrong (``error``), doubtful (``warning``), understood (``ok``) or expected (``help``)."""
        if not text and state in ("", "help") and self._help:
            state, text = "help", self._help
        self._state, self.message = state, text
        set_prop(self.control, state=state if state in ("error", "warning") else "")
        if text or "_foot" in self.__dict__:
            self._foot.say(state, text)
        self.control.setAccessibleDescription(text)

    def add_link(self, widget: QWidget) -> None:
        """Put a link above the right end of the control."""
        self._heads.addWidget(widget)

    def add_action(self, widget: QWidget) -> None:
        """Put a link after the message."""
        self._foot.content.addWidget(widget, 0, Qt.AlignmentFlag.AlignTop)


class FieldFoot(QWidget):
    """The message of a field, with its sign."""

    def __init__(self) -> None:
        super().__init__()
        self._sign = Picture("info", "text2", 14)
        self._message = label("", "small", wrap=True)
        self.content = row((self._sign, Qt.AlignmentFlag.AlignTop), (self._message, 1), spacing=6, margins=(2, 0, 0, 0))
        self.setLayout(self.content)

    def say(self, state: str, text: str) -> None:
        """Show a message, or nothing."""
        set_shown(self, bool(text))
        self._message.setText(text)
        if state in _SIGNS:
            name, token = _SIGNS[state]
            self._sign.set_picture(name, token)
            self._sign.setVisible(state != "help")
            set_prop(self._message, tone=token if state != "help" else "")


class SearchField(QLineEdit):
    """The search of a screen: says what it looks in, shows its key, waits for a short pause in typing.

    ``searched`` gives the text at once up to 20,000 rows' worth of speed; ``delay`` in milliseconds may be raised
    where a search costs more. Échap empties it, ↓ and Entrée leave for the list (``left_down``).
    """

    searched = Signal(str)
    left_down = Signal()
    entered = Signal()  # after ``left_down``, for Entrée alone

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
        """``widths`` are the least and the most it takes."""
        super().__init__(parent)
        self.set_hint(hint)
        if widths is not None:
            self.setMinimumWidth(widths[0])
            self.setMaximumWidth(widths[1])
        if quiet:
            self.setProperty("quiet", True)
        self._cap = KeyCap(key, parent=self) if key else None
        self._lens = self.addAction(icon("search", "text2"), QLineEdit.ActionPosition.LeadingPosition)
        self._wait = pause(self, delay, self._announce)
        self.textChanged.connect(self._typed)
        theme.current().changed.connect(self._recolour)
        if key and scope is not None:
            shortcut = QShortcut(QKeySequence(key), scope)
            shortcut.activated.connect(self.take_focus)

    def set_hint(self, hint: str) -> None:
        """Say what the field looks in."""
        self.setPlaceholderText(hint)
        self.setAccessibleName(hint)

    def fit_hint(self) -> None:
        """Never be so narrow that the hint is cut."""
        self.setMinimumWidth(self.fontMetrics().horizontalAdvance(self.placeholderText()) + _AROUND_HINT)

    def serve(self, table: Any) -> None:
        """Look through a ``RowsView``, and leave for it."""
        self.searched.connect(table.rows_model().set_search)
        self.left_down.connect(table.setFocus)

    def take_focus(self) -> None:
        """Come into the field with all its text selected."""
        self.setFocus(Qt.FocusReason.ShortcutFocusReason)
        self.selectAll()

    def keyPressEvent(self, event: Any) -> None:
        if event.key() == Qt.Key.Key_Escape and self.text():
            self.clear()
            return
        if event.key() in (Qt.Key.Key_Down, Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self._flush()
            self.left_down.emit()
            if event.key() != Qt.Key.Key_Down and not event.isAutoRepeat():
                self.entered.emit()
            return
        super().keyPressEvent(event)

    def resizeEvent(self, event: Any) -> None:
        super().resizeEvent(event)
        if self._cap is not None:
            size = self._cap.sizeHint()
            self._cap.setGeometry(
                self.width() - size.width() - 8, (self.height() - size.height()) // 2, size.width(), size.height()
            )
            self._show_key()

    def _show_key(self) -> None:
        """Show the key beside the hint, where there is room for both and nothing was typed."""
        if self._cap is None:
            return
        of_key = self._cap.sizeHint().width() + 4
        of_hint = self.fontMetrics().horizontalAdvance(self.placeholderText())
        has_room = of_hint + of_key + _AROUND_HINT <= self.width()
        self._cap.setVisible(has_room and not self.text())
        self.setTextMargins(0, 0, of_key if self._cap.isVisibleTo(self) else 0, 0)

    def _typed(self, text: str) -> None:
        self._show_key()
        if self._wait.interval() == 0:
            self.searched.emit(text)
        else:
            self._wait.start()

    def _flush(self) -> None:
        if self._wait.isActive():
            self._wait.stop()
            self._announce()

    def _announce(self) -> None:
        self.searched.emit(self.text())

    def _recolour(self) -> None:
        self._lens.setIcon(icon("search", "text2"))


class ComboField(QComboBox):
    """A choice among words; each carries a value."""

    def __init__(self, options: Sequence[tuple[Any, str]] = (), *, parent: QWidget | None = None) -> None:
        """``options`` are (value, text)."""
        super().__init__(parent)
        self.setSizeAdjustPolicy(QComboBox.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
        self.setMinimumContentsLength(6)
        self.setMaxVisibleItems(16)
        self._words: dict[str, str] = {}
        self.set_options(options)

    def set_options(self, options: Sequence[tuple[Any, str]]) -> None:
        """Offer other choices; the value stays when it is still there."""
        kept = self.value()
        self._words = {value: value for value, _text in options if isinstance(value, str)}
        if list(options) == [(self.itemData(at), self.itemText(at)) for at in range(self.count())]:
            return  # its list may be open under somebody's hand
        self.blockSignals(True)
        self.clear()
        for value, text in options:
            self.addItem(text, value)
        self.blockSignals(False)
        self.set_value(kept)

    def value(self) -> Any:
        """The value of the choice; of a word, Qt would give no more than its text."""
        found = self.currentData()
        return self._words.get(found, found) if isinstance(found, str) else found

    def set_value(self, value: Any) -> None:
        """Choose the option of that value; nothing is chosen when there is none."""
        for at in range(self.count()):
            if self.itemData(at) == value:
                if at != self.currentIndex():  # else an open list would jump back under the hand
                    self.setCurrentIndex(at)
                return
        self.setCurrentIndex(-1 if value is not None else (0 if self.count() else -1))

    def showPopup(self) -> None:
        """The list is as wide as its longest line, however narrow the field is."""
        view = self.view()
        longest = view.sizeHintForColumn(0) + view.verticalScrollBar().sizeHint().width() + 2 * view.frameWidth()
        view.setMinimumWidth(min(longest, self.screen().availableGeometry().width() // 2))
        super().showPopup()

    def wheelEvent(self, event: Any) -> None:
        # A wheel over a form scrolls the form and never changes a value by accident.
        event.ignore()


class EnumField(ComboField):
    """A choice among the words of an enumeration."""

    def __init__(self, words: type[enum.StrEnum], labels: Mapping[Any, str]) -> None:
        super().__init__([(each, _(labels[each])) for each in words])
