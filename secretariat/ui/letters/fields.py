"""What can be put into a letter: a list of fields and ready paragraphs beside it, and the one that « / » opens where
one types."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, QRectF, QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent, QMouseEvent, QPainter
from PySide6.QtWidgets import QStyle, QStyledItemDelegate, QStyleOptionViewItem, QWidget

from secretariat.association.phrases import ready_paragraphs
from secretariat.base.i18n import _
from secretariat.base.text import fold
from secretariat.mailing.phrases.fields import FACTS
from secretariat.mailing.phrases.passages import Field
from secretariat.mailing.phrases.wordings import WordingKind, own_fields_in
from secretariat.ui import theme
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.letters.paragraph_text import ParagraphText
from secretariat.ui.letters.tiles import draw_tile, tile_width, tile_words
from secretariat.ui.widgets.basics import label
from secretariat.ui.widgets.text_list import TextList

_HEIGHT, _SIDE = 28, 4
_MENU_WIDTH, _MOST = 372, 7


class _FieldListRow(NamedTuple):
    """A field if it has a ``name``, a ready ``paragraph``, or else a heading."""

    text: str
    name: str | None = None
    paragraph: str | None = None

    @property
    def is_heading(self) -> bool:
        return self.name is None and self.paragraph is None


class FieldList(TextList):
    """Each field as its tile, those that change with each member first, and the paragraphs that are ready.

    At a click or Entrée ``chosen`` gives the name of a field, ``paragraph_chosen`` the text of a paragraph.
    """

    chosen = Signal(str)
    paragraph_chosen = Signal(str)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._is_second = False
        self.rows: list[_FieldListRow] = []
        self.hints: Mapping[str, str] = {}
        self.setProperty("plain", True)
        self.setAccessibleName(_("Insert into the letter"))
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setItemDelegate(_Tiles(self))
        self.activated.connect(self._choose)
        self.clicked.connect(self._choose)

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """Its first click has inserted it."""
        self._is_second = True

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        is_second, self._is_second = self._is_second, False
        if not is_second:
            super().mouseReleaseEvent(event)

    def offer(self, kind: WordingKind) -> None:
        """Show what a kind of letter may say."""
        fields = {name: field for name, field in kind.fields.items() if field.label}
        own = [name for name, field in fields.items() if field.is_personal]
        facts = [name for name in own if own_fields_in(name)] + [name for name in own if name in FACTS]

        def tiles(names: Iterable[str]) -> list[_FieldListRow]:
            by_label = {_(fields[name].label): name for name in names}
            return [_FieldListRow(text, name) for text, name in by_label.items()]

        paragraphs = [_FieldListRow(text, paragraph=body) for text, body in ready_paragraphs(kind.name).items()]
        self.rows, self.hints = [], {}
        for title, choices in (
            (_("Different for each"), tiles(name for name in own if name not in facts)),
            (_("Ready paragraphs"), paragraphs),
            (_("The same for all"), tiles(name for name in fields if name not in own)),
            (_("From the member’s record"), tiles(facts)),
        ):
            if choices:
                self.rows += [_FieldListRow(title), *choices]
        headings = {number for number, row in enumerate(self.rows) if row.is_heading}
        self.set_texts([row.text for row in self.rows], headings)

    def tell(self, said: Mapping[str, str]) -> None:
        """Say something beside the fields of these names."""
        self.hints = dict(said)
        self.viewport().update()

    def narrow(self, words: str) -> None:
        """Show what has these words in its name, the first one ready for Entrée."""
        wanted = fold(words).split()
        first = -1
        for number, row in enumerate(self.rows):
            matches = not row.is_heading and all(word in fold(row.text) for word in wanted)
            self.setRowHidden(number, bool(wanted) and not matches)
            if matches and first < 0:
                first = number
        self.setCurrentRow(first)

    def _choose(self, index: QModelIndex) -> None:
        row = self.rows[index.row()]
        if row.name is not None:
            self.chosen.emit(row.name)
        elif row.paragraph is not None:
            self.paragraph_chosen.emit(row.paragraph)


class FieldMenu(FieldList):
    """The same list at the cursor, with what each field says there: typing filters it, Entrée inserts, Échap leaves the
    « / » as a sign."""

    def __init__(self, parent: QWidget) -> None:
        super().__init__(parent)
        self._around = parent
        self.setProperty("plain", False)
        self.setProperty("popup", True)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.setFixedWidth(_MENU_WIDTH)
        self.setViewportMargins(0, 0, 0, _HEIGHT)
        self._keys = label(_("↑ ↓ to choose · Enter to insert · Esc to keep the “/”"), "small")
        self._keys.setParent(self)
        self.hide()
        self._text: ParagraphText | None = None
        self._typed = ""

    def lie_over(self, around: QWidget) -> None:
        """Have room in another widget: a text may be lower than the list."""
        self._around = around
        self.setParent(around)

    def open_at(self, text: ParagraphText) -> None:
        """Show the list below the cursor of a text where « / » was just typed."""
        self._text, self._typed = text, ""
        self.narrow("")
        self.show()
        self.raise_()

    def narrow(self, words: str) -> None:
        """The same; the list is as high as what it shows, and stays beside the cursor."""
        super().narrow(words)
        text = self._text
        if text is None:
            return
        rows = sum(not self.isRowHidden(at) for at in range(self.count()))
        self.setFixedHeight(min(rows, _MOST) * self.sizeHintForRow(1) + _HEIGHT + 2 * _SIDE + 2)
        self._keys.setGeometry(3 * _SIDE, self.height() - _HEIGHT - _SIDE, self.width() - 6 * _SIDE, _HEIGHT)
        corner = text.viewport().mapTo(self._around, text.cursorRect().bottomLeft())
        room = self._around.rect()
        x = max(0, min(corner.x(), room.width() - self.width()))
        below = corner.y() + 4
        is_above = below + self.height() > room.height()
        self.move(x, max(0, corner.y() - text.cursorRect().height() - self.height() - 4) if is_above else below)

    def take_key(self, event: QKeyEvent) -> bool:
        """Whether the key was for the list."""
        if self.isHidden() or self._text is None:
            return False
        if event.key() in (Qt.Key.Key_Up, Qt.Key.Key_Down):
            super().keyPressEvent(event)
        elif event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter, Qt.Key.Key_Tab):
            index = self.currentIndex()
            self.hide()
            if index.isValid():
                self._choose(index)
        elif event.key() == Qt.Key.Key_Escape:
            self.hide()
        elif event.key() == Qt.Key.Key_Backspace:
            self._typed = self._typed[:-1]
            if self._text.textCursor().block().text()[self._text.textCursor().positionInBlock() - 1 :][:1] == "/":
                self.hide()
            self.narrow(self._typed)
            return False
        elif event.text().isprintable() and event.text():
            self._typed += event.text()
            self.narrow(self._typed)
            if not self.currentIndex().isValid():
                self.hide()
            return False
        return True

    def _choose(self, index: QModelIndex) -> None:
        """Take away « / » and what was typed after it, then insert."""
        if self._text is not None:
            cursor = self._text.textCursor()
            for _sign in range(len(self._typed) + 1):
                cursor.deletePreviousChar()
        self.hide()
        super()._choose(index)


class _Tiles(QStyledItemDelegate):
    """Draws a field as the tile that it will be, with what is said beside it, and a paragraph as what is added."""

    def paint(
        self, painter: QPainter, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> None:
        view = self.parent()
        assert isinstance(view, FieldList)
        text, name, paragraph = view.rows[index.row()]
        rect = QRectF(option.rect)
        is_current = bool(option.state & QStyle.StateFlag.State_Selected)
        if is_current:
            painter.fillRect(rect, theme.current().color("selected"))
            painter.fillRect(QRectF(rect.left(), rect.top(), 3, rect.height()), theme.current().color("accent"))
        if paragraph is not None:
            self._draw_paragraph(painter, rect, text, strong=is_current)
            return
        if name is None:
            painter.setFont(theme.current().font("bodyb"))
            painter.setPen(theme.current().color("text"))
            painter.drawText(rect.adjusted(_SIDE, 0, 0, -2), int(Qt.AlignmentFlag.AlignBottom), text)
            return
        tone = tile_words(Field("{{ " + name + " }}"), {})[1]
        wide = min(tile_width(text, tone, strong=is_current), rect.width() - 2 * _SIDE)
        tile = QRectF(rect.left() + _SIDE, rect.top() + 3, wide, rect.height() - 6)
        draw_tile(painter, tile, text, tone, strong=is_current)
        if beside := view.hints.get(name):
            look = theme.current()
            painter.setFont(look.font("small"))
            painter.setPen(look.color("text2"))
            room = rect.adjusted(tile.right() - rect.left() + 3 * _SIDE, 0, -2 * _SIDE, 0)
            said = painter.fontMetrics().elidedText(beside, Qt.TextElideMode.ElideRight, int(room.width()))
            painter.drawText(room, int(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter), said)

    def _draw_paragraph(self, painter: QPainter, rect: QRectF, text: str, *, strong: bool) -> None:
        look = theme.current()
        plus = icon_pixmap("plus", "accent_text", 16, painter.device().devicePixelRatio())
        painter.drawPixmap(int(rect.left()) + _SIDE, int(rect.center().y()) - 8, plus)
        painter.setFont(look.font("bodyb" if strong else "bodym"))
        painter.setPen(look.color("accent_text"))
        painter.drawText(rect.adjusted(_SIDE + 22, 0, 0, 0), int(Qt.AlignmentFlag.AlignVCenter), text)

    def sizeHint(self, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex) -> QSize:
        return QSize(super().sizeHint(option, index).width(), theme.current().px(_HEIGHT))
