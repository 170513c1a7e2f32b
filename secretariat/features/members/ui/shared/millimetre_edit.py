"""Provide the input for a printer's offset."""

from __future__ import annotations

import math

from PySide6.QtWidgets import QLineEdit

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_

_MAX_OFFSET_MM = 5


class MillimetreEdit(QLineEdit):
    """Edit a length in millimetres, with a decimal comma or point."""

    def value(self) -> float:
        """Return the length in millimetres, or 0 if the text is invalid."""
        try:
            return self.checked_value()
        except UserError:
            return 0.0

    def checked_value(self) -> float:
        """Return the length in millimetres. Raises ``UserError`` unless it is a number from -5 to 5."""
        text = self.text().strip().replace(",", ".").replace("−", "-")
        try:
            length = float(text or 0)
        except ValueError:
            length = math.nan  # refused below
        if math.isnan(length) or abs(length) > _MAX_OFFSET_MM:
            raise UserError(N_("Enter an offset between −5 and 5 mm, for example 1.5."))
        return length

    def set_value(self, length: float) -> None:
        self.setText(f"{length:g}".replace(".", ","))
