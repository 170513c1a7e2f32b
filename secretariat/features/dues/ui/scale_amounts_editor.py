"""Edit the amounts and reductions of a dues scale, with inline errors and forecast effects."""

from __future__ import annotations

from itertools import islice

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import UserError
from secretariat.core.money import get_currency
from secretariat.features.dues.rows.scales import ForecastDetail, ScaleDetail
from secretariat.features.dues.rules.reductions import Reduction
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow, find_bracket_errors
from secretariat.features.dues.ui.scale_bracket_editor import BracketRow, ScaleCategoryCard
from secretariat.features.dues.ui.scale_reductions_editor import ReductionsCard
from secretariat.ui.ensure_visible import scroll_into_view
from secretariat.ui.widgets.basic_controls import clear_layout, column, show_added_widgets
from secretariat.ui.widgets.tab_key_navigation import set_tab_order

Amounts = tuple[tuple[ScaleLineRow, ...], tuple[Reduction, ...]]
_NEXT_KEYS = (Qt.Key.Key_Tab, Qt.Key.Key_Return, Qt.Key.Key_Enter)


class ScaleAmountsEditor(QWidget):
    """Show one card per category, then the reductions.

    As in a spreadsheet, Tab and Enter move down the amounts (up with Shift), and the arrow keys leave a field sideways.
    """

    changed = Signal()
    complete_requested = Signal()

    def __init__(self, after: QWidget) -> None:
        """Create the editor, placed ``after`` the given widget in the tab order."""
        super().__init__()
        self._after, self._box = after, column(spacing=10)
        self.setLayout(self._box)
        self.cards: list[ScaleCategoryCard] = []
        self.reductions: ReductionsCard | None = None
        self._tab_order: list[QWidget] = []

    def set_amounts(self, detail: ScaleDetail, amounts: Amounts, *, is_used: bool) -> None:
        """Rebuild the cards for a scale's lines and reductions; amounts of −1 are shown as empty."""
        lines, rules = amounts
        clear_layout(self._box)
        self.cards = []
        for category in detail.categories:
            category_lines = tuple(line for line in lines if line.category_id == category.id)
            card = ScaleCategoryCard(
                category,
                category_lines,
                get_currency(detail.currency),
                is_read_only=is_used,
                is_brief=bool(detail.scales),
            )
            for bracket in card.rows:
                if bracket.amount.value() == -1:
                    bracket.amount.set_value(None)
            card.changed.connect(self._on_edited)
            self._box.addWidget(card)
            self.cards.append(card)
        self.reductions = ReductionsCard(rules, is_read_only=is_used) if rules or not is_used else None
        if self.reductions is not None:
            self._box.addWidget(self.reductions)
            self.reductions.changed.connect(self._on_edited)
            self.reductions.complete_requested.connect(self.complete_requested)
        show_added_widgets(self._box)
        self._update_tab_order()

    def value(self) -> Amounts:
        """Return the (scale lines, reductions) currently entered."""
        lines = tuple(line for card in self.cards for line in card.lines())
        return lines, self.reductions.rules() if self.reductions is not None else ()

    def rows(self) -> list[BracketRow]:
        return [bracket for card in self.cards for bracket in card.rows]

    def validate(self, *, with_amounts: bool) -> QWidget | None:
        """Show the error of each bracket and return the first invalid field, or None."""
        errors, first = find_bracket_errors(self.value()[0]), None
        for index, bracket in enumerate(self.rows()):
            error = errors.get(index) or (
                bracket.find_amount_error() if with_amounts or bracket.has_unparsed_amount else None
            )
            bracket.show_error(error)
            first = first or (bracket.invalid_field if error is not None else None)
        return first

    def show_error(self, key: str, error: UserError) -> bool:
        """Show an error at the row keyed like ``lines.2`` or ``reductions.0``, and focus it.

        Returns False for any other key.
        """
        head, _dot, index = key.partition(".")
        if head == "lines" and index:
            self.rows()[int(index)].show_error(error)
            self.rows()[int(index)].invalid_field.setFocus()
        elif head == "reductions" and self.reductions is not None:
            self.reductions.rows[int(index)].show_error(error)
            self.reductions.rows[int(index)].percent.setFocus()
        else:
            return False
        return True

    def show_forecast(self, detail: ForecastDetail | None) -> None:
        """Show the forecast effect beside each amount and rule; None clears the effects."""
        forecast = detail.forecast if detail is not None else None
        effects = iter(forecast.lines if forecast else ())
        is_compared = detail is not None and detail.forecast.former is not None and not detail.served
        for card in self.cards:
            card.show_effects(list(islice(effects, len(card.rows))) if forecast else None, is_compared=is_compared)
        if self.reductions is not None:
            self.reductions.show_forecast(forecast, detail.currency if detail else "")

    def _on_edited(self) -> None:
        self._update_tab_order()
        self.changed.emit()

    def _update_tab_order(self) -> None:
        """Rebuild the tab order, so that rows added later are in sequence."""
        controls: list[QWidget] = [self._after]
        for card in self.cards:
            controls.append(card.add_bracket)
            for bracket in card.rows:
                controls += [bracket.from_edit, bracket.to_edit, bracket.amount, bracket.remove, bracket.split]
                bracket.amount.installEventFilter(self)
        if self.reductions is not None:
            controls.append(self.reductions.add_rule)
            for rule in self.reductions.rows:
                controls += [rule.applied, rule.kind, rule.percent, rule.remove, rule.complete]
        if controls != self._tab_order:
            self._tab_order = controls
            set_tab_order(self, controls)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Move the focus by keyboard from an amount to the next, the previous or a control beside it."""
        if event.type() != QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return False
        modifiers, rows = event.modifiers() & ~Qt.KeyboardModifier.KeypadModifier, list(self.rows())
        index = next((index for index, bracket in enumerate(rows) if bracket.amount is watched), None)
        if index is None:
            return False
        current, targets = rows[index], list[QWidget]()
        cursor = None if modifiers or current.amount.hasSelectedText() else current.amount.cursorPosition()
        if event.key() == Qt.Key.Key_Backtab or (
            event.key() in _NEXT_KEYS and modifiers == Qt.KeyboardModifier.ShiftModifier
        ):
            targets = [bracket.amount for bracket in rows[:index][-1:]]
        elif event.key() in _NEXT_KEYS and not modifiers:
            targets = [bracket.amount for bracket in rows[index + 1 :][:1]]
        elif event.key() == Qt.Key.Key_Left and cursor == 0:
            targets = [current.to_edit]
        elif event.key() == Qt.Key.Key_Right and cursor == len(current.amount.text()):
            targets = [current.remove]
        if (following := next((target for target in targets if target.isVisibleTo(self)), None)) is None:
            return False
        following.setFocus(Qt.FocusReason.TabFocusReason)
        scroll_into_view(following)
        return True
