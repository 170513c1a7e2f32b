"""Edit a list of rates: a name and an amount, per person or per household. Activities use the same rows."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from itertools import pairwise

from PySide6.QtCore import QEvent, QObject, Qt, Signal, SignalInstance
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QCheckBox, QLineEdit, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.money import EUR, Currency
from secretariat.features.dues.rules.rate_validation import find_activity_errors, find_rate_errors
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.ui.shared.price_fields import PriceEdit
from secretariat.ui.ensure_visible import scroll_into_view
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    icon_button,
    make_placeholder_edit,
    row,
    set_shown,
    show_added_widgets,
    with_accessible_name,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.field_row import FieldMessage


def build_never_reduced_box() -> QCheckBox:
    """Build the tick that keeps a price whole."""
    box = QCheckBox(_("no discount applies"))
    box.setToolTip(_("Discounts and late joining leave this price whole, as for a licence."))
    return box


class RateLine(QWidget):
    """Edit one rate, with its error message below."""

    name_hint = N_("Name of the rate")
    remove_tip = N_("Remove this rate")
    missing_amount = N_("Enter the amount, or 0 if this rate is free.")

    def __init__(self, rate: Rate | None, currency: Currency) -> None:
        super().__init__()
        self.category_id = rate.category_id if rate else None
        self.error = ""
        self.name = make_placeholder_edit(_(self.name_hint))
        self.amount = with_accessible_name(PriceEdit(currency=currency), _("Amount"), width=120)
        self.amount.setPlaceholderText(_("Amount"))
        self.payer = ComboField([(False, _("per person")), (True, _("per household"))])
        with_accessible_name(self.payer, _("Per person or per household"), min_width=150)
        self.never_reduced = build_never_reduced_box()
        self.remove = icon_button("x", _(self.remove_tip))
        self.remove.setFocusPolicy(Qt.FocusPolicy.NoFocus)  # emptying both fields also removes the rate

        self._message = FieldMessage()
        self._fields = row((self.name, 1), self.amount, self.payer, self.never_reduced, self.remove)
        self.setLayout(column(self._fields, self._message, spacing=2))

        if rate is not None:
            self.name.setText(rate.name)
            self.amount.set_value(rate.amount)
            self.payer.set_value(rate.is_per_household)
            self.never_reduced.setChecked(rate.is_never_reduced)
        self.show_error("")

    @property
    def controls(self) -> tuple[QWidget, ...]:
        """Return the fields in reading order."""
        return self.name, self.amount, self.payer, self.never_reduced

    @property
    def is_blank(self) -> bool:
        return not (self.name.text().strip() or self.amount.text().strip())

    @property
    def edit_signals(self) -> tuple[SignalInstance, ...]:
        return self.name.textEdited, self.amount.textEdited, self.payer.activated, self.never_reduced.clicked

    def rate(self) -> Rate:
        """Return the typed rate. A missing or unreadable amount counts as zero."""
        return Rate(
            name=" ".join(self.name.text().split()),
            amount=self.amount.value() or Decimal(0),
            is_per_household=bool(self.payer.value()),
            is_never_reduced=self.never_reduced.isChecked(),
            category_id=self.category_id,
        )

    def find_amount_error(self) -> str:
        """Return why the amount cannot be read, or an empty string."""
        try:
            return _(self.missing_amount) if self.amount.checked_value() is None else ""
        except UserError as error:
            return str(error)

    def show_error(self, text: str, field: QLineEdit | None = None) -> None:
        """Show an error and outline its field. An empty text clears both."""
        self.error = text
        self._message.show_message("error", text)
        for edit in (self.name, self.amount):
            set_prop(edit, state="error" if text and edit is field else "")


class RatesEditor(QWidget):
    """Edit rates in rows. Blank rows are ignored; call ``validate`` before using ``rates``.

    Enter moves to the next field and adds a row after the last one; in a blank row it emits ``finished``.
    ``changed`` is emitted on each user edit.
    """

    changed = Signal()
    finished = Signal()
    line_type = RateLine
    add_label = N_("Add a rate")

    def __init__(
        self, currency: Currency = EUR, *, has_households: bool = True, has_discounts: bool = True, min_rows: int = 1
    ) -> None:
        super().__init__()
        self.lines: list[RateLine] = []
        self._currency = currency
        self._taxation: Taxation | None = None
        self._has_households = has_households
        self._has_discounts = has_discounts
        self._min_rows = min_rows
        self._rows = column(spacing=6)
        self.add_button = button(_(self.add_label), "link", icon="plus", on=self.add_rate, compact=True)
        self.setLayout(column(self._rows, row(self.add_button, None), spacing=6))
        self.set_rates(())

    def set_rates(self, rates: Sequence[Rate]) -> None:
        """Replace the rows, adding blank ones up to the minimum number."""
        for line in list(self.lines):
            self._delete_line(line)
        for rate in rates:
            self._append_line(rate)
        while len(self.lines) < self._min_rows:
            self._append_line(None)

    def rates(self) -> tuple[Rate, ...]:
        """Return the rates of the rows that are not blank, with the ``category_id`` that each was given."""
        return tuple(line.rate() for line in self.lines if not line.is_blank)

    def validate(self) -> bool:
        """Show each row's error, focus the first, and return whether all rows are valid."""
        lines = [line for line in self.lines if not line.is_blank]
        errors = self._find_errors()

        # Go backwards, so that the focus ends in the first row with an error.
        for position, line in reversed(list(enumerate(lines))):
            rate = line.rate()
            is_name_wrong = position in errors and rate.amount >= 0  # the only error about an amount is its sign
            field = line.name if is_name_wrong else line.amount
            line.show_error(str(errors.get(position) or line.find_amount_error()), field)
            if line.error:
                _focus(field)
        return not any(line.error for line in lines)

    def _find_errors(self) -> dict[int, UserError]:
        return find_rate_errors(self.rates())

    def show_error(self, position: int, error: UserError) -> None:
        """Show a refusal under a row, given its position among those that are not blank."""
        lines = [line for line in self.lines if not line.is_blank]
        if position < len(lines):  # rows may have been removed while saving
            lines[position].show_error(str(error))
            _focus(lines[position].name)

    def list_tab_stops(self) -> list[QWidget]:
        """List the controls in reading order."""
        return [*(field for line in self.lines for field in line.controls), self.add_button]

    def set_currency(self, currency: Currency) -> None:
        """Set the currency of the amounts, without converting them."""
        self._currency = currency
        for line in self.lines:
            line.amount.set_currency(currency)

    def set_taxation(self, taxation: Taxation | None) -> None:
        """Choose the tax that is added to the typed amounts."""
        self._taxation = taxation
        for line in self.lines:
            line.amount.set_taxation(taxation)

    def set_households_offered(self, is_offered: bool) -> None:
        """Show or hide « par personne / par famille ». Hiding it makes every rate individual."""
        self._has_households = is_offered
        for line in self.lines:
            set_shown(line.payer, is_offered)
            if not is_offered:
                line.payer.set_value(False)

    def add_rate(self) -> None:
        """Add a blank row and focus it."""
        _focus(self._append_line(None).name)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Move on when Enter is pressed in a row."""
        if not isinstance(event, QKeyEvent) or event.type() != QEvent.Type.KeyPress:
            return False
        is_enter = event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter)
        has_control = bool(event.modifiers() & Qt.KeyboardModifier.ControlModifier)
        line = watched.parent()
        if not is_enter or has_control or not isinstance(line, RateLine):
            return False

        if line.is_blank:
            self.finished.emit()
        elif watched is line.name:
            _focus(line.amount)
        elif line is self.lines[-1]:
            self.add_rate()
        else:
            _focus(self.lines[self.lines.index(line) + 1].name)
        return True

    def _append_line(self, rate: Rate | None) -> RateLine:
        line = self.line_type(rate, self._currency)
        line.amount.set_taxation(self._taxation)
        previous = self.lines[-1].controls[-1] if self.lines else None
        self.lines.append(line)
        self._rows.addWidget(line)
        set_shown(line.payer, self._has_households or bool(line.payer.value()))
        set_shown(line.never_reduced, self._has_discounts)
        show_added_widgets(self._rows)

        for control in line.controls:
            control.installEventFilter(self)
        for signal in line.edit_signals:
            signal.connect(self._on_edited)
        line.remove.clicked.connect(self._on_remove_clicked)

        stops = (previous, *line.controls, self.add_button)
        for before, after in pairwise(stop for stop in stops if stop is not None):
            QWidget.setTabOrder(before, after)
        self.setFocusProxy(self.lines[0].name)
        return line

    def _delete_line(self, line: RateLine) -> None:
        self.lines.remove(line)
        self._rows.removeWidget(line)
        line.hide()
        line.deleteLater()

    def _on_edited(self) -> None:
        line = self.sender().parent()
        if isinstance(line, RateLine):
            line.show_error("")
        self.changed.emit()

    def _on_remove_clicked(self) -> None:
        line = self.sender().parent()
        if isinstance(line, RateLine) and line in self.lines:
            self._delete_line(line)
            if not self.lines:
                self._append_line(None)
            self.setFocusProxy(self.lines[0].name)
            self.changed.emit()


class ActivityLine(RateLine):
    """Edit one activity, whose id takes the place of the category's."""

    name_hint = N_("Name of the activity")
    remove_tip = N_("Remove this activity")
    missing_amount = N_("Enter the price, or 0 if this activity is free.")

    def __init__(self, rate: Rate | None, currency: Currency) -> None:
        super().__init__(rate, currency)
        self.supplement = QCheckBox(_("supplement"))
        self.supplement.setToolTip(_("Not a class, such as a licence. It stays off cards and lists of classes."))
        self._fields.insertWidget(self._fields.indexOf(self.never_reduced), self.supplement)

    @property
    def controls(self) -> tuple[QWidget, ...]:
        return self.name, self.amount, self.supplement, self.never_reduced

    @property
    def edit_signals(self) -> tuple[SignalInstance, ...]:
        return *super().edit_signals, self.supplement.clicked

    def activity(self) -> PricedActivity:
        """Return the typed activity. A missing or unreadable amount counts as zero."""
        rate = self.rate()
        return PricedActivity(
            name=rate.name,
            amount=rate.amount,
            is_never_reduced=rate.is_never_reduced,
            is_supplement=self.supplement.isChecked(),
            activity_id=rate.category_id,
        )


