"""Navigate to the next item missing from the minutes (F4), and back to the line being edited (Alt+←)."""

from __future__ import annotations

from typing import TYPE_CHECKING

from PySide6.QtCore import QObject
from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QBoxLayout, QMainWindow, QWidget

from secretariat.core.i18n import _
from secretariat.core.routes import (
    IdentitySettingsRoute,
    LiveMeetingRoute,
    MeetingRoute,
    MeetingStep,
    MemberRoute,
    OfficerDetailsRoute,
)
from secretariat.features.meetings.minutes.rows import MinutesEditorData
from secretariat.features.meetings.minutes.rules.completeness_checks import (
    MinutesCheck,
    MinutesFixTarget,
    compute_minutes_checks,
)
from secretariat.features.meetings.ui.minutes.qt_document import CursorPosition
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basic_controls import KeyCap, button, icon_button
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip

if TYPE_CHECKING:
    from secretariat.features.meetings.ui.minutes.editor_screen import MinutesView

_GOALS_OUTSIDE_EDITOR = (
    MinutesFixTarget.ASSOCIATION,
    MinutesFixTarget.ATTENDANCE,
    MinutesFixTarget.SITTING,
    MinutesFixTarget.PERSON,
)


class MissingItemNavigator(QObject):
    """Lead the user through the items missing from minutes, numbered alike in the list, outline and text."""

    def __init__(self, context: UiContext, view: MinutesView) -> None:
        super().__init__(view)
        self._context, self._view = context, view
        self._checks: tuple[MinutesCheck, ...] = ()
        self._checked: tuple[MinutesEditorData, str, bool] | None = None
        self.missing: list[MinutesCheck] = []
        self._current: MinutesCheck | None = None
        self._return_position: CursorPosition | None = None
        self._was_writing = False
        self.bar: ResultStrip | None = None
        for key, call in (("F4", self.go_next), ("Alt+Left", self.go_back)):
            QShortcut(QKeySequence(key), view).activated.connect(call)
        view.missing.item_selected.connect(self.go_to_item)
        view.missing.fix_requested.connect(self.open_fix)
        view.missing.default_accepted.connect(self._apply_default)

    def reset(self) -> None:
        """Clear the missing items and the return position before other minutes are shown."""
        self._current = self._return_position = self._checked = None
        self.missing = []

    def show_page(self, page: MinutesEditorData, body: str, *, is_checked: bool) -> None:
        """Check the text against the meeting's facts and display the missing items.

        ``is_checked`` is false for signed or empty minutes, which are not checked.
        """
        if self._checked is not None and self._checked[0] is page and self._checked[1:] == (body, is_checked):
            return
        self._checked = page, body, is_checked
        self._checks = compute_minutes_checks(page.facts, body, page.check_context, page.entries) if is_checked else ()
        order = {entry.key: rank for rank, entry in enumerate(page.entries)}
        self._checks = tuple(sorted(self._checks, key=lambda check: order.get(check.key, 0)))
        self.missing = [check for check in self._checks if not check.is_met]
        numbers: dict[str, tuple[int, ...]] = {}
        for number, check in enumerate(self.missing, start=1):
            numbers[check.key] = (*numbers.get(check.key, ()), number)
        self._view.text.show_numbers(numbers)
        self._view.outline.show_numbers(numbers)
        self._view.missing.show_checks(self._checks, max(0, self._find_current_index()))

    def _find_current_index(self) -> int:
        reason = self._current.reason if self._current is not None else None
        return next((index for index, check in enumerate(self.missing) if check.reason == reason), -1)

    def go_first(self) -> None:
        """Go to the first missing item."""
        self._current = None
        self.go_next()

    def go_next(self) -> None:
        """Go to the next missing item, or to the first one if the current item has been fixed."""
        if self.missing:
            self.go_to_item((self._find_current_index() + 1) % len(self.missing))

    def go_to_item(self, index: int) -> None:
        """Show a missing item and focus the control that fixes it."""
        view, check = self._view, self.missing[index]
        self._remember_position()
        self._current = check
        view.missing.show_checks(self._checks, index)
        view.text.go_to_fact(check.key)
        view.show_side_panel(view.missing)
        if check.goal is MinutesFixTarget.TEXT and not view.text.isReadOnly():  # missing text can be typed right away
            self.open_fix(check)
        else:
            view.missing.focus_fix_button()

    def open_fix(self, check: MinutesCheck) -> None:
        """Go to the paragraph, dialog or page where a missing item can be fixed."""
        view, detail = self._view, self._view.detail
        if detail is None or view.text.isReadOnly():
            return
        self._remember_position()
        self._current = check
        view.text.setFocus()
        if check.goal not in _GOALS_OUTSIDE_EDITOR:
            view.text.go_to_fact(check.key, to_write=check.goal is MinutesFixTarget.TEXT)
            if check.goal is not MinutesFixTarget.TEXT:
                view.actions_.open_fix(check)
        elif check.goal is MinutesFixTarget.ASSOCIATION:  # opens a dialog over the page
            self._context.go_to(IdentitySettingsRoute())
        else:
            if check.goal is MinutesFixTarget.ATTENDANCE:
                view.step_requested.emit(MeetingStep.ATTEND)
            elif check.person_id is not None:
                self._context.go_to(OfficerDetailsRoute(check.subject_id, check.person_id))
            else:
                self._context.go_to(
                    MemberRoute(check.subject_id)
                    if check.goal is MinutesFixTarget.PERSON
                    else LiveMeetingRoute(detail.id)
                )
            self._show_return_bar(check)

    def _apply_default(self, check: MinutesCheck) -> None:
        if not self._view.text.isReadOnly():
            self._view.text.setFocus()
            self._view.actions_.apply_default(check)

    def _remember_position(self) -> None:
        """Store the line being edited. Moving from one missing item to the next keeps the stored line."""
        text = self._view.text
        was_led = self._was_writing and self._current is not None and self._current.goal is MinutesFixTarget.TEXT
        if self._return_position is None or (text.is_in_free_text() and not was_led):
            self._return_position, self._was_writing = text.capture_position(), text.is_in_free_text()

    def go_back(self) -> None:
        """Return to the line of the minutes that was being edited."""
        view = self._view
        if view.detail is not None and not view.isVisible():
            self._context.go_to(MeetingRoute(view.detail.id, MeetingStep.MINUTES))
        if self._return_position is not None:
            view.show_side_panel()
            view.text.restore_position(self._return_position)
        self._return_position = None

    def hide_return_bar(self) -> None:
        """Hide the « Back to the minutes » bar."""
        if self.bar is not None:
            self.bar.hide()

    def _show_return_bar(self, check: MinutesCheck) -> None:
        """Show a « Back to the minutes » bar above the current page while the minutes are hidden."""
        if self.bar is None:
            self.bar = bar = ResultStrip("info", "")
            self.back = button(_("Back to the minutes"), icon="back", compact=True, on=self.go_back)
            for widget in (self.back, KeyCap("Alt+←"), icon_button("x", _("Close"), on=bar.hide, compact=True)):
                bar.add_action(widget)
            QShortcut(QKeySequence("Alt+Left"), bar).activated.connect(self.go_back)
            _insert_above_pages(self._view, bar)
            self._view.destroyed.connect(bar.deleteLater)
        # names the person
        message = f"{check.text} · {check.hint}" if check.goal is MinutesFixTarget.PERSON else check.text
        self.bar.set_result("info", "" if self._view.isVisible() else message)


def _insert_above_pages(view: QWidget, bar: QWidget) -> None:
    window = view.window()
    layout = ((window.centralWidget() if isinstance(window, QMainWindow) else None) or window).layout()
    assert isinstance(layout, QBoxLayout)
    layout.insertWidget(layout.count() - 1, bar)
