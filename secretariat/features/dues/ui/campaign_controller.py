"""Run the actions on a whole campaign: call dues, add missing members, mark calls as sent, close."""

from __future__ import annotations

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.routes import MemberRoute
from secretariat.features.dues.commands import CloseCampaign, MarkCallsSent
from secretariat.features.dues.rows import CampaignDetail, CampaignDraft
from secretariat.features.dues.ui.request_dues_dialog import (
    RequestAnnualDuesDialog,
    RequestDuesDialog,
    RequestMissingDuesDialog,
)
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext


class CampaignController(QObject):
    """Run actions on the displayed campaign, ``detail``.

    Emits ``scale_requested`` if a scale must be created first, and ``called`` once a new campaign exists and should be
    shown.
    """

    scale_requested = Signal()
    called = Signal()

    def __init__(self, context: UiContext, view: QWidget) -> None:
        super().__init__(view)
        self._context, self._view = context, view
        self._app = context.opened
        self.detail: CampaignDetail | None = None

    def call_year(self) -> None:
        """Open the dialog that calls the next year's dues."""
        app = self._app
        act(self._context, lambda _progress: app.dues.campaign_draft(), on_done=self._show_call, owner=self)

    def _show_call(self, draft: CampaignDraft) -> None:
        if draft.scale_id is None:
            self.scale_requested.emit()
            return
        dialog = RequestAnnualDuesDialog(self._view, self._context, draft)
        dialog.accepted.connect(self.called)
        self._open_dialog(dialog)

    def call_missing(self) -> None:
        """Open the dialog that calls dues from the members not called yet."""
        if self.detail is not None and self.detail.campaign is not None:
            self._open_dialog(RequestMissingDuesDialog(self._view, self._context, self.detail.campaign, self.detail.on))

    def _open_dialog(self, dialog: RequestDuesDialog) -> None:
        dialog.member_requested.connect(lambda party_id: self._context.go_to(MemberRoute(party_id)))
        dialog.open()

    def close_year(self) -> None:
        """Ask for confirmation, then close the campaign."""
        campaign = self.detail.campaign if self.detail is not None else None
        if campaign is None or self.detail is None:
            return
        figures = self.detail.figures
        warning = ngettext(
            "{count} due is still owed and can be paid after the closing.",
            "{count} dues are still owed and can be paid after the closing.",
            figures.late.count + figures.to_come.count,
        )
        if not self._context.ask(
            self._view, _("Close the year {year}?", year=campaign.label), warning, verb=_("Close the year")
        ):
            return
        app, command = self._app, CloseCampaign(id=campaign.id, version=campaign.version)
        act(self._context, lambda _progress: app.dues.close_campaign(command), owner=self)

    def mark_sent(self) -> None:
        """Mark the campaign's calls for dues as sent today."""
        campaign = self.detail.campaign if self.detail is not None else None
        if campaign is not None and self.detail is not None:
            app = self._app
            command = MarkCallsSent(id=campaign.id, version=campaign.version, sent_on=self.detail.on)
            act(self._context, lambda _progress: app.dues.mark_calls_sent(command), owner=self)
