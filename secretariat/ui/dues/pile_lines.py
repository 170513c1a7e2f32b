"""What opens below the row of a payment: another member whom it pays for, the day until which it is kept."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QWidget

from secretariat.base.dates import Tense
from secretariat.base.i18n import _
from secretariat.base.money import currency
from secretariat.ui.dues.pile_payer import Known, OwingEdit
from secretariat.ui.widgets.basics import boxed, button, column, icon_button, label, row
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import FieldRow
from secretariat.ui.widgets.values import MoneyEdit

TOP = Qt.AlignmentFlag.AlignTop


def below_titles(*things: QWidget) -> QWidget:
    """Things without a title, level with the controls of the fields beside them."""
    return boxed(column(label(" ", "field"), *things, None, spacing=4))


class OtherLine(QWidget):
    """Another member and its part; in its place, what is too much may be kept as credit."""

    closed = Signal()
    credit_asked = Signal()

    def __init__(self, known: Known, screen: QWidget, payer: OwingEdit) -> None:
        super().__init__()
        self.name, self.part = OwingEdit(known, screen, payer), MoneyEdit(currency=currency(known.currency))
        self.name_field, self.part_field = FieldRow(_("Also pays for"), self.name), FieldRow(_("Its part"), self.part)
        self.credit = button("", "link", on=self.credit_asked.emit)
        self.remove = icon_button("x", _("Take this line away"), on=self.closed.emit)
        rest = below_titles(boxed(row(self.remove, self.credit, None)))
        made = row((self.name_field, TOP), (self.part_field, TOP), (rest, 1), spacing=12)
        self.setLayout(made)

    @property
    def is_blank(self) -> bool:
        return not (self.name.text().strip() or self.part.text().strip())


class LaterLine(QWidget):
    """The day from which a cheque may go to the bank."""

    closed = Signal()

    def __init__(self, today: Callable[[], date]) -> None:
        super().__init__()
        self.day = DateEdit(Tense.COMING, today=today)
        self.field = FieldRow(_("To be banked from"), self.day)
        self.field.setFixedWidth(280)
        self.remove = icon_button("x", _("Bank it with the others"), on=self.closed.emit)
        self.setLayout(row((self.field, TOP), below_titles(self.remove), None, spacing=12))
