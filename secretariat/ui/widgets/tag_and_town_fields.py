"""Provide the tag editor, its flow layout, and the completion of towns from a postcode."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from PySide6.QtCore import QEvent, QObject, QPoint, QRect, QSize, Qt, QTimer, Signal
from PySide6.QtGui import QFocusEvent, QKeyEvent
from PySide6.QtWidgets import QFrame, QLayout, QLayoutItem, QLineEdit, QPushButton, QSizePolicy, QWidget

from secretariat.core.i18n import _
from secretariat.core.postcode_lookup import matches_any_town
from secretariat.core.text_normalization import name_key, normalize
from secretariat.ui.icons import set_icon
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.autocomplete import make_completer
from secretariat.ui.widgets.name_picker import NamePicker

_MAX_LISTED_TOWNS = 4


class FlowLayout(QLayout):
    """Lay out items from left to right, wrapping onto further lines."""

    def __init__(
        self, parent: QWidget | None = None, spacing: int = 6, margins: tuple[int, int, int, int] = (0, 0, 0, 0)
    ) -> None:
        self._heights: dict[int, int] = {}  # by width: Qt asks dozens of times
        super().__init__(parent)
        self._items: list[QLayoutItem] = []
        self.setSpacing(spacing)
        self.setContentsMargins(*margins)

    def addItem(self, item: QLayoutItem) -> None:
        self._items.append(item)
        self._heights = {}

    def insert_widget(self, index: int, widget: QWidget) -> None:
        """Insert a widget at an index."""
        self.addWidget(widget)
        self._items.insert(index, self._items.pop())
        self.invalidate()

    def count(self) -> int:
        return len(self._items)

    def itemAt(self, index: int) -> QLayoutItem | None:
        return self._items[index] if 0 <= index < len(self._items) else None

    def takeAt(self, index: int) -> QLayoutItem | None:
        self._heights = {}
        return self._items.pop(index) if 0 <= index < len(self._items) else None

    def hasHeightForWidth(self) -> bool:
        return True

    def heightForWidth(self, width: int) -> int:
        if width not in self._heights:
            self._heights[width] = self._arrange(QRect(0, 0, width, 0), moves=False)
        return self._heights[width]

    def invalidate(self) -> None:
        self._heights = {}
        super().invalidate()

    def setGeometry(self, rect: QRect) -> None:
        super().setGeometry(rect)
        self._arrange(rect, moves=True)

    def sizeHint(self) -> QSize:
        return self.minimumSize()

    def minimumSize(self) -> QSize:
        size = QSize()
        for item in self._items:
            size = size.expandedTo(item.minimumSize())
        margins = self.contentsMargins()
        return size + QSize(margins.left() + margins.right(), margins.top() + margins.bottom())

    def _arrange(self, rect: QRect, *, moves: bool) -> int:
        margins = self.contentsMargins()
        inner = rect.adjusted(margins.left(), margins.top(), -margins.right(), -margins.bottom())
        x = inner.x()
        y = inner.y()
        line_height = 0
        for index, item in enumerate(self._items):
            if item.isEmpty():
                continue
            hint = item.sizeHint()
            if x > inner.x() and x + hint.width() > inner.right() + 1:
                x = inner.x()
                y = y + line_height + self.spacing()
                line_height = 0
            last = index == len(self._items) - 1
            takes_rest = last and isinstance(item.widget(), QLineEdit)
            width = max(hint.width(), inner.right() + 1 - x) if takes_rest else hint.width()
            if moves:
                item.setGeometry(QRect(QPoint(x, y), QSize(min(width, inner.width()), hint.height())))
            x += hint.width() + self.spacing()
            line_height = max(line_height, hint.height())
        return y + line_height - rect.y() + margins.bottom()


class TagsEdit(QFrame):
    """Edit a list of tags. Enter or a comma adds one; Backspace in the empty field removes the last."""

    value_changed = Signal(object)

    def __init__(
        self,
        tags: Sequence[str] = (),
        *,
        suggestions: Sequence[str] = (),
        name: str = "",
        field: QLineEdit | None = None,
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(parent)
        self.setProperty("tags", True)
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
        completer = make_completer(suggestions, self._field)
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
        """Add whom the picker names; a doubtful text stays in the field."""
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


class CommuneCompleter(QObject):
    """Suggest the towns of a postcode, fill in a single match, and clear a town that does not match.

    ``towns_of`` returns the towns of a full French postcode, or none for a foreign or unknown one. Any town can still
    be typed.
    """

    towns_updated = Signal()

    def __init__(self, postcode: QLineEdit, town: QLineEdit, towns_of: Callable[[str], Sequence[str]]) -> None:
        super().__init__(town)
        self._postcode = postcode
        self._town = town
        self._towns_of = towns_of
        self._cleared_town = ""
        postcode.textEdited.connect(self._on_postcode_edited)
        # Queued, since the field opens its suggestions after this signal.
        town.textEdited.connect(self._close_needless_suggestions, Qt.ConnectionType.QueuedConnection)

    def _close_needless_suggestions(self) -> None:
        """Close the suggestions once the town is typed in full: an open list would swallow the next click."""
        completer = self._town.completer()
        is_complete = name_key(self._town.text()) in map(name_key, self._towns())
        if completer is not None and is_complete and (popup := completer.popup()) is not None:
            popup.hide()

    def get_hint(self) -> tuple[str, str] | None:
        """Return (state, message) listing the postcode's towns if the town is not among them, else None."""
        towns = self._towns()
        town = self._town.text().strip()
        if not towns or (matches_any_town(town, towns) if town else not self._cleared_town):
            return None
        listed = ", ".join(towns[:_MAX_LISTED_TOWNS]) + ("…" if len(towns) > _MAX_LISTED_TOWNS else "")
        code = self._postcode.text().strip()
        return "warning" if town else "help", _("{postcode}: {towns}", postcode=code, towns=listed)

    def _towns(self) -> Sequence[str]:
        code = "".join(self._postcode.text().split())
        return self._towns_of(code) if len(code) == 5 and code.isdigit() else ()

    def _on_postcode_edited(self) -> None:
        towns = self._towns()
        self._town.setCompleter(make_completer(towns, self._town))
        if len(towns) == 1:
            self._town.setText(towns[0])
        elif towns:
            town = self._town.text() or self._cleared_town
            matches = matches_any_town(town, towns)
            self._town.setText(town if matches else "")
            self._cleared_town = "" if matches else town
        self.towns_updated.emit()
