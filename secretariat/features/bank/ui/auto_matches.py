"""Show the bank lines with a certain match, for review and bulk acceptance."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QBoxLayout

from secretariat.core.i18n import _, ngettext
from secretariat.core.roles import Permission
from secretariat.features.bank.rows import ReconciliationLineRow
from secretariat.features.bank.ui.certain_match_columns import build_certain_match_columns, format_match_kind_counts
from secretariat.features.bank.ui.key_hints import build_key_hints
from secretariat.features.bank.ui.statement_line_columns import format_certain_count
from secretariat.features.bank.ui.tick_table import BankTickTable
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import KeyCap, button, column, row, wrap_layout
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel, wrap_in_card
from secretariat.ui.widgets.table_model import RowTableModel

_MARGINS = (24, 12, 24, 12)
_NARROW_MARGINS = (16, 0, 16, 8)


class CertainMatchesPane(Panel):
    """List the certain matches with check boxes.

    ``accepted`` carries the ticked rows; ``ticks_changed`` is emitted when ``unticked`` changes.
    """

    accepted = Signal(object)
    ticks_changed = Signal()

    def __init__(self) -> None:
        super().__init__("window", margins=_MARGINS, spacing=10)
        self.unticked: set[int] = set()
        self.model = RowTableModel(build_certain_match_columns(self._is_ticked), parent=self)
        self.table = BankTickTable(self.model, self._is_ticked, row_height=48, name=_("Automatic matches"))

        self.title = ElidedLabel("", "title")
        self._kinds = ElidedLabel("", "small")
        self.accept = button("", "primary", icon="check", on=self._accept)
        self._hints = build_key_hints(
            ("Space", _("untick to match the line separately")), ("Ctrl+Z", _("undo them all"))
        )

        self.accept_box = wrap_layout(row(KeyCap("Return"), self.accept))
        self._head_row = row((column(self.title, self._kinds, spacing=0), 1), self.accept_box)
        self._head = wrap_layout(self._head_row)
        self.add(self._head, (wrap_in_card(self.table), 1), self._hints)
        self._hints.setProperty("is_needed", True)

        self.table.ticked.connect(self._on_ticked)
        self.table.submitted.connect(self.accept.click)

    def show_rows(self, rows: Sequence[ReconciliationLineRow]) -> None:
        """Show an account's certain matches, keeping their tick states."""
        self.model.replace(rows)
        if rows and self.table.current_row() is None:
            self.table.selectRow(0)
        self._update_summary()

    def set_narrow(self, is_narrow: bool, bar: QBoxLayout) -> None:
        """Switch the narrow layout, which hides the header and hints and moves the accept button to ``bar``."""
        target_layout = bar if is_narrow else self._head_row
        if target_layout.indexOf(self.accept_box) < 0:
            target_layout.addWidget(self.accept_box)

        self._hints.setVisible(not is_narrow)
        self._head.setVisible(not is_narrow)
        self.content.setContentsMargins(*(_NARROW_MARGINS if is_narrow else _MARGINS))

    def _is_ticked(self, line: ReconciliationLineRow) -> bool:
        return line.id not in self.unticked

    def _get_ticked_rows(self) -> list[ReconciliationLineRow]:
        return list(filter(self._is_ticked, self.model.rows))

    def _update_summary(self) -> None:
        rows = self._get_ticked_rows()
        self.title.setText(format_certain_count(len(rows)))
        self._kinds.setText(format_match_kind_counts(rows))
        self.accept.setText(ngettext("Accept {count} line", "Accept {count} lines", len(rows)))
        self.accept.setEnabled(bool(rows))

    def _on_ticked(self, lines: Sequence[ReconciliationLineRow], is_ticked: bool) -> None:
        ids = {line.id for line in lines}
        self.unticked = self.unticked - ids if is_ticked else self.unticked | ids
        self._update_summary()
        self.ticks_changed.emit()

    @needs(Permission.MONEY)
    def _accept(self) -> None:
        self.accepted.emit(self._get_ticked_rows())
