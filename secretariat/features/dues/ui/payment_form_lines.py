"""Provide the optional lines of the payment form: other members, several cheques, other income."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from decimal import Decimal

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QLineEdit, QWidget

from secretariat.core.date_parsing import DateTense, add_months
from secretariat.core.i18n import _, pgettext
from secretariat.core.money import Currency, get_currency, round_half_up
from secretariat.features.dues.commands import Cheque
from secretariat.features.dues.rows.payment_entry import PaymentDestinations
from secretariat.features.dues.ui.payer_cache import PayerCache
from secretariat.features.dues.ui.payer_field import PayerNameEdit
from secretariat.features.ledger.rows.book import FinanceCategoryRow
from secretariat.features.ledger.rules.kinds import ZERO, CategoryKind, PaymentMethod
from secretariat.features.ledger.ui.shared.pickers import CategoryComboBox
from secretariat.ui.context import UiContext
from secretariat.ui.kit.file_button import FileButton
from secretariat.ui.widgets.basic_controls import (
    button,
    clear_layout,
    column,
    icon_button,
    label,
    row,
    set_shown,
    wrap_layout,
)
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField, FieldRow
from secretariat.ui.widgets.value_edits import MoneyEdit, SelectOnFocusEdit

ALIGN_TOP = Qt.AlignmentFlag.AlignTop


def align_with_fields(*widgets: QWidget) -> QWidget:
    """Stack widgets under a blank label, so that they line up with the labelled fields beside them."""
    return wrap_layout(column(label(" ", "field"), *widgets, None, spacing=4))


class OtherMemberLine(QWidget):
    """Enter another member and its part of a payment, or keep the excess as credit or as a gift instead."""

    closed = Signal()
    credit_requested = Signal()
    gift_requested = Signal()

    def __init__(self, cache: PayerCache, screen: QWidget, payer: PayerNameEdit) -> None:
        super().__init__()
        self.name = PayerNameEdit(cache, screen, payer)
        self.part = MoneyEdit(currency=get_currency(cache.currency))
        self.name_field = FieldRow(_("Also pays for"), self.name)
        self.part_field = FieldRow(_("Its part"), self.part)
        self.credit = button("", "link", on=self.credit_requested.emit)
        self.gift = button(_("The rest is a gift"), "link", on=self.gift_requested.emit)
        self.remove = icon_button("x", _("Remove this line"), on=self.closed.emit)
        fields = row(
            (self.name_field, ALIGN_TOP), (self.part_field, ALIGN_TOP), align_with_fields(self.remove), None, spacing=12
        )
        self.setLayout(column(fields, row(self.credit, self.gift, None), spacing=2))

    @property
    def is_blank(self) -> bool:
        return not (self.name.text().strip() or self.part.text().strip())


class DeferredDepositLine(QWidget):
    """Enter the date from which a cheque may be deposited."""

    closed = Signal()

    def __init__(self, today: Callable[[], date]) -> None:
        super().__init__()
        self.day = DateEdit(DateTense.COMING, today=today)
        self.field = FieldRow(_("To be banked from"), self.day)
        self.field.setFixedWidth(280)
        self.remove = icon_button("x", _("Bank it with the others"), on=self.closed.emit)
        self.setLayout(row((self.field, ALIGN_TOP), align_with_fields(self.remove), None, spacing=12))


class ChequeLine(QWidget):
    """Enter one of the cheques of a payment."""

    def __init__(self, rank: int, currency: Currency, today: Callable[[], date]) -> None:
        super().__init__()
        self.amount = MoneyEdit(currency=currency)
        self.number = SelectOnFocusEdit()
        self.day = DateEdit(DateTense.COMING, today=today)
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

    def __init__(self, cache: PayerCache, today: Callable[[], date]) -> None:
        super().__init__()
        self._cache = cache
        self._today = today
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
        line = ChequeLine(len(self.lines) + 1, get_currency(self._cache.currency), self._today)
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
        self.add(Cheque(ZERO, "", add_months(self.lines[-1].day.value() or self._today(), 1)))
        self.lines[-1].is_day_proposed = True

    def _move_later_dates(self, edited: ChequeLine) -> None:
        """Keep the cheques after an edited date a month apart, as far as one whose date the user chose."""
        edited.is_day_proposed = False
        first_on = edited.day.value() or self._today()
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


class OtherIncomeLine(QWidget):
    """Describe what a payment brings beyond its payer's debts: a gift, other income or the refund of an expense."""

    closed = Signal()

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self.category = CategoryComboBox()
        self.description = QLineEdit()
        self.receipt = FileButton(context, _("Attach a receipt"), "")
        self.is_whole = QCheckBox(_("The whole amount (no dues paid)"))
        self.field = FieldRow(_("Category"), self.category)
        self.field.setFixedWidth(340)
        self.remove = icon_button("x", _("Remove this line"), on=self.closed.emit)
        fields = row(
            (self.field, ALIGN_TOP),
            (FieldRow(pgettext("book", "Label"), self.description), ALIGN_TOP),
            (FieldRow(_("Supporting document"), self.receipt), ALIGN_TOP),
            align_with_fields(self.remove),
            spacing=12,
        )

        self.event_choice = ComboField()
        self.more = button(_("More options"), "link", on=self.expand)
        self.new_category = button(_("+ New category…"), "link")
        self.split_link = button(_("Record, then split between categories…"), "link")

        event_field = FieldRow(_("Event"), self.event_choice)
        event_field.setFixedWidth(340)
        links = row(self.new_category, self.split_link, None)
        self.options = wrap_layout(column(event_field, links, spacing=4))

        self.setLayout(column(fields, self.is_whole, row(self.more, None), self.options, spacing=4))
        self.more.hide()
        self.options.hide()

    def offer_options(self, events: Sequence[tuple[int, str]]) -> None:
        self.event_choice.set_options([(None, ""), *events])
        self.more.show()

    def expand(self) -> None:
        self.options.show()
        self.event_choice.setFocus()
        self.more.hide()

    def set_event(self, event_id: int | None) -> None:
        """Choose an event, and show its field so that no income is counted for an event that the user cannot see."""
        self.event_choice.set_value(event_id)
        if self.event_choice.value() is not None:
            self.expand()

    def offer(self, categories: Sequence[FinanceCategoryRow], selected_id: int | None) -> None:
        """Offer the categories of income, then those of expenses as refunds."""
        offered = [category for category in categories if category.id == selected_id or not category.is_hidden]
        incomes = [(category.id, category.name) for category in offered if category.kind is CategoryKind.INCOME]
        refunds = [
            (category.id, _("Refund received: {category}", category=category.name))
            for category in offered
            if category.kind is CategoryKind.EXPENSE
        ]
        self.category.set_options([(None, ""), *incomes, *refunds])
        self.category.set_value(selected_id)


class PaymentAccountComboBox(ComboField):
    """Choose the account that receives a payment; it is worth showing only if it has several options."""

    def __init__(self) -> None:
        super().__init__()
        self.setAccessibleName(_("Account"))

    def offer(self, destinations: PaymentDestinations, method: PaymentMethod) -> None:
        """Offer the accounts of a means of payment; none for a cheque, whose bank is chosen with its slip."""
        has_own_account = method in (PaymentMethod.CHEQUE, PaymentMethod.VOUCHER)
        self.set_options([] if has_own_account else destinations.list_accounts(method))
        if self.currentIndex() < 0:
            self.set_value(None)
