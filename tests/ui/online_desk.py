"""The desk of online votes, played as its user does: files are dropped, keys go to whatever has the focus."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

from PySide6.QtCore import QMimeData, QPoint, QPointF, Qt, QUrl
from PySide6.QtGui import QDragEnterEvent, QDropEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QWidget

from secretariat.ui.online.desk import OnlineDesk

Settle = Callable[[], object]
PLAIN = Qt.KeyboardModifier.NoModifier


def open_desk() -> OnlineDesk | None:
    """The desk that stands over a window."""
    shown = (each for each in QApplication.topLevelWidgets() if isinstance(each, OnlineDesk) and each.isVisible())
    return next(shown, None)


def drop(on: QWidget, settle: Settle, *files: Path) -> OnlineDesk:
    """Drop files on the page of a sitting, on the view of a meeting, or on the desk."""
    data = QMimeData()
    data.setUrls([QUrl.fromLocalFile(str(each)) for each in files])
    how = Qt.DropAction.CopyAction, data, Qt.MouseButton.LeftButton, PLAIN
    QApplication.sendEvent(on, QDragEnterEvent(QPoint(9, 9), *how))
    QApplication.sendEvent(on, QDropEvent(QPointF(9, 9), *how))
    settle()
    desk = open_desk()
    assert desk is not None
    return desk


def press(desk: OnlineDesk, settle: Settle, *keys: Qt.Key | str) -> None:
    """Keys, or texts that are typed."""
    for key in keys:
        if isinstance(key, str):
            QTest.keyClicks(desk.focusWidget() or desk, key)
        else:
            QTest.keyClick(desk.focusWidget() or desk, key)
        settle()


def record(desk: OnlineDesk, settle: Settle) -> bool:
    """Ctrl+Entrée; whether that closed the desk."""
    QTest.keyClick(desk.focusWidget() or desk, Qt.Key.Key_Return, Qt.KeyboardModifier.ControlModifier)
    settle()
    return open_desk() is None
