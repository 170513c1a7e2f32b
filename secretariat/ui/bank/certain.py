"""The lines that are certain: looked through, unticked where one doubts, and accepted at once."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QBoxLayout, QWidget

from secretariat.bank.rows import MatchRow
from secretariat.base.i18n import _, ngettext
from secretariat.ui.bank.lines import certain_columns, certain_text, kinds_text
from secretariat.ui.widgets.basics import KeyCap, boxed, button, column, label, row
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Panel, framed
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_ticked import TickedRowsView


def key_hints(*hints: tuple[str, str]) -> QWidget:
    """Keys, each with what it does."""
    return boxed(
        row(*(each for key, text in hints for each in (KeyCap(key), label(text, "small"), 6)), None, spacing=6)
    )


class _Table(TickedRowsView):
    entered = Signal()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() not in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            super().keyPressEvent(event)
        elif not event.isAutoRepeat():
            self.entered.emit()


class CertainPane(Panel):
    """``accepted`` gives the rows that are ticked; ``ticks_changed`` says that others are ``unticked``."""

    accepted = Signal(object)
    ticks_changed = Signal()

    def __init__(self, *, is_read_only: bool) -> None:
        super().__init__("window", margins=(24, 12, 24, 12), spacing=10)
        self.unticked: set[int] = set()
        self._is_read_only = is_read_only
        self.model = RowsModel(certain_columns(self._is_ticked), parent=self)
        self.table = _Table(self.model, self._is_ticked, row_height=48, name=_("Lines that are certain"))
        self.title, self._kinds = ElidedLabel("", "title"), ElidedLabel("", "small")
        self.accept = button("", "primary", icon="check", on=self._accept)
        self._hints = key_hints(("Space", _("untick: the line goes to “To decide”")), ("Ctrl+Z", _("undo them all")))
        self.accepting = boxed(row(KeyCap("Return"), self.accept))
        self._head_row = row((column(self.title, self._kinds, spacing=0), 1), self.accepting)
        self._head = boxed(self._head_row)
        self.add(self._head, (framed(self.table), 1), self._hints)
        self._hints.setProperty("is_needed", True)
        self.table.ticked.connect(self._tick)
        self.table.entered.connect(self.accept.click)

    def show_rows(self, rows: Sequence[MatchRow]) -> None:
        """Those of an account, ticked or not."""
        self.model.replace(rows)
        if rows and self.table.current_row() is None:
            self.table.selectRow(0)
        self._say()

    def set_narrow(self, is_narrow: bool, bar: QBoxLayout) -> None:
        """Where there is little room, the table has it, and ``accepting`` stands at the end of the ``bar``."""
        if (place := bar if is_narrow else self._head_row).indexOf(self.accepting) < 0:
            place.addWidget(self.accepting)
        self._hints.setVisible(not is_narrow)
        self._head.setVisible(not is_narrow)
        self.content.setContentsMargins(*((16, 0, 16, 8) if is_narrow else (24, 12, 24, 12)))

    def _is_ticked(self, line: MatchRow) -> bool:
        return line.id not in self.unticked

    def _ticked(self) -> list[MatchRow]:
        return list(filter(self._is_ticked, self.model.rows))

    def _say(self) -> None:
        rows = self._ticked()
        self.title.setText(certain_text(len(rows)))
        self._kinds.setText(kinds_text(rows))
        self.accept.setText(ngettext("Accept {count} line", "Accept the {count}", len(rows)))
        self.accept.setEnabled(bool(rows) and not self._is_read_only)

    def _tick(self, lines: Sequence[MatchRow], is_ticked: bool) -> None:
        ids = {each.id for each in lines}
        self.unticked = self.unticked - ids if is_ticked else self.unticked | ids
        self._say()
        self.ticks_changed.emit()

    def _accept(self) -> None:
        self.accepted.emit(self._ticked())
