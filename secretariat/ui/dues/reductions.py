"""The rules of reduction of a scale, each with whom it is for and what it takes off."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.base.errors import Refusal
from secretariat.base.formats import MINUS, money, percent
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.dues.commands.scales import PERCENT_WANTED
from secretariat.dues.phrases.scales import members_text
from secretariat.dues.rules.forecast import Effect, Forecast
from secretariat.dues.rules.reductions import PARAMETERS, Reduction, ReductionKind, rule_name
from secretariat.ui.dues.brackets import AMOUNT_WIDTH, LEAD_WIDTH, Consequence
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import button, column, icon_button, label, named, row, set_shown
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.panels import Card
from secretariat.ui.widgets.values import CountEdit

_RULES = tuple((kind, parameter) for kind, parameters in PARAMETERS.items() for parameter in parameters)
_USUAL = (
    Reduction(kind=ReductionKind.YOUNG, parameter=3, percent=50),
    Reduction(kind=ReductionKind.GROUP, parameter=2, percent=30),
    Reduction(kind=ReductionKind.FIRST_YEAR, percent=50),
    Reduction(kind=ReductionKind.AHEAD, parameter=2, percent=10),
)
_TICK_WIDTH = 24


class PercentEdit(CountEdit):
    """What is taken off, in whole hundredths: « 50 », « -50 » and « −50 % » are the same."""

    def _read(self, text: str) -> int:
        value = super()._read(text.strip().lstrip(f"-{MINUS}").removesuffix("%"))
        if value > 100:
            raise Refusal(PERCENT_WANTED)
        return value

    def _written(self, value: int) -> str:
        return percent(Decimal(-value) / 100)


class RuleRow(QWidget):
    """One rule: whether it is applied, whom it is for, how much; ``complete`` leads to what it needs to know."""

    edited = Signal()

    def __init__(self, rule: Reduction, *, is_read_only: bool) -> None:
        super().__init__()
        self.applied = named(QCheckBox(), _("Apply this reduction"), width=_TICK_WIDTH)
        self.applied.setChecked(rule.is_applied)
        choices = ComboField([(at, rule_name(*each)) for at, each in enumerate(_RULES)])
        self.kind = named(choices, _("Who gets the reduction"), width=LEAD_WIDTH - _TICK_WIDTH - 8)
        self.kind.set_value(_RULES.index((rule.kind, rule.parameter)))
        self.percent = named(PercentEdit(PERCENT_WANTED), _("Percentage taken off"), width=AMOUNT_WIDTH)
        self.percent.set_value(rule.percent or None)
        self.remove = icon_button("x", _("Remove this rule"))
        self.consequence = Consequence()
        self.message = label("", "small", tone="bad", wrap=True)
        self.complete = button("", "link", compact=True)
        for each in (self.message, self.complete):
            each.hide()
        self.setLayout(
            column(
                row(self.applied, self.kind, self.percent, self.remove, None, self.consequence),
                self.message,
                row(_TICK_WIDTH, self.complete, None),
                spacing=2,
            )
        )
        for signal in (self.applied.toggled, self.kind.activated, self.percent.textEdited):
            signal.connect(lambda _value: self.edited.emit())
        self.percent.editingFinished.connect(self.judge)
        set_prop(self.percent, readOnly=is_read_only)
        self.percent.setReadOnly(is_read_only)
        self.applied.setEnabled(not is_read_only)
        self.kind.setEnabled(not is_read_only)
        set_shown(self.remove, not is_read_only)

    def rule(self) -> Reduction:
        """The rule as typed; a percentage that is missing counts as 0, which is refused beside it."""
        kind, parameter = _RULES[self.kind.value()]
        return Reduction(
            kind=kind, parameter=parameter, percent=self.percent.value() or 0, is_applied=self.applied.isChecked()
        )

    def judge(self) -> None:
        self.say(None if self.percent.value() else Refusal(PERCENT_WANTED))

    def say(self, fault: Refusal | None) -> None:
        """Show what is wrong, or nothing."""
        self.message.setText(str(fault or ""))
        self.message.setVisible(fault is not None)
        set_prop(self.percent, state="error" if fault is not None else "")

    def show_effect(self, effect: Effect, undated: int, currency: str) -> None:
        """No count is given that missing founding days would make false."""
        kind = self.rule().kind
        missing = undated if kind is ReductionKind.YOUNG else 0
        count = _("those who will join") if kind is ReductionKind.FIRST_YEAR and not effect.count else ""
        count = "" if missing else count or members_text(effect.count)
        whole = pgettext("reduction", "in all") if effect.after else ""  # the amounts above it are differences
        self.consequence.say(", ".join(filter(None, (count, whole))), money(effect.after, currency) if whole else "")
        self.complete.setText(
            ngettext(
                "{count} founding day is missing: complete", "{count} founding days are missing: complete", missing
            )
        )
        self.complete.setVisible(bool(missing))


class ReductionsCard(Card):
    """``changed`` at each change by the user, ``complete_asked`` for the members without a founding day."""

    changed = Signal()
    complete_asked = Signal()

    def __init__(self, rules: Sequence[Reduction], *, is_read_only: bool) -> None:
        super().__init__(margins=(16, 10, 16, 10), spacing=6)
        self._is_read_only = is_read_only
        self.rows: list[RuleRow] = []
        self.add_rule = button(_("Add a rule"), "link", icon="plus", on=self.add_row, compact=True)
        self._box = column(spacing=4)
        said = ElidedLabel(_("The strongest applies, never two at once"), "small")
        self.add(row(label(_("Reductions"), "strong"), (said, 1), self.add_rule), self._box)
        self.setToolTip(_("For one member only, change the amount of its due in the campaign, with the reason."))
        self.add_rule.setVisible(not is_read_only)
        for rule in rules:
            self._insert(rule)

    def rules(self) -> tuple[Reduction, ...]:
        return tuple(each.rule() for each in self.rows)

    def add_row(self) -> None:
        """Add the first usual rule of a kind that is not there yet."""
        there = {rule.kind for rule in self.rules()}
        self._insert(next((rule for rule in _USUAL if rule.kind not in there), _USUAL[0]))
        self.changed.emit()
        self.rows[-1].kind.setFocus()

    def show_forecast(self, found: Forecast | None, currency: str) -> None:
        """``found`` is that of the rules as they stand; without any, nothing is said."""
        for at, each in enumerate(self.rows):
            if found is None:
                each.consequence.say("", "")
            else:
                each.show_effect(found.rules[at], found.undated, currency)

    def _insert(self, rule: Reduction) -> None:
        made = RuleRow(rule, is_read_only=self._is_read_only)
        made.edited.connect(lambda: made.say(None))
        made.edited.connect(self.changed)
        made.remove.clicked.connect(lambda: self._remove(made))
        made.complete.clicked.connect(self.complete_asked)
        self.rows.append(made)
        self._box.addWidget(made)
        made.show()

    def _remove(self, gone: RuleRow) -> None:
        self.add_rule.setFocus()
        self.rows.remove(gone)
        self._box.removeWidget(gone)
        gone.hide()
        gone.deleteLater()
        self.changed.emit()
