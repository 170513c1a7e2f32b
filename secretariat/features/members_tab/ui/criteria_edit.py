"""Provide the input for the criteria of a member list, with one line for each."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import NamedTuple, Protocol

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_number
from secretariat.features.members.rules.extra_fields import format_extra_value
from secretariat.features.members.rules.filter_criteria import Criterion, CriterionOperator
from secretariat.features.members.rules.members import PARTY_KIND_LABELS
from secretariat.features.members.text import format_image_answer
from secretariat.features.members_tab.member_display_status import STATUS_LABELS, is_state_offered
from secretariat.features.members_tab.member_filter_evaluation import (
    NO,
    YES,
    build_list_predicate,
    parse_criterion,
    to_criterion_value,
)
from secretariat.features.members_tab.member_filter_fields import (
    ACTIVITY,
    ACTIVITY_OR_RENEWAL,
    ALL,
    GROUP,
    IMAGE_RIGHTS,
    LATE,
    UP_TO_DATE,
    FilterFieldType,
    MemberFilterField,
    get_filter_field,
)
from secretariat.features.members_tab.ui.filter_definitions import (
    STATES,
    format_state_chip,
)
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.ui.debounce import make_debounce_timer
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
from secretariat.ui.widgets.combo_field import ComboField

_COUNT_MS = 150


class MemberFiltering(Protocol):
    """Describe what the editor of criteria and its dialog need from the controller of the list's filters."""

    page: BaseMembersPage
    subjects: dict[str, MemberFilterField]

    def collect_active_criteria(self) -> tuple[Criterion, ...]: ...

    def show_criteria(self, criteria: tuple[Criterion, ...]) -> None: ...

    def reload_and_show_list(self, list_id: int) -> None: ...


class CriterionInput(NamedTuple):
    """Hold a criterion as the user entered it, before it is parsed."""

    field_key: str
    test: str = ""
    text: str = ""


class CriterionLine(QWidget):
    """Edit one criterion: a field, a comparison, and a chosen or typed value."""

    changed = Signal()

    def __init__(
        self, filtering: MemberFiltering, typed: Sequence[str], remove: Callable[[CriterionLine], None]
    ) -> None:
        super().__init__()
        self._filtering = filtering
        key, test, text = typed
        subjects = filtering.subjects
        self._subjects = subjects | {key: get_filter_field(key, subjects)}
        if not filtering.page.setting.activities:
            for unused_key in {ACTIVITY, ACTIVITY_OR_RENEWAL} - {key}:
                del self._subjects[unused_key]

        self.field = with_accessible_name(
            ComboField([(subject.key, subject.title) for subject in self._subjects.values()]), _("Field")
        )
        self.test = with_accessible_name(ComboField(), _("Condition"))
        self.choice = with_accessible_name(ComboField(), _("Value"))
        self.text = with_accessible_name(QLineEdit(text), _("Value"))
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
        text = (self.choice.value() or "") if self.subject.field_type is FilterFieldType.WORD else self.text.text()
        return CriterionInput(self.subject.key, str(self.test.value()), text)

    def _update_options(self, test: str = "", text: str = "") -> None:
        subject = self.subject
        self.test.set_options([(relation, _(relation.label)) for relation in subject.field_type.value])
        self.test.set_value(test if test in subject.field_type.value else subject.field_type.value[0])

        choices = {}
        if subject.field_type is FilterFieldType.WORD:
            choices = _build_value_choices(subject, self._filtering.page)
        if text and text not in choices:
            choices[text] = text  # keep a saved value that no member has today
        self.choice.set_options([("", _("Choose…")), *choices.items()])
        self.choice.set_value(text)
        self.text.setText(text)
        self._update_value_input()

    def _update_value_input(self) -> None:
        field_type = self.subject.field_type
        test = self.test.value()
        set_shown(self.choice, field_type is FilterFieldType.WORD)
        set_shown(self.text, field_type is not FilterFieldType.WORD)
        for widget in (self.choice, self.text):
            widget.setEnabled(test not in (CriterionOperator.EMPTY, CriterionOperator.FILLED))
        asks_for_date = field_type is FilterFieldType.DAY and not test.takes_duration
        self.text.setPlaceholderText(_("dd/mm/yyyy") if asks_for_date else "")


class CriteriaEdit(QWidget):
    """Edit a list of criteria. ``value()`` returns the raw input, ``checked_value()`` the parsed criteria."""

    value_changed = Signal(object)

    def __init__(self, filtering: MemberFiltering) -> None:
        super().__init__()
        self._page = filtering.page
        self._filtering = filtering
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
            parse_criterion(line.subject, line.test.value(), line.raw_input().text, today) for line in self.lines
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
        line = CriterionLine(self._filtering, typed, self._remove)
        line.changed.connect(self._on_changed)
        self.lines.append(line)
        self._lines.addWidget(line)
        show_added_widgets(self._lines)
        self.setFocusProxy(self.lines[0].field)
        return line

    def _add_blank_line(self) -> None:
        if not self.lines:
            field_key = GROUP
        elif self._page.setting.member_kind.has_organisations:
            field_key = "departement"
        else:
            field_key = "category"
        self._add(CriterionInput(field_key)).field.setFocus()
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
            predicate = build_list_predicate(self.checked_value(), self._filtering.subjects, self._page.setting.today)
        except UserError:
            self.count.clear()
            return
        count = sum(map(predicate, self._page.model.rows))
        self.count.setText(ngettext("{count} member today", "{count} members today", count, shown=format_number(count)))


def _build_value_choices(subject: MemberFilterField, page: BaseMembersPage) -> dict[str, str]:
    """Return the labels of a choice field's possible values, by criterion value."""
    setting = page.setting
    unused_states = (ALL,) if setting.member_kind.has_organisations else (ALL, UP_TO_DATE, LATE)
    choices_by_key = {
        GROUP: {state: format_state_chip(state) for state in STATES if state not in unused_states},
        "status": {
            status.value: _(label)
            for status, label in STATUS_LABELS.items()
            if is_state_offered(status, setting.member_kind)
        },
        IMAGE_RIGHTS: {YES: format_image_answer(True), NO: format_image_answer(False)},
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
    key = ACTIVITY if subject.key == ACTIVITY_OR_RENEWAL else subject.key
    return {choice.value: choice.text for choice in page.toolbar.filters[key].choices}
