"""Drive the e-voting dialog by dropping files and pressing keys."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

from PySide6.QtCore import QMimeData, QPoint, QPointF, Qt, QUrl
from PySide6.QtGui import QDragEnterEvent, QDropEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QWidget

from secretariat.features.evoting.ui.export_import_dialog import EvotingDialog

Settle = Callable[[], object]
NO_MODIFIER = Qt.KeyboardModifier.NoModifier


def find_evoting_dialog() -> EvotingDialog | None:
    """Return the visible e-voting dialog, or None."""
    shown = (
        widget for widget in QApplication.topLevelWidgets() if isinstance(widget, EvotingDialog) and widget.isVisible()
    )
    return next(shown, None)


def drop(on: QWidget, settle: Settle, *files: Path) -> EvotingDialog:
    """Drop files on a widget and return the e-voting dialog that handles them."""
    data = QMimeData()
    data.setUrls([QUrl.fromLocalFile(str(file)) for file in files])
    event_args = Qt.DropAction.CopyAction, data, Qt.MouseButton.LeftButton, NO_MODIFIER
    QApplication.sendEvent(on, QDragEnterEvent(QPoint(9, 9), *event_args))
    QApplication.sendEvent(on, QDropEvent(QPointF(9, 9), *event_args))
    settle()
    dialog = find_evoting_dialog()
    assert dialog is not None
    return dialog


def press(dialog: EvotingDialog, settle: Settle, *keys: Qt.Key | str) -> None:
    """Send keys or text to the dialog's focused widget."""
    for key in keys:
        if isinstance(key, str):
            QTest.keyClicks(dialog.focusWidget() or dialog, key)
        else:
            QTest.keyClick(dialog.focusWidget() or dialog, key)
        settle()


def record(dialog: EvotingDialog, settle: Settle) -> bool:
    """Press Ctrl+Return and return whether the dialog closed."""
    QTest.keyClick(dialog.focusWidget() or dialog, Qt.Key.Key_Return, Qt.KeyboardModifier.ControlModifier)
    settle()
    return find_evoting_dialog() is None
