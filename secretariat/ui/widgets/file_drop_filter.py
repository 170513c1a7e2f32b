"""Accept files dragged onto a widget."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path

from PySide6.QtCore import QEvent, QObject
from PySide6.QtGui import QDropEvent
from PySide6.QtWidgets import QWidget


class FileDropFilter(QObject):
    """Pass files with these extensions, dropped on a widget to ``on_drop``, while ``is_wanted`` returns true."""

    def __init__(
        self,
        widget: QWidget,
        on_drop: Callable[[Sequence[Path]], object],
        is_wanted: Callable[[], bool],
        extensions: Sequence[str],
    ) -> None:
        super().__init__(widget)
        self._on_drop, self._is_wanted, self._extensions = on_drop, is_wanted, tuple(extensions)
        widget.setAcceptDrops(True)
        widget.installEventFilter(self)

    def eventFilter(self, _watched: QObject, event: QEvent) -> bool:
        """Accept dragged files that all have an accepted extension, and pass them on when dropped."""
        if not isinstance(event, QDropEvent):
            return False
        paths = [Path(url.toLocalFile()) for url in event.mimeData().urls() if url.isLocalFile()]
        if not (paths and self._is_wanted() and all(path.name.lower().endswith(self._extensions) for path in paths)):
            return False
        event.acceptProposedAction()
        if event.type() == QEvent.Type.Drop:
            self._on_drop(paths)
        return True
