"""Provide a text list to replace ``QListWidget``, whose ``clear()`` can crash in PySide."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, QStringListModel, Qt
from PySide6.QtWidgets import QListView, QWidget

_ROW_FLAGS = Qt.ItemFlag.ItemIsEnabled | Qt.ItemFlag.ItemIsSelectable | Qt.ItemFlag.ItemIsDragEnabled


class TextListModel(QStringListModel):
    """Hold read-only texts, some of which may be headings."""

    _headings: Collection[int] = ()

    def set_texts(self, texts: Sequence[str], headings: Collection[int] = ()) -> None:
        """Replace all rows; those whose numbers are in ``headings`` cannot be selected."""
        self._headings = headings
        self.setStringList(texts)

    def flags(self, index: QModelIndex | QPersistentModelIndex) -> Qt.ItemFlag:
        """Disable the headings and allow drops between rows."""
        if not index.isValid():
            return Qt.ItemFlag.ItemIsDropEnabled  # a dragged row lands between rows, never on one
        return Qt.ItemFlag.NoItemFlags if index.row() in self._headings else _ROW_FLAGS


class TextList(QListView):
    """Show a list of texts. The owner keeps the underlying objects in a Python list of the same order."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._model = TextListModel(self)
        self.setModel(self._model)

    def set_texts(self, texts: Sequence[str], headings: Collection[int] = ()) -> None:
        """Replace all rows, leaving none current; those whose numbers are in ``headings`` cannot be selected."""
        self._model.set_texts(texts, headings)

    def count(self) -> int:
        return self._model.rowCount()

    def currentRow(self) -> int:
        """Return the number of the current row, or -1."""
        return self.currentIndex().row()

    def setCurrentRow(self, row: int) -> None:
        """Select a row, or none with -1."""
        selection = self.selectionModel()
        selection.setCurrentIndex(self._model.index(row), selection.SelectionFlag.ClearAndSelect)
