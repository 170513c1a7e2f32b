"""Show a sentence of the statutes with a field for each blank."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.i18n import _
from secretariat.features.meetings.statutes.rules.interview import (
    BlankValue,
    FilledBlanks,
    FillInSentence,
    SentenceBlank,
)
from secretariat.ui import theme
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    label,
    show_added_widgets,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.flow_layout import FlowLayout

_ALT = Qt.KeyboardModifier.AltModifier

_MAX_CLAUSE_LENGTH = 300  # The clause must fit in a box on every convocation.


class BlankField(ComboField):
    """Offer the values of a blank in a combo box as wide as its current text."""

    def __init__(self, blank: SentenceBlank, value: BlankValue) -> None:
        self._values = blank.options if value in blank.options else (value, *blank.options)
        super().__init__([(index, blank.format_value(option)) for index, option in enumerate(self._values)])
        self.setProperty("weight", "strong")
        self.set_blank_value(value)
        self._proposed = self.currentIndex()
        self.currentIndexChanged.connect(self._on_index_changed)

    @property
    def is_empty(self) -> bool:
        return self.currentIndex() < 0

    def clear_selection(self) -> None:
        """Show a placeholder until a value is chosen; the initial value is offered first."""
        self.setPlaceholderText(_("to be chosen"))
        self.setCurrentIndex(-1)

    def _on_index_changed(self) -> None:
        set_prop(self, state="warning" if self.is_empty else "")
        self.updateGeometry()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Fill an empty blank with the suggested answer on Up or Down."""
        is_step = event.key() in (Qt.Key.Key_Up, Qt.Key.Key_Down) and not event.modifiers() & _ALT
        if self.is_empty and is_step:
            self.setCurrentIndex(self._proposed)
        else:
            super().keyPressEvent(event)

    def showPopup(self) -> None:
        """Open the choices, highlighting the suggested answer if the blank is empty."""
        super().showPopup()
        if self.is_empty:
            self.view().setCurrentIndex(self.model().index(self._proposed, 0))

    def blank_value(self) -> BlankValue:
        """Return the selected value or, if there is none, the initial one, which determines the wording."""
        return self._values[self._proposed if self.is_empty else self.currentIndex()]

    def set_blank_value(self, value: BlankValue) -> None:
        self.setCurrentIndex(self._values.index(value))

    def sizeHint(self) -> QSize:
        """Fit the width to the current text rather than to the longest choice."""
        text = self.currentText() or self.placeholderText()
        return QSize(self.fontMetrics().horizontalAdvance(text) + 52, super().sizeHint().height())

    def minimumSizeHint(self) -> QSize:
        return QSize(60, super().minimumSizeHint().height())


class FillInBlanksEdit(QWidget):
    """Show a sentence with a field per blank. Fields keep their values when a choice changes the wording."""

    changed = Signal()

    def __init__(self, line: FillInSentence, filled: FilledBlanks, unread: Collection[str] = ()) -> None:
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
                    field.clear_selection()
                field.currentIndexChanged.connect(self._on_field_changed)
            else:
                field = QLineEdit(filled[key][0], maxLength=_MAX_CLAUSE_LENGTH)
                field.textEdited.connect(self._on_field_changed)
            field.setParent(self)
            self.blanks[key] = field
        self._lay_out()

    def blank_values(self) -> dict[str, BlankValue]:
        """Return the current value of each blank, by key."""
        return {
            key: field.blank_value() if isinstance(field, BlankField) else (field.text(),)
            for key, field in self.blanks.items()
        }

    def fields(self) -> list[QWidget]:
        """Return the fields of the visible blanks, in reading order."""
        return [self.blanks[name] for _words, name in self.line.iter_pieces(self.blank_values()) if name]

    def empty_fields(self) -> list[BlankField]:
        """Return the visible fields that have no value yet."""
        return [field for field in self.fields() if isinstance(field, BlankField) and field.is_empty]

    def _on_field_changed(self) -> None:
        self._lay_out()
        self.changed.emit()

    def _lay_out(self) -> None:
        pieces = list(self.line.iter_pieces(self.blank_values()))
        empty = self.empty_fields()
        sentence = "".join("…" if self.blanks.get(name) in empty else words for words, name in pieces)
        for number, field in enumerate(self.fields(), start=1):
            field.setAccessibleName(_("{sentence} Blank {number}", sentence=sentence, number=number))

        shape = [name or words for words, name in pieces]
        if shape != self._shape:
            self._shape = shape
            self._rebuild_flow(pieces)

    def _rebuild_flow(self, pieces: Sequence[tuple[str, str]]) -> None:
        """Lay out the fields and the words between them; each piece is ``(words, name of the blank or "")``."""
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
            for word_text in filter(None, words.removeprefix(",").removesuffix(".").split(" ")):
                word = label(word_text)
                word.setFixedHeight(theme.current().px(32))
                self._words.append(word)
                self._flow.addWidget(word)

        if self.isVisible():
            show_added_widgets(self._flow)
        self._flow.invalidate()
