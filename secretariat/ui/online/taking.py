"""Taking votes in: the file, its lines and what is asked of them, and the result beside them (pictures 30, 30c)."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial

from PySide6.QtCore import Signal

from secretariat.base.i18n import _, ngettext
from secretariat.interchange.shapes import VoteFile
from secretariat.meetings.voting.rules.electorate import ADVANCE, ways_in_advance
from secretariat.meetings.voting.rules.online.columns import column_key
from secretariat.meetings.voting.rules.online.lines import SET_ASIDE, WAITING, Line, Standing, lines_of_one
from secretariat.meetings.voting.rules.online.polls import Ground
from secretariat.meetings.voting.rules.online.reading import (
    Answers,
    Hitch,
    Reading,
    examine,
    is_of_result,
    sort_of,
    tie_key,
)
from secretariat.meetings.voting.rules.words import CountedAs
from secretariat.ui.online import words
from secretariat.ui.online.asking import AskBar, LineBar
from secretariat.ui.online.lines import LinesTable
from secretariat.ui.online.notes import NoteStrip
from secretariat.ui.online.results import MinutesCard, QuorumCard, ResultCard
from secretariat.ui.online.sides import Sides
from secretariat.ui.online.totals import TotalsCard
from secretariat.ui.sitting.finder import Finder
from secretariat.ui.widgets.basics import Tile, boxed, button, column, label, named, row
from secretariat.ui.widgets.chips import ChipBar
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Card, EmptyState, centred


class TakingView(Sides):
    """Holds the files and what the user said of them; ``changed`` when ``reading`` is another."""

    changed = Signal()
    file_asked = Signal()
    cards_asked = Signal(bool)
    ready = Signal()

    def __init__(self, in_hand: str) -> None:
        super().__init__()
        self.files: tuple[VoteFile, ...] = ()
        self.answers = Answers(in_hand=in_hand)
        self.ground: Ground | None = None
        self.reading: Reading | None = None
        self._shows_unread = False
        self.name, self.about = ElidedLabel("", "strong"), ElidedLabel("", "small")
        self.way = named(ComboField([(way, _(way.label)) for way in ADVANCE]), _("Votes cast in advance"), least=180)
        self.filter = named(ComboField(), _("Lines shown"), least=150)
        self.unread = button("", "link", icon="columns", compact=True, on=self._toggle_unread)
        self.other = button(_("Another file"), icon="upload", compact=True, on=self.file_asked.emit)
        self.chips = ChipBar(wraps=True)
        for key, (title, _standings) in words.FILTERS.items():
            self.chips.add_state(key, _(title))
        self.note, self.lines, self.bar, self.asks = NoteStrip(), LinesTable(), LineBar(), AskBar()
        self._no_names = centred(EmptyState("lock", _("This file gives totals, and no name")))
        self.head = row(
            Tile("table", "ok"),
            (column(self.name, self.about, spacing=0), 1),
            self.way,
            self.filter,
            self.unread,
            self.other,
            spacing=10,
        )
        self.work.add(boxed(self.head), self.chips, self.note, (self.lines, 1), (self._no_names, 1))
        self.work.add(self.asks, self.bar)
        self.totals, self.result, self.quorum, self.minutes = TotalsCard(), ResultCard(), QuorumCard(), MinutesCard()
        self._more = Card(_("File of results"), link=_("Choose…"), on_link=self.file_asked.emit, spacing=4)
        self._more_text = label("", "small", wrap=True)
        self._more.add(self._more_text)
        self.only_who = ResultStrip()
        self.cards.add(self.only_who, self._more, self.totals, self.result, self.quorum, self.minutes, None)
        self._connect()

    def _connect(self) -> None:
        table = self.lines.table
        self.way.activated.connect(lambda _index: self.say(counted_as=CountedAs(self.way.value())))
        self.filter.activated.connect(lambda _index: self.chips.choose(self.filter.value()))
        self.chips.chosen.connect(self._filter)
        self.note.said.connect(lambda told: self.say(**told))
        self.lines.meant.connect(lambda at, meaning: self._mean({column_key(at): meaning}))
        self.asks.answered.connect(self._mean)
        for answered in (self.note.said, self.asks.answered):
            answered.connect(lambda _told: self.take_focus())
        table.current_changed.connect(lambda _line: self._ask_line())
        table.activated_row.connect(lambda line: self._agree() if line.standing in WAITING else None)
        table.remove_asked.connect(lambda _lines: self._name(SET_ASIDE))
        table.other_asked.connect(self._find_other)
        self.bar.agreed.connect(self._agree)
        self.bar.named.connect(self._name)
        self.bar.set_aside.connect(partial(self._name, SET_ASIDE))
        self.bar.all_set_aside.connect(self._set_all_aside)
        self.bar.left.connect(table.setFocus)
        self.totals.typed.connect(lambda key, counts: self.say(totals={**self.answers.totals, key: counts}))
        self.totals.ended.connect(self.ready)
        self.totals.reached.connect(self.scroller.ensureWidgetVisible)

    # What is shown

    def show_ground(self, ground: Ground) -> None:
        """The meeting as it is now."""
        self.ground = ground
        ways = ways_in_advance(ground.sitting.statutes)
        self.way.setVisible(len(ways) > 1)
        self.bar.search_in(Finder(ground.sitting.electors, ground.sitting.codes))
        self.say(counted_as=ways[0] if len(ways) == 1 else self.answers.counted_as)

    def add_files(self, files: Sequence[VoteFile]) -> None:
        """A file takes the place of one of its sort, and of what was said of that one; votes by name stand alone."""
        sorts = {sort_of(file) for file in files}
        has_votes = self.reading is not None and not self.reading.takes_totals
        self.files = (*(file for file in self.files if sort_of(file) not in sorts and not has_votes), *files)
        if "people" in sorts or has_votes:
            meanings = {key: said for key, said in self.answers.meanings.items() if not key.startswith("column")}
            self.answers = replace(self.answers, people={}, meanings=meanings, is_confirmed=False, replaces=False)
            self._shows_unread = False
        if "totals" in sorts:
            meanings = {key: said for key, said in self.answers.meanings.items() if not is_of_result(key)}
            self.answers = replace(self.answers, totals={}, meanings=meanings)
        self.say()

    def say(self, **told: object) -> None:
        """Take what the user says, and show what comes of it."""
        self.answers = replace(self.answers, **told)  # type: ignore[arg-type]
        if self.ground is not None and self.files:
            self.reading = examine(self.ground, self.files, self.answers)
            self._show(self.reading, self.ground)
        self.changed.emit()

    def _show(self, reading: Reading, ground: Ground) -> None:
        file = reading.table or reading.result or self.files[-1]
        self.name.setText(file.name)
        self.about.setText(words.file_text(file, reading))
        self.lines.setVisible(reading.table is not None)
        self._no_names.setVisible(reading.table is None)
        self._show_lines(reading, ground)
        self.note.show_reading(reading, ground, self.answers)
        self.asks.setVisible(bool(reading.asks))
        if reading.asks:
            self.asks.ask(reading.asks, _asking(reading, self.files))
        self._ask_line()
        for card in (self.totals, self._more):
            card.setVisible(reading.takes_totals)
        if reading.takes_totals:
            self.totals.show_reading(reading, ground, frozenset(self.answers.totals))
            self._more_text.setText(reading.result.name if reading.result else _("Drop it here: the totals fill in."))
        has_totals = reading.hitch is None and any(box.whole for box in reading.boxes)
        self.result.setVisible(has_totals or bool(reading.barred) or not reading.takes_totals)
        self.result.show_reading(reading)
        self.quorum.show_reading(reading, ground)
        self.minutes.show_reading(reading, ground, self.answers.counted_as)

    def _show_lines(self, reading: Reading, ground: Ground) -> None:
        unread = [at for at, meaning in enumerate(reading.columns.meanings) if not meaning]
        told = {*self.answers.meanings, *(ask.key for ask in reading.asks)}
        shows_all = self._shows_unread or reading.hitch is Hitch.COLUMNS
        shown = [at for at in unread if shows_all or column_key(at) in told]
        count = len(unread) - len(shown)
        said = ngettext("{count} column not read", "{count} columns not read", count)
        self.unread.setText(_("Hide the columns not read") if self._shows_unread else said)
        self.unread.setVisible(bool(count) or self._shows_unread)
        standings = Counter(line.standing for line in reading.lines)
        counts = {key: sum(standings[each] for each in own) for key, (_title, own) in words.FILTERS.items()}
        self.chips.set_counts(counts)
        for key, lines in counts.items():
            self.chips.chip(key).setVisible(bool(lines))
        self.filter.set_options([(key, self.chips.chip(key).accessibleName()) for key in counts if counts[key]])
        if not counts[self.chips.current()]:
            self.chips.choose("all")
        self._place_filters()
        if reading.table is not None:
            self.lines.show_reading(reading, ground, shown)

    def arrange(self, *, is_narrow: bool, shows_cards: bool) -> None:
        super().arrange(is_narrow=is_narrow, shows_cards=shows_cards)
        if hasattr(self, "chips"):
            self._place_filters()

    def _place_filters(self) -> None:
        has_filters = self.reading is not None and self.reading.table is not None and not self.reading.takes_totals
        self.chips.setVisible(has_filters and not self.is_narrow)
        self.filter.setVisible(has_filters and self.is_narrow)
        # In a narrow window the totals stand alone, without what is said above the list.
        is_list = self.is_narrow and self.reading is not None and self.reading.table is not None and not has_filters
        self.only_who.set_result("info", _("This list says who voted, not how") if is_list else "")

    def _filter(self, key: str) -> None:
        self.filter.set_value(key)
        standings = words.FILTERS[key][1]
        self.lines.model.set_filter("standing", None if key == "all" else lambda line: line.standing in standings)

    def _toggle_unread(self) -> None:
        self._shows_unread = not self._shows_unread
        self.say()

    def _mean(self, meanings: Mapping[str, str]) -> None:
        self.say(meanings={**self.answers.meanings, **meanings})

    def take_focus(self) -> None:
        """Go to what needs the user first; when nothing does, to the lines."""
        reading = self.reading
        if reading is None:
            return
        is_typing = (
            reading.takes_totals
            and not reading.waiting
            and (
                reading.hitch is Hitch.TOTALS or (reading.hitch is None and not any(box.whole for box in reading.boxes))
            )
        )
        self.cards_asked.emit(is_typing and bool(self.totals.fields))
        if reading.hitch is Hitch.COLUMNS and self.lines.combos:
            self.lines.combos[0].setFocus()
        elif reading.asks:
            self.asks.take_focus()
        elif self.note.has_question:
            self.note.action.setFocus()
        elif reading.waiting:
            first = min(reading.waiting, key=lambda line: line.standing)
            if not self.lines.table.select_id(first.id):
                self.chips.choose("all")
                self.lines.table.select_id(first.id)
            self.lines.table.setFocus()
        elif is_typing and self.totals.fields:
            self.totals.take_focus()
        elif reading.table is not None:
            self.lines.table.setFocus()  # not the button: an Entrée too many must record nothing
        else:
            self.ready.emit()

    # One line

    def _line(self) -> Line | None:
        found: Line | None = self.lines.table.current_row() if self.reading and self.reading.table else None
        return found

    def _ask_line(self) -> None:
        line, reading = self._line(), self.reading
        if line is None or reading is None or self.ground is None or reading.asks or reading.hitch is Hitch.COLUMNS:
            self.bar.hide()
            return
        text, detail, verb = words.question_of(line, reading, self.ground)
        is_set_aside = self.answers.people.get(line.id) == SET_ASIDE
        verb = _("Take it back") if is_set_aside else verb
        self.bar.ask(text, detail, verb, is_waiting=line.standing in WAITING, waiting=len(reading.waiting))
        self.bar.setVisible(line.standing not in (Standing.COUNTED, Standing.ABSENT))

    def _find_other(self) -> None:
        if self._line() is not None and self.reading is not None and not self.reading.asks:
            self.bar.find_other()

    def _agree(self) -> None:
        """The button of the bar; Entrée too, on a line that waits: pressed once too often, it changes nothing."""
        line, reading = self._line(), self.reading
        if line is None or reading is None:
            return
        if reading.asks:
            self.asks.take_focus()
        elif self.answers.people.get(line.id) == SET_ASIDE:
            self.say(people={at: party_id for at, party_id in self.answers.people.items() if at != line.id})
        elif line.standing is Standing.REPLACED:
            own = (each.id for each in reading.lines if (each.party_id, each.topic) == (line.party_id, line.topic))
            self.say(people={**self.answers.people, **{at: SET_ASIDE for at in own if at != line.id}})
        elif line.standing in WAITING and (party_id := line.party_id or line.alike):
            self._name(party_id)
        elif line.standing is Standing.UNKNOWN:
            self.bar.find_other()

    def _name(self, party_id: int) -> None:
        line, reading = self._line(), self.reading
        if line is not None and reading is not None:
            was_waiting = line.standing in WAITING
            same = lines_of_one(reading.lines, line) if was_waiting else [line.id]
            self.say(people={**self.answers.people, **dict.fromkeys(same, party_id)})
            if was_waiting:
                self.take_focus()

    def _set_all_aside(self) -> None:
        if self.reading is not None:
            self.say(people={**self.answers.people, **{line.id: SET_ASIDE for line in self.reading.waiting}})
            self.take_focus()


def _asking(reading: Reading, files: Sequence[VoteFile]) -> str:
    first = reading.asks[0].key
    if first.startswith(tie_key(None)):
        return _("There is a tie: how is it broken?")
    if reading.result is not None and reading.result.results and not any(file.questions for file in files):
        if first.startswith("topic"):
            return _("Which vote is each question about? Check in the tool, or drop election.json too.")
        return _("The result does not name its answers: check them against the tool, or drop election.json too.")
    return _("What do these words mean?") if first.startswith("word") else _("Which vote is this about?")
