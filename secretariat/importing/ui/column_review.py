"""Show each column of an imported table with the field that it fills."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, Qt, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QLabel, QSizePolicy, QWidget

from secretariat.core.i18n import _
from secretariat.formats.table_types import format_column_title
from secretariat.importing.fields import ColumnMatch, ImportField
from secretariat.importing.ui.choosers import CHOOSER_WIDTH, ImportChooser, ImportRowList
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import (
    column,
    divider_line,
    fill_layout,
    label,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.text_list import TextListModel

_SAMPLE_COUNT = 4
_MARK_WIDTH = 76


class FieldChoice(NamedTuple):
    """Offer something other than an ``ImportField``, under a translated label. Without a key, it is a heading."""

    key: str | None
    label: str
    is_repeatable: bool = True


class _ChoiceModel(TextListModel):
    """Hold the options of many choosers, with their keys under ``UserRole``."""

    def __init__(self, parent: QWidget, choices: Sequence[ImportField | FieldChoice]) -> None:
        super().__init__(parent)
        self.choices = choices
        headings = {number for number, choice in enumerate(choices) if choice.key is None}
        self.set_texts([choice.label for choice in choices], headings)

    def data(self, index: QModelIndex | QPersistentModelIndex, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        if role == Qt.ItemDataRole.UserRole and index.isValid():
            return self.choices[index.row()].key
        return super().data(index, role)


class _SampleCells(ElidedLabel):
    """Show as many different cells of a column as fit whole, and at least one."""

    def __init__(self, cells: Sequence[str]) -> None:
        super().__init__("", "muted")
        self._cells = list(dict.fromkeys(" ".join(cell.split()) for cell in cells if cell.strip()))[:_SAMPLE_COUNT]

    def resizeEvent(self, event: QResizeEvent) -> None:
        texts = ["  ·  ".join(self._cells[:count]) for count in range(1, len(self._cells) + 1)] or [""]
        fitting = [text for text in texts if self.fontMetrics().horizontalAdvance(text) < self.width()]
        self.setText(fitting[-1] if fitting else texts[0])
        super().resizeEvent(event)


class ColumnReview(QWidget):
    """List the columns of a table, each with a few of its cells and a choice of field.

    ``field_chosen`` gives the position of the column that the user changed, just before ``mapping_changed``.
    """

    field_chosen = Signal(int)
    mapping_changed = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.choosers: list[ImportChooser] = []
        self.marks: list[QLabel] = []
        self._unsure_positions: set[int] = set()
        self._choices = _ChoiceModel(self, ())
        self._list = ImportRowList()

        target = label(_("Import as"), "small")
        target.setFixedWidth(theme.current().px(CHOOSER_WIDTH))
        heading = row(12, (label(_("Column of the file"), "small"), 2), (label(_("Examples"), "small"), 3))
        fill_layout(heading, theme.current().px(_MARK_WIDTH) + 8, target, 12)
        self.setLayout(column(heading, divider_line(), (self._list, 1), spacing=6))

    def set_table(
        self,
        headers: Sequence[str],
        sample_rows: Sequence[Sequence[str]],
        fields: Sequence[ImportField | FieldChoice],
        matches: Sequence[ColumnMatch],
    ) -> None:
        """Show a table with the proposed field of each column."""
        previous = self._choices
        self._choices = _ChoiceModel(self, [FieldChoice("", _("— not imported —")), *fields])
        self.choosers = []
        self.marks = []
        self._unsure_positions = {position for position, match in enumerate(matches) if not match.is_sure}

        rows = []
        for position, (header, match) in enumerate(zip(headers, matches, strict=True)):
            cells = [sample[position] for sample in sample_rows if position < len(sample)]
            rows.append(self._build_row(format_column_title(header, position), cells, match))
        self._list.show_rows(rows)
        previous.deleteLater()

    def _build_row(self, title: str, cells: Sequence[str], match: ColumnMatch) -> QWidget:
        chooser = ImportChooser(_("Field for the column “{column}”", column=title))
        chooser.setModel(self._choices)
        chooser.choose(match.key)
        chooser.activated.connect(self._on_field_chosen)
        mark = label("" if match.is_sure else _("To check"), "small", tone="warn")
        mark.setFixedWidth(theme.current().px(_MARK_WIDTH))
        self.choosers.append(chooser)
        self.marks.append(mark)

        title_label = ElidedLabel(title, "strong")
        sample = _SampleCells(cells)
        for text in (title_label, sample):
            text.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        return wrap_layout(row((title_label, 2), (sample, 3), mark, chooser, margins=(12, 0)))

    def _on_field_chosen(self, index: int) -> None:
        chooser = self.sender()
        assert isinstance(chooser, ImportChooser)
        position = self.choosers.index(chooser)

        if not self._choices.choices[index].is_repeatable:
            for other in self.choosers:
                if other is not chooser and other.key() == chooser.key():
                    other.choose("")

        self._unsure_positions.discard(position)
        self.marks[position].setText("")
        self.field_chosen.emit(position)
        self.mapping_changed.emit()

    def keys(self) -> tuple[str, ...]:
        """Return the field key of each column, empty for a column that is not imported."""
        return tuple(chooser.key() for chooser in self.choosers)

    def set_keys(self, keys: Sequence[str]) -> None:
        """Select a field for each column, without emitting a signal."""
        for chooser, key in zip(self.choosers, keys, strict=True):
            chooser.choose(key)

    def take_focus(self) -> None:
        """Focus the first column to check, or else the first column."""
        doubtful = [self.choosers[position] for position in sorted(self._unsure_positions)]
        if choosers := doubtful or self.choosers:
            choosers[0].setFocus()
            self._list.ensureWidgetVisible(choosers[0])
