"""Edit the retention period of each category of people."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from secretariat.core.i18n import N_, _
from secretariat.features.privacy.commands import SaveRetentionYears
from secretariat.features.privacy.rules import DEFAULT_RETENTION_YEARS, RetentionCategory
from secretariat.hookspecs.people import EXTERNAL_PEOPLE
from secretariat.ui.context import UiContext
from secretariat.ui.kit.settings_section import FormSection
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.count_and_money_fields import CountEdit

if TYPE_CHECKING:
    from secretariat.application import Application


class RetentionPeriodsSection(FormSection):
    """Show a number of years per retention category, with the default below it."""

    def __init__(self, context: UiContext) -> None:
        super().__init__(
            context,
            _("Times of keeping"),
            _(
                "In years, from the last dealings with the person: departure, payment, event or "
                "call. Nothing is erased "
                "by itself: those whose time is over come on the list of the year."
            ),
        )
        self._years: Mapping[RetentionCategory, int] = {}
        self._categories = [
            category
            for category in DEFAULT_RETENTION_YEARS
            if category is not RetentionCategory.OUTSIDER or EXTERNAL_PEOPLE.enabled(context.features)
        ]
        for category in self._categories:
            years = DEFAULT_RETENTION_YEARS[category]
            self.form.add(
                category.value,
                _(category.label),
                CountEdit(N_("Type a number of years."), max_digits=2),
                6,
                required=True,
                help=_("Usually {count}", count=years),
            )
        self.form.add_section(_("What the law has you keep"))
        legal_notice = _(
            "Invoices, bank statements and the accountant’s files: ten years. The minutes, what was recorded at the "
            "meetings and the names of the board: as long as the association lives. Making somebody anonymous leaves "
            "them as they are."
        )
        self.form.add_widget(label(legal_notice, "muted", wrap=True))
        self.form.finish()
        self.record.setEnabled(not self.app.store.is_read_only)

    def load(self) -> None:
        self.run_query(lambda app: app.privacy.retention_years(), self._show_years)

    def _show_years(self, years: Mapping[RetentionCategory, int]) -> None:
        self._years = years
        self.fill({str(category): years[category] for category in self._categories})

    def build_command(self, values: dict[str, Any]) -> SaveRetentionYears:
        """Build the command that saves each category's retention period in years."""
        return SaveRetentionYears(
            years={RetentionCategory(key): years for key, years in values.items()}, over=self._years
        )

    def execute_command(self, app: Application, command: SaveRetentionYears) -> None:
        app.privacy.save_retention_years(command)
