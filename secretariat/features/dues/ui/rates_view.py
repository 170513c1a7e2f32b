"""Edit plain rates: those of the current season, those of the next one, or one more in a scale."""

from __future__ import annotations

from PySide6.QtCore import QSize, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date
from secretariat.core.money import get_currency
from secretariat.core.roles import Permission
from secretariat.features.dues.commands import StartSeason
from secretariat.features.dues.rows import SeasonDraft
from secretariat.features.dues.rules import Prorata
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.dues.text.income_forecast import PRORATA_LABELS
from secretariat.features.dues.ui.shared.rates_editor import RatesEditor
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.widgets.basic_controls import button, column, fill_layout, label, row, set_shown
from secretariat.ui.widgets.count_and_money_fields import MoneyEdit
from secretariat.ui.widgets.form_to_command import build_command_from_form, is_submit_key, show_field_errors
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField, FieldRow
from secretariat.ui.widgets.layout_containers import CardPanel, Panel, ScrollColumn
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip
from secretariat.ui.widgets.validated_form_grid import FormWidget

_CARD_WIDTH = 720


def _show_rates_error(editor: RatesEditor, strip: ResultStrip, error: UserError) -> None:
    """Show a refusal under the rates that it concerns, or else in the strip."""
    if not isinstance(error, ValidationError):
        strip.set_result("bad", str(error))
        return
    lines = [line for line in editor.lines if not line.is_blank]
    for key, rate_error in error.errors.items():
        for line in lines[int(key.removeprefix("rates.")) :][:1]:
            line.show_error(str(rate_error))


class RatesView(QWidget):
    """Edit the current season's rates. Unsaved input is kept when the rates are reloaded."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context, self._is_dirty = context, False
        self._season: SeasonDraft | None = None
        self.title, self.editor, self.strip = label("", "title"), RatesEditor(), ResultStrip("bad")
        self.strip.set_result("bad", "")
        self.prorata = ComboField([(method, _(text)) for method, text in PRORATA_LABELS.items()])
        self._prorata_field = FieldRow(_("Rate for those who join during the year"), self.prorata)
        self._prorata_link = button(
            _("Rate for those who join during the year") + "…", "link", on=self._reveal_prorata, compact=True
        )
        self._prorata_field.hide()
        self.save_button = button(_("Save"), "primary", icon="check", on=self.save)
        self.revert = button(_("Cancel"), on=self._revert)
        self.unsaved = label(_("Not saved"), "small", tone="warn")
        card = CardPanel(margins=(20, 16, 20, 16), spacing=12)
        card.setMaximumWidth(_CARD_WIDTH)
        restrict(Permission.MONEY, card)
        hint = label(_("A new amount applies to the whole season, also for those who have paid."), "small", wrap=True)
        self.new_season = button(
            _("New season…"), icon="plus", on=lambda: open_new_season_dialog(self, context), needs=Permission.MONEY
        )
        card.add(
            column(row(self.title, None, self.new_season), hint, spacing=2),
            self.editor,
            self._prorata_field,
            self.strip,
        )
        card.add(row(self._prorata_link, None, self.unsaved, self.revert, self.save_button))
        body = Panel("window", margins=(16, 12, 16, 12))
        body.add(row((card, 100), None), None)
        self.setLayout(column(ScrollColumn(body)))
        self.setFocusProxy(self.editor)
        self._set_dirty(False)
        self.editor.changed.connect(lambda: self._set_dirty(True))
        self.editor.finished.connect(self.save)
        self.prorata.activated.connect(lambda _index: self._set_dirty(True))
        self.live = LiveQuery(self, context, lambda app: app.dues.current_season(), self._show_season)

    def _show_season(self, season: SeasonDraft) -> None:
        self._season = season
        self.title.setText(_("Rates {year}", year=season.period.label))
        if not self._is_dirty:
            self.editor.set_currency(get_currency(season.currency))
            if self.editor.rates() != season.rates:
                self.editor.set_rates(season.rates)
            self.prorata.set_value(season.late_joining.prorata)
            if season.late_joining.prorata is not Prorata.NONE:
                self._reveal_prorata()

    def _set_dirty(self, is_dirty: bool) -> None:
        self._is_dirty = is_dirty
        self.strip.set_result("bad", "")
        for widget in (self.unsaved, self.revert):
            set_shown(widget, is_dirty)

    def _reveal_prorata(self) -> None:
        self._prorata_field.show()
        if self._prorata_link.hasFocus():
            self.prorata.setFocus()
        self._prorata_link.hide()

    def _revert(self) -> None:
        self._set_dirty(False)
        if self._season is not None:
            self.editor.set_rates(self._season.rates)
            self._show_season(self._season)

    @needs(Permission.MONEY)
    def save(self) -> None:
        """Save the rates, or go to the first one to correct."""
        if self._season is None or not self.save_button.isEnabled() or not self.editor.validate():
            return
        dues, rates, prorata = self._context.opened.dues, self.editor.rates(), self.prorata.value()
        act(
            self._context,
            lambda _progress: dues.save_rates(rates, Prorata(prorata)),
            on_done=self._on_saved,
            on_refused=lambda error: _show_rates_error(self.editor, self.strip, error),
        )

    def _on_saved(self, _result: object) -> None:
        self._set_dirty(False)
        self.live.reload()

    @needs(Permission.MONEY)
    def new_record(self) -> None:
        """Add a blank rate."""
        self.editor.add_rate()

    def on_escape(self) -> None:
        """Keep the input: only « Annuler » discards it."""

    def focus_areas(self) -> list[QWidget]:
        """Return the widgets that F6 cycles through."""
        return [self]

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Save the rates on Ctrl+Enter."""
        if is_submit_key(event):
            self.save()
        else:
            super().keyPressEvent(event)


