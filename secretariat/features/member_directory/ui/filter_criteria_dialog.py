"""Edit criteria on member fields, to filter the list once or to save them as a dynamic list."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QSize, Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_number
from secretariat.features.member_directory.member_display_status import STATUS_LABELS
from secretariat.features.member_directory.member_filter_evaluation import (
    CANDIDATES,
    FORMER,
    GROUP,
    LATE,
    UP_TO_DATE,
    FilterFieldType,
    MemberFilterField,
    build_list_predicate,
    format_criterion_value,
    get_filter_field,
    parse_criterion,
    to_criterion_value,
)
from secretariat.features.members.commands import SaveList
from secretariat.features.members.rows import SavedListRow
from secretariat.features.members.rules import PARTY_KIND_LABELS
from secretariat.features.members.rules.extra_fields import format_extra_value
from secretariat.features.members.rules.filter_criteria import Criterion, CriterionOperator
from secretariat.ui.actions import act
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.widgets.basic_controls import (
    button,
    clear_layout,
    column,
    icon_button,
    label,
    row,
    set_shown,
    show_added_widgets,
    with_accessible_name,
)
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.validated_form_grid import FormWidget

if TYPE_CHECKING:
    from secretariat.features.member_directory.ui.page import MembersPage

CriterionInput = tuple[str, str, str]
_COUNT_MS = 150


class CriterionLine(QWidget):
    """Edit one criterion: a field, a comparison, and a chosen or typed value."""

    changed = Signal()

    def __init__(self, page: MembersPage, typed: Sequence[str], remove: Callable[[CriterionLine], None]) -> None:
        super().__init__()
        self._page, (key, test, text) = page, typed
        subjects = page.filtering.subjects
        self._subjects = subjects | {key: get_filter_field(key, subjects)}
        self.field = with_accessible_name(
            ComboField([(subject.key, subject.title) for subject in self._subjects.values()]), _("Field")
        )
        self.test = with_accessible_name(ComboField(), _("Comparison"))
        self.choice, self.text = (
            with_accessible_name(ComboField(), _("Value")),
            with_accessible_name(QLineEdit(text), _("Value")),
        )
        drop = icon_button("x", _("Remove this criterion"), on=lambda: remove(self))
        self.setLayout(row((self.field, 4), (self.test, 4), (row(self.choice, self.text, spacing=0), 4), drop))
        self.field.set_value(key)
        self._update_options(test, text)
        self.field.activated.connect(lambda _index: self._update_options())
        self.test.activated.connect(lambda _index: self._update_value_input())
        for signal in (self.field.activated, self.test.activated, self.choice.activated, self.text.textEdited):
            signal.connect(lambda _value: self.changed.emit())

    @property
    def subject(self) -> MemberFilterField:
        return self._subjects[self.field.value()]

    def raw_input(self) -> CriterionInput:
        """Return the unparsed criterion as ``(field key, comparison, value)``."""
        text = (self.choice.value() or "") if self.subject.field_type is FilterFieldType.WORD else self.text.text()
        return self.subject.key, str(self.test.value()), text

    def _update_options(self, test: str = "", text: str = "") -> None:
        subject = self.subject
        self.test.set_options([(relation, _(relation.label)) for relation in subject.field_type.value])
        self.test.set_value(test if test in subject.field_type.value else subject.field_type.value[0])
        choices = _build_value_choices(subject, self._page) if subject.field_type is FilterFieldType.WORD else {}
        # keep a saved value that no member has today
        choices |= {text: text} if text and text not in choices else {}
        self.choice.set_options([("", _("Choose…")), *choices.items()])
        self.choice.set_value(text)
        self.text.setText(text)
        self._update_value_input()

    def _update_value_input(self) -> None:
        sort, test = self.subject.field_type, self.test.value()
        set_shown(self.choice, sort is FilterFieldType.WORD)
        set_shown(self.text, sort is not FilterFieldType.WORD)
        for widget in (self.choice, self.text):
            widget.setEnabled(test not in (CriterionOperator.EMPTY, CriterionOperator.FILLED))
        self.text.setPlaceholderText(
            _("dd/mm/yyyy") if sort is FilterFieldType.DAY and test is not CriterionOperator.LAST_DAYS else ""
        )


class CriteriaEdit(QWidget):
    """Edit a list of criteria. ``value()`` returns the raw input, ``checked_value()`` the parsed criteria."""

    value_changed = Signal(object)

    def __init__(self, page: MembersPage) -> None:
        super().__init__()
        self._page = page
        self.lines: list[CriterionLine] = []
        self._lines = column(spacing=6)
        self.more = button(_("Add a criterion"), "link", icon="plus", compact=True, on=self._add_blank_line)
        self.count = label("", "strong")
        self.setLayout(column(self._lines, row(self.more, None, self.count), spacing=6))
        self._count_timer = make_debounce_timer(self, _COUNT_MS, self._update_count)

    def value(self) -> tuple[list[str], ...]:
        return tuple([*line.raw_input()] for line in self.lines)

    def checked_value(self) -> tuple[Criterion, ...]:
        """Return the parsed criteria. Raises ``UserError`` for the first invalid line."""
        today = self._page.setting.today
        return tuple(
            parse_criterion(line.subject, line.test.value(), line.raw_input()[2], today) for line in self.lines
        )

    def set_value(self, typed: Sequence[Sequence[str]]) -> None:
        """Replace the lines with one per given criterion."""
        self.setFocusProxy(self.more)
        clear_layout(self._lines)
        self.lines = []
        for criterion in typed:
            self._add(criterion)
        self._update_count()

    def _add(self, typed: Sequence[str]) -> CriterionLine:
        line = CriterionLine(self._page, typed, self._remove)
        line.changed.connect(self._on_changed)
        self.lines.append(line)
        self._lines.addWidget(line)
        show_added_widgets(self._lines)
        self.setFocusProxy(self.lines[0].field)
        return line

    def _add_blank_line(self) -> None:
        self._add(("departement" if self.lines else GROUP, "", "")).field.setFocus()
        self._on_changed()

    def _remove(self, line: CriterionLine) -> None:
        self.more.setFocus()
        self.set_value([other.raw_input() for other in self.lines if other is not line])
        self._on_changed()

    def _on_changed(self) -> None:
        self._count_timer.start()
        self.value_changed.emit(self.value())

    def _update_count(self) -> None:
        try:
            predicate = build_list_predicate(
                self.checked_value(), self._page.filtering.subjects, self._page.setting.today
            )
        except UserError:
            self.count.clear()
            return
        count = sum(map(predicate, self._page.model.rows))
        self.count.setText(ngettext("{count} member today", "{count} members today", count, shown=format_number(count)))


def _build_value_choices(subject: MemberFilterField, page: MembersPage) -> dict[str, str]:
    """Return the labels of a choice field's possible values, by criterion value."""
    setting = page.setting
    choices_by_key = {
        GROUP: {state: page.filtering.state_label(state) for state in (UP_TO_DATE, LATE, CANDIDATES, FORMER)},
        "status": {status.value: _(label) for status, label in STATUS_LABELS.items()},
        "kind": {kind.value: _(label) for kind, label in PARTY_KIND_LABELS.items()},
        "category": {str(category.id): category.name for category in setting.categories},
        "college": {str(college.id): college.name for college in setting.colleges},
    }
    for field in setting.extra_fields:
        choices_by_key[f"extra.{field.name}"] = {
            to_criterion_value(choice): format_extra_value(choice) for choice in field.choices or (True, False)
        }
    if subject.key in choices_by_key:
        return choices_by_key[subject.key]
    return {choice.value: choice.text for choice in page.toolbar.filters[subject.key].choices}


