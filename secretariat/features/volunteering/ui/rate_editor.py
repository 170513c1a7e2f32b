"""Provide the form that sets the hourly rate."""

from __future__ import annotations

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _
from secretariat.core.money import get_currency
from secretariat.features.volunteering.commands import SetHourRate
from secretariat.features.volunteering.rows import AnnualVolunteerHours
from secretariat.features.volunteering.text import format_hourly_rate
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import MoneyEdit


class RateEditor(FormPanel):
    """List the hourly rates and produce a ``SetHourRate`` command."""

    def __init__(self, context: UiContext) -> None:
        self.rates_label = label("", "", wrap=True)
        self.amount = MoneyEdit()

        form = FormWidget(context)
        form.add_date("since", _("Effective from"), tense=DateTense.EITHER, span=6, required=True)
        form.add("amount", _("Value of one hour"), self.amount, 6)
        form.add_widget(
            label(
                _(
                    "Hours are valued at the rate in force on their date. To delete a rate, enter its start date and "
                    "leave the amount empty."
                ),
                "small",
                wrap=True,
            )
        )
        form.add_widget(self.rates_label)

        super().__init__(
            form, lambda values: SetHourRate(**values), title=_("Hourly rate"), verb=_("Save"), drafts=context.drafts
        )

    def open_rates(self, year_hours: AnnualVolunteerHours) -> None:
        """Open the form with the existing rates, proposing the first day of the year as the start date."""
        self.amount.set_currency(get_currency(year_hours.currency))
        self.rates_label.setText(
            "\n".join(format_hourly_rate(rate, year_hours.currency) for rate in reversed(year_hours.rates))
        )
        self.begin({"since": year_hours.period.starts_on, "amount": None}, draft_name="hour rate")
