"""A colleague changed the text that one is typing over: told at once, and asked before it is replaced."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime

from PySide6.QtWidgets import QWidget

from secretariat.association.service import WordingChanged
from secretariat.base.formats import time_text
from secretariat.base.i18n import _
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basics import button
from secretariat.ui.widgets.notices import ResultStrip


class ChangedStrip(ResultStrip):
    """« Yasmine l’a changé à 10 h 12 » · Voir; ``see`` puts that text in the place of what is typed."""

    def __init__(self, see: Callable[[], object]) -> None:
        super().__init__("warn")
        self.see = button(_("See"), "link", on=see)
        self.see.setToolTip(_("Shows that text in the place of yours; Ctrl+Z brings yours back"))
        self.add_action(self.see)

    def tell(self, context: UiContext, changed: tuple[str, datetime] | None) -> None:
        """Say who changed it and when, as far as that is known."""
        said = _("This model was changed since you began")
        if changed is not None and changed[0]:
            said = _("{name} changed it at {time}", name=changed[0], time=time_text(context.local(changed[1]).time()))
        self.set_result("warn", said)

    def forget(self) -> None:
        """Nothing to tell."""
        self.set_result("warn", "")


def may_replace(context: UiContext, editor: QWidget, changed: WordingChanged) -> bool:
    """Whether the text of an editor is to be saved all the same."""
    said = _("Your text would take the place of the one that was saved meanwhile.")
    return context.ask(editor, str(changed), said, verb=_("Save my text in its place"))
