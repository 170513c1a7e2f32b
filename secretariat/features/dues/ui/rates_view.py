"""Edit the prices of a season, or add a rate or activities beside a scale."""

from __future__ import annotations

from itertools import pairwise

from PySide6.QtCore import QSize, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date
from secretariat.core.money import get_currency
from secretariat.core.roles import Permission
from secretariat.features.dues.routes import CampaignYearRoute
from secretariat.features.dues.rows.campaigns import SeasonDraft
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.dues.ui.season_prices_form import SeasonPricesForm, show_price_error
from secretariat.features.dues.ui.shared.rates_editor import ActivitiesEditor
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    fill_layout,
    label,
    row,
    set_shown,
    with_accessible_name,
)
from secretariat.ui.widgets.form_frame import FormFrame
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import CardPanel, Panel, ScrollColumn
from secretariat.ui.widgets.notice_bar import ResultStrip
from secretariat.ui.widgets.page_header import PageHeader
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import MoneyEdit

_CARD_WIDTH = 720


def _confirm_discard(parent: QWidget, context: UiContext) -> bool:
    return context.ask(parent, _("Discard the changes?"), verb=_("Do not save"), safe=_("Keep editing"))


class RatesView(QWidget):
    """Edit the prices of the running season, a past one, or the next once it is open. Reloading keeps unsaved input."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context = context
        self._seasons: dict[int, SeasonDraft] = {}
        self._year = 0  # the starting year of the season shown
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
            open_new_season_dialog(self, self._context, min(self._seasons) - 1)

    def _show_seasons(self, seasons: tuple[SeasonDraft, ...]) -> None:
        keeps_input = self.prices.is_dirty and not self._is_just_saved
        is_just_opened = bool(self._seasons) and seasons[-1].period.year not in self._seasons
        self._is_just_saved = False
        self._seasons = {season.period.year: season for season in seasons}

        self.season_choice.set_options([(year, _name_season(season)) for year, season in self._seasons.items()])
        set_shown(self.season_choice, len(seasons) > 1)
        set_shown(self.new_season, seasons[-1].has_begun)
        if not keeps_input:
            if is_just_opened:
                self._year = max(self._seasons)
            self._show_saved_prices()

    def _show_saved_prices(self) -> None:
        if self._year not in self._seasons:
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
        if year != self._year and (not self.prices.is_dirty or _confirm_discard(self, self._context)):
            self._year = year
            self._show_saved_prices()
        self.season_choice.set_value(self._year)

    def _show_unsaved(self) -> None:
        for widget in (self.unsaved, self.revert):
            set_shown(widget, self.prices.is_dirty)

    @needs(Permission.MONEY)
    def save(self) -> None:
        """Save the prices, or go to the first one to correct."""
        if not self._seasons or not self.save_button.isEnabled() or not self.prices.validate():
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


def _name_season(season: SeasonDraft) -> str:
    if season.is_over:
        return _("Past season ({season})", season=season.period.label)
    if season.has_begun:
        return _("This season ({season})", season=season.period.label)
    return _("Next season ({season})", season=season.period.label)


@needs(Permission.MONEY)
def open_new_season_dialog(parent: QWidget, context: UiContext, year: int | None = None) -> None:
    """Load the season to prepare, or the one that starts in ``year``, then open its dialog."""
    dues = context.opened.dues
    act(
        context,
        lambda _progress: dues.season_draft(year),
        on_done=lambda season: NewSeasonDialog(parent, context, season).open(),
        owner=parent,
    )


class NewSeasonDialog(ModalDialog):
    """Keep or change the prices for a new season, or for one that precedes the file."""

    help_page = "nouvelle-saison"

    def __init__(self, parent: QWidget, context: UiContext, season: SeasonDraft) -> None:
        period = season.period
        dates = _(
            "From {starts_on} to {ends_on}",
            starts_on=format_date(period.starts_on),
            ends_on=format_date(period.ends_on),
        )
        title = _name_season(season) if season.is_over else _("New season {year}", year=period.label)

        super().__init__(parent, title, dates, size=QSize(680, 620))
        self._context = context
        self.accepted.connect(lambda: context.go_to(CampaignYearRoute(period.year)))

        self.prices = SeasonPricesForm(context)
        self.editor = self.prices.rates
        self.prices.set_season(season)
        self.prices.finished.connect(self.submit)

        rates = Panel("surface", margins=(0, 0, 8, 0))
        rates.add(label(_("Keep or change the rates"), "strong"), self.prices, None)
        note = ResultStrip("info", *_describe_opening(season))
        fill_layout(self.body, (ScrollColumn(rates), 1), self.prices.strip, note)
        self.save_button = self.add_form_buttons(_("Save"), on=self.submit, is_default=True)

    def submit(self) -> None:
        """Save the season's prices and close, or show why they were refused."""
        if self.prices.validate():
            dues = self._context.opened.dues
            command = self.prices.build_command()
            act(
                self._context,
                lambda _progress: dues.start_season(command),
                on_done=lambda _result: self.accept(),
                on_refused=self.prices.show_error,
                owner=self,
            )

    def reject(self) -> None:
        """Close the dialog, after a confirmation if the prices were changed."""
        if not self.prices.is_dirty or _confirm_discard(self, self._context):
            super().reject()


