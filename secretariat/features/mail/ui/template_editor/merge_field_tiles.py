"""Draw merge fields as rounded tiles, in the text and in the field list."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from PySide6.QtCore import QPointF, QRect, QRectF, QSizeF, Qt
from PySide6.QtGui import QFontMetricsF, QPainter, QPyTextObject, QTextCharFormat, QTextDocument, QTextFormat

from secretariat.core.i18n import _
from secretariat.features.mail.text.template_engine import find_merge_field
from secretariat.features.mail.text.template_parser import TemplateFieldNode, TemplateRawNode
from secretariat.ui import badge_and_gauge_painting, theme

OBJECT_CHAR = "\ufffc"
TILE = int(QTextFormat.ObjectTypes.UserObject.value) + 1
_PROPERTY = int(QTextFormat.Property.UserProperty.value)
PASSAGE_PATH, RAW, CHOICE, NAME, TONE, STRONG = range(_PROPERTY + 1, _PROPERTY + 7)
_PADDING = 5


def describe_tile(part: TemplateFieldNode | TemplateRawNode, values: Mapping[str, Any]) -> tuple[str, str]:
    """Return the (label, tone) of a merge field's tile; a field common to all recipients shows its value."""
    field = find_merge_field(part.name) if isinstance(part, TemplateFieldNode) else None
    if not isinstance(part, TemplateFieldNode) or field is None or not field.label:
        return _("Passage kept as it is"), "warn"
    if field.is_personal:
        return field.sign or _(field.label), "accent"
    value = str(values.get(part.name, "")) or _(field.label)
    return value[:1].upper() + value[1:] if "|capitalize" in part.raw else value, "neutral"


def draw_tile(painter: QPainter, rect: QRectF, text: str, tone: str, *, strong: bool = False) -> None:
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
    painter.setPen(look.color(badge_and_gauge_painting.get_tone_text_token(tone)))
    top = rect.top() + (rect.height() - metrics.height()) / 2
    painter.drawText(QPointF(rect.left() + _PADDING, top + metrics.ascent()), text)
    painter.restore()


def tile_font(tone: str, *, strong: bool = False) -> Any:
    return theme.current().font("bodyb" if strong else "bodym" if tone == "accent" else "body")


def tile_width(text: str, tone: str, *, strong: bool = False) -> float:
    return QFontMetricsF(tile_font(tone, strong=strong)).horizontalAdvance(text) + 2 * _PADDING


class MergeFieldTileRenderer(QPyTextObject):
    """Draw tiles in a text document; a tile without a name is a currently empty conditional passage."""

    def intrinsicSize(self, _document: QTextDocument, _position: int, text_format: QTextFormat) -> QSizeF:
        name = str(text_format.property(NAME) or "")
        if not name:
            return QSizeF(0, 1)
        tone, strong = str(text_format.property(TONE)), bool(text_format.property(STRONG))
        height = QFontMetricsF(tile_font(tone, strong=strong)).height()
        return QSizeF(tile_width(name, tone, strong=strong), height)

    def drawObject(
        self,
        painter: QPainter,
        rect: QRectF | QRect,
        _document: QTextDocument,
        _position: int,
        text_format: QTextFormat,
    ) -> None:
        name = str(text_format.property(NAME) or "")
        if name:
            draw_tile(
                painter, QRectF(rect), name, str(text_format.property(TONE)), strong=bool(text_format.property(STRONG))
            )


def build_tile_format(plain: QTextCharFormat, raw: str, name: str, tone: str, choice: int = -1) -> QTextCharFormat:
    """Build the character format of a merge field's tile.

    ``raw`` is its template source; ``choice`` is the node index of a currently empty conditional passage.
    """
    char_format = QTextCharFormat(plain)
    char_format.setObjectType(TILE)
    char_format.setVerticalAlignment(QTextCharFormat.VerticalAlignment.AlignBottom)
    for key, value in ((RAW, raw), (NAME, name), (TONE, tone), (CHOICE, choice)):
        char_format.setProperty(key, value)
    return char_format
