"""The five ways of voting, below the tag that says which one holds: M, then 1 to 5, or a click."""

from __future__ import annotations

from collections.abc import Mapping

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QFrame, QWidget

from secretariat.base.i18n import N_, _
from secretariat.meetings.voting.rules.words import Way
from secretariat.ui.home.cards import RowButton
from secretariat.ui.sitting.digits import typed_digit
from secretariat.ui.widgets.basics import KeyCap, Picture, clear, column, label, row, show_added

_SAID = {
    Way.FOR_AGAINST: ("vote", N_("a resolution, and abstention")),
    Way.VERSIONS: ("split", N_("A, B or C, with a second round if need be")),
    Way.EACH: ("usercheck", N_("each is approved for themselves")),
    Way.WHOLE_LIST: ("people", N_("as many candidates as seats, or rival lists")),
    Way.MENTIONS: ("star", N_("each proposal is judged, the best judged wins")),
}
_WIDTH = 440
_STEPS = {Qt.Key.Key_Down: 1, Qt.Key.Key_Up: -1, Qt.Key.Key_Tab: 1, Qt.Key.Key_Backtab: -1}


class WayList(QFrame):
    """Lies over the vote until a way is ``chosen``, or it is ``left``, or the keyboard goes elsewhere."""

    chosen = Signal(object)
    left = Signal()

    def __init__(self, parent: QWidget) -> None:
        super().__init__(parent)
        self.setProperty("choices", True)
        self.setAccessibleName(_("Way of voting"))
        self.rows: dict[Way, RowButton] = {}
        self._rows = column(spacing=0, margins=(5,))
        self.setLayout(self._rows)
        self.hide()
        application = QApplication.instance()
        assert isinstance(application, QApplication)
        application.focusChanged.connect(self._follow)

    def offer(self, tag: QWidget, now: Way, proposed: Way, barred: Mapping[Way, str], *, of_names: bool) -> None:
        """Open on the way that is ``proposed``; ``barred`` ones say why. An election ``of_names`` has those first."""
        clear(self._rows)
        self.rows = {}
        for number, (way, (icon, hint)) in enumerate(_SAID.items(), start=1):
            name, said = _(way.label), barred.get(way) or _(hint)
            if of_names and way is Way.FOR_AGAINST:
                name, said = _("By names"), _("each ballot bears as many names as there are seats")
            made = self.rows[way] = RowButton()
            tick = [Picture("check", "accent_text", 16)] if way is now else []
            words = column(label(name, "muted" if way in barred else "medium"), label(said, "small"), spacing=0)
            made.setLayout(row(Picture(icon), (words, 1), *tick, KeyCap(str(number)), spacing=12, margins=(10, 4)))
            made.setAccessibleName(name)
            made.setAccessibleDescription(said)
            made.setEnabled(way not in barred)
            made.setMinimumHeight(words.sizeHint().height() + 8)
            made.clicked.connect(lambda _checked=False, chosen=way: self._choose(chosen))
            self._rows.addWidget(made)
        show_added(self._rows)
        room = self.parentWidget()
        assert room is not None
        self.show()
        self._rows.activate()
        self.resize(min(max(_WIDTH, self.sizeHint().width()), room.width()), self.sizeHint().height())
        below = tag.mapTo(room, QPoint(0, tag.height() + 4))
        self.move(
            max(0, min(below.x(), room.width() - self.width() - 8)),
            max(0, min(below.y(), room.height() - self.height())),
        )
        self.raise_()
        self.rows[now if proposed in barred else proposed].setFocus()

    def leave(self) -> None:
        """Close, with nothing changed."""
        self.left.emit()
        self.hide()

    def _choose(self, way: Way) -> None:
        self.leave()
        self.chosen.emit(way)

    def _follow(self, _before: QWidget | None, now: QWidget | None) -> None:
        if now is not None and not self.isHidden() and not self.isAncestorOf(now):
            self.hide()

    def focusNextPrevChild(self, is_next: bool) -> bool:
        rows = [each for each in self.rows.values() if each.isEnabled()]
        at = next((at for at, each in enumerate(rows) if each is self.focusWidget()), 0)
        rows[(at + (1 if is_next else -1)) % len(rows)].setFocus()
        return True

    def keyPressEvent(self, event: QKeyEvent) -> None:
        digit, key = typed_digit(event), Qt.Key(event.key())
        if digit and 1 <= int(digit) <= len(self.rows):
            list(self.rows.values())[int(digit) - 1].click()
        elif key in _STEPS:
            self.focusNextPrevChild(_STEPS[key] > 0)
        elif key == Qt.Key.Key_Escape:
            self.leave()
        elif event.text().isalpha():  # « M », a pause, « orel »: somebody arrives after all
            self.leave()
            event.ignore()
        elif not digit:
            event.ignore()
