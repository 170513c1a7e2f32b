"""The fields that only members have: identifiers in their groups, legal forms, the group one belongs to."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtGui import QFocusEvent
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _
from secretariat.base.text import bare, fold
from secretariat.members.rules.extra import ExtraField, ExtraKind, extra_text
from secretariat.ui.members.words import LEGAL_FORMS
from secretariat.ui.widgets.completion import completion
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.values import CountEdit

Reader = Callable[[str], Any]
_UNKNOWN = N_("No member has this name: choose one from the list, or leave the field empty.")
_PART = N_("This is only a part of a name: type on, and choose from the list.")


class CodeEdit(QLineEdit):
    """A code with one spelling: read by the checks of the base, shown in groups once it is left.

    ``value()`` is the one spelling, or what was typed when it cannot be read.
    """

    def __init__(
        self, read: Reader, show: Callable[[Any], str] = str, *, hint: str = "", parent: QWidget | None = None
    ) -> None:
        super().__init__(parent)
        self._read, self._show = read, show
        self.setPlaceholderText(hint)

    def value(self) -> Any:
        try:
            return self.checked_value()
        except Refusal:
            return self.text().strip()

    def checked_value(self) -> Any:
        """The code, "" when empty. Raises the refusal that says what to type instead."""
        text = self.text().strip()
        return self._read(text) if text else ""

    def set_value(self, code: Any) -> None:
        """Show a code that is kept."""
        self.setText("" if code is None or code == "" else self._show(code))

    def focusOutEvent(self, event: QFocusEvent) -> None:
        try:
            code = self.checked_value()
        except Refusal:
            code = ""
        if code and self._show(code) != self.text():
            self.set_value(code)
        super().focusOutEvent(event)


def headcount_edit() -> CountEdit:
    """How many jobs there are; none is a number too."""
    return CountEdit(N_("Type a whole number of jobs, for example 38."), least=0, figures=8)


class UsualWordField(ComboField):
    """A choice of words that also shows a word which is not among the usual ones."""

    def __init__(self, usual: Sequence[Any], said: Callable[[Any], str] = _, parent: QWidget | None = None) -> None:
        super().__init__([("", "—"), *((word, said(word)) for word in usual)], parent=parent)
        self.setMinimumContentsLength(3)

    def set_value(self, value: Any) -> None:
        value = "" if value is None else value
        if all(self.itemData(at) != value for at in range(self.count())):
            self.addItem(str(value), value)
        super().set_value(value)


def legal_form_field() -> UsualWordField:
    """The usual legal forms; another one that is kept stays."""
    return UsualWordField(LEGAL_FORMS)


class MemberField(QLineEdit):
    """The name of another member, completed while typing; ``value()`` is its id."""

    value_changed = Signal(object)

    def __init__(
        self, names: Mapping[int, str], *, hint: str = "", unknown: str = _UNKNOWN, parent: QWidget | None = None
    ) -> None:
        """``unknown`` is the ``N_`` message that refuses a name which nobody has."""
        super().__init__(parent)
        self._names, self._unknown = dict(names), unknown
        self._ids = {bare(name): id_ for id_, name in self._names.items()}
        self._kept: tuple[int, str] | None = None
        self.setPlaceholderText(hint)
        self._has_completer = False
        self.textEdited.connect(lambda _text: self.value_changed.emit(self.value()))

    def set_kept(self, id_: int | None, name: str) -> None:
        """Tell the member that is recorded, even when it is no longer among the names."""
        self._kept = (id_, name) if id_ is not None else None

    def value(self) -> int | None:
        try:
            return self.checked_value()
        except Refusal:
            return None

    def checked_value(self) -> int | None:
        """The member's id, ``None`` when empty. Raises the refusal of an unknown name."""
        typed = bare(self.text())
        if not typed:
            return None
        if self._kept is not None and typed == bare(self._kept[1]):
            return self._kept[0]
        found = self._ids.get(typed)
        if found is None:
            is_part = any(typed in name for name in self._ids)
            raise Refusal(_PART if is_part else self._unknown)
        return found

    def set_value(self, id_: int | None) -> None:
        name = self._names.get(id_, "") if id_ is not None else ""
        if not name and self._kept is not None and self._kept[0] == id_:
            name = self._kept[1]
        self.setText(name)

    def focusInEvent(self, event: QFocusEvent) -> None:
        # Thousands of names are prepared only for who comes here.
        if not self._has_completer:
            self._has_completer = True
            self.setCompleter(completion(sorted(self._names.values(), key=fold), self, is_closed=True))
        super().focusInEvent(event)


class NamedMemberField(MemberField):
    """The same for a field that keeps the name: ``value()`` is the one that is recorded."""

    def checked_value(self) -> Any:
        id_ = super().checked_value()
        return "" if id_ is None else self._names.get(id_, self.text().strip())

    def value(self) -> Any:
        return super().value() or ""

    def set_value(self, name: Any) -> None:
        self.set_kept(0, str(name or ""))
        self.setText(str(name or ""))


def extra_control(field: ExtraField, names: Mapping[int, str], today: Callable[[], date]) -> QWidget:
    """What a field kept beside the columns is typed in."""
    match field.kind:
        case ExtraKind.NUMBER:
            return CodeEdit(lambda text: field.read(text, today()), extra_text)
        case ExtraKind.DATE:
            return DateEdit(field.tense, today=today)
        case ExtraKind.YES_NO:
            return UsualWordField((True, False), extra_text)
        case ExtraKind.CHOICE:
            return UsualWordField(field.choices, str)
        case ExtraKind.MEMBER:
            return NamedMemberField(names, hint=_("Type the beginning of its name"))
    return QLineEdit()
