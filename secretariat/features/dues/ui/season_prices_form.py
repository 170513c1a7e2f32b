"""Edit what a club charges in one season: rates, activities, family discount and the rule for late joiners."""

from __future__ import annotations

from dataclasses import replace
from itertools import pairwise

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import _
from secretariat.core.money import get_currency
from secretariat.features.dues.commands import StartSeason
from secretariat.features.dues.rows.campaigns import SeasonDraft
from secretariat.features.dues.rules.pricing import LateJoining
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.dues.text.scale_phrases import list_prorata_options
from secretariat.features.dues.ui.error_keys import parse_row_key
from secretariat.features.dues.ui.shared.family_discount_field import FamilyDiscountField
from secretariat.features.dues.ui.shared.rates_editor import ActivitiesEditor, RatesEditor
from secretariat.features.ledger.ui.shared.price_fields import PriceTaxField
from secretariat.ui.context import UiContext
from secretariat.ui.ensure_visible import scroll_into_view
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    label,
    row,
    set_shown,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.field_row import FieldRow
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.value_edits import CountEdit

_NOTHING_SHOWN = StartSeason(year=0, rates=())  # until ``set_season`` is called


class SeasonPricesForm(QWidget):
    """Edit a season's prices. All but the rates stay behind links until they are used.

    The owner places ``strip``, which shows the refusals that concern no row. The signals are those of ``RatesEditor``.
    """

    changed = Signal()
    finished = Signal()

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self._saved = _NOTHING_SHOWN  # the command that would save the prices as they were loaded
        self.strip = ResultStrip("bad")
        self.rates = RatesEditor()
        self.activities = ActivitiesEditor()
        self._context = context
        self.taxes = PriceTaxField()
        self.taxes.govern(self.rates.set_taxation, self.activities.set_taxation)
        self.taxes.activated.connect(self.changed)

        hint = label(_("The price of an activity is added to the member’s rate."), "small", wrap=True)
        self._activities_box = wrap_layout(column(label(_("Activities"), "strong"), hint, self.activities, spacing=4))
        self.activities_link = button(
            _("Activities charged on top of the rate…"), "link", on=self._reveal_activities, compact=True
        )
        self._build_family_discount()
        self._build_late_joining(context)

        self.setLayout(
            column(
                row(self.taxes, None),
                self.rates,
                self._activities_box,
                row(self.activities_link, None),
                self._family_box,
                row(self.family_link, None),
                self._late_box,
                row(self.late_link, None),
                spacing=8,
            )
        )
        self.setFocusProxy(self.rates)

        for widget in (self._activities_box, self._family_box, self._late_box, self._from_date, self.taxes):
            widget.hide()

        for editor in (self.rates, self.activities):
            editor.changed.connect(self.changed)
            editor.finished.connect(self.finished)
        self.changed.connect(self._clear_error)
        self._clear_error()

    def _build_family_discount(self) -> None:
        title = _("Family discount")
        self.family_link = button(title + "…", "link", on=self._reveal_family_discount, compact=True)
        self.family_discount = FamilyDiscountField()
        self._family_box = wrap_layout(column(label(title, "strong"), self.family_discount, spacing=4))
        self.family_discount.value_changed.connect(self.changed)

    def _build_late_joining(self, context: UiContext) -> None:
        title = _("Rate for those who join during the year")
        self.late_link = button(title + "…", "link", on=self._reveal_late_joining, compact=True)
        self.prorata = ComboField([*list_prorata_options(None), (Prorata.FROM_DATE, _("Discount from a date"))])
        self.late_percent = with_accessible_name(CountEdit(), _("Percentage"), width=60)
        self.late_from = with_accessible_name(DateEdit(DateTense.COMING, today=context.today), _("Date"), width=150)
        self._from_date = wrap_layout(
            row(self.late_percent, label(_("% off for new members from")), self.late_from, None)
        )
        self._late_box = wrap_layout(column(FieldRow(title, self.prorata), self._from_date, spacing=6))

        self.prorata.currentIndexChanged.connect(self._on_rule_changed)
        self.late_percent.textChanged.connect(self._on_rule_changed)
        self.late_from.textChanged.connect(self._on_rule_changed)

    @property
    def is_dirty(self) -> bool:
        return self._saved is not _NOTHING_SHOWN and self.build_command() != self._saved

    def set_season(self, season: SeasonDraft) -> None:
        """Show a season's prices in place of the input."""
        rule = replace(season.late_joining, first_on=season.late_joining.find_first_date(season.period.starts_on))
        for editor in (self.rates, self.activities, self.family_discount, self.taxes):
            editor.set_currency(get_currency(season.currency))

        self.taxes.set_value(season.taxation)
        self.taxes.setVisible("invoices" in self._context.features or bool(season.taxation))

        # Rebuilding the rows would lose the focus.
        if self.rates.rates() != season.rates:
            self.rates.set_rates(season.rates)
        if self.activities.activities() != season.activities:
            self.activities.set_activities(season.activities)

        self.family_discount.set_value(season.family_discount)
        self.prorata.set_value(rule.prorata)
        self.late_percent.set_value(rule.percent)
        self.late_from.set_value(rule.first_on)
        if season.activities:
            self._reveal_activities()
        if season.family_discount is not None:
            self._reveal_family_discount()
        if rule.prorata is not Prorata.NONE:
            self._reveal_late_joining()

        self._saved = replace(self.build_command(), year=season.period.year, shown=season)
        for before, after in pairwise(self.list_tab_stops()):
            QWidget.setTabOrder(before, after)
        self.changed.emit()

    def list_tab_stops(self) -> list[QWidget]:
        """List the controls in reading order."""
        late_joining = (self.prorata, self.late_percent, self.late_from, self.late_link)
        activities = (*self.activities.list_tab_stops(), self.activities_link)
        family = (*self.family_discount.list_tab_stops(), self.family_link)
        return [self.taxes, *self.rates.list_tab_stops(), *activities, *family, *late_joining]

    def validate(self) -> bool:
        """Show the errors of the rows, and return whether there are none."""
        return self.rates.validate() and self.activities.validate() and self.family_discount.validate()

    def build_command(self) -> StartSeason:
        """Build the command that saves the input."""
        rule = LateJoining(self.prorata.value())
        if rule.prorata is Prorata.FROM_DATE:
            rule = replace(rule, percent=self.late_percent.value(), first_on=self.late_from.value())
        return replace(
            self._saved,
            rates=self.rates.rates(),
            activities=self.activities.activities(),
            late_joining=rule,
            taxation=self.taxes.value(),
            family_discount=self.family_discount.value(),
        )

    def show_error(self, error: UserError) -> None:
        """Show a refusal under the rows that it concerns, or else in the strip."""
        show_price_error(error, self.strip, rates=self.rates, activities=self.activities)

    def _clear_error(self) -> None:
        self.strip.set_result("bad", "")

    def _on_rule_changed(self) -> None:
        set_shown(self._from_date, self.prorata.value() is Prorata.FROM_DATE)
        self.changed.emit()

    def _reveal_activities(self) -> None:
        _reveal(self._activities_box, self.activities_link, self.activities)

    def _reveal_family_discount(self) -> None:
        _reveal(self._family_box, self.family_link, self.family_discount)

    def _reveal_late_joining(self) -> None:
        _reveal(self._late_box, self.late_link, self.prorata)


def show_price_error(error: UserError, strip: ResultStrip, **editors: RatesEditor) -> None:
    """Show each error with a key such as ``rates.2`` in the editor of that name, and any other in the strip."""
    errors = error.errors if isinstance(error, ValidationError) else {"": error}
    for key, problem in errors.items():
        field, index = parse_row_key(key)
        if field in editors and index is not None:
            editors[field].show_error(index, problem)
        else:
            strip.set_result("bad", str(problem))


def _reveal(box: QWidget, link: QWidget, first_field: QWidget) -> None:
    box.show()
    if link.hasFocus():
        first_field.setFocus()
        scroll_into_view(first_field)
    link.hide()


def confirm_discard(parent: QWidget, context: UiContext) -> bool:
    """Ask whether to leave prices that were changed without saving them."""
    return context.ask(parent, _("Discard the changes?"), verb=_("Do not save"), safe=_("Keep editing"))
