"""Project the resolution, counts and quorum to the room, hiding secret counts until the end."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QFont, QKeyEvent
from PySide6.QtWidgets import QFrame, QGridLayout, QLabel, QWidget

from secretariat.core.i18n import _
from secretariat.core.tones import OptionalTone
from secretariat.features.meetings.rules.vote_enums import CHOICE_LABELS, BallotChoice, ElectionKind, ResolutionState
from secretariat.features.meetings.ui.live_meeting import captions
from secretariat.features.meetings.ui.live_meeting.agenda_column import format_point_status
from secretariat.features.meetings.ui.live_meeting.agenda_points import AgendaPoint
from secretariat.features.meetings.ui.live_meeting.election_captions import format_elected_names
from secretariat.features.meetings.ui.live_meeting.meeting_state import LiveMeetingState
from secretariat.features.meetings.ui.live_meeting.text_summary import shorten_to_first_line, strip_markdown_marks
from secretariat.features.meetings.ui.live_meeting.vote_count_boxes import CHOICE_COLORS
from secretariat.features.meetings.ui.live_meeting.vote_view import VoteView
from secretariat.features.meetings.ui.shared.vote_text import MAIN_CHOICES, build_quorum_segments, format_quorum_margin
from secretariat.features.meetings.voting.rows import ElectionRow
from secretariat.features.meetings.voting.rules.election_winners import keeps_seat
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.text import format_outcome_title
from secretariat.ui import theme
from secretariat.ui.design_tokens import LabelRole
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import clear_layout, column, label, row, show_added_widgets, wrap_layout
from secretariat.ui.widgets.charts import Gauge, Legend

FIGURE_PX = 96
_ROWS_PER_COLUMN = 5
_MAX_COLUMNS = 3
_LONG_TEXT_LENGTH = 90
_TONES: dict[BallotChoice, OptionalTone] = {
    BallotChoice.FOR: "ok",
    BallotChoice.AGAINST: "bad",
    BallotChoice.ABSTENTION: "",
}


class ProjectorLine(NamedTuple):
    """Describe a candidate or a list, with its votes once they are known."""

    name: str
    result: str
    has_won: bool


class ProjectorWindow(QWidget):
    """Show the meeting on a projector. F11 toggles full screen and Escape closes the window."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent, Qt.WindowType.Window)
        self.setProperty("panel", "window")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.setWindowTitle(_("Projector view"))
        self.resize(QSize(1280, 720).boundedTo(self.screen().availableSize() * 0.9))

        self.heading = label("", "sub")
        self.title = label("", "giant", wrap=True)
        self.text = label("", "title", wrap=True)
        self.state = label("", "hero", wrap=True)

        self.figures = {choice: QLabel("0") for choice in MAIN_CHOICES}
        self._counts = QWidget()
        counts = row(spacing=48)
        self._counts.setLayout(counts)
        for choice, figure in self.figures.items():
            card = QFrame()
            card.setProperty("panel", "card")
            choice_label = label(_(CHOICE_LABELS[choice]), "hero")
            set_prop(choice_label, tone=_TONES[choice])
            card.setLayout(column(choice_label, figure, spacing=0, margins=(24, 16, 24, 16)))
            counts.addWidget(card, 1)

        self.lines: Sequence[ProjectorLine] = ()
        self._grid = QGridLayout()
        self._grid.setHorizontalSpacing(48)
        self.progress = label("", "title", wrap=True)
        self.gauge = Gauge(226)
        self.legend = Legend()
        status_column = column(None, self.state, self.progress, self.legend)
        foot = row((status_column, 1), (self.gauge, Qt.AlignmentFlag.AlignBottom), spacing=32)

        self.setLayout(
            column(
                self.heading,
                self.title,
                self.text,
                None,
                self._counts,
                self._grid,
                None,
                foot,
                spacing=16,
                margins=(56, 40, 56, 40),
            )
        )

        theme.current().changed.connect(self._restyle)
        self._restyle()

    def _restyle(self) -> None:
        look = theme.current()
        font = QFont(look.font("giant", 600))
        font.setPixelSize(look.px(FIGURE_PX))
        for choice, figure in self.figures.items():
            figure.setFont(font)
            figure.setStyleSheet(
                f"font-size: {look.px(FIGURE_PX)}px; font-weight: 600; color: {look.hex(CHOICE_COLORS[choice])};"
            )

    def show_live(
        self, live: LiveMeetingState, vote: VoteView | None, point: AgendaPoint | None, points: Sequence[AgendaPoint]
    ) -> None:
        """Show the current point and quorum. Secret and electronic counts stay hidden until proclaimed."""
        quorum = live.quorum
        self.gauge.set_gauge(
            build_quorum_segments(quorum),
            total=max(quorum.base, 1),
            threshold=quorum.threshold or 0,
            figure=str(quorum.counted),
            caption=captions.format_quorum_caption(quorum),
            sentence=format_quorum_margin(quorum),
        )
        self.legend.set_parts(build_quorum_segments(quorum))

        self.heading.setText(live.detail.meeting.title)
        is_between = point is None or not (point.is_done or point.is_running)
        self.progress.setText(_format_last_result(points) if is_between else "")

        if vote is None or vote.entry is None:
            self.title.setText(point.title if point is not None else live.detail.meeting.title)
            self.text.clear()
            self.state.setText(format_quorum_margin(quorum))
            self._counts.hide()
            self._show_election(point.election if point is not None and live.detail.opened_at else None, live)
        else:
            self._show_resolution(live, vote)

    def _show_resolution(self, live: LiveMeetingState, vote: VoteView) -> None:
        entry = vote.entry
        assert entry is not None
        resolution = entry.detail.resolution
        figures = resolution.figures

        self.heading.setText(
            _("{meeting} · resolution {number}", meeting=live.detail.meeting.title, number=resolution.number)
        )
        self.title.setText(resolution.title)
        self.text.setText(shorten_to_first_line(strip_markdown_marks(resolution.text)) if resolution.text else "")

        is_shown = figures is not None or (resolution.state is ResolutionState.OPEN and not entry.is_secret)
        tally = figures.tally if figures is not None else entry.tally()
        self._counts.setVisible(is_shown)
        self._show_lines(())
        if vote.slate is not None:
            self.text.setText(", ".join(candidate.name for candidate in vote.slate.active_candidates))
        if resolution.state is ResolutionState.OPEN and not is_shown:
            self.progress.setText(
                captions.format_ballot_progress(max(entry.detail.voted_votes, tally.total), entry.voters.votes)
            )
        self._show_counts(tally if is_shown else VoteTally())

        if figures is not None:
            outcome = format_outcome_title(figures)
            self.state.setText(outcome if vote.slate is None else _("The list is elected"))
        elif resolution.state is ResolutionState.OPEN:
            self.state.setText(_("The vote is open"))
        else:
            self.state.setText(captions.format_majority_name(resolution.rule))

    def _show_election(self, election: ElectionRow | None, live: LiveMeetingState) -> None:
        """Show the candidates, and the result of the last round once it is closed."""
        self._show_lines(_build_candidate_lines(election) if election is not None else ())
        if election is None or not election.round_rows:
            return

        last = election.round_rows[-1]
        self.state.setText(_("The vote is open") if last.figures is None else format_elected_names(election))
        if last.figures is None:
            self.progress.setText(
                captions.format_ballot_progress(max(last.voted_votes, last.ballot_count), live.snapshot.votes)
            )

    def _show_lines(self, lines: Sequence[ProjectorLine]) -> None:
        if lines == self.lines:
            return
        self.lines = lines
        clear_layout(self._grid)

        column_count = min(_MAX_COLUMNS, _divide_rounding_up(len(lines), _ROWS_PER_COLUMN))
        for index, (text, figure, has_won) in enumerate(lines):
            tone: OptionalTone = "ok" if has_won else ""
            role: LabelRole = "hero" if column_count == 1 else "title"
            text_label = label(text, "title" if len(text) > _LONG_TEXT_LENGTH else role, tone=tone, wrap=True)
            parts = row((text_label, 1), label(figure, role, tone=tone), spacing=20)
            column_index, row_index = divmod(index, _divide_rounding_up(len(lines), column_count))
            self._grid.addWidget(wrap_layout(parts), row_index, column_index)
        show_added_widgets(self._grid)

    def _show_counts(self, tally: VoteTally) -> None:
        for choice, figure in self.figures.items():
            figure.setText(str(tally.get_votes(choice)))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Toggle full screen on F11; on Escape, leave full screen or else close the window."""
        if event.key() == Qt.Key.Key_Escape:
            if self.isFullScreen():
                self.showNormal()
            else:
                self.close()
        elif event.key() == Qt.Key.Key_F11:
            self.setWindowState(self.windowState() ^ Qt.WindowState.WindowFullScreen)
        else:
            super().keyPressEvent(event)


def _divide_rounding_up(dividend: int, divisor: int) -> int:
    return -(-dividend // divisor)


def _format_last_result(points: Sequence[AgendaPoint]) -> str:
    """Describe the last proclaimed vote, since the operator moves on before the room has read it."""
    voted = {point.resolution.figures.at: point for point in points if point.resolution and point.resolution.figures}
    if not voted:
        return ""
    last = voted[max(voted)]
    return _("Last vote, “{title}”: {result}", title=last.title, result=format_point_status(last))


def _build_candidate_lines(election: ElectionRow) -> list[ProjectorLine]:
    """Return a line per candidate or list, with the votes of the last round if it is closed."""
    rounds = election.round_rows
    last = rounds[-1] if rounds and rounds[-1].figures is not None else None

    lines: dict[int | str, ProjectorLine] = {}
    for candidate in election.active_candidates:
        votes = last.votes.get(candidate.id) if last is not None else None
        figure = "" if votes is None else str(votes)
        if last is not None and votes is not None and election.kind is ElectionKind.APPROVAL:
            figure = _("{yes} yes, {no} no", yes=votes, no=last.against.get(candidate.id, 0))

        is_list = election.kind is ElectionKind.LIST
        key = candidate.list_name if is_list else candidate.id
        if figure or key not in lines:
            name = candidate.list_name if is_list else candidate.name
            lines[key] = ProjectorLine(name, figure, keeps_seat(candidate))
    return list(lines.values())
