"""Edit one paragraph of a template, in which merge fields are drawn as tiles."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import reduce
from math import ceil
from typing import Any, NamedTuple

from PySide6.QtCore import QMimeData, QPointF, QRect, QRectF, QSizeF, Qt, Signal
from PySide6.QtGui import (
    QFocusEvent,
    QFont,
    QFontMetricsF,
    QKeyEvent,
    QMouseEvent,
    QPainter,
    QPaintEvent,
    QPyTextObject,
    QResizeEvent,
    QTextBlockFormat,
    QTextCharFormat,
    QTextCursor,
    QTextDocument,
    QTextFormat,
)
from PySide6.QtWidgets import QCheckBox, QFrame, QLayout, QSizePolicy, QTextEdit, QWidget

from secretariat.core.i18n import _
from secretariat.core.text_normalization import capitalise_first
from secretariat.core.tones import OptionalTone, Tone
from secretariat.features.mail.text.template_conditions import describe_condition, evaluate_condition
from secretariat.features.mail.text.template_parser import (
    Paragraph,
    TemplateBranch,
    TemplateConditionalNode,
    TemplateFieldNode,
    TemplateNode,
    TemplateRawNode,
    TemplateTextNode,
    parse_template,
    unparse_template,
)
from secretariat.features.mail.text.template_types import find_merge_field
from secretariat.ui import indicator_painting, theme
from secretariat.ui.widgets.basic_controls import column, label, row
from secretariat.ui.widgets.layout_containers import Panel

OBJECT_CHAR = "\ufffc"
TILE = int(QTextFormat.ObjectTypes.UserObject.value) + 1
_PROPERTY = int(QTextFormat.Property.UserProperty.value)
# Properties of a character: the path of its passage and its boldness; for a tile also its template source, the index
# of the empty conditional passage that it stands for, its label and its tone.
PASSAGE_PATH, STRONG, RAW, CHOICE, NAME, TONE = range(_PROPERTY + 1, _PROPERTY + 7)
_PADDING = 5
_ROOT = "0"
_LINE_HEIGHT = 130  # per cent
_SPLIT_MARK = "\x1e"
_TEMPLATE_MIME_TYPE = "application/x-secretariat-letter"
# Template syntax cannot be typed: the second character of these pairs is ignored.
_SYNTAX_TOKENS = ("{{", "{%", "{#", "**")
_MARGIN = 28


class PassageStep(NamedTuple):
    """Locate one case of a conditional passage among the nodes of its parent."""

    node_index: int
    case_index: int


def parse_passage_path(path: str) -> list[PassageStep]:
    """Return the steps from the paragraph down to a passage. Paths are text so that a Qt format can hold them."""
    _root, *steps = path.split("/")
    return [PassageStep(*map(int, step.split("."))) for step in steps]


def format_passage_path(steps: Sequence[PassageStep]) -> str:
    """Return the path that ``parse_passage_path`` reads back as these steps."""
    return reduce(_extend_path, steps, _ROOT)


def _extend_path(path: str, step: PassageStep) -> str:
    return f"{path}/{step.node_index}.{step.case_index}"


def _get_path(char_format: QTextCharFormat) -> str:
    return str(char_format.property(PASSAGE_PATH) or _ROOT)


def _is_strong(char_format: QTextFormat) -> bool:
    return bool(char_format.property(STRONG))


def _get_source(char_format: QTextCharFormat) -> str:
    """Return the template source of a tile; empty for ordinary text."""
    return str(char_format.property(RAW) or "")


def describe_tile(part: TemplateFieldNode | TemplateRawNode, values: Mapping[str, Any]) -> tuple[str, Tone]:
    """Return the (label, tone) of a merge field's tile; a field common to all recipients shows its value."""
    field = find_merge_field(part.name) if isinstance(part, TemplateFieldNode) else None
    if not isinstance(part, TemplateFieldNode) or field is None or not field.label:
        return _("Read-only passage"), "warn"
    if field.is_personal:
        return field.sign or _(field.label), "accent"

    value = str(values.get(part.name, "")) or _(field.label)
    if "|lower" in part.raw:
        return value.lower(), "neutral"
    if "|capitalize" in part.raw:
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
    painter.setPen(look.color(indicator_painting.get_tone_text_token(tone)))
    top = rect.top() + (rect.height() - metrics.height()) / 2
    painter.drawText(QPointF(rect.left() + _PADDING, top + metrics.ascent()), text)
    painter.restore()


