"""The amounts and the reductions of one scale as they are typed, with their faults and their consequences."""

from __future__ import annotations

from itertools import islice

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QWidget

from secretariat.base.errors import Refusal
from secretariat.base.money import currency
from secretariat.dues.rows.scales import ForecastSheet, ScaleSheet
from secretariat.dues.rules.reductions import Reduction
from secretariat.dues.rules.scales import ScaleLineRow, bracket_faults
from secretariat.ui.dues.brackets import BracketRow, CategoryCard
from secretariat.ui.dues.reductions import ReductionsCard
from secretariat.ui.sight import keep_in_sight
from secretariat.ui.widgets.basics import clear, column, show_added
from secretariat.ui.widgets.tabbing import set_tab_order

Amounts = tuple[tuple[ScaleLineRow, ...], tuple[Reduction, ...]]
_ON = (Qt.Key.Key_Tab, Qt.Key.Key_Return, Qt.Key.Key_Enter)


class ScaleAmounts(QWidget):
    """One card for each category, then the reductions.

    As in a spreadsheet, Tab and Entrée go down the amounts, with Maj up, and the arrows leave one sideways.
    """

    changed = Signal()
    complete_asked = Signal()

    def __init__(self, after: QWidget) -> None:
        """The keyboard comes here ``after`` a field."""
        super().__init__()
        self._after, self._box = after, column(spacing=10)
        self.setLayout(self._box)
        self.cards: list[CategoryCard] = []
        self.reductions: ReductionsCard | None = None
        self._ordered: list[QWidget] = []

    def fill(self, sheet: ScaleSheet, amounts: Amounts, *, is_used: bool) -> None:
        """Show other amounts; those of −1 are still to be typed."""
        lines, rules = amounts
        clear(self._box)
        self.cards = []
        for category in sheet.categories:
            own = tuple(line for line in lines if line.category_id == category.id)
            card = CategoryCard(
                category, own, currency(sheet.currency), is_read_only=is_used, is_brief=bool(sheet.scales)
            )
            for each in card.rows:
                if each.amount.value() == -1:
                    each.amount.set_value(None)
            card.changed.connect(self._touch)
            self._box.addWidget(card)
            self.cards.append(card)
        self.reductions = ReductionsCard(rules, is_read_only=is_used) if rules or not is_used else None
        if self.reductions is not None:
            self._box.addWidget(self.reductions)
            self.reductions.changed.connect(self._touch)
            self.reductions.complete_asked.connect(self.complete_asked)
        show_added(self._box)
        self._order()

    def value(self) -> Amounts:
        """What stands there."""
        lines = tuple(line for card in self.cards for line in card.lines())
        return lines, self.reductions.rules() if self.reductions is not None else ()

    def rows(self) -> list[BracketRow]:
        return [each for card in self.cards for each in card.rows]

    def judge(self, *, with_amounts: bool) -> QWidget | None:
        """Say what is wrong beside each bracket; the first box to correct, if there is one."""
        faults, first = bracket_faults(self.value()[0]), None
        for index, each in enumerate(self.rows()):
            fault = faults.get(index) or (each.amount_fault() if with_amounts or each.is_left_unread else None)
            each.say(fault)
            first = first or (each.wrong if fault is not None else None)
        return first

    def say(self, key: str, fault: Refusal) -> bool:
        """Show a refusal beside the line that a command names, ``lines.2`` or ``reductions.0``, and go there."""
        head, _dot, index = key.partition(".")
        if head == "lines" and index:
            self.rows()[int(index)].say(fault)
            self.rows()[int(index)].wrong.setFocus()
        elif head == "reductions" and self.reductions is not None:
            self.reductions.rows[int(index)].say(fault)
            self.reductions.rows[int(index)].percent.setFocus()
        else:
            return False
        return True

    def show_forecast(self, sheet: ForecastSheet | None) -> None:
        """``sheet`` is that of what stands there; without any, nothing is said."""
        found = sheet.forecast if sheet is not None else None
        effects = iter(found.lines if found else ())
        is_compared = sheet is not None and sheet.forecast.former is not None and not sheet.served
        for card in self.cards:
            card.show_effects(list(islice(effects, len(card.rows))) if found else None, is_compared=is_compared)
        if self.reductions is not None:
            self.reductions.show_forecast(found, sheet.currency if sheet else "")

    def _touch(self) -> None:
        self._order()
        self.changed.emit()

    def _order(self) -> None:
        """What is added later takes its place among the others."""
        controls: list[QWidget] = [self._after]
        for card in self.cards:
            controls.append(card.add_bracket)
            for each in card.rows:
                controls += [each.from_edit, each.to_edit, each.amount, each.remove, each.split]
                each.amount.installEventFilter(self)
        if self.reductions is not None:
            controls.append(self.reductions.add_rule)
            for rule in self.reductions.rows:
                controls += [rule.applied, rule.kind, rule.percent, rule.remove, rule.complete]
        if controls != self._ordered:
            self._ordered = controls
            set_tab_order(self, controls)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() != QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return False
        held, rows = event.modifiers() & ~Qt.KeyboardModifier.KeypadModifier, list(self.rows())
        at = next((at for at, each in enumerate(rows) if each.amount is watched), None)
        if at is None:
            return False
        own, beside = rows[at], list[QWidget]()
        place = None if held or own.amount.hasSelectedText() else own.amount.cursorPosition()
        if event.key() == Qt.Key.Key_Backtab or (event.key() in _ON and held == Qt.KeyboardModifier.ShiftModifier):
            beside = [each.amount for each in rows[:at][-1:]]
        elif event.key() in _ON and not held:
            beside = [each.amount for each in rows[at + 1 :][:1]]
        elif event.key() == Qt.Key.Key_Left and place == 0:
            beside = [own.to_edit]
        elif event.key() == Qt.Key.Key_Right and place == len(own.amount.text()):
            beside = [own.remove]
        if (following := next((each for each in beside if each.isVisibleTo(self)), None)) is None:
            return False
        following.setFocus(Qt.FocusReason.TabFocusReason)
        keep_in_sight(following)
        return True