@needs(Permission.MONEY)
def open_new_season_dialog(parent: QWidget, context: UiContext) -> None:
    """Load the season to prepare, then open its dialog."""
    dues = context.opened.dues
    act(
        context,
        lambda _progress: dues.season_draft(),
        on_done=lambda season: NewSeasonDialog(parent, context, season).open(),
        owner=parent,
    )


class NewSeasonDialog(ModalDialog):
    """Keep or change the rates for a new season."""

    help_page = "nouvelle-saison"

    def __init__(self, parent: QWidget, context: UiContext, season: SeasonDraft) -> None:
        period = season.period
        dates = _(
            "From {starts_on} to {ends_on}",
            starts_on=format_date(period.starts_on),
            ends_on=format_date(period.ends_on),
        )
        super().__init__(parent, _("New season {year}", year=period.label), dates, size=QSize(680, 540))
        self._context, self._season = context, season
        self.editor, self.strip = RatesEditor(get_currency(season.currency)), ResultStrip("bad")
        self.editor.set_rates(season.rates)
        self.strip.set_result("bad", "")
        self.editor.changed.connect(lambda: self.strip.set_result("bad", ""))
        self.editor.finished.connect(self.submit)
        staying = ngettext(
            "Your {count} member stays on the list.", "Your {count} members stay on the list.", season.member_count
        )
        later = _("Once the season has begun, the filter “Have not renewed” lets you record who has left.")
        rates = Panel("surface", margins=(0, 0, 8, 0))
        rates.add(label(_("Keep or change the rates"), "strong"), self.editor, None)
        note = ResultStrip("info", staying, later)
        fill_layout(self.body, (ScrollColumn(rates), 1), self.strip, note)
        self.add_button(_("Cancel"), on=self.reject)
        self.save_button = self.add_button(_("Save"), "primary", icon="check", on=self.submit, is_default=True)

    def submit(self) -> None:
        """Save the season's rates and close, or show why they were refused."""
        if self.editor.validate():
            dues = self._context.opened.dues
            command = StartSeason(year=self._season.period.year, rates=self.editor.rates())
            act(
                self._context,
                lambda _progress: dues.start_season(command),
                on_done=lambda _result: self.accept(),
                on_refused=lambda error: _show_rates_error(self.editor, self.strip, error),
                owner=self,
            )

    def reject(self) -> None:
        """Close the dialog, after a confirmation if the rates were changed."""
        if self.editor.rates() == self._season.rates or self._context.ask(
            self, _("Discard the changes?"), verb=_("Do not save"), safe=_("Keep editing")
        ):
            super().reject()


class NewRateDialog(ModalDialog):
    """Create a category with one amount. Without ``scale_id``, the caller must keep the line that ``added`` carries."""

    help_page = "tarifs"
    added = Signal(object)

    def __init__(self, parent: QWidget, context: UiContext, currency: str, scale_id: int | None) -> None:
        super().__init__(parent, _("Add a rate"), size=QSize(520, 300))
        self._context, self._scale_id = context, scale_id
        self.form, self.strip = FormWidget(), ResultStrip("bad")
        self.form.add("name", _("Name of the rate"), QLineEdit(), missing=_("Give this rate a name."))
        amount = MoneyEdit(currency=get_currency(currency))
        self.form.add("amount", _("Amount"), amount, 6, missing=_("Enter the amount, or 0 if this rate is free."))
        if context.member_kind.has_persons:
            payer = ComboField([(False, _("per person")), (True, _("per household"))])
            self.form.add("is_per_household", _("Per person or per household"), payer, 6)
        self.form.submitted.connect(self.submit)
        self.strip.set_result("bad", "")
        fill_layout(self.body, self.form, self.strip, None)
        self.add_button(_("Cancel"), on=self.reject)
        self.add_button(_("Add"), "primary", icon="check", on=self.submit, is_default=True)
        self.enable_draft(context.drafts, "new-rate", self.form)
        self.form.focus("name")

    def submit(self) -> None:
        """Add the rate and close, or show why it was refused."""
        rate = build_command_from_form(self.form, lambda values: Rate(**values), on_refused=self._show_error)
        if rate is None:
            return
        dues, scale_id = self._context.opened.dues, self._scale_id

        def on_added(category_id: int) -> None:
            self.added.emit(ScaleLineRow(category_id=category_id, category=rate.name, amount=rate.amount))
            self.accept()

        submit_form_command(
            self._context,
            self.form,
            rate,
            lambda new_rate: dues.add_rate(new_rate, scale_id),
            on_done=on_added,
            on_refused=self._show_error,
            owner=self,
        )

    def _show_error(self, error: UserError) -> None:
        if not show_field_errors(self.form, error):
            self.strip.set_result("bad", str(error))
