"""The middle of the desk: who is being read, which version of the text he gets, and his message or his page."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial

from PySide6.QtCore import QSignalBlocker, QTimer, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QFrame, QPushButton, QWidget

from secretariat.base.i18n import N_, _, ngettext
from secretariat.directory.places import Identity, PageBefore, Signatories
from secretariat.mailing.printing import Remedy
from secretariat.ui import theme
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.mailing.desk_compose import Composed, Joined, Wanted, compose, joined
from secretariat.ui.mailing.desk_mail import MailView
from secretariat.ui.pause import pause
from secretariat.ui.widgets.basics import (
    boxed,
    button,
    clear,
    column,
    icon_button,
    label,
    line,
    named,
    row,
    set_shown,
    stacked,
)
from secretariat.ui.widgets.chips import Segment
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import EmptyState, centred
from secretariat.ui.widgets.pdf_preview import PdfPreview

PAUSE_MS = 150
HEAD = 49  # pixels above what is read
_MOST_SEGMENTS = 3
_BESIDE = 330  # pixels of the head that the arrows, the name and its rank need
_NOBODY, _MAIL, _PAGES = range(3)
_REMEDIES = {
    Remedy.TEXT: (N_("Change the text"), None),
    Remedy.SUBJECT: (N_("Go back and complete it"), PageBefore()),
    Remedy.IDENTITY: (N_("Give the address"), Identity()),
    Remedy.SIGNATORIES: (N_("Add a signatory"), Signatories()),
}


class Versions(QWidget):
    """The versions of the text, each with how many read it; ``chosen`` gives the name of one."""

    chosen = Signal(str)
    changed = Signal()

    def __init__(self) -> None:
        super().__init__()
        self._title = label("", "small")
        self._choice = row()
        self._counts: Mapping[str, int] = {}
        self._segment: Segment | None = None
        self._combo = named(ComboField(), _("Versions of the text"))
        self._combo.setSizeAdjustPolicy(ComboField.SizeAdjustPolicy.AdjustToContents)  # as far as there is room
        self._combo.currentTextChanged.connect(self._combo.setToolTip)
        self._combo.activated.connect(lambda _at: self.chosen.emit(self._combo.value()))
        self.setLayout(row(self._title, self._choice, self._combo))
        self.hide()

    def show_versions(self, counts: Mapping[str, int], title: str) -> None:
        """Offer the first reader of each; nothing where everybody reads the same."""
        set_shown(self, len(counts) > 1)
        self._title.setText(
            title or ngettext("{count} version of the text", "{count} versions of the text", len(counts))
        )
        if counts == self._counts:
            return
        self._counts = dict(counts)
        clear(self._choice)
        self._combo.set_options([(name, f"{count} · {name}") for name, count in counts.items()])
        self._combo.setCurrentIndex(0)
        self._segment = None
        if 0 < len(counts) <= _MOST_SEGMENTS:
            options = [(name, f"{name} {count}") for name, count in counts.items()]
            self._segment = Segment(options, name=_("Versions of the text"))
            self._segment.chosen.connect(self.chosen)
            self._choice.addWidget(self._segment)
        self.changed.emit()

    def mark(self, name: str) -> None:
        """Show which one is being read."""
        if name in self._counts:
            self._combo.set_value(name)
            if self._segment is not None:
                with QSignalBlocker(self._segment):
                    self._segment.choose(name)

    def fit(self, room: int) -> bool:
        """Give up the words before the versions, then the segments for a list; whether ``room`` is enough."""
        part = self._segment if self._segment and self._segment.sizeHint().width() <= room else self._combo
        for each in (self._segment, self._combo):
            if each is not None:
                each.setVisible(each is part)
        left = room - part.sizeHint().width()
        self._title.setVisible(left >= self._title.sizeHint().width() + self._choice.spacing())
        return left >= 0


class MessagePane(QFrame):
    """``stepped`` asks for the next (1) or previous (-1) reader, ``text_asked`` for the text to be changed. What is
    looked at is made after a short pause."""

    stepped = Signal(int)
    text_asked = Signal()

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self.setProperty("panel", "sunken")
        self._context = context
        self._wanted: Wanted | None = None
        self._paged = 0  # whose letter stands on the pages
        self.name, self.place = ElidedLabel("", "strong"), label("", "small")
        self.versions = Versions()
        self.options = icon_button("settings", _("Text, attachments, checks"), kind="secondary")
        self.options.setCheckable(True)
        previous = icon_button("left", _("Previous reader"), on=lambda: self.stepped.emit(-1), steps=True, key="Alt+←")
        following = icon_button("right", _("Next reader"), on=lambda: self.stepped.emit(1), steps=True, key="Alt+→")
        self._beside, self._under = row(self.versions), row(None, margins=(12, 0, 16, 8))
        self._below = boxed(self._under)
        self._below.setProperty("panel", "surface")
        self._below.hide()
        self.versions.changed.connect(self._place_versions)
        bar = boxed(
            row(previous, following, 4, self.name, self.place, None, self._beside, self.options, margins=(12, 0, 16, 0))
        )
        bar.setProperty("panel", "surface")
        bar.setFixedHeight(HEAD - 1)
        self.fault = ResultStrip("bad", "")
        self.change = button(_("Change the text"), "link", icon="edit", on=self._mend)
        self.fault.add_action(self.change)
        self._obstacle, self._remedy = "", Remedy.TEXT
        self.mail = MailView()
        self.pages = PdfPreview(context.runner, has_bar=False)
        self._attached, self._page = ElidedLabel("", "strong"), label("", "small")
        self._back = button(_("Back to the message"), "link", icon="back", on=self.leave_file)
        self._bar = boxed(
            row(
                self._back,
                (self._attached, 1),
                self._page,
                icon_button("left", _("Previous page"), on=lambda: self.pages.turn(-1), compact=True, steps=True),
                icon_button("right", _("Next page"), on=lambda: self.pages.turn(1), compact=True, steps=True),
                margins=(12, 4, 12, 4),
            )
        )
        self.nobody = EmptyState("people", "")
        self._stack = stacked(centred(self.nobody, "sunken"), self.mail, self.pages)
        self.setLayout(column(bar, self._below, line(), self.fault, self._bar, (self._stack, 1), spacing=0))
        self._bar.hide()
        self.pages.page_changed.connect(self._say_page)
        self._wait = pause(self, PAUSE_MS, self._compose)
        self._fit = pause(self, PAUSE_MS, self._size_pages)
        self.mail.file_asked.connect(self._show_file)
        self.mail.text_asked.connect(self.text_asked)
        self.mail.text.clicked.connect(self._write_there)

    def _write_there(self) -> None:
        """A click into a message that is still to be written means to write it."""
        if self.change.isVisible():
            self.text_asked.emit()

    def _place_versions(self) -> None:
        """Beside the name of the reader, or on a line of their own where they would be cut."""
        versions = self.versions
        is_below = not versions.fit(self.width() - theme.current().px(_BESIDE)) and not versions.isHidden()
        if is_below == self._below.isHidden():
            was_hidden = versions.isHidden()
            (self._under if is_below else self._beside).addWidget(versions)
            versions.setHidden(was_hidden)
            self._below.setVisible(is_below)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._place_versions()
        if self._stack.currentIndex() == _PAGES:
            self._fit.start()

    def say_obstacle(self, text: str, remedy: Remedy = Remedy.TEXT) -> None:
        """Say above the message why nothing may leave yet, with a button that leads to where it is put right."""
        self._obstacle, self._remedy = text, remedy
        self.change.setText(_(_REMEDIES[remedy][0]))
        self.fault.set_result("warn", text)

    def _mend(self) -> None:
        if (place := _REMEDIES[self._remedy][1]) is None:
            self.text_asked.emit()
        else:
            self._context.go_to(place)

    def set_brief(self, is_brief: bool) -> None:
        """Keep to what is needed where there is little room."""
        self.mail.set_brief(is_brief)

    def say_place(self, name: str, at: int, count: int) -> None:
        """Say who is being read: « 12 sur 182 »."""
        self.name.setText(name)
        self.name.setMinimumWidth(self.name.fontMetrics().horizontalAdvance(name[:14]))  # before the versions
        self.place.setText(_("{at} of {count}", at=at, count=count) if at else "")

    def say_nobody(self, title: str, text: str, *actions: QPushButton) -> None:
        """What is said where there is no message to show."""
        self.nobody.set_texts(title, text)
        self.nobody.set_actions(actions)

    def show_reader(self, wanted: Wanted | None) -> None:
        """Show what somebody gets, or that nobody is chosen."""
        self._wanted = wanted
        if wanted is None:
            self._wait.stop()
            self._turn_to(_NOBODY)
        else:
            self._wait.start()

    def _compose(self) -> None:
        wanted = self._wanted
        if wanted is not None:
            act(
                self._context, lambda _p: compose(wanted), on_done=self._composed, owner=self, lane="files"
            ).stay_aside()

    def _composed(self, made: Composed) -> None:
        if made.wanted is not self._wanted:
            return
        self.fault.set_result("bad" if made.fault else "warn", made.fault or self._obstacle)
        if made.letter is not None:
            self.mail.show_letter(made.letter, made.wanted.addressee)
            self._turn_to(_MAIL)
            act(
                self._context,
                lambda _p: joined(made.wanted),
                on_done=partial(self._joined, made.wanted),
                owner=self,
                lane="files",
            ).stay_aside()
        elif made.pages:
            reader, before = made.wanted.addressee.party_id, self._paged
            self._show_pages(made.pages, self.pages.page if reader == before else made.wanted.text.page)
            self._paged = reader

    def _joined(self, wanted: Wanted, files: Sequence[Joined]) -> None:
        if wanted is self._wanted:
            self.mail.show_files(files)

    # Pages

    def _show_pages(self, content: bytes, page: int = 1) -> None:
        self._turn_to(_PAGES)
        self.pages.show_pdf(content, max(1, page))
        # Once the room is shared out anew.
        QTimer.singleShot(0, self.pages, self._size_pages)

    def _size_pages(self) -> None:
        (self.pages.fit if self._wanted is not None and self._wanted.is_whole else self.pages.read)()

    def _show_file(self, joined: Joined) -> None:
        """Show the pages of what is attached in the place of the message."""
        if joined.page_count:
            self._show_pages(joined.pages)
            self._attached.setText(joined.label)
            self._back.show()
            self._bar.show()

    def leave_file(self) -> bool:
        """Back to the message from what is attached to it; false when that is not shown."""
        if self._back.isHidden():
            return False
        self._turn_to(_MAIL)
        return True

    def _say_page(self, page: int, count: int) -> None:
        """A letter of one page needs no bar."""
        self._page.setText(_("page {page} of {count}", page=page, count=count))
        self._bar.setVisible(self._stack.currentIndex() == _PAGES and (count > 1 or not self._back.isHidden()))

    def _turn_to(self, page: int) -> None:
        self._attached.setText("")
        self._paged = 0
        self._back.hide()
        self._bar.setVisible(page == _PAGES and self.pages.page_count > 1)
        self._stack.setCurrentIndex(page)
