"""The sheet of Ctrl+K: one field, the answers by group, the chosen one read beside them. The keys stay in the field."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from PySide6.QtCore import QEvent, QObject, QPoint, QRect, Qt, QTimer
from PySide6.QtGui import QGuiApplication, QKeyEvent, QKeySequence, QMouseEvent, QPainter, QPaintEvent, QResizeEvent
from PySide6.QtWidgets import QApplication, QLineEdit, QWidget
from shiboken6 import isValid

from secretariat.base.i18n import _, pgettext
from secretariat.directory.places import NotingCall
from secretariat.search.rows import Answer
from secretariat.search.rules import Group
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.pause import pause
from secretariat.ui.search.actions import Offer
from secretariat.ui.search.finder import Finder, Shown
from secretariat.ui.search.hits import Hit
from secretariat.ui.search.keys import Keys, hint
from secretariat.ui.search.lines import Lines
from secretariat.ui.search.listing import Listing
from secretariat.ui.search.panel import WIDTH, Reading
from secretariat.ui.widgets.basics import Picture, boxed, column, label, line, row
from secretariat.ui.widgets.chips import ChipBar
from secretariat.ui.widgets.panels import Panel

_WIDEST, _LOWEST, _HIGHEST, _TOP, _EDGE = 1_040, 320, 660, 36, 24
_NARROW = 1_100
_KEPT_MS = 60_000
_READ_MS = 90  # the panel waits for the end of a word
_ALL = "all"
_WRITTEN = frozenset(range(0x100)) - {Qt.Key.Key_C, Qt.Key.Key_K}  # keys that only the field answers
_STEPS = {Qt.Key.Key_Down: 1, Qt.Key.Key_Up: -1, Qt.Key.Key_PageDown: 8, Qt.Key.Key_PageUp: -8}


class SearchSheet(QWidget):
    """Lies over the whole window, which it dims; no window of its own, so that no key typed after Ctrl+K is lost."""

    _window: Any = None  # while Python collects the window, Qt still tells it of events

    def __init__(self, context: UiContext, window: Any) -> None:
        super().__init__(window)
        self.hide()
        self._context = context
        self._before: QWidget | None = None  # what had the keyboard
        self._shown, self._counted = Shown(Listing(())), dict[Group, int]()
        self._group: Group | None = None  # the only one that is shown
        self._is_by_hand = self._is_reading_panel = False
        self._wish: Callable[[], object] | None = None  # a key that came before any answer
        self.finder = Finder(context, self, window.menus)
        self.field = QLineEdit()  # its edge stands around it, and is not painted again at each key
        self.field.setPlaceholderText(_("A name, a number, a word of the minutes, what you want to do"))
        self.field.setAccessibleName(self.field.placeholderText())
        self.field.setProperty("asking", True)
        self.field.setMaxLength(200)
        self.chips = ChipBar()
        self.chips.add_state(_ALL, _("All"))
        short = {
            Group.PHONES: _("Telephones"),
            Group.PEOPLE: _("Members"),
            Group.MINUTES: pgettext("step", "Minutes"),
            Group.OCCASIONS: pgettext("events", "Gatherings"),
            Group.WORKS: _("Projects"),
        }
        for group in Group:
            self.chips.add_state(group, short.get(group) or _(group.label)).hide()
        for key in (_ALL, *Group):
            self.chips.chip(key).setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self._tab = hint("Tab", pgettext("key", "filter"))
        self.said = label("", "muted", wrap=True)
        self.said.setContentsMargins(20, 12, 20, 4)
        self.said.setSizePolicy(self.said.sizePolicy().horizontalPolicy(), self.said.sizePolicy().Policy.Preferred)
        self.said.setWordWrap(True)
        self.said.hide()
        self.lines, self.reading, self.keys = Lines(context.today), Reading(context), Keys()
        self._list = boxed(column(self.said, (self.lines, 1), spacing=0))
        self._rule = line(vertical=True)
        asking = Panel("asking", margins=(7, 0))
        asking.add(row(Picture("search"), (self.field, 1), spacing=12))
        self._head = boxed(column(asking, row(self.chips, None, self._tab), spacing=10, margins=(16, 16, 16, 12)))
        self.frame = Panel("dialog", margins=(0,), spacing=0, parent=self)
        self.frame.setAccessibleName(_("Search everywhere"))
        middle = row((self._list, 1), self._rule, self.reading, spacing=0)
        self.frame.add(self._head, line(), (middle, 1), line(), self.keys)
        self._read_soon = pause(self, _READ_MS, self._read)
        self._forget_soon = pause(self, _KEPT_MS, self.field.clear)
        self._window = window
        self._connect()

    def _connect(self) -> None:
        self.field.textChanged.connect(self._typed)
        self.chips.chosen.connect(self._filter)
        self.finder.changed.connect(self._ask_again)
        self.lines.chosen.connect(self._chosen)
        self.lines.all_asked.connect(self.chips.choose)
        self.lines.opened.connect(self.enter)
        self.reading.opened.connect(self.enter)
        self.reading.copied.connect(self.copy)
        self.reading.noted.connect(self.note_call)
        self.reading.followed.connect(self._follow)
        self.reading.grown.connect(self._place)
        self._window.stack.currentChanged.connect(self.leave)
        self._window.installEventFilter(self)

    def open(self, text: str = "") -> None:
        """Come over the page with this text; without one, with what was searched within the last minute."""
        if self.isHidden():
            self._before = QApplication.focusWidget()
            self._forget_soon.stop()
            self._show_all()
            self.finder.catch_up()
            self.finder.look_at(self._window.current_page().menu_in_hand())
            self.setGeometry(self._window.rect())
            self.show()
            self.raise_()
        # Else the page below and its veil are painted again at each key. A change of theme takes it away.
        self.field.setAttribute(Qt.WidgetAttribute.WA_OpaquePaintEvent)
        self.field.setFocus(Qt.FocusReason.ShortcutFocusReason)
        self.field.selectAll()
        self.field.installEventFilter(self)  # before what the window puts on the field that has the keyboard
        if text and text != self.field.text():
            self.field.setText(text)
        else:
            self._ask()
        self._read()

    def leave(self) -> None:
        """Go away, and give the keyboard back."""
        if self.isHidden():
            return
        self._wish = None
        self.hide()
        self._read_soon.stop()
        self._forget_soon.start()
        before, self._before = self._before, None
        if before is not None and isValid(before) and before.isVisible() and before is not self._window.header.search:
            before.setFocus()
        else:
            self._window.current_page().setFocus()
            self._window.current_page().activate()

    # Asking

    def _typed(self, text: str) -> None:
        self._wish = None
        if not text:
            self._show_all()
        if not self.isHidden():
            self._ask()

    def _show_all(self) -> None:
        self._group = None
        self.chips.chip(_ALL).setChecked(True)

    def _filter(self, chip: str) -> None:
        self._group = None if chip == _ALL else Group(chip)
        self._ask()

    def _ask(self) -> None:
        self._is_by_hand = False
        self._show_panel(False)
        self._answer(None)

    def _ask_again(self) -> None:
        """More is known: the line that somebody chose stays chosen, and where it is."""
        if self.isHidden():
            return
        self._answer(self.lines.current if self._is_by_hand else None)
        if self._wish is not None and (self.lines.current is not None or not self.finder.is_reading):
            wish, self._wish = self._wish, None
            if not self._shown.said:  # nobody has read that it is only a guess
                wish()

    def _answer(self, kept: Hit | None) -> None:
        said, was = self._shown.said, self.lines.whole_height
        shown = self._shown = self.finder.shown(self.field.text(), self._group)
        if self._group is not None and self._group not in shown.counts:
            self._show_all()
        self._show_counts()
        if shown.said != said:
            self.said.setText(shown.said)
            self.said.setVisible(bool(shown.said))
        hits = shown.listing.hits
        same = next((at for at, hit in enumerate(hits) if hit.identity == kept.identity), None) if kept else None
        at = same if same is not None else -1 if shown.is_nothing else 0
        self.lines.show_listing(shown.listing, at=at, stays=same is not None)
        self.keys.news.setText(self.finder.news)
        if self.lines.whole_height > was and self.lines.whole_height > self.lines.height():
            self._place()
        self._read_soon.start()

    def _show_counts(self) -> None:
        if (counts := self._shown.counts) == self._counted:
            return
        self._counted = counts
        self.chips.chip(_ALL).set_count(sum(counts.values()) or None)
        for group in Group:
            self.chips.chip(group).setVisible(group in counts)
            if group in counts:
                self.chips.chip(group).set_count(counts[group])

    def _chosen(self) -> None:
        self._is_by_hand = True
        self._read()

    def _read(self) -> None:
        """Show the chosen line in the panel, and the keys that go with it."""
        self._read_soon.stop()
        hit, is_narrow = self.lines.current, self.width() < _NARROW
        self.reading.show_hit(hit)
        is_somebody, is_found = hit is not None and hit.member is not None, hit is not None and hit.answer is not None
        keys = {
            "choose": bool(self.lines.hits),
            "back": self._is_reading_panel,
            "know" if is_somebody else "read": is_narrow and is_found and not self._is_reading_panel,
            "record" if is_somebody else "open": hit is not None,
            "call": is_somebody and self.reading.note.isVisibleTo(self.reading),
            "copy": is_found and not is_somebody,
            "empty" if self.field.text() else "leave": True,
        }
        self.keys.show_keys([name for name, is_shown in keys.items() if is_shown])
        said = ", ".join(filter(None, (hit.title.text, hit.detail.text))) if hit is not None else ""
        self.field.setAccessibleDescription(" ".join(filter(None, (self._shown.said, said))))
        self._place()

    def _show_panel(self, is_alone: bool) -> None:
        """In a narrow window the panel takes the place of the answers."""
        if is_alone != self._is_reading_panel:
            self._is_reading_panel = is_alone
            self._place()
            self._read()

    def _place(self) -> None:
        look, is_narrow = theme.current(), self.width() < _NARROW
        is_alone = is_narrow and self._is_reading_panel
        has_panel = is_alone or not (is_narrow or self._shown.is_nothing)
        width = min(look.px(_WIDEST), self.width() - 2 * _EDGE)
        self._list.setVisible(not is_alone)
        self.lines.opens_at_once = not has_panel
        self._rule.setVisible(has_panel and not is_alone)
        self.reading.setVisible(has_panel)
        self.reading.setFixedWidth(width - 2 if is_alone else look.px(WIDTH))
        self._tab.setVisible(len(self._shown.counts) > 0 and self.chips.sizeHint().width() + 120 < width)
        said = self.said.heightForWidth(width - self.reading.width() * has_panel) if self._shown.said else 0
        inside = max(self.lines.whole_height + said, self.reading.needed_height * has_panel)
        needed = self._head.sizeHint().height() + self.keys.sizeHint().height() + inside + 4
        top = _EDGE if is_narrow else _TOP
        height = min(max(needed, _LOWEST), look.px(_HIGHEST), self.height() - top - _EDGE)
        self.frame.setGeometry(QRect((self.width() - width) // 2, top, width, height))

    # Doing

    def enter(self) -> None:
        """Open the chosen line; before there is any, the first one that comes."""
        if (hit := self.lines.current) is None:
            self._wish = self.enter if self.finder.is_reading else None
            return
        self.finder.remember(hit)
        self.leave()
        found = hit.found
        if isinstance(found, Offer) and found.action is not None and found.menu is not None:
            found.menu.popup(self._window.mapToGlobal(self.frame.geometry().center()), found.action)
            found.menu.setActiveAction(found.action)
        elif isinstance(found, Offer) and found.action is not None:
            QTimer.singleShot(0, found.action, found.action.trigger)
        elif isinstance(found, Answer) and found.passage.file is not None:
            from secretariat.ui.search.documents import open_document

            open_document(self._context, self._window, found.passage.file, found.passage.source.title)
        elif found.place is not None:
            self._context.go_to(found.place)
            if isinstance(found, Offer) and found.way:
                self._context.notify(found.way)

    def note_call(self) -> None:
        """Open the record of who is chosen, with the cursor where the call is noted."""
        hit = self.lines.current
        if hit is None:
            self._wish = self.note_call if self.finder.is_reading else None
        elif hit.member is None:
            self.keys.news.setText(_("Choose who is calling first."))
        else:
            self.finder.remember(hit)
            self.leave()
            self._context.go_to(NotingCall(hit.member.party_id, hit.member.person_id))

    def copy(self) -> None:
        """Put the chosen sentence on the clipboard, with where it stands."""
        if (hit := self.lines.current) is not None and hit.answer is not None:
            QGuiApplication.clipboard().setText(hit.answer.quotation)
            self.keys.news.setText(_("Copied, with its source."))

    def _follow(self, answer: Answer) -> None:
        self.leave()
        self._context.go_to(answer.place)

    def _next_chip(self, by: int) -> None:
        keys = [_ALL, *(group for group in Group if group in self._shown.counts)]
        self.chips.choose(keys[(keys.index(self.chips.current()) + by) % len(keys)])

    # Keys and clicks

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        kind = event.type()
        if self._window is None or self.isHidden():
            return False
        if watched is self._window:
            if isinstance(event, QResizeEvent):
                self.setGeometry(QRect(QPoint(), event.size()))
                self._is_reading_panel &= self.width() < _NARROW
                self._read()
        elif kind == QEvent.Type.ShortcutOverride and isinstance(event, QKeyEvent):
            # No key reaches the page below: Ctrl+Entrée would record what is typed there.
            event.setAccepted(event.key() != Qt.Key.Key_Q)
            return True
        elif kind == QEvent.Type.KeyPress and isinstance(event, QKeyEvent):
            if event.key() in _WRITTEN or not self._answer_key(event):
                self.field.keyPressEvent(event)
            return True
        elif kind in (QEvent.Type.FocusOut, QEvent.Type.FocusIn):
            QTimer.singleShot(0, self, self._take_keyboard)  # a page that was still being read may ask for it
        return False

    def _take_keyboard(self) -> None:
        if not self.isHidden() and self._window.focusWidget() is not self.field:
            self._before = self._window.focusWidget()
            self.field.setFocus()
        self.field.installEventFilter(self)

    def _answer_key(self, event: QKeyEvent) -> bool:
        key, field = Qt.Key(event.key()), self.field
        has_control = bool(event.modifiers() & Qt.KeyboardModifier.ControlModifier)
        if key in _STEPS:
            field.deselect()
            self.lines.step(_STEPS[key])
        elif key in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            if not event.isAutoRepeat():
                self.note_call() if has_control else self.enter()
        elif key in (Qt.Key.Key_Tab, Qt.Key.Key_Backtab):
            self._next_chip(1 if key == Qt.Key.Key_Tab else -1)
        elif key in (Qt.Key.Key_Left, Qt.Key.Key_Escape) and self._is_reading_panel:
            self._show_panel(False)
        elif key == Qt.Key.Key_Right and self.width() < _NARROW and self.lines.current is not None:
            if field.cursorPosition() < len(field.text()) or field.hasSelectedText():
                return False
            self._show_panel(True)
        elif key == Qt.Key.Key_Escape:
            field.clear() if field.text() else self.leave()
        elif event.matches(QKeySequence.StandardKey.Copy) and not field.hasSelectedText():
            self.copy()
        elif key == Qt.Key.Key_K and has_control:
            self._wish = None  # another question is begun
            field.selectAll()
        else:
            return False
        return True

    def mousePressEvent(self, event: QMouseEvent) -> None:
        if not self.frame.geometry().contains(event.position().toPoint()):
            self.leave()

    def paintEvent(self, event: QPaintEvent) -> None:
        painter = QPainter(self)
        painter.fillRect(event.rect(), theme.current().color("scrim"))
        painter.end()
