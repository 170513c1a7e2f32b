"""What is recorded from the window of a sitting about the way of voting, and its paper ballots."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import cached_property, partial
from typing import TYPE_CHECKING

from secretariat.base.errors import Invalid, Refusal
from secretariat.base.i18n import _
from secretariat.base.progress import Progress
from secretariat.documents.target import Target
from secretariat.meetings.voting.phrases.proposals import proposal_name
from secretariat.meetings.voting.rows import ElectionRow, ResolutionRow
from secretariat.meetings.voting.rules.questions import FEWEST, Question
from secretariat.meetings.voting.rules.words import ElectionKind, ResolutionState, Way
from secretariat.meetings.voting.service.wiping import VotesCounted
from secretariat.ui.act import act
from secretariat.ui.meetings.question import QuestionEditor
from secretariat.ui.printing import preview_print
from secretariat.ui.sitting.agenda import Point
from secretariat.ui.sitting.way_list import WayList
from secretariat.ui.widgets.plain import PlainMenu

if TYPE_CHECKING:
    from secretariat.ui.sitting.page import SittingPage

_OF_CANDIDATES = (Way.EACH, Way.WHOLE_LIST)


class WayActions:
    """One method per action; each is about the point in the middle."""

    def __init__(self, page: SittingPage) -> None:
        self._page, self._context, self._app = page, page.context, page.app
        self._written_for = 0

    @cached_property
    def list(self) -> WayList:
        """The five ways, built when they are first asked for."""
        made = WayList(self._page.centre)
        made.chosen.connect(self.choose)
        made.left.connect(self._page.take_focus)
        self._page.centre.over.append(made)
        return made

    @cached_property
    def editor(self) -> QuestionEditor:
        """The form of the texts between which the meeting chooses."""
        made = QuestionEditor(self._context.drafts)
        made.setMinimumWidth(1)
        made.recorded.connect(self._record_texts)
        made.closed.connect(self._page.show_point)
        self._page.centre.addWidget(made)
        return made

    def offer(self) -> None:
        """M: list the ways, on the one that proposes itself."""
        page, point = self._page, self._page.point()
        tag = page.vote.card.way if page.centre.is_on(page.vote) else page.election.way
        if point is None or page.live is None or not tag.isEnabled():
            return
        election = point.election or point.whole
        if election is not None:
            now = election.way
            proposed = Way.WHOLE_LIST if election.fits_seats and now is Way.FOR_AGAINST else now
            barred = dict.fromkeys(FEWEST, _("between texts: add a resolution (F7)"))
        elif point.resolution is not None:
            question = point.resolution.question
            now = question.way
            proposed = Way.VERSIONS if question.proposals[1:] and now is Way.FOR_AGAINST else now
            may_elect = point.item is not None and point.resolution.state is ResolutionState.PENDING
            why = _("for an item of the agenda, before its vote opens")
            barred = {} if may_elect else dict.fromkeys(_OF_CANDIDATES, why)
        else:
            return
        self.list.offer(tag, now, proposed, barred, of_names=election is not None)

    def choose(self, way: Way) -> None:
        """Vote that way; the texts or the candidates that it needs are asked for."""
        point = self._page.point()
        if point is None:
            return
        self._page.keep_counts()
        election, resolution = point.election or point.whole, point.resolution
        if election is not None:
            if way is not election.way:
                self._set_kind(election, _kind(way, election))
            elif way in _OF_CANDIDATES and not point.is_running:
                self.edit_candidates()
        elif way in _OF_CANDIDATES:
            self.edit_candidates(ElectionKind.APPROVAL if way is Way.EACH else ElectionKind.TOGETHER)
        elif resolution is not None:
            question = replace(resolution.question, way=way)
            if way in FEWEST and (way is resolution.question.way or not _is_whole(question)):
                self.write_texts(resolution, question)
            elif way is not resolution.question.way:
                self._set_question(resolution.id, question)

    def ask_final(self, has_final_vote: bool) -> None:
        """Whether the version that is retained is put to one more vote."""
        if (entry := self._page.vote.entry) is not None:
            self._page.keep_counts()
            resolution = entry.sheet.resolution
            self._set_question(resolution.id, replace(resolution.question, has_final_vote=has_final_vote))

    def edit_candidates(self, kind: ElectionKind | None = None) -> None:
        """Say who stands, also from the floor; then go to the election."""
        from secretariat.ui.meetings.candidates import CandidatesDialog

        page, point = self._page, self._page.point()
        if page.live is not None and point is not None and point.item is not None:
            dialog = CandidatesDialog(self._context, page, page.live.sheet.meeting, point.item, kind)
            dialog.finished.connect(lambda _result: self._go_to_election(point))
            dialog.open()

    def settle_tie(self) -> None:
        """Draw lots among equal proposals, or ask which one the chair prefers."""
        vote, entry, outlook = self._page.vote, self._page.vote.entry, self._page.vote.outlook()
        if entry is None or outlook is None or outlook.decision is None or outlook.decision.ranking is None:
            return
        resolution, voting = entry.sheet.resolution, self._app.voting

        def settle(letter: str, _checked: bool = False) -> None:
            vote.keep_now()
            self._page.focus_when_read = True
            act(self._context, lambda _p: voting.settle_tie(resolution.id, letter), owner=self._page)

        if not resolution.rule.has_casting_vote:
            settle("")
            return
        menu = PlainMenu(vote)
        for letter in outlook.decision.ranking.level:
            menu.addAction(proposal_name(resolution.stage.way, letter)).triggered.connect(partial(settle, letter))
        menu.popup(vote.settle.mapToGlobal(vote.settle.rect().bottomLeft()))

    def print_ballots(self) -> None:
        """Show the papers of the vote in the middle, one a voter."""
        page, point, writing = self._page, self._page.point(), self._app.writing
        if page.live is None or point is None:
            return
        meeting, election, resolution = page.live.sheet.meeting, point.election, point.resolution

        def write(target: Target, progress: Progress) -> int:
            if election is not None:
                return writing.print_ballots(election.id, target, progress)
            return writing.print_voting_papers(meeting.id, target, [resolution.number] if resolution else [], progress)

        called = _("Voting papers") if election is None else _("Ballots")
        name = f"{called} {meeting.reference}"
        preview_print(self._context, page, write, title=name, file_name=f"{name}.pdf", waiting=called)

    def _go_to_election(self, point: Point) -> None:
        page, voting, meeting_id = self._page, self._app.voting, self._page.meeting_id

        def go(elections: tuple[ElectionRow, ...]) -> None:
            found = next((each for each in elections if each.agenda_item_id == point.item_id), None)
            page.focus_when_read = True
            page.choose_point(point.key if found is None else f"election:{found.id}")

        act(self._context, lambda _progress: voting.elections(meeting_id), on_done=go, owner=page)

    def write_texts(self, resolution: ResolutionRow, question: Question) -> None:
        """Ask for the texts of a question, in the place of the vote."""
        self._written_for = resolution.id
        self._page.centre.setCurrentWidget(self.editor)
        self.editor.open_question(resolution, question)

    def _record_texts(self, question: Question) -> None:
        voting, resolution_id, editor, entry = self._app.voting, self._written_for, self.editor, self._page.vote.entry
        is_lost = entry is not None and entry.is_begun and not question.is_same_ballot(entry.sheet.resolution.question)
        if is_lost and not self._starts_again():
            return

        def recorded(_none: object) -> None:
            self._page.focus_when_read = True
            editor.close_recorded()

        editor.carry_out(
            self._context,
            question,
            lambda each: voting.set_question(resolution_id, each, starts_again=is_lost),
            recorded,
        )

    def _set_question(self, resolution_id: int, question: Question) -> None:
        self._change(lambda again: self._app.voting.set_question(resolution_id, question, starts_again=again))

    def _set_kind(self, election: ElectionRow, kind: ElectionKind) -> None:
        self._change(lambda again: self._app.voting.set_election_kind(election.id, kind, starts_again=again))

    def _change(self, work: Callable[[bool], object], *, starts_again: bool = False) -> None:
        """Change the way; where votes would be lost, after a question."""
        page = self._page

        def refused(refusal: Refusal) -> None:
            if not isinstance(refusal, VotesCounted):
                self._context.notify(str(refusal), kind="refused")
            elif self._starts_again():
                self._change(work, starts_again=True)

        def read() -> None:
            page.focus_when_read = True
            page.load()

        page.typed_ahead.begin()
        act(self._context, lambda _progress: work(starts_again), on_refused=refused, owner=page).ended.connect(read)

    def _starts_again(self) -> bool:
        return self._context.ask(
            self._page,
            _("Start this vote again?"),
            _("The votes that were counted are dropped, those cast in advance too."),
            verb=_("Start again"),
            is_final=False,
        )


def _is_whole(question: Question) -> bool:
    try:
        question.checked()
    except Invalid:
        return False
    return True


def _kind(way: Way, election: ElectionRow) -> ElectionKind:
    if way is Way.WHOLE_LIST:
        are_rivals = len({each.list_name for each in election.standing}) > 1
        return ElectionKind.LIST if are_rivals else ElectionKind.TOGETHER
    return ElectionKind.APPROVAL if way is Way.EACH else ElectionKind.SEVERAL
