"""Choose an accounting period: a financial year, a quarter or two dates."""

from __future__ import annotations

from datetime import date

from PySide6.QtCore import QSize, Signal

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.closing.commands import build_accounting_period
from secretariat.features.closing.rows import PeriodAccounts
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.basic_controls import (
    with_accessible_name,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget


class PeriodField(ComboField):
    """Offer the accounting periods in a combo box.

    ``chosen`` emits the selected period; ``show_accounts`` makes that period the current one.
    """

    chosen = Signal(object)

    def __init__(self, page: Page) -> None:
        super().__init__()
        with_accessible_name(self, _("Period"), width=220)
        self._page = page
        self._spans: list[AccountingPeriod] = []
        self._current_index = 0
        self.activated.connect(self._on_activated)

    def show_accounts(self, accounts: PeriodAccounts) -> None:
        """List the available years and quarters, and select the period of ``accounts``."""
        years = accounts.association.financial_years
        names = {span: _("Financial year {year}", year=years.find(span.first_on).title) for span in accounts.years}
        for quarter in accounts.quarters:
            year = years.find(quarter.first_on)
            if AccountingPeriod.from_year(year) in accounts.years:
                rank = _compute_quarter_rank(quarter.first_on, year.starts_on)
                names.setdefault(quarter, _("Quarter {rank} of {year}", rank=rank, year=year.label))
        names.setdefault(accounts.span, " – ".join(map(format_short_date, accounts.span)))

        self._spans = list(names)
        self._current_index = self._spans.index(accounts.span)
        self.set_options(list(enumerate((*names.values(), _("Other dates…")))))
        self.set_value(self._current_index)

    def _on_activated(self, index: int) -> None:
        if index < len(self._spans):
            self.chosen.emit(self._spans[index])
        else:
            self.set_value(self._current_index)
            self.ask_date_range()

    def ask_date_range(self) -> None:
        """Ask for a first and a last date, then emit ``chosen`` with that period."""
        form = FormWidget()
        today = self._page.context.today
        entered_spans = list[AccountingPeriod]()
        form.add("first_on", _("First day"), DateEdit(DateTense.PAST, today=today), 6, required=True)
        form.add("last_on", _("Last day"), DateEdit(DateTense.PAST, today=today), 6, required=True)

        FormDialog(
            self._page,
            form,
            title=_("Period"),
            verb=_("Show it"),
            make=lambda values: build_accounting_period(**values),
            send=entered_spans.append,
            then=lambda: self.chosen.emit(entered_spans[-1]),
            size=QSize(520, 260),
            draft_name="period",
        ).begin()


def _compute_quarter_rank(first_on: date, year_starts_on: date) -> int:
    """Return the rank, from 1, of the quarter that starts on a date within its financial year."""
    months = (first_on.year - year_starts_on.year) * 12 + first_on.month - year_starts_on.month
    return months // 3 + 1
