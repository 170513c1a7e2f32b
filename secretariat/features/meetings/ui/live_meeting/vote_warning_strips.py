"""Warn above a vote about what must be settled first: missing candidates, or doubtful advance ballots."""

from __future__ import annotations

from PySide6.QtCore import Signal

from secretariat.core.i18n import _
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.ui.live_meeting.agenda_points import AgendaPoint
from secretariat.features.meetings.voting.advance_vote_text import format_advance_vote_issue
from secretariat.features.meetings.voting.rows import AdvanceVoteIssue
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    wrap_layout,
)
from secretariat.ui.widgets.result_strip import ResultStrip


class NoCandidatesStrip(ResultStrip):
    """Warn that an election item has no candidates and offer to enter them."""

    candidates_requested = Signal()

    def __init__(self) -> None:
        super().__init__("warn")
        self.enter = button(
            _("Enter the candidates…"), "primary", icon="people", large=True, on=self.candidates_requested.emit
        )
        self.add_action(self.enter)

    def show_point(self, point: AgendaPoint | None) -> None:
        """Show the warning only for an election item whose resolution is pending and has no text."""
        item = point.item if point is not None else None
        resolution = point.resolution if point is not None else None
        is_waiting = resolution is not None and resolution.state is ResolutionState.PENDING and not resolution.text
        is_unprepared = is_waiting and item is not None and item.subject is AgendaSubject.ELECTION
        self.set_result(
            "warn",
            _("No candidate is entered for this election") if is_unprepared else "",
            _("Enter the candidates. A plain for-or-against vote elects nobody."),
        )


class DisputedBallotsStrip(ResultStrip):
    """Ask whether doubtful advance ballots count; ``settled`` carries the doubt and the answer."""

    settled = Signal(object, bool)

    def __init__(self) -> None:
        super().__init__("warn")
        self._doubt: AdvanceVoteIssue | None = None
        self.keep = button(_("Count these votes"), icon="check", on=lambda: self.settled.emit(self._doubt, True))
        self.drop = button(_("Do not count them"), icon="x", on=lambda: self.settled.emit(self._doubt, False))
        self.add_action(wrap_layout(column(self.keep, self.drop, spacing=4)))

    def show_doubt(self, doubt: AdvanceVoteIssue | None) -> None:
        """Show a doubt about advance ballots, or hide the strip for None."""
        self._doubt = doubt
        detail = _("The chair decides. The decision will appear in the minutes.")
        if doubt is not None and doubt.set_aside > doubt.votes:
            detail += " " + _(
                "This vote cannot be removed on its own. All {count} votes cast in advance would be discarded.",
                count=doubt.set_aside,
            )
        self.set_result("warn", format_advance_vote_issue(doubt) if doubt is not None else "", detail)

    def act(self) -> bool:
        """Handle Enter: click the focused button of the strip, and return whether there was one."""
        pressed = next((control for control in (self.keep, self.drop) if control.hasFocus()), None)
        if pressed is not None:
            pressed.click()
        return pressed is not None
