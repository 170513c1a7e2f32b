"""Render SVG icons in the theme's colours, at any device pixel ratio."""

from __future__ import annotations

from functools import cache

from PySide6.QtCore import QByteArray, QRectF, QSize, Qt
from PySide6.QtGui import QAction, QGuiApplication, QIcon, QPainter, QPixmap
from PySide6.QtSvg import QSvgRenderer
from PySide6.QtWidgets import QAbstractButton, QApplication, QLineEdit, QWidget

from secretariat.core.resources import read_icon_svg
from secretariat.ui import theme

_STROKES = {16: "1.6", 18: "1.55"}  # stroke width by icon size
_NO_GAPS = (0, 0)
_HIGH_DPI_RATIO = 2.0
_KIND_COLOURS = {
    "primary": "on_accent",
    "danger": "bad",
    "link": "accent_text",
    "inverse": "on_inverse",
    "secondary": "text",
    "quiet": "text2",
    "tab": "text2",
}


def icon_pixmap(name: str, token: str, size: int = 16, ratio: float = 1.0) -> QPixmap:
    """Render an icon in the colour ``token``, ``size`` logical pixels wide, for a device pixel ratio."""
    return _render(name, theme.current().hex(token), size, ratio, _NO_GAPS)


def icon(
    name: str, token: str = "text2", size: int = 16, on_token: str | None = None, gaps: tuple[int, int] = _NO_GAPS
) -> QIcon:
    """Return a themed ``QIcon`` for all screens: faint when disabled, in ``on_token`` when checked.

    ``gaps`` is the (left, right) padding in logical pixels.
    """
    colour = theme.current().hex
    ratios = frozenset(screen.devicePixelRatio() for screen in QGuiApplication.screens())
    return _build_icon(name, colour(token), colour("text3"), colour(on_token or token), size, gaps, ratios)


def set_icon(button: QAbstractButton, name: str, token: str = "", size: int = 16, on_token: str = "") -> None:
    """Give a button an icon that follows the theme. An empty ``token`` uses the colour of the button's kind."""
    button.setProperty("icon_name", name)
    button.setProperty("icon_token", token)
    button.setProperty("icon_on", on_token)
    button.setProperty("icon_size", size)
    refresh_icon(button)


class FieldIcon(QAction):
    """Add to a text field an icon that follows the theme.

    Qt can create such an action itself, but PySide may then invalidate its wrapper while the field is still in use.
    """

    def __init__(
        self,
        field: QLineEdit,
        name: str,
        size: int = 16,
        position: QLineEdit.ActionPosition = QLineEdit.ActionPosition.LeadingPosition,
    ) -> None:
        super().__init__(field)
        self._name = name
        self._size = size
        self._recolour()
        field.addAction(self, position)
        theme.current().changed.connect(self._recolour)

    def _recolour(self) -> None:
        self.setIcon(icon(self._name, "text2", self._size))


@theme.on_restyle
def _refresh_all_icons() -> None:
    for widget in QApplication.allWidgets():
        refresh_icon(widget)


def refresh_icon(widget: QWidget) -> None:
    """Redraw a button's icon after the theme or the button's kind changed."""
    name = widget.property("icon_name")
    if not name or not isinstance(widget, QAbstractButton):
        return

    token = widget.property("icon_token") or _KIND_COLOURS.get(widget.property("kind") or "", "text2")
    size = int(widget.property("icon_size") or 16)
    # Qt styles leave four pixels between icon and text; we want eight.
    gap = 4 if widget.text() else 0
    is_at_right = widget.layoutDirection() == Qt.LayoutDirection.RightToLeft
    gaps = (gap, 0) if is_at_right else (0, gap)
    widget.setIcon(icon(name, token, size, widget.property("icon_on") or None, gaps))
    widget.setIconSize(QSize(size + gap, size))


@cache
def _build_icon(
    name: str, usual: str, faint: str, checked: str, size: int, gaps: tuple[int, int], ratios: frozenset[float]
) -> QIcon:
    result = QIcon()
    result.addPixmap(_render(name, usual, size, _HIGH_DPI_RATIO, gaps))  # for a screen that is plugged in later
    for ratio in ratios:
        result.addPixmap(_render(name, usual, size, ratio, gaps), QIcon.Mode.Normal, QIcon.State.Off)
        result.addPixmap(_render(name, faint, size, ratio, gaps), QIcon.Mode.Disabled, QIcon.State.Off)
        result.addPixmap(_render(name, checked, size, ratio, gaps), QIcon.Mode.Normal, QIcon.State.On)
    return result


@cache
def _render(name: str, colour: str, size: int, ratio: float, gaps: tuple[int, int]) -> QPixmap:
    drawing = (
        read_icon_svg(name)
        .replace("#000000", colour)
        .replace('stroke-width="1.5"', f'stroke-width="{_STROKES.get(size, "1.5")}"')
    )

    renderer = QSvgRenderer(QByteArray(drawing.encode()))
    pixels = round(size * ratio)
    left_gap, right_gap = gaps
    pixmap = QPixmap(round((size + left_gap + right_gap) * ratio), pixels)
    pixmap.fill(Qt.GlobalColor.transparent)

    painter = QPainter(pixmap)
    renderer.render(painter, QRectF(left_gap * ratio, 0, pixels, pixels))
    painter.end()
    pixmap.setDevicePixelRatio(ratio)
    return pixmap