def open_saved_list_dialog(page: MembersPage, saved: SavedListRow | None = None) -> FormDialog:
    """Open the criteria dialog on a saved list, or on the active filters if ``saved`` is None."""
    form, edit, filtering, members = FormWidget(), CriteriaEdit(page), page.filtering, page.app.members
    form.add(
        "criteria",
        _("Criteria"),
        edit,
        missing=_("Add at least one criterion."),
        help=_("All must hold; “is” said twice of one field means either."),
    )
    name = QLineEdit()
    name.setPlaceholderText(_("For example: Late payers of the Loire"))
    form.add("name", _("Name of the list"), name, missing=_("Give the list a name, or show it without saving."))
    saved_ids: list[int] = []

    def build_command(values: dict[str, Any]) -> SaveList:
        identity = {"id": saved.id, "version": saved.version} if saved else {}
        return SaveList(name=values["name"], criteria=edit.checked_value(), **identity)

    def show() -> None:
        if form.validate("criteria"):
            filtering.show_criteria(edit.checked_value())
            dialog.accept()

    def remove(list_id: int) -> None:
        act(
            page.context,
            lambda _progress: members.remove_saved_list(list_id),
            on_done=lambda _none: dialog.accept(),
            on_refused=dialog.show_error,
            owner=dialog,
        )

    dialog = FormDialog(
        page,
        form,
        title=saved.name if saved else _("A list of your own"),
        verb=_("Save the list"),
        subtitle=_("A saved list stays alive: who answers its criteria enters it, who no longer does leaves it."),
        make=build_command,
        send=lambda command: saved_ids.append(members.save_list(command)),
        then=lambda: filtering.reload_and_show_list(saved_ids[-1]) if saved_ids else None,
        size=QSize(800, 480),
        draft_name=f"list:{saved.id if saved else 'new'}",
    )
    dialog.footer.insertWidget(2, button(_("Show without saving"), on=show))
    dialog.record.setEnabled(not page.app.store.is_read_only)
    if saved is not None and not page.app.store.is_read_only:
        dialog.footer.insertWidget(0, button(_("Remove the list"), "quiet", icon="trash", on=lambda: remove(saved.id)))
    criteria, subjects = saved.criteria if saved else filtering.collect_active_criteria(), filtering.subjects
    typed = [
        (
            criterion.field,
            criterion.test,
            format_criterion_value(criterion, get_filter_field(criterion.field, subjects)),
        )
        for criterion in criteria
    ]
    dialog.begin({"name": saved.name if saved else "", "criteria": typed or [(GROUP, "", "")]})
    if not criteria:
        form.focus("criteria")
    return dialog
