"""A form of declared fields: reads and writes their values, checks them at the right moment, moves with Entrée."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QFocusEvent, QKeyEvent, QKeySequence
from PySide6.QtWidgets import (
    QCheckBox,
    QComboBox,
    QGridLayout,
    QLineEdit,
    QPlainTextEdit,
    QSpinBox,
    QTextEdit,
    QWidget,
)

from secretariat.base.errors import Refusal
from secretariat.base.geography import communes
from secretariat.base.i18n import _
from secretariat.ui.sight import keep_in_sight
from secretariat.ui.widgets.basics import label, line, spaced
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import FieldRow
from secretariat.ui.widgets.sending import Sending
from secretariat.ui.widgets.tags import CommuneCompleter

Check = Callable[[Any], tuple[str, str] | None]
COLUMNS = 12
BEFORE = "before"
_NOTE_HEIGHT = 104


def read(control: QWidget) -> Any:
    """The value of a control: its own ``value()``, its text, or whether it is ticked."""
    value = getattr(control, "value", None)
    if callable(value):
        return value()
    if isinstance(control, QLineEdit):
        return control.text().strip()
    if isinstance(control, (QPlainTextEdit, QTextEdit)):
        return control.toPlainText().strip()
    if isinstance(control, QCheckBox):
        return control.isChecked()
    raise TypeError(f"a form cannot read a {type(control).__name__}")


def write(control: QWidget, value: Any) -> None:
    """Show a value in a control."""
    setter = getattr(control, "set_value", None)
    if callable(setter):
        setter(value)
    elif isinstance(control, QLineEdit):
        control.setText("" if value is None else str(value))
    elif isinstance(control, (QPlainTextEdit, QTextEdit)):
        control.setPlainText("" if value is None else str(value))
    elif isinstance(control, QCheckBox):
        control.setChecked(bool(value))
    elif isinstance(control, QSpinBox):
        control.setValue(int(value or 0))
    else:
        raise TypeError(f"a form cannot write a {type(control).__name__}")


def changes(shown: Mapping[str, Any], typed: Mapping[str, Any]) -> dict[str, Any]:
    """What was typed over what was shown, for a draft: the other fields stay free to follow the record."""
    changed = {key: value for key, value in typed.items() if value != shown.get(key)}
    return changed | {BEFORE: {key: shown.get(key) for key in changed}} if changed else {}


def judged(check: Callable[[str], Any], said: Callable[[Any], str] | None = None) -> Callable[[Any], Any]:
    """A form's check from a reader that refuses: its refusal is an error, ``said`` tells what was understood."""

    def answer(value: Any) -> tuple[str, str] | None:
        try:
            found = check(str(value))
        except Refusal as refusal:
            return "error", str(refusal)
        words = said(found) if said is not None and found else ""
        return ("ok", words) if words else None

    return answer


