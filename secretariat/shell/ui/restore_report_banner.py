"""Show what the user must check after a restore or a repair, until she closes it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from secretariat.core.i18n import _
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.result_strip import ResultStrip


class RestoreReportBanner(ResultStrip):
    """A banner, because the next action's notice would replace a notice before it is read."""

    def __init__(self, notices: Sequence[str]) -> None:
        super().__init__("warn", notices[0], " ".join(notices[1:]))
        self.add_action(button(_("Close"), "secondary", compact=True, on=self._dismiss))

    def _dismiss(self) -> None:
        self.hide()
        self.deleteLater()


def show_restore_report(window: Any, notices: Sequence[str]) -> None:
    """Show the notices above every page, if there are any."""
    if notices:
        window.show_banner(RestoreReportBanner(notices))
