"""Edit the amounts and reductions of a dues scale, with inline errors and forecast effects."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal
from itertools import islice

from PySide6.QtCore import QEvent, QObject, QRegularExpression, Qt, Signal
from PySide6.QtGui import QKeyEvent, QRegularExpressionValidator
from PySide6.QtWidgets import QCheckBox, QLabel, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import MINUS, format_money, format_percent, join_details
from secretariat.core.money import Currency, get_currency
from secretariat.features.dues.commands import INVALID_PERCENT_MESSAGE
from secretariat.features.dues.rows.scales import CategoryChoice, ScaleDetail
from secretariat.features.dues.rules.income_forecast import Forecast, ForecastTotal
from secretariat.features.dues.rules.reductions import (
    REDUCTION_PARAMETERS,
    Reduction,
    ReductionKind,
    format_reduction_rule,
)
from secretariat.features.dues.rules.scale_brackets import (
    BracketStartError,
    InvalidBracketError,
    ScaleLineRow,
    find_bracket_errors,
)
from secretariat.features.dues.text.income_forecast import format_members_count
from secretariat.features.dues.ui.shared.rates_editor import build_never_reduced_box
from secretariat.ui.ensure_visible import scroll_into_view
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    button,
    clear_layout,
    column,
    icon_button,
    label,
    row,
    set_shown,
    show_added_widgets,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.tab_key_navigation import set_tab_order
from secretariat.ui.widgets.value_edits import CountEdit, MoneyEdit, SelectOnFocusEdit

LEAD_WIDTH = 256
AMOUNT_WIDTH = 112
MISSING_AMOUNT = Decimal(-1)  # stands for an empty field in a scale line, and fails validation
_DEFAULT_BRACKET_SIZE = 10  # employees


class BracketRow(QWidget):
    """Edit the bounds and amount of one bracket and show its error; an empty upper bound is unlimited."""

    edited = Signal()
    upper_bound_changed = Signal(int)
    remove_requested = Signal()

    def __init__(self, line: ScaleLineRow | None, currency: Currency, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.from_edit = _build_number_edit(_("From how many employees"), line.from_headcount if line else 0)
        self.to_edit = _build_number_edit(_("To how many employees"), line.to_headcount if line else None)
        self.to_edit.setPlaceholderText(_("and more"))
        self.amount = with_accessible_name(
            MoneyEdit(line.amount if line else None, currency=currency), _("Amount of the dues"), width=AMOUNT_WIDTH
        )
        self.never_reduced = build_never_reduced_box()
        self.never_reduced.setChecked(line is not None and line.is_never_reduced)
        self.invalid_field: SelectOnFocusEdit = self.amount
        self.remove = icon_button("x", _("Remove this bracket"), on=self.remove_requested.emit)
        self.message: QLabel = label("", "small", tone="bad", wrap=True)
        self.message.hide()

        self._bounds = wrap_layout(
            row(
                label(pgettext("bracket", "from"), "small"),
                self.from_edit,
                label(pgettext("bracket", "to"), "small"),
                self.to_edit,
                label(_("employees:"), "small"),
                None,
            )
        )
        self._flat_label = ElidedLabel(_("the same for all:"), "small")
        for widget in (self._flat_label, self._bounds):
            widget.setFixedWidth(LEAD_WIDTH)

        self.split = icon_button("plus", _("Add a bracket"))
        self.effect_label = label("", "small")
        buttons = row(self.remove, self.split, spacing=0)
        cells = row(self._flat_label, self._bounds, self.amount, buttons, self.never_reduced, None, self.effect_label)
        self.setLayout(column(cells, self.message, spacing=2))

        self.to_edit.textEdited.connect(self._on_upper_bound_edited)
        for edit in (self.from_edit, self.to_edit, self.amount):
            edit.textEdited.connect(lambda _text: self.edited.emit())
        self.amount.editingFinished.connect(self._on_amount_left)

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
        self._is_brief = is_brief
        self.rows: list[BracketRow] = []

        members = ngettext("{count} active member", "{count} active members", category.member_count)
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
        self._update_hint()

    def add_row(self) -> None:
        """Append a higher headcount bracket, giving the previous last one an upper bound."""
        start = 0
        if self.rows:
            last = self.rows[-1]
            if not last.to_edit.text():
                last.to_edit.setText(str(int(last.from_edit.text() or 0) + _DEFAULT_BRACKET_SIZE - 1))
            start = int(last.to_edit.text()) + 1

        bracket = BracketRow(None, self._currency)
        bracket.from_edit.setText(str(start))
        bracket.never_reduced.setChecked(any(line.is_never_reduced for line in self.lines()))
        self._append_row(bracket)
        bracket.amount.setFocus()
        self._update_hint()
        self.changed.emit()

    def lines(self) -> tuple[ScaleLineRow, ...]:
        return tuple(bracket.build_line(self.category) for bracket in self.rows)

    def show_counts(self, counts: Sequence[int] | None) -> None:
        """Show each bracket's member count; None clears them."""
        for index, bracket in enumerate(self.rows):
            if self.category.is_honorary:
                text = join_details(format_members_count(self.category.member_count), _("exempt"))
            elif counts is None:
                text = ""
            else:
                text = format_members_count(counts[index])
            bracket.effect_label.setText(text)

    def _append_row(self, bracket: BracketRow) -> None:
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
        self._update_hint()
        self.changed.emit()

    def _update_hint(self) -> None:
        hint = ""
        is_flat = len(self.rows) == 1 and self.lines()[0].is_flat

        for bracket in self.rows:
            bracket.set_flat(is_flat, self.category.name if is_flat and self._is_brief else "")
        self._head.setVisible(not (is_flat and self._is_brief))

        if not self.rows:
            if self.category.is_honorary:
                hint = _("These members are exempt from dues.")
            else:
                hint = _("Enter an amount so that this category’s dues can be requested.")
        self._hint.setText(hint)
        self._hint.setVisible(bool(hint))


