"""Edit a season's activities in a dialog, beside a scale."""

from __future__ import annotations

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.money import get_currency
from secretariat.core.roles import Permission
from secretariat.features.dues.rows.campaigns import SeasonDraft
from secretariat.features.dues.ui.season_prices_form import confirm_discard, show_price_error
from secretariat.features.dues.ui.shared.rates_editor import ActivitiesEditor
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import (
    fill_layout,
)
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.result_strip import ResultStrip


@needs(Permission.MONEY)
def open_activities_dialog(parent: QWidget, context: UiContext, year: int) -> None:
    """Load the season that starts in ``year``, then open the dialog of its activities."""
    dues = context.opened.dues
    act(
        context,
        lambda _progress: dues.season_draft(year),
        on_done=lambda season: ActivityPricesDialog(parent, context, season).open(),
        owner=parent,
    )


class ActivityPricesDialog(ModalDialog):
    """Edit a season's activities, for an association whose rates are in a scale."""

    help_page = "activites"

    def __init__(self, parent: QWidget, context: UiContext, season: SeasonDraft) -> None:
        hint = _("The price of an activity is added to the member’s rate.")
        super().__init__(
            parent,
            _("Activities {year}", year=season.period.label),
            hint,
            size=QSize(810 if season.taxation else 680, 420),
        )
        self._context = context
        self._season = season
        self.editor = ActivitiesEditor(get_currency(season.currency))
        self.editor.set_taxation(season.taxation)
        self.editor.set_activities(season.activities)
        self.editor.finished.connect(self.submit)

        self.strip = ResultStrip("bad")
        self.strip.set_result("bad", "")

        rows = Panel("surface", margins=(0, 0, 8, 0))
        rows.add(self.editor, None)
        fill_layout(self.body, (ScrollColumn(rows), 1), self.strip)
        self.add_form_buttons(_("Save"), on=self.submit, is_default=True)
        self.editor.setFocus()

    def submit(self) -> None:
        """Save the activities and close, or show why they were refused."""
        self.strip.set_result("bad", "")
        if self.editor.validate():
            dues = self._context.opened.dues
            activities = self.editor.activities()
            year = self._season.period.year
            act(
                self._context,
                lambda _progress: dues.save_activities(activities, year),
                on_done=lambda _result: self.accept(),
                on_refused=lambda error: show_price_error(error, self.strip, activities=self.editor),
                owner=self,
            )

    def reject(self) -> None:
        """Close the dialog, after a confirmation if the activities were changed."""
        if self.editor.activities() == self._season.activities or confirm_discard(self, self._context):
            super().reject()
