"""Run the actions on a campaign: calling its dues, marking them as sent, and closing it."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.roles import Permission
from secretariat.core.routes import MemberRoute
from secretariat.features.dues.commands import CloseCampaign
from secretariat.features.dues.rows.campaigns import CampaignDraft
from secretariat.features.dues.rows.season_list import SeasonList
from secretariat.features.dues.ui.calls_sent_dialog import CallsSentDialog
from secretariat.features.dues.ui.request_dues_dialogs import (
    RequestAnnualDuesDialog,
    RequestDuesDialog,
    RequestMissingDuesDialog,
)
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.permissions import needs


class CampaignController(QObject):
    """Run actions on the call of the displayed ``season``.

    Emits ``scale_requested`` if a scale must be created first, and ``called`` with the starting year of a new call.
    """

    scale_requested = Signal()
    called = Signal(int)

    def __init__(self, context: UiContext, view: QWidget) -> None:
        super().__init__(view)
        self._context = context
        self._view = view
        self._app = context.opened
        self.season: SeasonList | None = None

    @needs(Permission.MONEY)
    def call_year(self, year: int | None = None) -> None:
        """Open the dialog that calls dues, on the season that starts in ``year`` if one is given."""
        app = self._app
        act(self._context, lambda _progress: app.dues.campaign_drafts(year), on_done=self._show_call, owner=self)

    def _show_call(self, drafts: Sequence[CampaignDraft]) -> None:
        if drafts[0].scale_id is None:
            self.scale_requested.emit()
            return

        dialog = RequestAnnualDuesDialog(self._view, self._context, drafts)
        dialog.accepted.connect(lambda: self.called.emit(dialog.year.value()))
        self._open_dialog(dialog)

    @needs(Permission.MONEY)
    def call_missing(self) -> None:
        """Open the dialog that calls dues from the members not called yet."""
        if self.season is not None and self.season.call is not None:
            self._open_dialog(RequestMissingDuesDialog(self._view, self._context, self.season.call, self.season.on))

    def _open_dialog(self, dialog: RequestDuesDialog) -> None:
        dialog.member_requested.connect(lambda party_id: self._context.go_to(MemberRoute(party_id)))
        dialog.open()

    @needs(Permission.MONEY)
    def close_year(self) -> None:
        """Ask for confirmation, then close the campaign."""
        if self.season is None or self.season.call is None:
            return
        campaign = self.season.call

        figures = self.season.totals.figures
        warning = ngettext(
            "{count} due is still owed and can be paid after the closing.",
            "{count} dues are still owed and can be paid after the closing.",
            figures.late.count + figures.to_come.count,
        )
        if not self._context.ask(
            self._view,
            _("Close the year {year}?", year=campaign.label),
            warning,
            verb=_("Close the year"),
            safe=_("Back"),
        ):
            return

        app = self._app
        command = CloseCampaign(id=campaign.id, version=campaign.version)
        act(self._context, lambda _progress: app.dues.close_campaign(command), owner=self)

    @needs(Permission.MONEY)
    def mark_sent(self) -> None:
        """Open the dialog that asks when the campaign's calls for dues were sent."""
        if self.season is not None and self.season.call is not None:
            CallsSentDialog(self._view, self._context, self.season.call).open()
