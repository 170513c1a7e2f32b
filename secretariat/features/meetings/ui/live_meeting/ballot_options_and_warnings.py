"""Show the proposals or the slate being voted on, and the warnings above a vote."""

from __future__ import annotations

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QGridLayout

from secretariat.core.i18n import _
from secretariat.features.meetings.rules.subjects_and_standard_resolutions import AgendaSubject
from secretariat.features.meetings.text import format_reasons
from secretariat.features.meetings.ui.live_meeting.meeting_state import AgendaPoint
from secretariat.features.meetings.ui.live_meeting.vote_count_boxes import Swatch, get_choice_color
from secretariat.features.meetings.voting.rows import AdvanceVoteIssue, ElectionRow, ResolutionRow
from secretariat.features.meetings.voting.rules.enums import ResolutionState, VotingMethod
from secretariat.features.meetings.voting.text import format_advance_vote_issue
from secretariat.ui.widgets.basic_controls import (
    Avatar,
    button,
    clear_layout,
    column,
    divider_line,
    label,
    row,
    set_layout_spacing,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip

_MAX_COLUMNS = 4


class VoteProposalsCard(CardPanel):
    """Show the full text of each version, with a toggle for a final vote on the winning one."""

    final_vote_requested = Signal(bool)

    def __init__(self) -> None:
        super().__init__(margins=(20, 10, 16, 6), spacing=0)
        self._layout_key: object = None
        self._has_final = False
        self.title = label("", "strong")
        self.final = button("", "link", compact=True, on=lambda: self.final_vote_requested.emit(not self._has_final))
        self._rows = column(spacing=0)
        self.add(row(self.title, None, self.final), self._rows)
        self.hide()

    def show_versions(self, resolution: ResolutionRow, *, may_change: bool) -> None:
        """List the versions of a resolution, dimming eliminated ones; hide for other voting methods."""
        stage, question = resolution.stage, resolution.question
        self.setVisible(question.way is VotingMethod.VERSIONS)
        self._has_final = question.has_final_vote
        self.title.setText(_("The {count} versions", count=len(question.letters)))
        self.final.setText(
            _("Do without the final vote") if self._has_final else _("Vote also on the one retained, for or against")
        )
        self.final.setVisible(may_change and not stage.is_final)
        if stage == self._layout_key or question.way is not VotingMethod.VERSIONS:
            return
        self._layout_key = stage
        clear_layout(self._rows)
        top = Qt.AlignmentFlag.AlignTop
        for index, letter in enumerate(question.letters):
            is_in = letter in stage.letters
            version_text = question.get_proposal_text(letter)
            text = label(
                version_text if is_in else _("{text} (set aside)", text=version_text),
                "" if is_in else "muted",
                wrap=True,
            )
            text.setMinimumWidth(1)
            if index:
                self._rows.addWidget(divider_line())
            parts = (Swatch(get_choice_color(letter)), top), (label(letter, "strong"), top), (text, 1)
            self._rows.addWidget(wrap_layout(row(*parts, margins=(0, 7, 0, 7))))
        show_added_widgets(self._rows)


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
        item, resolution = (point.item, point.resolution) if point is not None else (None, None)
        is_waiting = resolution is not None and resolution.state is ResolutionState.PENDING and not resolution.text
        is_unprepared = is_waiting and item is not None and item.subject is AgendaSubject.ELECTION
        self.set_result(
            "warn",
            _("No candidate is entered for this election") if is_unprepared else "",
            _("A vote for or against would give nobody a seat."),
        )


class DisputedBallotsStrip(ResultStrip):
    """Ask whether doubtful advance ballots count; ``settled`` carries the doubt and the answer."""

    settled = Signal(object, bool)

    def __init__(self) -> None:
        super().__init__("warn")
        self._doubt: AdvanceVoteIssue | None = None
        self.keep = button(_("Count them"), icon="check", on=lambda: self.settled.emit(self._doubt, True))
        self.drop = button(_("Set them aside"), icon="x", on=lambda: self.settled.emit(self._doubt, False))
        self.add_action(wrap_layout(column(self.keep, self.drop, spacing=4)))

    def show_doubt(self, doubt: AdvanceVoteIssue | None) -> None:
        """Show a doubt about advance ballots, or hide the strip for None."""
        self._doubt, detail = doubt, _("The chair decides, and the minutes say it.")
        if doubt is not None and doubt.set_aside > doubt.votes:
            detail += " " + _(
                "This choice cannot be told from the others: all {count} votes cast in advance would go.",
                count=doubt.set_aside,
            )
        self.set_result("warn", format_advance_vote_issue(doubt) if doubt is not None else "", detail)

    def act(self) -> bool:
        """Handle Enter: click the focused button of the strip, and return whether there was one."""
        pressed = next((control for control in (self.keep, self.drop) if control.hasFocus()), None)
        if pressed is not None:
            pressed.click()
        return pressed is not None


class SlateCard(CardPanel):
    """Show the candidates who are elected together by one vote."""

    def __init__(self) -> None:
        super().__init__(margins=(20, 10, 20, 10), spacing=0)
        self._layout_key: object = None
        self._grid = QGridLayout()
        set_layout_spacing(self._grid, spacing=8)
        self.add(self._grid)
        self.hide()

    def show_list(self, election: ElectionRow | None, *, is_compact: bool) -> None:
        """Show the candidates of a slate, or hide the card if there are none."""
        candidates = election.active_candidates if election is not None else ()
        people = [
            (candidate.name, candidate.organisation, format_reasons(candidate.warnings)) for candidate in candidates
        ]
        self.setVisible(bool(people))
        if (people, is_compact) == self._layout_key:
            return
        self._layout_key, column_count = (people, is_compact), _MAX_COLUMNS - is_compact
        clear_layout(self._grid)
        for index, (name, organisation, warning) in enumerate(people):
            labels = [
                label(name, "medium", wrap=True),
                *([label(organisation, "small", wrap=True)] * bool(organisation)),
            ]
            labels += [label(warning, "small", tone="warn", wrap=True)] if warning else []
            self._grid.addWidget(
                wrap_layout(row(Avatar(name), (column(*labels, spacing=0), 1))), *divmod(index, column_count)
            )
        for index in range(_MAX_COLUMNS):
            self._grid.setColumnStretch(index, int(index < column_count))
        show_added_widgets(self._grid)
