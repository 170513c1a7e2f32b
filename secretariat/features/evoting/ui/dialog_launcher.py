"""Open the e-voting dialog, importing it lazily so that pages load faster."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtWidgets import QWidget

from secretariat.ui.context import UiContext

if TYPE_CHECKING:
    from secretariat.features.evoting.ui.export_import_dialog import EvotingDialog


def open_evoting_dialog(
    parent: QWidget,
    context: UiContext,
    meeting_id: int,
    files: Sequence[Path] = (),
    *,
    current_poll_key: str = "",
    prepares: bool = False,
) -> EvotingDialog:
    """Open a meeting's e-voting dialog and read any given files; ``prepares`` starts on the export tab."""
    from secretariat.features.evoting.ui.export_import_dialog import EvotingDialog

    dialog = EvotingDialog(parent, context, meeting_id, current_poll_key=current_poll_key, prepares=prepares)
    dialog.open()
    dialog.read_files(files)
    return dialog
