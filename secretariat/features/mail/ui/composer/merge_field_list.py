"""List the merge fields and predefined paragraphs to insert, in a side list or in the « / » menu."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, QRectF, QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent, QMouseEvent, QPainter
from PySide6.QtWidgets import QStyle, QStyledItemDelegate, QStyleOptionViewItem, QTextEdit, QWidget

from secretariat.core.i18n import _
from secretariat.core.text_normalization import normalize
from secretariat.features.association.default_letter_texts import load_stock_paragraphs
from secretariat.features.mail.text.merge_fields import MEMBER_FACT_FIELDS, ORGANISATION_FIELDS
from secretariat.features.mail.text.template_types import TemplateType, find_custom_merge_fields
from secretariat.features.mail.ui.composer.tiles import describe_tile, draw_tile, tile_width
from secretariat.ui import theme
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.text_list import TextList

_HEIGHT = 28
_PADDING = 4
_MENU_WIDTH = 372
_MAX_ROWS = 7


class _FieldListRow(NamedTuple):
    """Hold a merge field (``name``), a predefined ``paragraph``, or otherwise a heading."""

    text: str
    name: str | None = None
    paragraph: str | None = None

    @property
    def is_heading(self) -> bool:
        return self.name is None and self.paragraph is None


class MergeFieldList(TextList):
    """List merge fields as tiles, personal ones first, and predefined paragraphs.

    A click or Enter emits ``chosen`` with a field name or ``paragraph_chosen`` with a paragraph's text.
    """

    chosen = Signal(str)
    paragraph_chosen = Signal(str)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._is_second_click = False
        self.rows: list[_FieldListRow] = []
        self.hints: Mapping[str, str] = {}
        self.setProperty("plain", True)
        self.setAccessibleName(_("Insert into the letter"))
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setItemDelegate(_FieldListDelegate(self))
        self.activated.connect(self._choose)
        self.clicked.connect(self._choose)

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """Ignore the second click, because the first one has already inserted the item."""
        self._is_second_click = True

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Ignore the second release of a double click, so that the field is inserted once."""
        is_second = self._is_second_click
        self._is_second_click = False
        if not is_second:
            super().mouseReleaseEvent(event)

    def set_template_type(self, kind: TemplateType, *, has_organisations: bool = True) -> None:
        """List the merge fields and predefined paragraphs of a template type that suit the members."""
        hidden = () if has_organisations else ORGANISATION_FIELDS
        fields = {name: field for name, field in kind.fields.items() if field.label and name not in hidden}
        personal = [name for name, field in fields.items() if field.is_personal]
        member_fields = [name for name in personal if find_custom_merge_fields(name)]
        member_fields += [name for name in personal if name in MEMBER_FACT_FIELDS]

        def build_rows(names: Iterable[str]) -> list[_FieldListRow]:
            by_label = {_(fields[name].label): name for name in names}
            return [_FieldListRow(text, name) for text, name in by_label.items()]

        stock = load_stock_paragraphs(kind.name, has_organisations=has_organisations)
        paragraphs = [_FieldListRow(text, paragraph=body) for text, body in stock.items()]

        self.rows = []
        self.hints = {}
        for title, choices in (
            (_("Different for each recipient"), build_rows(name for name in personal if name not in member_fields)),
            (_("Standard paragraphs"), paragraphs),
            (_("The same for all"), build_rows(name for name in fields if name not in personal)),
            (_("From the member’s record"), build_rows(member_fields)),
        ):
            if choices:
                self.rows += [_FieldListRow(title), *choices]

        headings = {number for number, row in enumerate(self.rows) if row.is_heading}
        self.set_texts([row.text for row in self.rows], headings)

    def set_hints(self, hints: Mapping[str, str]) -> None:
        """Set the hint texts shown beside the fields, by field name."""
        self.hints = dict(hints)
        self.viewport().update()

    def apply_filter(self, words: str) -> None:
        """Show only the items whose label has all the words, and select the first."""
        terms = normalize(words).split()
        matching_rows = []
        for number, row in enumerate(self.rows):
            matches = not row.is_heading and all(word in normalize(row.text) for word in terms)
            self.setRowHidden(number, bool(terms) and not matches)
            if matches:
                matching_rows.append(number)
        self.setCurrentRow(matching_rows[0] if matching_rows else -1)  # -1 clears the selection

    def _choose(self, index: QModelIndex) -> None:
        row = self.rows[index.row()]
        if row.name is not None:
            self.chosen.emit(row.name)
        elif row.paragraph is not None:
            self.paragraph_chosen.emit(row.paragraph)


