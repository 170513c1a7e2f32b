"""Beside the counts of a vote, what it is on: the texts of the versions, or the candidates of a whole list."""

from __future__ import annotations

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QGridLayout

from secretariat.base.i18n import _
from secretariat.meetings.phrases import reasons_text
from secretariat.meetings.rules.subjects import Subject
from secretariat.meetings.voting.phrases import doubt_sentence
from secretariat.meetings.voting.rows import Doubt, ElectionRow, ResolutionRow
from secretariat.meetings.voting.rules.words import ResolutionState, Way
from secretariat.ui.sitting.agenda import Point
from secretariat.ui.sitting.boxes import Swatch, token_of
from secretariat.ui.widgets.basics import Avatar, boxed, button, clear, column, label, line, row, show_added, spaced
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Card

_ACROSS = 4


class VersionsCard(Card):
    """Each version in full; ``final_asked`` tells whether the one retained is to be voted for or against."""

    final_asked = Signal(bool)

    def __init__(self) -> None:
        super().__init__(margins=(20, 10, 16, 6), spacing=0)
        self._shape: object = None
        self._has_final = False
        self.title = label("", "strong")
        self.final = button("", "link", compact=True, on=lambda: self.final_asked.emit(not self._has_final))
        self._rows = column(spacing=0)
        self.add(row(self.title, None, self.final), self._rows)
        self.hide()

    def show_versions(self, resolution: ResolutionRow, *, may_change: bool) -> None:
        """Hidden in other ways of voting; a version that a round left behind is faint."""
        stage, question = resolution.stage, resolution.question
        self.setVisible(question.way is Way.VERSIONS)
        self._has_final = question.has_final_vote
        self.title.setText(_("The {count} versions", count=len(question.letters)))
        self.final.setText(
            _("Do without the final vote") if self._has_final else _("Vote also on the one retained, for or against")
        )
        self.final.setVisible(may_change and not stage.is_final)
        if stage == self._shape or question.way is not Way.VERSIONS:
            return
        self._shape = stage
        clear(self._rows)
        top = Qt.AlignmentFlag.AlignTop
        for at, letter in enumerate(question.letters):
            is_in = letter in stage.letters
            said = question.text_of(letter)
            text = label(said if is_in else _("{text} (set aside)", text=said), "" if is_in else "muted", wrap=True)
            text.setMinimumWidth(1)
            if at:
                self._rows.addWidget(line())
            parts = (Swatch(token_of(letter)), top), (label(letter, "strong"), top), (text, 1)
            self._rows.addWidget(boxed(row(*parts, margins=(0, 7, 0, 7))))
        show_added(self._rows)


class NobodyStands(ResultStrip):
    """Above the vote on an item that is an election, of which nothing was prepared; ``asked`` for its candidates."""

    asked = Signal()

    def __init__(self) -> None:
        super().__init__("warn")
        self.enter = button(_("Enter the candidates…"), "primary", icon="people", large=True, on=self.asked.emit)
        self.add_action(self.enter)

    def show_point(self, point: Point | None) -> None:
        """Hidden on any other point, and where the resolution has a text of its own."""
        item, resolution = (point.item, point.resolution) if point is not None else (None, None)
        is_waiting = resolution is not None and resolution.state is ResolutionState.PENDING and not resolution.text
        is_bare = is_waiting and item is not None and item.subject is Subject.ELECTION
        self.set_result(
            "warn",
            _("No candidate is entered for this election") if is_bare else "",
            _("A vote for or against would give nobody a seat."),
        )


class DoubtStrip(ResultStrip):
    """Above a vote whose ballots cast in advance are in doubt; ``settled`` with the doubt and whether they count."""

    settled = Signal(object, bool)

    def __init__(self) -> None:
        super().__init__("warn")
        self._doubt: Doubt | None = None
        self.keep = button(_("Count them"), icon="check", on=lambda: self.settled.emit(self._doubt, True))
        self.drop = button(_("Set them aside"), icon="x", on=lambda: self.settled.emit(self._doubt, False))
        self.add_action(boxed(column(self.keep, self.drop, spacing=4)))

    def show_doubt(self, doubt: Doubt | None) -> None:
        """Hidden without one."""
        self._doubt, detail = doubt, _("The chair decides, and the minutes say it.")
        if doubt is not None and doubt.set_aside > doubt.votes:
            detail += " " + _(
                "This choice cannot be told from the others: all {count} votes cast in advance would go.",
                count=doubt.set_aside,
            )
        self.set_result("warn", doubt_sentence(doubt) if doubt is not None else "", detail)

    def act(self) -> bool:
        """Entrée on one of its buttons; it chooses nothing from elsewhere."""
        pressed = next((each for each in (self.keep, self.drop) if each.hasFocus()), None)
        if pressed is not None:
            pressed.click()
        return pressed is not None


class ListCard(Card):
    """Who is elected by one vote."""

    def __init__(self) -> None:
        super().__init__(margins=(20, 10, 20, 10), spacing=0)
        self._shape: object = None
        self._grid = QGridLayout()
        spaced(self._grid, spacing=8)
        self.add(self._grid)
        self.hide()

    def show_list(self, election: ElectionRow | None, *, is_compact: bool) -> None:
        """Hidden where nobody stands."""
        standing = election.standing if election is not None else ()
        people = [(each.name, each.organisation, reasons_text(each.warnings)) for each in standing]
        self.setVisible(bool(people))
        if (people, is_compact) == self._shape:
            return
        self._shape, across = (people, is_compact), _ACROSS - is_compact
        clear(self._grid)
        for at, (name, organisation, warning) in enumerate(people):
            said = [label(name, "medium", wrap=True), *([label(organisation, "small", wrap=True)] * bool(organisation))]
            said += [label(warning, "small", tone="warn", wrap=True)] if warning else []
            self._grid.addWidget(boxed(row(Avatar(name), (column(*said, spacing=0), 1))), *divmod(at, across))
        for at in range(_ACROSS):
            self._grid.setColumnStretch(at, int(at < across))
        show_added(self._grid)
