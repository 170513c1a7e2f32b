"""One paragraph of a letter, typed as it reads: each sign knows the passage that it stands in."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from math import ceil
from typing import Any

from PySide6.QtCore import QMimeData, QPointF, Qt, Signal
from PySide6.QtGui import (
    QFocusEvent,
    QKeyEvent,
    QMouseEvent,
    QResizeEvent,
    QTextBlockFormat,
    QTextCharFormat,
    QTextCursor,
)
from PySide6.QtWidgets import QFrame, QSizePolicy, QTextEdit, QWidget

from secretariat.mailing.phrases.passages import Choice, Field, Node, Words, parse, source, truth
from secretariat.ui import theme
from secretariat.ui.letters.tiles import (
    CHOICE,
    HOME,
    NAME,
    OBJECT,
    RAW,
    STRONG,
    TILE,
    TileObject,
    tile_format,
    tile_words,
)

_ROOT = "0"
_LINE = 130  # per cent
_PARTED = "\x1e"
_LETTER = "application/x-secretariat-letter"
# What would make a template of a text that somebody types: the second sign is not taken.
_CODE = ("{{", "{%", "{#", "**")


class ParagraphText(QTextEdit):
    """``typed`` after each change, ``parted`` at Entrée, ``joined`` at a ⌫ before the first sign.

    ``left`` when the cursor goes up (-1) or down (1) and out; ``case_asked`` with the place of a sign that was clicked
    in a passage that adapts, ``tile_asked`` with the name of a tile; ``slashed`` when « / » asks for the list of
    fields; ``entered`` with the keyboard.
    """

    typed = Signal()
    parted = Signal(str, str)
    joined = Signal()
    left = Signal(int)
    case_asked = Signal(int)
    tile_asked = Signal(str)
    slashed = Signal()
    entered = Signal()

    def __init__(self, parent: QWidget | None = None, *, is_framed: bool = False) -> None:
        super().__init__(parent)
        self._edges = 14 if is_framed else 2
        self._nodes: tuple[Node, ...] = ()
        self._tails: dict[str, str] = {}
        self._values: Mapping[str, Any] = {}
        self._is_faint = False
        self._untouched = self._hint = ""
        self._tiles = TileObject(self)
        self.document().documentLayout().registerHandler(TILE, self._tiles)
        self.document().setDocumentMargin(0)
        self.setUndoRedoEnabled(False)  # the letter takes back its changes as a whole
        self.setAcceptRichText(False)
        self.setTabChangesFocus(True)
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setProperty("bare", not is_framed)
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self.document().documentLayout().documentSizeChanged.connect(self._grow)
        self.textChanged.connect(self._changed)
        theme.current().changed.connect(self._restyle)

    # What is shown, and what it stands for

    def show_nodes(
        self, nodes: Sequence[Node], values: Mapping[str, Any], *, faint: bool = False, is_hint: bool = False
    ) -> None:
        """Show a paragraph as it reads for somebody with these merge fields; a hint goes at the first letter typed."""
        self._nodes, self._values, self._is_faint = tuple(nodes), values, faint or is_hint
        self._tails.clear()
        self.blockSignals(True)
        self.clear()
        cursor = QTextCursor(self.document())
        block = QTextBlockFormat()
        block.setLineHeight(_LINE, int(QTextBlockFormat.LineHeightTypes.ProportionalHeight.value))
        cursor.setBlockFormat(block)
        self._fill(cursor, self._nodes, _ROOT, strong=False)
        self.setTextCursor(QTextCursor(self.document()))
        self.blockSignals(False)
        self._untouched = self._signature()
        self._hint = self.toPlainText() if is_hint else ""
        self._grow()

    def is_hint(self) -> bool:
        """Whether it still waits for its first word."""
        return bool(self._hint) and self.toPlainText() == self._hint

    def source(self) -> str:
        """The text of the letter that the paragraph stands for now; unchanged, sign for sign what it was."""
        if self._signature() == self._untouched:
            return "".join(map(_whole, self._nodes))
        return _Reading(list(self._signs()), self._tails).text(_ROOT, self._nodes)

    def path_at(self, position: int) -> str:
        """The passage in which the sign after a position stands: ``0/2.1``, where ``0`` is the paragraph itself."""
        cursor = QTextCursor(self.document())
        cursor.setPosition(min(position + 1, self.document().characterCount() - 1))
        return str(cursor.charFormat().property(HOME) or _ROOT)

    def adapts_at(self, position: int) -> bool:
        """Whether the sign after a position stands in a passage that adapts."""
        return self.path_at(position) != _ROOT

    def tile_at(self, position: int) -> str:
        """The name of the field whose tile is the sign after a position, if it is one."""
        signs = list(self._signs())
        raw = str(signs[position][1].property(RAW) or "") if 0 <= position < len(signs) else ""
        return Field(raw).name if raw.startswith("{{") else ""

    def insert_field(self, name: str) -> None:
        """Put a tile at the cursor."""
        cursor = self.textCursor()
        cursor.removeSelectedText()
        form = cursor.charFormat()
        plain = self._plain(str(form.property(HOME) or _ROOT), strong=bool(form.property(STRONG)))
        part = Field("{{ " + name + " }}")
        cursor.insertText(OBJECT, tile_format(plain, part.raw, *tile_words(part, self._values)))
        self.setTextCursor(cursor)

    def _signature(self) -> str:
        return "\x00".join(f"{sign}{int(bool(form.property(STRONG)))}" for sign, form in self._signs())

    def _signs(self) -> Iterator[tuple[str, QTextCharFormat]]:
        found = self.document().begin().begin()
        while not found.atEnd():
            fragment = found.fragment()
            form = fragment.charFormat()
            for sign in fragment.text():
                yield sign, form
            found += 1

    def _plain(self, home: str, *, strong: bool) -> QTextCharFormat:
        look = theme.current()
        made = QTextCharFormat()
        made.setFont(look.font("bodyb" if strong else "body"))
        made.setForeground(look.color("text3" if self._is_faint else "text"))
        made.setProperty(HOME, home)
        made.setProperty(STRONG, strong)
        if home != _ROOT:  # a passage that adapts is underlined, and a click opens its cases
            made.setUnderlineStyle(QTextCharFormat.UnderlineStyle.DotLine)
            made.setUnderlineColor(look.color("border_strong"))
        return made

    def _restyle(self) -> None:
        """Give what is written the colours and sizes of the theme that was chosen meanwhile."""
        parts, found = [], self.document().begin().begin()
        while not found.atEnd():
            fragment = found.fragment()
            parts.append((fragment.position(), fragment.length(), fragment.charFormat()))
            found += 1
        self.blockSignals(True)
        cursor = QTextCursor(self.document())
        for start, length, form in parts:
            cursor.setPosition(start)
            cursor.setPosition(start + length, QTextCursor.MoveMode.KeepAnchor)
            cursor.mergeCharFormat(self._plain(str(form.property(HOME) or _ROOT), strong=bool(form.property(STRONG))))
        self.blockSignals(False)
        self._grow()

    def _fill(self, cursor: QTextCursor, nodes: Sequence[Node], home: str, *, strong: bool) -> bool:
        """Write nodes as they read now; returns whether bold is still open at their end."""
        for rank, node in enumerate(nodes):
            if isinstance(node, Words):
                text = node.text
                if rank == len(nodes) - 1 and text.endswith("\n"):
                    shown = text.rstrip()
                    self._tails[home], text = text[len(shown) :], shown
                for at, piece in enumerate(text.split("**")):
                    strong = strong if not at else not strong
                    if piece:
                        cursor.insertText(piece.replace("\n", "\u2028"), self._plain(home, strong=strong))
            elif isinstance(node, Choice):
                shown_case = next((n for n, case in enumerate(node.cases) if truth(case.condition, self._values)), -1)
                if shown_case < 0 or not node.cases[shown_case].body:
                    cursor.insertText(OBJECT, tile_format(self._plain(home, strong=strong), "", "", "", rank))
                else:
                    inner = f"{home}/{rank}.{shown_case}"
                    strong = self._fill(cursor, node.cases[shown_case].body, inner, strong=strong)
            else:
                plain = self._plain(home, strong=strong)
                cursor.insertText(OBJECT, tile_format(plain, node.raw, *tile_words(node, self._values)))
        return strong

    # Typing

    def keyPressEvent(self, event: QKeyEvent) -> None:
        key, cursor = event.key(), self.textCursor()
        if key in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and not event.modifiers() & Qt.KeyboardModifier.ControlModifier:
            self._part()
        elif key == Qt.Key.Key_Backspace and cursor.atStart() and not cursor.hasSelection():
            self.joined.emit()
        elif key in (Qt.Key.Key_Up, Qt.Key.Key_Down) and not event.modifiers():
            before = cursor.position()
            super().keyPressEvent(event)
            if self.textCursor().position() == before:
                self.left.emit(-1 if key == Qt.Key.Key_Up else 1)
        elif key in (Qt.Key.Key_B, Qt.Key.Key_G) and event.modifiers() == Qt.KeyboardModifier.ControlModifier:
            self.embolden()  # « gras », in the French Word
        elif event.text() and event.text().isprintable() and self._would_be_code(event.text()):
            return
        else:
            super().keyPressEvent(event)
            if event.text() == "/":
                self.slashed.emit()

    def createMimeDataFromSelection(self) -> QMimeData:
        """The words for other programs; the tiles with them for another place in the letter."""
        data, cursor = QMimeData(), self.textCursor()
        chosen = list(self._signs())[cursor.selectionStart() : cursor.selectionEnd()]
        raws = [sign if sign != OBJECT else str(form.property(RAW) or "") for sign, form in chosen]
        shown = [sign if sign != OBJECT else str(form.property(NAME) or "") for sign, form in chosen]
        data.setText("".join(shown))
        data.setData(_LETTER, "".join(raws).encode())
        return data

    def insertFromMimeData(self, data: QMimeData) -> None:
        """Pasted text is text: on one line, without anything that would be code; tiles of the letter stay tiles."""
        is_ours = data.hasFormat(_LETTER)
        text = bytes(data.data(_LETTER).data()).decode() if is_ours else data.text()
        cursor = self.textCursor()
        cursor.removeSelectedText()
        form = cursor.charFormat()
        plain = self._plain(str(form.property(HOME) or _ROOT), strong=bool(form.property(STRONG)))
        for part in parse(text) if is_ours else (Words(text),):
            if isinstance(part, Field):
                cursor.insertText(OBJECT, tile_format(plain, part.raw, *tile_words(part, self._values)))
            elif isinstance(part, Words):
                cursor.insertText(_harmless(part.text), plain)
        self.setTextCursor(cursor)

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        super().mouseReleaseEvent(event)
        if self.is_hint():
            self.selectAll()
        elif event.button() == Qt.MouseButton.LeftButton and not self.textCursor().hasSelection():
            place = self._sign_at(event.position())
            if place >= 0 and self.adapts_at(place):
                self.case_asked.emit(place)
            elif name := self.tile_at(place):
                self.tile_asked.emit(name)

    def focusInEvent(self, event: QFocusEvent) -> None:
        super().focusInEvent(event)
        if self.is_hint():
            self.selectAll()
        self.entered.emit()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._grow()

    def _sign_at(self, point: QPointF) -> int:
        """The place of the sign under the pointer; -1 beside the words."""
        return self.document().documentLayout().hitTest(point, Qt.HitTestAccuracy.ExactHit)

    def _would_be_code(self, text: str) -> bool:
        cursor = self.textCursor()
        place = cursor.selectionStart()
        around = self.toPlainText()
        return any(code in around[max(0, place - 1) : place] + text + around[place : place + 1] for code in _CODE)

    def _part(self) -> None:
        """Cut the paragraph at the cursor; there is nothing to cut in an empty one, nor in a passage that adapts."""
        if self.is_hint() or not self.toPlainText().strip():
            return
        cursor = self.textCursor()
        cursor.removeSelectedText()
        home = str(cursor.charFormat().property(HOME) or _ROOT)
        if home != _ROOT and not cursor.atEnd() and not cursor.atStart():
            return
        self.blockSignals(True)
        cursor.insertText(_PARTED, self._plain(_ROOT, strong=False))
        whole = self.source()
        cursor.deletePreviousChar()
        self.blockSignals(False)
        before, _mark, after = whole.partition(_PARTED)
        self.parted.emit(before.rstrip(), after.lstrip())

    def embolden(self) -> None:
        """What is selected, else what is typed next."""
        cursor = self.textCursor()
        strong = not bool(cursor.charFormat().property(STRONG))
        change = QTextCharFormat()
        change.setFont(theme.current().font("bodyb" if strong else "body"))
        change.setProperty(STRONG, strong)
        self.mergeCurrentCharFormat(change)

    def _changed(self) -> None:
        if self._hint and not self.is_hint():
            self._hint, self._is_faint = "", False
            self._restyle()
        self.typed.emit()

    def _grow(self, *_size: object) -> None:
        height = ceil(self.document().documentLayout().documentSize().height()) + self._edges
        if height != self.height():
            self.setFixedHeight(height)


def _harmless(text: str) -> str:
    """Text from elsewhere on one line, without anything that a template would read as code."""
    words = " ".join(text.split())
    words = f"{text[:1] if text[:1].isspace() else ''}{words}{text[-1:] if words and text[-1:].isspace() else ''}"
    for code in _CODE:
        while code in words:
            words = words.replace(code, code[0])
    return words.replace("\n", " ")


def _whole(node: Node) -> str:
    return source((node,))


class _Reading:
    """Writes signs back as the text of the letter: those of a passage go into the case that is shown."""

    def __init__(self, signs: list[tuple[str, QTextCharFormat]], tails: Mapping[str, str]) -> None:
        self._signs, self._tails = signs, tails
        self._at = 0

    def text(self, home: str, nodes: Sequence[Node]) -> str:
        return self._walk(home, nodes, strong=False)[0]

    def _walk(self, home: str, nodes: Sequence[Node], *, strong: bool) -> tuple[str, bool]:
        out = ""
        while self._at < len(self._signs):
            sign, form = self._signs[self._at]
            here, is_strong = str(form.property(HOME) or _ROOT), bool(form.property(STRONG))
            if here == home:
                choice = form.property(CHOICE) if sign == OBJECT else None
                if choice is not None and choice >= 0:
                    if strong and not is_strong:
                        out, strong = out + "**", False
                    out += _whole(nodes[choice])
                else:
                    if is_strong != strong:
                        out, strong = out + "**", is_strong
                    out += str(form.property(RAW) or "") if sign == OBJECT else _typed(sign)
                self._at += 1
            elif here.startswith(home + "/"):
                if strong and not is_strong:
                    out, strong = out + "**", False
                rank, shown = map(int, here[len(home) + 1 :].split("/")[0].split("."))
                passage = nodes[rank]
                assert isinstance(passage, Choice)
                inner, strong = self._walk(f"{home}/{rank}.{shown}", passage.cases[shown].body, strong=strong)
                out += "".join(
                    case.opening + (inner if at == shown else "".join(map(_whole, case.body)))
                    for at, case in enumerate(passage.cases)
                )
                out += passage.closing
            else:
                break
        following = self._at < len(self._signs) and bool(self._signs[self._at][1].property(STRONG))
        if strong and not following:
            out, strong = out + "**", False
        return out + self._tails.get(home, ""), strong


def _typed(sign: str) -> str:
    return "\n" if sign in "\u2028\u2029" else sign
