"""For how many years people are kept, by what they were."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from secretariat.base.i18n import N_, _
from secretariat.privacy.commands import SaveYears
from secretariat.privacy.rules import YEARS, Tie
from secretariat.ui.context import UiContext
from secretariat.ui.settings.section import FormSection
from secretariat.ui.widgets.basics import label
from secretariat.ui.widgets.values import CountEdit

if TYPE_CHECKING:
    from secretariat.application import Application


class YearsSection(FormSection):
    """One figure for each tie, with the usual one below it."""

    def __init__(self, context: UiContext, window: Any) -> None:
        super().__init__(
            context,
            window,
            _("Times of keeping"),
            _(
                "In years, from the last dealings with the person: departure, payment, event or "
                "call. Nothing is erased "
                "by itself: those whose time is over come on the list of the year."
            ),
        )
        self._years: Mapping[Tie, int] = {}
        for tie, years in YEARS.items():
            self.form.add(
                tie.value,
                _(tie.label),
                CountEdit(N_("Type a number of years."), figures=2),
                6,
                required=True,
                help=_("Usually {count}", count=years),
            )
        self.form.section(_("What the law has you keep"))
        said = _(
            "Invoices, bank statements and the accountant’s files: ten years. The minutes, what was recorded at the "
            "meetings and the names of the board: as long as the association lives. Making somebody anonymous leaves "
            "them as they are."
        )
        self.form.add_widget(label(said, "muted", wrap=True))
        self.form.finish()
        self.record.setEnabled(not self.app.store.is_read_only)

    def load(self) -> None:
        self.read(lambda app: app.privacy.years(), self._show_years)

    def _show_years(self, years: Mapping[Tie, int]) -> None:
        self._years = years
        self.fill({str(tie): n for tie, n in years.items()})

    def step_back(self) -> bool:
        return False

    def command(self, values: dict[str, Any]) -> SaveYears:
        return SaveYears(years={Tie(key): years for key, years in values.items()}, over=self._years)

    def perform(self, app: Application, command: SaveYears) -> None:
        app.privacy.save_years(command)