def tile_font(tone: Tone, *, strong: bool = False) -> QFont:
    """Return the font of a tile's text."""
    if strong:
        return theme.current().font("bodyb")
    return theme.current().font("bodym" if tone == "accent" else "body")


def tile_width(text: str, tone: Tone, *, strong: bool = False) -> float:
    return QFontMetricsF(tile_font(tone, strong=strong)).horizontalAdvance(text) + 2 * _PADDING


class MergeFieldTileRenderer(QPyTextObject):
    """Draw tiles in a text document; a tile without a name is a currently empty conditional passage."""

    def intrinsicSize(self, _document: QTextDocument, _position: int, text_format: QTextFormat) -> QSizeF:
        name = str(text_format.property(NAME) or "")
        if not name:
            return QSizeF(0, 1)
        tone = text_format.property(TONE)
        strong = _is_strong(text_format)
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
            draw_tile(painter, QRectF(rect), name, text_format.property(TONE), strong=_is_strong(text_format))


def build_tile_format(
    plain: QTextCharFormat, raw: str, name: str, tone: OptionalTone, node_index: int = -1
) -> QTextCharFormat:
    """Build the character format of a merge field's tile.

    ``raw`` is its template source; ``node_index`` locates the conditional passage, currently empty, that it stands for.
    """
    char_format = QTextCharFormat(plain)
    char_format.setObjectType(TILE)
    char_format.setVerticalAlignment(QTextCharFormat.VerticalAlignment.AlignBottom)
    for key, value in ((RAW, raw), (NAME, name), (TONE, tone), (CHOICE, node_index)):
        char_format.setProperty(key, value)
    return char_format