def _describe_opening(season: SeasonDraft) -> tuple[str, str]:
    """Return the title and the text of the note that says what adding a season does to members."""
    if season.is_over:
        return _("The rates of later seasons do not change."), _("Nobody is enrolled automatically.")
    staying = ngettext(
        "Your {count} member stays on the list.", "Your {count} members stay on the list.", season.member_count
    )
    return staying, _describe_renewal(season)


def _describe_renewal(season: SeasonDraft) -> str:
    sentences = [_("Members owe nothing for {year} until they renew.", year=season.period.label)]
    if count := season.lasting_discount_count:
        sentences.append(ngettext("{count} lasting discount continues.", "{count} lasting discounts continue.", count))
    if count := season.ending_discount_count:
        ending = ngettext(
            "{count} discount for {year} only ends.",
            "{count} discounts for {year} only end.",
            count,
            year=season.previous.label,
        )
        sentences.append(ending)
    return " ".join(sentences)


@needs(Permission.MONEY)
def open_activities_dialog(parent: QWidget, context: UiContext, year: int) -> None:
    """Load the season that starts in ``year``, then open the dialog of its activities."""
    dues = context.opened.dues
    act(
        context,
        lambda _progress: dues.season_draft(year),
        on_done=lambda season: ActivityPricesDialog(parent, context, season).open(),
        owner=parent,
    )


class ActivityPricesDialog(ModalDialog):
    """Edit a season's activities, for an association whose rates are in a scale."""

    help_page = "activites"

    def __init__(self, parent: QWidget, context: UiContext, season: SeasonDraft) -> None:
        hint = _("The price of an activity is added to the member’s rate.")
        super().__init__(parent, _("Activities {year}", year=season.period.label), hint, size=QSize(560, 420))
        self._context = context
        self._season = season
        self.editor = ActivitiesEditor(get_currency(season.currency))
        self.editor.set_activities(season.activities)
        self.editor.finished.connect(self.submit)

        self.strip = ResultStrip("bad")
        self.strip.set_result("bad", "")

        rows = Panel("surface", margins=(0, 0, 8, 0))
        rows.add(self.editor, None)
        fill_layout(self.body, (ScrollColumn(rows), 1), self.strip)
        self.add_form_buttons(_("Save"), on=self.submit, is_default=True)
        self.editor.setFocus()

    def submit(self) -> None:
        """Save the activities and close, or show why they were refused."""
        self.strip.set_result("bad", "")
        if self.editor.validate():
            dues = self._context.opened.dues
            activities = self.editor.activities()
            year = self._season.period.year
            act(
                self._context,
                lambda _progress: dues.save_activities(activities, year),
                on_done=lambda _result: self.accept(),
                on_refused=lambda error: show_price_error(error, self.strip, activities=self.editor),
                owner=self,
            )

    def reject(self) -> None:
        """Close the dialog, after a confirmation if the activities were changed."""
        if self.editor.activities() == self._season.activities or _confirm_discard(self, self._context):
            super().reject()


class NewRateDialog(ModalDialog, FormFrame):
    """Create a category with one amount. Without ``scale_id``, the caller must keep the line that ``added`` carries."""

    help_page = "tarifs"
    added = Signal(object)

    def __init__(self, parent: QWidget, context: UiContext, currency: str, scale_id: int | None) -> None:
        super().__init__(parent, _("Add a rate"), size=QSize(520, 300))
        self._context = context
        self._scale_id = scale_id

        self.attach_form(FormWidget(), lambda values: Rate(**values), self._add)
        self.form.add_text("name", _("Name of the rate"), missing=_("Give this rate a name."))
        amount = MoneyEdit(currency=get_currency(currency))
        self.form.add("amount", _("Amount"), amount, 6, missing=_("Enter the amount, or 0 if this rate is free."))
        if context.member_kind.has_persons:
            payer = ComboField([(False, _("per person")), (True, _("per household"))])
            self.form.add("is_per_household", _("Per person or per household"), payer, 6)

        fill_layout(self.body, self.form, self.problems, None)
        self.add_form_buttons(_("Add"), on=self.submit, is_default=True)
        self.enable_draft(context.drafts, "new-rate", self.form)
        self.form.focus("name")

    def _add(self, rate: Rate) -> None:
        dues = self._context.opened.dues

        def on_added(category_id: int) -> None:
            self.added.emit(ScaleLineRow(category_id=category_id, category=rate.name, amount=rate.amount))
            self.accept()

        self.execute_command(self._context, rate, lambda new_rate: dues.add_rate(new_rate, self._scale_id), on_added)
