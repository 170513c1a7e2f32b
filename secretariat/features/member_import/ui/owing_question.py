"""Ask who still owes the season's dues, when a list says nothing of payments."""

from PySide6.QtCore import QSignalBlocker, Signal
from PySide6.QtWidgets import QCheckBox, QGridLayout, QSizePolicy

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money, join_details
from secretariat.features.member_import.rows import ImportReport, ListedDebt
from secretariat.features.member_import.ui.question_rows import ImportChoiceRow
from secretariat.ui.widgets.basic_controls import column, label, wrap_layout
from secretariat.ui.widgets.layout_containers import Panel

_COLUMN_COUNT = 4
_MAX_NAMED_COUNT = 3
_PAID_ELSEWHERE = "elsewhere"
_ALL_PAID = "all paid"


def _format_question(report: ImportReport) -> str:
    """Word the question, naming or counting those whom it concerns unless they are the whole list."""
    season = report.season.label
    count = sum(len(debt.line_keys) for debt in report.debts)
    if count >= report.member_count:
        return _("This list shows no payment. Does everybody still owe the {season} dues?", season=season)

    if count <= _MAX_NAMED_COUNT:
        members = ", ".join(debt.names for debt in report.debts)
    else:
        members = _("{number} members out of {total}", number=count, total=report.member_count)
    return _("This list adds {season} dues for {members}. Are they still to be paid?", season=season, members=members)


class ImportOwingQuestion(Panel):
    """Ask whether everybody still owes and, if not, show one tick box per due. No answer is proposed."""

    changed = Signal()

    def __init__(self) -> None:
        super().__init__("soft", margins=(14, 6, 14, 6), spacing=4)
        self.boxes: dict[ListedDebt, QCheckBox] = {}
        self._debts: tuple[ListedDebt, ...] = ()
        self._currency = ""
        self._ticked_keys: set[int] = set()

        options: list[tuple[bool | str | None, str]] = [
            (None, _("Choose…")),
            (True, _("Yes, everybody")),
            (_PAID_ELSEWHERE, _("Payments in another file")),
            (False, _("No, some have already paid")),
            (_ALL_PAID, _("No, everybody has paid")),
        ]
        self.everybody = ImportChoiceRow(_("Still to pay"), options)
        self.everybody.answer.currentIndexChanged.connect(self._on_answered)

        self._grid = QGridLayout()
        self._grid.setVerticalSpacing(0)
        for index in range(_COLUMN_COUNT):
            self._grid.setColumnStretch(index, 1)
        hint = _(
            "Tick those who still owe. The others will be up to date. "
            "Their dues count as income once you enter or import their payments."
        )
        self._list = wrap_layout(column(label(hint, wrap=True), self._grid, spacing=4))
        self.add(self.everybody, self._list)
        self.hide()

    def show_question(self, report: ImportReport, currency: str) -> None:
        """Show the question if the import creates debts. Ticks stay when the amounts or the households change."""
        self._debts = report.debts
        self._currency = currency
        self.everybody.ask(_format_question(report))
        self._show_boxes()
        self.setVisible(bool(report.debts))

    def _on_answered(self) -> None:
        self._show_boxes()
        self.changed.emit()

    def _show_boxes(self) -> None:
        debts = self._debts if self.everybody.answer.value() is False else ()
        self._list.setVisible(bool(debts))
        if debts == tuple(self.boxes):
            return

        for box in self.boxes.values():
            self._grid.removeWidget(box)
            box.hide()
            box.deleteLater()

        # The names run down each column, in the order of her sheet.
        self.boxes = {debt: self._build_box(debt) for debt in debts}
        row_count = (len(debts) + _COLUMN_COUNT - 1) // _COLUMN_COUNT
        for index, box in enumerate(self.boxes.values()):
            self._grid.addWidget(box, index % row_count, index // row_count)
            box.show()

    def _build_box(self, debt: ListedDebt) -> QCheckBox:
        text = join_details(debt.names, format_money(debt.amount, self._currency))
        box = QCheckBox(text.replace("&", "&&"))
        box.setToolTip(text)
        box.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        box.setChecked(not debt.line_keys.isdisjoint(self._ticked_keys))
        box.toggled.connect(lambda is_ticked: self._tick(debt, is_ticked))
        return box

    def _tick(self, debt: ListedDebt, is_ticked: bool) -> None:
        if is_ticked:
            self._ticked_keys |= debt.line_keys
        else:
            self._ticked_keys -= debt.line_keys
        self.changed.emit()

    def answer(self) -> frozenset[int] | None:
        """Return the keys of the lines that still owe, or None unless the user said that some have paid."""
        if self.everybody.answer.value() == _ALL_PAID:
            return frozenset()
        return frozenset(self._ticked_keys) if self.everybody.answer.value() is False else None

    def restore(self, line_keys: frozenset[int] | None) -> None:
        """Put back an earlier :meth:`answer`; None leaves the question open."""
        self._debts = ()
        self._ticked_keys = set(line_keys or ())
        with QSignalBlocker(self):
            self.everybody.answer.set_value(None if line_keys is None else False)
        self._show_boxes()

    def focus_problem(self) -> str:
        """Focus the question if it is asked and not answered, and return what to do; empty otherwise."""
        if self.boxes and not any(box.isChecked() for box in self.boxes.values()):
            next(iter(self.boxes.values())).setFocus()
            return _("Tick those who still owe, or answer “No, everybody has paid”.")
        if not self._debts or self.everybody.answer.value() is not None:
            return ""
        self.everybody.answer.setFocus()
        return _("Say whether everybody still owes their dues.")
