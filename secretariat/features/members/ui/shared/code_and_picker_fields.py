"""Provide the input widgets of member forms: formatted codes, legal forms, member pickers."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtGui import QFocusEvent
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.identifier_validation import check_phone
from secretariat.core.locale_formatting import format_phone
from secretariat.core.text_normalization import name_key, normalize
from secretariat.features.association.rules import Territory
from secretariat.features.members.rules.extra_fields import ExtraField, ExtraKind, format_extra_value
from secretariat.ui.widgets.autocomplete import make_completer
from secretariat.ui.widgets.count_and_money_fields import CountEdit
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField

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
_UNKNOWN_NAME_MESSAGE = N_("No member has this name: choose one from the list, or leave the field empty.")
_PARTIAL_NAME_MESSAGE = N_("This name is incomplete. Keep typing, then choose from the list.")


class FormattedCodeEdit(QLineEdit):
    """Edit a code such as a SIRET or an IBAN, and reformat it when the focus leaves.

    ``value()`` returns the canonical form, or the typed text if it cannot be parsed.
    """

    def __init__(
        self, parse: CodeParser, formatter: Callable[[Any], str] = str, *, hint: str = "", parent: QWidget | None = None
    ) -> None:
        super().__init__(parent)
        self._parse, self._format = parse, formatter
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


def build_headcount_edit() -> CountEdit:
    """Build the input for an organisation's number of employees. Zero is allowed."""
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


class MemberPickerField(QLineEdit):
    """Pick a member by name, with completion. ``value()`` returns the member's id."""

    value_changed = Signal(object)
    is_closed = True  # Enter and Tab then accept the only suggestion

    def __init__(
        self,
        names: Mapping[int, str],
        *,
        hint: str = "",
        unknown: str = _UNKNOWN_NAME_MESSAGE,
        parent: QWidget | None = None,
    ) -> None:
        """Create the field. ``unknown`` is the ``N_`` error message for a name that matches no member."""
        super().__init__(parent)
        self._names, self._unknown = dict(names), unknown
        self._ids = {name_key(name): id_ for id_, name in self._names.items()}
        self._stored_member: tuple[int, str] | None = None
        self.setPlaceholderText(hint)
        self._has_completer = False
        self.textEdited.connect(lambda _text: self.value_changed.emit(self.value()))

    def set_stored_member(self, id_: int | None, name: str) -> None:
        """Accept the currently stored member as a value, even if it is no longer among the choices."""
        self._stored_member = (id_, name) if id_ is not None else None

    def value(self) -> int | None:
        """Return the chosen member's id, or None if the text identifies no member."""
        try:
            return self.checked_value()
        except UserError:
            return None

    def checked_value(self) -> int | None:
        """Return the member's id, or None if the field is empty. Raises ``UserError`` for an unknown name."""
        typed = name_key(self.text())
        if not typed:
            return None
        if self._stored_member is not None and typed == name_key(self._stored_member[1]):
            return self._stored_member[0]
        member_id = self._ids.get(typed)
        if member_id is None:
            is_part = any(typed in name for name in self._ids)
            raise UserError(_PARTIAL_NAME_MESSAGE if is_part else self._unknown)
        return member_id

    def set_value(self, id_: int | None) -> None:
        """Show the name of the member with this id."""
        name = self._names.get(id_, "") if id_ is not None else ""
        if not name and self._stored_member is not None and self._stored_member[0] == id_:
            name = self._stored_member[1]
        self.setText(name)

    def focusInEvent(self, event: QFocusEvent) -> None:
        """Build the completer of member names on first focus."""
        # Build the completer on first focus: there may be thousands of names to sort.
        if not self._has_completer:
            self._has_completer = True
            self.setCompleter(
                make_completer(sorted(self._names.values(), key=normalize), self, is_closed=self.is_closed)
            )
        super().focusInEvent(event)


class MemberNamePickerField(MemberPickerField):
    """Pick a member like ``MemberPickerField``, but use the member's name as the value."""

    def checked_value(self) -> Any:
        """Validate the text and return the member's name, or an empty string if none is chosen."""
        id_ = super().checked_value()
        return "" if id_ is None else self._names.get(id_, self.text().strip())

    def value(self) -> Any:
        return super().value() or ""

    def set_value(self, name: Any) -> None:
        """Show the name and accept it as valid, even if no listed member has it."""
        self.set_stored_member(0, str(name or ""))
        self.setText(str(name or ""))


def build_extra_field_widget(field: ExtraField, names: Mapping[int, str], today: Callable[[], date]) -> QWidget:
    """Build the input widget that suits the type of an extra field. ``names`` maps member ids to names."""
    match field.kind:
        case ExtraKind.NUMBER:
            return FormattedCodeEdit(lambda text: field.parse(text, today()), format_extra_value)
        case ExtraKind.DATE:
            return DateEdit(field.tense, today=today)
        case ExtraKind.YES_NO:
            return OpenChoiceField((True, False), format_extra_value)
        case ExtraKind.CHOICE:
            return OpenChoiceField(field.choices, str)
        case ExtraKind.MEMBER:
            return MemberNamePickerField(names, hint=_("Type the beginning of its name"))
    return QLineEdit()
