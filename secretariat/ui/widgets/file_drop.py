"""Accept files dragged onto a widget, with or without an overlay."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path

from PySide6.QtCore import QEvent, QObject, QRect, Qt
from PySide6.QtGui import QColor, QDropEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import N_, _
from secretariat.ui import theme

_ATTACH_MESSAGE = N_("Attach to the record of {name}")


class FileDropFilter(QObject):
    """Pass the files dropped on a widget to ``on_drop``, if they have these extensions and ``is_wanted()`` is true."""

    def __init__(
        self,
        widget: QWidget,
        on_drop: Callable[[Sequence[Path]], object],
        is_wanted: Callable[[], bool],
        extensions: Sequence[str],
    ) -> None:
        super().__init__(widget)
        self._on_drop = on_drop
        self._is_wanted = is_wanted
        self._extensions = tuple(extensions)
        widget.setAcceptDrops(True)
        widget.installEventFilter(self)

    def eventFilter(self, _watched: QObject, event: QEvent) -> bool:
        """Accept dragged files that all have an accepted extension, and pass them on when dropped."""
        if not isinstance(event, QDropEvent):
            return False

        paths = _list_local_files(event)
        if not paths or not self._is_wanted():
            return False
        if not all(path.name.lower().endswith(self._extensions) for path in paths):
            return False

        event.acceptProposedAction()
        if event.type() == QEvent.Type.Drop:
            self._on_drop(paths)
        return True


class FileDropOverlay(QWidget):
    """Cover a record while files are dragged over it; an empty ``get_name()`` rejects the drop.

    ``message`` says what a drop does. Files that ``accepts`` refuses are offered to the target's parent.
    """

    def __init__(
        self,
        target: QWidget,
        get_name: Callable[[], str],
        on_drop: Callable[[Sequence[Path]], object],
        *,
        message: str = _ATTACH_MESSAGE,
        accepts: Callable[[Sequence[Path]], bool] = lambda paths: len(paths) > 0,
    ) -> None:
        super().__init__(target)
        self._message = message
        self._accepts = accepts
        self._target = target
        self._get_name = get_name
        self._on_drop = on_drop
        self.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self.hide()
        target.setAcceptDrops(True)
        target.installEventFilter(self)

    def eventFilter(self, _watched: QObject, event: QEvent) -> bool:
        """Show the overlay while files are dragged over the target, and pass them on when dropped."""
        if event.type() == QEvent.Type.DragLeave:
            self.hide()
        if not isinstance(event, QDropEvent):
            return False

        paths = _list_local_files(event)
        if not self._accepts(paths):
            return False
        name = self._get_name()
        if not name:
            return False

        event.setDropAction(Qt.DropAction.CopyAction)  # never move the file, whatever modifier key is held
        event.accept()

        self.setAccessibleName(_(self._message, name=name))
        self.setGeometry(self._target.rect())
        self.raise_()
        self.setVisible(event.type() != QEvent.Type.Drop)
        if event.type() == QEvent.Type.Drop:
            self._on_drop(paths)
        return True

    def paintEvent(self, event: QPaintEvent) -> None:
        """Paint a tinted frame that names the record the files will be attached to."""
        look = theme.current()
        painter = QPainter(self)
        soft = QColor(look.color("accent_soft"))  # a copy, since the theme shares its colours
        soft.setAlphaF(0.93)
        painter.fillRect(self.rect(), soft)
        painter.setPen(QPen(look.color("accent"), 4))  # half of the pen width is clipped
        painter.drawRect(self.rect())

        painter.setPen(look.color("accent_text"))
        painter.setFont(look.font("title", 600))
        text_rect = QRect(24, 0, self.width() - 48, self.height())
        painter.drawText(
            text_rect, int(Qt.AlignmentFlag.AlignCenter) | int(Qt.TextFlag.TextWordWrap), self.accessibleName()
        )
        painter.end()


def _list_local_files(event: QDropEvent) -> list[Path]:
    return [Path(url.toLocalFile()) for url in event.mimeData().urls() if url.isLocalFile()]
