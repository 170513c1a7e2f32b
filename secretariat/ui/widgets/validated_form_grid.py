"""Build a form: declare each field once with its value, and get validation, drafts and Enter key navigation."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date, time
from functools import partial
from typing import Any, Literal, Protocol, TypedDict, TypeVar, Unpack, overload

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QFocusEvent, QKeyEvent, QKeySequence
from PySide6.QtWidgets import (
    QCheckBox,
    QComboBox,
    QGridLayout,
    QLineEdit,
    QPlainTextEdit,
    QTextEdit,
    QVBoxLayout,
    QWidget,
)

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import TextChoices, _, get_choice_labels
from secretariat.core.postcode_lookup import find_communes
from secretariat.ui.ensure_visible import scroll_into_view
from secretariat.ui.widgets.autocomplete import make_completer
from secretariat.ui.widgets.basic_controls import column, divider_line, label, set_layout_spacing
from secretariat.ui.widgets.combo_field import ComboField, EnumField
from secretariat.ui.widgets.commune_completer import CommuneCompleter
from secretariat.ui.widgets.control_values import (
    describe_control_value,
    get_control_raw_input,
    get_control_value,
    list_change_signals,
    set_control_raw_input,
    set_control_value,
)
from secretariat.ui.widgets.date_time_fields import DateEdit, TimeEdit
from secretariat.ui.widgets.double_submit_guard import FormSubmission
from secretariat.ui.widgets.field_row import FieldRow
from secretariat.ui.widgets.name_picker import NamePicker

FieldCheck = Callable[[Any], tuple[str, str] | None]
COLUMNS = 12
ORIGINAL_VALUES_KEY = "before"
_NOTE_HEIGHT = 104
_NARROW_SPAN = 2
_NOT_GIVEN = object()  # None is a value: it empties a control
_EMPTY_VALUES = (None, "", ())
_ENTER_KEYS = (Qt.Key.Key_Return, Qt.Key.Key_Enter)

T = TypeVar("T")
W = TypeVar("W", bound=QWidget)
E = TypeVar("E", bound=TextChoices)


class _Context(Protocol):
    """Describe ``UiContext``, which imports the dialogs that use this module."""

    def today(self) -> date: ...


class VersionedRow(Protocol):
    """Describe the row of a record that can be edited; its version detects another user's change."""

    @property
    def id(self) -> int: ...

    @property
    def version(self) -> int: ...


class FieldOptions(TypedDict, total=False):
    """Hold the options that every kind of field takes; see ``FormWidget.add``."""

    span: int
    help: str
    missing: str
    check: FieldCheck | None


def build_draft_diff(initial: Mapping[str, Any], typed: Mapping[str, Any]) -> dict[str, Any]:
    """Return the changed fields for a draft, with their initial values under ``ORIGINAL_VALUES_KEY``.

    Unchanged fields are left out, so that they keep following the record. Empty if nothing changed.
    """
    changed = {key: value for key, value in typed.items() if value != initial.get(key)}
    if not changed:
        return {}
    return changed | {ORIGINAL_VALUES_KEY: {key: initial.get(key) for key in changed}}


def make_field_validator(parse: Callable[[str], Any], describe: Callable[[Any], str] | None = None) -> FieldCheck:
    """Build a field validator from a parser that raises ``UserError``.

    ``describe`` formats the parsed value as a confirmation message.
    """

    def validate(value: object) -> tuple[str, str] | None:
        try:
            parsed = parse(str(value))
        except UserError as error:
            return "error", str(error)
        message = describe(parsed) if describe is not None and parsed else ""
        return ("ok", message) if message else None

    return validate


