"""The minutes of a meeting as a living document: its plan, its page, and what it still lacks (decision 049)."""

from __future__ import annotations

from functools import partial
from pathlib import Path

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QHideEvent, QKeyEvent, QKeySequence, QResizeEvent, QShortcut, QShowEvent
from PySide6.QtWidgets import QWidget

from secretariat.base.formats import long_date, time_text
from secretariat.base.i18n import _
from secretariat.base.progress import Progress
from secretariat.meetings.phrases import OF_MEETING
from secretariat.meetings.rows import MeetingSheet, MinutesRow
from secretariat.meetings.rules import LOCKED_MINUTES, MinutesState
from secretariat.meetings.writing.rows import MinutesPage
from secretariat.meetings.writing.rules.entries import recognised, referred, woven
from secretariat.meetings.writing.rules.joining import Clash, paragraphs, text_of
from secretariat.meetings.writing.rules.minutes import follows_facts
from secretariat.store.changes import Changes
from secretariat.ui import theme
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.icons import set_icon
from secretariat.ui.live import Live
from secretariat.ui.meetings.minutes_actions import MinutesActions
from secretariat.ui.meetings.minutes_guide import MinutesGuide
from secretariat.ui.meetings.minutes_keeping import MinutesKeeper
from secretariat.ui.meetings.minutes_markdown import Line, read, words_of
from secretariat.ui.meetings.minutes_side import MissingList, Plan, missing_text
from secretariat.ui.meetings.minutes_signed import SignedPanel
from secretariat.ui.meetings.minutes_standing import MinutesHeader
from secretariat.ui.meetings.minutes_text import MinutesText
from secretariat.ui.widgets.basics import KeyCap, boxed, button, column, icon_button, line, row, set_shown, stacked
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import EmptyState, Panel, centred
from secretariat.ui.written import pdf_kinds, say_written

_PLAN, _SIDE, _WIDE = 220, 304, 1200
_QUOTED = 90  # letters


def is_text_only(changes: Changes) -> bool:
    """Whether nothing but the text of minutes changed."""
    return changes.tables.keys() == {"minutes"}


