"""Provide the optional lines below the batch entry row: another member paid for, a later deposit date."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.i18n import _
from secretariat.core.money import get_currency
from secretariat.features.dues.ui.payment_batch_payer_field import BatchPayerEdit, PayerCache
from secretariat.ui.widgets.basic_controls import button, column, icon_button, label, row, wrap_layout
from secretariat.ui.widgets.count_and_money_fields import MoneyEdit
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.labelled_search_combo_fields import FieldRow

ALIGN_TOP = Qt.AlignmentFlag.AlignTop


def align_with_fields(*widgets: QWidget) -> QWidget:
    """Stack widgets under a blank label, so that they line up with the labelled fields beside them."""
    return wrap_layout(column(label(" ", "field"), *widgets, None, spacing=4))


class OtherMemberLine(QWidget):
    """Enter another member and its part of a payment, or keep the excess as credit instead."""

    closed = Signal()
    credit_requested = Signal()

    def __init__(self, cache: PayerCache, screen: QWidget, payer: BatchPayerEdit) -> None:
        super().__init__()
        self.name, self.part = BatchPayerEdit(cache, screen, payer), MoneyEdit(currency=get_currency(cache.currency))
        self.name_field, self.part_field = FieldRow(_("Also pays for"), self.name), FieldRow(_("Its part"), self.part)
        self.credit = button("", "link", on=self.credit_requested.emit)
        self.remove = icon_button("x", _("Take this line away"), on=self.closed.emit)
        rest = align_with_fields(wrap_layout(row(self.remove, self.credit, None)))
        layout = row((self.name_field, ALIGN_TOP), (self.part_field, ALIGN_TOP), (rest, 1), spacing=12)
        self.setLayout(layout)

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
