"""Say what an upgrade changed, above the pages, until the user has read it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from secretariat.core.i18n import _
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.result_strip import ResultStrip


def show_upgrade_banner(window: Any, sentences: Sequence[str]) -> ResultStrip:
    """Show the first sentence as the banner's message, and the others under it."""
    strip = ResultStrip("info", sentences[0], " ".join(sentences[1:]))
    strip.add_action(button(_("Close"), compact=True, on=strip.deleteLater))
    window.show_banner(strip)
    return strip
