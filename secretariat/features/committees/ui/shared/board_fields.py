"""Provide the controls in which offices and seats are chosen."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QComboBox, QLineEdit

from secretariat.core.i18n import _, document_language
from secretariat.features.committees.rules import PROTOCOL_ORDER, MandateFunction, SignaturePower, format_offices_title
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.segmented_control import SegmentedControl

_USUAL_PAIRS = (
    (MandateFunction.PRESIDENT, MandateFunction.TREASURER),
    (MandateFunction.PRESIDENT, MandateFunction.SECRETARY),
    (MandateFunction.TREASURER, MandateFunction.SECRETARY),
)


def build_signature_field() -> ComboField:
    return ComboField([(None, _("Not specified")), *((power, _(power.label)) for power in SignaturePower)])


class OfficeField(QComboBox):
    """Choose a usual office, or type another one. The text goes into the minutes, so it is in French."""

    value_changed = Signal(str)

    def __init__(self) -> None:
        super().__init__()
        self.setEditable(True)
        self.setInsertPolicy(QComboBox.InsertPolicy.NoInsert)
        self.addItem("")
        offices = [office for office in PROTOCOL_ORDER if office is not MandateFunction.LEADER]
        with document_language():
            self.addItems([format_offices_title([office], "") for office in offices])
            self.addItems([format_offices_title(pair, "") for pair in _USUAL_PAIRS])
        self.setSizeAdjustPolicy(QComboBox.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
        self._edit = self.findChildren(QLineEdit)[0]
        self._edit.textEdited.connect(self.value_changed)

    def value(self) -> str:
        return self.currentText().strip()

    def set_value(self, value: str | None) -> None:
        self.setEditText(value or "")
        self._edit.setCursorPosition(0)

    def show_kept_office(self, title: str) -> None:
        """Recall, while the field is empty, the office that the election leaves as it is."""
        self._edit.setPlaceholderText(_("Until now: {title}", title=title) if title else "")

    def wheelEvent(self, event: Any) -> None:
        event.ignore()  # The wheel scrolls the form.


class SegmentedField(SegmentedControl):
    """Choose among (value, text) options with one click. An option without text stands for no answer."""

    value_changed = Signal(str)

    def __init__(self, options: Sequence[tuple[Any, str]]) -> None:
        super().__init__([(str(value), text) for value, text in options], stretch=True)
        self._values = {str(value): value for value, _text in options}
        for part in self._buttons.values():
            part.setFocusPolicy(Qt.FocusPolicy.TabFocus)  # A click leaves the cursor in the name being typed.
            part.setVisible(bool(part.text()))
        self.chosen.connect(self.value_changed)

    def value(self) -> Any:
        return self._values[self.current()]

    def set_value(self, value: object) -> None:
        if part := self._buttons.get(str(value)):
            part.setChecked(True)

    def offer(self, value: object, *, is_offered: bool) -> None:
        """Show or hide an option. The chosen one stays in view."""
        if part := self._buttons.get(str(value)):
            part.setVisible(is_offered or self.value() == value)
