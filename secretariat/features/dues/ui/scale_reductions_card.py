"""Edit the reduction rules of a scale."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import MINUS, format_percent
from secretariat.features.dues.commands import INVALID_PERCENT_MESSAGE
from secretariat.features.dues.rules.reductions import (
    REDUCTION_PARAMETERS,
    Reduction,
    ReductionKind,
    format_reduction_rule,
)
from secretariat.features.dues.ui.scale_category_card import (
    AMOUNT_WIDTH,
    LEAD_WIDTH,
)
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    icon_button,
    label,
    row,
    set_shown,
    with_accessible_name,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.value_edits import CountEdit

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
    """Edit one reduction rule."""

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
        self.message = label("", "small", tone="bad", wrap=True)
        self.message.hide()
        self.setLayout(column(row(self.applied, self.kind, self.percent, self.remove, None), self.message, spacing=2))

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


class ReductionsCard(CardPanel):
    """Edit a scale's reduction rules; emits ``changed`` on each user edit."""

    changed = Signal()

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

    def _append_row(self, rule: Reduction) -> None:
        rule_row = ReductionRuleRow(rule, is_read_only=self._is_read_only)
        rule_row.edited.connect(lambda: rule_row.show_error(None))
        rule_row.edited.connect(self.changed)
        rule_row.remove.clicked.connect(lambda: self._remove_row(rule_row))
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
