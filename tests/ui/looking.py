"""Looks at a screen as a careful tester would: names for all that takes the focus, no text cut off."""

from __future__ import annotations

from PySide6.QtCore import QCoreApplication, QEvent, QPoint, QRect, Qt
from PySide6.QtWidgets import (
    QAbstractButton,
    QAbstractItemView,
    QAbstractScrollArea,
    QCheckBox,
    QComboBox,
    QHeaderView,
    QLabel,
    QLineEdit,
    QPushButton,
    QRadioButton,
    QScrollBar,
    QWidget,
)

from secretariat.ui.mailing.desk_options import DeskOptions
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.split import PanelSplit


def assert_accessible(widget: QWidget) -> None:
    """Every visible widget that takes the focus has a name that a screen reader can say."""
    nameless = []
    for child in [widget, *widget.findChildren(QWidget)]:
        if child.focusPolicy() == Qt.FocusPolicy.NoFocus or not child.isVisibleTo(widget):
            continue
        if isinstance(child, (QHeaderView, QScrollBar)) or child.objectName().startswith("qt_"):
            continue
        if isinstance(child.parentWidget(), (QComboBox, QAbstractItemView)):
            continue
        text = child.text() if isinstance(child, QAbstractButton) else ""
        buddied = any(label.buddy() is child for label in widget.findChildren(QLabel))
        if not (child.accessibleName() or text or buddied):
            nameless.append(f"{type(child).__name__} {child.objectName()}".strip())
    assert not nameless, f"without an accessible name: {nameless}"


def assert_within_reach(window: QWidget) -> None:
    """Every button can be clicked: whole in the window, or where scrolling down brings it, and under nothing else."""
    out = []
    for button in window.findChildren(QAbstractButton):
        if not button.isVisibleTo(window) or button.window() is not window or button.size().isEmpty():
            continue
        said = _out_of_reach(button, window)
        if said:
            out.append(f"{type(button).__name__} {button.text() or button.accessibleName()!r} {said}")
    assert not out, f"out of reach: {out}"


def _out_of_reach(button: QWidget, window: QWidget) -> str:
    shown = button.rect()
    widget: QWidget = button
    while widget is not window:
        holder = widget.parentWidget()
        shown.translate(widget.pos())
        area = holder.parentWidget()
        if isinstance(area, QAbstractScrollArea) and area.viewport() is holder:
            if shown.left() < 0 or shown.right() > holder.width():
                return f"is cut at the side by {type(area).__name__}"
            if not holder.rect().contains(shown):
                return "" if area.verticalScrollBar().maximum() else f"is cut by {type(area).__name__}"
        elif not holder.rect().contains(shown):
            return f"at {shown.getRect()} leaves {type(holder).__name__} of {holder.width()}×{holder.height()}"
        widget = holder
    for place in (shown.center(), shown.topLeft() + QPoint(4, 4), shown.bottomRight() - QPoint(4, 4)):
        over = window.childAt(place)
        if over is not None and over is not button and not button.isAncestorOf(over) and not _is_open_panel(over):
            return f"lies under {type(over).__name__} {over.accessibleName()!r}"
    return ""


def _is_open_panel(over: QWidget) -> bool:
    """On a narrow window the panel that one opened covers the list, or the page of the desk, until it is closed."""
    around: QWidget | None = over
    while around is not None and not isinstance(around, (PanelSplit, DeskOptions)):
        around = around.parentWidget()
    return isinstance(around, DeskOptions) or (around is not None and around.is_narrow and around.is_panel_shown)


def assert_no_cut_text(widget: QWidget, *, allow_elided: bool = False) -> None:
    """No visible label or button is narrower or lower than its words, and none was shortened."""
    for _level in range(8):  # words that came with the last answer are laid out before they are painted, box by box
        QCoreApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
    cut = []
    for child in widget.findChildren(QWidget):
        if not child.isVisibleTo(widget) or child.width() <= 0:
            continue
        said = _cut(child, allow_elided)
        if said:
            cut.append(said)
    assert not cut, f"cut texts: {cut}"


def _cut(child: QWidget, allow_elided: bool) -> str:
    metrics = child.fontMetrics()
    if isinstance(child, ElidedLabel):
        return f"shortened {child.whole_text()!r}" if not allow_elided and child.text() != child.whole_text() else ""
    if isinstance(child, QLabel) and child.text():
        room = child.contentsRect()
        if child.wordWrap():
            needed = metrics.boundingRect(
                QRect(0, 0, max(room.width(), 1), 10_000), int(Qt.TextFlag.TextWordWrap), child.text()
            )
            short = needed.height() > room.height() + 2 or needed.width() > room.width() + 2
        else:
            width = max(metrics.horizontalAdvance(part) for part in child.text().split("\n"))
            short = width > room.width() + 1 or metrics.height() > room.height() + 4
        return f"label {child.text()!r} {room.width()}×{room.height()}" if short else ""
    if isinstance(child, (QPushButton, QCheckBox, QRadioButton)) and child.text():
        hint = child.minimumSizeHint()
        if child.width() < hint.width() - 1 or child.height() < hint.height() - 2:
            return f"button {child.text()!r} {child.width()}×{child.height()} < {hint.width()}×{hint.height()}"
    if isinstance(child, QLineEdit) and child.height() < metrics.height():
        return f"field {child.accessibleName()!r} {child.height()} high"
    if isinstance(child, QAbstractScrollArea):
        return ""
    return ""
