"""A sentence whose blanks are fields."""

from __future__ import annotations

from collections.abc import Collection

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.base.i18n import _
from secretariat.meetings.statutes.rules import Blank, Filled, Line, Value
from secretariat.ui import theme
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import label, show_added
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.tags import FlowLayout

_ALT = Qt.KeyboardModifier.AltModifier
_CLAUSE = 300  # letters: it stands in the box of every convocation


class BlankField(ComboField):
    """The values of a blank, as wide as the one that is shown; ↑ ↓ change it, and so do its first letters."""

    def __init__(self, blank: Blank, value: Value) -> None:
        self._values = blank.options if value in blank.options else (value, *blank.options)
        super().__init__(list(enumerate(map(blank.word, self._values))))
        self.setProperty("weight", "strong")
        self.fill(value)
        self._proposed = self.currentIndex()
        self.currentIndexChanged.connect(self._follow)

    @property
    def is_empty(self) -> bool:
        return self.currentIndex() < 0

    def empty(self) -> None:
        """Show no value until one is chosen; the one that it had comes first."""
        self.setPlaceholderText(_("to be chosen"))
        self.setCurrentIndex(-1)

    def _follow(self) -> None:
        set_prop(self, state="warning" if self.is_empty else "")
        self.updateGeometry()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        is_step = event.key() in (Qt.Key.Key_Up, Qt.Key.Key_Down) and not event.modifiers() & _ALT
        if self.is_empty and is_step:
            self.setCurrentIndex(self._proposed)
        else:
            super().keyPressEvent(event)

    def showPopup(self) -> None:
        super().showPopup()
        if self.is_empty:
            self.view().setCurrentIndex(self.model().index(self._proposed, 0))

    def filled(self) -> Value:
        """The value; of an empty blank the one that it would take first, which gives the sentence its shape."""
        return self._values[self._proposed if self.is_empty else self.currentIndex()]

    def fill(self, value: Value) -> None:
        self.setCurrentIndex(self._values.index(value))

    def sizeHint(self) -> QSize:
        text = self.currentText() or self.placeholderText()
        return QSize(self.fontMetrics().horizontalAdvance(text) + 52, super().sizeHint().height())

    def minimumSizeHint(self) -> QSize:
        return QSize(60, super().minimumSizeHint().height())


class SentenceEdit(QWidget):
    """The words of a line around its blanks; where a choice asks for other words, the blanks keep their values."""

    changed = Signal()

    def __init__(self, line: Line, filled: Filled, unread: Collection[str] = ()) -> None:
        super().__init__()
        self.line = line
        self._flow = FlowLayout(self, spacing=5)
        self._shape: list[str] = []
        self._words: list[QWidget] = []
        self.blanks: dict[str, BlankField | QLineEdit] = {}
        for key, blank in line.blanks.items():
            field: BlankField | QLineEdit
            if blank.options:
                field = BlankField(blank, filled[key])
                if key in unread:
                    field.empty()
                field.currentIndexChanged.connect(self._changed)
            else:
                field = QLineEdit(filled[key][0], maxLength=_CLAUSE)
                field.textEdited.connect(self._changed)
            field.setParent(self)
            self.blanks[key] = field
        self._lay_out()

    def filled(self) -> dict[str, Value]:
        return {
            key: field.filled() if isinstance(field, BlankField) else (field.text(),)
            for key, field in self.blanks.items()
        }

    def fields(self) -> list[QWidget]:
        """The blanks that the sentence shows, in the order of reading."""
        return [self.blanks[name] for _words, name in self.line.pieces(self.filled()) if name]

    def empty_fields(self) -> list[BlankField]:
        """Those of them that nobody has filled."""
        return [each for each in self.fields() if isinstance(each, BlankField) and each.is_empty]

    def _changed(self) -> None:
        self._lay_out()
        self.changed.emit()

    def _lay_out(self) -> None:
        pieces = list(self.line.pieces(self.filled()))
        empty = self.empty_fields()
        sentence = "".join("…" if self.blanks.get(name) in empty else words for words, name in pieces)
        for at, field in enumerate(self.fields(), start=1):
            field.setAccessibleName(_("{sentence} Blank {number}", sentence=sentence, number=at))
        shape = [name or words for words, name in pieces]
        if shape == self._shape:
            return
        self._shape = shape
        while self._flow.count():
            self._flow.takeAt(0)
        for word in self._words:
            word.hide()
            word.deleteLater()
        self._words = []
        for key, field in self.blanks.items():
            field.setVisible(any(name == key for _words, name in pieces))
        for words, name in pieces:
            if name:
                self._flow.addWidget(self.blanks[name])
                continue
            # The full stop after a field would stand alone.
            for each in filter(None, words.removeprefix(",").removesuffix(".").split(" ")):
                self._words.append(label(each))
                self._words[-1].setFixedHeight(theme.current().px(32))
                self._flow.addWidget(self._words[-1])
        if self.isVisible():
            show_added(self._flow)
        self._flow.invalidate()