class ParagraphEditor(QTextEdit):
    """Edit one template paragraph, with merge fields drawn as tiles.

    Attributes:
        typed: Emitted after each change.
        split_requested: Emitted on Enter, with the source before and after the cursor.
        join_requested: Emitted on Backspace at the start.
        cursor_exited: Emitted when the cursor moves out at the top (-1) or bottom (1).
        case_requested: Emitted with the position clicked in a conditional passage.
        tile_requested: Emitted with the name of the clicked field.
    """

    typed = Signal()
    split_requested = Signal(str, str)
    join_requested = Signal()
    cursor_exited = Signal(int)
    case_requested = Signal(int)
    tile_requested = Signal(str)
    slash_typed = Signal()
    focused = Signal()

    def __init__(self, parent: QWidget | None = None, *, is_framed: bool = False) -> None:
        super().__init__(parent)
        self._padding = 14 if is_framed else 2
        self._nodes: tuple[TemplateNode, ...] = ()
        self._trailing_spaces: dict[str, str] = {}
        self._values: Mapping[str, Any] = {}
        self._is_faint = False
        self._initial_signature = ""
        self._hint = ""

        self._tiles = MergeFieldTileRenderer(self)
        self.document().documentLayout().registerHandler(TILE, self._tiles)
        self.document().setDocumentMargin(0)
        self.setUndoRedoEnabled(False)  # the template editor keeps one undo history for all paragraphs
        self.setAcceptRichText(False)
        self.setTabChangesFocus(True)
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setProperty("bare", not is_framed)
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)

        self.document().documentLayout().documentSizeChanged.connect(self._fit_height)
        self.textChanged.connect(self._on_text_changed)
        theme.current().changed.connect(self._restyle)

    # Conversion between template source and displayed text

    def show_nodes(
        self, nodes: Sequence[TemplateNode], values: Mapping[str, Any], *, faint: bool = False, is_hint: bool = False
    ) -> None:
        """Show template nodes as rendered with these merge values; a hint disappears on typing."""
        self._nodes = tuple(nodes)
        self._values = values
        self._is_faint = faint or is_hint
        self._trailing_spaces.clear()

        self.blockSignals(True)
        self.clear()
        cursor = QTextCursor(self.document())
        block = QTextBlockFormat()
        block.setLineHeight(_LINE_HEIGHT, int(QTextBlockFormat.LineHeightTypes.ProportionalHeight.value))
        cursor.setBlockFormat(block)
        self._insert_nodes(cursor, self._nodes, _ROOT, strong=False)
        self.setTextCursor(QTextCursor(self.document()))
        self.blockSignals(False)

        self._initial_signature = self._compute_signature()
        self._hint = self.toPlainText() if is_hint else ""
        self._fit_height()

    def is_hint(self) -> bool:
        """Return whether the paragraph still shows its hint text."""
        return bool(self._hint) and self.toPlainText() == self._hint

    def source(self) -> str:
        """Return the paragraph's template source, which is exactly the original if nothing was edited."""
        if self._compute_signature() == self._initial_signature:
            return unparse_template(self._nodes)
        return _SourceSerializer(list(self._iter_chars()), self._trailing_spaces).serialize(_ROOT, self._nodes)

    def path_at(self, position: int) -> str:
        """Return the path of the conditional passage at a position, such as ``0/2.1``; ``0`` is the root."""
        cursor = QTextCursor(self.document())
        cursor.setPosition(min(position + 1, self.document().characterCount() - 1))
        return _get_path(cursor.charFormat())

    def is_conditional_at(self, position: int) -> bool:
        """Return whether the character after a position is in a conditional passage."""
        return self.path_at(position) != _ROOT

    def field_name_at(self, position: int) -> str:
        """Return the name of the merge field after a position, or an empty string."""
        chars = list(self._iter_chars())
        if not 0 <= position < len(chars):
            return ""
        _char, char_format = chars[position]
        raw = _get_source(char_format)
        return TemplateFieldNode(raw).name if raw.startswith("{{") else ""

    def insert_field(self, name: str) -> None:
        """Insert a merge field at the cursor."""
        cursor = self.textCursor()
        cursor.removeSelectedText()
        plain = self._rebuild_format(cursor.charFormat())
        part = TemplateFieldNode("{{ " + name + " }}")
        cursor.insertText(OBJECT_CHAR, build_tile_format(plain, part.raw, *describe_tile(part, self._values)))
        self.setTextCursor(cursor)

    def _compute_signature(self) -> str:
        return "\x00".join(f"{char}{int(_is_strong(char_format))}" for char, char_format in self._iter_chars())

    def _iter_chars(self) -> Iterator[tuple[str, QTextCharFormat]]:
        iterator = self.document().begin().begin()
        while not iterator.atEnd():
            fragment = iterator.fragment()
            char_format = fragment.charFormat()
            for char in fragment.text():
                yield char, char_format
            iterator += 1

    def _build_format(self, path: str, *, strong: bool) -> QTextCharFormat:
        look = theme.current()
        char_format = QTextCharFormat()
        char_format.setFont(look.font("bodyb" if strong else "body"))
        char_format.setForeground(look.color("text3" if self._is_faint else "text"))
        char_format.setProperty(PASSAGE_PATH, path)
        char_format.setProperty(STRONG, strong)
        if path != _ROOT:  # conditional passages are underlined, and a click opens their cases
            char_format.setUnderlineStyle(QTextCharFormat.UnderlineStyle.DotLine)
            char_format.setUnderlineColor(look.color("border_strong"))
        return char_format

    def _rebuild_format(self, char_format: QTextCharFormat) -> QTextCharFormat:
        """Build the format of ordinary text in the same passage as ``char_format``, and as bold."""
        return self._build_format(_get_path(char_format), strong=_is_strong(char_format))

    def _restyle(self) -> None:
        """Apply the colours and fonts of the current theme to the text."""
        parts = []
        iterator = self.document().begin().begin()
        while not iterator.atEnd():
            fragment = iterator.fragment()
            parts.append((fragment.position(), fragment.length(), fragment.charFormat()))
            iterator += 1

        self.blockSignals(True)
        cursor = QTextCursor(self.document())
        for start, length, char_format in parts:
            cursor.setPosition(start)
            cursor.setPosition(start + length, QTextCursor.MoveMode.KeepAnchor)
            cursor.mergeCharFormat(self._rebuild_format(char_format))
        self.blockSignals(False)
        self._fit_height()

    def _insert_nodes(self, cursor: QTextCursor, nodes: Sequence[TemplateNode], path: str, *, strong: bool) -> bool:
        """Insert the rendered nodes and return whether bold is still active at their end."""
        for rank, node in enumerate(nodes):
            if isinstance(node, TemplateTextNode):
                text = node.text
                if rank == len(nodes) - 1 and text.endswith("\n"):
                    stripped = text.rstrip()
                    self._trailing_spaces[path] = text[len(stripped) :]
                    text = stripped
                strong = self._insert_text(cursor, text, path, strong=strong)
            elif isinstance(node, TemplateConditionalNode):
                strong = self._insert_conditional(cursor, node, rank, path, strong=strong)
            else:
                plain = self._build_format(path, strong=strong)
                cursor.insertText(OBJECT_CHAR, build_tile_format(plain, node.raw, *describe_tile(node, self._values)))
        return strong

    def _insert_text(self, cursor: QTextCursor, text: str, path: str, *, strong: bool) -> bool:
        """Insert literal text, in which each ``**`` toggles bold; return whether it ends in bold."""
        for index, piece in enumerate(text.split("**")):
            if index > 0:
                strong = not strong
            if piece:
                cursor.insertText(piece.replace("\n", "\u2028"), self._build_format(path, strong=strong))
        return strong

    def _insert_conditional(
        self, cursor: QTextCursor, node: TemplateConditionalNode, rank: int, path: str, *, strong: bool
    ) -> bool:
        """Insert the first case that applies; return whether it ends in bold."""
        for index, case in enumerate(node.cases):
            if evaluate_condition(case.condition, self._values):
                if not case.body:
                    break
                inner_path = _extend_path(path, PassageStep(rank, index))
                return self._insert_nodes(cursor, case.body, inner_path, strong=strong)

        # An invisible tile keeps the place of a passage that shows nothing.
        cursor.insertText(OBJECT_CHAR, build_tile_format(self._build_format(path, strong=strong), "", "", "", rank))
        return strong

    # Typing

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Handle the keys that split, join or leave the paragraph, toggle bold or open the « / » menu.

        Block characters that would form template syntax.
        """
        key = event.key()
        cursor = self.textCursor()

        if key in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and not event.modifiers() & Qt.KeyboardModifier.ControlModifier:
            self._split_at_cursor()
        elif key == Qt.Key.Key_Backspace and cursor.atStart() and not cursor.hasSelection():
            self.join_requested.emit()
        elif key in (Qt.Key.Key_Up, Qt.Key.Key_Down) and not event.modifiers():
            before = cursor.position()
            super().keyPressEvent(event)
            if self.textCursor().position() == before:
                self.cursor_exited.emit(-1 if key == Qt.Key.Key_Up else 1)
        elif key in (Qt.Key.Key_B, Qt.Key.Key_G) and event.modifiers() == Qt.KeyboardModifier.ControlModifier:
            self.toggle_bold()  # « gras », in the French Word
        elif event.text() and event.text().isprintable() and self._would_form_syntax(event.text()):
            return
        else:
            super().keyPressEvent(event)
            if event.text() == "/":
                self.slash_typed.emit()

    def createMimeDataFromSelection(self) -> QMimeData:
        """Copy the selection as plain text, and as template source for pasting within the editor."""
        cursor = self.textCursor()
        source = ""
        plain_text = ""
        for char, char_format in list(self._iter_chars())[cursor.selectionStart() : cursor.selectionEnd()]:
            is_tile = char == OBJECT_CHAR
            source += _get_source(char_format) if is_tile else char
            plain_text += str(char_format.property(NAME) or "") if is_tile else char

        data = QMimeData()
        data.setText(plain_text)
        data.setData(_TEMPLATE_MIME_TYPE, source.encode())
        return data

    def insertFromMimeData(self, data: QMimeData) -> None:
        """Paste text on one line without template syntax; fields copied from the editor stay fields."""
        is_ours = data.hasFormat(_TEMPLATE_MIME_TYPE)
        text = bytes(data.data(_TEMPLATE_MIME_TYPE).data()).decode() if is_ours else data.text()

        cursor = self.textCursor()
        cursor.removeSelectedText()
        plain = self._rebuild_format(cursor.charFormat())

        parts = parse_template(text) if is_ours else (TemplateTextNode(text),)
        for part in parts:
            if isinstance(part, TemplateFieldNode):
                cursor.insertText(OBJECT_CHAR, build_tile_format(plain, part.raw, *describe_tile(part, self._values)))
            elif isinstance(part, TemplateTextNode):
                cursor.insertText(_sanitize(part.text), plain)
        self.setTextCursor(cursor)

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Request the popup of the clicked conditional passage or merge field, or select the hint."""
        super().mouseReleaseEvent(event)
        if self.is_hint():
            self.selectAll()
        elif event.button() == Qt.MouseButton.LeftButton and not self.textCursor().hasSelection():
            position = self._position_at(event.position())
            if position >= 0 and self.is_conditional_at(position):
                self.case_requested.emit(position)
            elif name := self.field_name_at(position):
                self.tile_requested.emit(name)

    def focusInEvent(self, event: QFocusEvent) -> None:
        """Select the hint text, if shown, and emit ``focused``."""
        super().focusInEvent(event)
        if self.is_hint():
            self.selectAll()
        self.focused.emit()

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Fit the height to the rewrapped text."""
        super().resizeEvent(event)
        self._fit_height()

    def _position_at(self, point: QPointF) -> int:
        """Return the position of the character at a point, or -1 outside the text."""
        return self.document().documentLayout().hitTest(point, Qt.HitTestAccuracy.ExactHit)

    def _would_form_syntax(self, text: str) -> bool:
        cursor = self.textCursor()
        position = cursor.selectionStart()
        content = self.toPlainText()
        with_neighbours = content[max(0, position - 1) : position] + text + content[position : position + 1]
        return any(token in with_neighbours for token in _SYNTAX_TOKENS)

    def _split_at_cursor(self) -> None:
        """Request a split at the cursor, unless the paragraph is empty or the cursor is inside a condition."""
        if self.is_hint() or not self.toPlainText().strip():
            return

        cursor = self.textCursor()
        cursor.removeSelectedText()
        path = _get_path(cursor.charFormat())
        if path != _ROOT and not cursor.atEnd() and not cursor.atStart():
            return

        # A temporary mark shows where the cursor falls in the template source.
        self.blockSignals(True)
        cursor.insertText(_SPLIT_MARK, self._build_format(_ROOT, strong=False))
        marked_source = self.source()
        cursor.deletePreviousChar()
        self.blockSignals(False)

        before, _mark, after = marked_source.partition(_SPLIT_MARK)
        self.split_requested.emit(before.rstrip(), after.lstrip())

    def toggle_bold(self) -> None:
        """Toggle bold for the selection, or for the text typed next."""
        cursor = self.textCursor()
        strong = not _is_strong(cursor.charFormat())
        change = QTextCharFormat()
        change.setFont(theme.current().font("bodyb" if strong else "body"))
        change.setProperty(STRONG, strong)
        self.mergeCurrentCharFormat(change)

    def _on_text_changed(self) -> None:
        if self._hint and not self.is_hint():
            self._hint = ""
            self._is_faint = False
            self._restyle()
        self.typed.emit()

    def _fit_height(self, *_size: object) -> None:
        height = ceil(self.document().documentLayout().documentSize().height()) + self._padding
        if height != self.height():
            self.setFixedHeight(height)


def _sanitize(text: str) -> str:
    """Return external text on one line, with template syntax removed."""
    words = " ".join(text.split())
    leading_space = text[0] if text[:1].isspace() else ""
    trailing_space = text[-1] if words and text[-1].isspace() else ""
    cleaned = leading_space + words + trailing_space

    for token in _SYNTAX_TOKENS:
        while token in cleaned:
            cleaned = cleaned.replace(token, token[0])
    return cleaned.replace("\n", " ")


class _SourceSerializer:
    """Convert edited characters to template source, putting conditional text into the displayed case."""

    def __init__(self, chars: list[tuple[str, QTextCharFormat]], trailing_spaces: Mapping[str, str]) -> None:
        self._chars = chars
        self._trailing_spaces = trailing_spaces
        self._position = 0
        self._is_bold = False

    def serialize(self, path: str, nodes: Sequence[TemplateNode]) -> str:
        """Consume the characters of the passage at ``path``, whose original content is ``nodes``; return its source."""
        source = ""
        while self._position < len(self._chars):
            char, char_format = self._chars[self._position]
            char_path = _get_path(char_format)
            if char_path == path:
                source += self._serialize_char(char, char_format, nodes)
                self._position += 1
            elif char_path.startswith(path + "/"):
                source += self._close_bold_if_ended()
                depth = len(parse_passage_path(path))
                source += self._serialize_conditional(path, nodes, parse_passage_path(char_path)[depth])
            else:
                break

        return source + self._close_bold_if_ended() + self._trailing_spaces.get(path, "")

    def _serialize_char(self, char: str, char_format: QTextCharFormat, nodes: Sequence[TemplateNode]) -> str:
        empty_passage_index = char_format.property(CHOICE) if char == OBJECT_CHAR else None
        if empty_passage_index is not None and empty_passage_index >= 0:
            return self._close_bold_if_ended() + unparse_template((nodes[empty_passage_index],))

        bold_mark = "**" if _is_strong(char_format) != self._is_bold else ""
        self._is_bold = _is_strong(char_format)
        return bold_mark + (_get_source(char_format) if char == OBJECT_CHAR else _normalize_newline(char))

    def _serialize_conditional(self, path: str, nodes: Sequence[TemplateNode], step: PassageStep) -> str:
        """Return a conditional passage with its displayed case as edited, and its other cases as they were."""
        passage = nodes[step.node_index]
        assert isinstance(passage, TemplateConditionalNode)

        source = ""
        for index, case in enumerate(passage.cases):
            if index == step.case_index:
                source += case.opening + self.serialize(_extend_path(path, step), case.body)
            else:
                source += case.opening + unparse_template(case.body)
        return source + passage.closing

    def _close_bold_if_ended(self) -> str:
        """Return the mark that ends bold if it is on and the next character is not bold, else an empty string."""
        if not self._is_bold:
            return ""
        if self._position < len(self._chars):
            _char, char_format = self._chars[self._position]
            if _is_strong(char_format):
                return ""
        self._is_bold = False
        return "**"


def _normalize_newline(char: str) -> str:
    return "\n" if char in "\u2028\u2029" else char


class BoxedTextBar(QWidget):
    """Draw the bar to the left of paragraphs that are printed in a box."""

    def __init__(self, *, is_shown: bool) -> None:
        super().__init__()
        self.setFixedWidth(3 if is_shown else 0)

    def paintEvent(self, _event: QPaintEvent) -> None:
        painter = QPainter(self)
        painter.fillRect(self.rect(), theme.current().color("accent"))
        painter.end()


class ParagraphRow(QFrame):
    """Show a paragraph with its condition and checkbox, or a placeholder. The checkbox emits ``switched``."""

    switched = Signal()

    def __init__(
        self,
        paragraph: Paragraph,
        values: Mapping[str, Any],
        people: Sequence[Mapping[str, Any]],
        hints: Sequence[str],
        *,
        is_boxed: bool,
        is_small: bool = False,
    ) -> None:
        """Build the row; ``is_small`` leaves no margin for the checkbox."""
        super().__init__()
        self.paragraph = paragraph
        self.text: ParagraphEditor | None = None
        self.box: QCheckBox | None = None

        margin = 0 if is_small else _MARGIN
        layout = column(spacing=2, margins=() if is_small else (0, 2, 0, 2))
        self.setLayout(layout)

        if (placeholder := paragraph.placeholder) is not None:
            if not placeholder.label:  # the start and end of a box are shown only by the bar
                self.setFixedHeight(0)
                return
            card = Panel("card", margins=(12, 8, 12, 8), spacing=0)
            card.add(row(label(_(placeholder.label), "strong"), label(_(placeholder.origin), "muted"), None))
            layout.addLayout(row(card, margins=(margin, 0, 0, 0)))
            return

        body = column(spacing=2)
        if paragraph.condition or paragraph.is_off:
            body.addLayout(self._build_header(people))
        applies = not paragraph.is_off and evaluate_condition(paragraph.condition, values)
        self.text = ParagraphEditor()
        self.text.setAccessibleName(_("Paragraph of the letter"))
        is_hint = unparse_template(paragraph.nodes).rstrip(". \n") in hints
        self.text.show_nodes(self.nodes(), values, faint=not applies, is_hint=is_hint)
        self.text.setReadOnly(paragraph.is_off)
        body.addWidget(self.text)

        edge = BoxedTextBar(is_shown=is_boxed)
        side = QWidget()
        side.setFixedWidth(margin)
        if self.box is not None:
            side.setLayout(column(self.box, None, spacing=0))
        layout.addLayout(row(side, edge, 9 if is_boxed else 0, body, spacing=0))

    def _build_header(self, people: Sequence[Mapping[str, Any]]) -> QLayout:
        condition = describe_condition(self.paragraph.condition)
        when = _("When {condition}", condition=condition) if condition else _("In some cases")
        if not self.paragraph.condition:
            when = _("Left out")

        self.box = QCheckBox()
        self.box.setChecked(not self.paragraph.is_off)
        self.box.setAccessibleName(when)
        self.box.setEnabled(self.paragraph.may_be_off)
        self.box.toggled.connect(self.switched)

        count = sum(evaluate_condition(self.paragraph.condition, values) for values in people)
        if not people:
            share = ""
        elif count == len(people):
            share = _("all")
        elif count == 0:
            share = _("no recipient concerned")
        else:
            share = _("{count} of {total}", count=count, total=len(people))
        return row((label(capitalise_first(when), "muted", wrap=True), 1), label(share, "muted"), spacing=12)

    def nodes(self) -> tuple[TemplateNode, ...]:
        """Return the paragraph's editable nodes, without the enclosing condition."""
        nodes = self.paragraph.nodes
        if self.paragraph.condition:
            (conditional,) = nodes
            assert isinstance(conditional, TemplateConditionalNode)
            return conditional.cases[0].body
        return nodes

    def body_source(self) -> str:
        """Return the paragraph's current template source, without its condition."""
        return self.text.source() if self.text is not None else unparse_template(self.paragraph.nodes)

    def wrap_in_condition(self, inner: str) -> str:
        """Wrap template source in the paragraph's condition, if it has one."""
        if not self.paragraph.condition:
            return inner
        (conditional,) = self.paragraph.nodes
        assert isinstance(conditional, TemplateConditionalNode)
        case: TemplateBranch = conditional.cases[0]
        return case.opening + inner + conditional.closing

    def source(self) -> str:
        """Return the paragraph's template source as stored, with the blank lines that follow it."""
        text = self.wrap_in_condition(self.body_source())
        is_off = self.box is not None and not self.box.isChecked()
        return (f"{{#éteint {text}#}}" if is_off else text) + self.paragraph.gap
