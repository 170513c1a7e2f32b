"""Check screens for accessible names, reachable buttons and truncated text."""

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

from secretariat.features.mail.ui.composer.options_panel import ComposerOptionsPanel
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.list_panel_splitter import ListPanelSplitter


def assert_accessible(widget: QWidget) -> None:
    """Assert that every visible, focusable widget has a name for screen readers."""
    nameless = []
    buddies = {label.buddy() for label in widget.findChildren(QLabel)}
    for child in [widget, *widget.findChildren(QWidget)]:
        if child.focusPolicy() == Qt.FocusPolicy.NoFocus or not child.isVisibleTo(widget):
            continue
        if isinstance(child, (QHeaderView, QScrollBar)) or child.objectName().startswith("qt_"):
            continue
        if isinstance(child.parentWidget(), (QComboBox, QAbstractItemView)):
            continue
        text = child.text() if isinstance(child, QAbstractButton) else ""
        if not (child.accessibleName() or text or child in buddies):
            nameless.append(f"{type(child).__name__} {child.objectName()}".strip())
    assert not nameless, f"without an accessible name: {nameless}"


def assert_within_reach(window: QWidget) -> None:
    """Assert that every button is uncovered, and fully visible or reachable by vertical scrolling."""
    problems = []
    for button in window.findChildren(QAbstractButton):
        if not button.isVisibleTo(window) or button.window() is not window or button.size().isEmpty():
            continue
        problem = _find_reach_problem(button, window)
        if problem:
            problems.append(f"{type(button).__name__} {button.text() or button.accessibleName()!r} {problem}")
    assert not problems, f"out of reach: {problems}"


def _find_reach_problem(button: QWidget, window: QWidget) -> str:
    """Describe why a button cannot be reached, or return an empty text."""
    rect = button.rect()
    widget: QWidget = button
    while widget is not window:
        holder = widget.parentWidget()
        rect.translate(widget.pos())
        area = holder.parentWidget()
        if isinstance(area, QAbstractScrollArea) and area.viewport() is holder:
            if rect.left() < 0 or rect.right() > holder.width():
                return f"is cut at the side by {type(area).__name__}"
            if not holder.rect().contains(rect):
                return "" if area.verticalScrollBar().maximum() else f"is cut by {type(area).__name__}"
        elif not holder.rect().contains(rect):
            return f"at {rect.getRect()} leaves {type(holder).__name__} of {holder.width()}×{holder.height()}"
        widget = holder

    for point in (rect.center(), rect.topLeft() + QPoint(4, 4), rect.bottomRight() - QPoint(4, 4)):
        covering = window.childAt(point)
        if covering is None or covering is button or button.isAncestorOf(covering):
            continue
        if not _is_open_panel(covering):
            return f"lies under {type(covering).__name__} {covering.accessibleName()!r}"
    return ""


def _is_open_panel(covering: QWidget) -> bool:
    """Return whether a widget is part of a panel that intentionally covers the page in a narrow window."""
    ancestor: QWidget | None = covering
    while ancestor is not None and not isinstance(ancestor, (ListPanelSplitter, ComposerOptionsPanel)):
        ancestor = ancestor.parentWidget()

    if isinstance(ancestor, ComposerOptionsPanel):
        return True
    return ancestor is not None and ancestor.is_narrow and ancestor.is_panel_shown


def assert_no_cut_text(widget: QWidget, *, allow_elided: bool = False) -> None:
    """Assert that no visible label or button is too small for its text or, unless allowed, elided."""
    for _level in range(8):  # flush pending layouts, one nesting level at a time
        QCoreApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
    cut = []
    for child in widget.findChildren(QWidget):
        if not child.isVisibleTo(widget) or child.width() <= 0:
            continue
        problem = _find_truncation(child, allow_elided)
        if problem:
            cut.append(problem)
    assert not cut, f"cut texts: {cut}"


def _find_truncation(child: QWidget, allow_elided: bool) -> str:
    """Describe how a widget's text is cut, or return an empty text."""
    if isinstance(child, ElidedLabel):
        return f"shortened {child.whole_text()!r}" if not allow_elided and child.text() != child.whole_text() else ""

    if isinstance(child, QLabel) and child.text():
        space = child.contentsRect()
        return f"label {child.text()!r} {space.width()}×{space.height()}" if _is_label_too_small(child) else ""

    if isinstance(child, (QPushButton, QCheckBox, QRadioButton)) and child.text():
        hint = child.minimumSizeHint()
        if child.width() < hint.width() - 1 or child.height() < hint.height() - 2:
            return f"button {child.text()!r} {child.width()}×{child.height()} < {hint.width()}×{hint.height()}"

    if isinstance(child, QLineEdit) and child.height() < child.fontMetrics().height():
        return f"field {child.accessibleName()!r} {child.height()} high"
    return ""


def _is_label_too_small(label: QLabel) -> bool:
    metrics = label.fontMetrics()
    space = label.contentsRect()
    if label.wordWrap():
        column = QRect(0, 0, max(space.width(), 1), 10_000)
        needed = metrics.boundingRect(column, int(Qt.TextFlag.TextWordWrap), label.text())
        return needed.height() > space.height() + 2 or needed.width() > space.width() + 2

    width = max(metrics.horizontalAdvance(part) for part in label.text().split("\n"))
    return width > space.width() + 1 or metrics.height() > space.height() + 4
