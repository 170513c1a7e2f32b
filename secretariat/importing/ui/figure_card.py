"""Show every column of sums or counts of an imported table, with its total and its meaning."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLabel, QSizePolicy, QWidget

from secretariat.core.i18n import _
from secretariat.importing.figure_columns import FigureColumn
from secretariat.importing.ui.choosers import ROW_HEIGHT, ImportChooser, ImportRowList
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import label, row, set_shown, wrap_layout
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel

_VISIBLE_COLUMNS = 4


class FigureCard(Panel):
    """The card of the columns of figures, which is hidden if there are none.

    It keeps no answer. ``answered`` gives a column's position and the key that the user chose; the caller reads the
    table again and calls ``show_columns``.
    """

    answered = Signal(int, str)

    def __init__(self, *, scrolls: bool = True) -> None:
        super().__init__("soft", margins=(14, 8, 14, 8), spacing=4)
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Maximum)
        self.choosers: dict[int, ImportChooser] = {}
        self.totals: dict[int, QLabel] = {}
        self._scrolls = scrolls
        self._titles: list[tuple[int, str]] = []
        self._open_questions: dict[int, str] = {}
        self._list = ImportRowList()
        self.add(label(_("What do these figures mean?"), "strong"), self._list)
        self.hide()

    def show_columns(self, columns: Sequence[FigureColumn], currency: str) -> None:
        """Show the columns with their meanings. The controls, and so the focus, stay if the columns do."""
        titles = [(column.position, column.header) for column in columns]
        if titles != self._titles:
            self._titles = titles
            self._build_rows(columns)

        for column in columns:
            self.totals[column.position].setText(column.format_total(currency))
            self._show_meaning(column)
        self._open_questions = {
            column.position: column.format_question(currency) for column in columns if column.is_open
        }
        set_shown(self, bool(columns))

    def _build_rows(self, columns: Sequence[FigureColumn]) -> None:
        self.choosers = {}
        self.totals = {}
        self._list.show_rows([self._build_row(column) for column in columns])
        shown_count = min(len(columns), _VISIBLE_COLUMNS) if self._scrolls else len(columns)
        self._list.setFixedHeight(theme.current().px(ROW_HEIGHT) * shown_count)

    def _build_row(self, column: FigureColumn) -> QWidget:
        total = self.totals[column.position] = label("")
        chooser = ImportChooser(_("Field for the column “{column}”", column=column.header))
        self.choosers[column.position] = chooser
        chooser.currentIndexChanged.connect(lambda: self.answered.emit(column.position, chooser.key()))
        return wrap_layout(row((ElidedLabel(column.header), 1), total, chooser))

    def _show_meaning(self, column: FigureColumn) -> None:
        options = [(choice.key, _(choice.title)) for choice in column.choices]
        if column.is_open:
            options.insert(0, ("", _("Choose…")))

        chooser = self.choosers[column.position]
        chooser.blockSignals(True)
        chooser.set_options(options)
        chooser.choose(column.meaning)
        chooser.setEnabled(not column.is_fixed)
        chooser.blockSignals(False)

    @property
    def is_complete(self) -> bool:
        return not self._open_questions

    def focus_problem(self) -> str:
        """Focus the first column that waits and return its question; empty if all have a meaning."""
        for position, question in self._open_questions.items():
            self.choosers[position].setFocus()
            self._list.ensureWidgetVisible(self.choosers[position])
            return _("First answer this question: {question}", question=question)
        return ""