class ActivitiesEditor(RatesEditor):
    """Edit the activities of a season and their prices."""

    line_type = ActivityLine
    add_label = N_("Add an activity")

    def __init__(self, currency: Currency = EUR) -> None:
        super().__init__(currency, has_households=False)

    def set_activities(self, activities: Sequence[PricedActivity]) -> None:
        """Replace the rows."""
        self.set_rates(
            [
                Rate(
                    name=item.name,
                    amount=item.amount,
                    is_never_reduced=item.is_never_reduced,
                    category_id=item.activity_id,
                )
                for item in activities
            ]
        )
        for line, item in zip(self._list_activity_lines(), activities, strict=False):
            line.supplement.setChecked(item.is_supplement)

    def _list_activity_lines(self) -> list[ActivityLine]:
        return [line for line in self.lines if isinstance(line, ActivityLine) and not line.is_blank]

    def activities(self) -> tuple[PricedActivity, ...]:
        """Return the activities of the rows that are not blank."""
        return tuple(line.activity() for line in self._list_activity_lines())

    def _find_errors(self) -> dict[int, UserError]:
        return find_activity_errors(self.activities())


def _focus(field: QLineEdit) -> None:
    field.setFocus(Qt.FocusReason.TabFocusReason)
    scroll_into_view(field)