class FormWidget(QWidget):
    """Lay out fields on a twelve-column grid.

    Each ``add_…`` method takes a key, a label and the initial value, and returns a function that reads the value
    entered; ``add`` takes any other control. Use the name of the command's field as the key, so that its errors appear
    beside the field.

    Emits ``changed`` on each user edit, and ``submitted`` on Ctrl+Enter, Ctrl+S, or Enter in the last field. A field's
    ``check`` receives the value and returns ``(state, text)`` or None.
    """

    changed = Signal(str)
    submitted = Signal()

    def __init__(
        self,
        context: _Context | None = None,
        name: str = "",
        row: VersionedRow | None = None,
        *,
        parent: QWidget | None = None,
    ) -> None:
        """Create a form for the record of ``row``, or for a new one. ``name`` starts the name of its draft."""
        super().__init__(parent)
        self._read_today = context.today if context else None
        self.record_id = row.id if row else None
        self.version = row.version if row else None
        self.draft_name = f"{name}:{row.id if row else 'new'}"

        self.fields: dict[str, FieldRow] = {}
        self._checks: dict[str, FieldCheck] = {}
        self._required: dict[str, str] = {}
        self._keys: dict[QObject, str] = {}
        self._initial: dict[str, Any] = {}
        self._conflict_messages: dict[str, str] = {}
        self._unconfirmed_conflicts: dict[str, Any] = {}  # values of those fields when the draft was made
        self._towns: dict[str, CommuneCompleter] = {}

        self._grid = QGridLayout(self)
        set_layout_spacing(self._grid, spacing=12)
        self._grid.setHorizontalSpacing(16)
        for index in range(COLUMNS):
            self._grid.setColumnStretch(index, 1)
            self._grid.setColumnMinimumWidth(index, 0)
        self._grid_row = 0
        self._grid_column = 0
        self._line_messages: QVBoxLayout | None = None

        self.sending = FormSubmission(self)

    def set_required(self, key: str, is_required: bool, missing: str = "") -> None:
        """Make a field required or optional; ``missing`` is the error shown if it is left empty."""
        if is_required:
            self._required[key] = missing or _("This field is required: fill it in.")
        else:
            self._required.pop(key, None)

    def add_section(self, title: str, *, rule: bool = True) -> None:
        """Start a titled group of fields, with a separator above all but the first."""
        self._next_line()
        if self._grid_row and rule:
            self._grid.addWidget(divider_line(), self._grid_row, 0, 1, COLUMNS)
            self._grid_row += 1
        self._grid.addWidget(label(title, "sub"), self._grid_row, 0, 1, COLUMNS)
        self._grid_row += 1

    def add(
        self,
        key: str,
        text: str,
        control: QWidget,
        span: int = COLUMNS,
        *,
        value: object = _NOT_GIVEN,
        required: bool = False,
        check: FieldCheck | None = None,
        help: str = "",
        missing: str = "",
    ) -> FieldRow:
        """Add a labelled field that spans ``span`` of the twelve columns.

        ``key`` is the name of the command's field. ``missing`` is the error shown if a required field is empty.
        Without ``value``, the control keeps what it shows.
        """
        if value is not _NOT_GIVEN:
            set_control_value(control, value)
        field = FieldRow(text, control, required=required, help=help, parent=self)
        if isinstance(control, (QPlainTextEdit, QTextEdit)):
            control.setTabChangesFocus(True)
            if control.maximumHeight() > _NOTE_HEIGHT * 4:
                control.setFixedHeight(_NOTE_HEIGHT)
        self._place_field(field, span)

        self.fields[key] = field
        if check is not None:
            self._checks[key] = check
        self.set_required(key, required or bool(missing), missing)

        for watched in {control, control.focusProxy() or control}:
            self._keys[watched] = key
            watched.installEventFilter(self)
        self._connect_change_signals(control)
        if isinstance(control, NamePicker):
            control.returnPressed.connect(self._leave_name_field)
        if key.endswith("city"):
            self._link_town_to_postcode(key)
        return field

    def _place_field(self, field: FieldRow, span: int) -> None:
        if self._grid_column + span > COLUMNS:
            self._next_line()
        self._grid.addWidget(field, self._grid_row, self._grid_column, 1, span, Qt.AlignmentFlag.AlignTop)
        self._grid_column += span

        # The message of a narrow field would be one word wide, so it goes under the whole line.
        if span <= _NARROW_SPAN:
            if self._line_messages is None:
                self._line_messages = column()
                self._grid.addLayout(self._line_messages, self._grid_row + 1, 0, 1, COLUMNS)
            field.message_layout = self._line_messages

    def get_control(self, key: str, kind: type[W]) -> W:
        """Return the widget of a field, to connect its signals."""
        control = self.fields[key].control
        assert isinstance(control, kind)
        return control

    def _add_control(
        self, key: str, label: str, control: QWidget, value: object, required: bool, options: FieldOptions
    ) -> Callable[[], T]:
        self.add(key, label, control, value=value, required=required, **options)
        return partial(self.value, key)

    def add_text(
        self,
        key: str,
        label: str,
        value: str | None = "",
        *,
        required: bool = False,
        suggestions: Iterable[str] = (),
        **options: Unpack[FieldOptions],
    ) -> Callable[[], str]:
        """Add one line of text, completed from ``suggestions`` while typing."""
        edit = QLineEdit()
        if words := sorted(set(filter(None, suggestions))):
            edit.setCompleter(make_completer(words, edit, label))
        return self._add_control(key, label, edit, value, required, options)

    def add_paragraphs(
        self,
        key: str,
        label: str,
        value: str | None = "",
        *,
        required: bool = False,
        height: int = _NOTE_HEIGHT,
        **options: Unpack[FieldOptions],
    ) -> Callable[[], str]:
        """Add a text of several lines, ``height`` pixels high."""
        edit = QPlainTextEdit()
        edit.setFixedHeight(height)
        return self._add_control(key, label, edit, value, required, options)

    def add_checkbox(
        self, key: str, label: str, value: bool = False, *, text: str, **options: Unpack[FieldOptions]
    ) -> Callable[[], bool]:
        """Add a check box with ``text`` beside it."""
        return self._add_control(key, label, QCheckBox(text), value, False, options)

    @overload
    def add_date(
        self,
        key: str,
        label: str,
        value: date | None = None,
        *,
        required: Literal[True],
        tense: DateTense,
        **options: Unpack[FieldOptions],
    ) -> Callable[[], date]: ...

    @overload
    def add_date(
        self, key: str, label: str, value: date | None = None, *, tense: DateTense, **options: Unpack[FieldOptions]
    ) -> Callable[[], date | None]: ...

    def add_date(
        self,
        key: str,
        label: str,
        value: date | None = None,
        *,
        required: bool = False,
        tense: DateTense,
        **options: Unpack[FieldOptions],
    ) -> Callable[[], date | None]:
        """Add a date; ``tense`` decides the year of a date typed without one."""
        assert self._read_today is not None, "a form with dates needs the context, which knows today's date"
        return self._add_control(key, label, DateEdit(tense, today=self._read_today), value, required, options)

    def add_time(
        self,
        key: str,
        label: str,
        value: time | None = None,
        *,
        required: bool = False,
        **options: Unpack[FieldOptions],
    ) -> Callable[[], time | None]:
        """Add a time of day."""
        return self._add_control(key, label, TimeEdit(), value, required, options)

    def add_enum(self, key: str, label: str, value: E, **options: Unpack[FieldOptions]) -> Callable[[], E]:
        """Add a choice among the members of the enumeration that ``value`` belongs to."""
        combo = EnumField(type(value), get_choice_labels(type(value)))
        return self._add_control(key, label, combo, value, False, options)

    def add_choice(
        self, key: str, label: str, value: T, choices: Sequence[tuple[T, str]], **options: Unpack[FieldOptions]
    ) -> Callable[[], T]:
        """Add a choice among (value, text) pairs."""
        return self._add_control(key, label, ComboField(choices), value, False, options)

    def _link_town_to_postcode(self, key: str) -> None:
        """Complete the field ``<prefix>city`` from ``<prefix>postcode``, unless ``<prefix>country`` is abroad."""
        prefix = key.removesuffix("city")

        def towns_of(postcode: str) -> Sequence[str]:
            is_abroad = f"{prefix}country" in self.fields and self.value(f"{prefix}country") not in ("", "FR", "NC")
            return () if is_abroad else find_communes(postcode)

        if f"{prefix}postcode" in self.fields:
            postcode = self.fields[f"{prefix}postcode"].control
            town = self.fields[key].control
            assert isinstance(postcode, QLineEdit)
            assert isinstance(town, QLineEdit)
            self._towns[key] = CommuneCompleter(postcode, town, towns_of)
            self._towns[key].towns_updated.connect(lambda: self.validate(key))

    def set_check(self, key: str, check: FieldCheck) -> None:
        """Set or replace the validator of a field."""
        self._checks[key] = check

    def add_widget(self, widget: QWidget, span: int = COLUMNS) -> None:
        """Add a widget that is not a field to the grid."""
        if self._grid_column + span > COLUMNS:
            self._next_line()
        self._grid.addWidget(widget, self._grid_row, self._grid_column, 1, span)
        self._grid_column += span

    def finish(self) -> None:
        """Add a final stretch that keeps the fields at the top."""
        self._next_line()
        self._grid.setRowStretch(self._grid_row, 1)

    def value(self, key: str) -> Any:
        return get_control_value(self.fields[key].control)

    def values(self) -> dict[str, Any]:
        """Return the value of every field, by key."""
        return {key: get_control_value(field.control) for key, field in self.fields.items()}

    def set_values(self, values: Mapping[str, Any]) -> None:
        """Set the initial values by key and clear all messages. Unknown keys are ignored."""
        for key, field in self.fields.items():
            if key in values:
                set_control_value(field.control, values[key])
            field.set_state("")
        self._initial = self.get_raw_input()
        self._conflict_messages = {}
        self._unconfirmed_conflicts = {}

    def get_raw_input(self) -> dict[str, Any]:
        """Return the unparsed content of the fields as JSON-compatible values, for a draft."""
        raw: dict[str, Any] = {}
        for key, field in self.fields.items():
            control = field.control
            if isinstance(control, QLineEdit) and control.echoMode() == QLineEdit.EchoMode.Password:
                continue  # a draft is written to the disk
            value = get_control_raw_input(control)
            if value is None or isinstance(value, (str, int, bool)):
                raw[key] = value
            elif isinstance(value, tuple):
                raw[key] = list(value)
        return raw

    def build_draft(self) -> dict[str, Any]:
        """Return the fields that the user changed, with their initial values under ``ORIGINAL_VALUES_KEY``."""
        draft = build_draft_diff(self._initial, self.get_raw_input())
        for key, original in self._unconfirmed_conflicts.items():
            if key in draft:
                draft[ORIGINAL_VALUES_KEY][key] = original
        return draft

    def flag_draft_conflicts(self) -> None:
        """Mark as errors, once, the fields in which a draft would overwrite a value saved since."""
        edited = self.build_draft()
        unseen = self._unconfirmed_conflicts
        self._unconfirmed_conflicts = {}
        for key in unseen.keys() & edited.keys():
            self.set_error(key, _("{told}. Save again to replace it.", told=self._conflict_messages[key]))

    def restore_draft(self, draft: Mapping[str, Any]) -> None:
        """Restore a draft, with a warning on each field whose saved value changed since."""
        originals = draft.get(ORIGINAL_VALUES_KEY, {})
        saved_input = self.get_raw_input()
        for key, value in draft.items():
            field = self.fields.get(key)
            if field is None:
                continue

            saved_text = describe_control_value(field.control, saved_input.get(key))
            set_control_raw_input(field.control, value)

            if key in originals and saved_input.get(key) not in (originals[key], value):
                self._conflict_messages[key] = _("Somebody else saved: “{text}”", text=saved_text or "—")
                self._unconfirmed_conflicts[key] = originals[key]
                field.set_state("warning", self._conflict_messages[key])

    def validate(self, key: str) -> bool:
        """Validate one field, show its message and return whether it is valid."""
        field = self.fields[key]
        state, text = self._compute_state(key)
        field.set_state(state, text)
        return state != "error"

    def validate_all(self) -> bool:
        """Validate every field and return whether all are valid."""
        answers = [self.validate(key) for key in self.fields]  # a list, so that every field shows its message
        return all(answers)

    def set_error(self, key: str, text: str) -> bool:
        """Show an external error on a field; return False if no field has that key."""
        if key not in self.fields:
            return False
        self.fields[key].set_state("error", text)
        return True

    def invalid_keys(self) -> tuple[str, ...]:
        """Return the keys of the fields in error, in form order."""
        return tuple(key for key, field in self.fields.items() if field.state == "error")

    def focus(self, key: str) -> None:
        """Focus a field and scroll it into view."""
        control = self.fields[key].control
        control.setFocus(Qt.FocusReason.OtherFocusReason)
        if isinstance(control, QLineEdit):
            control.selectAll()
        scroll_into_view(control, even_if_tall=True)  # needed if it already had the focus

    def focus_first_empty(self) -> None:
        """Focus the first empty field, or the first field if none is empty."""
        usable = [key for key, field in self.fields.items() if field.control.isEnabled()]
        empty = [key for key in usable if get_control_value(self.fields[key].control) in _EMPTY_VALUES]
        if empty:
            self.focus(empty[0])
        elif usable:
            self.focus(usable[0])

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Validate a filled or previously checked field on focus loss, and handle navigation keys."""
        if not isinstance(event, (QFocusEvent, QKeyEvent)):
            return False
        key = self._keys.get(watched)
        if key is None:
            return False

        if isinstance(event, QFocusEvent) and event.lostFocus():
            if event.reason() != Qt.FocusReason.PopupFocusReason and self._is_filled_or_checked(key):
                self.validate(key)
        elif event.type() == QEvent.Type.KeyPress and isinstance(event, QKeyEvent):
            return self._handle_key(key, watched, event)
        return False

    def _is_filled_or_checked(self, key: str) -> bool:
        field = self.fields[key]
        was_validated = field.state not in ("", "help")
        return get_control_value(field.control) not in _EMPTY_VALUES or was_validated or self._has_text(key)

    def _handle_key(self, key: str, watched: QObject, event: QKeyEvent) -> bool:
        """Submit on Ctrl+S or Ctrl+Enter, and move on with Enter. Return whether the key was consumed."""
        is_enter = event.key() in _ENTER_KEYS
        is_save = event.matches(QKeySequence.StandardKey.Save)
        if event.isAutoRepeat() and (is_enter or event.key() == Qt.Key.Key_S):
            return is_enter or is_save  # these keys act only once when they are held down

        if is_save or (is_enter and event.modifiers() & Qt.KeyboardModifier.ControlModifier):
            self.submitted.emit()
            return True

        if not is_enter or self._needs_enter(key, watched):
            return False
        has_moved_on = self._focus_field_after(key)
        if not has_moved_on:
            self.submitted.emit()
        return True

    def _needs_enter(self, key: str, watched: QObject) -> bool:
        """Return whether a control has its own use for Enter: a new line, a choice in its list, or a typed tag."""
        if isinstance(watched, (QPlainTextEdit, QTextEdit)):
            return True
        if isinstance(watched, QLineEdit):
            completer = watched.completer()
            popup = completer.popup() if completer is not None else None
            if popup is not None and popup.isVisible():
                return True
            is_inner_edit = watched is not self.fields[key].control
            return is_inner_edit and bool(watched.text())
        return isinstance(watched, QComboBox) and watched.view().isVisible()

    def _focus_field_after(self, key: str) -> bool:
        """Focus the next usable field, and return whether there is one."""
        keys = [name for name, field in self.fields.items() if field.control.isEnabled() and field.isVisible()]
        if key not in keys[:-1]:
            return False
        self.focus(keys[keys.index(key) + 1])
        return True

    def _leave_name_field(self) -> None:
        """Go on after Enter chose somebody. The last field does not submit: the user has yet to see who was chosen."""
        picker = self.sender()
        key = self._keys.get(picker)
        has_focus = picker is self.window().focusWidget()  # the choice may have moved it already
        if key is None or not has_focus:
            return
        is_valid = self.validate(key)
        if is_valid:
            self._focus_field_after(key)

    def _compute_state(self, key: str) -> tuple[str, str]:
        """Return the (state, message) of a field, or two empty strings if there is nothing to say."""
        control = self.fields[key].control
        checked = getattr(control, "checked_value", None)
        try:
            value = checked() if callable(checked) else get_control_value(control)
        except UserError as error:
            return "error", str(error)
        if key in self._required and value in _EMPTY_VALUES:
            return "error", self._required[key]

        check = self._checks.get(key)
        answer = check(value) if check is not None and value not in (None, "") else None

        warning = control.get_warning() if isinstance(control, DateEdit) else ""
        if answer is None and warning:
            answer = "warning", warning

        state, _message = answer or ("ok", "")
        if key in self._towns and state == "ok":
            answer = self._towns[key].get_hint() or answer

        if answer is None and key in self._conflict_messages:
            answer = "warning", self._conflict_messages[key]
        return answer or ("", "")

    def _has_text(self, key: str) -> bool:
        control = self.fields[key].control
        return isinstance(control, QLineEdit) and bool(control.text().strip())

    def _connect_change_signals(self, control: QWidget) -> None:
        for signal in list_change_signals(control):
            signal.connect(self._on_control_changed)

    def _on_control_changed(self, *_values: object) -> None:
        sender = self.sender()
        key = self._keys.get(sender) if sender is not None else None
        if key is None:
            return
        if self.fields[key].state == "error":
            self.validate(key)
        self.changed.emit(key)

    def _next_line(self) -> None:
        if self._line_messages is not None:
            self._line_messages = None
            self._grid_row += 1
        if self._grid_column:
            self._grid_row += 1
            self._grid_column = 0
