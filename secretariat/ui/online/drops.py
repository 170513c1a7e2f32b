"""Files of votes that are dropped on a meeting, on its sitting or on the desk."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path

from PySide6.QtCore import QEvent, QObject
from PySide6.QtGui import QDropEvent
from PySide6.QtWidgets import QWidget

ENDINGS = (".csv", ".tsv", ".txt", ".json", ".xlsx", ".xls", ".ods")


class VoteDrops(QObject):
    """Gives ``take`` the files of votes that are dropped on a widget, as long as it ``is_wanted``."""

    def __init__(
        self,
        on: QWidget,
        take: Callable[[Sequence[Path]], object],
        is_wanted: Callable[[], bool] = lambda: True,
        endings: Sequence[str] = ENDINGS,
    ) -> None:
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
