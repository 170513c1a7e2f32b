"""The question before one's own text takes the place of a colleague's."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from secretariat.association.service import WordingChanged
from secretariat.base.i18n import _
from secretariat.ui.context import UiContext


def may_replace(context: UiContext, editor: QWidget, changed: WordingChanged) -> bool:
    """Whether the text of an editor is to be saved all the same."""
    said = _("Your text would take the place of the one that was saved meanwhile.")
    return context.ask(editor, str(changed), said, verb=_("Save my text in its place"))