class Form(QWidget):
    """Fields on twelve columns. ``changed`` at each change by the user, ``submitted`` by Entrée in the last field,
    Ctrl+Entrée or Ctrl+S in any. A ``check`` receives the value and answers ``(state, text)`` or ``None``."""

    changed = Signal(str)
    submitted = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.fields: dict[str, FieldRow] = {}
        self._checks: dict[str, Check] = {}
        self._required: dict[str, str] = {}
        self._keys: dict[QObject, str] = {}
        self._shown: dict[str, Any] = {}
        self._meanwhile: dict[str, str] = {}
        self._unseen: dict[str, Any] = {}  # what stood in those fields when the draft was typed
        self._towns: dict[str, CommuneCompleter] = {}
        self._grid = QGridLayout(self)
        spaced(self._grid, spacing=12)
        self._grid.setHorizontalSpacing(16)
        for at in range(COLUMNS):
            self._grid.setColumnStretch(at, 1)
            self._grid.setColumnMinimumWidth(at, 0)
        self._line, self._place = 0, 0
        self.sending = Sending(self)

    def section(self, title: str, *, rule: bool = True) -> None:
        """Begin a part, with a hairline above all but the first."""
        self._next_line()
        if self._line and rule:
            self._grid.addWidget(line(), self._line, 0, 1, COLUMNS)
            self._line += 1
        self._grid.addWidget(label(title, "sub"), self._line, 0, 1, COLUMNS)
        self._line += 1

    def add(
        self,
        key: str,
        text: str,
        control: QWidget,
        span: int = COLUMNS,
        *,
        required: bool = False,
        check: Check | None = None,
        help: str = "",
        missing: str = "",
    ) -> FieldRow:
        """Add a field over ``span`` of the twelve columns; ``key`` is the name of the command's field, ``missing`` what
        is said when it is needed and empty."""
        field = FieldRow(text, control, required=required, help=help)
        if isinstance(control, (QPlainTextEdit, QTextEdit)):
            control.setTabChangesFocus(True)
            if control.maximumHeight() > _NOTE_HEIGHT * 4:
                control.setFixedHeight(_NOTE_HEIGHT)
        if self._place + span > COLUMNS:
            self._next_line()
        self._grid.addWidget(field, self._line, self._place, 1, span, Qt.AlignmentFlag.AlignTop)
        self._place += span
        self.fields[key] = field
        if check is not None:
            self._checks[key] = check
        if required or missing:
            self._required[key] = missing or _("This field is required: fill it in.")
        for watched in {control, control.focusProxy() or control}:
            self._keys[watched] = key
            watched.installEventFilter(self)
        self._listen(control)
        if key.endswith("city"):
            self._tie_town(key)
        return field

    def _tie_town(self, key: str) -> None:
        """A town goes with the postcode beside it, in France."""
        prefix = key.removesuffix("city")

        def towns_of(postcode: str) -> Sequence[str]:
            is_abroad = f"{prefix}country" in self.fields and self.value(f"{prefix}country") not in ("", "FR", "NC")
            return () if is_abroad else communes(postcode)

        if f"{prefix}postcode" in self.fields:
            postcode, town = (self.fields[name].control for name in (f"{prefix}postcode", key))
            assert isinstance(postcode, QLineEdit)
            assert isinstance(town, QLineEdit)
            self._towns[key] = CommuneCompleter(postcode, town, towns_of)
            self._towns[key].found.connect(lambda: self.validate(key))

    def set_check(self, key: str, check: Check) -> None:
        """Give a field its check, or another one."""
        self._checks[key] = check

    def add_widget(self, widget: QWidget, span: int = COLUMNS) -> None:
        """Add something that is not a field."""
        if self._place + span > COLUMNS:
            self._next_line()
        self._grid.addWidget(widget, self._line, self._place, 1, span)
        self._place += span

    def finish(self) -> None:
        """Keep the fields at the top when there is room left below."""
        self._next_line()
        self._grid.setRowStretch(self._line, 1)

    def value(self, key: str) -> Any:
        return read(self.fields[key].control)

    def values(self) -> dict[str, Any]:
        """Every field's value by key."""
        return {key: read(field.control) for key, field in self.fields.items()}

    def set_values(self, values: Mapping[str, Any]) -> None:
        """Show values by key; keys that no field has are skipped, messages are cleared."""
        for key, field in self.fields.items():
            if key in values:
                write(field.control, values[key])
            field.set_state("")
        self._shown, self._meanwhile, self._unseen = self.typed(), {}, {}

    def typed(self) -> dict[str, Any]:
        """What stands in the fields as plain values, for a draft."""
        kept: dict[str, Any] = {}
        for key, field in self.fields.items():
            control = field.control
            value = control.text() if isinstance(control, QLineEdit) else read(control)
            if value is None or isinstance(value, (str, int, bool)):
                kept[key] = value
            elif isinstance(value, tuple):
                kept[key] = list(value)
        return kept

    def edited(self) -> dict[str, Any]:
        """The draft of a change: what differs from what was shown, and under ``BEFORE`` what stood there."""
        draft = changes(self._shown, self.typed())
        draft.get(BEFORE, {}).update({key: before for key, before in self._unseen.items() if key in draft})
        return draft

    def stop_at_overtaken(self) -> None:
        """Before a draft replaces what somebody recorded since, have those fields looked at, once."""
        edited, unseen, self._unseen = self.edited(), self._unseen, {}
        for key in unseen.keys() & edited.keys():
            self.set_error(key, _("{told}. Save again to replace it.", told=self._meanwhile[key]))

    def set_typed(self, typed: Mapping[str, Any]) -> None:
        """Show a draft again; say beside a field what somebody else recorded there since it was typed."""
        before, recorded = typed.get(BEFORE, {}), self.typed()
        for key, value in typed.items():
            field = self.fields.get(key)
            if field is None:
                continue
            control = field.control
            present = control.currentText() if isinstance(control, QComboBox) else str(recorded.get(key) or "")
            if isinstance(control, QLineEdit):
                control.setText(str(value or ""))
            else:
                write(control, value)
            if key in before and recorded.get(key) not in (before[key], value):
                self._meanwhile[key] = _("Recorded meanwhile: “{text}”", text=present or "—")
                self._unseen[key] = before[key]
                field.set_state("warning", self._meanwhile[key])

    def validate(self, key: str) -> bool:
        """Check one field and show its message; false when it is wrong."""
        field = self.fields[key]
        state, text = self._judge(key)
        field.set_state(state, text)
        return state != "error"

    def validate_all(self) -> bool:
        """Check every field, in order."""
        answers = [self.validate(key) for key in self.fields]
        return all(answers)

    def set_error(self, key: str, text: str) -> bool:
        """Show an error that came from elsewhere; false when no field has that key."""
        if key not in self.fields:
            return False
        self.fields[key].set_state("error", text)
        return True

    def wrong_keys(self) -> tuple[str, ...]:
        """The fields that are wrong, in the order of the form."""
        return tuple(key for key, field in self.fields.items() if field.state == "error")

    def focus(self, key: str) -> None:
        """Go to a field."""
        control = self.fields[key].control
        control.setFocus(Qt.FocusReason.OtherFocusReason)
        if isinstance(control, QLineEdit):
            control.selectAll()
        keep_in_sight(control)  # it may have had the cursor before

    def focus_first_empty(self) -> None:
        """Go to the first field without a value, or to the first one."""
        usable = [key for key, field in self.fields.items() if field.control.isEnabled()]
        empty = [key for key in usable if read(self.fields[key].control) in (None, "", ())]
        if usable:
            self.focus((empty or usable)[0])

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if not isinstance(event, (QFocusEvent, QKeyEvent)) or (key := self._keys.get(watched)) is None:
            return False
        if isinstance(event, QFocusEvent) and event.lostFocus():
            popup = event.reason() == Qt.FocusReason.PopupFocusReason
            control = self.fields[key].control
            was_judged = self.fields[key].state not in ("", "help")
            if not popup and (read(control) not in (None, "", ()) or was_judged or self._is_unclear(key)):
                self.validate(key)
        elif event.type() == QEvent.Type.KeyPress and isinstance(event, QKeyEvent):
            return self._answer_key(key, watched, event)
        return False

    def _answer_key(self, key: str, watched: QObject, event: QKeyEvent) -> bool:
        if event.isAutoRepeat() and event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter, Qt.Key.Key_S):
            return event.key() != Qt.Key.Key_S or event.matches(QKeySequence.StandardKey.Save)  # a key held down
        if event.matches(QKeySequence.StandardKey.Save):
            self.submitted.emit()
            return True
        if event.key() not in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            return False
        if event.modifiers() & Qt.KeyboardModifier.ControlModifier:
            self.submitted.emit()
            return True
        if isinstance(watched, (QPlainTextEdit, QTextEdit)):
            return False
        if isinstance(watched, QLineEdit):
            completer = watched.completer()
            popup = completer.popup() if completer is not None else None
            if popup is not None and popup.isVisible():
                return False
            if watched.text() and watched is not self.fields[key].control:
                return False
        if isinstance(watched, QComboBox) and watched.view().isVisible():
            return False
        keys = [name for name, field in self.fields.items() if field.control.isEnabled() and field.isVisible()]
        at = keys.index(key) if key in keys else len(keys) - 1
        if at == len(keys) - 1:
            self.submitted.emit()
        else:
            self.focus(keys[at + 1])
        return True

    def _judge(self, key: str) -> tuple[str, str]:
        control = self.fields[key].control
        checked = getattr(control, "checked_value", None)
        try:
            value = checked() if callable(checked) else read(control)
        except Refusal as refusal:
            return "error", str(refusal)
        if key in self._required and value in (None, "", ()):
            return "error", self._required[key]
        check = self._checks.get(key)
        answer = check(value) if check is not None and value not in (None, "") else None
        doubt = control.doubt() if isinstance(control, DateEdit) else ""
        if answer is None and doubt:
            answer = "warning", doubt
        if key in self._towns and (answer or ("ok",))[0] == "ok":
            answer = self._towns[key].doubt() or answer
        if answer is None and key in self._meanwhile:
            answer = "warning", self._meanwhile[key]
        return answer or ("", "")

    def _is_unclear(self, key: str) -> bool:
        control = self.fields[key].control
        return isinstance(control, QLineEdit) and bool(control.text().strip())

    def _listen(self, control: QWidget) -> None:
        for name in ("textEdited", "value_changed", "activated", "toggled", "textChanged", "valueChanged"):
            signal = getattr(control, name, None)
            if signal is not None and not (name == "textChanged" and isinstance(control, QLineEdit)):
                signal.connect(self._control_changed)

    def _control_changed(self, *_values: object) -> None:
        sender = self.sender()
        key = self._keys.get(sender) if sender is not None else None
        if key is None:
            return
        if self.fields[key].state == "error":
            self.validate(key)
        self.changed.emit(key)

    def _next_line(self) -> None:
        if self._place:
            self._line, self._place = self._line + 1, 0
