"""Beside the answers: the chosen passage in its place, or who is calling and what to know before answering."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QFont, QResizeEvent, QTextBlockFormat, QTextCharFormat, QTextCursor
from PySide6.QtWidgets import QSizePolicy, QTextEdit, QWidget

from secretariat.base.formats import day_month
from secretariat.base.i18n import _
from secretariat.directory.places import OneMember
from secretariat.meetings.rules import LOCKED_MINUTES, MinutesState
from secretariat.search.rows import Answer, Source, ToKnow
from secretariat.search.rules import Group
from secretariat.search.rules.excerpts import Marked, marked
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.icons import set_icon
from secretariat.ui.live import Live
from secretariat.ui.meetings.words import minutes_line
from secretariat.ui.search.hits import Hit
from secretariat.ui.widgets.basics import Avatar, Picture, Pill, boxed, button, clear, column, label, row, show_added
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Panel, ScrollColumn

WIDTH = 376
_MARGIN, _INSIDE = 20, 16
_LONGEST_FACT = 80  # letters: three lines at most
_TOP = Qt.AlignmentFlag.AlignTop


class Reading(Panel):
    """``opened``, ``copied`` and ``noted`` when a button is pressed; ``followed`` gives the answer that came of a
    sentence; ``grown`` when it needs another height."""

    opened = Signal()
    copied = Signal()
    noted = Signal()
    followed = Signal(object)
    grown = Signal()

    def __init__(self, context: UiContext) -> None:
        super().__init__("window", margins=(_MARGIN, 16), spacing=10)
        self._context = context
        self._sequel: Answer | None = None
        self._member: OneMember | None = None
        self._avatar = Avatar("", 48)
        self.title, self.subtitle, self.pill = label("", "sub", wrap=True), label("", "small", wrap=True), Pill()
        for each in (self.title, self.subtitle):
            each.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
            each.setWordWrap(True)  # again, for the height that goes with a width
        self.phone, self.email = label(), ElidedLabel()
        self._by_phone = boxed(row(Picture("phone"), self.phone, spacing=6))
        self._by_email = boxed(row(Picture("mail"), (self.email, 1), spacing=6))
        self._reach = boxed(row(self._by_phone, (self._by_email, 100), None, spacing=16))
        self.text = QTextEdit()
        self.text.setProperty("bare", True)
        self.text.setReadOnly(True)
        self.text.setLineWrapMode(QTextEdit.LineWrapMode.FixedPixelWidth)
        self.text.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.text.setAccessibleName(_("Passage"))
        self.text.document().setDocumentMargin(0)
        self.text.setMinimumHeight(18)
        self._card = Panel("card", margins=(_INSIDE, 12))
        self._card.add(self.text)
        self._facts = column(spacing=9)
        self.to_know = Panel("card", margins=(_INSIDE, 12), spacing=9)
        facts = Panel("surface", margins=(0,))
        facts.add(self._facts)
        self._known = ScrollColumn(facts)  # a low window has no room for all that is known of some
        self._known.setMinimumHeight(18)
        self._title = label(_("To know"), "strong")
        self.to_know.add(self._title, self._known)
        self.note = button(_("Note the call"), "primary", icon="phone", on=self.noted.emit)
        self.open = button("", "primary", on=self.opened.emit)
        self.copy = button(_("Copy the sentence"), icon="note", on=self.copied.emit)
        self.sequel = button("", "link", icon="link", on=lambda: self.followed.emit(self._sequel))
        for control in (self.text, self.note, self.open, self.copy, self.sequel):
            control.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        head = row(self._avatar, (column(self.title, self.subtitle, spacing=2), 1), (self.pill, _TOP), spacing=12)
        self._whole = boxed(
            column(
                head,
                self._reach,
                (self._card, 1_000),
                (self.to_know, 1_000),
                row(self.note, self.open, self.copy, None),
                None,
                row(self.sequel, None),
                spacing=10,
            )
        )
        self.add(self._whole)
        self._whole.hide()
        self._live = Live(self, context)

    @property
    def needed_height(self) -> int:
        """That shows all of it, at its usual width."""
        inner = self._whole.layout()
        if inner is None or self._whole.isHidden():
            return 0
        more = sum(
            each.maximumHeight() - each.minimumHeight() for each in (self.text, self._known) if each.isVisibleTo(self)
        )
        return inner.minimumHeightForWidth(theme.current().px(WIDTH) - 2 * _MARGIN) + more + 32

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit_facts()

    def show_hit(self, hit: Hit | None) -> None:
        """Show what a line is; nothing without one."""
        self._whole.setVisible(hit is not None)
        member = hit.member if hit is not None else None
        self._ask(member)
        if hit is None:
            return
        answer = hit.answer
        passage = answer.passage if answer is not None else None
        source = passage.source if passage is not None else Source(hit.title.text, hit.detail.text)
        self.title.setText(source.title)
        self.subtitle.setText(source.subtitle)
        self._show_minutes(source.minutes)
        self._avatar.set_name(source.title)
        self._avatar.setVisible(member is not None)
        phone, email = (answer.called[0], answer.passage.email) if answer is not None else ("", "")
        self.phone.setText(phone)
        self.email.setText(email)
        for part, said in ((self._by_phone, phone), (self._by_email, email), (self._reach, phone + email)):
            part.setVisible(bool(said))
        self._show_text(answer)
        may_note = member is not None and not hit.is_greyed and not self._context.opened.store.is_read_only
        self.note.setVisible(may_note)
        is_sentence = passage is not None and not passage.title
        self.copy.setVisible(is_sentence)
        self.open.setText(_("Open the record") if member else _("Open at this place") if is_sentence else _("Open"))
        theme.set_prop(self.open, kind="secondary" if may_note else "primary")
        set_icon(self.open, "user" if member else hit.icon)
        self._sequel = self._context.opened.search.sequel(answer) if answer is not None else None
        self.sequel.setVisible(self._sequel is not None)
        if self._sequel is not None and (day := self._sequel.passage.day) is not None:
            said = _(
                "What came of it: decision of {day}, {state}",
                day=day_month(day, self._context.today()),
                state=self._sequel.passage.state.lower(),
            )
            self.sequel.setText(said)
        self.grown.emit()

    def _show_minutes(self, state: MinutesState | None) -> None:
        if state is None or state is MinutesState.NONE:
            self.pill.set_state("")
        else:
            self.pill.set_state(minutes_line(state), *(("ok", "done") if state in LOCKED_MINUTES else ("warn", "part")))

    def _show_text(self, answer: Answer | None) -> None:
        said = answer.around if answer is not None and answer.passage.group is not Group.PEOPLE else ()
        heading = answer.passage.heading or answer.passage.title if answer is not None and said else ""
        if answer is not None and heading == answer.passage.source.title:
            heading = ""
        self._card.setVisible(bool(said))
        self.text.clear()
        cursor, block = QTextCursor(self.text.document()), QTextBlockFormat()
        block.setLineHeight(130, QTextBlockFormat.LineHeightTypes.ProportionalHeight.value)
        cursor.setBlockFormat(block)
        block.setTopMargin(6)
        for at, each in enumerate((*([marked(heading, answer.question)] if answer and heading else ()), *said)):
            if at:
                cursor.insertBlock(block)
            _write(cursor, each, is_strong=bool(heading) and not at)
        self._fit_text()

    def _fit_text(self) -> None:
        width = self.width() if self.isVisible() else theme.current().px(WIDTH)
        measured = self.text.document().clone()
        QTextCursor(measured).setBlockFormat(self.text.document().firstBlock().blockFormat())  # a copy loses that one
        measured.setDefaultFont(theme.current().font("body"))
        # Lines are cut as if the scroll bar were there: else, once there, it makes the line for which it stays.
        room = width - 2 * (_MARGIN + _INSIDE + 2) - self.text.verticalScrollBar().sizeHint().width()
        self.text.setLineWrapColumnOrWidth(room)
        measured.setTextWidth(room)
        self.text.setMaximumHeight(max(18, int(measured.size().height()) + 2))
        self._card.setMaximumHeight(self.text.maximumHeight() + 26)

    def _ask(self, member: OneMember | None) -> None:
        if member != self._member:
            self._member = member
            self.to_know.hide()  # never what is known of the one before, under this name
            if member is None:
                self._live.forget()
            else:
                self._live.ask(lambda app: app.search.to_know(member.party_id, member.person_id), self._show_facts)
        elif member is None:
            self.to_know.hide()

    def _show_facts(self, facts: Sequence[ToKnow]) -> None:
        clear(self._facts)
        for fact in facts:
            self._facts.addWidget(_fact(fact))
        show_added(self._facts)
        self.to_know.setVisible(bool(facts))
        self._fit_facts()
        self.grown.emit()

    def _fit_facts(self) -> None:
        room = self.width() - 2 * (_MARGIN + _INSIDE + 2) - self._known.verticalScrollBar().sizeHint().width()
        self._known.setMaximumHeight(max(18, self._facts.heightForWidth(room)))
        self.to_know.setMaximumHeight(self._known.maximumHeight() + self._title.sizeHint().height() + 35)


def _fact(fact: ToKnow) -> QWidget:
    said = label(fact.text if len(fact.text) <= _LONGEST_FACT else f"{fact.text[:_LONGEST_FACT]}…", wrap=True)
    said.setMinimumWidth(40)  # a long word widens nothing
    return boxed(row((Picture(fact.icon, fact.tone), _TOP), (said, 1), (label(fact.when, "small"), _TOP), spacing=10))


def _write(cursor: QTextCursor, said: Marked, *, is_strong: bool) -> None:
    plain, sought = QTextCharFormat(), QTextCharFormat()
    plain.setFontWeight(QFont.Weight.DemiBold if is_strong else QFont.Weight.Normal)
    sought.setFontWeight(QFont.Weight.DemiBold)
    sought.setBackground(theme.current().color("warn_soft"))
    done = 0
    for start, end in said.marks:
        cursor.insertText(said.text[done:start], plain)
        cursor.insertText(said.text[start:end], sought)
        done = end
    cursor.insertText(said.text[done:], plain)
