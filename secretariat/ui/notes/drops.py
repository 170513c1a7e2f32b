"""Files that are dragged over a record: the whole of it says with whom they would be kept."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path

from PySide6.QtCore import QEvent, QObject, QRect, Qt
from PySide6.QtGui import QDropEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QWidget

from secretariat.base.i18n import _
from secretariat.ui import theme


class DropVeil(QWidget):
    """Lies over a record while files do; ``name`` says whose it is, nothing where none is kept."""

    def __init__(self, over: QWidget, name: Callable[[], str], take: Callable[[Sequence[Path]], object]) -> None:
        super().__init__(over)
        self._over, self._name, self._take = over, name, take
        self.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self.hide()
        over.setAcceptDrops(True)
        over.installEventFilter(self)

    def eventFilter(self, _watched: QObject, event: QEvent) -> bool:
        if event.type() == QEvent.Type.DragLeave:
            self.hide()
        if not isinstance(event, QDropEvent):
            return False
        paths = [Path(url.toLocalFile()) for url in event.mimeData().urls() if url.isLocalFile()]
        if not paths or not (name := self._name()):
            return False
        event.setDropAction(Qt.DropAction.CopyAction)  # the file stays where it is, whatever key is held
        event.accept()
        self.setAccessibleName(_("Keep with {name}", name=name))
        self.setGeometry(self._over.rect())
        self.raise_()
        self.setVisible(event.type() != QEvent.Type.Drop)
        if event.type() == QEvent.Type.Drop:
            self._take(paths)
        return True

    def paintEvent(self, event: QPaintEvent) -> None:
        look, painter = theme.current(), QPainter(self)
        soft = look.color("accent_soft")
        soft.setAlphaF(0.93)
        painter.fillRect(self.rect(), soft)
        painter.setPen(QPen(look.color("accent"), 4))  # half of it is outside
        painter.drawRect(self.rect())
        painter.setPen(look.color("accent_text"))
        painter.setFont(look.font("title", 600))
        room = QRect(24, 0, self.width() - 48, self.height())
        painter.drawText(room, int(Qt.AlignmentFlag.AlignCenter) | int(Qt.TextFlag.TextWordWrap), self.accessibleName())
        painter.end()
