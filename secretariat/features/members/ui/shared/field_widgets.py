"""Provide the input widgets of member forms: formatted codes, legal forms and extra fields."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from typing import Any

from PySide6.QtGui import QFocusEvent
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_number, format_phone
from secretariat.core.name_matching import NameChoice
from secretariat.core.phone_validation import check_phone
from secretariat.features.association.rules import Territory
from secretariat.features.members.fields.cell_parsers import parse_turnover
from secretariat.features.members.rules.extra_fields import ExtraField, ExtraKind, format_extra_value
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.name_picker import NamePicker
from secretariat.ui.widgets.value_edits import CountEdit, ValueEdit

LEGAL_FORMS = (
    "SAS",
    "SASU",
    "SARL",
    "EURL",
    "SA",
    "SNC",
    "SCOP",
    "SCIC",
    "SCI",
    "GIE",
    "EI",
    N_("Micro-enterprise"),
    N_("Association"),
    N_("Public body"),
    N_("Local authority"),
)

CodeParser = Callable[[str], Any]


class FormattedCodeEdit(QLineEdit):
    """Edit a code such as a SIRET or an IBAN, and reformat it when the focus leaves.

    ``value()`` returns the canonical form, or the typed text if it cannot be parsed.
    """

    def __init__(
        self, parse: CodeParser, formatter: Callable[[Any], str] = str, *, hint: str = "", parent: QWidget | None = None
    ) -> None:
        super().__init__(parent)
        self._parse = parse
        self._format = formatter
        self.setPlaceholderText(hint)

    def value(self) -> Any:
        """Return the validated code, or the typed text if it is invalid."""
        try:
            return self.checked_value()
        except UserError:
            return self.text().strip()

    def checked_value(self) -> Any:
        """Return the canonical code, or "" if the field is empty. Raises ``UserError`` if it is invalid."""
        text = self.text().strip()
        return self._parse(text) if text else ""

    def set_value(self, code: Any) -> None:
        """Display a stored code in its formatted form."""
        self.setText("" if code is None or code == "" else self._format(code))

    def focusOutEvent(self, event: QFocusEvent) -> None:
        """Reformat the code if it is valid."""
        try:
            code = self.checked_value()
        except UserError:
            code = ""
        if code and self._format(code) != self.text():
            self.set_value(code)
        super().focusOutEvent(event)


def build_phone_edit(territory: Territory) -> FormattedCodeEdit:
    """Build the input for a phone number, which is read as a number of ``territory`` unless it has a prefix."""
    return FormattedCodeEdit(lambda text: check_phone(text, territory.value), format_phone)


class TurnoverEdit(ValueEdit[int]):
    """A turnover, typed as « 850 000 » or « 1,2 M€ »."""

    def _parse(self, text: str) -> int:
        return parse_turnover(text) or 0

    def _format(self, value: int) -> str:
        return format_number(value)


def build_size_edit(measure: SizeMeasure) -> ValueEdit[int]:
    """Build the input for an organisation's number of employees or turnover. Zero is allowed."""
    if measure is SizeMeasure.TURNOVER:
        return TurnoverEdit()
    return CountEdit(N_("Enter a whole number of employees, for example 38."), minimum=0, max_digits=8)


class OpenChoiceField(ComboField):
    """Offer standard choices in a combo box, plus the stored value if it is not one of them."""

    def __init__(
        self, choices: Sequence[Any], format_choice: Callable[[Any], str] = _, parent: QWidget | None = None
    ) -> None:
        super().__init__([("", "—"), *((choice, format_choice(choice)) for choice in choices)], parent=parent)
        self.setMinimumContentsLength(3)

    def set_value(self, value: Any) -> None:
        """Select the value, adding it to the choices if it is missing."""
        value = "" if value is None else value
        if all(self.itemData(index) != value for index in range(self.count())):
            self.addItem(str(value), value)
        super().set_value(value)


def build_legal_form_field() -> OpenChoiceField:
    """Build a combo box of the usual legal forms that also accepts any other stored value."""
    return OpenChoiceField(LEGAL_FORMS)


def build_extra_field_widget(field: ExtraField, names: Sequence[NameChoice[int]], today: Callable[[], date]) -> QWidget:
    """Build the input widget that suits the type of an extra field. ``names`` are the members to offer."""
    match field.kind:
        case ExtraKind.NUMBER:
            return FormattedCodeEdit(lambda text: field.parse(text, today()), format_extra_value)
        case ExtraKind.DATE:
            return DateEdit(field.tense, today=today)
        case ExtraKind.YES_NO:
            return OpenChoiceField(field.list_answers(), format_extra_value)
        case ExtraKind.CHOICE:
            return OpenChoiceField(field.choices, str)
        case ExtraKind.MEMBER:
            by_name = {member.name: NameChoice(member.name, member.name, details=member.details) for member in names}
            picker = NamePicker(by_name.values())
            picker.empty_value = ""
            return picker
    return QLineEdit()
