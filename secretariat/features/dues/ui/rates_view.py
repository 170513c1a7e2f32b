"""Edit the prices of a season, for an association of persons."""

from __future__ import annotations

from itertools import pairwise

from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.dues.rows.campaigns import SeasonDraft
from secretariat.features.dues.ui.new_season_dialog import name_season, open_new_season_dialog
from secretariat.features.dues.ui.season_prices_form import SeasonPricesForm, confirm_discard
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    label,
    row,
    set_shown,
    with_accessible_name,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.layout_containers import CardPanel, Panel, ScrollColumn
from secretariat.ui.widgets.page_header import PageHeader

_CARD_WIDTH = 720


class RatesView(QWidget):
    """Edit the prices of the running season, a past one, or the next once it is open. Reloading keeps unsaved input."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context = context
        self._seasons: dict[int, SeasonDraft] = {}
        self._year: int | None = None  # the starting year of the season shown
        self._is_just_saved = False

        self.header = PageHeader(_("Rates"))
        self.title = self.header.title
        self.season_choice = with_accessible_name(ComboField(), _("Season"), min_width=290)
        self.season_choice.hide()
        self.new_season = button(
            _("New season…"), icon="plus", on=lambda: open_new_season_dialog(self, context), needs=Permission.MONEY
        )
        self.past_season = button(_("Add a past season…"), on=self._add_past_season, needs=Permission.MONEY)

        self.prices = SeasonPricesForm(context)
        self.editor = self.prices.rates
        self.save_button = button(_("Save"), "primary", icon="check", on=self.save, needs=Permission.MONEY)
        self.revert = button(_("Discard the draft"), "quiet", on=self._show_saved_prices)
        self.unsaved = label(_("Not saved"), "small", tone="warn")
        restrict(Permission.MONEY, self.prices)

        card = CardPanel(margins=(20, 16, 20, 16), spacing=12)
        card.setMaximumWidth(_CARD_WIDTH)
        card.add(self.prices, self.prices.strip)
        card.add(row(self.unsaved, self.revert, None, self.save_button))
        body = Panel("window", margins=(16, 12, 16, 12))
        body.add(row((card, 100), None), None)

        self.header.add_filters(self.season_choice)
        self.header.add_actions(self.past_season)
        self.header.add_main_action(self.new_season)
        self.setLayout(column(self.header, (ScrollColumn(body), 1), spacing=0))
        self.setFocusProxy(self.prices)

        self._show_unsaved()
        self.prices.changed.connect(self._show_unsaved)
        self.prices.finished.connect(self.save)
        self.season_choice.activated.connect(self._on_season_chosen)
        self.live = LiveQuery(
            self, context, lambda app: app.dues.past_seasons() + app.dues.open_seasons(), self._show_seasons
        )

    def _add_past_season(self) -> None:
        if self._seasons:
            earlier_year = min(self._seasons) - 1
            open_new_season_dialog(self, self._context, earlier_year)

    def _show_seasons(self, seasons: tuple[SeasonDraft, ...]) -> None:
        latest = seasons[-1]
        keeps_input = self.prices.is_dirty and not self._is_just_saved
        is_just_opened = bool(self._seasons) and latest.period.year not in self._seasons
        self._is_just_saved = False
        self._seasons = {season.period.year: season for season in seasons}

        self.season_choice.set_options([(year, name_season(season)) for year, season in self._seasons.items()])
        set_shown(self.season_choice, len(seasons) > 1)
        set_shown(self.new_season, latest.has_begun)
        if not keeps_input:
            if is_just_opened:
                self._year = max(self._seasons)
            self._show_saved_prices()

    def _show_saved_prices(self) -> None:
        if self._year is None or self._year not in self._seasons:
            self._year = min(year for year, season in self._seasons.items() if not season.is_over)
        season = self._seasons[self._year]
        self.title.setText(_("Rates {year}", year=season.period.label))
        self.season_choice.set_value(self._year)
        self.prices.set_season(season)

        header = (self.season_choice, self.past_season, self.new_season)
        stops = (*header, *self.prices.list_tab_stops(), self.revert, self.save_button)
        for before, after in pairwise(stops):
            QWidget.setTabOrder(before, after)

    def _on_season_chosen(self) -> None:
        year = self.season_choice.value()
        if year != self._year and (not self.prices.is_dirty or confirm_discard(self, self._context)):
            self._year = year
            self._show_saved_prices()
        self.season_choice.set_value(self._year)

    def _show_unsaved(self) -> None:
        for widget in (self.unsaved, self.revert):
            set_shown(widget, self.prices.is_dirty)

    @property
    def _can_save(self) -> bool:
        """Return whether seasons are loaded, and neither the role nor a read-only file has disabled the button."""
        return bool(self._seasons) and self.save_button.isEnabled()

    @needs(Permission.MONEY)
    def save(self) -> None:
        """Save the prices, or go to the first one to correct."""
        if not self._can_save or not self.prices.validate():
            return
        dues = self._context.opened.dues
        command = self.prices.build_command()
        act(
            self._context,
            lambda _progress: dues.start_season(command),
            on_done=self._on_saved,
            on_refused=self.prices.show_error,
        )

    def _on_saved(self, _result: object) -> None:
        self._is_just_saved = True
        self.live.reload()

    @needs(Permission.MONEY)
    def new_record(self) -> None:
        """Add a blank rate."""
        self.editor.add_rate()

    def on_escape(self) -> None:
        """Keep the input: only the button that discards the draft clears it."""

    def focus_areas(self) -> list[QWidget]:
        """Return the widgets that F6 cycles through."""
        return [self]

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Save the rates on Ctrl+Enter."""
        if is_submit_key(event):
            self.save()
        else:
            super().keyPressEvent(event)
