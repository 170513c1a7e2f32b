"""What is recorded of votes and elections from the window of a sitting."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

from secretariat.base.i18n import _
from secretariat.meetings.voting.commands import MarkVoted, RecordCounts, RecordNamedVotes, RecordRound
from secretariat.meetings.voting.rows import CandidateRow, Doubt
from secretariat.meetings.voting.rules.figures import Figures
from secretariat.meetings.voting.rules.words import Choice, ElectionKind, VoteMethod
from secretariat.ui.act import act
from secretariat.ui.online.opening import open_desk
from secretariat.ui.sitting.election import ElectionView
from secretariat.ui.sitting.election_words import vacant_text
from secretariat.ui.sitting.entry import VoteEntry
from secretariat.ui.sitting.floor import ask_amendment, ask_births
from secretariat.ui.spelling import way_back

if TYPE_CHECKING:
    from secretariat.ui.sitting.page import SittingPage
    from secretariat.ui.sitting.vote import VoteView


class VoteActions:
    """One method per action on votes; what all actions of the window share."""

    def __init__(self, page: SittingPage) -> None:
        self._page = page
        self._context = page.context
        self._app = page.app

    def open_vote(self, resolution_id: int) -> None:
        page = self._page

        def read() -> None:
            page.focus_when_read = True
            page.load()

        page.typed_ahead.begin()
        act(self._context, lambda _progress: self._app.voting.open_vote(resolution_id), owner=page).ended.connect(read)

    def way_back(self) -> Callable[[], None]:
        """What undoes all that is asked from now on, counts that still wait to be recorded included."""
        undo = way_back(self._context, self._page)
        called = self._page.vote.voters.list
        line = called.currentIndex().row()

        def take_back() -> None:
            self._page.vote.keep_now()
            undo()
            called.choose_line(line)

        return take_back

    def record_counts(self, entry: VoteEntry) -> None:
        command = RecordCounts(resolution_id=entry.sheet.resolution.id, counts=entry.counted(), before=entry.before)

        def recorded(_none: object) -> None:
            entry.before = command.counts

        self._keep(self._page.vote, lambda: self._app.voting.record_counts(command), recorded)

    def proclaim(self, entry: VoteEntry) -> None:
        """Keep the counts and proclaim, then go on with the next point."""
        page, voting = self._page, self._app.voting
        resolution = entry.sheet.resolution
        explanation, casting = page.vote.explanation.text().strip(), page.vote.casting_choice
        needs_counts = entry.is_changed and resolution.method is not VoteMethod.ROLL_CALL
        command = RecordCounts(resolution_id=resolution.id, counts=entry.counted(), before=entry.before)

        def work() -> Figures:
            if needs_counts:
                voting.record_counts(command)
            return voting.proclaim(resolution.id, casting=casting, explanation=explanation)

        def go_on(figures: Figures) -> None:
            """Another round follows, or a vote on each of a list that was rejected: the point is not done."""
            if (figures.ranking and figures.ranking.staying) or (resolution.election_id and not figures.is_adopted):
                page.focus_when_read = True
            else:
                page.go_next()

        self._do(work, then=go_on)

    def not_put(self, resolution_id: int, reason: str) -> None:
        page = self._page
        self._do(lambda: self._app.voting.not_put(resolution_id, reason), then=lambda _none: page.go_next())

    def set_method(self, resolution_id: int, method: VoteMethod) -> None:
        self._page.vote.keep_now()
        self._do(lambda: self._app.voting.set_method(resolution_id, method))

    def ask_secret(self, asked_by: int) -> None:
        """Voters ask for a secret ballot on the point in the middle."""
        page, panel, point = self._page, self._page.centre.secrecy, self._page.point()
        if point is None or point.resolution is None:
            return
        resolution_id = point.resolution.id
        page.vote.keep_now()
        act(
            self._context,
            lambda _p: self._app.voting.ask_secret(resolution_id, asked_by),
            on_done=lambda _none: panel.leave(),
            on_refused=lambda refusal: panel.refuse(str(refusal)),
            owner=page,
        )

    def recuse(self, party_id: int, reason: str) -> None:
        point = self._page.point()
        if point is not None and point.resolution is not None:
            resolution_id = point.resolution.id
            self._do(lambda: self._app.voting.recuse(resolution_id, party_id, reason))

    def unrecuse(self, party_id: int) -> None:
        point = self._page.point()
        if point is not None and point.resolution is not None:
            resolution_id = point.resolution.id
            self._do(lambda: self._app.voting.unrecuse(resolution_id, party_id))

    def name_vote(self, resolution_id: int, party_id: int, choice: Choice) -> None:
        command = RecordNamedVotes(resolution_id=resolution_id, choices={party_id: choice})
        self._do(lambda: self._app.voting.record_named_votes(command))

    def mark_vote(self, resolution_id: int, party_id: int, is_on: bool) -> None:
        command = MarkVoted(party_ids=(party_id,), resolution_id=resolution_id)
        voting = self._app.voting
        self._do(lambda: voting.mark_voted(command) if is_on else voting.unmark_voted(command))

    def take_online(self, files: Sequence[Path] = ()) -> None:
        """Open the desk of online votes over the sitting; a column that names no vote is about the one in hand."""
        page, point = self._page, self._page.point()
        in_hand = point.poll if point is not None and page.live is not None and page.live.is_open else ""
        page.keep_counts()
        open_desk(page, self._context, page.meeting_id, files, in_hand=in_hand).finished.connect(page.take_focus)

    def settle_doubt(self, doubt: Doubt, are_counted: bool) -> None:
        """What the chair decides of votes cast in advance."""
        voting, meeting_id = self._app.voting, self._page.meeting_id
        self._do(lambda: voting.settle_doubt(meeting_id, doubt, are_counted=are_counted), then=self._focus_again)

    # Elections

    def connect_election(self, view: ElectionView) -> None:
        """Answer what the view of an election asks for."""
        voting = self._app.voting
        view.open_asked.connect(lambda id_: self._do(lambda: voting.open_round(id_), then=self._focus_again))
        view.counts_typed.connect(
            lambda typed: self._do(lambda: voting.record_round(typed), then=lambda _none: view.go_on_from(typed))
        )
        view.lot_asked.connect(self._break_tie)
        view.withdraw_asked.connect(
            lambda id_: self._do(lambda: voting.withdraw_candidate(id_), then=self._focus_again)
        )
        view.end_asked.connect(self._end_election)
        view.close_asked.connect(self._close_round)
        view.marked.connect(self._mark_round)

    def _break_tie(self, round_id: int, undated: tuple[CandidateRow, ...]) -> None:
        if undated and (live := self._page.live) is not None:
            dialog = ask_births(self._context, self._page, round_id, undated, live.sheet.meeting.held_on)
            dialog.accepted.connect(lambda: self._focus_again(None))
        else:
            self._do(lambda: self._app.voting.draw_lot(round_id))

    def amend(self) -> None:
        """Change the text in the middle before it is voted."""
        if (entry := self._page.vote.entry) is not None:
            dialog = ask_amendment(self._context, self._page, entry.sheet.resolution, self._page.opening.known_names())
            dialog.finished.connect(lambda _result: self._page.take_focus())

    def _end_election(self, election_id: int) -> None:
        """End an election, after a question when a further round might still fill seats."""
        page, voting, point = self._page, self._app.voting, self._page.point()
        election, live = point.election if point is not None else None, page.live
        if election is None or live is None or election.id != election_id:
            return
        is_said = election.kind is ElectionKind.APPROVAL  # its button says that seats are left vacant
        if (
            live.is_open
            and election.needs_next
            and not is_said
            and not self._context.ask(
                page,
                _("End the election without a further round?"),
                vacant_text(election),
                verb=_("End the election"),
                is_final=False,
            )
        ):
            return
        self._do(lambda: voting.close_election(election_id, leaves_vacant=True), then=self._focus_again)

    def _mark_round(self, round_id: int, party_id: int, is_on: bool) -> None:
        command, voting = MarkVoted(party_ids=(party_id,), round_id=round_id), self._app.voting
        self._do(lambda: voting.mark_voted(command) if is_on else voting.unmark_voted(command))

    def _close_round(self, round_id: int, command: RecordRound, proclaims: bool, leaves_tie: bool) -> None:
        """Close a round; where its button said that it ``proclaims``, the election ends if no seat is left."""
        voting = self._app.voting

        def work() -> None:
            voting.record_round(command)
            voting.close_round(round_id, proclaims=proclaims, leaves_tie=leaves_tie)

        self._do(work, then=self._focus_again)

    def _focus_again(self, _result: object) -> None:
        self._page.focus_when_read = True

    def _keep(self, view: VoteView, work: Callable[[], Any], then: Callable[[Any], Any]) -> None:
        """Record counts; until that is answered, their view keeps them whatever is read."""

        def answered() -> None:
            view.writes -= 1

        view.writes += 1
        act(self._context, lambda _progress: work(), on_done=then, owner=self._page).ended.connect(answered)

    def _do(self, work: Callable[[], Any], then: Callable[[Any], Any] | None = None) -> None:
        act(self._context, lambda _progress: work(), on_done=then, owner=self._page)
