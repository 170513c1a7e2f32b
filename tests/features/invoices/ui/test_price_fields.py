"""Test the fields in which prices are typed before tax."""

from decimal import Decimal

import pytest
from PySide6.QtCore import QEvent
from PySide6.QtGui import QFocusEvent
from pytestqt.qtbot import QtBot

from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.ui.shared.price_fields import PriceEdit
from tests.helpers.pdf.pdf_samples import flat

pytestmark = pytest.mark.quick


def test_a_typed_price_is_before_the_tax_that_is_chosen_afterwards(qtbot: QtBot) -> None:
    edit = PriceEdit()
    qtbot.addWidget(edit)
    qtbot.keyClicks(edit, "300")
    edit.focusOutEvent(QFocusEvent(QEvent.Type.FocusOut))

    edit.set_taxation(Taxation.VAT)

    assert (edit.value(), flat(edit.text()), flat(edit.with_tax.text())) == (360, "300,00 €", "HT · 360,00 € TTC")


def test_a_stored_price_does_not_move_even_if_no_price_before_tax_gives_it(qtbot: QtBot) -> None:
    edit = PriceEdit(Decimal("10.05"))  # 8.38 gives 10.06, and 8.37 gives 10.04
    qtbot.addWidget(edit)

    edit.set_taxation(Taxation.VAT)
    edit.focusOutEvent(QFocusEvent(QEvent.Type.FocusOut))

    assert (edit.value(), flat(edit.text())) == (Decimal("10.05"), "8,38 €")
