"""The vote in the middle of the sitting: the resolution, its counts, what they decide, and the proclamation."""

from __future__ import annotations

from collections.abc import Callable
from functools import cached_property
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QPushButton, QWidget
from shiboken6 import isValid

from secretariat.association.rules import Statutes
from secretariat.base.i18n import _, pgettext
from secretariat.meetings.rules import Part
from secretariat.meetings.sitting.rules import Moment
from secretariat.meetings.voting.rows import ElectionRow, VoteSheet
from secretariat.meetings.voting.rules.electorate import ways_in_advance
from secretariat.meetings.voting.rules.words import CHOICE_LABELS, Choice, ResolutionState, VoteMethod, Way
from secretariat.ui.pause import pause
from secretariat.ui.sitting.boxes import CountsPanel, VoteBox, counted_in
from secretariat.ui.sitting.entry import ALL_TOGETHER, Outlook, Place, VoteEntry
from secretariat.ui.sitting.mentions import MentionsPanel
from secretariat.ui.sitting.places import PlacesTable
from secretariat.ui.sitting.put import ListCard, VersionsCard
from secretariat.ui.sitting.recusal import method_menu
from secretariat.ui.sitting.resolution import ResolutionCard, flowing
from secretariat.ui.sitting.seat import StripSeat
from secretariat.ui.sitting.strip_words import state_words
from secretariat.ui.sitting.voters import VotersCard
from secretariat.ui.sitting.words import hands_down
from secretariat.ui.widgets.basics import KeyCap, boxed, button, column, label, named_line, row
from secretariat.ui.widgets.chips import Segment
from secretariat.ui.widgets.notices import ResultStrip

KEEP_MS = 700
_NOT_DONE = (ResolutionState.PENDING, ResolutionState.OPEN)
_PAPER = (VoteMethod.PAPER, VoteMethod.SECRET, VoteMethod.ELECTRONIC)