class MergeFieldMenu(MergeFieldList):
    """Pop up the field list at the cursor. Typing filters, Enter inserts, and Escape keeps the « / »."""

    def __init__(self, parent: QWidget) -> None:
        super().__init__(parent)
        self._container = parent
        self.setProperty("plain", False)
        self.setProperty("popup", True)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.setFixedWidth(_MENU_WIDTH)
        self.setViewportMargins(0, 0, 0, _HEIGHT)
        self._keys_hint = label(_("Enter to insert · Esc to close"), "small")
        self._keys_hint.setParent(self)
        self.hide()
        self._editor: QTextEdit | None = None
        self._typed = ""

    def open_at(self, text: QTextEdit) -> None:
        """Show the menu below the cursor of the editor in which « / » was just typed."""
        self._editor = text
        self._typed = ""
        self.apply_filter("")
        self.show()
        self.raise_()

    def apply_filter(self, words: str) -> None:
        """Filter the items, then fit the menu's height and keep it next to the cursor."""
        super().apply_filter(words)
        text = self._editor
        if text is None:
            return

        rows = sum(not self.isRowHidden(index) for index in range(self.count()))
        row_height = self.sizeHintForRow(1)  # that of the first item, below its heading
        self.setFixedHeight(min(rows, _MAX_ROWS) * row_height + _HEIGHT + 2 * _PADDING + 2)
        self._keys_hint.setGeometry(
            3 * _PADDING, self.height() - _HEIGHT - _PADDING, self.width() - 6 * _PADDING, _HEIGHT
        )

        corner = text.viewport().mapTo(self._container, text.cursorRect().bottomLeft())
        bounds = self._container.rect()
        x = max(0, min(corner.x(), bounds.width() - self.width()))
        below = corner.y() + 4
        is_above = below + self.height() > bounds.height()
        above = max(0, corner.y() - text.cursorRect().height() - self.height() - 4)
        self.move(x, above if is_above else below)

    def handle_key(self, event: QKeyEvent) -> bool:
        """Handle a key typed in the editor and return whether the menu consumed it."""
        if self.isHidden() or self._editor is None:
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

            # The editor has not deleted the character yet.
            cursor = self._editor.textCursor()
            if cursor.block().text()[cursor.positionInBlock() - 1 :].startswith("/"):
                self.hide()
            self.apply_filter(self._typed)
            return False
        elif event.text().isprintable() and event.text():
            self._typed += event.text()
            self.apply_filter(self._typed)
            if not self.currentIndex().isValid():
                self.hide()
            return False
        return True

    def _choose(self, index: QModelIndex) -> None:
        """Delete the « / » and the filter text, then insert the item."""
        if self._editor is not None:
            cursor = self._editor.textCursor()
            for _char in range(len(self._typed) + 1):
                cursor.deletePreviousChar()
        self.hide()
        super()._choose(index)


class _FieldListDelegate(QStyledItemDelegate):
    """Draw a merge field as a tile with its hint, and a paragraph with a plus icon."""

    def paint(
        self, painter: QPainter, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> None:
        view = self.parent()
        assert isinstance(view, MergeFieldList)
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
            painter.drawText(rect.adjusted(_PADDING, 0, 0, -2), int(Qt.AlignmentFlag.AlignBottom), text)
            return

        _label, tone = describe_tile("{{ " + name + " }}", {})
        width = min(tile_width(text, tone, strong=is_current), rect.width() - 2 * _PADDING)
        tile = QRectF(rect.left() + _PADDING, rect.top() + 3, width, rect.height() - 6)
        draw_tile(painter, tile, text, tone, strong=is_current)

        if hint := view.hints.get(name):
            look = theme.current()
            painter.setFont(look.font("small"))
            painter.setPen(look.color("text2"))
            hint_rect = rect.adjusted(tile.right() - rect.left() + 3 * _PADDING, 0, -2 * _PADDING, 0)
            elided = painter.fontMetrics().elidedText(hint, Qt.TextElideMode.ElideRight, int(hint_rect.width()))
            painter.drawText(hint_rect, int(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter), elided)

    def _draw_paragraph(self, painter: QPainter, rect: QRectF, text: str, *, strong: bool) -> None:
        look = theme.current()
        plus = icon_pixmap("plus", "accent_text", 16, painter.device().devicePixelRatio())
        painter.drawPixmap(int(rect.left()) + _PADDING, int(rect.center().y()) - 8, plus)
        painter.setFont(look.font("bodyb" if strong else "bodym"))
        painter.setPen(look.color("accent_text"))
        painter.drawText(rect.adjusted(_PADDING + 22, 0, 0, 0), int(Qt.AlignmentFlag.AlignVCenter), text)

    def sizeHint(self, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex) -> QSize:
        return QSize(super().sizeHint(option, index).width(), theme.current().px(_HEIGHT))
