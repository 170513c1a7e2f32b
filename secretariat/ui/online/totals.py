"""The totals of a tool that tells only who voted: typed, or filled from its result file (picture 30c)."""

from __future__ import annotations

from collections import Counter
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QGridLayout, QLabel, QWidget

from secretariat.base.i18n import _, ngettext
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.online.boxes import Box
from secretariat.meetings.voting.rules.online.polls import BALLOTS, BLANK, NULL, Ground
from secretariat.meetings.voting.rules.online.reading import Reading, votes_in
from secretariat.meetings.voting.rules.online.telling import turnout_text
from secretariat.meetings.voting.rules.online.totals import disagreement, rest_for
from secretariat.ui.online.results import is_shown, poll_title
from secretariat.ui.sitting.digits import CountField
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import KeyCap, boxed, clear, column, label, line, row, show_added, spaced
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Card
from secretariat.ui.widgets.recording import records
from secretariat.ui.widgets.tabbing import set_tab_order

Place = tuple[str, str]
"""The key of a poll, and a college."""


class _Field(CountField):
    def keyPressEvent(self, event: QKeyEvent) -> None:
        if records(event):
            event.ignore()
        else:
            super().keyPressEvent(event)


class TotalsCard(Card):
    """``typed`` gives the key of a poll and its counts by college; ``ended`` by Entrée in the last field."""

    typed = Signal(str, object)
    ended = Signal()
    reached = Signal(object)  # the field that is gone to

    def __init__(self) -> None:
        super().__init__(margins=(16, 12), spacing=8)
        self.turnout = label("", "small")
        self.fields: dict[tuple[str, str, str], CountField] = {}
        self._states: dict[Place, QLabel] = {}
        self._boxes: dict[str, Box] = {}
        self._votes: dict[Place, int] = {}
        self._shape: object = None
        self._polls = column(spacing=8)
        self._hint = boxed(row(KeyCap("R"), (label(_("puts the rest in the box"), "small"), 1)))
        self.add(row(label(_("Totals of the tool"), "sub"), None, self.turnout), self._polls, self._hint)

    def show_reading(self, reading: Reading, ground: Ground, typed: frozenset[str]) -> None:
        """Show the totals; those of the polls that are ``typed`` stay as they are, those of a file may be hidden."""
        self.turnout.setText(turnout_text(reading.voter_count, reading.votes) if reading.voter_count else "")
        self._boxes = {box.poll.key: box for box in reading.boxes}
        shape = [(box.poll.key, box.poll.title, box.poll.colleges, _keys(box, typed)) for box in reading.boxes]
        if shape != self._shape:
            self._shape = shape
            self._build(typed)
        for (key, college), state in self._states.items():
            box = self._boxes[key]
            counts, votes = box.counts.get(college, Counter()), votes_in(box, college, ground)
            self._votes[key, college] = votes
            for (own, of, name), field in self.fields.items():
                if (own, of) == (key, college) and field.number != counts.get(name, 0):
                    field.setText(str(counts.get(name) or ""))
            text, tone = _state(box, college, votes)
            state.setText(text)
            set_prop(state, tone=tone)
        self._hint.setVisible(bool(self.fields))

    def take_focus(self) -> None:
        """Go to the first empty field of the first totals that do not add up."""
        wrong = next((place for place, state in self._states.items() if state.property("tone") != "ok"), None)
        fields = [field for place, field in self.fields.items() if wrong in (None, place[:2])]
        if fields:
            self._go(next((each for each in fields if not each.text()), fields[0]))

    def _go(self, field: CountField) -> None:
        field.setFocus()
        self.reached.emit(field)

    def _build(self, typed: frozenset[str]) -> None:
        clear(self._polls)
        self.fields, self._states = {}, {}
        for at, box in enumerate(self._boxes.values()):
            if at:
                self._polls.addWidget(line())
            for college in box.poll.colleges:
                self._polls.addWidget(self._block(box, college, _keys(box, typed)))
        show_added(self._polls)
        set_tab_order(self, tuple(self.fields.values()))

    def _block(self, box: Box, college: str, keys: tuple[str, ...]) -> QWidget:
        poll, grid = box.poll, QGridLayout()
        spaced(grid, spacing=2)
        grid.setHorizontalSpacing(8)
        across = 3 if poll.stage is not None and not poll.is_by_mentions else 2
        for at, key in enumerate(keys):
            field = self.fields[poll.key, college, key] = _Field(
                ", ".join(filter(None, (poll.name, college, poll.boxes[key])))
            )
            field.textEdited.connect(partial(self._say, poll.key))
            field.moved.connect(self._move)
            grid.addWidget(ElidedLabel(poll.boxes[key], "small"), at // across * 2, at % across)
            grid.addWidget(field, at // across * 2 + 1, at % across)
        for at in range(across):
            grid.setColumnStretch(at, 1)
        state = self._states[poll.key, college] = label("", "small")
        named = [label(college, "caption")] if college else []
        return boxed(column(row(poll_title(poll), state), *named, grid, spacing=4))

    def _counts(self, key: str) -> dict[str, dict[str, int]]:
        found: dict[str, dict[str, int]] = {}
        for (own, college, name), field in self.fields.items():
            if own == key:
                found.setdefault(college, {})[name] = field.number
        return found

    def _say(self, key: str, _text: str = "") -> None:
        self.typed.emit(key, self._counts(key))

    def _move(self, field: CountField, by: int) -> None:
        order = list(self.fields.values())
        at = order.index(field) + by
        if at >= len(order):
            self.ended.emit()
        elif at >= 0:
            self._go(order[at])

    def keyPressEvent(self, event: QKeyEvent) -> None:
        place = next((each for each, field in self.fields.items() if field is self.focusWidget()), None)
        if event.key() != Qt.Key.Key_R or place is None:
            super().keyPressEvent(event)
            return
        key, college, name = place
        rest = rest_for(self._boxes[key].poll, self._counts(key)[college], name, self._votes[key, college])
        self.fields[place].setText(str(rest))
        self._say(key)


def _keys(box: Box, typed: frozenset[str]) -> tuple[str, ...]:
    """Blank and null ballots have a field in a secret ballot, or where a file counts some."""
    if box.whole and box.poll.key not in typed and not is_shown(box):
        return ()
    has_all = box.poll.is_secret or box.poll.seats is not None
    return tuple(key for key in box.poll.boxes if has_all or key not in (BLANK, NULL) or key in box.whole)


def _state(box: Box, college: str, votes: int) -> tuple[str, str]:
    """« 78 sur 78 », « reste 7 voix », and the tone."""
    counts = box.counts.get(college, Counter())
    if box.poll.seats is not None:
        said = ngettext("{count} ballot", "{count} ballots", counts.get(BALLOTS, votes))
        return said, "" if not counts else "bad" if disagreement(box.poll, counts, votes) else "ok"
    rest = votes - Tally.from_json(counts).total
    if rest < 0:
        return ngettext("{count} vote too many", "{count} votes too many", -rest), "bad"
    if rest:
        return ngettext("{count} vote left", "{count} votes left", rest), "warn" if counts else ""
    if not votes:
        return "", ""
    return _("{at} of {count}", at=votes, count=votes), "warn" if disagreement(box.poll, counts, votes) else "ok"
