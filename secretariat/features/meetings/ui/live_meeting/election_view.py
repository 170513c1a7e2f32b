"""Show and count an election in the live meeting: rounds, ballots, ties and winners."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.tones import Tone
from secretariat.features.meetings.rules.vote_enums import (
    ELECTION_KIND_LABELS,
    ElectionKind,
    ResolutionState,
    RoundState,
    VoteProcedure,
    VotingMethod,
)
from secretariat.features.meetings.ui.live_meeting import captions
from secretariat.features.meetings.ui.live_meeting.candidate_vote_counts_card import CandidateVoteCountsCard
from secretariat.features.meetings.ui.live_meeting.card_parts import (
    build_candidates_link,
    build_flow_row,
    build_import_votes_link,
    build_print_ballot_link,
    build_voting_method_tag,
    set_card_compact,
)
from secretariat.features.meetings.ui.live_meeting.election_captions import (
    format_advance_ballots_hint,
    format_elected_names,
    format_mandates_end,
    format_round_summary,
    format_vacant_seats,
)
from secretariat.features.meetings.ui.live_meeting.meeting_data import ElectionRoundPreview
from secretariat.features.meetings.ui.live_meeting.meeting_state import LiveMeetingState
from secretariat.features.meetings.ui.live_meeting.pinnable_result_strip import ResultStripSlot
from secretariat.features.meetings.ui.live_meeting.round_assessment import (
    assess_round_counts,
    find_tie_needing_birth_dates,
)
from secretariat.features.meetings.ui.live_meeting.round_counts import add_advance_votes, fill_round_fields
from secretariat.features.meetings.ui.live_meeting.voter_checklist_card import VoterChecklistCard
from secretariat.features.meetings.voting.commands import RecordRound, RoundCountKey, RoundCountKind
from secretariat.features.meetings.voting.rows import ElectionRow, RoundRow, VoterRow
from secretariat.features.meetings.voting.rules.election_winners import (
    RoundOutcome,
    keeps_seat,
    needs_absolute_majority,
)
from secretariat.features.meetings.voting.text import format_round_explanation
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.widgets.azerty_digit_input import VoteCountField
from secretariat.ui.widgets.basic_controls import KeyCap, Pill, button, column, label, row
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.tab_key_navigation import set_tab_order

AUTOSAVE_DELAY_MS = 700
_SUBMIT_STEP = 0  # what ``VoteCountField.moved`` carries when Enter submits instead of moving


@dataclass(frozen=True, slots=True)
class _ElectionPrompt:
    """Hold the content of the result strip, with the label (``action``) and the state of its main button."""

    tone: Tone
    text: str
    detail: str
    action: str
    is_enabled: bool = True
    declares_election: bool = False  # the main button closes an approval round and proclaims its result


def _build_seats_filled_prompt(election: ElectionRow, filled: int, action: str) -> _ElectionPrompt:
    """Return the prompt that counts the seats filled, e.g. « 3 élus, 1 siège vacant »."""
    elected = ngettext("{count} is elected", "{count} are elected", filled)
    if filled < election.seats:
        vacant = ngettext("{count} seat vacant", "{count} seats vacant", election.seats - filled)
        return _ElectionPrompt("warn", f"{elected}, {vacant}", format_mandates_end(election) if filled else "", action)

    months = election.term_months
    if months and not months % 12:
        elected = ngettext("{elected} for one year", "{elected} for {count} years", months // 12, elected=elected)
    return _ElectionPrompt("ok", elected, format_mandates_end(election), action)


class ElectionView(QWidget):
    """Show one election and emit signals for the actions to record."""

    open_requested = Signal(int)
    counts_typed = Signal(object)
    close_requested = Signal(int, object, bool, bool)  # round id, counts, whether to proclaim, whether to leave a tie
    voting_method_pressed = Signal()
    slate_vote_requested = Signal()
    print_requested = Signal()
    candidates_requested = Signal()
    import_requested = Signal()
    lot_requested = Signal(int, object)  # round id, and the tied candidates if birth dates are needed
    end_requested = Signal(int)
    withdraw_requested = Signal(int)
    next_requested = Signal()
    marked = Signal(int, int, bool)  # round id, party id, whether the party has voted

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._election: ElectionRow | None = None
        self._live: LiveMeetingState | None = None
        self._is_paused = False
        self._following = ""
        self._preview: ElectionRoundPreview | None = None
        self._baseline: RecordRound | None = None  # the saved counts that are being edited
        self._declares_election = False  # see ``_ElectionPrompt``

        self._build_heading_card()
        self._build_totals_card()
        self.candidates = CandidateVoteCountsCard()
        self.candidates.typed.connect(self._on_count_edited)
        self.candidates.moved.connect(self._move_focus)
        self.candidates.withdraw_requested.connect(self.withdraw_requested)
        self.candidates.reordered.connect(self._update_tab_order)
        self._build_result_strip()

        self.voters = VoterChecklistCard()
        self._round_votes = 0  # of all the voters of the open round
        self.voters.hide()
        self.voters.marked.connect(self._on_voter_marked)

        self.setLayout(
            column(
                self.card,
                self._totals,
                self.candidates,
                self.strip_slot,
                build_flow_row(self.candidates_button, self.slate_button, self.import_button),
                self.voters,
                spacing=12,
            )
        )

        self._autosave_timer = make_debounce_timer(self, AUTOSAVE_DELAY_MS, self._emit_counts)
        for field in (self.ballots, self.blank, self.null):
            field.textEdited.connect(self._on_count_edited)
            field.moved.connect(self._move_focus)

    def _build_heading_card(self) -> None:
        """Build the card that names the election, and the links that prepare it."""
        self.card = CardPanel(margins=(20, 14, 20, 14), spacing=8)
        self.round_pill = Pill()
        self.secret_pill = Pill()
        self.voting_method_button = build_voting_method_tag(self.voting_method_pressed.emit)
        self.print_button = build_print_ballot_link(self.print_requested.emit)
        self.candidates_button = build_candidates_link(self.candidates_requested.emit)
        self.slate_button = button(
            _("There is a seat for each candidate: vote on the whole list"),
            "link",
            icon="people",
            compact=True,
            on=self.slate_vote_requested.emit,
        )
        self.import_button = build_import_votes_link(self.import_requested.emit)

        self.title = label("", "title", wrap=True)
        self.description = label("", "lead", wrap=True)
        self.card.add(
            row((build_flow_row(self.round_pill, self.secret_pill, self.voting_method_button), 1), self.print_button),
            self.title,
            self.description,
        )

    def _build_totals_card(self) -> None:
        self.ballots = VoteCountField(_("Ballots in the box"))
        self.blank = VoteCountField(_("Blank"))
        self.null = VoteCountField(_("Null"))

        self._totals = CardPanel(margins=(20, 10, 20, 10), spacing=4)
        self._totals.add(
            row(
                label(_("Ballots in the box"), "medium"),
                self.ballots,
                16,
                label(_("Blank")),
                self.blank,
                16,
                label(_("Null")),
                self.null,
                None,
            )
        )
        self.count_summary = label("", "small", wrap=True)
        self._totals.add(self.count_summary)

    def _build_result_strip(self) -> None:
        self.strip = ResultStrip()
        self.strip_slot = ResultStripSlot(self.strip)
        self.main = button("", "primary", icon="right", large=True, on=self.act)
        self.lot = button(_("Draw lots"), icon="grid", large=True, on=self._request_lot)
        self.end = button(_("End the election"), large=True, on=self._request_end)
        self.enter_key = KeyCap(pgettext("key", "Enter"))
        self.anyway = button(_("Vote anyway…"), large=True)
        for widget in (self.lot, self.end, self.anyway, self.main, self.enter_key):
            self.strip.add_action(widget)
        self.anyway.hide()  # a view that was never shown still counts for the width of the page

    # Display

    def show_election(
        self,
        election: ElectionRow,
        live: LiveMeetingState,
        *,
        is_paused: bool,
        following: str,
        preview: ElectionRoundPreview | None,
        voters: Sequence[VoterRow] = (),
        has_item: bool = False,
    ) -> None:
        """Show a freshly loaded election, preserving the counts being typed."""
        self._election = election
        self._live = live
        self._is_paused = is_paused
        self._following = following
        self._preview = preview
        self._show_heading(election, live, has_item=has_item)

        round_ = self._open_round
        if self.candidates.show_candidates(election, round_):
            self._baseline = None
            self._update_tab_order()
        current_round = round_ or (election.round_rows[-1] if election.round_rows else None)
        if current_round is not None:
            self._show_counts(current_round)
        for field in (self.ballots, self.blank, self.null, *self.candidates.boxes):
            field.setReadOnly(round_ is None)
        self._totals.setVisible(current_round is not None)

        # The voters include those who voted in advance, and those who voted and left.
        self._round_votes = sum(voter.votes for voter in voters)
        self.voters.show_voters(
            voters,
            VoteProcedure.SECRET,
            ResolutionState.OPEN if round_ is not None else ResolutionState.PENDING,
            round_.voted_votes if round_ is not None else 0,
        )
        self._refresh()

    def _show_heading(self, election: ElectionRow, live: LiveMeetingState, *, has_item: bool) -> None:
        number = election.round_rows[-1].number if election.round_rows else 1
        self.round_pill.set_state(_("Round {number} of {count}", number=number, count=election.rounds), "info")
        self.round_pill.setVisible(election.stated is None)
        self.voting_method_button.setVisible(election.stated is None)
        self.voting_method_button.setText(_(ELECTION_KIND_LABELS[election.kind]))
        self.voting_method_button.setEnabled(
            not election.is_closed and all(round_row.figures is None for round_row in election.round_rows)
        )

        self.print_button.setVisible(not election.is_closed and bool(election.active_candidates))
        self.import_button.setVisible(not election.is_closed and live.can_import_votes)
        is_in_preparation = not election.round_rows and not election.is_closed
        self.candidates_button.setVisible(is_in_preparation and has_item)
        self.slate_button.setVisible(
            is_in_preparation and election.can_elect_as_slate and election.voting_method is VotingMethod.FOR_AGAINST
        )

        self.secret_pill.set_state(_("Secret ballot") if election.is_secret else "", "plum")
        self.title.setText(election.title)
        seats = ngettext("{count} seat to fill", "{count} seats to fill", election.seats)
        body = _("{seats} in “{body}”.", seats=seats, body=election.body)
        approved = _("Candidates with more yes than no votes are elected, up to the number of seats.")
        self.description.setText(f"{body} {approved}" if self._is_approval_election else body)

    def _show_counts(self, current_round: RoundRow) -> None:
        fields = {
            RoundCountKey(RoundCountKind.BALLOTS): self.ballots,
            RoundCountKey(RoundCountKind.BLANK): self.blank,
            RoundCountKey(RoundCountKind.NULL): self.null,
        }
        for candidate_id, field in self._fields.items():
            fields[RoundCountKey(RoundCountKind.FOR, candidate_id)] = field
        for candidate_id, field in self.candidates.against_fields.items():
            fields[RoundCountKey(RoundCountKind.AGAINST, candidate_id)] = field

        fill_round_fields(fields, current_round, self._build_command(current_round))
        self.set_baseline(RecordRound.from_row(current_round))

    def update_presence(self, live: LiveMeetingState) -> None:
        """Refresh the election after an arrival or departure."""
        self._live = live
        if self._election is not None:
            self._refresh()

    def take_focus(self) -> None:
        """Focus the ballot count if a round is open, else the main button."""
        target = self.ballots if self._open_round is not None else self.main
        target.setFocus()

    def act(self) -> None:
        """Trigger the main button: open or close a round, end the election, or go to the next point."""
        election = self._election
        if election is None or not self.main.isEnabled() or self.main.isHidden():
            return

        round_ = self._open_round
        if round_ is not None:
            self._autosave_timer.stop()
            self.close_requested.emit(
                round_.id, self._build_command(round_), self._is_approval_election, self._may_leave_tie
            )
        elif election.is_closed:
            self.next_requested.emit()
        elif self._has_no_next_round:
            self._request_end()
        else:
            self.open_requested.emit(election.id)

    def set_compact(self, is_compact: bool) -> None:
        """Switch between the normal and the small-window layout."""
        self.candidates.set_compact(is_compact)
        self.description.setVisible(not is_compact)
        set_card_compact(self.card, is_compact)

    @property
    def can_fill_remainder(self) -> bool:
        """Return whether the R shortcut is available, i.e. an approval round is open."""
        return self._is_approval_election and self._open_round is not None

    def fill_remainder(self) -> Callable[[], None]:
        """Fill the focused count field with the remaining ballots; return a function that undoes it."""
        field = self.focusWidget()
        line_fields = next((line.fields for line in self.candidates.lines.values() if field in line.fields), [])
        if not isinstance(field, VoteCountField) or not (line_fields or field is self.ballots):
            return lambda: None

        if line_fields:
            remaining = self._expressed - sum(other.number for other in line_fields if other is not field)
        else:
            online = self._open_round.online_ballots if self._open_round is not None else 0
            remaining = self._round_votes - online

        def set_text(text: str) -> None:
            field.setText(text)
            self._on_count_edited(text)

        before = field.text()
        set_text(str(max(remaining, 0)))
        return lambda: set_text(before)

    def flush_autosave(self) -> None:
        """Save the typed counts without waiting for the autosave delay."""
        if self._autosave_timer.isActive():
            self._autosave_timer.stop()
            self._emit_counts()

    @property
    def _is_approval_election(self) -> bool:
        return self._election is not None and self._election.kind is ElectionKind.APPROVAL

    @property
    def _may_leave_tie(self) -> bool:
        outcome = self._preview.outcome if self._preview is not None else None
        return outcome is not None and outcome.tie is not None and outcome.tie.may_wait

    @property
    def _expressed(self) -> int:
        return self.ballots.number - self.blank.number - self.null.number

    @property
    def _has_no_next_round(self) -> bool:
        """Return whether no further round is due, or the meeting is closed."""
        election = self._election
        live = self._live
        is_over = live is not None and live.detail.closed_at is not None
        return election is not None and (is_over or not election.needs_next)

    @property
    def _fields(self) -> dict[int, VoteCountField]:
        return self.candidates.fields

    @property
    def _standing_fields(self) -> dict[int, VoteCountField]:
        """Return the votes fields by candidate id, without those disabled because the candidate is already elected."""
        return {id_: field for id_, field in self._fields.items() if field.isEnabled()}

    @property
    def _open_round(self) -> RoundRow | None:
        rounds = self._election.round_rows if self._election is not None else ()
        return rounds[-1] if rounds and rounds[-1].state is RoundState.OPEN else None

    # Counting

    def _update_tab_order(self) -> None:
        set_tab_order(self, (self.null, *self.candidates.boxes, self.lot, self.end, self.main))

    def _move_focus(self, field: VoteCountField, step: int) -> None:
        """Move the focus by ``step`` count fields, and from the last one to the main button.

        ``_SUBMIT_STEP`` goes straight to the button, or triggers it if it declares the election.
        """
        fields = [self.ballots, self.blank, self.null, *self.candidates.boxes]
        index = fields.index(field) + step
        if step == _SUBMIT_STEP:
            if self._declares_election:
                self.act()
            else:
                self.main.setFocus()
        elif index >= len(fields):
            self.main.setFocus()
        elif index >= 0:
            fields[index].setFocus()

    def _on_count_edited(self, _text: str) -> None:
        self._preview = None
        self._refresh()
        self._autosave_timer.start()

    def _build_command(self, round_: RoundRow) -> RecordRound:
        room_counts = RecordRound(
            round_id=round_.id,
            ballot_count=self.ballots.number,
            blank_count=self.blank.number,
            null_count=self.null.number,
            votes={id_: field.number for id_, field in self._standing_fields.items() if field.text()},
            against={id_: field.number for id_, field in self.candidates.against_fields.items() if field.number},
            before=self._baseline,
        )
        return add_advance_votes(room_counts, round_, set(self._standing_fields))

    def set_baseline(self, recorded: RecordRound) -> None:
        """Use the given saved counts as the base for merging later edits."""
        self._baseline = replace(recorded, before=None)

    def _emit_counts(self) -> None:
        round_ = self._open_round
        if round_ is not None:
            self.counts_typed.emit(self._build_command(round_))

    def _request_lot(self) -> None:
        round_ = self._open_round
        if round_ is not None and self._election is not None:
            self.lot_requested.emit(round_.id, find_tie_needing_birth_dates(self._election, self._preview))

    def _request_end(self) -> None:
        if self._election is not None:
            self.end_requested.emit(self._election.id)

    def _on_voter_marked(self, party_id: int, has_voted: bool) -> None:
        round_ = self._open_round
        if round_ is not None:
            self.marked.emit(round_.id, party_id, has_voted)

    def _refresh(self) -> None:
        election = self._election
        live = self._live
        if election is None or live is None:
            return

        round_ = self._open_round
        expressed = self._expressed
        present = max(live.snapshot.votes, self._round_votes)
        online = round_.online_ballots if round_ is not None else 0

        # Online votes alone would be a partial result: show none until the ballots of the room are counted.
        awaits_room = bool(online) and present > online and not self.ballots.text()
        self.candidates.show_result(election, None if awaits_room else self._preview, expressed)
        if round_ is not None and not awaits_room:
            expressed += round_.online.expressed
        outcome = self._preview.outcome if self._preview is not None and not awaits_room else None
        self._update_count_summary(election, live, expressed, present - online)
        self._update_secondary_buttons(election, outcome)

        prompt = self._build_final_prompt(election)
        needs_quorum_waiver = prompt is None and self._lacks_quorum(live)
        self.anyway.setVisible(needs_quorum_waiver)
        self.main.setVisible(not needs_quorum_waiver)
        prompt = prompt or self._build_blocked_prompt(live)
        if prompt is None and round_ is not None:
            prompt = self._build_counting_prompt(election, round_, expressed, present, awaits_room=awaits_room)
            if self._is_approval_election and prompt.is_enabled:
                prompt = self._adapt_prompt_to_approval(prompt, election, outcome)
        self._show_prompt(prompt or self._build_next_round_prompt(election))

    def _update_count_summary(
        self, election: ElectionRow, live: LiveMeetingState, expressed: int, room_votes: int
    ) -> None:
        """Show how the latest round was decided or, until then, how many votes are counted."""
        explanation = format_round_explanation(election.round_rows[-1], election) if election.round_rows else ()
        is_absolute = needs_absolute_majority(
            election.kind, len(election.round_rows), election.rounds, live.detail.statutes.first_round_is_absolute
        )
        summary = format_round_summary(election, max(expressed, 0), room_votes, is_absolute=is_absolute)
        advance_hint = format_advance_ballots_hint(self._open_round)
        self.count_summary.setText(" ".join(explanation) or f"{summary} {advance_hint}".strip())

    def _update_secondary_buttons(self, election: ElectionRow, outcome: RoundOutcome | None) -> None:
        """Update the buttons that break a tie and that end the election between two rounds."""
        is_round_open = self._open_round is not None
        self.lot.setVisible(is_round_open and outcome is not None and outcome.tie is not None)
        self.lot.setText(
            _("Dates of birth…") if find_tie_needing_birth_dates(election, self._preview) else _("Draw lots")
        )
        is_between_rounds = bool(election.round_rows) and not is_round_open and not election.is_closed
        self.end.setVisible(is_between_rounds and not self._has_no_next_round)
        self.end.setText(self._format_end_action())

    def _format_end_action(self) -> str:
        return _("Leave vacant") if self._is_approval_election else _("End the election")

    def _build_final_prompt(self, election: ElectionRow) -> _ElectionPrompt | None:
        """Return the prompt of an election that is closed or only remains to be ended, else ``None``."""
        if election.is_closed:
            action = _("Go to item {number}", number=self._following) if self._following else _("Finish")
            detail = format_vacant_seats(election) or format_mandates_end(election)
            return _ElectionPrompt("ok", format_elected_names(election), detail, action)
        if self._open_round is None and self._has_no_next_round:
            has_elected = any(map(keeps_seat, election.candidates))
            tone: Tone = "ok" if has_elected else "neutral"
            action = _("Declare the winners") if has_elected else self._format_end_action()
            return _ElectionPrompt(tone, format_elected_names(election), format_vacant_seats(election), action)
        return None

    def _lacks_quorum(self, live: LiveMeetingState) -> bool:
        # Voters who left while the tellers were counting do not block the round.
        have_voters_left = self._open_round is not None and self.ballots.number > live.snapshot.votes
        return not (live.snapshot.quorum.allows_voting or have_voters_left)

    def _build_blocked_prompt(self, live: LiveMeetingState) -> _ElectionPrompt | None:
        """Return the prompt of a meeting that has lost its quorum or is suspended, else ``None``."""
        if self._lacks_quorum(live):
            tone: Tone = "bad"
            text = _("The quorum is no longer reached")
            detail = captions.format_quorum_progress(live.snapshot.quorum)
        elif self._is_paused:
            tone = "warn"
            text = _("The meeting is suspended")
            detail = _("Resume the meeting to continue.")
        else:
            return None
        return _ElectionPrompt(tone, text, detail, _("Close the round"), is_enabled=False)

    def _build_counting_prompt(
        self, election: ElectionRow, round_: RoundRow, expressed: int, present: int, *, awaits_room: bool
    ) -> _ElectionPrompt:
        """Check the counts typed for the open round, and return the prompt to close that round."""
        counts = self._build_command(round_)
        action = _("Go to round {number}", number=round_.number + 1) if self._may_leave_tie else _("Close the round")
        is_room_ticked = round_.voted_votes > round_.online_ballots
        assessment = assess_round_counts(
            0 if awaits_room else counts.ballot_count,
            expressed,
            [counts.votes.get(id_, 0) + counts.against.get(id_, 0) for id_ in self.candidates.lines],
            present=present,
            marked=round_.voted_votes if is_room_ticked else 0,
            preview=self._preview,
            is_by_approval=self._is_approval_election,
            asks_age=bool(find_tie_needing_birth_dates(election, self._preview)),
        )
        return _ElectionPrompt(
            assessment.tone, assessment.text, assessment.detail, action, is_enabled=assessment.can_close
        )

    def _adapt_prompt_to_approval(
        self, prompt: _ElectionPrompt, election: ElectionRow, outcome: RoundOutcome | None
    ) -> _ElectionPrompt:
        """Adapt the prompt of an open round to a yes/no election: ask for missing counts, or show the seats filled."""
        if outcome is None or not outcome.vacant:
            prompt = replace(prompt, action=_("Declare the election"), declares_election=True)

        if self.ballots.number and not all(field.text() for field in self._standing_fields.values()):
            detail = _("Enter each candidate’s yes and no votes. R fills in the remaining votes.")
            return replace(prompt, tone="neutral", text=_("Round open"), detail=detail, is_enabled=False)

        is_complete = not self.ballots.number or all(field.text() for field in self.candidates.boxes)
        is_consistent = prompt.tone == "info"  # see ``assess_round_counts``
        if is_consistent and outcome is not None and is_complete:
            seats_prompt = _build_seats_filled_prompt(election, election.seats - outcome.vacant, prompt.action)
            return replace(seats_prompt, declares_election=prompt.declares_election)
        return prompt

    def _build_next_round_prompt(self, election: ElectionRow) -> _ElectionPrompt:
        """Return the prompt to open the first round, or one more."""
        if self._is_approval_election and election.round_rows:
            return _build_seats_filled_prompt(election, election.seats - election.vacant, _("New round"))

        number = len(election.round_rows) + 1
        action = _("Open round {number}", number=number)
        text = format_elected_names(election) if number > 1 else _("The election is not open yet")
        detail = ngettext("{count} seat to fill", "{count} seats to fill", election.vacant)
        return _ElectionPrompt("neutral", text, detail, action, is_enabled=bool(self._fields))

    def _show_prompt(self, prompt: _ElectionPrompt) -> None:
        self.strip.set_result(prompt.tone, prompt.text, prompt.detail)
        self.main.setText(prompt.action)
        self.main.setEnabled(prompt.is_enabled)
        self._declares_election = prompt.declares_election
        for field in self.candidates.boxes:  # once the result is sorted, only the main button is left to go to
            field.submits_on_enter = prompt.is_enabled and self.candidates.is_sorted