class VoteView(QWidget):
    """Shows one resolution; asks for what is to be recorded by signals."""

    open_asked = Signal(int)
    counts_typed = Signal(object)  # the entry, after a pause
    proclaim_asked = Signal(object)  # the entry
    counting = Signal()  # a count is typed
    next_asked = Signal()
    tie_asked = Signal()
    not_put_asked = Signal(int, str)
    method_asked = Signal(int, object)
    recuse_asked = Signal(int)
    import_asked = Signal(int)
    secret_asked = Signal(object)  # the sheet
    named = Signal(int, object, object)
    marked = Signal(int, object, bool)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.entry: VoteEntry | None = None
        self._next = ""
        self._moment: Moment | None = None
        self._is_paused = False
        self._box: Choice | str = Choice.FOR
        self._is_compact = self._is_skipping = False
        self.whole: ElectionRow | None = None
        self.card, self.people, self.versions = ResolutionCard(), ListCard(), VersionsCard()
        self.counts = CountsPanel()
        self.strip = ResultStrip()
        self.seat = StripSeat(self.strip)
        self.proclaim = button("", "primary", icon="right", large=True, on=self.act)
        self.enter_key = KeyCap(pgettext("key", "Enter"))
        self.settle = button("", icon="grid", large=True, on=self.tie_asked.emit)
        self.writes = 0  # counts on their way to the file: what is read meanwhile is older
        for each in (self.settle, self.proclaim, self.enter_key):
            self.strip.add_action(each)
        self.explanation = named_line(_("Why the counts and the votes present differ"))
        self.casting = Segment(
            [(choice.value, _(CHOICE_LABELS[choice])) for choice in (Choice.FOR, Choice.AGAINST)],
            name=_("The chair votes"),
        )
        self.casting_row = boxed(row(label(_("The chair votes"), "medium"), self.casting, None))
        self.skip = button(_("Do not put it to the vote"), "link", compact=True, on=self._skip)
        self.table = PlacesTable()
        self.voters = VotersCard()
        self._chosen_casting: Choice | None = None
        self._parts = column(
            self.card,
            self.people,
            self.counts,
            self.explanation,
            self.casting_row,
            self.seat,
            self.versions,
            flowing(self.skip, *self.card.links),
            self.voters,
            self.table,
            spacing=12,
        )
        self.setLayout(self._parts)
        self._keep = pause(self, KEEP_MS, self._say_typed)
        self._connect()

    @property
    def boxes(self) -> dict[Choice | str, VoteBox]:
        return self.counts.boxes

    @cached_property
    def mentions(self) -> MentionsPanel:
        """What stands in the place of the boxes in a vote by mentions."""
        made = MentionsPanel()
        made.typed.connect(self._type_place)
        made.entered.connect(self._enter_box)
        made.ended.connect(self.act)
        self._parts.insertWidget(self._parts.indexOf(self.counts), made)
        self._fit_mentions(made)
        return made

    def _fit_mentions(self, panel: MentionsPanel) -> None:
        """On a small window the result comes before its computation."""
        panel.half.setVisible(not self._is_compact)
        self._parts.removeWidget(panel.steps)
        self._parts.insertWidget(self._parts.indexOf(self.seat if self._is_compact else panel) + 1, panel.steps)

    def _connect(self) -> None:
        self.counts.typed.connect(lambda choice, votes: self._type_place(ALL_TOGETHER, choice, votes))
        self.counts.entered.connect(self._enter_box)
        self.table.changed.connect(self._type_place)
        self.table.ended.connect(self.proclaim.setFocus)
        self.explanation.textChanged.connect(lambda _text: self._refresh())
        self.explanation.returnPressed.connect(lambda: self._skip() if self._is_skipping else self.act())
        self.casting.chosen.connect(self._cast)
        self.card.method_pressed.connect(self._choose_method)
        self.card.recuse_asked.connect(lambda: self._with_id(self.recuse_asked.emit))
        self.card.import_asked.connect(self.ask_file)
        self.voters.named.connect(lambda party_id, choice: self._with_id(self.named.emit, party_id, choice))
        self.voters.marked.connect(lambda party_id, is_on: self._with_id(self.marked.emit, party_id, is_on))

    def _with_id(self, call: Callable[..., Any], *values: object) -> None:
        if self.entry is not None:
            call(self.entry.sheet.resolution.id, *values)

    # What is shown

    def show_sheet(
        self,
        sheet: VoteSheet,
        moment: Moment,
        *,
        count: int,
        following: str,
        is_paused: bool,
        statutes: Statutes,
        whole: ElectionRow | None = None,
    ) -> None:
        """Show a vote as it was read, on the ``whole`` list of an election; counts being typed stay as they are."""
        known, stage, focus = self.entry, sheet.resolution.stage, self.window().focusWidget()
        had_focus = self.isAncestorOf(focus) or self.strip.isAncestorOf(focus)
        was = known.sheet.resolution if known is not None else None
        is_same = was is not None and (was.id, was.stage.boxes) == (sheet.resolution.id, stage.boxes)
        is_running = sheet.resolution.state is ResolutionState.OPEN
        fresh = VoteEntry(sheet, moment, advance_prevails=statutes.advance_vote_prevails)
        if is_same and known is not None and known.is_changed and is_running and (self._keep.isActive() or self.writes):
            fresh.go_on(known)
        if not is_same:
            self.explanation.clear()
            self.explanation.setPlaceholderText(_("Why the counts and the votes present differ"))
            self._chosen_casting, self._is_skipping = None, False
        self.entry, self._next, self._moment, self._is_paused = fresh, following, moment, is_paused
        self.whole = whole
        self.people.show_list(whole, is_compact=self._is_compact)
        self.versions.show_versions(sheet.resolution, may_change=sheet.resolution.state in _NOT_DONE)
        self.card.show_resolution(sheet, count, whole, takes_files=bool(ways_in_advance(statutes)))
        self.voters.show_sheet(sheet)
        first = self._box = self._box if is_same else counted_in(stage)[0]
        self._refresh()
        if had_focus and is_running and not is_same:  # its boxes are others
            self._box = first  # one that went has handed the focus to its neighbour
            self.take_focus()

    def follow(self, moment: Moment, *, is_paused: bool) -> None:
        """Somebody came or left: the votes present follow."""
        if self.entry is not None and self.entry.sheet.has_ended:
            moment = self._moment or moment
        self._moment, self._is_paused = moment, is_paused
        if self.entry is not None and self.entry.sheet.resolution.state in _NOT_DONE:
            self.entry.follow(moment)
            self._refresh()

    @property
    def is_running(self) -> bool:
        return self.entry is not None and self.entry.sheet.resolution.state is ResolutionState.OPEN

    @property
    def _is_judged(self) -> bool:
        return self.entry is not None and self.entry.sheet.resolution.stage.way is Way.MENTIONS

    def outlook(self) -> Outlook | None:
        """What the counts come to."""
        return None if self.entry is None else self.entry.outlook(self._chosen_casting)

    @property
    def casting_choice(self) -> Choice | None:
        return self._chosen_casting

    def press(self, choice: Choice | str) -> bool:
        """P, C, A, a letter: go to a count, and open the vote when it is not; false when there is nothing to count."""
        entry = self.entry
        if entry is None:
            return False
        if self.voters.is_calling and self.is_running and isinstance(choice, Choice):
            return self.voters.call(choice)
        if entry.sheet.resolution.state is ResolutionState.PENDING and choice not in (Choice.BLANK, Choice.NULL):
            self._box = choice
            self.open_asked.emit(entry.sheet.resolution.id)
            return True
        if not self.is_running or not (self._is_judged or entry.has_colleges or self.counts.can_take(choice)):
            return False
        self._box = choice
        self.take_focus()
        return True

    def take_rest(self) -> None:
        """R: the rest of the votes goes to the chosen count."""
        if self.is_running and self.entry is not None and not self.voters.is_calling:
            if self._is_judged or not self.entry.has_colleges:
                self.entry.take_rest(self._box, self.mentions.place if self._is_judged else ALL_TOGETHER)
            self._typed()

    def way_back(self) -> Callable[[], None]:
        """What brings back the counts as they are now, and which of them is typed in."""
        box, counts = self._box, dict(self.entry.counts if self.entry is not None else {})
        had_focus = self.window().focusWidget()

        def take_back() -> None:
            self._box = box
            if had_focus is not None and isValid(had_focus):
                had_focus.setFocus()
            if self.entry is not None and self.is_running and self.entry.counts != counts:
                self.entry.counts, self.entry.is_changed = counts, True
                self._typed()

        return take_back

    def ask_file(self) -> None:
        """I: the result file of votes cast in advance."""
        self._with_id(self.import_asked.emit)

    def ask_secret(self) -> None:
        """S: voters ask for a secret ballot."""
        if self.entry is not None and self.entry.sheet.resolution.state in _NOT_DONE:
            self.secret_asked.emit(self.entry.sheet)

    def take_focus(self) -> None:
        """Go to the count that is typed."""
        if self.voters.is_calling and self.is_running:
            self.voters.list.setFocus()
        elif self._is_judged:
            self.mentions.go_to(self._box)
        elif self.entry is not None and self.entry.has_colleges:
            self.table.take_focus(self._box)
        elif self._box in self.boxes:
            self.boxes[self._box].setFocus()

    def type_key(self, event: QKeyEvent) -> None:
        """A digit or a sign typed beside the boxes goes to the chosen one."""
        (self.mentions.cells if self._is_judged else self.boxes)[self._box].keyPressEvent(event)

    def act(self) -> None:
        """Entrée: what the button says."""
        entry = self.entry
        if entry is None:
            return
        if not self.proclaim.isEnabled():
            if not self.settle.isHidden():
                self.settle.setFocus()
            if self.casting_row.isVisibleTo(self) and self._chosen_casting is None:
                next(part for part in self.casting.findChildren(QPushButton) if part.isChecked()).setFocus()
            return
        state = entry.sheet.resolution.state
        if state is ResolutionState.PENDING:
            self.open_asked.emit(entry.sheet.resolution.id)
        elif state is ResolutionState.OPEN:
            self._keep.stop()
            self.proclaim_asked.emit(entry)
        else:
            self.next_asked.emit()

    def set_compact(self, is_compact: bool) -> None:
        """Take less room on a small window."""
        self._is_compact = is_compact
        self.card.set_compact(is_compact)
        self._parts.setSpacing(6 if is_compact else 12)
        self.counts.set_compact(is_compact)
        self.people.show_list(self.whole, is_compact=is_compact)
        if "mentions" in vars(self):
            self._fit_mentions(self.mentions)

    # Counting

    def _enter_box(self, choice: Choice | str) -> None:
        self._box = choice

    def _type_place(self, place: Place, choice: Choice | str, votes: int) -> None:
        if self.entry is not None and self.is_running:
            self._box = choice
            self.entry.set(choice, votes, place)
            self._typed()
        self.counting.emit()

    def _typed(self) -> None:
        self._refresh()
        self._keep.start()

    def _say_typed(self) -> None:
        if self.entry is not None and self.entry.is_changed and self.is_running:
            self.counts_typed.emit(self.entry)

    def keep_now(self) -> None:
        """Record what is typed without waiting for the pause."""
        if self._keep.isActive():
            self._keep.stop()
            self._say_typed()

    def _cast(self, value: str) -> None:
        self._chosen_casting = Choice(value)
        self._refresh()

    def skip_vote(self) -> None:
        """X: it is not put to the vote; why is asked first."""
        if self.skip.isVisibleTo(self):
            self._skip()

    def _skip(self) -> None:
        reason = self.explanation.text().strip()
        if self.entry is not None and reason:
            self.not_put_asked.emit(self.entry.sheet.resolution.id, reason)
        else:
            self._is_skipping = True
            self.explanation.setPlaceholderText(_("Why it is not put to the vote"))
            self.explanation.show()
            self.explanation.setFocus()

    def _choose_method(self) -> None:
        entry = self.entry
        if entry is None or entry.sheet.resolution.state not in _NOT_DONE:
            return
        menu = method_menu(
            self, entry.sheet, lambda chosen: self._with_id(self.method_asked.emit, chosen), self.ask_secret
        )
        menu.popup(self.card.method.mapToGlobal(self.card.method.rect().bottomLeft()))

    # Painting

    def _refresh(self) -> None:
        entry, moment = self.entry, self._moment
        if entry is None or moment is None:
            return
        resolution, outlook = entry.sheet.resolution, entry.outlook(self._chosen_casting)
        is_done = resolution.state not in _NOT_DONE
        has_paper, by_name = resolution.method in _PAPER, resolution.method is VoteMethod.ROLL_CALL
        is_locked = is_done or entry.has_colleges or by_name
        self._say_state(outlook, is_done)
        self.card.show_ahead("" if is_done else hands_down(entry.sheet, moment))
        self.counts.setVisible(not self._is_judged)
        if self._is_judged or "mentions" in vars(self):
            self.mentions.setVisible(self._is_judged)
            self.mentions.steps.setVisible(self._is_judged and not self.mentions.steps.isHidden())
        if self._is_judged:
            self.mentions.show_entry(entry, resolution.figures or outlook.decision, not self.is_running)
            self.mentions.set_counted(self.is_running and self.proclaim.isEnabled() and not outlook.obstacle)
            self.table.hide()
            return
        self.counts.show_counts(entry, outlook, is_locked=is_locked, has_paper=has_paper)
        self.table.show_entry(entry, is_locked=is_done or by_name, has_paper=has_paper)
        # A secret ballot has one box: its votes are not told apart by way of being present.
        self.table.setVisible(not (has_paper or resolution.stage.boxes) or entry.has_colleges)

    def _say_state(self, outlook: Outlook, is_done: bool) -> None:
        entry, moment = self.entry, self._moment
        assert entry is not None
        assert moment is not None
        resolution = entry.sheet.resolution
        # An extraordinary part has a quorum of its own (AG-22); so may an item that somebody leaves.
        is_other = is_done or resolution.part is Part.EXTRAORDINARY or bool(resolution.recused)
        quorum = entry.sheet.quorum if is_other else moment.quorum
        is_lost = not is_done and not quorum.is_reached
        decision = outlook.decision
        self.skip.setVisible(not is_done and (is_lost or not self.is_running or not outlook.tally.total))
        may_cast = resolution.rule.has_casting_vote
        is_tie = self.is_running and decision is not None and decision.is_tie
        self.casting_row.setVisible(is_tie and may_cast and not resolution.stage.boxes)
        needs_why = resolution.state is ResolutionState.OPEN and outlook.needs_explanation and outlook.tally.total > 0
        is_typing_why = self.explanation.hasFocus() or bool(self.explanation.text())
        self.explanation.setVisible(not is_done and (needs_why or is_typing_why))
        said = state_words(
            resolution,
            outlook,
            quorum,
            following=self._next,
            is_paused=self._is_paused,
            has_reason=bool(self.explanation.text().strip()),
            whole=self.whole,
        )
        is_counted = not outlook.obstacle or (outlook.needs_explanation and bool(self.explanation.text().strip()))
        self.settle.setVisible(is_tie and outlook.awaits_tie and is_counted)
        self.settle.setText(_("The chair decides…") if may_cast else _("Draw lots"))
        ended = _("Voters have left since: the vote stands as it did before.") if entry.sheet.has_ended else ""
        self.strip.set_result(said.tone, said.text, f"{said.detail} {ended}".strip())
        self.proclaim.setText(said.verb)
        self.proclaim.setEnabled(said.may_act)
