"""The text of the desk, changed as it reads; its reader's own page stands beside it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QCheckBox, QFrame, QWidget

from secretariat.base.i18n import _, ngettext
from secretariat.mailing.phrases.passages import parse
from secretariat.mailing.phrases.wordings import WordingKind
from secretariat.meetings.phrases.wordings import PROXY
from secretariat.ui import theme
from secretariat.ui.letters.fields import FieldList
from secretariat.ui.letters.paragraph_text import ParagraphText
from secretariat.ui.letters.replacing import ChangedStrip
from secretariat.ui.letters.sheet import LetterSheet
from secretariat.ui.mailing.desk_head import FOOT_HEIGHT
from secretariat.ui.pause import pause
from secretariat.ui.widgets.basics import KeyCap, boxed, button, column, label, line, named, row
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Card, Panel

_PAUSE_MS = 400
_FIELDS_WIDTH = 236


class Adapting(QWidget):
    """Words underlined as those of a passage that adapts."""

    def __init__(self) -> None:
        super().__init__()
        self.setFixedSize(24, 20)

    def paintEvent(self, _event: QPaintEvent) -> None:
        look, painter = theme.current(), QPainter(self)
        painter.setFont(look.font("body"))
        painter.setPen(look.color("text"))
        painter.drawText(self.rect(), int(Qt.AlignmentFlag.AlignHCenter), "abc")
        painter.setPen(QPen(look.color("text2"), 1, Qt.PenStyle.DotLine))
        painter.drawLine(0, self.height() - 2, self.width(), self.height() - 2)
        painter.end()


class TextEditor(QFrame):
    """``typed`` after a pause, ``kept`` when the text is to be gone on with, ``given_up`` when it is not.

    ``original_asked`` when the text as it was delivered is wanted back, ``preview_asked`` when the message is to be
    seen in the place of the letter, or no more, ``newer_asked`` when the model is to be seen as a colleague left it.
    """

    typed = Signal()
    kept = Signal()
    given_up = Signal()
    original_asked = Signal()
    preview_asked = Signal()
    newer_asked = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("panel", "surface")
        self.fields, self.sheet = FieldList(), LetterSheet()
        self.subject = named(ParagraphText(), _("Subject"))
        self.looked_for = SearchField(_("Insert…"), key="/")
        self.looked_for.searched.connect(self.fields.narrow)
        self.looked_for.left_down.connect(self._insert_found)
        said = label(_("The text adapts"), "small")
        adapts = boxed(row(Adapting(), (said, 1), KeyCap("F2"), margins=(16, 10, 12, 10)))
        search = row(self.looked_for, margins=(12, 12, 12, 0))
        self.offered = boxed(column(search, (row(self.fields, margins=(12, 0, 0, 0)), 1), line(), adapts, spacing=6))
        self.offered.setFixedWidth(_FIELDS_WIDTH)
        self.sheet.take_from(self.fields)
        self.sheet.tells_origins = True
        self.fault = ResultStrip("bad", "")
        self.one_way = ResultStrip("warn", "")
        self.one_way.add_action(button(_("See both"), "link", on=self.sheet.open_ways))
        said_apart = _("The e-mail and the letter differ here: you have changed only one of them.")
        self.sheet.one_way_typed.connect(lambda is_so: self.one_way.set_result("warn", said_apart if is_so else ""))
        self.changed = ChangedStrip(self.newer_asked.emit)
        self.original = button(_("Back to the original text"), "quiet", icon="undo", on=self.original_asked.emit)
        self.cancel = button(_("Cancel"), on=self.given_up.emit)
        self.keep = button(_("Keep this text"), "primary", icon="check", on=self.accept)
        self.for_next = QCheckBox(_("For the next ones too"))
        self.insert = button(_("Insert"), icon="plus", on=lambda: self.offered.setVisible(self.insert.isChecked()))
        self.preview = button(_("Preview"), icon="file", on=self.preview_asked.emit)
        self.key = KeyCap("Ctrl+Return")
        for each in (self.insert, self.preview):
            each.setCheckable(True)
        buttons = (self.insert, self.preview, self.for_next, self.cancel, self.keep, self.key)
        foot = boxed(row(self.original, None, *buttons, margins=(16, 0, 16, 0)))
        foot.setFixedHeight(FOOT_HEIGHT)
        self.foot = Panel("surface", margins=(0,), spacing=0)  # below the message beside, too
        self.foot.add(line(), foot)
        self.bold = button(_("Bold"), "quiet", compact=True, on=self.sheet.embolden, tip=_("Bold (Ctrl+B)"))
        self.bold.setFocusPolicy(Qt.FocusPolicy.NoFocus)  # the words stay selected
        title = label(_("Subject"), "small")
        title.setContentsMargins(0, 0, 0, 8)  # the room of a paragraph's line is below its words
        head = row(title, (self.subject, 1), self.bold, spacing=12, margins=(44, 10, 16, 8))
        self._head = boxed(column(head, row(line(), margins=(20, 0)), spacing=0))
        letter = Card(margins=(1, 1, 1, 0), spacing=0)
        letter.add(self._head, (self.sheet, 1))
        around = Panel("window", margins=(24, 16, 24, 0), spacing=0)
        around.add((letter, 1))
        both = row(self.offered, line(vertical=True), (around, 1), line(vertical=True), spacing=0)
        self.setLayout(column(self.fault, self.changed, (both, 1), self.one_way, spacing=0))
        self._values: Mapping[str, Any] = {}
        self._wait = pause(self, _PAUSE_MS, self.typed)
        self.sheet.changed.connect(self._wait.start)
        self.subject.typed.connect(self._wait.start)
        self.subject.installEventFilter(self)

    def eventFilter(self, _watched: QObject, event: QEvent) -> bool:
        """Tab leads from the subject to what waits for words."""
        if isinstance(event, QKeyEvent) and event.type() == QEvent.Type.KeyPress and event.key() == Qt.Key.Key_Tab:
            self.sheet.focus_text()
            return True
        return False

    def open_text(
        self, kind: WordingKind, subject: str, body: str, values: Mapping[str, Any], people: Sequence[Mapping[str, Any]]
    ) -> None:
        """Begin with a text as it reads for somebody; ``people`` are the merge fields of all readers."""
        self.show_fault("")
        self.changed.forget()
        self.one_way.hide()
        self._head.setVisible(kind is not PROXY)  # it goes with another letter
        self.fields.offer(kind)
        self.fields.tell(
            {
                name: ngettext("{count} without", "{count} without", count)
                for name, field in kind.fields.items()
                if field.is_personal and not field.sign and (count := sum(each.get(name) == "" for each in people))
            }
        )
        self.sheet.set_kind(kind)
        self.sheet.set_readers(values, people)
        self.sheet.set_template(body)
        self._values = values
        self.subject.show_nodes(parse(subject), values)

    def set_narrow(self, is_narrow: bool) -> None:
        """On a small window the letter comes first: what can be put into it, and the message, are shown on demand."""
        self.offered.setVisible(not is_narrow or self.insert.isChecked())
        self.insert.setVisible(is_narrow)
        self.preview.setVisible(is_narrow)
        self.key.setVisible(not is_narrow)

    def set_read_only(self, is_read_only: bool) -> None:
        """The same sheet, without a cursor."""
        for part in (self.sheet.paper, self.subject, self.offered, self.bold):
            part.setEnabled(not is_read_only)
        for verb in (self.original, self.keep):
            verb.setVisible(not is_read_only)
        self.cancel.setText(_("Close") if is_read_only else _("Cancel"))

    def offer_next(self, *, is_model: bool, is_asked: bool) -> None:
        """The text can be kept for the next ones too, or as a new model: not unless told, where that ``is_asked``."""
        self.for_next.setChecked(not is_asked)
        self.for_next.setVisible(is_asked)
        self.for_next.setText(_("As a model too") if is_model else _("For the next ones too"))

    def rewrite(self, subject: str, body: str) -> None:
        """Put another text in the place of this one; Ctrl+Z brings it back."""
        self.subject.show_nodes(parse(subject), self._values)
        self.sheet.rewrite(body)

    def _insert_found(self) -> None:
        """Entrée in the search puts the first field that it found where one types."""
        found = self.fields.currentIndex()
        if self.looked_for.text() and found.isValid():
            self.looked_for.clear()
            self.fields.activated.emit(found)

    def texts(self) -> tuple[str, str]:
        """The subject and the text as they stand."""
        return self.subject.source(), self.sheet.template()

    def show_fault(self, text: str) -> None:
        """Say what is wrong in one sentence, or nothing."""
        self.fault.set_result("bad", text)

    def accept(self) -> None:
        """Go on with what is typed."""
        self._wait.stop()
        self.kept.emit()
