"""Edit a list of tags or names."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from PySide6.QtCore import QEvent, QObject, Qt, QTimer, Signal
from PySide6.QtGui import QFocusEvent, QKeyEvent
from PySide6.QtWidgets import QFrame, QLineEdit, QPushButton, QSizePolicy, QWidget

from secretariat.core.i18n import _
from secretariat.core.text_normalization import name_key, normalize
from secretariat.ui.icons import set_icon
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.autocomplete import make_completer
from secretariat.ui.widgets.flow_layout import FlowLayout
from secretariat.ui.widgets.name_picker import NamePicker


class TagsEdit(QFrame):
    """Edit a list of tags. Enter or a comma adds one; Backspace in the empty field removes the last.

    With ``is_closed``, only the suggestions are valid, so a text that matches a single one stands for it.
    """

    value_changed = Signal(object)

    def __init__(
        self,
        tags: Sequence[str] = (),
        *,
        suggestions: Sequence[str] = (),
        is_closed: bool = False,
        name: str = "",
        field: QLineEdit | None = None,
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(parent)
        self.setProperty("tags", True)
        self._is_closed = is_closed
        self._suggestions = suggestions
        self._tags: list[str] = []
        self._boxes: list[QPushButton] = []

        self._field = field or QLineEdit()
        self._field.setProperty("bare", True)
        self._field.setMinimumWidth(90)
        self._field.setPlaceholderText(_("Add…"))
        self._field.setAccessibleName(name or _("Add…"))
        self._field.installEventFilter(self)
        self._field.returnPressed.connect(self.add_typed)
        self._field.textEdited.connect(self._on_text_edited)

        self._flow = FlowLayout(self, 6, (5, 4, 5, 4))
        self._flow.addWidget(self._field)
        self.setFocusProxy(self._field)

        if field is None:
            self.set_suggestions(suggestions)
        self.set_value(tags)

        policy = QSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Minimum)
        policy.setHeightForWidth(True)
        self.setSizePolicy(policy)

    def value(self) -> tuple[str, ...]:
        """Return the tags in the order in which they were added."""
        return tuple(self._tags)

    def set_value(self, tags: Sequence[str]) -> None:
        """Replace all tags."""
        for box in self._boxes:
            self._flow.removeWidget(box)
            box.deleteLater()
        self._boxes = []
        self._tags = []
        for tag in tags:
            self._add(tag)

    def set_suggestions(self, suggestions: Sequence[str]) -> None:
        """Set the tags suggested while typing. Choosing one adds it at once."""
        self._suggestions = suggestions
        completer = make_completer(suggestions, self._field, is_closed=self._is_closed)
        self._field.setCompleter(completer)
        # Deferred, because Qt writes the completion into the field after emitting the signal.
        completer.activated.connect(lambda _text: QTimer.singleShot(0, self._field, self.add_typed))

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Add the typed tag on Enter or focus loss; remove the last on Backspace in an empty field."""
        if event.type() in (QEvent.Type.FocusIn, QEvent.Type.FocusOut):
            set_prop(self, within=event.type() == QEvent.Type.FocusIn)
            if event.type() == QEvent.Type.FocusOut:
                self.add_typed()
        elif event.type() == QEvent.Type.KeyPress and isinstance(event, QKeyEvent):
            if event.key() == Qt.Key.Key_Backspace and not self._field.text() and self._tags:
                self._remove(self._tags[-1])
                return True
            if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and self._field.text().strip():
                self.add_typed()
                return True
        return False

    def _on_text_edited(self, text: str) -> None:
        if text.endswith((",", ";")):
            self._field.setText(text[:-1])
            self.add_typed()

    def add_typed(self) -> None:
        """Add the field's text as a tag unless it is a duplicate, and clear the field."""
        text = " ".join(self._field.text().split())
        if text and self._is_closed:
            matches = [tag for tag in self._suggestions if name_key(text) in name_key(tag)]
            if len(matches) == 1:
                text = matches[0]

        self._field.clear()
        if text and normalize(text) not in {normalize(tag) for tag in self._tags}:
            self._add(text)
            self.value_changed.emit(self.value())

    def _add(self, tag: str) -> None:
        box = QPushButton(tag.replace("&", "&&"))
        box.setProperty("tag", True)
        box.setProperty("kind", "tag")
        box.setLayoutDirection(Qt.LayoutDirection.RightToLeft)
        box.setAccessibleName(_("Remove {name}", name=tag))
        box.setToolTip(_("Remove {name}", name=tag))
        set_icon(box, "x", "text2", 12)
        box.clicked.connect(lambda _checked=False: self._remove(tag))

        self._tags.append(tag)
        self._boxes.append(box)
        self._flow.insert_widget(len(self._boxes) - 1, box)
        self.updateGeometry()

    def _remove(self, tag: str) -> None:
        index = self._tags.index(tag)
        box = self._boxes.pop(index)
        self._tags.pop(index)
        self._flow.removeWidget(box)
        box.hide()
        box.deleteLater()
        self._field.setFocus()
        self.updateGeometry()
        self.value_changed.emit(self.value())


class NamesEdit(TagsEdit):
    """Edit a list of names, each chosen with a picker."""

    def __init__(self, picker: NamePicker[Any], *, name: str) -> None:
        super().__init__(name=name, field=picker)
        self._picker = picker
        picker.value_changed.connect(self.add_typed)

    def checked_value(self) -> tuple[str, ...]:
        """Return the names, with the one being typed. Raises ``UserError`` if that one names nobody in particular."""
        self._picker.checked_value()
        if not self._picker.is_list_open:
            self.add_typed()
        return self.value()

    def add_typed(self) -> None:
        """Add the person that the picker names. An ambiguous text stays in the field."""
        if person := self._picker.value():
            self._picker.set_value(person)
            super().add_typed()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Leave Enter and the opening of the list to the picker."""
        if isinstance(event, QKeyEvent) and event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            return False
        if isinstance(event, QFocusEvent) and event.lostFocus() and self._picker.is_list_open:
            return False
        return super().eventFilter(watched, event)
