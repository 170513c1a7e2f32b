"""Show the vote on a resolution in the live meeting: text, counts, result and proclamation."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QPushButton, QWidget
from shiboken6 import isValid

from secretariat.core.i18n import _, pgettext
from secretariat.features.association.rules import Statutes
from secretariat.features.meetings.rules.presence import PresenceSnapshot
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.meetings.rules.vote_enums import CHOICE_LABELS, BallotChoice, ResolutionState, VoteProcedure
from secretariat.features.meetings.ui.live_meeting.captions import format_advance_voters_present
from secretariat.features.meetings.ui.live_meeting.card_parts import build_flow_row
from secretariat.features.meetings.ui.live_meeting.election_view import AUTOSAVE_DELAY_MS
from secretariat.features.meetings.ui.live_meeting.pinnable_result_strip import ResultStripSlot
from secretariat.features.meetings.ui.live_meeting.resolution_card import UNFINISHED_STATES, ResolutionCard
from secretariat.features.meetings.ui.live_meeting.secret_ballot import build_vote_method_menu
from secretariat.features.meetings.ui.live_meeting.slate_card import SlateCard
from secretariat.features.meetings.ui.live_meeting.vote_breakdown_table import VoteBreakdownTable
from secretariat.features.meetings.ui.live_meeting.vote_count_boxes import CountsPanel, VoteCountBox
from secretariat.features.meetings.ui.live_meeting.vote_count_entry_model import (
    UNGROUPED,
    CountGroup,
    VoteCountEntryModel,
    VoteResultPreview,
)
from secretariat.features.meetings.ui.live_meeting.vote_strip import describe_vote_state
from secretariat.features.meetings.ui.live_meeting.voter_checklist_card import VoterChecklistCard
from secretariat.features.meetings.ui.shared.vote_text import MAIN_CHOICES
from secretariat.features.meetings.voting.rows import ElectionRow, VoteDetail
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.widgets.basic_controls import KeyCap, button, column, label, make_placeholder_edit, row, wrap_layout
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.segmented_control import SegmentedControl

_BALLOT_METHODS = (VoteProcedure.PAPER, VoteProcedure.SECRET, VoteProcedure.ELECTRONIC)


class VoteView(QWidget):
    """Show the vote on one resolution and emit signals for the actions to record."""

    open_requested = Signal(int)
    counts_typed = Signal(object)  # the VoteCountEntryModel, after the autosave delay
    proclaim_requested = Signal(object)  # the entry
    counting = Signal()  # a count is typed
    next_requested = Signal()
    skip_requested = Signal(int, str)
    method_requested = Signal(int, object)
    recuse_requested = Signal(int)
    import_requested = Signal(int)
    secret_requested = Signal(object)  # the vote detail
    roll_call_answered = Signal(int, object, object)  # resolution id, party id, choice
    marked = Signal(int, object, bool)  # resolution id, party id, whether the party has voted

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.entry: VoteCountEntryModel | None = None
        self._following = ""
        self._snapshot: PresenceSnapshot | None = None
        self._is_paused = False
        self._current_choice: BallotChoice = BallotChoice.FOR
        self._is_compact = False
        self._is_skipping = False
        self.slate: ElectionRow | None = None

        self.card = ResolutionCard()
        self.slate_card = SlateCard()
        self.counts = CountsPanel()
        self.strip = ResultStrip()
        self.strip_slot = ResultStripSlot(self.strip)

        self.proclaim = button("", "primary", icon="right", large=True, on=self.act)
        self.enter_key = KeyCap(pgettext("key", "Enter"))
        self.pending_writes = 0  # Data loaded while counts are being saved is out of date.
        self.anyway = button(_("Vote anyway…"), large=True)
        for widget in (self.anyway, self.proclaim, self.enter_key):
            self.strip.add_action(widget)
        self.anyway.hide()

        self.explanation = make_placeholder_edit(_("Reason for the difference from the votes present"))
        self.casting = SegmentedControl(
            [(choice.value, _(CHOICE_LABELS[choice])) for choice in (BallotChoice.FOR, BallotChoice.AGAINST)],
            name=_("Chair’s vote"),
        )
        self.casting_row = wrap_layout(row(label(_("Chair’s vote"), "medium"), self.casting, None))
        self.skip = button(_("Do not put it to the vote"), "link", compact=True, on=self._skip)

        self.table = VoteBreakdownTable()
        self.voters = VoterChecklistCard()
        self._chosen_casting: BallotChoice | None = None
        self._parts = column(
            self.card,
            self.slate_card,
            self.counts,
            self.explanation,
            self.casting_row,
            self.strip_slot,
            build_flow_row(self.skip, *self.card.links),
            self.voters,
            self.table,
            spacing=12,
        )
        self.setLayout(self._parts)

        self._autosave_timer = make_debounce_timer(self, AUTOSAVE_DELAY_MS, self._emit_counts)
        self._connect()

    @property
    def boxes(self) -> dict[BallotChoice, VoteCountBox]:
        return self.counts.boxes

    def _connect(self) -> None:
        self.counts.typed.connect(lambda choice, votes: self._on_count_typed(UNGROUPED, choice, votes))
        self.counts.entered.connect(self._on_box_entered)
        self.table.changed.connect(self._on_count_typed)
        self.table.ended.connect(self.proclaim.setFocus)
        self.explanation.textChanged.connect(lambda _text: self._refresh())
        self.explanation.returnPressed.connect(lambda: self._skip() if self._is_skipping else self.act())
        self.casting.chosen.connect(self._on_casting_vote)
        self.card.method_pressed.connect(self._choose_method)
        self.card.recuse_requested.connect(lambda: self._call_with_resolution_id(self.recuse_requested.emit))
        self.card.import_requested.connect(self.request_import)
        self.voters.roll_call_answered.connect(
            lambda party_id, choice: self._call_with_resolution_id(self.roll_call_answered.emit, party_id, choice)
        )
        self.voters.marked.connect(
            lambda party_id, has_voted: self._call_with_resolution_id(self.marked.emit, party_id, has_voted)
        )

    def _call_with_resolution_id(self, call: Callable[..., None], *values: object) -> None:
        if self.entry is not None:
            call(self.entry.detail.resolution.id, *values)

    # Display

    def show_detail(
        self,
        detail: VoteDetail,
        snapshot: PresenceSnapshot,
        *,
        count: int,
        following: str,
        is_paused: bool,
        statutes: Statutes,
        allows_import: bool,
        slate: ElectionRow | None = None,
    ) -> None:
        """Show a freshly loaded vote, preserving unsaved counts; ``slate`` is the election that it decides."""
        previous = self.entry
        focus = self.window().focusWidget()
        had_focus = self.isAncestorOf(focus) or self.strip.isAncestorOf(focus)
        is_same_vote = previous is not None and previous.detail.resolution.id == detail.resolution.id
        is_running = detail.resolution.state is ResolutionState.OPEN

        fresh = VoteCountEntryModel(detail, snapshot, advance_prevails=statutes.advance_vote_prevails)
        is_save_pending = self._autosave_timer.isActive() or self.pending_writes > 0
        if previous is not None and previous.is_changed and is_same_vote and is_running and is_save_pending:
            fresh.merge_edits_from(previous)

        if not is_same_vote:
            self.explanation.clear()
            self.explanation.setPlaceholderText(_("Reason for the difference from the votes present"))
            self._chosen_casting = None
            self._is_skipping = False
            self._current_choice = BallotChoice.FOR

        self.entry = fresh
        self._following = following
        self._snapshot = snapshot
        self._is_paused = is_paused
        self.slate = slate

        self.slate_card.show_list(slate, is_compact=self._is_compact)
        self.card.show_resolution(detail, count, slate, allows_import=allows_import)
        self.voters.show_detail(detail)
        self._refresh()
        if had_focus and is_running and not is_same_vote:
            self.take_focus()

    def update_presence(self, snapshot: PresenceSnapshot, *, is_paused: bool) -> None:
        """Update the votes present after an arrival or departure."""
        if self.entry is not None and self.entry.detail.has_ended:
            snapshot = self._snapshot or snapshot
        self._snapshot = snapshot
        self._is_paused = is_paused
        if self.entry is not None and self._is_unfinished:
            self.entry.update_presence(snapshot)
            self._refresh()

    @property
    def is_running(self) -> bool:
        return self.entry is not None and self.entry.detail.resolution.state is ResolutionState.OPEN

    @property
    def _is_unfinished(self) -> bool:
        """Return whether a vote is shown that is pending or running."""
        return self.entry is not None and self.entry.detail.resolution.state in UNFINISHED_STATES

    def compute_preview(self) -> VoteResultPreview | None:
        """Compute the result that the current counts would give, or None without a vote."""
        return None if self.entry is None else self.entry.compute_preview(self._chosen_casting)

    @property
    def casting_choice(self) -> BallotChoice | None:
        return self._chosen_casting

    def select_choice(self, choice: BallotChoice) -> bool:
        """Focus the count of a choice, opening the vote if needed; in a roll call, record the choice.

        Returns False if the choice cannot be counted now.
        """
        entry = self.entry
        if entry is None:
            return False

        if self.voters.is_roll_call and self.is_running:
            return self.voters.record_choice(choice)

        if entry.detail.resolution.state is ResolutionState.PENDING and choice in MAIN_CHOICES:
            self._current_choice = choice
            self.open_requested.emit(entry.detail.resolution.id)
            return True

        if not self.is_running or not (entry.has_colleges or self.counts.has_visible_box(choice)):
            return False
        self._current_choice = choice
        self.take_focus()
        return True

    def fill_remainder(self) -> None:
        """Assign the uncounted votes to the selected choice (R)."""
        if self.is_running and self.entry is not None and not self.voters.is_roll_call:
            if not self.entry.has_colleges:
                self.entry.fill_remainder(self._current_choice)
            self._on_counts_changed()

    def create_restore_point(self) -> Callable[[], None]:
        """Return a function that restores the current counts, selected choice and focus."""
        choice = self._current_choice
        counts = dict(self.entry.counts if self.entry is not None else {})
        focused_widget = self.window().focusWidget()

        def restore() -> None:
            self._current_choice = choice
            if focused_widget is not None and isValid(focused_widget):
                focused_widget.setFocus()
            if self.entry is not None and self.is_running and self.entry.counts != counts:
                self.entry.counts = counts
                self.entry.is_changed = True
                self._on_counts_changed()

        return restore

    def request_import(self) -> None:
        """Request the import of a file of advance votes (I)."""
        self._call_with_resolution_id(self.import_requested.emit)

    def request_secret_ballot(self) -> None:
        """Open the prompt for voters who request a secret ballot (S)."""
        if self.entry is not None and self._is_unfinished:
            self.secret_requested.emit(self.entry.detail)

    def take_focus(self) -> None:
        """Focus the count of the selected choice, or the voter list in a roll call."""
        if self.voters.is_roll_call and self.is_running:
            self.voters.list.setFocus()
        elif self.entry is not None and self.entry.has_colleges:
            self.table.take_focus(self._current_choice)
        else:
            self.boxes[self._current_choice].setFocus()

    def type_key(self, event: QKeyEvent) -> None:
        """Forward a digit or sign key to the count box of the selected choice."""
        self.boxes[self._current_choice].keyPressEvent(event)

    def act(self) -> None:
        """Trigger the main button: open the vote, proclaim its result, or go to the next point."""
        entry = self.entry
        if entry is None:
            return

        if not self.proclaim.isEnabled():
            if not self.anyway.isHidden():
                self.anyway.click()
            if self.casting_row.isVisibleTo(self) and self._chosen_casting is None:
                checked = next(part for part in self.casting.findChildren(QPushButton) if part.isChecked())
                checked.setFocus()
            return

        state = entry.detail.resolution.state
        if state is ResolutionState.PENDING:
            self.open_requested.emit(entry.detail.resolution.id)
        elif state is ResolutionState.OPEN:
            self._autosave_timer.stop()
            self.proclaim_requested.emit(entry)
        else:
            self.next_requested.emit()

    def set_compact(self, is_compact: bool) -> None:
        """Switch between the normal and the small-window layout."""
        self._is_compact = is_compact
        self.card.set_compact(is_compact)
        self._parts.setSpacing(6 if is_compact else 12)
        self.counts.set_compact(is_compact)
        self.slate_card.show_list(self.slate, is_compact=is_compact)

    # Counting

    def _on_box_entered(self, choice: BallotChoice) -> None:
        self._current_choice = choice

    def _on_count_typed(self, group: CountGroup, choice: BallotChoice, votes: int) -> None:
        if self.entry is not None and self.is_running:
            self._current_choice = choice
            self.entry.set_count(choice, votes, group)
            self._on_counts_changed()
        self.counting.emit()

    def _on_counts_changed(self) -> None:
        self._refresh()
        self._autosave_timer.start()

    def _emit_counts(self) -> None:
        if self.entry is not None and self.entry.is_changed and self.is_running:
            self.counts_typed.emit(self.entry)

    def flush_autosave(self) -> None:
        """Save the typed counts without waiting for the autosave delay."""
        if self._autosave_timer.isActive():
            self._autosave_timer.stop()
            self._emit_counts()

    def _on_casting_vote(self, value: str) -> None:
        self._chosen_casting = BallotChoice(value)
        self._refresh()

    def skip_vote(self) -> None:
        """Record that the resolution is not put to the vote, asking for the reason first (X)."""
        if self.skip.isVisibleTo(self):
            self._skip()

    def _skip(self) -> None:
        reason = self.explanation.text().strip()
        if self.entry is not None and reason:
            self.skip_requested.emit(self.entry.detail.resolution.id, reason)
        else:
            self._is_skipping = True
            self.explanation.setPlaceholderText(_("Reason for not holding the vote"))
            self.explanation.show()
            self.explanation.setFocus()

    def _choose_method(self) -> None:
        entry = self.entry
        if entry is None or not self._is_unfinished:
            return
        menu = build_vote_method_menu(
            self,
            entry.detail,
            lambda chosen: self._call_with_resolution_id(self.method_requested.emit, chosen),
            self.request_secret_ballot,
        )
        menu.popup(self.card.method.mapToGlobal(self.card.method.rect().bottomLeft()))

    # Painting

    def _refresh(self) -> None:
        entry = self.entry
        snapshot = self._snapshot
        if entry is None or snapshot is None:
            return

        resolution = entry.detail.resolution
        preview = entry.compute_preview(self._chosen_casting)
        is_done = not self._is_unfinished
        has_ballots = resolution.method in _BALLOT_METHODS
        by_name = resolution.method is VoteProcedure.ROLL_CALL
        is_locked = is_done or entry.has_colleges or by_name

        self._update_status(preview, is_done)
        self.card.show_advance_warning("" if is_done else format_advance_voters_present(entry.detail, snapshot))
        self.counts.show_counts(entry, preview, is_locked=is_locked, has_ballots=has_ballots)
        self.table.show_entry(entry, is_locked=is_done or by_name, has_ballots=has_ballots)
        # All ballots go into one box, so there is no breakdown by participation mode.
        self.table.setVisible(not has_ballots or entry.has_colleges)

    def _update_status(self, preview: VoteResultPreview, is_done: bool) -> None:
        entry = self.entry
        snapshot = self._snapshot
        assert entry is not None
        assert snapshot is not None
        resolution = entry.detail.resolution
        # An extraordinary part has its own quorum (AG-22), and recusals may change it too.
        has_own_quorum = is_done or resolution.part is AssemblyPart.EXTRAORDINARY or bool(resolution.recused)
        quorum = entry.detail.quorum if has_own_quorum else snapshot.quorum
        lacks_quorum = not is_done and not quorum.allows_voting
        if lacks_quorum:
            self.proclaim.hide()
            self.anyway.show()
        else:
            self.anyway.hide()
            self.proclaim.show()

        decision = preview.decision
        self.skip.setVisible(not is_done and (lacks_quorum or not self.is_running or not preview.tally.total))
        may_cast = resolution.rule.has_casting_vote
        is_tie = self.is_running and decision is not None and decision.is_tie
        self.casting_row.setVisible(is_tie and may_cast)
        self._update_explanation(resolution.state, preview, is_done)

        content = describe_vote_state(
            resolution,
            preview,
            quorum,
            following=self._following,
            is_paused=self._is_paused,
            has_reason=bool(self.explanation.text().strip()),
            slate=self.slate,
        )
        if entry.detail.has_ended:
            ended = _("Some voters left during the vote. The result is calculated as before they left.")
        else:
            ended = ""
        self.strip.set_result(content.tone, content.text, f"{content.detail} {ended}".strip())
        self.proclaim.setText(content.verb)
        self.proclaim.setEnabled(content.may_act)

    def _update_explanation(self, state: ResolutionState, preview: VoteResultPreview, is_done: bool) -> None:
        needs_explanation = state is ResolutionState.OPEN and preview.needs_explanation and preview.tally.total > 0
        is_typing = self.explanation.hasFocus() or bool(self.explanation.text())
        self.explanation.setVisible(not is_done and (needs_explanation or is_typing))
