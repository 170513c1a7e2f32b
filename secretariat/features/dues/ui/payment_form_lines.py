"""Provide the optional lines of the payment form: another member, a later deposit, other income."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from decimal import Decimal

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, pgettext
from secretariat.core.money import get_currency
from secretariat.features.dues.ui.payer_cache import PayerCache
from secretariat.features.dues.ui.payer_field import PayerNameEdit
from secretariat.features.ledger.rows.book import FinanceCategoryRow
from secretariat.features.ledger.rules.kinds import CategoryKind
from secretariat.features.ledger.rules.result_parts import ResultPart
from secretariat.features.ledger.ui.shared.pickers import CategoryComboBox, PartComboBox
from secretariat.ui.context import UiContext
from secretariat.ui.kit.file_button import FileButton
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    icon_button,
    label,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.field_row import FieldRow
from secretariat.ui.widgets.value_edits import MoneyEdit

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
        self.is_unasked = False  # the form opened this line itself, for an excess
        self._proposed_part: Decimal | None = None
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

    @property
    def is_part_typed(self) -> bool:
        return self.name.choice is not None and self.part.value() != self._proposed_part

    def propose_part(self, part: Decimal) -> None:
        self._proposed_part = part or None
        self.part.set_value(self._proposed_part)


class DeferredDepositLine(QWidget):
    """Enter the date from which a cheque may be deposited."""

    closed = Signal()

    def __init__(self, received_on: Callable[[], date]) -> None:
        super().__init__()
        self.day = DateEdit(DateTense.COMING, today=received_on)
        self.field = FieldRow(_("To be banked from"), self.day)
        self.field.setFixedWidth(280)
        self.remove = icon_button("x", _("Bank it with the others"), on=self.closed.emit)
        self.setLayout(row((self.field, ALIGN_TOP), align_with_fields(self.remove), None, spacing=12))


class OtherIncomeLine(QWidget):
    """Describe what a payment brings beyond its payer's debts: a gift, other income or the refund of an expense."""

    closed = Signal()

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self.category = CategoryComboBox()
        self.description = QLineEdit()
        self.receipt = FileButton(context, _("Attach a receipt"), "")
        self.is_whole = False  # the form was opened for an income, so no debt is paid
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

        self.part_choice = PartComboBox()
        self.more = button(_("More options"), "link", on=self.expand)
        self.new_category = button(_("+ New category…"), "link")
        self.split_link = button(_("Record, then split between categories…"), "link")

        self._part_field = FieldRow(_("Event"), self.part_choice)
        self._part_field.setFixedWidth(340)
        links = row(self.new_category, self.split_link, None)
        self.options = wrap_layout(column(self._part_field, links, spacing=4))

        self.setLayout(column(fields, row(self.more, None), self.options, spacing=4))
        self.more.hide()
        self.options.hide()

    def offer_options(self, parts: Sequence[tuple[ResultPart, str]]) -> None:
        self.part_choice.set_parts(parts)
        self._part_field.title.setText(self.part_choice.title)
        self.part_choice.setAccessibleName(self.part_choice.title)
        self.more.show()

    def expand(self) -> None:
        self.options.show()
        self.part_choice.setFocus()
        self.more.hide()

    def reveal_part(self) -> None:
        """Show the field of a chosen class or event, so that no income is counted for one that the user cannot see."""
        if self.part_choice.value() is not None:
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
