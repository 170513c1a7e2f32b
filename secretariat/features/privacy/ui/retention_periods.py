"""Edit how many years the data of each category of people is kept."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from secretariat.core.i18n import N_, _
from secretariat.core.roles import Permission
from secretariat.features.privacy.commands import SaveRetentionYears
from secretariat.features.privacy.rules.data_rights import DEFAULT_RETENTION_YEARS, RetentionCategory
from secretariat.ui.context import UiContext
from secretariat.ui.kit.settings_section import FormSection
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.value_edits import CountEdit

if TYPE_CHECKING:
    from secretariat.application import Application


class RetentionPeriodsSection(FormSection):
    """Show a number of years per retention category, with the default below it."""

    permission = Permission.SECRETARIAT

    def __init__(self, context: UiContext) -> None:
        super().__init__(
            context,
            _("Retention periods"),
            _(
                "These periods, in years, start from the person’s last activity (departure, payment, event or call). "
                "Nothing is erased automatically. When the period ends, the person appears under “Yearly review”."
            ),
        )
        self._years: Mapping[RetentionCategory, int] = {}
        self._categories = [
            category
            for category in DEFAULT_RETENTION_YEARS
            if category is not RetentionCategory.PROSPECT or context.member_kind.has_organisations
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

        self.form.add_section(_("Documents that the law requires you to keep"))
        legal_notice = _(
            "Accounting records are kept for ten years. Minutes, meeting records and the names of board members are "
            "kept for as long as the association exists. Anonymising does not change them."
        )
        self.form.add_widget(label(legal_notice, "muted", wrap=True))
        self.form.finish()

    def load(self) -> None:
        self.run_query(lambda app: app.privacy.retention_years(), self._show_years)

    def activate(self) -> None:
        self.take_focus()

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
