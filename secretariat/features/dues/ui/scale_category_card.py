"""Edit the amounts of one category of a scale, bracket by bracket."""

from __future__ import annotations

from decimal import Decimal

from PySide6.QtCore import QRegularExpression, Signal
from PySide6.QtGui import QRegularExpressionValidator
from PySide6.QtWidgets import QLabel, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.money import Currency
from secretariat.features.dues.rows.scales import CategoryChoice
from secretariat.features.dues.rules.scale_brackets import (
    BracketStartError,
    InvalidBracketError,
    ScaleLineRow,
)
from secretariat.features.dues.ui.shared.rates_editor import build_never_reduced_box
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.ui.shared.price_fields import PriceEdit
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    icon_button,
    label,
    row,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.value_edits import SelectOnFocusEdit

LEAD_WIDTH = 296
AMOUNT_WIDTH = 112
MISSING_AMOUNT = Decimal(-1)  # stands for an empty field in a scale line, and fails validation


class BracketRow(QWidget):
    """Edit the bounds and amount of one bracket and show its error; an empty upper bound is unlimited."""

    edited = Signal()
    upper_bound_changed = Signal(int)
    remove_requested = Signal()

    def __init__(self, line: ScaleLineRow | None, currency: Currency, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.from_edit = _build_number_edit(_("Lower bound"), line.from_headcount if line else 0)
        self.to_edit = _build_number_edit(_("Upper bound"), line.to_headcount if line else None)
        self.to_edit.setPlaceholderText(_("and more"))
        self.amount = with_accessible_name(
            PriceEdit(line.amount if line else None, currency=currency), _("Amount of the dues"), width=AMOUNT_WIDTH
        )
        self.never_reduced = build_never_reduced_box()
        self.never_reduced.setChecked(line is not None and line.is_never_reduced)
        self.invalid_field: SelectOnFocusEdit = self.amount
        self.remove = icon_button("x", _("Remove this bracket"), on=self.remove_requested.emit)
        self.message: QLabel = label("", "small", tone="bad", wrap=True)
        self.message.hide()

        self._unit = label("", "small")
        self._bounds = wrap_layout(
            row(
                label(pgettext("bracket", "from"), "small"),
                self.from_edit,
                label(pgettext("bracket", "to"), "small"),
                self.to_edit,
                self._unit,
                None,
            )
        )
        self._flat_label = ElidedLabel(_("the same for all:"), "small")

        self.split = icon_button("plus", _("Add a bracket"))
        buttons = row(self.remove, self.split, spacing=0)
        cells = row(self._flat_label, self._bounds, self.amount, buttons, self.never_reduced, None)
        self.setLayout(column(cells, self.message, spacing=2))

        self.to_edit.textEdited.connect(self._on_upper_bound_edited)
        for edit in (self.from_edit, self.to_edit, self.amount):
            edit.textEdited.connect(lambda _text: self.edited.emit())
        self.amount.editingFinished.connect(self._on_amount_left)

    def set_measure(self, measure: SizeMeasure, currency: Currency) -> None:
        """Name the unit of the bounds, and make room for their digits."""
        self._unit.setText(measure.pick(_("employees:"), _("{symbol} of turnover:", symbol=currency.symbol)))
        self.from_edit.setFixedWidth(measure.pick(70, 116))
        self.to_edit.setFixedWidth(measure.pick(86, 116))
        for widget in (self._flat_label, self._bounds):
            widget.setFixedWidth(measure.pick(LEAD_WIDTH, LEAD_WIDTH + 76))

    def _on_upper_bound_edited(self, text: str) -> None:
        if text:
            self.upper_bound_changed.emit(int(text))

    def _on_amount_left(self) -> None:
        if self.has_unparsed_amount:
            self.edited.emit()

    @property
    def has_unparsed_amount(self) -> bool:
        """Return whether the amount field has lost focus with text that cannot be parsed."""
        return bool(self.amount.text().strip()) and self.amount.value() is None and not self.amount.hasFocus()

    def build_line(self, category: CategoryChoice) -> ScaleLineRow:
        """Build a scale line from the fields, with ``MISSING_AMOUNT`` if there is no valid amount."""
        amount = self.amount.value()
        return ScaleLineRow(
            category_id=category.id,
            category=category.name,
            from_headcount=int(self.from_edit.text() or 0),
            to_headcount=int(self.to_edit.text()) if self.to_edit.text() else None,
            amount=MISSING_AMOUNT if amount is None else amount,
            is_never_reduced=self.never_reduced.isChecked(),
        )

    def find_amount_error(self) -> UserError | None:
        """Return the error for a missing or invalid amount, or None."""
        try:
            amount = self.amount.checked_value()
        except UserError as error:
            return error
        if amount is None:
            return UserError(N_("Enter an amount, or 0 if the dues are free."))
        if amount < 0:
            return UserError(N_("Dues cannot be negative. Enter 0 if they are free."))
        return None

    def show_error(self, error: UserError | None, *, with_message: bool = True) -> None:
        """Highlight the field of an error and, if ``with_message``, explain it below; None clears the error."""
        self.message.setText(str(error or ""))
        self.message.setVisible(error is not None and with_message)
        if isinstance(error, BracketStartError):
            self.invalid_field = self.from_edit
        elif isinstance(error, InvalidBracketError):
            self.invalid_field = self.to_edit
        else:
            self.invalid_field = self.amount
        for edit in (self.from_edit, self.to_edit, self.amount):
            set_prop(edit, state="error" if error is not None and edit is self.invalid_field else "")

    def set_flat(self, is_flat: bool, title: str = "") -> None:
        """Show the row as a flat amount without bounds; with a ``title``, it also replaces the card header."""
        self._flat_label.setText(title or _("the same for all:"))
        set_prop(self._flat_label, role="strong" if title else "small")
        self.split.setVisible(bool(title) and not self.amount.isReadOnly())
        self._flat_label.setVisible(is_flat)
        self._bounds.setVisible(not is_flat)

    def set_read_only(self, is_read_only: bool) -> None:
        for edit in (self.from_edit, self.to_edit, self.amount):
            set_prop(edit, readOnly=is_read_only)  # before setReadOnly, after which nothing is left to restyle
            edit.setReadOnly(is_read_only)
        self.remove.setVisible(not is_read_only)
        self.never_reduced.setEnabled(not is_read_only)


class ScaleCategoryCard(CardPanel):
    """Edit the scale amounts of one category; emits ``changed`` on each user edit.

    With ``is_brief``, a flat amount takes a single line.
    """

    changed = Signal()

    def __init__(
        self,
        category: CategoryChoice,
        lines: tuple[ScaleLineRow, ...],
        currency: Currency,
        *,
        is_read_only: bool,
        is_brief: bool = False,
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(margins=(16, 9, 16, 9), spacing=6, parent=parent)
        self.category = category
        self._currency = currency
        self._taxation: Taxation | None = None
        self._measure = SizeMeasure.HEADCOUNT
        self._is_brief = is_brief
        self.rows: list[BracketRow] = []

        members = ngettext("{count} active member", "{count} active members", category.member_count)
        if not category.member_count:
            members = ""
        self.add_bracket = button(_("Add a bracket"), "link", icon="plus", on=self.add_row, compact=True)
        self._head = wrap_layout(row(label(category.name, "strong"), label(members, "small"), None, self.add_bracket))
        self._box = column(spacing=4)
        self.add(self._head, self._box)
        self._hint = label("", "small", wrap=True)
        self.add(self._hint)

        self._is_read_only = is_read_only
        self.add_bracket.setVisible(not is_read_only)
        for line in lines:
            self._append_row(BracketRow(line, currency))
        self._update_layout()

    def add_row(self) -> None:
        """Append a higher headcount bracket, giving the previous last one an upper bound."""
        start = 0
        if self.rows:
            last = self.rows[-1]
            if not last.to_edit.text():
                last.to_edit.setText(str(int(last.from_edit.text() or 0) + self._measure.pick(10, 500_000) - 1))
            start = int(last.to_edit.text()) + 1

        bracket = BracketRow(None, self._currency)
        bracket.from_edit.setText(str(start))
        bracket.never_reduced.setChecked(any(line.is_never_reduced for line in self.lines()))
        self._append_row(bracket)
        bracket.amount.setFocus()
        self._update_layout()
        self.changed.emit()

    def lines(self) -> tuple[ScaleLineRow, ...]:
        return tuple(bracket.build_line(self.category) for bracket in self.rows)

    def set_taxation(self, taxation: Taxation | None) -> None:
        """Choose the tax that is added to the typed amounts."""
        self._taxation = taxation
        for bracket in self.rows:
            bracket.amount.set_taxation(taxation)

    def set_measure(self, measure: SizeMeasure) -> None:
        self._measure = measure
        for bracket in self.rows:
            bracket.set_measure(measure, self._currency)

    def _append_row(self, bracket: BracketRow) -> None:
        bracket.set_measure(self._measure, self._currency)
        bracket.amount.set_taxation(self._taxation)
        bracket.split.clicked.connect(self.add_row)
        bracket.set_read_only(self._is_read_only)
        bracket.edited.connect(self.changed)
        bracket.never_reduced.clicked.connect(self._set_never_reduced)
        bracket.upper_bound_changed.connect(lambda count: self._update_next_lower_bound(bracket, count))
        bracket.remove_requested.connect(lambda: self._remove_row(bracket))
        self.rows.append(bracket)
        self._box.addWidget(bracket)

    def _set_never_reduced(self, is_ticked: bool) -> None:
        """Tick or untick all the brackets, since the choice is that of the rate."""
        for bracket in self.rows:
            bracket.never_reduced.setChecked(is_ticked)
        self.changed.emit()

    def _update_next_lower_bound(self, before: BracketRow, count: int) -> None:
        next_index = self.rows.index(before) + 1
        if next_index < len(self.rows):
            self.rows[next_index].from_edit.setText(str(count + 1))

    def _remove_row(self, removed: BracketRow) -> None:
        index = self.rows.index(removed)
        was_last = index == len(self.rows) - 1
        self.rows.remove(removed)
        self._box.removeWidget(removed)
        removed.hide()
        removed.deleteLater()

        # Extend the neighbouring bracket so that every headcount stays covered.
        if was_last and self.rows:
            self.rows[-1].to_edit.clear()
        elif self.rows:
            self.rows[index].from_edit.setText(removed.from_edit.text())
        self._update_layout()
        self.changed.emit()

    def _update_layout(self) -> None:
        """Show a single flat amount without its bounds, and a hint if there is no amount."""
        is_flat = len(self.rows) == 1 and self.lines()[0].is_flat
        is_one_line = is_flat and self._is_brief
        for bracket in self.rows:
            bracket.set_flat(is_flat, self.category.name if is_one_line else "")
        self._head.setVisible(not is_one_line)

        hint = ""
        if not self.rows:
            if self.category.is_honorary:
                hint = _("These members are exempt from dues.")
            else:
                hint = _("Enter an amount so that this category’s dues can be requested.")
        self._hint.setText(hint)
        self._hint.setVisible(bool(hint))


def _build_number_edit(name: str, value: int | None) -> SelectOnFocusEdit:
    edit = SelectOnFocusEdit("" if value is None else str(value))
    edit.setValidator(QRegularExpressionValidator(QRegularExpression("[0-9]{0,12}"), edit))
    edit.setAccessibleName(name)
    return edit
