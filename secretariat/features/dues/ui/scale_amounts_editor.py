"""Edit all the amounts and reductions of a dues scale, with inline errors."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.money import get_currency
from secretariat.features.dues.rows.scales import ScaleDetail
from secretariat.features.dues.rules.reductions import (
    Reduction,
)
from secretariat.features.dues.rules.scale_brackets import (
    ScaleLineRow,
    find_bracket_errors,
)
from secretariat.features.dues.ui.error_keys import parse_row_key
from secretariat.features.dues.ui.scale_category_card import (
    MISSING_AMOUNT,
    BracketRow,
    ScaleCategoryCard,
)
from secretariat.features.dues.ui.scale_reductions_card import ReductionsCard
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.ui.ensure_visible import scroll_into_view
from secretariat.ui.widgets.basic_controls import (
    button,
    clear_layout,
    column,
    row,
    show_added_widgets,
)
from secretariat.ui.widgets.tab_key_navigation import set_tab_order

Amounts = tuple[tuple[ScaleLineRow, ...], tuple[Reduction, ...]]
"""The (lines, reductions) of a scale."""

_NEXT_KEYS = (Qt.Key.Key_Tab, Qt.Key.Key_Return, Qt.Key.Key_Enter)


class ScaleAmountsEditor(QWidget):
    """Show one card per category, then the reductions.

    As in a spreadsheet, Tab and Enter move down the amounts (up with Shift), and the arrow keys leave a field sideways.
    """

    changed = Signal()

    def __init__(self, after: QWidget) -> None:
        """Create the editor, placed ``after`` the given widget in the tab order."""
        super().__init__()
        self._after = after
        self._measure = SizeMeasure.HEADCOUNT
        self._taxation: Taxation | None = None
        self._box = column(spacing=10)
        self._reductions_box = column()
        self.add_rate = button(_("Add a rate"), "link", icon="plus", compact=True)
        self.activities_link = button(_("Activities charged on top of the rate…"), "link", compact=True)
        self.setLayout(
            column(self._box, row(self.add_rate, None, self.activities_link), self._reductions_box, spacing=6)
        )
        self.cards: list[ScaleCategoryCard] = []
        self.reductions: ReductionsCard | None = None
        self._tab_order: list[QWidget] = []

    def set_amounts(self, detail: ScaleDetail, amounts: Amounts, *, is_used: bool) -> None:
        """Rebuild the cards for a scale's lines and reductions; a ``MISSING_AMOUNT`` is shown as an empty field."""
        lines, rules = amounts
        clear_layout(self._box)
        clear_layout(self._reductions_box)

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
                if bracket.amount.value() == MISSING_AMOUNT:
                    bracket.amount.set_value(None)
            card.set_taxation(self._taxation)
            card.set_measure(self._measure)
            card.changed.connect(self._on_edited)
            self._box.addWidget(card)
            self.cards.append(card)

        self.reductions = ReductionsCard(rules, is_read_only=is_used) if rules or not is_used else None
        if self.reductions is not None:
            self._reductions_box.addWidget(self.reductions)
            self.reductions.changed.connect(self._on_edited)

        show_added_widgets(self._box)
        show_added_widgets(self._reductions_box)
        self._update_tab_order()

    def set_taxation(self, taxation: Taxation | None) -> None:
        self._taxation = taxation
        for card in self.cards:
            card.set_taxation(taxation)

    def set_measure(self, measure: SizeMeasure) -> None:
        self._measure = measure
        for card in self.cards:
            card.set_measure(measure)

    def value(self) -> Amounts:
        """Return the (scale lines, reductions) currently entered."""
        lines = tuple(line for card in self.cards for line in card.lines())
        return lines, self.reductions.rules() if self.reductions is not None else ()

    def rows(self) -> list[BracketRow]:
        return [bracket for card in self.cards for bracket in card.rows]

    def describe_bounds_error(self) -> str:
        """Return the first error in the bounds of the brackets, or an empty string."""
        return str(next(iter(self._find_bounds_errors().values()), ""))

    def _find_bounds_errors(self) -> Mapping[int, UserError]:
        lines, _rules = self.value()
        return find_bracket_errors(lines)

    def validate(self, *, with_amounts: bool) -> QWidget | None:
        """Show the error of each bracket and return the first invalid field, or None."""
        bounds_errors = self._find_bounds_errors()
        first_invalid = None
        for index, bracket in enumerate(self.rows()):
            error = bounds_errors.get(index)
            if error is None and (with_amounts or bracket.has_unparsed_amount):
                error = bracket.find_amount_error()

            # A half-typed bound is often wrong, and a message under it would move the other rows at each key.
            bracket.show_error(error, with_message=with_amounts or index not in bounds_errors)
            if error is not None and first_invalid is None:
                first_invalid = bracket.invalid_field
        return first_invalid

    def show_error(self, key: str, error: UserError) -> bool:
        """Show an error at the row keyed like ``lines.2`` or ``reductions.0``, and focus it.

        Returns False for any other key.
        """
        field, index = parse_row_key(key)
        if index is None:
            return False

        if field == "lines":
            bracket = self.rows()[index]
            bracket.show_error(error)
            bracket.invalid_field.setFocus()
        elif field == "reductions" and self.reductions is not None:
            rule_row = self.reductions.rows[index]
            rule_row.show_error(error)
            rule_row.percent.setFocus()
        else:
            return False
        return True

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
                controls.append(bracket.never_reduced)
                bracket.amount.installEventFilter(self)

        controls += [self.add_rate, self.activities_link]
        if self.reductions is not None:
            controls.append(self.reductions.add_rule)
            for rule in self.reductions.rows:
                controls += [rule.applied, rule.kind, rule.percent, rule.remove]

        if controls != self._tab_order:
            self._tab_order = controls
            set_tab_order(self, controls)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Move the focus by keyboard from an amount to the next, the previous or a control beside it."""
        if event.type() != QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return False
        rows = self.rows()
        index = next((index for index, bracket in enumerate(rows) if bracket.amount is watched), None)
        if index is None:
            return False

        target = _find_focus_target(rows, index, event)
        if target is None or not target.isVisibleTo(self):
            return False
        target.setFocus(Qt.FocusReason.TabFocusReason)
        scroll_into_view(target)
        return True


def _find_focus_target(rows: Sequence[BracketRow], index: int, event: QKeyEvent) -> QWidget | None:
    """Return the control to which a key leads from the amount of the row ``index``, or None."""
    key = event.key()
    modifiers = event.modifiers() & ~Qt.KeyboardModifier.KeypadModifier
    if key == Qt.Key.Key_Backtab or (key in _NEXT_KEYS and modifiers == Qt.KeyboardModifier.ShiftModifier):
        return rows[index - 1].amount if index > 0 else None
    if modifiers:
        return None
    if key in _NEXT_KEYS:
        return rows[index + 1].amount if index + 1 < len(rows) else None

    bracket = rows[index]
    if bracket.amount.hasSelectedText():
        return None
    if key == Qt.Key.Key_Left and bracket.amount.cursorPosition() == 0:
        return bracket.to_edit
    if key == Qt.Key.Key_Right and bracket.amount.cursorPosition() == len(bracket.amount.text()):
        return bracket.remove
    return None
