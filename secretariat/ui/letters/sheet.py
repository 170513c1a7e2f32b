"""A letter as it reads: its paragraphs one below the other, the fixed places between them, boxes in the margin."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from PySide6.QtCore import QCoreApplication, QEvent, QMimeData, QObject, Qt, Signal
from PySide6.QtGui import QGuiApplication, QKeyEvent, QKeySequence, QTextCursor
from PySide6.QtWidgets import QFrame, QWidget

from secretariat.mailing.phrases.passages import Paragraph, paragraphs, parse, source
from secretariat.mailing.phrases.wordings import BOX, BOX_END, WordingKind
from secretariat.ui.letters.cases import CasesPopup, by_channel, with_case
from secretariat.ui.letters.fields import FieldList, FieldMenu
from secretariat.ui.letters.origin import OriginPopup
from secretariat.ui.letters.paragraph_text import ParagraphText
from secretariat.ui.letters.popup import on_screen
from secretariat.ui.letters.row import LetterRow
from secretariat.ui.widgets.basics import column
from secretariat.ui.widgets.panels import ScrollColumn

_GAP = "\n\n"
_EMPTY = "…"  # an empty paragraph would vanish: it waits for its first word
_STILL_EMPTY = re.compile(rf"{_GAP}{_EMPTY}(?={_GAP}|\Z)")
_MOST_PASTED = 60  # paragraphs: the sheet is written anew for each
_HISTORY = 200
_END = 10**6  # of any paragraph
_REDO = QKeySequence("Ctrl+Y")  # as in the menus, on every system
_KEYS = QKeySequence.StandardKey
_CROSSING = {
    _KEYS.MoveToStartOfDocument: -_END,
    _KEYS.MoveToPreviousPage: -3,
    _KEYS.MoveToNextPage: 3,
    _KEYS.MoveToEndOfDocument: _END,
}


class LetterSheet(ScrollColumn):
    """``changed`` after each change of the text. ``template`` is the text as it is kept and printed.

    If it ``tells_origins``, ``origin_asked`` gives the name of a field whose value is to be changed elsewhere.
    """

    has_own_height = True
    changed = Signal()
    origin_asked = Signal(str)
    one_way_typed = Signal(bool)  # in words that only the e-mail has, or the paper; false once both are seen

    def __init__(self, parent: QWidget | None = None, *, is_small: bool = False) -> None:
        """A small one is as high as its text, to stand in a field."""
        self._is_small, self.paper = is_small, QFrame()
        super().__init__(self.paper, parent)
        self.paper.setProperty("panel", "surface")
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self._rows = column(spacing=0) if is_small else column(margins=(16, 12, 16, 16))
        self.paper.setLayout(self._rows)
        self._held: list[LetterRow] = []
        self._values: Mapping[str, Any] = {}
        self._people: Sequence[Mapping[str, Any]] = ()
        self._past: list[tuple[str, int]] = []  # each text with the paragraph that one typed in
        self._undone: list[tuple[str, int]] = []
        self._last = ""
        self._typing_in: LetterRow | None = None
        self._current = 0
        self._one_way = 0, 0
        self._hints: tuple[str, ...] = (_EMPTY,)
        self.tells_origins = False
        self.menu = FieldMenu(self)
        self.take_from(self.menu)

    def take_from(self, offered: FieldList) -> None:
        """Put in what is chosen in a list."""
        offered.chosen.connect(self.insert_field)
        offered.paragraph_chosen.connect(self.insert_paragraph)

    def set_kind(self, kind: WordingKind) -> None:
        """Which kind of letter it is: what « / » offers, and what waits for the words of its writer."""
        self.menu.offer(kind)
        self._hints = (_EMPTY, kind.hint)

    def set_readers(self, values: Mapping[str, Any], people: Sequence[Mapping[str, Any]] = ()) -> None:
        """The merge fields of who is shown, and of all readers, for « 25 sur 182 »."""
        self._values, self._people = values, people
        self.menu.tell({name: str(value) for name, value in values.items() if not isinstance(value, bool)})
        if self._held:
            self._show(self._whole(), self._current)

    def set_template(self, text: str) -> None:
        """Show another text; what was typed before can no longer be taken back."""
        self._past.clear()
        self._undone.clear()
        self._last = text
        self._show(text, 0)
        self.verticalScrollBar().setValue(0)

    def rewrite(self, text: str) -> None:
        """Put another text in the place of this one; Ctrl+Z brings it back."""
        self._restructure(text, 0, -1)

    def template(self) -> str:
        """The text as it stands now, without the paragraphs that are still empty."""
        return _STILL_EMPTY.sub("", self._whole())

    def _whole(self) -> str:
        return "".join(held.source() for held in self._held)

    def editors(self) -> list[ParagraphText]:
        """The paragraphs that can be typed in, from top to bottom."""
        return [held.text for held in self._held if held.text is not None]

    def insert_field(self, name: str) -> None:
        """Put a field where one types."""
        held = self._held[self._current]
        if held.text is not None:
            held.text.insert_field(name)
            held.text.setFocus()

    def embolden(self) -> None:
        """Ctrl+B where one types."""
        if (text := self._held[self._current].text) is not None:
            text.embolden()
            text.setFocus()

    def insert_paragraph(self, text: str) -> None:
        """Put a paragraph below the one that one types in, or in the place of one that still waits for its words; from
        the salutation it goes above the last words."""
        held, editors = self._held[self._current], self.editors()
        is_salutation = len(editors) > 1 and held.text is editors[0]
        if is_salutation:
            held = next(each for each in self._held if each.text is editors[-1])
        before, after, rank = self._texts(held)
        if is_salutation:
            after = held.source() + after
        elif held.text is None or not held.text.is_hint():
            before, rank = before + held.source(), rank + 1
        whole = _GAP.join(filter(None, (before.rstrip(), text, after.lstrip())))
        self._restructure(whole, rank, _END)

    def focus_text(self) -> None:
        """Put the cursor where one types: on what waits for words, else where it was, else at the beginning."""
        editors = self.editors()
        now = self._held[self._current].text if self._held else None
        if wanted := next((each for each in editors if each.is_hint()), now or next(iter(editors), None)):
            wanted.setFocus()

    def _show(self, text: str, current: int, position: int = -1) -> None:
        """Write the paragraphs anew; what is in sight stays there, and so does the line that one types in."""
        seen = self.verticalScrollBar().value()
        for held in self._held:
            held.hide()
            held.deleteLater()
        self._held.clear()
        while self._rows.count():
            self._rows.takeAt(0)
        is_boxed = False
        for paragraph in paragraphs(text) or (Paragraph(()),):
            if paragraph.place is BOX_END:
                is_boxed = False
            held = LetterRow(
                paragraph, self._values, self._people, self._hints, is_boxed=is_boxed, is_small=self._is_small
            )
            is_boxed = is_boxed or paragraph.place is BOX
            self._held.append(held)
            self._rows.addWidget(held)
            held.show()
            self._connect(held)
        self._rows.addStretch(1)
        self._typing_in = None
        self._current = min(current, len(self._held) - 1)
        QCoreApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
        self.verticalScrollBar().setValue(seen)
        held = self._held[self._current]
        if held.text is not None and position >= 0:
            cursor = held.text.textCursor()
            cursor.setPosition(min(position, held.text.document().characterCount() - 1))
            held.text.setTextCursor(cursor)
            held.text.setFocus()
            self._keep_in_sight(held.text)

    def _keep_in_sight(self, text: ParagraphText) -> None:
        """Scroll as far as it takes to see the line that one types in; what is clicked is seen."""
        if not QGuiApplication.mouseButtons():
            QCoreApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
            line = text.cursorRect()
            place = text.viewport().mapTo(self.paper, line.center())
            self.ensureVisible(place.x(), place.y(), 0, line.height())

    def _connect(self, held: LetterRow) -> None:
        held.switched.connect(lambda: self._restructure(self._whole(), self._held.index(held)))
        if held.text is None:
            return
        held.text.installEventFilter(self)
        held.text.typed.connect(lambda: self._typed(held))
        held.text.entered.connect(lambda: self._enter(held))
        held.text.parted.connect(lambda before, after: self._part(held, before, after))
        held.text.joined.connect(lambda: self._join(held))
        held.text.left.connect(lambda step: self._leave(held, step))
        held.text.case_asked.connect(lambda place: self._open_cases(held, place))
        text = held.text
        text.slashed.connect(lambda: self.menu.open_at(text))
        text.tile_asked.connect(lambda name: self._open_origin(text, name))
        text.cursorPositionChanged.connect(lambda: self._keep_in_sight(text))

    def _enter(self, held: LetterRow) -> None:
        if held in self._held:
            self._current = self._held.index(held)

    # Changes, and taking them back

    def _typed(self, held: LetterRow) -> None:
        text = self._whole()
        if text == self._last:
            return
        is_new_word = held.text is not None and held.text.textCursor().block().text()[-1:].isspace()
        if held is not self._typing_in or is_new_word or abs(len(text) - len(self._last)) > 1:
            self._remember()
        self._typing_in = held
        self._last = text
        self.changed.emit()
        place = max(0, held.text.textCursor().position() - 1) if held.text is not None else 0
        if held.text is not None and by_channel(held.nodes(), held.text.path_at(place)):
            self._one_way = self._held.index(held), place
            self.one_way_typed.emit(True)

    def open_ways(self) -> None:
        """Show what the e-mail and the paper say where one last typed for one of them."""
        rank, place = self._one_way
        if rank < len(self._held) and self._held[rank].text is not None:
            self._open_cases(self._held[rank], place, is_of_ways=True)

    def _remember(self) -> None:
        self._past.append((self._last, self._current))
        del self._past[:-_HISTORY]
        self._undone.clear()

    def _restructure(self, text: str, current: int, position: int = 0) -> None:
        if text != self._last:
            self._remember()
            self._last = text
        self._show(text, current, position)
        self.changed.emit()

    def take_back(self) -> None:
        """Undo the last word typed, or the last paragraph cut, joined or switched off."""
        self._replay(self._past, self._undone)

    def bring_back(self) -> None:
        """Redo it."""
        self._replay(self._undone, self._past)

    def _replay(self, source_: list[tuple[str, int]], target: list[tuple[str, int]]) -> None:
        if source_:
            target.append((self._last, self._current))
            self._last, current = source_.pop()
            self._show(self._last, current, _END)
            self.changed.emit()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if self._is_small and watched is self.paper and event.type() == QEvent.Type.LayoutRequest:
            self.setFixedHeight(self.paper.sizeHint().height())
        if isinstance(event, QKeyEvent) and event.type() in (QEvent.Type.KeyPress, QEvent.Type.ShortcutOverride):
            is_undo = event.matches(QKeySequence.StandardKey.Undo)
            if is_undo or event.matches(QKeySequence.StandardKey.Redo) or QKeySequence(event.keyCombination()) == _REDO:
                event.accept()
                if event.type() == QEvent.Type.KeyPress:
                    (self.take_back if is_undo else self.bring_back)()
                return True
            takers = (self.menu.take_key, self._leave_popup, self._paste_paragraphs, self._cross)
            if event.type() == QEvent.Type.KeyPress and any(takes(event) for takes in takers):
                return True
        return super().eventFilter(watched, event)

    def _paste_paragraphs(self, event: QKeyEvent) -> bool:
        """A letter that is pasted from another program keeps its paragraphs; false for anything else."""
        pasted = QGuiApplication.clipboard().text() if event.matches(QKeySequence.StandardKey.Paste) else ""
        lines = [line for line in pasted.splitlines() if line.strip()]
        if not 1 < len(lines) <= _MOST_PASTED:
            return False
        past = [*self._past, (self._last, self._current)]
        for at, line in enumerate(lines, start=1):
            text, data = self._held[self._current].text, QMimeData()
            assert text is not None
            data.setText(f"{line} ")
            text.insertFromMimeData(data)
            if at < len(lines):
                text.keyPressEvent(QKeyEvent(QEvent.Type.KeyPress, Qt.Key.Key_Return, Qt.KeyboardModifier.NoModifier))
        self._past = past[-_HISTORY:]  # one gesture, one step back
        return True

    def _cross(self, event: QKeyEvent) -> bool:
        """The keys that lead through a whole text lead through the letter, not through its paragraph."""
        editors, now = self.editors(), self._held[self._current].text
        step = next((step for keys, step in _CROSSING.items() if event.matches(keys)), 0)
        if step and now is not None:
            text = editors[min(max(0, editors.index(now) + step), len(editors) - 1)]
            text.moveCursor(QTextCursor.MoveOperation.End if step > 0 else QTextCursor.MoveOperation.Start)
            text.setFocus()
            self._keep_in_sight(text)
        return bool(step)

    def _leave_popup(self, event: QKeyEvent) -> bool:
        """Échap leaves what is told of a tile before it leaves the letter."""
        popup = self.window().findChild(OriginPopup)
        if popup is None or event.key() != Qt.Key.Key_Escape:
            return False
        popup.close()
        return True

    # Paragraphs

    def _texts(self, held: LetterRow) -> tuple[str, str, int]:
        """What stands before and after a paragraph, and its rank."""
        rank = self._held.index(held)
        before = "".join(each.source() for each in self._held[:rank])
        return before, "".join(each.source() for each in self._held[rank + 1 :]), rank

    def _part(self, held: LetterRow, first: str, second: str) -> None:
        before, after, rank = self._texts(held)
        gap = held.paragraph.gap or (_GAP if after else "")
        self._restructure(before + held.wrapped(first) + _GAP + (second or _EMPTY) + gap + after, rank + 1)

    def _join(self, held: LetterRow) -> None:
        before, after, rank = self._texts(held)
        above = self._held[rank - 1] if rank else None
        if above is None or above.text is None or above.paragraph.condition or above.paragraph.is_off:
            return
        if held.paragraph.condition or held.paragraph.is_off:
            return
        place = above.text.document().characterCount() - 1
        text = before.rstrip() + (" " if held.inner() and above.inner() else "") + held.inner() + held.paragraph.gap
        self._restructure(text + after, rank - 1, place)

    def _leave(self, held: LetterRow, step: int) -> None:
        editors = self.editors()
        rank = editors.index(held.text) + step if held.text is not None else -1
        if 0 <= rank < len(editors):
            editors[rank].setFocus()
            self.ensureWidgetVisible(editors[rank])

    def _open_origin(self, text: ParagraphText, name: str) -> None:
        """What a tile says here, and where that is changed, until one types on."""
        if not self.tells_origins:
            return
        popup = OriginPopup(name, self._values, self)
        popup.asked.connect(self.origin_asked)
        popup.open_at(on_screen(text))
        text.cursorPositionChanged.connect(popup.close)

    def tell_tile(self) -> None:
        """F2 does what a click does: the cases of the passage beside the cursor, else the same of its tile."""
        text = self._held[self._current].text if self._held else None
        if text is not None:
            place = text.textCursor().position()
            if inside := [each for each in (place, max(0, place - 1)) if text.adapts_at(each)]:
                self._open_cases(self._held[self._current], inside[0])
            elif name := text.tile_at(place) or text.tile_at(place - 1):
                self._open_origin(text, name)

    def _open_cases(self, held: LetterRow, place: int, *, is_of_ways: bool = False) -> None:
        """The cases of a passage, each a field; the text is read anew first, so that the path leads to it."""
        rank = self._held.index(held)
        self._show(self._whole(), rank, place)
        fresh = self._held[rank]
        assert fresh.text is not None
        if not fresh.text.adapts_at(place):
            return
        path = fresh.text.path_at(place)
        path = (is_of_ways and by_channel(fresh.nodes(), path)) or path
        if path == by_channel(fresh.nodes(), path):
            self.one_way_typed.emit(False)
        popup = CasesPopup(fresh.nodes(), path, self._values, self)
        popup.changed.connect(lambda where, text: self._set_case(rank, where, text))
        popup.left.connect(lambda: self._show(self._whole(), rank, place))
        popup.open_at(on_screen(fresh.text))

    def _set_case(self, rank: int, path: str, text: str) -> None:
        held = self._held[rank]
        nodes = with_case(held.nodes(), path, parse(text))
        before, after, _rank = self._texts(held)
        self._restructure(before + held.wrapped(source(nodes)) + held.paragraph.gap + after, rank, -1)
