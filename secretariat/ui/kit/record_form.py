"""Describe a form field by field, with typed values from which to build an ordinary command."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from datetime import date, time
from functools import partial
from typing import Literal, Protocol, TypedDict, TypeVar, Unpack, overload

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QLineEdit, QPlainTextEdit, QWidget

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.i18n import TextChoices, _, get_choice_labels
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.autocomplete import make_completer
from secretariat.ui.widgets.date_time_fields import DateEdit, TimeEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField, EnumField
from secretariat.ui.widgets.validated_form_grid import FormWidget, set_control_value

T = TypeVar("T")
W = TypeVar("W", bound=QWidget)
E = TypeVar("E", bound=TextChoices)


class VersionedRow(Protocol):
    """Describe the row of a record that can be edited; its version detects another user's change."""

    @property
    def id(self) -> int: ...

    @property
    def version(self) -> int: ...


class FieldOptions(TypedDict, total=False):
    """Hold a field's width in twelfths of the form, and the hint below it."""

    span: int
    help: str


class RecordForm(FormWidget):
    """Edit the record of ``row``, or a new one if it is None. Unsaved input is kept as a draft under ``name``.

    Each ``add_…`` method takes a key, a label and the initial value, and returns a function that reads the value
    entered. Use the name of the command's field as the key, so that its errors appear beside the field.
    """

    def __init__(self, context: UiContext, name: str, row: VersionedRow | None) -> None:
        super().__init__()
        self._today = context.today
        self.record_id = row.id if row else None
        self.version = row.version if row else None
        self.draft_name = f"{name}:{row.id if row else 'new'}"

    def get_control(self, key: str, kind: type[W]) -> W:
        """Return the widget of a field, to connect its signals."""
        control = self.fields[key].control
        assert isinstance(control, kind)
        return control

    def _add_control(
        self, key: str, label: str, control: QWidget, value: object, required: bool, options: FieldOptions
    ) -> Callable[[], T]:
        set_control_value(control, value)
        self.add(key, label, control, required=required, **options)
        return partial(self.value, key)

    def add_text(
        self,
        key: str,
        label: str,
        value: str,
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
        value: str,
        *,
        required: bool = False,
        height: int = 76,
        **options: Unpack[FieldOptions],
    ) -> Callable[[], str]:
        """Add a text of several lines, ``height`` pixels high."""
        edit = QPlainTextEdit()
        edit.setFixedHeight(height)
        return self._add_control(key, label, edit, value, required, options)

    def add_checkbox(
        self, key: str, label: str, value: bool, *, text: str, **options: Unpack[FieldOptions]
    ) -> Callable[[], bool]:
        """Add a check box with ``text`` beside it."""
        return self._add_control(key, label, QCheckBox(text), value, False, options)

    @overload
    def add_date(
        self,
        key: str,
        label: str,
        value: date | None,
        *,
        required: Literal[True],
        tense: DateTense,
        **options: Unpack[FieldOptions],
    ) -> Callable[[], date]: ...

    @overload
    def add_date(
        self, key: str, label: str, value: date | None, *, tense: DateTense, **options: Unpack[FieldOptions]
    ) -> Callable[[], date | None]: ...

    def add_date(
        self,
        key: str,
        label: str,
        value: date | None,
        *,
        required: bool = False,
        tense: DateTense,
        **options: Unpack[FieldOptions],
    ) -> Callable[[], date | None]:
        """Add a date; ``tense`` decides the year of a date typed without one."""
        return self._add_control(key, label, DateEdit(tense, today=self._today), value, required, options)

    def add_time(
        self, key: str, label: str, value: time | None, **options: Unpack[FieldOptions]
    ) -> Callable[[], time | None]:
        return self._add_control(key, label, TimeEdit(), value, False, options)

    def add_enum(self, key: str, label: str, value: E, **options: Unpack[FieldOptions]) -> Callable[[], E]:
        """Add a choice among the members of the enumeration that ``value`` belongs to."""
        combo = EnumField(type(value), get_choice_labels(type(value)))
        return self._add_control(key, label, combo, value, False, options)

    def add_choice(
        self, key: str, label: str, value: T, choices: Sequence[tuple[T, str]], **options: Unpack[FieldOptions]
    ) -> Callable[[], T]:
        """Add a choice among (value, text) pairs."""
        return self._add_control(key, label, ComboField(choices), value, False, options)


def open_record_dialog(
    page: Page,
    form: RecordForm,
    title: str,
    build_command: Callable[[], T],
    save: Callable[[T], int],
    *,
    size: QSize,
    then: Callable[[int], object],
    over: ModalDialog | None = None,
) -> FormDialog:
    """Show a form in a dialog. ``save`` runs in a worker thread; ``then`` receives the id that it returns."""
    saved_ids: list[int] = []
    dialog = FormDialog(
        page,
        form,
        title=title,
        verb=_("Save"),
        size=size,
        make=lambda _values: build_command(),
        send=lambda command: saved_ids.append(save(command)),
        then=lambda: saved_ids and then(saved_ids[-1]),
        draft_name=form.draft_name,
        over=over,
    )
    dialog.begin({})
    form.focus(next(iter(form.fields)))
    return dialog
