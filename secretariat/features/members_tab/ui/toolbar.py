"""Provide the bar above the member list: search, filter chips and column chooser."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QAction, QResizeEvent
from PySide6.QtWidgets import QCheckBox, QFrame, QMenu, QSizePolicy, QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.member_kind import MemberKind
from secretariat.core.roles import Permission
from secretariat.features.association.rules import Territory
from secretariat.features.members_tab.member_filter_fields import (
    ACTIVITY,
    ALL,
    CANDIDATES,
    FORMER,
    LATE,
    MISSING,
    NOT_RENEWED,
    PAPERS,
    UNPAID,
    UP_TO_DATE,
)
from secretariat.features.members_tab.ui.filter_definitions import STATES, FieldFilter, format_state_chip
from secretariat.ui import theme
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button, column, divider_line, icon_button, row
from secretariat.ui.widgets.filter_chips import Chip, ChipBar
from secretariat.ui.widgets.search_field import SearchField

_DEDICATED_CHIPS = (ACTIVITY, "departement", "college")
_OTHER_FILTERS = ""  # key of the « Filtres » chip, whose menu holds all filters without a chip
_MAX_CHIP_LENGTH = 22
_MIN_SEARCH_WIDTH = 132
_MAX_SEARCH_WIDTH = 248
_SPACING = 8
_FIXED_WIDTH = 65  # the bar's margins, the separator, and the gaps that are not counted with a chip or a button
# Order in which chips are hidden in a narrow window; their choices move to the « Filtres » menu.
_HIDE_ORDER = (FORMER, "college", "departement", ACTIVITY, CANDIDATES, NOT_RENEWED)


class MemberFilterBar(QFrame):
    """Show the search field and the filters of the member list.

    ``state_chosen`` emits the key of a state chip. ``field_chosen`` emits a filter's key and value, where "" removes
    the filter.
    """

    state_chosen = Signal(str)
    field_chosen = Signal(str, str)
    cleared = Signal()
    list_dropped = Signal()
    lists_requested = Signal(QMenu)
    archived_requested = Signal(bool)
    columns_requested = Signal(QWidget)
    reminders_requested = Signal()
    departure_requested = Signal()
    papers_requested = Signal()
    message_requested = Signal()
    class_list_requested = Signal()

    def __init__(self, member_kind: MemberKind = MemberKind.BOTH, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._has_organisations = member_kind.has_organisations
        self._has_candidates = False
        self._has_renewals = False
        self.filters: dict[str, FieldFilter] = {}
        self.values: dict[str, str] = {}
        self.is_archived = False
        self.list_name = ""
        self._menu_filter_keys: list[str] = []

        hint = _("Name, SIRET, town…") if self._has_organisations else _("Name, phone, town…")
        self.search = SearchField(hint, key="Ctrl+F")
        self._build_action_buttons()
        self._build_chips()
        self._build_layout()
        self._connect()

    def _build_action_buttons(self) -> None:
        self.remind = button(
            pgettext("dues", "Remind"),
            icon="send",
            compact=True,
            on=self.reminders_requested.emit,
            needs=Permission.MONEY,
        )
        self.departure = button(
            _("Record departure…"), compact=True, on=self.departure_requested.emit, needs=Permission.COMMON
        )
        self.ask_papers = button(
            _("Ask for the papers"), icon="send", compact=True, on=self.papers_requested.emit, needs=Permission.COMMON
        )
        self.write = button(
            pgettext("mail", "Write"),
            icon="mail",
            compact=True,
            on=self.message_requested.emit,
            needs=Permission.COMMON,
        )
        self.print_class = button(_("Teacher’s list"), icon="printer", compact=True, on=self.class_list_requested.emit)

    def _build_chips(self) -> None:
        self.chips = ChipBar()
        for key in STATES:
            self.chips.add_state(key, format_state_chip(key), checked=key == ALL)
            if key == UNPAID:
                self.chips.add_widget(self.remind)
            elif key == NOT_RENEWED:
                self.chips.add_widget(self.departure)

        self._separator = divider_line(vertical=True)
        self._separator.setFixedHeight(20)
        self.fields = {
            ACTIVITY: Chip(_("Activity"), key=ACTIVITY, kind="field"),
            "departement": Chip(_("Département"), key="departement", kind="field"),
            "college": Chip(_("College"), key="college", kind="field"),
            _OTHER_FILTERS: Chip(_("Filters"), key=_OTHER_FILTERS, kind="field"),
        }

        self.with_renewals = QCheckBox(self)
        self.with_renewals.setToolTip(_("Also show those who took this activity and have not renewed yet"))
        self.with_renewals.hide()

    def _build_layout(self) -> None:
        activity, *other_fields = self.fields.values()
        self.columns = icon_button("columns", _("Choose the columns"))
        controls = row(
            self.search,
            8,
            self.chips,
            self._separator,
            activity,
            self.with_renewals,
            *other_fields,
            self.ask_papers,
            self.write,
            self.print_class,
            None,
            self.columns,
            margins=(16, 4, 16, 4),
        )

        self.setProperty("panel", "surface")
        self.setLayout(column(controls, divider_line(), spacing=0))
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)

    def set_territory(self, territory: Territory) -> None:
        """Make the search hint mention RIDET in New Caledonia, and SIRET elsewhere; name the area filter."""
        self.fields["departement"].set_label(territory.area_title)
        if not self._has_organisations:
            return
        is_caledonian = territory is Territory.CALEDONIE
        self.search.set_hint(_("Name, RIDET, town…") if is_caledonian else _("Name, SIRET, town…"))

    def _connect(self) -> None:
        theme.current().changed.connect(self.fit)
        self.chips.chosen.connect(self.state_chosen)
        self.columns.clicked.connect(lambda _checked=False: self.columns_requested.emit(self.columns))
        for key, chip in self.fields.items():
            chip.clicked.connect(self._build_menu_handler(key))
            chip.removed.connect(self._build_remove_handler(key))

    # Setters called by the page

    def set_filters(self, filters: dict[str, FieldFilter]) -> None:
        """Replace the available filters. An active value that is no longer offered stays until removed."""
        self.filters = filters
        self.fit()

    def set_values(self, values: Mapping[str, str]) -> None:
        """Show the values of the active field filters, by filter key."""
        self.values = dict(values)
        self.fit()

    def set_list_name(self, name: str) -> None:
        """Show the name of the active saved list, or the number of active criteria."""
        if name != self.list_name:
            self.list_name = name
            self.fit()

    def set_counts(self, counts: dict[str, int]) -> None:
        """Update the member counts on the state chips."""
        self.chips.set_counts(counts)
        self._has_candidates = bool(counts.get(CANDIDATES))
        self._has_renewals = bool(counts.get(NOT_RENEWED))
        self.departure.setEnabled(self._has_renewals)
        self.remind.setEnabled(bool(counts.get(UNPAID)))
        self.fit()

    def set_renewal_count(self, count: int) -> None:
        """Offer to show the chosen activity's former pupils who are to renew, if there are any."""
        self.with_renewals.setText(_("+ {count} to renew", count=count))
        self.with_renewals.setVisible(count > 0)
        self.fit()

    # Fitting

    def minimumSizeHint(self) -> QSize:
        return QSize(0, super().minimumSizeHint().height())

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Fit the controls to the new width."""
        super().resizeEvent(event)
        self.fit()

    def fit(self) -> None:
        """Hide the chips that do not fit the width, least important first, and resize the search field."""
        hidden = self._find_unused_chips()
        state = self.chips.current()
        self.departure.setVisible(state == NOT_RENEWED)
        shows_papers = self.values.get(MISSING) == PAPERS
        self.ask_papers.setVisible(shows_papers)
        self.write.setVisible(ACTIVITY in self.values and not shows_papers)
        self.print_class.setVisible(ACTIVITY in self.values and not shows_papers)
        can_remind = state == UNPAID or (UNPAID not in hidden and state != NOT_RENEWED)
        self.remind.setVisible(can_remind and not shows_papers)

        order = [key for key in _HIDE_ORDER if key not in hidden]
        self._update_field_chips(hidden)
        while self._compute_required_width(hidden, _MAX_SEARCH_WIDTH) > self.width() and order:
            hidden.add(order.pop(0))
            self._update_field_chips(hidden)

        space = self.width() - self._compute_required_width(hidden, search_width=0)
        self.search.setFixedWidth(max(_MIN_SEARCH_WIDTH, min(_MAX_SEARCH_WIDTH, space)))
        for key in STATES:
            self.chips.chip(key).setVisible(self._is_state_shown(key, hidden))
        for key in _DEDICATED_CHIPS:
            self.fields[key].setVisible(key not in hidden)

    @property
    def _offers_candidates(self) -> bool:
        return self._has_organisations or self._has_candidates

    def _find_unused_chips(self) -> set[str]:
        """Return the keys of the chips that this association has no use for, whatever the width."""
        unused = {UNPAID, NOT_RENEWED} if self._has_organisations else {UP_TO_DATE, LATE, "departement", "college"}
        if not self._has_renewals:
            unused.add(NOT_RENEWED)
        if not self._offers_candidates:
            unused.add(CANDIDATES)
        if "college" in self.filters and not self.filters["college"].choices:
            unused.add("college")
        if ACTIVITY not in self.filters or not self.filters[ACTIVITY].choices:
            unused.add(ACTIVITY)
        return unused

    def _is_state_shown(self, key: str, hidden: set[str]) -> bool:
        """Return whether a state's chip is shown. The chosen one always is."""
        return key not in hidden or key == self.chips.current()

    def _compute_required_width(self, hidden: set[str], search_width: int) -> int:
        visible_chips = [self.chips.chip(key) for key in STATES if self._is_state_shown(key, hidden)]
        visible_chips += [chip for key, chip in self.fields.items() if key not in hidden]
        chips_width = sum(chip.sizeHint().width() + _SPACING for chip in visible_chips)

        actions = (self.remind, self.departure, self.ask_papers, self.write, self.print_class)
        buttons_width = sum(
            widget.sizeHint().width() + _SPACING
            for widget in (*actions, self.with_renewals, self.columns)
            if widget.isVisibleTo(self)
        )
        return _FIXED_WIDTH + search_width + chips_width + buttons_width

    def _update_field_chips(self, hidden: set[str]) -> None:
        """Show the active values on the field chips, and note which filters the « Filtres » chip stands for."""
        for key in _DEDICATED_CHIPS:
            self.fields[key].set_value(_truncate(self._format_filter_value(key)))

        self._menu_filter_keys = [key for key in self.values if key not in _DEDICATED_CHIPS or key in hidden]
        texts = [self._format_filter_value(key) for key in self._menu_filter_keys]
        if self.list_name:
            texts.insert(0, self.list_name)
        if self.is_archived:
            texts.append(_("Archived records"))

        chip = self.fields[_OTHER_FILTERS]
        if len(texts) > 1:
            chip.set_value(ngettext("{count} filter", "{count} filters", len(texts)))
        else:
            chip.set_value(_truncate(texts[0]) if texts else "")
        chip.setToolTip("\n".join(texts))

    def _format_filter_value(self, key: str) -> str:
        value = self.values.get(key, "")
        if not value:
            return ""
        choice = self.filters[key].choice(value) if key in self.filters else None
        return choice.text if choice is not None else value

    # Menus

    def build_chip_menu(self, key: str) -> QMenu:
        """Build the menu of a filter chip. The empty key gives the « Filtres » menu, with all other filters."""
        menu = PlainMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        if key != _OTHER_FILTERS:
            self._add_choice_actions(menu, self.filters.get(key))
            return menu

        self.lists_requested.emit(menu)
        for state in (UNPAID, NOT_RENEWED, CANDIDATES, FORMER):
            is_useful = state != CANDIDATES or self._offers_candidates
            if is_useful and not self.chips.chip(state).isVisibleTo(self):
                action = menu.addAction(format_state_chip(state))
                action.triggered.connect(self._build_state_handler(state))

        for name, field_filter in self.filters.items():
            if field_filter.choices and (name not in _DEDICATED_CHIPS or not self.fields[name].isVisibleTo(self)):
                self._add_choice_actions(menu.addMenu(field_filter.title.replace("&", "&&")), field_filter)

        menu.addSeparator()
        archived = menu.addAction(_("Archived records"))
        archived.setCheckable(True)
        archived.setChecked(self.is_archived)
        archived.toggled.connect(self.archived_requested)
        if self.values or self.is_archived or self.list_name:
            menu.addAction(_("Remove the filters"), lambda: self.cleared.emit())
        return menu

    def _add_choice_actions(self, menu: QMenu, field_filter: FieldFilter | None) -> None:
        if field_filter is None:
            return
        for choice in field_filter.choices:
            action = QAction(choice.text.replace("&", "&&"), menu)
            action.setCheckable(True)
            action.setChecked(self.values.get(field_filter.key) == choice.value)
            action.triggered.connect(self._build_choice_handler(field_filter.key, choice.value))
            menu.addAction(action)

    def _build_choice_handler(self, key: str, value: str) -> Callable[..., None]:
        return lambda checked=True: self.field_chosen.emit(key, value if checked else "")

    def _build_state_handler(self, state: str) -> Callable[..., None]:
        return lambda _checked=False: self.chips.choose(state)

    def _build_menu_handler(self, key: str) -> Callable[..., None]:
        return lambda _checked=False: self.fields[key].open_menu(self.build_chip_menu(key))

    def _build_remove_handler(self, key: str) -> Callable[[], None]:
        return lambda: self._remove(key)

    def _remove(self, key: str) -> None:
        if key != _OTHER_FILTERS:
            self.field_chosen.emit(key, "")
            return

        if self.is_archived:
            self.archived_requested.emit(False)
        self.list_dropped.emit()
        for name in self._menu_filter_keys:
            self.field_chosen.emit(name, "")


def _truncate(text: str) -> str:
    return text if len(text) <= _MAX_CHIP_LENGTH else text[: _MAX_CHIP_LENGTH - 1].rstrip() + "…"
