"""Run the actions of a live meeting's votes and elections in the background."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path

from secretariat.core.i18n import _
from secretariat.features.meetings.rules.vote_enums import BallotChoice, ElectionKind, VoteProcedure
from secretariat.features.meetings.ui.live_meeting.action_runner import run_action, run_then_focus
from secretariat.features.meetings.ui.live_meeting.election_captions import format_vacant_seats
from secretariat.features.meetings.ui.live_meeting.election_view import ElectionView
from secretariat.features.meetings.ui.live_meeting.view import LiveMeetingView
from secretariat.features.meetings.ui.live_meeting.vote_count_entry_model import VoteCountEntryModel
from secretariat.features.meetings.ui.live_meeting.vote_prompts import (
    ask_amendment,
    ask_birth_dates,
)
from secretariat.features.meetings.ui.shared.hookspecs import MeetingToolRequest
from secretariat.features.meetings.voting.commands import (
    MarkVoted,
    RecordCounts,
    RecordNamedVotes,
    RecordRound,
)
from secretariat.features.meetings.voting.rows import AdvanceVoteIssue, CandidateRow
from secretariat.features.meetings.voting.rules.result_snapshots import VoteFigures
from secretariat.ui.accidental_shortcut_guard import make_undo_checkpoint
from secretariat.ui.actions import act


class LiveVoteActions:
    """Save the votes and elections entered in the live meeting window."""

    def __init__(self, page: LiveMeetingView) -> None:
        self._page = page
        self._context = page.context
        self._app = page.app

    def open_vote(self, resolution_id: int) -> None:
        """Open the vote on a resolution and reload the page, buffering the keys typed meanwhile."""
        page = self._page

        def reload() -> None:
            page.focus_at_next_load()
            page.load()

        page.typed_ahead.begin()
        job = act(self._context, lambda _progress: self._app.voting.open_vote(resolution_id), owner=page)
        job.ended.connect(reload)

    def create_restore_point(self) -> Callable[[], None]:
        """Return a function that undoes every action from now on, including unsaved counts."""
        undo = make_undo_checkpoint(self._context, self._page)
        voter_list = self._page.vote.voters.list
        row_index = voter_list.currentIndex().row()

        def restore() -> None:
            self._page.vote.flush_autosave()
            undo()
            voter_list.select_row(row_index)

        return restore

    def record_counts(self, entry: VoteCountEntryModel) -> None:
        """Save the typed counts, then make them the entry's baseline for the next save."""
        command = RecordCounts(
            resolution_id=entry.detail.resolution.id, counts=entry.typed_counts(), before=entry.baseline
        )

        view = self._page.vote

        def on_saved(_none: object) -> None:
            entry.baseline = command.counts

        def on_ended() -> None:
            view.pending_writes -= 1

        # A pending write protects the typed counts from reloads until the job ends.
        view.pending_writes += 1
        job = act(
            self._context, lambda _progress: self._app.voting.record_counts(command), on_done=on_saved, owner=self._page
        )
        job.ended.connect(on_ended)

    def proclaim(self, entry: VoteCountEntryModel) -> None:
        """Save the counts of a vote, proclaim its result and go to the next point."""
        page = self._page
        voting = self._app.voting
        resolution = entry.detail.resolution
        explanation = page.vote.explanation.text().strip()
        casting = page.vote.casting_choice
        needs_counts = entry.is_changed and resolution.method is not VoteProcedure.ROLL_CALL
        command = RecordCounts(resolution_id=resolution.id, counts=entry.typed_counts(), before=entry.baseline)

        def work() -> VoteFigures:
            if needs_counts:
                voting.record_counts(command)
            return voting.proclaim(resolution.id, casting=casting, explanation=explanation)

        def on_proclaimed(figures: VoteFigures) -> None:
            """Stay on the point if a slate was rejected; otherwise advance."""
            if resolution.election_id and not figures.is_adopted:
                page.focus_at_next_load()
            else:
                page.go_next()

        run_action(self._page, work, then=on_proclaimed)

    def skip_resolution(self, resolution_id: int, reason: str) -> None:
        """Record why a resolution is not put to the vote, and go to the next point."""
        page = self._page
        run_action(
            self._page,
            lambda: self._app.voting.mark_not_put_to_vote(resolution_id, reason),
            then=lambda _none: page.go_next(),
        )

    def set_method(self, resolution_id: int, method: VoteProcedure) -> None:
        """Save any pending counts, then change the resolution's voting procedure."""
        self._page.vote.flush_autosave()
        run_action(self._page, lambda: self._app.voting.set_method(resolution_id, method))

    def request_secret_ballot(self, requester_count: int) -> None:
        """Record that a number of voters request a secret ballot on the current resolution."""
        page = self._page
        panel = self._page.centre.secrecy
        point = self._page.current_point()
        if point is None or point.resolution is None:
            return

        resolution_id = point.resolution.id
        page.vote.flush_autosave()
        act(
            self._context,
            lambda _p: self._app.voting.request_secret_ballot(resolution_id, requester_count),
            on_done=lambda _none: panel.leave(),
            on_refused=lambda error: panel.show_error(str(error)),
            owner=page,
        )

    def recuse(self, party_id: int, reason: str) -> None:
        """Exclude a voter from the vote on the current resolution, recording the reason."""
        point = self._page.current_point()
        if point is not None and point.resolution is not None:
            resolution_id = point.resolution.id
            run_action(self._page, lambda: self._app.voting.recuse(resolution_id, party_id, reason))

    def unrecuse(self, party_id: int) -> None:
        """Cancel a voter's recusal from the current resolution."""
        point = self._page.current_point()
        if point is not None and point.resolution is not None:
            resolution_id = point.resolution.id
            run_action(self._page, lambda: self._app.voting.unrecuse(resolution_id, party_id))

    def record_roll_call_vote(self, resolution_id: int, party_id: int, choice: BallotChoice) -> None:
        command = RecordNamedVotes(resolution_id=resolution_id, choices={party_id: choice})
        run_action(self._page, lambda: self._app.voting.record_named_votes(command))

    def mark_voted(self, resolution_id: int, party_id: int, has_voted: bool) -> None:
        """Tick or untick a voter on the list of those who cast a ballot."""
        command = MarkVoted(party_ids=(party_id,), resolution_id=resolution_id)
        voting = self._app.voting
        run_action(self._page, lambda: voting.mark_voted(command) if has_voted else voting.unmark_voted(command))

    def import_online_votes(self, files: Sequence[Path] = ()) -> None:
        """Open the dialog that imports online votes; unlabelled columns apply to the current vote."""
        page = self._page
        point = self._page.current_point()
        is_open = page.live is not None and page.live.is_open
        current_poll = point.poll if point is not None and is_open else ""
        if page.vote_tool is not None:
            page.flush_counts()
            request = MeetingToolRequest(meeting_id=page.meeting_id, files=files, poll_key=current_poll)
            page.vote_tool.open(page, request).finished.connect(page.take_focus)

    def settle_doubt(self, doubt: AdvanceVoteIssue, are_counted: bool) -> None:
        """Record the chair's decision to count or discard doubtful advance votes."""
        voting = self._app.voting
        meeting_id = self._page.meeting_id
        run_then_focus(self._page, lambda: voting.record_chair_ruling(meeting_id, doubt, are_counted=are_counted))

    def amend(self) -> None:
        """Open the dialog that amends the current resolution before its vote."""
        if (entry := self._page.vote.entry) is not None:
            dialog = ask_amendment(self._context, self._page, entry.detail.resolution, self._page.opening.known_names())
            dialog.finished.connect(lambda _result: self._page.take_focus())

    # Elections

    def connect_election(self, view: ElectionView) -> None:
        """Connect the signals of the election view to the voting service."""
        voting = self._app.voting
        view.open_requested.connect(
            lambda election_id: run_then_focus(self._page, lambda: voting.open_round(election_id))
        )
        view.counts_typed.connect(
            lambda typed: run_action(
                self._page, lambda: voting.record_round(typed), then=lambda _none: view.set_baseline(typed)
            )
        )
        view.lot_requested.connect(self._break_tie)
        view.withdraw_requested.connect(
            lambda candidate_id: run_then_focus(self._page, lambda: voting.withdraw_candidate(candidate_id))
        )
        view.end_requested.connect(self._end_election)
        view.close_requested.connect(self._close_round)
        view.marked.connect(self._mark_round)

    def _break_tie(self, round_id: int, undated: tuple[CandidateRow, ...]) -> None:
        live = self._page.live
        if undated and live is not None:
            dialog = ask_birth_dates(self._context, self._page, round_id, undated, live.detail.meeting.held_on)
            dialog.accepted.connect(lambda: self._page.focus_at_next_load())
        else:
            run_action(self._page, lambda: self._app.voting.draw_lot(round_id))

    def _end_election(self, election_id: int) -> None:
        """End an election, asking for confirmation if another round could still fill seats."""
        page = self._page
        voting = self._app.voting
        point = self._page.current_point()
        election = point.election if point is not None else None
        live = page.live
        if election is None or live is None or election.id != election_id:
            return

        is_explicit = election.kind is ElectionKind.APPROVAL  # Its button already reads « Leave vacant ».
        if live.is_open and election.needs_next and not is_explicit:
            is_confirmed = self._context.ask(
                page,
                _("End the election without another round?"),
                format_vacant_seats(election),
                verb=_("End the election"),
                is_final=False,
            )
            if not is_confirmed:
                return

        run_then_focus(page, lambda: voting.close_election(election_id, leaves_vacant=True))

    def _mark_round(self, round_id: int, party_id: int, has_voted: bool) -> None:
        command = MarkVoted(party_ids=(party_id,), round_id=round_id)
        voting = self._app.voting
        run_action(self._page, lambda: voting.mark_voted(command) if has_voted else voting.unmark_voted(command))

    def _close_round(self, round_id: int, command: RecordRound, proclaims: bool, leaves_tie: bool) -> None:
        """Save and close a round. With ``proclaims``, the election also ends if all seats are filled."""
        voting = self._app.voting

        def work() -> None:
            voting.record_round(command)
            voting.close_round(round_id, proclaims=proclaims, leaves_tie=leaves_tie)

        run_then_focus(self._page, work)
