"""Lines that hold one value: whoever comes to them types over it, and it is written out when they are left."""

from __future__ import annotations

from decimal import Decimal
from typing import Generic, TypeVar

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QFocusEvent, QKeyEvent
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.base import formats
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.base.money import EUR, Currency, parse_amount

T = TypeVar("T")


class TypedOver(QLineEdit):
    """What the keyboard finds here, or what is put under it, is selected: typing replaces it."""

    def setText(self, text: str | None) -> None:
        if text == self.text():
            return  # who types goes on
        super().setText(text)
        self.setCursorPosition(0)
        if self.hasFocus():
            self.selectAll()

    def focusInEvent(self, event: QFocusEvent) -> None:
        super().focusInEvent(event)
        self.selectAll()


class ValueEdit(TypedOver, Generic[T]):
    """A value that people write in many ways; ``value_changed`` at each key."""

    value_changed = Signal(object)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.textEdited.connect(lambda _text: self.value_changed.emit(self.value()))

    def value(self) -> T | None:
        """The value; ``None`` when the field is empty or cannot be understood."""
        try:
            return self.checked_value()
        except Refusal:
            return None

    def checked_value(self) -> T | None:
        """The value, ``None`` for an empty field. Raises the refusal that says what to type instead."""
        return self._read(self.text()) if self.text().strip() else None

    def set_value(self, value: T | None) -> None:
        """Show a value, or nothing."""
        self.setText("" if value is None else self._written(value))

    def focusOutEvent(self, event: QFocusEvent) -> None:
        value = self.value()
        if value is not None:
            self.set_value(value)
        super().focusOutEvent(event)

    def _read(self, text: str) -> T:
        raise NotImplementedError

    def _written(self, value: T) -> str:
        return str(value)


class CountEdit(ValueEdit[int]):
    """A whole number from ``least`` up, of so many ``figures``; ``instead`` says what to type for anything else."""

    def __init__(
        self, instead: str = N_("Type a whole number, or leave the field empty."), *, least: int = 1, figures: int = 3
    ) -> None:
        super().__init__()
        self._instead, self._least, self._figures = instead, least, figures

    def _read(self, text: str) -> int:
        text = "".join(text.split())
        if not (text.isascii() and text.isdecimal()) or len(text) > self._figures or int(text) < self._least:
            raise Refusal(self._instead)
        return int(text)


class MoneyEdit(ValueEdit[Decimal]):
    """An amount in the association's currency; « 300 », « 300,5 » and « 1 250,00 € » are understood."""

    def __init__(
        self, amount: Decimal | None = None, *, currency: Currency = EUR, parent: QWidget | None = None
    ) -> None:
        super().__init__(parent)
        self._currency = currency
        self.setAlignment(Qt.AlignmentFlag.AlignLeft)
        self.set_value(amount)

    def set_currency(self, currency: Currency) -> None:
        """Keep accounts in another currency from now on."""
        amount = self.value()
        self._currency = currency
        self.set_value(amount)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.text() == "." and not event.modifiers() & ~Qt.KeyboardModifier.KeypadModifier:
            self.insert(",")
            self.textEdited.emit(self.text())
            return
        super().keyPressEvent(event)

    def _read(self, text: str) -> Decimal:
        return parse_amount(text, self._currency)

    def _written(self, value: Decimal) -> str:
        return formats.money(value, self._currency)
