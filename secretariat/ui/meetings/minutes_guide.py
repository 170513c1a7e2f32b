"""F4 leads to the next thing that the minutes lack, in the page or elsewhere; Alt+← leads back to the same line."""

from __future__ import annotations

from typing import TYPE_CHECKING

from PySide6.QtCore import QObject
from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QBoxLayout, QMainWindow, QWidget

from secretariat.base.i18n import _
from secretariat.directory.places import Identity, MeetingStep, OneMeeting, OneMember, Particulars, Sitting
from secretariat.meetings.writing.rows import MinutesPage
from secretariat.meetings.writing.rules.checker import Check, Goal, checks
from secretariat.ui.context import UiContext
from secretariat.ui.meetings.minutes_document import Place
from secretariat.ui.widgets.basics import KeyCap, button, icon_button
from secretariat.ui.widgets.notices import ResultStrip

if TYPE_CHECKING:
    from secretariat.ui.meetings.minutes import MinutesView

_ELSEWHERE = (Goal.ASSOCIATION, Goal.ATTENDANCE, Goal.SITTING, Goal.PERSON)


class MinutesGuide(QObject):
    """Numbers what is ``missing`` alike in the list, the plan and the page."""

    def __init__(self, context: UiContext, view: MinutesView) -> None:
        super().__init__(view)
        self._context, self._view = context, view
        self._checks: tuple[Check, ...] = ()
        self._checked: tuple[MinutesPage, str, bool] | None = None
        self.missing: list[Check] = []
        self._current: Check | None = None
        self._left_at: Place | None = None
        self._was_writing = False
        self.bar: ResultStrip | None = None
        for key, call in (("F4", self.go_next), ("Alt+Left", self.come_back)):
            QShortcut(QKeySequence(key), view).activated.connect(call)
        view.missing.gone_to.connect(self.go)
        view.missing.mended.connect(self.mend)
        view.missing.taken.connect(self._take)

    def forget(self) -> None:
        """Other minutes are shown."""
        self._current = self._left_at = self._checked = None
        self.missing = []

    def show_page(self, page: MinutesPage, body: str, *, is_checked: bool) -> None:
        """Check a text against its facts, unless it is signed or not begun."""
        if self._checked is not None and self._checked[0] is page and self._checked[1:] == (body, is_checked):
            return
        self._checked = page, body, is_checked
        self._checks = checks(page.facts, body, page.known, page.entries) if is_checked else ()
        order = {each.key: rank for rank, each in enumerate(page.entries)}
        self._checks = tuple(sorted(self._checks, key=lambda each: order.get(each.key, 0)))
        self.missing = [each for each in self._checks if not each.is_met]
        numbers: dict[str, tuple[int, ...]] = {}
        for number, each in enumerate(self.missing, start=1):
            numbers[each.key] = (*numbers.get(each.key, ()), number)
        self._view.text.show_numbers(numbers)
        self._view.plan.show_numbers(numbers)
        self._view.missing.show_checks(self._checks, max(0, self._place_of_current()))

    def _place_of_current(self) -> int:
        asked = self._current.reason if self._current is not None else None
        return next((at for at, each in enumerate(self.missing) if each.reason == asked), -1)

    def go_first(self) -> None:
        self._current = None
        self.go_next()

    def go_next(self) -> None:
        """To the thing after the one gone to last; to the first one once that is put right."""
        if self.missing:
            self.go((self._place_of_current() + 1) % len(self.missing))

    def go(self, at: int) -> None:
        """Show a missing thing, with the cursor on what puts it right."""
        view, check = self._view, self.missing[at]
        self._remember()
        self._current = check
        view.missing.show_checks(self._checks, at)
        view.text.go_to_fact(check.key)
        view.open_beside(view.missing)
        if check.goal is Goal.TEXT and not view.text.isReadOnly():  # what it says to write is typed at once
            self.mend(check)
        else:
            view.missing.show_first()

    def mend(self, check: Check) -> None:
        """Go where a thing is put right."""
        view, sheet = self._view, self._view.sheet
        if sheet is None or view.text.isReadOnly():
            return
        self._remember()
        self._current = check
        view.text.setFocus()
        if check.goal not in _ELSEWHERE:
            view.text.go_to_fact(check.key, to_write=check.goal is Goal.TEXT)
            if check.goal is not Goal.TEXT:
                view.actions_.mend(check)
        elif check.goal is Goal.ASSOCIATION:  # a sheet over the page
            self._context.go_to(Identity())
        else:
            if check.goal is Goal.ATTENDANCE:
                view.step_asked.emit(MeetingStep.ATTEND)
            elif check.person_id is not None:
                self._context.go_to(Particulars(check.subject_id, check.person_id))
            else:
                self._context.go_to(OneMember(check.subject_id) if check.goal is Goal.PERSON else Sitting(sheet.id))
            self._show_bar(check)

    def _take(self, check: Check) -> None:
        if not self._view.text.isReadOnly():
            self._view.text.setFocus()
            self._view.actions_.take_usual(check)

    def _remember(self) -> None:
        """The line that one writes in; going from one missing thing to the next keeps it."""
        text = self._view.text
        was_led = self._was_writing and self._current is not None and self._current.goal is Goal.TEXT
        if self._left_at is None or (text.is_in_typed() and not was_led):
            self._left_at, self._was_writing = text.place(), text.is_in_typed()

    def come_back(self) -> None:
        """To the line that was left."""
        view = self._view
        if view.sheet is not None and not view.isVisible():
            self._context.go_to(OneMeeting(view.sheet.id, MeetingStep.MINUTES))
        if self._left_at is not None:
            view.open_beside()
            view.text.come_back(self._left_at)
        self._left_at = None

    def is_back(self) -> None:
        """The minutes are on the screen again."""
        if self.bar is not None:
            self.bar.hide()

    def _show_bar(self, check: Check) -> None:
        """Above whatever page is shown, as long as the minutes are not."""
        if self.bar is None:
            self.bar = bar = ResultStrip("info", "")
            self.back = button(_("Back to the minutes"), icon="back", compact=True, on=self.come_back)
            for each in (self.back, KeyCap("Alt+←"), icon_button("x", _("Close"), on=bar.hide, compact=True)):
                bar.add_action(each)
            QShortcut(QKeySequence("Alt+Left"), bar).activated.connect(self.come_back)
            _put_above(self._view, bar)
            self._view.destroyed.connect(bar.deleteLater)
        said = f"{check.text} · {check.place}" if check.goal is Goal.PERSON else check.text  # it names who
        self.bar.set_result("info", "" if self._view.isVisible() else said)


def _put_above(view: QWidget, bar: QWidget) -> None:
    window = view.window()
    layout = ((window.centralWidget() if isinstance(window, QMainWindow) else None) or window).layout()
    assert isinstance(layout, QBoxLayout)
    layout.insertWidget(layout.count() - 1, bar)
