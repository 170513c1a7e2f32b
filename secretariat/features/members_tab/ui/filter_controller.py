"""Apply the filters of the member list, and edit criteria to filter it once or to save them as a list."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from PySide6.QtCore import QObject, QSize, Signal
from PySide6.QtWidgets import QLineEdit, QMenu, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_number
from secretariat.core.roles import Permission
from secretariat.features.members.commands import SaveList
from secretariat.features.members.rows import SavedListRow
from secretariat.features.members.rules.extra_fields import format_extra_value
from secretariat.features.members.rules.filter_criteria import Criterion, CriterionOperator
from secretariat.features.members.rules.members import PARTY_KIND_LABELS
from secretariat.features.members.text import format_image_answer
from secretariat.features.members_tab.member_display_status import STATUS_LABELS, is_state_offered
from secretariat.features.members_tab.member_filter_evaluation import (
    NO,
    YES,
    build_list_predicate,
    build_member_predicate,
    format_criterion_value,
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
    MISSING,
    NOT_RENEWED,
    PAPERS,
    SEARCH,
    UP_TO_DATE,
    FilterFieldType,
    MemberFilterField,
    build_filter_fields,
    get_filter_field,
)
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.members_tab.ui.filter_definitions import (
    STATES,
    MemberFilterChoice,
    build_field_filters,
    build_state_predicate,
    format_state_chip,
)
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.ui.actions import act
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.permissions import restrict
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

_COUNT_MS = 150
_CRITERIA_FILTER_KEY = "list"


class CriterionInput(NamedTuple):
    """Hold a criterion as the user entered it, before it is parsed."""

    field_key: str
    test: str = ""
    text: str = ""


class CriterionLine(QWidget):
    """Edit one criterion: a field, a comparison, and a chosen or typed value."""

    changed = Signal()

    def __init__(
        self, filtering: MemberFilterController, typed: Sequence[str], remove: Callable[[CriterionLine], None]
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

    def __init__(self, filtering: MemberFilterController) -> None:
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


def _to_criterion_input(criterion: Criterion, fields: Mapping[str, MemberFilterField]) -> CriterionInput:
    text = format_criterion_value(criterion, get_filter_field(criterion.field, fields))
    return CriterionInput(criterion.field, criterion.test, text)


def open_saved_list_dialog(filtering: MemberFilterController, saved: SavedListRow | None = None) -> FormDialog:
    """Open the criteria dialog on a saved list, or on the active filters if ``saved`` is None."""
    page = filtering.page
    form = FormWidget()
    edit = CriteriaEdit(filtering)
    members = page.app.members

    form.add(
        "criteria",
        _("Criteria"),
        edit,
        missing=_("Add at least one criterion."),
        help=_("A member must meet all criteria. If “is” is used twice on one field, either value matches."),
    )
    name = QLineEdit()
    name.setPlaceholderText(_("For example: Summer fair volunteers"))
    form.add("name", _("Name of the list"), name, missing=_("Give the list a name, or show it without saving."))

    saved_ids: list[int] = []

    def build_command(values: dict[str, Any]) -> SaveList:
        identity = {"id": saved.id, "version": saved.version} if saved else {}
        return SaveList(name=values["name"], criteria=edit.checked_value(), **identity)

    def show() -> None:
        if form.validate("criteria"):
            filtering.show_criteria(edit.checked_value())
            dialog.accept()

    def save(command: SaveList) -> None:
        saved_ids.append(members.save_list(command))

    def show_saved_list() -> None:
        if saved_ids:
            filtering.reload_and_show_list(saved_ids[-1])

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
        title=saved.name if saved else _("Custom list"),
        verb=_("Save the list"),
        subtitle=_("The list updates automatically from your criteria."),
        make=build_command,
        send=save,
        then=show_saved_list,
        size=QSize(800, 480),
        draft_name=f"list:{saved.id if saved else 'new'}",
    )

    dialog.add_button(_("Show without saving"), on=show)
    restrict(Permission.COMMON, dialog.record)
    if saved is not None:
        dialog.footer.insertWidget(
            0, button(_("Delete the list"), "quiet", icon="trash", on=lambda: remove(saved.id), needs=Permission.COMMON)
        )

    criteria = saved.criteria if saved else filtering.collect_active_criteria()
    typed = [_to_criterion_input(criterion, filtering.subjects) for criterion in criteria]
    dialog.begin({"name": saved.name if saved else "", "criteria": typed or [CriterionInput(GROUP)]})
    if not criteria:
        form.focus("criteria")
    return dialog


class MemberFilterController(QObject):
    """Apply and remove the filters of the member list, and keep the toolbar in sync."""

    def __init__(self, page: BaseMembersPage) -> None:
        super().__init__(page)
        self.page = page
        self.is_archived = False
        self.subjects = build_filter_fields(
            page.setting.extra_fields, page.setting.date_fields, page.setting.member_kind
        )
        self.criteria: tuple[Criterion, ...] = ()
        self.saved: SavedListRow | None = None
        self._wanted_id: int | None = None

    def refresh_filters(self, rows: Iterable[MemberRow]) -> None:
        """Rebuild the filter choices from reloaded rows and re-evaluate the active saved list."""
        page = self.page
        self.subjects = build_filter_fields(
            page.setting.extra_fields, page.setting.date_fields, page.setting.member_kind
        )
        filters = build_field_filters(rows, page.setting)

        # Drop the filters of custom fields that were removed or renamed.
        for removed in page.toolbar.values.keys() - filters.keys():
            self.set_field_filter(removed, "")
        page.toolbar.set_filters(filters)
        if missing := page.toolbar.values.get(MISSING):
            self.set_field_filter(MISSING, missing)  # dropped if the season on screen no longer offers it
        self.refresh_activity_filter()

        wanted = self._wanted_id
        self._wanted_id = None
        if wanted is not None:
            self.show_list(wanted)
        elif self.saved is not None:
            saved = self._find_saved_list(self.saved.id)
            self._set_criteria(saved.criteria if saved else (), saved)

    def show_list(self, list_id: int) -> None:
        """Show the members of a saved list and clear all other filters."""
        if (saved := self._find_saved_list(list_id)) is None:
            self.page.context.notify(_("This list no longer exists."), kind="refused")
        else:
            self.show_criteria(saved.criteria, saved)

    def show_activity(self, activity_id: int) -> None:
        """Show the members who take an activity and clear all other filters."""
        self.clear()
        self.set_field_filter(ACTIVITY, str(activity_id))

    def show_missing_papers(self) -> None:
        """Show those whom Accueil counts as lacking a paper, and clear all other filters."""
        self.clear()
        if any(member.missing_papers and member.is_to_renew for member in self.page.model.rows):
            self._set_criteria((Criterion(GROUP, CriterionOperator.IS_NOT, NOT_RENEWED),), None)
        self.set_field_filter(MISSING, PAPERS)

    def reload_and_show_list(self, list_id: int) -> None:
        """Reload the page, then show the members of a list that was just saved."""
        self._wanted_id = list_id
        self.page.live.reload()

    def show_criteria(self, criteria: tuple[Criterion, ...], saved: SavedListRow | None = None) -> None:
        """Show the members that match the criteria and clear all other filters."""
        self.clear()
        self._set_criteria(criteria, saved)

    def clear_criteria(self) -> None:
        """Remove the active saved list or criteria, keeping the other filters."""
        self._set_criteria((), None)

    def collect_active_criteria(self) -> tuple[Criterion, ...]:
        """Return all active filters, including the state chip and the search text, as criteria."""
        toolbar = self.page.toolbar
        state = toolbar.chips.current()
        typed = toolbar.search.text().strip()

        criteria = []
        if state != ALL:
            criteria.append(Criterion(GROUP, CriterionOperator.IS, state))
        criteria += self.criteria
        for choice in self._active_choices():
            criteria += choice.criteria
        if typed:
            criteria.append(Criterion(SEARCH, CriterionOperator.CONTAINS, typed))
        return tuple(criteria)

    def count_list_members(self, saved: SavedListRow) -> int:
        """Count the members that match a saved list today."""
        predicate = build_list_predicate(saved.criteria, self.subjects, self.page.setting.today)
        return sum(map(predicate, self.page.model.rows))

    def _find_saved_list(self, list_id: int) -> SavedListRow | None:
        return next((saved_list for saved_list in self.page.setting.lists if saved_list.id == list_id), None)

    def _set_criteria(self, criteria: tuple[Criterion, ...], saved: SavedListRow | None) -> None:
        page = self.page
        had_criteria = bool(self.criteria)
        self.criteria = criteria
        self.saved = saved

        count_text = ngettext("{count} criterion", "{count} criteria", len(criteria)) if criteria else ""
        page.toolbar.set_list_name(saved.name if saved else count_text)
        page.model.set_filter(
            _CRITERIA_FILTER_KEY,
            build_list_predicate(criteria, self.subjects, page.setting.today) if criteria else None,
        )
        if had_criteria != bool(criteria):
            self.choose_state(page.toolbar.chips.current())

    def _active_choices(self) -> list[MemberFilterChoice]:
        choices = (self._find_choice(key, value) for key, value in self.page.toolbar.values.items())
        return [choice for choice in choices if choice is not None]

    def _find_choice(self, key: str, value: str) -> MemberFilterChoice | None:
        """Return a filter's choice. An activity includes its former pupils when those to renew are asked for."""
        toolbar = self.page.toolbar
        choice = toolbar.filters[key].choice(value) if value and key in toolbar.filters else None
        with_renewals = toolbar.with_renewals.isChecked() or toolbar.chips.current() == NOT_RENEWED
        if choice is None or key != ACTIVITY or not with_renewals:
            return choice
        return replace(choice, criteria=(Criterion(ACTIVITY_OR_RENEWAL, CriterionOperator.IS, value),))

    def refresh_activity_filter(self) -> None:
        """Apply the chosen activity again, with or without its former pupils."""
        if value := self.page.toolbar.values.get(ACTIVITY):
            self.set_field_filter(ACTIVITY, value)

    def _show_renewal_count(self) -> None:
        toolbar = self.page.toolbar
        value = toolbar.values.get(ACTIVITY)
        count = 0
        if value is None:
            toolbar.with_renewals.setChecked(False)
        elif toolbar.chips.current() != NOT_RENEWED:
            count = sum(
                member.is_to_renew and int(value) in member.renewal_activities for member in self.page.model.rows
            )
        toolbar.set_renewal_count(count)

    def search(self, text: str) -> None:
        """Show only the members that match every word of ``text``."""
        self.page.view.search(text)

    def choose_state(self, state: str) -> None:
        """Filter the members by state chip.

        With active criteria, ``ALL`` filters nothing: the criteria decide whether former members are shown.
        """
        self.page.model.set_filter("state", None if self.criteria and state == ALL else build_state_predicate(state))
        self.refresh_activity_filter()

    def set_field_filter(self, key: str, value: str) -> None:
        """Apply a field filter, or remove it if ``value`` is empty."""
        toolbar = self.page.toolbar
        values = dict(toolbar.values)
        choice = self._find_choice(key, value)
        if choice is None:
            values.pop(key, None)
        else:
            values[key] = value
        toolbar.set_values(values)
        self._show_renewal_count()

        predicate = None
        if choice is not None:
            predicate = build_member_predicate(choice.criteria, self.subjects, self.page.setting.today)
        self.page.model.set_filter(key, predicate)

    def format_active_filters(self, *extra_labels: str) -> str:
        """Return a sentence that lists the active filters and ``extra_labels``, or "" if there are none.

        Example: « Filtres en vigueur : En retard, Niort. »
        """
        toolbar = self.page.toolbar
        state = toolbar.chips.current()
        labels = (
            toolbar.list_name,
            "" if state == ALL else format_state_chip(state),
            *(choice.text for choice in self._active_choices()),
            _("Archived records") if self.is_archived else "",
            *extra_labels,
        )
        joined = ", ".join(filter(None, labels))
        return _("Active filters: {filters}.", filters=joined) if joined else ""

    def clear(self) -> None:
        """Remove all filters and the search text."""
        toolbar = self.page.toolbar
        for key in tuple(toolbar.values):
            self.set_field_filter(key, "")
        self.clear_criteria()
        if self.is_archived:
            self.show_archived(False)
        toolbar.search.clear()
        self.page.model.set_search("")
        toolbar.chips.choose(ALL)

    def show_archived(self, is_archived: bool) -> None:
        """Switch the list between archived and current records."""
        if is_archived != self.is_archived:
            self.is_archived = self.page.toolbar.is_archived = is_archived
            self.page.toolbar.fit()
            self.page.load_members()

    def add_saved_list_actions(self, menu: QMenu) -> None:
        """Add the saved lists with their counts to the filter menu, and actions to edit or create one."""
        if self.is_archived:
            return

        for saved_list in self.page.setting.lists:
            action = menu.addAction(f"{saved_list.name} ({format_number(self.count_list_members(saved_list))})")
            action.setCheckable(True)
            action.setChecked(self.saved is not None and self.saved.id == saved_list.id)
            action.triggered.connect(lambda on, id_=saved_list.id: self.show_list(id_) if on else self.clear_criteria())

        if self.saved is not None:
            menu.addAction(_("Change this list…"), lambda: open_saved_list_dialog(self, self.saved))
        action_text = _("Save as a list, or add criteria…") if self.collect_active_criteria() else _("New custom list…")
        menu.addAction(action_text, lambda: open_saved_list_dialog(self, None))
        menu.addSeparator()
