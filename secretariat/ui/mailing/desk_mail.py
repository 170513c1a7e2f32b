"""An e-mail as its reader sees it: subject, who writes to whom, what is attached, the text."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import takewhile

from PySide6.QtCore import QCoreApplication, QEvent, QSize, Qt, Signal
from PySide6.QtGui import QTextCursor
from PySide6.QtWidgets import QPushButton, QSizePolicy

from secretariat.base.i18n import _, ngettext
from secretariat.documents.letter_parts import Letter
from secretariat.mailing.rows import Addressee
from secretariat.ui import theme
from secretariat.ui.mailing.desk_compose import Joined
from secretariat.ui.mailing.desk_letter import LetterText
from secretariat.ui.widgets.basics import (
    Avatar,
    Picture,
    boxed,
    clear,
    column,
    icon_button,
    label,
    line,
    row,
    set_shown,
    spaced,
)
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Card, Panel, ScrollColumn
from secretariat.ui.widgets.tags import FlowLayout

_WIDEST, _WIDEST_TILE = 760, 240  # two tiles stand side by side on a small window
_AROUND = 48  # pixels that are seen above and below what changed


class FileTile(QPushButton):
    """A file that goes with the message; a click shows its pages."""

    def __init__(self, joined: Joined) -> None:
        super().__init__()
        self.setProperty("kind", "card")
        self.setAutoDefault(False)
        self.setSizePolicy(QSizePolicy.Policy.Maximum, QSizePolicy.Policy.Fixed)
        pages = ngettext("{count} page", "{count} pages", joined.page_count) if joined.page_count else ""
        if joined.page_count and joined.is_own:
            pages = _("{pages} in his name", pages=pages)
        said = column(ElidedLabel(joined.label, "medium"), ElidedLabel(pages or joined.name, "small"), spacing=0)
        self.setLayout(row(Picture("file"), said, spacing=10, margins=(12, 5, 12, 5)))
        self.setAccessibleName(f"{joined.label}, {pages}")
        self.setToolTip(joined.name)

    def sizeHint(self) -> QSize:
        # Qt measures a button by its text, and this one has none.
        layout = self.layout()
        size = layout.sizeHint() if layout is not None else super().sizeHint()
        return QSize(min(size.width(), theme.current().px(_WIDEST_TILE)), size.height())

    def minimumSizeHint(self) -> QSize:
        layout = self.layout()
        return layout.minimumSize() if layout is not None else super().minimumSizeHint()


class MailView(ScrollColumn):
    """``file_asked`` gives a file to look at, ``text_asked`` when the text is to be changed."""

    file_asked = Signal(object)
    text_asked = Signal()

    def __init__(self) -> None:
        holder = Panel("sunken", margins=(0,), spacing=0)
        super().__init__(holder)
        self.subject = label("", "sub", wrap=True)
        self.edit = icon_button("edit", _("Change the text"), on=self.text_asked.emit)
        self._avatar = Avatar("", 36)
        self._sender, self._from = ElidedLabel("", "strong"), ElidedLabel("", "small")
        self._reader, self._to = ElidedLabel("", "strong"), ElidedLabel("", "small")
        self._files = FlowLayout(spacing=8)
        self._files_box = boxed(self._files)
        self.text = LetterText()
        who = column(
            row(self._sender, (self._from, 1)), row(label(_("to"), "small"), self._reader, (self._to, 1)), spacing=1
        )
        self.card = Card(margins=(24, 16, 24, 24), spacing=12)
        self.card.add(
            row((self.subject, 1), (self.edit, Qt.AlignmentFlag.AlignTop)),
            row(self._avatar, (who, 1), spacing=12),
            self._files_box,
            line(),
            self.text,
        )
        self.card.setMaximumWidth(_WIDEST)
        self._around = row(None, (self.card, 100), None, spacing=0)
        holder.add(self._around, None)
        self.set_brief(False)

    def set_brief(self, is_brief: bool) -> None:
        """Where there is little room, little of it is left around the message."""
        spaced(self._around, *((12, 10) if is_brief else (24, 20)), spacing=0)

    def show_sender(self, name: str, address: str) -> None:
        """Say who writes."""
        self._avatar.set_name(name)
        self._sender.setText(name)
        self._from.setText(address)

    def show_letter(self, letter: Letter, addressee: Addressee) -> None:
        """Show the message of somebody from its beginning, or from what changed in it."""
        read, before = (self._to.whole_text(), self.subject.text()), self.text.toPlainText()
        self.subject.setText(letter.subject)
        self._reader.setText(addressee.person or addressee.name)
        self._to.setText(addressee.email)
        self.text.show_letter(letter)
        if read != (addressee.email, letter.subject):
            self.verticalScrollBar().setValue(0)
        elif (now := self.text.toPlainText()) != before:
            same = takewhile(lambda pair: pair[0] == pair[1], zip(before, now, strict=False))
            self._show_place(sum(1 for _pair in same))

    def _show_place(self, place: int) -> None:
        """Scroll to a place of the text once it has its room."""
        QCoreApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
        cursor = QTextCursor(self.text.document())
        cursor.setPosition(min(place, self.text.document().characterCount() - 1))
        line = self.text.viewport().mapTo(self.viewport(), self.text.cursorRect(cursor).center())
        self.ensureVisible(0, line.y() + self.verticalScrollBar().value(), 0, _AROUND)

    def show_files(self, files: Sequence[Joined]) -> None:
        """Show what is attached."""
        clear(self._files)
        for each in files:
            tile = FileTile(each)
            tile.clicked.connect(lambda _checked=False, each=each: self.file_asked.emit(each))
            self._files.addWidget(tile)
        set_shown(self._files_box, bool(files))

    def files(self) -> list[FileTile]:
        """The tiles of what is attached."""
        return self._files_box.findChildren(FileTile)