def _build_number_edit(name: str, value: int | None) -> SelectOnFocusEdit:
    edit = SelectOnFocusEdit("" if value is None else str(value))
    edit.setValidator(QRegularExpressionValidator(QRegularExpression("[0-9]{0,7}"), edit))
    edit.setFixedWidth(70)
    edit.setAccessibleName(name)
    return edit


_RULES = tuple((kind, parameter) for kind, parameters in REDUCTION_PARAMETERS.items() for parameter in parameters)
_DEFAULT_RULES = (
    Reduction(kind=ReductionKind.YOUNG, parameter=3, percent=50),
    Reduction(kind=ReductionKind.GROUP, parameter=2, percent=30),
    Reduction(kind=ReductionKind.FIRST_YEAR, percent=50),
    Reduction(kind=ReductionKind.AHEAD, parameter=2, percent=10),
)
_TICK_WIDTH = 24


class PercentEdit(CountEdit):
    """Edit a whole discount percentage; « 50 », « -50 » and « −50 % » are equivalent."""

    def _parse(self, text: str) -> int:
        value = super()._parse(text.strip().lstrip(f"-{MINUS}").removesuffix("%"))
        if value > 100:
            raise UserError(INVALID_PERCENT_MESSAGE)
        return value

    def _format(self, value: int) -> str:
        return format_percent(Decimal(-value) / 100)


class ReductionRuleRow(QWidget):
    """Edit one reduction rule; the ``complete`` link leads to the members with missing founding dates."""

    edited = Signal()

    def __init__(self, rule: Reduction, *, is_read_only: bool) -> None:
        super().__init__()
        self.applied = with_accessible_name(QCheckBox(), _("Apply this reduction"), width=_TICK_WIDTH)
        self.applied.setChecked(rule.is_applied)
        choices = ComboField([(index, format_reduction_rule(*option)) for index, option in enumerate(_RULES)])
        self.kind = with_accessible_name(choices, _("Who gets the reduction"), width=LEAD_WIDTH - _TICK_WIDTH - 8)
        self.kind.set_value(_RULES.index((rule.kind, rule.parameter)))
        self.percent = with_accessible_name(
            PercentEdit(INVALID_PERCENT_MESSAGE), _("Percentage taken off"), width=AMOUNT_WIDTH
        )
        self.percent.set_value(rule.percent or None)

        self.remove = icon_button("x", _("Remove this rule"))
        self.effect_label = label("", "small")
        self.message = label("", "small", tone="bad", wrap=True)
        self.complete = button("", "link", compact=True)
        for widget in (self.message, self.complete):
            widget.hide()

        self.setLayout(
            column(
                row(self.applied, self.kind, self.percent, self.remove, None, self.effect_label),
                self.message,
                row(_TICK_WIDTH, self.complete, None),
                spacing=2,
            )
        )

        for signal in (self.applied.toggled, self.kind.activated, self.percent.textEdited):
            signal.connect(lambda _value: self.edited.emit())
        self.percent.editingFinished.connect(self.validate)

        set_prop(self.percent, readOnly=is_read_only)
        self.percent.setReadOnly(is_read_only)
        self.applied.setEnabled(not is_read_only)
        self.kind.setEnabled(not is_read_only)
        set_shown(self.remove, not is_read_only)

    def rule(self) -> Reduction:
        """Return the reduction as entered; a missing percentage becomes 0, which fails validation."""
        kind, parameter = _RULES[self.kind.value()]
        return Reduction(
            kind=kind, parameter=parameter, percent=self.percent.value() or 0, is_applied=self.applied.isChecked()
        )

    def validate(self) -> None:
        """Show an error if the percentage is missing or invalid."""
        self.show_error(None if self.percent.value() else UserError(INVALID_PERCENT_MESSAGE))

    def show_error(self, error: UserError | None) -> None:
        """Show an error under the rule; None clears it."""
        self.message.setText(str(error or ""))
        self.message.setVisible(error is not None)
        set_prop(self.percent, state="error" if error is not None else "")

    def show_effect(self, effect: ForecastTotal, undated: int, currency: str) -> None:
        """Show the rule's member count and total; omit the count if missing founding dates would falsify it."""
        kind = self.rule().kind
        missing = undated if kind is ReductionKind.YOUNG else 0
        if missing:
            count = ""
        elif kind is ReductionKind.FIRST_YEAR and not effect.count:
            count = _("future members")
        else:
            count = format_members_count(effect.count)

        amount = format_money(effect.amount, currency) if effect.amount else ""
        self.effect_label.setText(join_details(count, amount))
        self.complete.setText(
            ngettext("Enter {count} missing founding date", "Enter {count} missing founding dates", missing)
        )
        self.complete.setVisible(bool(missing))


