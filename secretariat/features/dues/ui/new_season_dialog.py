"""Add a season in a dialog, keeping or changing its prices."""

from __future__ import annotations

from dataclasses import replace

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QSizePolicy, QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date, format_short_date, join_details
from secretariat.core.roles import Permission
from secretariat.features.dues.routes import CampaignYearRoute
from secretariat.features.dues.rows.campaigns import RenewableDiscount, SeasonDraft
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.dues.ui.season_prices_form import SeasonPricesForm, confirm_discard
from secretariat.features.members.text import format_discount
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import (
    fill_layout,
    label,
    row,
)
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.wrapped_checkbox import WrappedCheckBox

_WIDTH_WITH_DISCOUNTS = 1000
_DISCOUNT_TEXT_WIDTH = 240  # a third of that width, less the margins, the tick and a scroll bar


def name_season(season: SeasonDraft) -> str:
    """Name a season as past, running or next."""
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
        title = name_season(season) if season.is_over else _("New season {year}", year=period.label)

        super().__init__(parent, title, dates, size=QSize(_WIDTH_WITH_DISCOUNTS if season.discounts else 680, 620))
        self._context = context
        self.accepted.connect(lambda: context.go_to(CampaignYearRoute(period.year)))

        self.prices = SeasonPricesForm(context)
        self.editor = self.prices.rates
        self.prices.set_season(season)
        self.prices.finished.connect(self.submit)

        rates = Panel("surface", margins=(0, 0, 8, 0))
        self._add_stopped_classes(rates, season)
        self._unchanged = self.prices.build_command()
        rates.add(label(_("Keep or change the rates"), "strong"), self.prices, None)
        columns = row((ScrollColumn(rates), 2), spacing=16)

        # Below the rates, the discounts would be out of sight. Beside them, they would squeeze a narrow dialog.
        is_narrow = parent.window().width() < _WIDTH_WITH_DISCOUNTS
        text_width = _DISCOUNT_TEXT_WIDTH * (2 if is_narrow else 1)
        self.discount_boxes = {
            entry.party_id: _build_discount_box(entry, season, text_width) for entry in season.discounts
        }
        if self.discount_boxes:
            discounts = Panel("surface", margins=(0,), spacing=2)
            heading = label(_("Discounts to keep in {year} and afterwards", year=period.label), "strong", wrap=True)
            discounts.add(heading, *self.discount_boxes.values(), None)
            if is_narrow:
                rates.content.insertWidget(0, discounts)
            else:
                columns.addWidget(ScrollColumn(discounts), 1)

        note = ResultStrip("info", *_describe_opening(season))
        fill_layout(self.body, (columns, 1), self.prices.strip, note)
        self.save_button = self.add_form_buttons(_("Save"), on=self.submit, is_default=True)

    def _add_stopped_classes(self, panel: Panel, season: SeasonDraft) -> None:
        """Take the classes that were stopped off the list, each with a box that puts it back."""
        self.stopped_boxes: dict[int, QCheckBox] = {}
        for activity in season.stopped_classes:
            if activity.activity_id is not None:
                day = format_short_date(season.stop_days[activity.activity_id])
                box = _build_box(_("Offer “{name}” again (stopped on {date})", name=activity.name, date=day))
                box.clicked.connect(lambda is_ticked=False, activity=activity: self._offer_class(activity, is_ticked))
                self.stopped_boxes[activity.activity_id] = box
                self._offer_class(activity, False)

        if self.stopped_boxes:
            heading = _("Classes stopped in {year} are left out, unless you tick them", year=season.previous.label)
            panel.add(label(heading, "strong", wrap=True), *self.stopped_boxes.values(), 8)
            self.prices.activities.changed.connect(self._tick_listed_classes)

    def _offer_class(self, activity: PricedActivity, is_offered: bool) -> None:
        editor = self.prices.activities
        others = [other for other in editor.activities() if other.activity_id != activity.activity_id]
        editor.set_activities([*others, activity] if is_offered else others)

    def _tick_listed_classes(self) -> None:
        listed_ids = {activity.activity_id for activity in self.prices.activities.activities()}
        for activity_id, box in self.stopped_boxes.items():
            box.setChecked(activity_id in listed_ids)

    def submit(self) -> None:
        """Save the season's prices and close, or show why they were refused."""
        if self.prices.validate():
            dues = self._context.opened.dues
            kept = {party_id: box.isChecked() for party_id, box in self.discount_boxes.items()}
            command = replace(self.prices.build_command(), kept_discounts=kept)
            act(
                self._context,
                lambda _progress: dues.start_season(command),
                on_done=lambda _result: self.accept(),
                on_refused=self.prices.show_error,
                owner=self,
            )

    def reject(self) -> None:
        """Close the dialog, after a confirmation if the prices were changed."""
        if self.prices.build_command() == self._unchanged or confirm_discard(self, self._context):
            super().reject()


def _build_discount_box(entry: RenewableDiscount, season: SeasonDraft, text_width: int) -> QCheckBox:
    box = WrappedCheckBox(join_details(entry.name, format_discount(entry.discount, season.currency)), text_width)
    box.setChecked(entry.is_proposed)
    return box


def _build_box(text: str) -> QCheckBox:
    box = QCheckBox(text.replace("&", "&&"))
    box.setToolTip(text)
    box.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
    return box


def _describe_opening(season: SeasonDraft) -> tuple[str, str]:
    """Return the title and the text of the note that says what adding a season does to members."""
    if season.is_over:
        return _("The rates of later seasons do not change."), _("Nobody is enrolled automatically.")
    staying = ngettext(
        "Your {count} member stays on the list.", "Your {count} members stay on the list.", season.member_count
    )
    return staying, _("Members owe nothing for {year} until they renew.", year=season.period.label)
