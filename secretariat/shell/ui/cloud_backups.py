"""Offer to keep the backups in a synchronised folder."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from secretariat.core.cloud_folders import CloudDestination
from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.core.questions import ActionQuestion
from secretariat.ui.actions import act
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.result_strip import ResultStrip

if TYPE_CHECKING:
    from PySide6.QtWidgets import QWidget

    from secretariat.ui.context import UiContext


def _build_question(place: str, *, is_protected: bool) -> ActionQuestion:
    purpose = _("You get the backups back if this computer is lost.")
    if is_protected:
        risk = _("They hold your members’ details, and are protected by your password.")
    else:
        risk = _(
            "They hold your members’ details and are not encrypted: anyone who has access to this account can read "
            "them. To encrypt them, choose File › Protect with a password."
        )
    return ActionQuestion(
        title=_("Keep your backups in {place} too?", place=place),
        text=f"{purpose} {risk}",
        proposed=_("Back up to {place}", place=place),
        alternative=_("No, thanks"),
        has_default=False,
    )


def ask_online_backups(context: UiContext, parent: QWidget | None, place: str, *, is_protected: bool) -> bool | None:
    """Return whether the user agrees to send backups to a synchronised folder; None if she gives no answer."""
    declines = context.choose(parent, _build_question(place, is_protected=is_protected))
    return None if declines is None else not declines


class CloudBackupBanner(ResultStrip):
    """Ask, above the pages, whether to keep the open association's backups online too."""

    def __init__(self, window: Any, destination: CloudDestination) -> None:
        app = window.context.opened
        question = _build_question(destination.name, is_protected=app.store.key is not None)
        super().__init__("info", question.title, question.text)
        self._window = window
        self._app = app

        self.add_action(button(question.proposed, compact=True, on=lambda: self._answer(destination)))
        self.add_action(button(question.alternative, compact=True, on=lambda: self._answer(None)))
        window.show_banner(self)

    def dismiss(self) -> None:
        """Remove the banner, once the user has answered or the association is closed."""
        self.hide()
        self.deleteLater()

    def _answer(self, destination: CloudDestination | None) -> None:
        def work(_progress: Progress) -> None:
            self._app.backup_manager.answer_cloud_offer(destination)

        def on_done(_result: None) -> None:
            self.dismiss()
            if self._window.page_key == "home":
                self._window.current_page().activate()

        act(self._window.context, work, on_done=on_done, title=_("Copying"), owner=self)
