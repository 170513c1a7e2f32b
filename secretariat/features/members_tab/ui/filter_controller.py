"""Apply and remove the filters of the member list."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QMenu

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_number
from secretariat.features.members.rows import SavedListRow
from secretariat.features.members.rules.filter_criteria import Criterion, CriterionOperator
from secretariat.features.members_tab.member_filter_evaluation import (
    build_list_predicate,
    build_member_predicate,
)
from secretariat.features.members_tab.member_filter_fields import (
    ACTIVITY,
    ACTIVITY_OR_RENEWAL,
    ALL,
    GROUP,
    MISSING,
    NOT_RENEWED,
    PAPERS,
    SEARCH,
    build_filter_fields,
)
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.members_tab.ui.filter_definitions import (
    MemberFilterChoice,
    build_field_filters,
    build_state_predicate,
    format_state_chip,
)
from secretariat.features.members_tab.ui.page_base import BaseMembersPage

_CRITERIA_FILTER_KEY = "list"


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
        self._wanted_id: int | None = None  # the saved list to show once the page has reloaded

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
            menu.addAction(_("Change this list…"), lambda: self._edit_list(self.saved))
        action_text = _("Save as a list, or add criteria…") if self.collect_active_criteria() else _("New custom list…")
        menu.addAction(action_text, lambda: self._edit_list(None))
        menu.addSeparator()

    def _edit_list(self, saved: SavedListRow | None) -> None:
        from secretariat.features.members_tab.ui.saved_list_dialog import open_saved_list_dialog

        open_saved_list_dialog(self, saved)
