"""How the desk of online votes is reached: by a button, or by files dropped on a meeting."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QEvent, QObject
from PySide6.QtGui import QDropEvent
from PySide6.QtWidgets import QWidget

from secretariat.ui.context import UiContext

if TYPE_CHECKING:
    from secretariat.ui.online.desk import OnlineDesk

ENDINGS = (".csv", ".tsv", ".txt", ".json", ".xlsx", ".xls", ".ods")


def open_desk(
    parent: QWidget, context: UiContext, meeting_id: int, files: Sequence[Path] = (), *, in_hand: str = "",
    prepares: bool = False,
) -> OnlineDesk:  # fmt: skip
    """Open the desk on files, or on none yet; ``in_hand`` is the key of the vote that is being held."""
    from secretariat.ui.online.desk import OnlineDesk

    desk = OnlineDesk(parent, context, meeting_id, in_hand=in_hand, prepares=prepares)
    desk.open()
    desk.read_files(files)
    return desk


class VoteDrops(QObject):
    """Gives ``take`` the files of votes that are dropped on a widget, as long as it ``is_wanted``."""

    def __init__(
        self, on: QWidget, take: Callable[[Sequence[Path]], object], is_wanted: Callable[[], bool] = lambda: True,
        endings: Sequence[str] = ENDINGS,
    ) -> None:  # fmt: skip
        super().__init__(on)
        self._take, self._is_wanted, self._endings = take, is_wanted, tuple(endings)
        on.setAcceptDrops(True)
        on.installEventFilter(self)

    def eventFilter(self, _watched: QObject, event: QEvent) -> bool:
        if not isinstance(event, QDropEvent):
            return False
        paths = [Path(url.toLocalFile()) for url in event.mimeData().urls() if url.isLocalFile()]
        if not (paths and self._is_wanted() and all(each.name.lower().endswith(self._endings) for each in paths)):
            return False
        event.acceptProposedAction()
        if event.type() == QEvent.Type.Drop:
            self._take(paths)
        return True
