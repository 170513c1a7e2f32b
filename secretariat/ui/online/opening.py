"""Opens the desk of online votes, which is loaded then: no page waits for it."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtWidgets import QWidget

from secretariat.ui.context import UiContext

if TYPE_CHECKING:
    from secretariat.ui.online.desk import OnlineDesk


def open_desk(
    parent: QWidget,
    context: UiContext,
    meeting_id: int,
    files: Sequence[Path] = (),
    *,
    in_hand: str = "",
    prepares: bool = False,
) -> OnlineDesk:
    """Open the desk on files, or on none yet; ``in_hand`` is the key of the vote that is being held."""
    from secretariat.ui.online.desk import OnlineDesk

    desk = OnlineDesk(parent, context, meeting_id, in_hand=in_hand, prepares=prepares)
    desk.open()
    desk.read_files(files)
    return desk
