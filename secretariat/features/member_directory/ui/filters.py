"""Define the filters of the member list and track the active ones."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QMenu

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_number
from secretariat.core.postcode_lookup import departement_label
from secretariat.core.text_normalization import normalize
from secretariat.features.member_directory.member_display_status import STATUS_LABELS
from secretariat.features.member_directory.member_filter_evaluation import (
    ALL,
    CANDIDATES,
    FORMER,
    GROUP,
    LATE,
    SEARCH,
    UP_TO_DATE,
    MemberFilterField,
    build_filter_fields,
    build_list_predicate,
    build_member_predicate,
    get_member_group,
    to_criterion_value,
)
from secretariat.features.member_directory.rows import MemberRow
from secretariat.features.member_directory.ui.page_data import MemberPageSettings
from secretariat.features.member_directory.ui.table_columns import iter_optional_columns
from secretariat.features.members.rows import SavedListRow
from secretariat.features.members.rules import CHANNEL_LABELS
from secretariat.features.members.rules.filter_criteria import Criterion, CriterionOperator
from secretariat.ui.widgets.table_column import TableColumn

if TYPE_CHECKING:
    from secretariat.features.member_directory.ui.page import MembersPage


STATES = (ALL, UP_TO_DATE, LATE, CANDIDATES, FORMER)

_HEADCOUNT_RANGES = ((0, 9), (10, 25), (26, 50), (51, 250), (251, None))
_MAX_CHOICES = 20
_HEADCOUNT, _LIST = "headcount", "list"


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberFilterChoice:
    """Hold one choice of a filter: its label and the criteria that rows must match."""

    value: str
    text: str
    criteria: tuple[Criterion, ...]


@dataclass(frozen=True, kw_only=True)
class FieldFilter:
    """Describe a filter on one field. Its choices are computed from the rows on first access."""

    key: str
    title: str
    find: Callable[[], Iterable[MemberFilterChoice]]

    @cached_property
    def choices(self) -> tuple[MemberFilterChoice, ...]:
        return tuple(self.find())

    def choice(self, value: str) -> MemberFilterChoice | None:
        return next((choice for choice in self.choices if choice.value == value), None)


def format_state_chip(state: str) -> str:
    """Return the translated label of a state filter chip."""
    return {
        ALL: pgettext("members", "All"),
        UP_TO_DATE: _("Nothing overdue"),
        LATE: _("Late"),
        CANDIDATES: _("Candidates"),
        FORMER: pgettext("members", "Former"),
    }[state]


def build_state_predicate(state: str) -> Callable[[MemberRow], bool]:
    """Return the row predicate of a state chip. « Tous » excludes only former members."""
    if state == ALL:
        return lambda row: not row.has_left
    return lambda row: get_member_group(row) == state


def count_states(rows: Iterable[MemberRow]) -> dict[str, int]:
    """Count the members of each state chip. The ``ALL`` count excludes former members."""
    counts = dict.fromkeys(STATES, 0)
    for row in rows:
        state = get_member_group(row)
        if state:
            counts[state] += 1
        counts[ALL] += state != FORMER
    return counts


def build_field_filters(rows: Iterable[MemberRow], setting: MemberPageSettings) -> dict[str, FieldFilter]:
    """Build all field filters by key, with the choices that are relevant to ``rows``."""
    all_rows, subject_by_key = tuple(rows), build_filter_fields(setting.extra_fields)

    def used_values(key: str) -> set[Any]:
        return set(map(subject_by_key[key].get_value, all_rows))

    def build_filter(key: str, get_options: Callable[[], Iterable[tuple[Any, str]]]) -> FieldFilter:
        return FieldFilter(
            key=key,
            title=subject_by_key[key].title,
            find=lambda: (_build_equality_choice(key, *option) for option in get_options()),
        )

    def used_groups(key: str, candidates: Iterable[Any]) -> list[tuple[int, str]]:
        used_ids = used_values(key)
        return [(group.id, group.name) for group in candidates if group.id in used_ids]

    filters = (
        build_filter(
            "departement",
            lambda: ((code, departement_label(code)) for code in sorted(used_values("departement") - {""})),
        ),
        build_filter("college", lambda: used_groups("college", setting.colleges)),
        build_filter("category", lambda: used_groups("category", setting.categories)),
        build_filter(
            "status",
            lambda: (
                (status, _(label))
                for status, label in STATUS_LABELS.items()
                if any(row.status is status and not row.has_left for row in all_rows)
            ),
        ),
        build_filter("channel", lambda: ((channel, _(label)) for channel, label in CHANNEL_LABELS.items())),
        build_filter(
            "domain",
            lambda: (
                (name, name)
                for name in sorted({domain for row in all_rows for domain in row.domains}, key=str.casefold)
            ),
        ),
        FieldFilter(
            key=_HEADCOUNT,
            title=_("Headcount"),
            find=lambda: (
                *(_build_headcount_choice(low, high) for low, high in _HEADCOUNT_RANGES),
                MemberFilterChoice(
                    value="none", text=_("Not known"), criteria=(Criterion(_HEADCOUNT, CriterionOperator.EMPTY),)
                ),
            ),
        ),
        build_filter(
            "missing",
            lambda: (
                ("email", _("Without e-mail")),
                ("address", _("Without address")),
                ("phone", _("Without phone")),
                ("representative", _("Without representative")),
                ("founded_on", _("Without founding day")),
            ),
        ),
        *(
            _build_column_filter(column, subject_by_key[column.key], all_rows)
            for column in iter_optional_columns(setting.extra_fields)
        ),
    )
    return {field_filter.key: field_filter for field_filter in filters}


def _build_column_filter(column: TableColumn, subject: MemberFilterField, rows: Iterable[MemberRow]) -> FieldFilter:
    """Build a filter on the distinct texts of a column. It has no choices if there is only one, or too many."""

    def choice(text: str, value: str) -> MemberFilterChoice:
        criterion = Criterion(subject.key, CriterionOperator.IS if text else CriterionOperator.EMPTY, value)
        return MemberFilterChoice(value=text, text=text or _("Not filled in"), criteria=(criterion,))

    def find() -> Iterable[MemberFilterChoice]:
        value_by_text: dict[str, str] = {}
        for row in rows:
            value_by_text[column.text(row)] = to_criterion_value(subject.get_value(row))
            if len(value_by_text) > _MAX_CHOICES:
                return ()
        texts = sorted(value_by_text, key=lambda text: (not text, normalize(text))) if len(value_by_text) > 1 else ()
        return (choice(text, value_by_text[text]) for text in texts)

    return FieldFilter(key=column.key, title=column.title(), find=find)


def _build_equality_choice(key: str, value: Any, text: str) -> MemberFilterChoice:
    return MemberFilterChoice(value=str(value), text=text, criteria=(Criterion(key, CriterionOperator.IS, str(value)),))


def _build_headcount_choice(low: int, high: int | None) -> MemberFilterChoice:
    bounds = ((CriterionOperator.AT_LEAST, low), (CriterionOperator.AT_MOST, high))
    criteria = tuple(Criterion(_HEADCOUNT, test, str(bound)) for test, bound in bounds if bound is not None)
    text = _("{low} and more", low=low) if high is None else _("{low} to {high}", low=low, high=high)
    return MemberFilterChoice(value=f"{low}-{high or ''}", text=text, criteria=criteria)


class MemberFilterController(QObject):
    """Apply and remove the filters of the member list, and keep the toolbar in sync."""

    state_label = staticmethod(format_state_chip)

    def __init__(self, page: MembersPage) -> None:
        super().__init__(page)
        self.page = page
        self.is_archived = False
        self.subjects = build_filter_fields(page.setting.extra_fields)
        self.criteria: tuple[Criterion, ...] = ()
        self.saved: SavedListRow | None = None
        self._wanted_id: int | None = None

    def refresh_filters(self, rows: Iterable[MemberRow]) -> None:
        """Rebuild the filter choices from reloaded rows and re-evaluate the active saved list."""
        page = self.page
        self.subjects, filters = build_filter_fields(page.setting.extra_fields), build_field_filters(rows, page.setting)
        # a custom field was removed or renamed
        for removed in page.toolbar.values.keys() - filters.keys():
            self.set_field_filter(removed, "")
        page.toolbar.set_filters(filters)
        wanted, self._wanted_id = self._wanted_id, None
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
        state, typed = toolbar.chips.current(), toolbar.search.text().strip()
        return (
            *([Criterion(GROUP, CriterionOperator.IS, state)] if state != ALL else []),
            *self.criteria,
            *(criterion for choice in self._active_choices() for criterion in choice.criteria),
            *([Criterion(SEARCH, CriterionOperator.CONTAINS, typed)] if typed else []),
        )

    def count_list_members(self, saved: SavedListRow) -> int:
        """Count the members that match a saved list today."""
        return sum(
            map(build_list_predicate(saved.criteria, self.subjects, self.page.setting.today), self.page.model.rows)
        )

    def _find_saved_list(self, list_id: int) -> SavedListRow | None:
        return next((saved_list for saved_list in self.page.setting.lists if saved_list.id == list_id), None)

    def _set_criteria(self, criteria: tuple[Criterion, ...], saved: SavedListRow | None) -> None:
        page, had_criteria = self.page, bool(self.criteria)
        self.criteria, self.saved = criteria, saved
        count_text = ngettext("{count} criterion", "{count} criteria", len(criteria)) if criteria else ""
        page.toolbar.set_list_name(saved.name if saved else count_text)
        page.model.set_filter(
            _LIST, build_list_predicate(criteria, self.subjects, page.setting.today) if criteria else None
        )
        if had_criteria != bool(criteria):
            self.choose_state(page.toolbar.chips.current())

    def _active_choices(self) -> list[MemberFilterChoice]:
        toolbar = self.page.toolbar
        return [*filter(None, (toolbar.filters[key].choice(value) for key, value in toolbar.values.items()))]

    def search(self, text: str) -> None:
        """Show only the members that match every word of ``text``."""
        self.page.model.set_search(text)

    def choose_state(self, state: str) -> None:
        """Filter the members by state chip.

        With active criteria, ``ALL`` filters nothing: the criteria decide whether former members are shown.
        """
        self.page.model.set_filter("state", None if self.criteria and state == ALL else build_state_predicate(state))

    def set_field_filter(self, key: str, value: str) -> None:
        """Apply a field filter, or remove it if ``value`` is empty."""
        toolbar = self.page.toolbar
        values = dict(toolbar.values)
        field_filter = toolbar.filters.get(key)
        choice = field_filter.choice(value) if field_filter is not None and value else None
        if choice is None:
            values.pop(key, None)
        else:
            values[key] = value
        toolbar.set_values(values)
        predicate = (
            None if choice is None else build_member_predicate(choice.criteria, self.subjects, self.page.setting.today)
        )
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
        return _("Filters in force: {filters}.", filters=joined) if joined else ""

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

        def open_list(saved: SavedListRow | None) -> None:
            from secretariat.features.member_directory.ui import filter_criteria_dialog

            filter_criteria_dialog.open_saved_list_dialog(self.page, saved)

        if self.is_archived:
            return
        for saved_list in self.page.setting.lists:
            action = menu.addAction(f"{saved_list.name} ({format_number(self.count_list_members(saved_list))})")
            action.setCheckable(True)
            action.setChecked(self.saved is not None and self.saved.id == saved_list.id)
            action.triggered.connect(lambda on, id_=saved_list.id: self.show_list(id_) if on else self.clear_criteria())
        if self.saved is not None and not self.page.app.store.is_read_only:
            menu.addAction(_("Change this list…")).triggered.connect(lambda: open_list(self.saved))
        action_text = (
            _("Save as a list, or add criteria…") if self.collect_active_criteria() else _("New list, on any field…")
        )
        menu.addAction(action_text).triggered.connect(lambda: open_list(None))
        menu.addSeparator()