class MinutesView(Panel):
    """Nothing typed is lost: it is kept at each pause, and when the page is left.

    ``left`` when the user goes back to the meeting; ``step_asked`` names another part of it, where something is put
    right.
    """

    left = Signal()
    step_asked = Signal(object)

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__("window", margins=(0,), spacing=0, parent=parent)
        self._context, self._app = context, context.opened
        self.sheet: MeetingSheet | None = None
        self.keeper: MinutesKeeper | None = None
        self._page: MinutesPage | None = None
        self._row: MinutesRow | None = None
        self._clashes: list[Clash] = []
        self._opened: QWidget | None = None  # what stands beside the page where there is no room for all
        self.text = MinutesText()
        self.actions_ = MinutesActions(context, self.text, self.keep)
        self.top, self.signed = MinutesHeader(context, self), SignedPanel(context, self)
        self.course = self.top.course
        self.plan, self.missing = Plan(self.text), MissingList()
        self.guide = MinutesGuide(context, self)
        self.plan_button = button(_("Plan"), icon="list", on=lambda: self.open_beside(self.plan, may_close=True))
        self.side_button = button("", icon="alert", on=lambda: self.open_beside(self._side, may_close=True))
        self._key = KeyCap("F4")
        for each in (self.plan_button, self.side_button, self._key):
            self.top.tools.addWidget(each)
        self.begin = button(_("Begin"), "primary", icon="edit", on=self._begin)
        empty = EmptyState("note", _("No sitting is recorded."), _("Write the minutes from the agenda."), (self.begin,))
        self.older = ResultStrip("info", "")
        self.follow_button = button(_("Follow what is recorded"), compact=True, on=self._begin)
        self.older.add_action(self.follow_button)
        self.clash = ResultStrip("warn", "")
        self.keep_mine = button(_("Keep mine"), compact=True, on=lambda: self._settle(is_mine=True))
        self.take_theirs = button(_("Take the other"), compact=True, on=lambda: self._settle(is_mine=False))
        for each in (self.keep_mine, self.take_theirs, icon_button("x", _("Keep both"), on=self._settle, compact=True)):
            self.clash.add_action(each)
        self._middle = stacked(self.text, centred(empty, "window"))
        self._left = boxed(row((self.plan, 1), line(vertical=True), spacing=0))
        self._side = boxed(row(line(vertical=True), (self.missing, 1), (self.signed, 1), spacing=0))
        middle = column(self.older, self.clash, (self._middle, 1), spacing=0)
        self.add(self.top, line(), (row(self._left, (middle, 1), self._side, spacing=0), 1))
        self._facts, self._kept = Live(self, context), Live(self, context)
        self._facts.is_known = is_text_only
        self.top.left.connect(self.left)
        self.top.missing_asked.connect(self.guide.go_first)
        self.plan.gone.connect(self.open_beside)
        self.text.edited.connect(self._edited)
        QShortcut(QKeySequence.StandardKey.Save, self).activated.connect(self.keep)
        theme.current().changed.connect(self._lay_out)

    # What the page of meetings asks

    def open_meeting(self, sheet: MeetingSheet) -> None:
        """Show the minutes of a meeting, or what became of the same one; what was typed for another is kept first."""
        is_other, self.sheet = self.sheet is None or self.sheet.id != sheet.id, sheet
        self.top.open_meeting(sheet)
        self.signed.open_meeting(sheet)
        if is_other:
            if self.keeper is not None:
                self.keeper.leave()
                self.keeper.changed.disconnect(self._show)
                self.keeper.clashed.disconnect(self._clashed)
            self._page, self._row, self._clashes, self._opened = None, None, [], None
            self.text.forget()
            self.guide.forget()
            self.keeper = MinutesKeeper(self._context, sheet.id, self.text.body, self)
            self.keeper.changed.connect(self._show)
            self.keeper.clashed.connect(self._clashed)
            self._kept.ask(lambda app: app.meetings.minutes(sheet.id), self._hear)
            self._facts.ask(lambda app: app.writing.page(sheet.id), self._show_facts)
        self._lay_out()

    @property
    def minutes_state(self) -> MinutesState:
        """As it was read last."""
        sheet = self._page.sitting.meeting if self._page is not None else self.sheet
        return sheet.minutes_state if sheet is not None else MinutesState.NONE

    def keep(self) -> None:
        """Keep what was typed, now."""
        if self.keeper is not None:
            self.keeper.keep()

    def keep_draft(self) -> None:
        """What was typed survives the end of the program."""
        if self.keeper is not None:
            self.keeper.leave()

    def export(self) -> None:
        """Save the minutes as PDF, and offer to open them; of signed ones, the PDF that was archived."""
        sheet = self.sheet
        if sheet is None:
            return
        self.keep()
        called = _("Minutes {reference}", reference=sheet.reference)
        target = self._context.ask_save(
            self, _("Export as PDF"), f"{sheet.today.isoformat()} {called}.pdf", pdf_kinds()
        )
        if target is None:
            return

        def work(progress: Progress) -> Path:
            self._app.register.print_minutes(sheet.id, target, progress)
            return target

        def done(written: Path) -> None:
            say_written(self._context, self, _("“{name}” saved", name=written.name), written)

        act(self._context, work, on_done=done, owner=self, title=_("Minutes"))

    def areas(self) -> list[QWidget]:
        """Where F6 goes."""
        return [each for each in (self.top, self._left, self._middle, self._side) if each.isVisible()]

    # Reading

    def _hear(self, found: MinutesRow) -> None:
        before, self._row = self._row, found
        if before is not None and (before.chaired_by, before.secretary) != (found.chaired_by, found.secretary):
            self._facts.refresh()
        assert self.keeper is not None
        self.keeper.hear(found.body)

    def _show_facts(self, page: MinutesPage) -> None:
        self._page = page
        self._show()

    def _show(self) -> None:
        page, keeper = self._page, self.keeper
        if page is None or keeper is None or keeper.kept is None:
            return
        meeting, is_signed = page.sitting.meeting, self.minutes_state in LOCKED_MINUTES
        is_locked = is_signed or self._app.store.is_read_only
        body = keeper.kept if is_signed else keeper.text
        is_woven = follows_facts(page.facts, body)
        shown = woven(body, page.entries) if is_woven else recognised(body, page.entries) if is_signed else body
        titles = (
            _("Minutes {of_meeting}", of_meeting=_(OF_MEETING[meeting.kind])),
            " · ".join((page.facts.association, long_date(meeting.held_on), meeting.reference)),
        )
        self.text.show_text(shown, page.entries, titles, is_locked=is_locked)
        keeper.shown_as(self.text.body())
        is_empty = not shown.strip() and self.minutes_state is MinutesState.NONE
        was_empty = self._middle.currentIndex() == 1
        self._middle.setCurrentIndex(int(is_empty))
        self.begin.setEnabled(not is_locked)
        if was_empty != is_empty:
            self.take_focus()
        is_older = not (is_woven or is_locked or is_empty)
        self.older.set_result(
            "info", _("This text does not follow the corrections of the sitting.") if is_older else ""
        )
        self.missing.show_additions(() if is_empty else self.actions_.show_page(page, is_woven=is_woven))
        self.guide.show_page(page, body, is_checked=not (is_signed or is_empty))
        self._show_clash()
        self._say_kept()
        self._lay_out()

    def _edited(self) -> None:
        if self.keeper is not None:
            self.keeper.edited()

    def _say_kept(self) -> None:
        assert self.keeper is not None
        saved_at = self._row.saved_at if self._row is not None else None
        if self.text.isReadOnly():
            self.plan.say(_("Text locked"), "lock")
        elif self.keeper.has_failed:
            self.plan.say(_("Kept on this computer only"), "alert")
        else:
            self.plan.say(
                _("Saved at {hour}", hour=time_text(self._context.local(saved_at).time())) if saved_at else ""
            )

    def _begin(self) -> None:
        if self.sheet is not None:
            self.keep()
            act(self._context, partial(self._write_from_facts, self.sheet.id), owner=self)

    def _write_from_facts(self, meeting_id: int, _progress: Progress) -> None:
        self._app.writing.begin_minutes(meeting_id)

    # Two seats

    def _clashed(self, clash: Clash) -> None:
        self._clashes.append(clash)

    def _show_clash(self) -> None:
        """Ask about the first paragraph of which the colleague's version still stands before another."""
        parts = paragraphs(self.text.body()) if self._clashes and not self.text.isReadOnly() else []
        self._clashes = [each for each in self._clashes if each.theirs in parts[:-1]]
        if not self._clashes:
            self.clash.set_result("warn", "")
            return
        words = " ".join(words_of(each.runs) for each in read(self._clashes[0].theirs) if isinstance(each, Line))
        quoted = words if len(words) <= _QUOTED else f"{words[:_QUOTED].rstrip()}…"
        self.clash.set_result(
            "warn", _("A colleague changed the same paragraph."), _("Above yours stands: “{text}”", text=quoted)
        )

    def _settle(self, *, is_mine: bool | None = None) -> None:
        if self._clashes and self.keeper is not None:
            clash, parts = self._clashes.pop(0), paragraphs(self.text.body())
            if is_mine is not None and clash.theirs in parts[:-1]:
                at = parts.index(clash.theirs) + (not is_mine)
                parts[at] = parts[at] if referred(parts[at]) else ""
                self.keeper.replace(text_of(parts))
        self._show_clash()
        self.text.setFocus()

    # Room

    def take_focus(self) -> None:
        """Put the cursor where one goes on."""
        (self.begin if self._middle.currentIndex() else self.text).setFocus()

    def open_beside(self, part: QWidget | None = None, *, may_close: bool = False) -> None:
        """Where there is no room for all, show the plan or the list beside the page, or neither."""
        part = self._side if part is self.missing else part
        self._opened = None if may_close and part is self._opened else part
        self._lay_out()
        if may_close:
            (self.plan.lines.setFocus if self._opened is self.plan else self.take_focus)()

    def _lay_out(self) -> None:
        look, is_signed = theme.current(), self.minutes_state in LOCKED_MINUTES
        is_wide, is_begun = self.width() >= look.px(_WIDE), self._middle.currentIndex() == 0
        self._left.setFixedWidth(look.px(_PLAN) + 1)
        self._side.setFixedWidth(look.px(_SIDE) + 1)
        self._left.setVisible(is_begun and (is_wide or self._opened is self.plan))
        self._side.setVisible(is_begun and (is_wide or self._opened is self._side))
        self.missing.setVisible(not is_signed)
        self.signed.setVisible(is_signed)
        self.top.set_narrow(not is_wide)
        count = len(self.guide.missing)
        self.side_button.setText(_("What comes next") if is_signed else missing_text(count))
        set_icon(self.side_button, "alert" if count else "checkcircle")
        for each, is_shown in ((self.plan_button, True), (self.side_button, True), (self._key, bool(count))):
            set_shown(each, is_shown and is_begun and not is_wide)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._lay_out()

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self.guide.is_back()

    def hideEvent(self, event: QHideEvent) -> None:
        super().hideEvent(event)
        self.keep_draft()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() != Qt.Key.Key_Escape:
            super().keyPressEvent(event)
        elif self._opened is not None and self.plan_button.isVisible():
            self.open_beside()
            self.take_focus()
        else:
            self.left.emit()
