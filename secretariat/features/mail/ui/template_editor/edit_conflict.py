"""Warn that a colleague changed the template being edited, and confirm before overwriting it."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_time
from secretariat.features.association.service import TemplateConflictError
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip


class TemplateConflictStrip(ResultStrip):
    """Warn that a colleague changed the template; ``see`` loads the colleague's version into the editor."""

    def __init__(self, see: Callable[[], object]) -> None:
        super().__init__("warn")
        self.see = button(_("See"), "link", on=see)
        self.see.setToolTip(_("Shows that text in the place of yours; Ctrl+Z brings yours back"))
        self.add_action(self.see)

    def show_conflict(self, context: UiContext, changed: tuple[str, datetime] | None) -> None:
        """Show the warning; ``changed`` is the (author, time) of the colleague's change, if known."""
        message = _("This model was changed since you began")
        if changed is not None and changed[0]:
            message = _(
                "{name} changed it at {time}",
                name=changed[0],
                time=format_time(context.to_local_time(changed[1]).time()),
            )
        self.set_result("warn", message)

    def clear_conflict(self) -> None:
        """Clear the warning about a colleague's change."""
        self.set_result("warn", "")


def confirm_template_overwrite(context: UiContext, editor: QWidget, changed: TemplateConflictError) -> bool:
    """Ask whether to overwrite a template that a colleague saved in the meantime."""
    message = _("Your text would take the place of the one that was saved meanwhile.")
    return context.ask(editor, str(changed), message, verb=_("Save my text in its place"))
