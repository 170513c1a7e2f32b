"""Draw merge fields as tiles, and blocks as cards."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from PySide6.QtCore import QObject, QPointF, QRect, QRectF, QSizeF, Qt
from PySide6.QtGui import (
    QFont,
    QFontMetricsF,
    QPainter,
    QPyTextObject,
    QTextDocument,
    QTextFormat,
)

from secretariat.core.i18n import _
from secretariat.core.tones import Tone
from secretariat.features.mail.text.template_document import is_block
from secretariat.features.mail.text.template_engine import MergeLines
from secretariat.features.mail.text.template_parser import TemplateConditionalNode, TemplateFieldNode, parse_template
from secretariat.features.mail.text.template_types import BOX, find_merge_field, parse_placeholder
from secretariat.ui import indicator_painting, theme
from secretariat.ui.widgets.rich_text_blocks import get_field_source

_PADDING = 5
_BLOCK_PADDING = 10


def describe_tile(source: str, values: Mapping[str, Any]) -> tuple[str, Tone]:
    """Return the (label, tone) of a tile; a field common to all recipients shows its value.

    A conditional passage that shows nothing has no label.
    """
    node = parse_template(source)[0]
    if isinstance(node, TemplateConditionalNode):
        return "", "neutral"
    field = find_merge_field(node.name) if isinstance(node, TemplateFieldNode) else None
    if not isinstance(node, TemplateFieldNode) or field is None or not field.label:
        return _("Read-only passage"), "warn"
    if field.is_personal:
        return field.sign or _(field.label), "accent"

    if isinstance(values.get(node.name), MergeLines):  # a list does not fit in a tile
        return _(field.label), "neutral"

    value = " ".join(str(values.get(node.name, "")).splitlines()) or _(field.label)
    if "|lower" in source:
        return value.lower(), "neutral"
    if "|capitalize" in source:
        return value[:1].upper() + value[1:], "neutral"
    return value, "neutral"


def draw_tile(painter: QPainter, rect: QRectF, text: str, tone: Tone, *, strong: bool = False) -> None:
    """Draw a merge field as one line of text in a rounded box."""
    look = theme.current()
    painter.save()
    painter.setRenderHint(QPainter.RenderHint.Antialiasing)
    painter.setPen(Qt.PenStyle.NoPen)
    painter.setBrush(look.color(f"{tone}_soft"))
    painter.drawRoundedRect(rect, 4, 4)

    font = tile_font(tone, strong=strong)
    metrics = QFontMetricsF(font)
    painter.setFont(font)
    # Qt tints a selected tile, which would make grey text unreadable.
    painter.setPen(look.color("text" if tone == "neutral" else indicator_painting.get_tone_text_token(tone)))
    top = rect.top() + (rect.height() - metrics.height()) / 2
    text = metrics.elidedText(text, Qt.TextElideMode.ElideRight, rect.width() - _PADDING)
    painter.drawText(QPointF(rect.left() + _PADDING, top + metrics.ascent()), text)
    painter.restore()


def tile_font(tone: Tone, *, strong: bool = False) -> QFont:
    """Return the font of a tile's text."""
    if strong:
        return theme.current().font("bodyb")
    return theme.current().font("bodym" if tone == "accent" else "body")


def tile_width(text: str, tone: Tone, *, strong: bool = False) -> float:
    return QFontMetricsF(tile_font(tone, strong=strong)).horizontalAdvance(text) + 2 * _PADDING


def _draw_block(painter: QPainter, rect: QRectF, mark: str) -> None:
    """Draw a block as a card with its name and origin, and an end of a box as a caption."""
    look = theme.current()
    placeholder = parse_placeholder(mark)
    assert placeholder is not None
    painter.save()
    painter.setRenderHint(QPainter.RenderHint.Antialiasing)
    if placeholder.label:
        painter.setPen(look.color("border"))
        painter.setBrush(look.color("window"))
        painter.drawRoundedRect(rect.adjusted(0.5, 0.5, -0.5, -0.5), 6, 6)
        rect = rect.adjusted(_BLOCK_PADDING, 0, -_BLOCK_PADDING, 0)
        painter.setFont(look.font("bodyb"))
        painter.setPen(look.color("text"))
        painter.drawText(rect, int(Qt.AlignmentFlag.AlignVCenter), _(placeholder.label))
        rect.setLeft(rect.left() + painter.fontMetrics().horizontalAdvance(_(placeholder.label)) + _BLOCK_PADDING)
        caption = _(placeholder.origin) if placeholder.origin else ""
    else:
        caption = _("Start of the box") if placeholder == BOX else _("End of the box")

    painter.setFont(look.font("small"))
    painter.setPen(look.color("text2"))
    caption = painter.fontMetrics().elidedText(caption, Qt.TextElideMode.ElideRight, int(rect.width()))
    painter.drawText(rect, int(Qt.AlignmentFlag.AlignVCenter), caption)
    painter.restore()


class MergeFieldTileRenderer(QPyTextObject):
    """The painter of the fields and blocks of a text document, with the merge values that ``get_values`` returns."""

    def __init__(self, parent: QObject, get_values: Callable[[], Mapping[str, Any]]) -> None:
        super().__init__(parent)
        self._get_values = get_values

    def intrinsicSize(self, document: QTextDocument, _position: int, text_format: QTextFormat) -> QSizeF:
        source = get_field_source(text_format)
        frame = document.rootFrame().frameFormat()
        line_width = max(1.0, document.textWidth() - frame.leftMargin() - frame.rightMargin() - 2)
        height = QFontMetricsF(theme.current().font("body")).height()
        if is_block(source):
            placeholder = parse_placeholder(source)
            return QSizeF(line_width, height + 2 * _BLOCK_PADDING if placeholder and placeholder.label else height)

        name, tone = describe_tile(source, self._get_values())
        if not name:
            return QSizeF(0, 1)
        return QSizeF(min(line_width, tile_width(name, tone, strong=_is_bold(text_format))), height)

    def drawObject(
        self,
        painter: QPainter,
        rect: QRectF | QRect,
        _document: QTextDocument,
        _position: int,
        text_format: QTextFormat,
    ) -> None:
        source = get_field_source(text_format)
        if is_block(source):
            _draw_block(painter, QRectF(rect), source)
            return
        name, tone = describe_tile(source, self._get_values())
        if name:
            draw_tile(painter, QRectF(rect), name, tone, strong=_is_bold(text_format))


def _is_bold(text_format: QTextFormat) -> bool:
    return text_format.toCharFormat().fontWeight() >= QFont.Weight.DemiBold
