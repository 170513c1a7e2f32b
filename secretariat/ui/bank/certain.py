"""The lines that are certain: looked through, unticked where one doubts, and accepted at once."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent, QMouseEvent
from PySide6.QtWidgets import QAbstractItemView, QWidget

from secretariat.bank.rows import MatchRow
from secretariat.base.i18n import _, ngettext
from secretariat.ui.bank.lines import certain_columns, certain_text, kinds_text
from secretariat.ui.widgets.basics import KeyCap, boxed, button, column, label, row
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Panel, framed
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView


def key_hints(*hints: tuple[str, str]) -> QWidget:
    """Keys, each with what it does."""
    return boxed(
        row(*(each for key, text in hints for each in (KeyCap(key), label(text, "small"), 6)), None, spacing=6)
    )


class _Table(RowsView):
    """Its ticks are not its selection: only the current row is coloured."""

    toggled = Signal(object)
    entered = Signal()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_Space and self.current_row() is not None:
            self.toggled.emit(self.current_row())
        elif event.key() not in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            super().keyPressEvent(event)
        elif not event.isAutoRepeat():
            self.entered.emit()

    def mousePressEvent(self, event: QMouseEvent) -> None:
        index = self.indexAt(event.position().toPoint())
        if index.isValid() and not index.column() and event.button() == Qt.MouseButton.LeftButton:
            self.selectRow(index.row())
            self.toggled.emit(self.current_row())
        else:
            super().mousePressEvent(event)


class CertainPane(Panel):
    """``accepted`` gives the rows that are ticked; ``ticks_changed`` says that others are ``unticked``."""

    accepted = Signal(object)
    ticks_changed = Signal()

    def __init__(self, *, is_read_only: bool) -> None:
        super().__init__("window", margins=(24, 12, 24, 12), spacing=10)
        self.unticked: set[int] = set()
        self._is_read_only = is_read_only
        self.model = RowsModel(certain_columns(lambda each: each.id not in self.unticked), parent=self)
        self.table = _Table(self.model, row_height=48, name=_("Lines that are certain"))
        self.table.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.title, self._kinds = ElidedLabel("", "title"), ElidedLabel("", "small")
        self.accept = button("", "primary", icon="check", on=self._accept)
        self._hints = key_hints(("Space", _("untick: the line goes to “To decide”")), ("Ctrl+Z", _("undo them all")))
        self.add(row((column(self.title, self._kinds, spacing=0), 1), KeyCap("Return"), self.accept),
                 (framed(self.table), 1), self._hints)  # fmt: skip
        self._hints.setProperty("is_needed", True)
        self.table.toggled.connect(self._toggle)
        self.table.entered.connect(self.accept.click)

    def show_rows(self, rows: Sequence[MatchRow]) -> None:
        """Those of an account, ticked or not."""
        self.model.replace(rows)
        if rows and self.table.current_row() is None:
            self.table.selectRow(0)
        self._say()

    def set_narrow(self, is_narrow: bool) -> None:
        """Where there is little room, the table has it."""
        self._hints.setVisible(not is_narrow)
        self._kinds.setVisible(not is_narrow)
        self.content.setContentsMargins(*((16, 0, 16, 8) if is_narrow else (24, 12, 24, 12)))

    def _ticked(self) -> list[MatchRow]:
        return [each for each in self.model.rows if each.id not in self.unticked]

    def _say(self) -> None:
        rows = self._ticked()
        self.title.setText(certain_text(len(rows)))
        self._kinds.setText(kinds_text(rows))
        self.accept.setText(ngettext("Accept {count} line", "Accept the {count}", len(rows)))
        self.accept.setEnabled(bool(rows) and not self._is_read_only)

    def _toggle(self, line: MatchRow) -> None:
        self.unticked ^= {line.id}
        self.table.viewport().update()
        self._say()
        self.ticks_changed.emit()

    def _accept(self) -> None:
        self.accepted.emit(self._ticked())