class ReductionsCard(CardPanel):
    """Edit a scale's reduction rules.

    Emits ``changed`` on each user edit, and ``complete_requested`` to list members without a founding date.
    """

    changed = Signal()
    complete_requested = Signal()

    def __init__(self, rules: Sequence[Reduction], *, is_read_only: bool) -> None:
        super().__init__(margins=(16, 10, 16, 10), spacing=6)
        self._is_read_only = is_read_only
        self.rows: list[ReductionRuleRow] = []
        self.add_rule = button(_("Add a rule"), "link", icon="plus", on=self.add_row, compact=True)
        self._box = column(spacing=4)
        hint = ElidedLabel(_("Only the largest reduction applies"), "small")

        self.add(row(label(_("Reductions"), "strong"), (hint, 1), self.add_rule), self._box)
        self.setToolTip(_("To give one member a reduction, change that member’s amount in “Dues”."))
        self.add_rule.setVisible(not is_read_only)
        for rule in rules:
            self._append_row(rule)

    def rules(self) -> tuple[Reduction, ...]:
        return tuple(rule_row.rule() for rule_row in self.rows)

    def add_row(self) -> None:
        """Add the first default reduction rule whose kind is not used yet."""
        used_kinds = {rule.kind for rule in self.rules()}
        self._append_row(next((rule for rule in _DEFAULT_RULES if rule.kind not in used_kinds), _DEFAULT_RULES[0]))
        self.changed.emit()
        self.rows[-1].kind.setFocus()

    def show_forecast(self, forecast: Forecast | None) -> None:
        """Show each rule's effect from a forecast of the current rules; None clears the effects."""
        for index, rule_row in enumerate(self.rows):
            if forecast is None:
                rule_row.effect_label.clear()
            else:
                rule_row.show_effect(forecast.rules[index], forecast.undated, forecast.currency)

    def _append_row(self, rule: Reduction) -> None:
        rule_row = ReductionRuleRow(rule, is_read_only=self._is_read_only)
        rule_row.edited.connect(lambda: rule_row.show_error(None))
        rule_row.edited.connect(self.changed)
        rule_row.remove.clicked.connect(lambda: self._remove_row(rule_row))
        rule_row.complete.clicked.connect(self.complete_requested)
        self.rows.append(rule_row)
        self._box.addWidget(rule_row)
        rule_row.show()

    def _remove_row(self, rule_row: ReductionRuleRow) -> None:
        self.add_rule.setFocus()
        self.rows.remove(rule_row)
        self._box.removeWidget(rule_row)
        rule_row.hide()
        rule_row.deleteLater()
        self.changed.emit()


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
        self._after = after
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
            card.changed.connect(self._on_edited)
            self._box.addWidget(card)
            self.cards.append(card)

        self.reductions = ReductionsCard(rules, is_read_only=is_used) if rules or not is_used else None
        if self.reductions is not None:
            self._reductions_box.addWidget(self.reductions)
            self.reductions.changed.connect(self._on_edited)
            self.reductions.complete_requested.connect(self.complete_requested)

        show_added_widgets(self._box)
        show_added_widgets(self._reductions_box)
        self._update_tab_order()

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

    def show_forecast(self, forecast: Forecast | None) -> None:
        """Show the forecast effect beside each amount and rule; None clears the effects."""
        counts = iter(forecast.line_counts if forecast else ())
        for card in self.cards:
            card.show_counts(list(islice(counts, len(card.rows))) if forecast else None)
        if self.reductions is not None:
            self.reductions.show_forecast(forecast)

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
                controls += [rule.applied, rule.kind, rule.percent, rule.remove, rule.complete]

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

    current = rows[index]
    if current.amount.hasSelectedText():
        return None
    if key == Qt.Key.Key_Left and current.amount.cursorPosition() == 0:
        return current.to_edit
    if key == Qt.Key.Key_Right and current.amount.cursorPosition() == len(current.amount.text()):
        return current.remove
    return None
