"""Show the settings section that chooses when the accounts close."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_date, format_month_number, format_short_date
from secretariat.core.roles import Permission
from secretariat.features.association.rules.financial_years import FinancialYear
from secretariat.features.closing.commands import SetClosingDate
from secretariat.features.closing.rules.closing_dates import ClosingSettings, move_closing
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.ui.context import UiContext
from secretariat.ui.kit.settings_section import FormSection
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.combo_field import ComboField

if TYPE_CHECKING:
    from secretariat.application import Application


class ClosingDateSection(FormSection):
    """Choose the closing month and the first year that ends in it, with a preview of the resulting years."""

    permission = Permission.MONEY

    def __init__(self, context: UiContext) -> None:
        text = _("This date applies to the financial report and the budget. Dues and cards still follow the season.")
        super().__init__(context, _("Closing of the accounts"), text)
        self._settings: ClosingSettings | None = None
        # By the value of their option. The transition None changes all the years, from the start.
        self._transitions: dict[str, AccountingPeriod | None] = {}
        self.month = ComboField([(month, format_month_number(month)) for month in range(1, 13)])
        self.transition = ComboField()
        self.preview = label("", wrap=True)

        self.form.add("month", _("Last month of the financial year"), self.month, 4)
        self.form.add("transition", _("First new closing date"), self.transition, 8)
        self.form.finish()
        self.body.content.setStretchFactor(self.form, 0)
        self.body.add(label(_("Dates of the financial years"), "sub"), self.preview, None)
        self.record.setEnabled(False)

        self.month.currentIndexChanged.connect(self._offer_transitions)
        self.transition.currentIndexChanged.connect(self._show_preview)

    def load(self) -> None:
        self.run_query(lambda app: app.closing.settings(), self._show)

    def _show(self, settings: ClosingSettings) -> None:
        if settings == self._settings:
            return
        self._settings = settings
        self._offer_transitions()
        self.fill({"month": settings.years.closing_month, "transition": ""})
        self.record.setEnabled(True)

    def _offer_transitions(self) -> None:
        """List the first years for the chosen month. None is proposed, since each redraws other reports."""
        if self._settings is None:
            return

        month = self.month.value()
        self._transitions = {}
        options = [("", "")]
        for transition in self._settings.list_transitions(month):
            key = "all"
            text = _("From the start, for all financial years")
            if transition is not None:
                key = f"{transition.first_on}/{transition.last_on}"
                year = move_closing(self._settings.years, month, transition).find(transition.first_on)
                text = _(
                    "{date}, after a financial year of {length}",
                    date=format_short_date(year.ends_on),
                    length=_format_length(year),
                )
            self._transitions[key] = transition
            options.append((key, text))

        self.transition.set_options(options)
        self.transition.set_value("")
        self.transition.setEnabled(bool(self._transitions))
        self._show_preview()

    def _show_preview(self) -> None:
        """List the years around today and around the changes, as they would be saved."""
        assert self._settings is not None
        years = self._settings.years
        if self.transition.value() in self._transitions:
            years = move_closing(years, self.month.value(), self._transitions[self.transition.value()])

        *changed_starts, _last_start = years.starts  # the years are regular again from the last start on
        days = [self._settings.today, *changed_starts]
        first = years.find_previous(years.find(min(days)))
        last = years.find_next(years.find(max(days)))
        lines = []
        for year in reversed(years.list_between(first.starts_on, last.ends_on)):
            dates = _(
                "From {first} to {last} included", first=format_date(year.starts_on), last=format_date(year.ends_on)
            )
            lines.append(f"{dates} ({_format_length(year)})")
        self.preview.setText("\n".join(lines))

    def build_command(self, values: dict[str, Any]) -> SetClosingDate:
        assert self._settings is not None
        if not self._transitions:
            raise ValidationError({"month": UserError(N_("The accounts already close in this month."))})
        if values["transition"] not in self._transitions:
            raise ValidationError({"transition": UserError(N_("Choose the first new closing date."))})

        transition = self._transitions[values["transition"]]
        return SetClosingDate(month=values["month"], transition=transition, over=self._settings.years)

    def execute_command(self, app: Application, command: SetClosingDate) -> None:
        app.closing.set_closing_date(command)


def _format_length(year: FinancialYear) -> str:
    return ngettext("{count} month", "{count} months", year.month_count)
