"""Copy an address or a link from the press lists."""

from __future__ import annotations

from PySide6.QtGui import QGuiApplication

from secretariat.core.i18n import _
from secretariat.ui.context import UiContext


def copy_with_notice(context: UiContext, text: str) -> None:
    """Copy a text, and say so in a notice."""
    QGuiApplication.clipboard().setText(text)
    context.notify(_("Copied: {text}", text=text))
