"""Fill the header of the events page: month or season, family filter and yearly count."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import date

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QFontMetrics, QResizeEvent
from PySide6.QtWidgets import QWidget

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.roles import Permission
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.events.rows.events import YearCounts
from secretariat.features.events.ui.shared import event_text
from secretariat.ui import theme
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button, icon_button, label
from secretariat.ui.widgets.filter_chips import Chip, ChipBar
from secretariat.ui.widgets.page_header import PageHeader
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.segmented_control import SegmentedControl

ALL_GROUPS = ""
_CONTROL_SPACING = 8
_MARGINS_WIDTH = 40


class EventsBar(PageHeader):
    """Emit the user's toolbar requests for the events page to handle."""

    month_moved = Signal(int)
    today_requested = Signal()
    group_chosen = Signal(str)
    create_requested = Signal()
    repeat_requested = Signal()
    searched = Signal(str)

    def __init__(self, export: Callable[[], object], *, has_families: bool = True) -> None:
        super().__init__(_("Events"), export=export)
        self._has_families = has_families
        self._is_searching = False
        self._shows_list = False

        self.previous = icon_button(
            "left", _("Previous month"), on=lambda: self.month_moved.emit(-1), repeatable=True, key="PgUp"
        )
        self.next = icon_button(
            "right", _("Next month"), on=lambda: self.month_moved.emit(1), repeatable=True, key="PgDn"
        )
        self.period_name = ""
        self.period_label = label("", "sub")
        self.period_label.setAlignment(Qt.AlignmentFlag.AlignCenter)
        self.today = button(_("Today"), on=self.today_requested.emit, compact=True)
        self.span = SegmentedControl([("month", _("Month")), ("season", _("Year"))], name=_("Period shown"))
        self.span.hide()

        self.chips = ChipBar()
        self.chips.add_state(ALL_GROUPS, pgettext("events", "All"), checked=True)
        for key, text in event_text.list_group_filters():
            self.chips.add_state(key, text)
        self.family = Chip(pgettext("event", "Kind"), kind="field")
        self.family.clicked.connect(self._open_families)
        self.family.removed.connect(lambda: self.choose_group(ALL_GROUPS))
        self.search = SearchField(_("Title, place, host…"), key="Ctrl+F", delay=60)
        self.search.setFixedWidth(220)
        self.search.hide()

        self.count_label = label("", "small")
        self.new = button(
            _("New event"), "primary", icon="plus", on=self.create_requested.emit, needs=Permission.SECRETARIAT
        )
        self.repeat = button(_("Duplicate…"), on=self.repeat_requested.emit, tip="Ctrl+D", needs=Permission.SECRETARIAT)
        self.repeat.hide()

        self.add_filters(self.previous, self.period_label, self.next, self.today, self.span)
        self.add_filters(self.search, self.chips, self.family)
        self.add_actions(self.count_label, self.repeat)
        self.add_main_action(self.new)
        self.family.hide()

        self.chips.chosen.connect(self._on_group_chosen)
        self.search.searched.connect(self.searched)

    def set_list_shown(self, is_shown: bool) -> None:
        """Offer the choice between the month and the season, which only the list has."""
        if is_shown != self._shows_list:
            self._shows_list = is_shown
            self._fit_to_width()

    @property
    def shows_season(self) -> bool:
        return self._shows_list and self.span.current() == "season"

    def set_period(self, day: date, season: MembershipPeriod | None = None) -> None:
        """Name the month or the season, reserving the width of the longest month so that nothing shifts."""
        if season is not None:
            self.span.set_text("season", _("Year") if season.starts_on.month == 1 else _("Season"))
        if not self.shows_season:
            self.period_name = locale_formatting.format_month_year(day)
        elif season is not None:
            self.period_name = season.label
        self.period_label.setText(self.period_name)

        names = (_("Previous year"), _("Next year")) if self.shows_season else (_("Previous month"), _("Next month"))
        for arrow, name in zip((self.previous, self.next), names, strict=True):
            arrow.setToolTip(arrow.toolTip().replace(arrow.accessibleName(), name))
            arrow.setAccessibleName(name)

        metrics = QFontMetrics(theme.current().font("sub"))
        months = (locale_formatting.format_month_year(date(day.year, month, 1)) for month in range(1, 13))
        self.period_label.setMinimumWidth(max(metrics.horizontalAdvance(month) for month in months) + 2)

    def set_counts(self, counts: Mapping[str, int]) -> None:
        """Show the number of events on each family's filter chip."""
        self.chips.set_counts(dict(counts))
        self._fit_to_width()

    def set_year(self, counts: YearCounts) -> None:
        """Show the season's event count, such as « 47 tenus sur 110 en 2027 »."""
        self.count_label.setText(
            ngettext(
                "{count} held of {total} in {year}",
                "{count} held of {total} in {year}",
                counts.held,
                total=counts.total,
                year=counts.label,
            )
        )
        self._fit_to_width()

    @property
    def group(self) -> str:
        """Return the selected event family, or an empty string for all."""
        return self.chips.current()

    def choose_group(self, key: str) -> None:
        """Select the filter chip of an event family; an empty key selects all."""
        self.chips.choose(key)

    @property
    def is_searching(self) -> bool:
        """Return whether the search field currently replaces the month navigation."""
        return self._is_searching

    def open_search(self) -> SearchField:
        """Show the search field, which looks through the whole season."""
        self._is_searching = True
        self._fit_to_width()
        return self.search

    def close_search(self) -> None:
        """Clear and hide the search field."""
        self.search.clear()
        self._is_searching = False
        self._fit_to_width()

    def minimumSizeHint(self) -> QSize:
        # Controls that do not fit are hidden, so the window may be narrower than their total width.
        return QSize(560, super().minimumSizeHint().height())

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Fit the toolbar's controls to the new width."""
        super().resizeEvent(event)
        self._fit_to_width()

    def _fit_to_width(self) -> None:
        """Hide the controls that do not fit, least useful first; one chip then replaces the families."""
        navigation: list[QWidget] = [self.previous, self.period_label, self.next, self.today]
        if self._shows_list:
            navigation.append(self.span)
        essential: list[QWidget] = [self.title, self.export_button, self.new]
        essential += [self.search] if self._is_searching else navigation
        widths = [max(control.sizeHint().width(), control.minimumWidth()) + _CONTROL_SPACING for control in essential]
        space = self.width() - sum(widths) - _MARGINS_WIDTH

        visibility: dict[QWidget, bool] = {self.span: False} | dict.fromkeys(navigation, not self._is_searching)
        if self._shows_list and space < self.family.sizeHint().width():
            visibility[self.today] = False
        visibility[self.search] = self._is_searching

        do_chips_fit = space >= _measure(self.chips)
        visibility[self.chips] = self._has_families and do_chips_fit
        visibility[self.family] = self._has_families and not do_chips_fit
        if self._has_families:
            space -= _measure(self.chips if do_chips_fit else self.family)

        visibility[self.count_label] = space >= _measure(self.repeat) + _measure(self.count_label)
        visibility[self.repeat] = space >= _measure(self.repeat)

        # Hide before showing, so that the bar never requests more width than the window has.
        for widget, is_shown in visibility.items():
            if not is_shown:
                widget.hide()
        for widget, is_shown in visibility.items():
            if is_shown:
                widget.show()

        bar = self.layout()
        if visibility[self.count_label] and bar is not None:
            bar.invalidate()
            self.count_label.setVisible(bar.minimumSize().width() <= self.width())

    def _open_families(self) -> None:
        menu = PlainMenu(self)
        for key, text in ((ALL_GROUPS, pgettext("events", "All")), *event_text.list_group_filters()):
            action = menu.addAction(text)
            action.setCheckable(True)
            action.setChecked(key == self.group)
            action.triggered.connect(lambda _checked=False, chosen=key: self.choose_group(chosen))
        self.family.open_menu(menu)

    def _on_group_chosen(self, key: str) -> None:
        self.family.set_value(dict(event_text.list_group_filters()).get(key, ""))
        self.group_chosen.emit(key)


def _measure(control: QWidget) -> int:
    """Return the width that a control takes in the bar."""
    return control.sizeHint().width() + _CONTROL_SPACING
