"""The way of voting, chosen beforehand or in the sitting; ties between proposals."""

from __future__ import annotations

from random import SystemRandom

from sqlalchemy import select

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.meetings.voting import reads
from secretariat.meetings.voting.reads import elections as election_reads
from secretariat.meetings.voting.reads.instants import vote_ended_at
from secretariat.meetings.voting.reads.online import election_boxes
from secretariat.meetings.voting.reads.sheets import vote_sheet
from secretariat.meetings.voting.records import BallotMark, Election, OnlineBox
from secretariat.meetings.voting.rules.questions import Question
from secretariat.meetings.voting.rules.words import ElectionKind, ResolutionState, RoundState
from secretariat.meetings.voting.service.base import VotingPart, WrongStep
from secretariat.meetings.voting.service.pouring import drop_boxes
from secretariat.meetings.voting.service.together import follow_kind
from secretariat.meetings.voting.service.wiping import COUNTED, VotesCounted, ask, cast_on, wipe
from secretariat.store.units import WriteUnit


class NoTie(Refusal):
    """The votes tell the proposals apart."""


class WayActions(VotingPart):
    """Actions on how a resolution or an election is voted."""

    def set_question(
        self, resolution_id: int, question: Question, *, starts_again: bool = False, version: int | None = None
    ) -> None:
        """Vote on a resolution in another way, or between other texts, before or while its vote is open.

        Raises ``Invalid``, and ``VotesCounted`` unless it ``starts_again``: all that was cast is then dropped.
        """
        with self._store.write("") as unit:
            states = (ResolutionState.PENDING, ResolutionState.OPEN)
            _meeting, resolution = self._resolution(unit, resolution_id, *states, version=version)
            unit.label(N_("Way of voting on resolution {number} changed"), number=resolution.number)
            ask(unit, resolution, question, starts_again=starts_again)

    def set_election_kind(self, election_id: int, kind: ElectionKind, *, starts_again: bool = False) -> None:
        """Hold an election in another way, until a round of it is closed; raises ``VotesCounted`` like the above."""
        with self._store.write("") as unit:
            election = unit.get(Election, election_id)
            meeting = self._locked(unit, election.meeting_id)
            unit.session.refresh(election)
            unit.label(N_("Way of voting in “{title}” changed"), title=election.title)
            rounds = election_reads.round_records(unit.session, election_id)
            if election.is_closed or any(each.state is RoundState.CLOSED for each in rounds):
                raise WrongStep(N_("A round of “{title}” is closed: undo it first."), title=election.title)
            if kind is not election.kind:
                _give_up(unit, election, starts_again=starts_again)
                election.kind = kind
                follow_kind(unit, meeting, election)

    def settle_tie(self, resolution_id: int, letter: str = "") -> str:
        """Keep which of equal proposals the chair's casting vote or a lot prefers; without ``letter`` it is drawn.

        Returns the letter. Raises :class:`NoTie`.
        """
        with self._store.write("") as unit:
            meeting, resolution = self._resolution(unit, resolution_id, ResolutionState.OPEN)
            unit.label(N_("Tie on resolution {number} settled"), number=resolution.number)
            at = vote_ended_at(unit.session, meeting, resolution, unit.now, self._today(unit))
            sheet = vote_sheet(unit.session, meeting, resolution, at=at, today=self._today(unit))
            found = sheet.decision
            if found is None or found.ranking is None or not found.awaits_casting:
                raise NoTie(N_("No tie is to be settled in this vote."))
            if not letter and sheet.resolution.rule.has_casting_vote:
                raise NoTie(N_("The statutes let the chair decide a tie: say which proposal the chair prefers."))
            if letter and letter not in tuple(found.ranking.level):
                raise NoTie(
                    N_("Choose among the proposals that are equal: {letters}."), letters=", ".join(found.ranking.level)
                )
            resolution.settled = letter or SystemRandom().choice(found.ranking.level)
            return resolution.settled


def _give_up(unit: WriteUnit, election: Election, *, starts_again: bool) -> None:
    """Drop the round that is open, or what was cast on the whole list."""
    resolution = reads.resolution_of_election(unit.session, election.id)
    if resolution is not None:
        if cast_on(unit, resolution.id) and not starts_again:
            raise VotesCounted(COUNTED)
        wipe(unit, resolution)
        drop_boxes(unit, OnlineBox.resolution_id, resolution.id)
    if election_boxes(unit.session, election.id, 1) and not starts_again:
        raise VotesCounted(COUNTED)
    drop_boxes(unit, OnlineBox.election_id, election.id)
    for round_ in election_reads.round_records(unit.session, election.id):
        marks = unit.session.scalars(select(BallotMark).where(BallotMark.round_id == round_.id)).all()
        cast = (*election_reads.votes_records(unit.session, round_.id), *marks)
        if (cast or round_.ballot_count) and not starts_again:
            raise VotesCounted(COUNTED)
        for row in (*cast, round_):
            unit.delete(row)
