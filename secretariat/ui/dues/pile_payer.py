"""Whose cheque it is: a few letters, those who owe first, and Entrée takes the first.

The proposals lie over the screen and never take the keyboard: no key of somebody who types ahead is lost to them.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from heapq import nsmallest
from typing import Any

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, QPoint, QSize, Qt, Signal
from PySide6.QtGui import QFocusEvent, QFontMetrics, QKeyEvent, QPainter
from PySide6.QtWidgets import QFrame, QLineEdit, QStyledItemDelegate, QStyleOptionViewItem, QWidget

from secretariat.application import Application
from secretariat.base.formats import enumeration, money
from secretariat.base.i18n import _, pgettext
from secretariat.base.near import near_names
from secretariat.base.text import bare, search_words, squeeze
from secretariat.dues.rows import PayerRow
from secretariat.dues.rows.piles import Owing
from secretariat.dues.service.payments import PAID
from secretariat.events.rows.places import PlaceRow
from secretariat.store.changes import Changes
from secretariat.ui import theme
from secretariat.ui.dues.payer import begin_words, payer_words
from secretariat.ui.icons import icon
from secretariat.ui.widgets.basics import KeyCap, column, label, line, row
from secretariat.ui.widgets.text_list import TextList

_MOST, _WIDE, _HIGH = 5, 440, 44
_FEW = 100
_NOTHING = Owing()


@dataclass(kw_only=True)
class Known:
    """What the screen has read of who may pay; ``owings`` is nothing until it has."""

    payers: Sequence[PayerRow] = ()
    owings: Mapping[int, Owing] | None = None
    currency: str = "EUR"
    places: Mapping[int, Sequence[PlaceRow]] = field(default_factory=dict)  # that are owed, by party

    def after_payment(self, changes: Changes) -> Callable[[Application], Any] | None:
        """Where nothing but a few payments were made, the other members are not read again."""
        known, code = self.owings, self.currency
        payments, dues = changes.tables.get("payment", frozenset()), changes.tables.get("due", frozenset())
        if known is None or not 0 < len(payments | dues) <= _FEW or changes.tables.keys() - PAID:
            return None
        return lambda app: ({**known, **app.dues.owings_after(payments, dues)}, code)

    def of(self, party_id: int | None) -> Owing:
        """What a member owes; nothing, of a stranger."""
        return (self.owings or {}).get(party_id or 0, _NOTHING)


@dataclass(frozen=True, slots=True, kw_only=True)
class Who:
    """A member, or a name that the file does not know; ``shown`` is what the field says of it."""

    party_id: int | None
    name: str
    shown: str


class _Lines(QStyledItemDelegate):
    """A name, why it is proposed, and at the right what it owes."""

    def sizeHint(self, _option: QStyleOptionViewItem, _index: QModelIndex | QPersistentModelIndex) -> QSize:
        return QSize(1, theme.current().px(_HIGH))

    def paint(
        self, painter: QPainter, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> None:
        look, view, flag = theme.current(), self.parent(), Qt.AlignmentFlag
        assert isinstance(view, TextList)
        if index.row() == view.currentRow():
            painter.fillRect(option.rect, look.color("selected"))
        box, (title, detail, amount) = option.rect.adjusted(8, 6, -8, -5), str(index.data()).split("\n")
        room = box.width() - QFontMetrics(look.font("body", 600)).horizontalAdvance(amount) - 8
        for text, font, colour, place in (
            (title, look.font("bodym"), "text", flag.AlignTop),
            (detail, look.font("small"), "text2", flag.AlignBottom),
            (amount, look.font("body", 600), "text", flag.AlignRight | flag.AlignVCenter),
        ):
            painter.setFont(font)
            painter.setPen(look.color(colour))
            painter.drawText(box, int(place), painter.fontMetrics().elidedText(text, Qt.TextElideMode.ElideRight, room))


class OwingEdit(QLineEdit):
    """``taken`` once ``who`` is chosen, ``dropped`` when one types over it. The proposals lie on ``screen``.

    The second name of a payment has its ``payer``: those whom it paid for before come first, and no stranger is taken.
    """

    taken = Signal()
    dropped = Signal()

    def __init__(self, known: Known, screen: QWidget, payer: OwingEdit | None = None) -> None:
        super().__init__()
        self._known, self._screen, self._payer = known, screen, payer
        self._found: list[Who] = []
        self.who: Who | None = None
        self.setPlaceholderText(_("Name or number"))
        self._sign = self.addAction(icon("people", "text2"), QLineEdit.ActionPosition.LeadingPosition)
        self._frame = QFrame(screen)
        self._frame.setProperty("popup", True)
        self._frame.hide()
        self.proposals = TextList(self._frame)
        self.proposals.setAccessibleName(_("Members found"))
        self.proposals.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.proposals.setStyleSheet("border: 0; padding: 0; background: transparent")
        self.proposals.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.proposals.setItemDelegate(_Lines(self.proposals))
        keys = row(
            KeyCap("Return"),
            label(_("takes the chosen one"), "small"),
            6,
            KeyCap("Up+Down"),
            label(_("choose"), "small"),
            None,
            spacing=6,
            margins=(8, 2),
        )
        self._frame.setLayout(column((self.proposals, 1), line(), keys, spacing=3, margins=(4,)))
        self.proposals.clicked.connect(lambda _index: self.take())
        self.proposals.selectionModel().currentChanged.connect(self._announce_proposal)
        self.textEdited.connect(self._typed)
        self.destroyed.connect(self._frame.deleteLater)
        theme.current().changed.connect(self._recolour)

    def _announce_proposal(self, index: QModelIndex) -> None:
        self.setAccessibleDescription(index.data() or "")

    def _recolour(self) -> None:
        self._sign.setIcon(icon("people", "text2"))

    @property
    def party_id(self) -> int | None:
        """The member who is chosen."""
        return self.who.party_id if self.who is not None else None

    def show_who(self, who: Who | None, text: str = "") -> None:
        """Show who was chosen, or the text that chose nobody yet."""
        self.who = who
        self._close()
        self.setText(who.shown if who is not None else text)
        self.setCursorPosition(0)

    def take(self) -> bool:
        """Take the proposal that is marked; false when none is."""
        at = self.proposals.currentRow()
        if not 0 <= at < len(self._found):
            return False
        self.show_who(self._found[at])
        self.taken.emit()
        return True

    def look_up(self) -> None:
        """Propose those whom the words name; a name that is only near is never taken unseen."""
        known, words, text = self._known, search_words(self.text()), squeeze(self.text())
        if self.who is not None or not words or known.owings is None or not self.hasFocus():
            self._close()
            return
        others = [each for each in known.payers if each.party_id != self._first.party_id]
        found = [
            each
            for each in others
            if all(word in each.search_key or word in known.of(each.party_id).search_key for word in words)
        ]
        payers = nsmallest(_MOST, found, key=lambda each: self._rank(each, words))
        if not found:
            near = near_names(text, (each.name for each in others))
            payers = [each for each in others if each.name in near][: _MOST - 1]
        self._found = [Who(party_id=each.party_id, name=each.name, shown=payer_words(each)) for each in payers]
        lines = [self._line(each, is_near=not found) for each in payers]
        if not found and self._payer is None:
            self._found.append(Who(party_id=None, name=text, shown=text))
            lines.append("\n".join((_("No member: note it all the same"), text, "")))
        self.setAccessibleDescription("")
        self.proposals.set_texts(lines)
        self.proposals.setCurrentRow(0 if found or not payers else -1)
        self._place(len(lines))

    @property
    def _first(self) -> Who:
        return (self._payer and self._payer.who) or Who(party_id=None, name="", shown="")

    def _rank(self, payer: PayerRow, words: Sequence[str]) -> tuple[bool, ...]:
        """Who owes comes first, but not before those whom the words name better: a firm may pay twice."""
        owing, name, sought = self._known.of(payer.party_id), bare(payer.name), "".join(words)
        is_meant = begin_words(words, payer.name) or all(word in owing.search_key for word in words)
        is_named = sought == name or sought.lstrip("0") == bare(payer.number).lstrip("0")
        is_usual = self._first.name in owing.paid_by
        return not is_named, not is_meant, not owing.dues, not is_usual, not name.startswith(sought), sought not in name

    def _line(self, payer: PayerRow, *, is_near: bool) -> str:
        owing, title = self._known.of(payer.party_id), payer_words(payer)
        years = enumeration(list(dict.fromkeys(owing.labels[due_id] for due_id in owing.expected)))
        detail = pgettext("column", "Dues {year}", year=years) if owing.dues else ""
        detail = detail or nothing_expected(self._known, payer.party_id)
        if owing.paid_by and owing.dues:
            name = self._first.name if self._first.name in owing.paid_by else [*owing.paid_by][-1]
            detail = _("Paid for by {name} in {year}", name=name, year=str(owing.paid_by[name]))
        amount = money(owing.amount, self._known.currency) if owing.dues else ""
        return "\n".join((_("{name} (nearby name)", name=title) if is_near else title, detail, amount))

    def _place(self, count: int) -> None:
        look, corner = theme.current(), self.mapTo(self._screen, QPoint(0, self.height() + 2))
        high = min(count * look.px(_HIGH) + look.px(18) + 22, self._screen.height() - corner.y())
        self._frame.setGeometry(corner.x(), corner.y(), max(self.width(), look.px(_WIDE)), high)
        self._frame.setVisible(bool(count))
        self._frame.raise_()

    def _close(self) -> None:
        self._found = []
        self._frame.hide()

    def _typed(self) -> None:
        if self.who is not None:
            self.who = None
            self.dropped.emit()
        self.look_up()

    def focusNextPrevChild(self, is_next: bool) -> bool:
        """Tab takes what is marked too."""
        return (is_next and self.take()) or super().focusNextPrevChild(is_next)

    def focusOutEvent(self, event: QFocusEvent) -> None:
        self._close()
        super().focusOutEvent(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        step = {Qt.Key.Key_Up: -1, Qt.Key.Key_Down: 1}.get(Qt.Key(event.key()))
        if step and self._found:
            self.proposals.setCurrentRow(min(max(self.proposals.currentRow() + step, 0), len(self._found) - 1))
        elif step and self.text():
            self.look_up()
        elif event.key() == Qt.Key.Key_Escape and self._found:
            self._close()
        else:
            super().keyPressEvent(event)


def nothing_expected(known: Known, party_id: int) -> str:
    """Why a member has no due left to pay."""
    if known.of(party_id).owed:
        return _("A cheque is kept for its dues already")
    return _("Owes no dues, but a place") if party_id in known.places else _("Owes nothing")
