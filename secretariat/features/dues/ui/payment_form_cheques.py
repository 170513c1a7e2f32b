"""Enter several cheques for one payment."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from decimal import Decimal

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.date_arithmetic import add_months
from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _
from secretariat.core.money import Currency, get_currency, round_half_up
from secretariat.features.dues.commands import Cheque
from secretariat.features.dues.ui.payer_cache import PayerCache
from secretariat.features.dues.ui.payment_form_lines import ALIGN_TOP, align_with_fields
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.ui.widgets.basic_controls import (
    clear_layout,
    column,
    icon_button,
    row,
    set_shown,
)
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.field_row import FieldRow
from secretariat.ui.widgets.value_edits import MoneyEdit, SelectOnFocusEdit


class ChequeLine(QWidget):
    """Enter one of the cheques of a payment."""

    def __init__(self, rank: int, currency: Currency, received_on: Callable[[], date]) -> None:
        super().__init__()
        self.amount = MoneyEdit(currency=currency)
        self.number = SelectOnFocusEdit()
        self.day = DateEdit(DateTense.COMING, today=received_on)
        self.day.setPlaceholderText(_("With the next slip"))
        self.is_day_proposed = False
        self.amount_field = FieldRow(_("Amount of cheque {rank}", rank=rank), self.amount)
        self.number_field = FieldRow(_("Cheque no."), self.number)
        self.day_field = FieldRow(_("To be banked from"), self.day)
        self.fields = (self.amount_field, self.number_field, self.day_field)
        self.remove = icon_button("x", _("Remove this line"))
        self.setLayout(row(*((field, ALIGN_TOP) for field in self.fields), align_with_fields(self.remove), spacing=12))


class ChequeList(QWidget):
    """Enter several cheques for one payment. They share its amount equally until the user types one of theirs."""

    line_added = Signal(object)
    remove_requested = Signal(int)

    def __init__(self, cache: PayerCache, received_on: Callable[[], date]) -> None:
        super().__init__()
        self._cache = cache
        self._received_on = received_on
        self.is_even = True
        self.lines: list[ChequeLine] = []
        self._column = column(spacing=6)
        self.setLayout(self._column)

    def value(self) -> tuple[Cheque, ...]:
        return tuple(Cheque(line.amount.value() or ZERO, line.number.text(), line.day.value()) for line in self.lines)

    def set_value(self, cheques: Sequence[Cheque]) -> None:
        clear_layout(self._column)
        self.lines = []
        for cheque in cheques:
            self.add(cheque)
        self.is_even = not cheques
        set_shown(self, bool(cheques))

    def add(self, cheque: Cheque) -> None:
        line = ChequeLine(len(self.lines) + 1, get_currency(self._cache.currency), self._received_on)
        line.amount.set_value(cheque.amount or None)
        line.number.setText(cheque.number)
        line.day.set_value(cheque.deposit_from)

        line.amount.textEdited.connect(self._stop_sharing)
        line.day.value_changed.connect(lambda _day: self._move_later_dates(line))
        line.remove.clicked.connect(lambda: self.remove_requested.emit(self.lines.index(line)))

        self.lines.append(line)
        self._column.addWidget(line)
        line.show()
        self.show()
        self.line_added.emit(line)

    def add_next(self) -> None:
        """Add a cheque to be deposited a month after the last one."""
        self.add(Cheque(ZERO, "", add_months(self.lines[-1].day.value() or self._received_on(), 1)))
        self.lines[-1].is_day_proposed = True

    def follow_reception_date(self) -> None:
        """Count the proposed dates again from the reception, unless the first cheque has a date of its own."""
        if self.lines and not self.lines[0].day.text():
            self._move_later_dates(self.lines[0])

    def _move_later_dates(self, edited: ChequeLine) -> None:
        """Keep the cheques after an edited date a month apart, as far as one whose date the user chose."""
        edited.is_day_proposed = False
        first_on = edited.day.value() or self._received_on()
        for months, line in enumerate(self.lines[self.lines.index(edited) + 1 :], start=1):
            if not line.is_day_proposed:
                break
            line.day.set_value(add_months(first_on, months))

    def remove(self, index: int) -> None:
        cheques = list(self.value())
        del cheques[index]
        is_even = self.is_even
        proposed = [line.is_day_proposed for line in self.lines]
        del proposed[index]

        self.set_value(cheques)
        self.is_even = is_even
        for line, is_day_proposed in zip(self.lines, proposed, strict=True):
            line.is_day_proposed = is_day_proposed

    def share(self, total: Decimal) -> None:
        """Divide an amount among the cheques; the first takes what rounding leaves."""
        if self.lines and self.is_even:
            first, *others = self.lines
            part = round_half_up(total / len(self.lines), get_currency(self._cache.currency))
            first.amount.set_value((total - part * len(others)) or None)
            for line in others:
                line.amount.set_value(part or None)

    def _stop_sharing(self) -> None:
        self.is_even = False
