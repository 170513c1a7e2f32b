"""The choice of the period: a year, a quarter, or two days."""

from __future__ import annotations

from PySide6.QtCore import QSize, Signal

from secretariat.base.dates import Tense
from secretariat.base.formats import short_date
from secretariat.base.i18n import _
from secretariat.books.commands import chosen_span
from secretariat.books.rows import Accounts
from secretariat.books.rules.periods import Span
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page import Page
from secretariat.ui.widgets.basics import named
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import Form


class PeriodField(ComboField):
    """``chosen`` gives a period; the field shows it once its accounts are shown."""

    chosen = Signal(object)

    def __init__(self, page: Page) -> None:
        super().__init__()
        named(self, _("Period"), width=220)
        self._page = page
        self._spans: list[Span] = []
        self._at = 0
        self.activated.connect(self._choose)

    def show_accounts(self, accounts: Accounts) -> None:
        names = {each: _("Financial year {year}", year=_years(each)) for each in accounts.years}
        for each in accounts.quarters:
            year = next((year for year in accounts.years if year.holds(each.first_on)), None)
            if year is not None:
                rank = (each.first_on.month - year.first_on.month) % 12 // 3 + 1
                names[each] = _("Quarter {rank} of {year}", rank=rank, year=_years(year))
        names.setdefault(accounts.span, " – ".join(map(short_date, accounts.span)))
        self._spans = list(names)
        self._at = self._spans.index(accounts.span)
        self.set_options(list(enumerate((*names.values(), _("Other dates…")))))
        self.set_value(self._at)

    def _choose(self, at: int) -> None:
        if at < len(self._spans):
            self.chosen.emit(self._spans[at])
        else:
            self.set_value(self._at)
            self.ask_days()

    def ask_days(self) -> None:
        """Any two days."""
        form, today, typed = Form(), self._page.context.today, list[Span]()
        form.add("first_on", _("First day"), DateEdit(Tense.PAST, today=today), 6, required=True)
        form.add("last_on", _("Last day"), DateEdit(Tense.PAST, today=today), 6, required=True)
        FormDialog(
            self._page,
            form,
            title=_("Period"),
            verb=_("Show it"),
            make=lambda values: chosen_span(**values),
            send=typed.append,
            then=lambda: self.chosen.emit(typed[-1]),
            size=QSize(520, 260),
            draft_name="period",
        ).begin({})


def _years(span: Span) -> str:
    return "-".join(dict.fromkeys(str(day.year) for day in span))
