"""The screen of the room: the resolution, the counts from afar, and the quorum; nothing else, and nothing too soon."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QFont, QKeyEvent
from PySide6.QtWidgets import QFrame, QGridLayout, QLabel, QWidget

from secretariat.base.i18n import _
from secretariat.meetings.voting.phrases.proposals import mention_of, others_text, outcome_title, way_text
from secretariat.meetings.voting.rows import ElectionRow, ResolutionRow
from secretariat.meetings.voting.rules.elections import keeps_seat
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.words import CHOICE_LABELS, Choice, ElectionKind, ResolutionState, Way
from secretariat.ui import theme
from secretariat.ui.sitting import words
from secretariat.ui.sitting.agenda import Point, point_line
from secretariat.ui.sitting.boxes import TOKENS
from secretariat.ui.sitting.election_words import elected_text
from secretariat.ui.sitting.resolution import plain_text, shortened
from secretariat.ui.sitting.state import LiveSitting
from secretariat.ui.sitting.vote import VoteView
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import boxed, clear, column, label, row, show_added
from secretariat.ui.widgets.charts import Gauge, Legend

FIGURE_PX = 96
_SHOWN = (Choice.FOR, Choice.AGAINST, Choice.ABSTENTION)
_IN_A_COLUMN, _LONG = 5, 90

Line = tuple[str, str, str, bool]
"""A letter, a text or a name, its figure, and whether it won."""


class RoomScreen(QWidget):
    """A second window for the projector; F11 fills the screen, Échap closes it."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent, Qt.WindowType.Window)
        self.setProperty("panel", "window")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.setWindowTitle(_("Screen of the room"))
        self.resize(QSize(1280, 720).boundedTo(self.screen().availableSize() * 0.9))
        self.place = label("", "sub")
        self.title = label("", "giant", wrap=True)
        self.text = label("", "title", wrap=True)
        self.state = label("", "hero", wrap=True)
        self.figures = {choice: QLabel("0") for choice in _SHOWN}
        self._counts = QWidget()
        counts = row(spacing=48)
        self._counts.setLayout(counts)
        for choice, figure in self.figures.items():
            card = QFrame()
            card.setProperty("panel", "card")
            word = label(_(CHOICE_LABELS[choice]), "hero")
            set_prop(word, tone=_TONES[choice])
            card.setLayout(column(word, figure, spacing=0, margins=(24, 16, 24, 16)))
            counts.addWidget(card, 1)
        self.lines: Sequence[Line] = ()
        self._lines = QGridLayout()
        self._lines.setHorizontalSpacing(48)
        self.progress = label("", "title", wrap=True)
        self.gauge = Gauge(226)
        self.legend = Legend()
        said = column(None, self.state, self.progress, self.legend)
        foot = row((said, 1), (self.gauge, Qt.AlignmentFlag.AlignBottom), spacing=32)
        self.setLayout(
            column(
                self.place,
                self.title,
                self.text,
                None,
                self._counts,
                self._lines,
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
                f"font-size: {look.px(FIGURE_PX)}px; font-weight: 600; color: {look.hex(TOKENS[choice])};"
            )

    def show_live(self, live: LiveSitting, vote: VoteView | None, point: Point | None, points: Sequence[Point]) -> None:
        """Show what the room may see: of a secret or electronic vote, no count before its end."""
        quorum = live.quorum
        self.gauge.set_gauge(
            words.quorum_parts(quorum),
            total=max(quorum.base, 1),
            threshold=quorum.threshold or 0,
            figure=str(quorum.counted),
            caption=words.quorum_unit(quorum),
            sentence=words.margin_sentence(quorum),
        )
        self.legend.set_parts(words.quorum_parts(quorum))
        entry = vote.entry if vote is not None else None
        self.place.setText(live.sheet.meeting.title)
        is_between = point is None or not (point.is_done or point.is_running)
        self.progress.setText(_last_result(points) if is_between else "")
        if vote is None or entry is None:
            self.title.setText(point.title if point is not None else live.sheet.meeting.title)
            self.text.clear()
            self.state.setText(words.margin_sentence(quorum))
            self._counts.hide()
            self._show_election(point.election if point is not None and live.sheet.opened_at else None, live)
            return
        resolution = entry.sheet.resolution
        figures = resolution.figures
        self.place.setText(
            _("{meeting} · resolution {number}", meeting=live.sheet.meeting.title, number=resolution.number)
        )
        self.title.setText(resolution.title)
        self.text.setText(shortened(plain_text(resolution.text)) if resolution.text else "")
        is_shown = figures is not None or (resolution.state is ResolutionState.OPEN and not entry.is_secret)
        tally = figures.tally if figures is not None else entry.tally()
        self._counts.setVisible(is_shown and not resolution.stage.boxes)
        self._show_lines(_proposals(resolution, tally if is_shown else None))
        if vote.whole is not None:
            self.text.setText(", ".join(each.name for each in vote.whole.standing))
        if is_shown and resolution.stage.boxes:
            self.progress.setText(others_text(tally))
        elif resolution.state is ResolutionState.OPEN and not is_shown:
            self.progress.setText(words.ballots_text(max(entry.sheet.voted_votes, tally.total), entry.voters.votes))
        self._show_counts(tally if is_shown else Tally())
        if figures is not None:
            said = outcome_title(resolution.stage, figures)
            self.state.setText(said if vote.whole is None else _("The list is elected"))
        elif resolution.state is ResolutionState.OPEN:
            self.state.setText(_("The vote is open"))
        else:
            stage = resolution.stage
            self.state.setText(way_text(stage) if stage.way is Way.MENTIONS else words.rule_text(resolution.rule))

    def _show_election(self, election: ElectionRow | None, live: LiveSitting) -> None:
        """Who stands, then the result of a round once it is closed."""
        self._show_lines(_candidates(election) if election is not None else ())
        if election is None or not election.round_rows:
            return
        last = election.round_rows[-1]
        self.state.setText(_("The vote is open") if last.figures is None else elected_text(election))
        if last.figures is None:
            self.progress.setText(words.ballots_text(max(last.voted_votes, last.ballot_count), live.moment.votes))

    def _show_lines(self, lines: Sequence[Line]) -> None:
        if lines == self.lines:
            return
        self.lines = lines
        clear(self._lines)
        across = min(3, -(-len(lines) // _IN_A_COLUMN))
        for at, (letter, text, figure, has_won) in enumerate(lines):
            tone, role = "ok" if has_won else "", "hero" if across == 1 else "title"
            said = label(text, "title" if len(text) > _LONG else role, tone=tone, wrap=True)
            head = [label(letter, role, tone=tone)] if letter else []
            parts = row(*head, (said, 1), label(figure, role, tone=tone), spacing=20)
            side, down = divmod(at, -(-len(lines) // across))
            self._lines.addWidget(boxed(parts), down, side)
        show_added(self._lines)

    def _show_counts(self, tally: Tally) -> None:
        for choice, figure in self.figures.items():
            figure.setText(str(tally.of(choice)))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_Escape:
            if self.isFullScreen():
                self.showNormal()
            else:
                self.close()
        elif event.key() == Qt.Key.Key_F11:
            self.setWindowState(self.windowState() ^ Qt.WindowState.WindowFullScreen)
        else:
            super().keyPressEvent(event)


def _last_result(points: Sequence[Point]) -> str:
    """What was proclaimed last: the window goes on at once, and the room has not read it yet."""
    voted = {each.resolution.figures.at: each for each in points if each.resolution and each.resolution.figures}
    if not voted:
        return ""
    last = voted[max(voted)]
    return _("Last vote, “{title}”: {result}", title=last.title, result=point_line(last))


def _proposals(resolution: ResolutionRow, tally: Tally | None) -> list[Line]:
    """The texts that are voted on; their votes where the room may see them, their mentions once proclaimed."""
    stage, ranking = resolution.stage, resolution.figures.ranking if resolution.figures is not None else None

    def figure(letter: str) -> str:
        if stage.way is Way.MENTIONS:
            return mention_of(stage, ranking, letter) if ranking is not None else ""
        return str(tally.of(letter)) if tally is not None and stage.boxes else ""

    retained = ranking.retained if ranking is not None else ""
    return [(each, shortened(stage.question.text_of(each)), figure(each), each == retained) for each in stage.letters]


def _candidates(election: ElectionRow) -> list[Line]:
    last = next((each for each in election.round_rows[-1:] if each.figures is not None), None)
    lines: dict[object, Line] = {}
    for each in election.standing:
        votes = last.votes.get(each.id) if last is not None else None
        figure = "" if votes is None else str(votes)
        if last is not None and votes is not None and election.kind is ElectionKind.APPROVAL:
            figure = _("{yes} yes, {no} no", yes=votes, no=last.against.get(each.id, 0))
        key, name = (each.list_name,) * 2 if election.kind is ElectionKind.LIST else (each.id, each.name)
        if figure or key not in lines:
            lines[key] = ("", name, figure, keeps_seat(each))
    return list(lines.values())


_TONES = {Choice.FOR: "ok", Choice.AGAINST: "bad", Choice.ABSTENTION: ""}
