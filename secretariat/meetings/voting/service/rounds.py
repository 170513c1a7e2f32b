"""Rounds of an election: opened, counted, closed; lots drawn; the mandates of those elected (AG-27)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from random import SystemRandom

from secretariat.association.rules import TieBreak
from secretariat.base.errors import Refusal
from secretariat.base.fields import made_from
from secretariat.base.i18n import N_
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import MeetingState, Part
from secretariat.meetings.sitting.rules import Moment
from secretariat.meetings.voting import reads
from secretariat.meetings.voting.commands import RecordRound
from secretariat.meetings.voting.reads import elections as election_reads
from secretariat.meetings.voting.reads.instants import round_ended_at
from secretariat.meetings.voting.reads.sheets import voter_rows
from secretariat.meetings.voting.records import Candidate, CandidateVotes, Election, ElectionRound
from secretariat.meetings.voting.rows import VoterRow
from secretariat.meetings.voting.rules.elections import (
    CountsDisagree,
    RoundCount,
    RoundOutcome,
    check_count,
    heads_of_lists,
    round_outcome,
    seats_left,
)
from secretariat.meetings.voting.rules.figures import ways_of
from secretariat.meetings.voting.rules.online.polls import poll_key
from secretariat.meetings.voting.rules.round_figures import RoundFigures
from secretariat.meetings.voting.rules.together import joined
from secretariat.meetings.voting.rules.words import ElectionKind, ResolutionState, RoundState
from secretariat.meetings.voting.service.base import VotingPart, WrongInstant, WrongStep
from secretariat.meetings.voting.service.doubts import refuse_doubts
from secretariat.meetings.voting.service.ending import end_election
from secretariat.meetings.voting.service.pouring import pour_waiting, refuse_fewer
from secretariat.meetings.voting.service.votes import AnotherVoteOpen, quorum_then
from secretariat.store.units import ReadUnit, WriteUnit


class NobodyStands(Refusal):
    """A round needs a candidate and a seat to fill."""


class LotNeeded(Refusal):
    """Candidates have as many votes and only a lot tells them apart."""


class RoundActions(VotingPart):
    """Actions on the rounds of an election."""

    def open_round(self, election_id: int, at: datetime | None = None) -> int:
        """Open the next round in the sitting, with a quorum; its id."""
        with self._store.write("") as unit:
            meeting, election = self._election(unit, election_id)
            known = election_reads.round_rows(unit.session, election_id)
            candidates = election_reads.candidate_records(unit.session, election_id)
            unit.label(N_("Round {number} of “{title}” opened"), number=len(known) + 1, title=election.title)
            when = at or unit.now
            self._moment_with_quorum(unit, meeting, Part.ORDINARY, when)
            others = reads.resolution_records(unit.session, meeting.id)
            is_busy = election_reads.open_round_record(unit.session, meeting.id) is not None
            if is_busy or any(each.state is ResolutionState.OPEN for each in others):
                raise AnotherVoteOpen(N_("Another vote is open: close it first."))
            if election.kind is ElectionKind.TOGETHER:
                raise WrongStep(N_("“{title}” is one vote on the whole list: open that vote."), title=election.title)
            if not election_reads.needs_next(election, candidates, known):
                raise WrongStep(N_("“{title}” needs no further round: close the election."), title=election.title)
            if not election_reads.standing(candidates):
                raise NobodyStands(N_("Nobody stands in “{title}”: record the candidates first."), title=election.title)
            refuse_doubts(unit, meeting.id, poll_key(election_id, is_election=True))
            round_ = unit.add(ElectionRound(election_id=election_id, number=len(known) + 1, opened_at=when))
            pour_waiting(unit, round_)
            return round_.id

    def record_round(self, command: RecordRound) -> None:
        """Keep what came out of the box; it may be typed again until the round is closed."""
        with self._store.write("") as unit:
            meeting, election, round_ = self._open_round(unit, command.round_id)
            unit.load(ElectionRound, command.round_id, command.version)
            unit.label(N_("Round {number} of “{title}” counted"), number=round_.number, title=election.title)
            if command.before is not None:
                command = _over(command, command.before, _count(unit, round_))
            count = made_from(RoundCount, command)
            self._check_round(unit, meeting, election, round_, count, unit.now)
            keep_count(unit, round_, count)

    def round_voters(self, round_id: int) -> tuple[VoterRow, ...]:
        """Whose votes may be cast in a round, and who voted; never for whom."""
        with self._store.read() as unit:
            round_ = unit.get(ElectionRound, round_id)
            meeting = unit.get(Meeting, unit.get(Election, round_.election_id).meeting_id)
            now, today = self._store.clock.now(), self._today(unit)
            at = round_ended_at(unit.session, meeting, round_, round_.ballot_count, now, today)
            moment = self._moment(unit, meeting, Part.ORDINARY, at)
            voters = reads.electorate(unit.session, meeting, moment, round_id=round_id)
            marks = reads.ballot_marks(unit.session, round_id=round_id)
            return voter_rows(voters, {}, marks, is_sealed=True)

    def preview_round(self, round_id: int) -> RoundOutcome:
        """What the counts typed so far would give."""
        with self._store.read() as unit:
            round_ = unit.get(ElectionRound, round_id)
            election = unit.get(Election, round_.election_id)
            return self._outcome(unit, unit.get(Meeting, election.meeting_id), election, round_)

    def close_round(
        self, round_id: int, at: datetime | None = None, *, proclaims: bool = False, leaves_tie: bool = False
    ) -> RoundFigures:
        """Close a round and keep its figures; a tie that only a lot breaks is refused until it is drawn.

        Where the statutes are silent on ties, the meeting that ``leaves_tie`` votes again in the next round.
        Where it ``proclaims`` and no seat is left, the same action ends the election and gives the mandates.
        """
        with self._store.write("") as unit:
            meeting, election, round_ = self._open_round(unit, round_id)
            unit.label(N_("Round {number} of “{title}” closed"), number=round_.number, title=election.title)
            when = at or round_ended_at(unit.session, meeting, round_, round_.ballot_count, unit.now, self._today(unit))
            if when < round_.opened_at:
                raise WrongInstant(N_("This minute is before the vote was opened: correct it."))
            moment = self._moment_with_quorum(unit, meeting, Part.ORDINARY, when)
            figures = self._close_round(unit, meeting, election, round_, moment, when, leaves_tie=leaves_tie)
            if proclaims and not figures.vacant:
                unit.label(N_("Election “{title}” closed"), title=election.title)
                end_election(unit, meeting, election)
            return figures

    def _close_round(
        self,
        unit: WriteUnit,
        meeting: Meeting,
        election: Election,
        round_: ElectionRound,
        moment: Moment,
        when: datetime,
        *,
        leaves_tie: bool = False,
    ) -> RoundFigures:
        voters = reads.electorate(unit.session, meeting, moment, round_id=round_.id)
        self._check_round(unit, meeting, election, round_, _count(unit, round_), when)
        outcome = self._outcome(unit, meeting, election, round_)
        level = outcome.tie.contender_ids if outcome.tie is not None else ()
        if outcome.tie is not None and not (leaves_tie and outcome.tie.may_wait):
            names = [unit.get(Candidate, id_).name for id_ in level]
            raise LotNeeded(
                N_("{names} have as many votes for the last seats: draw lots among them."), names=", ".join(names)
            )
        figures = made_from(
            RoundFigures,
            outcome,
            at=when,
            opened_at=round_.opened_at,
            ways=ways_of(voters),
            votes_present=voters.votes,
            quorum=quorum_then(moment.quorum),
            expressed=_count(unit, round_).expressed,
            seats=len(outcome.elected) + outcome.vacant,
            needs_next=outcome.needs_next or bool(level),
            level=level,
        )
        for candidate_id in outcome.elected:
            unit.get(Candidate, candidate_id).elected_in = round_.number
        round_.state, round_.closed_at, round_.figures = RoundState.CLOSED, when, figures.to_json()
        return figures

    def draw_lot(self, round_id: int, order: Sequence[int] = ()) -> tuple[int, ...]:
        """Keep the order in which candidates with as many votes were drawn, or draw it; the order."""
        with self._store.write("") as unit:
            meeting, election, round_ = self._open_round(unit, round_id)
            unit.label(N_("Lot drawn in “{title}”"), title=election.title)
            tie = self._outcome(unit, meeting, election, round_).tie
            if tie is None:
                raise WrongStep(N_("No lot is to be drawn: the votes and the days tell the candidates apart."))
            drawn = list(order) or list(tie.contender_ids)
            if not order:
                SystemRandom().shuffle(drawn)
            if sorted(drawn) != sorted(tie.contender_ids):
                raise WrongStep(N_("Draw lots among those who have as many votes, each of them once."))
            for rank, candidate_id in enumerate(drawn, start=1):
                unit.get(Candidate, candidate_id).drawn_rank = rank
            unit.touch(round_)
            return tuple(drawn)

    def tell_births(self, round_id: int, days: Mapping[int, date]) -> None:
        """Keep the days of birth, by candidate, that tell apart those with as many votes in an open round."""
        with self._store.write("") as unit:
            meeting, election, round_ = self._open_round(unit, round_id)
            unit.label(N_("Dates of birth noted in “{title}”"), title=election.title)
            tie = self._outcome(unit, meeting, election, round_).tie
            if tie is None or not set(days) <= set(tie.contender_ids):
                raise WrongStep(N_("No lot is to be drawn: the votes and the days tell the candidates apart."))
            if any(day >= meeting.held_on for day in days.values()):
                raise WrongInstant(N_("A date of birth is not before the meeting: check its year."))
            for candidate_id, day in days.items():
                unit.get(Candidate, candidate_id).born_on = day
            unit.touch(round_)

    def close_election(self, election_id: int, *, leaves_vacant: bool = False) -> tuple[int, ...]:
        """End an election and give their mandates to those elected, from the day of the meeting; the mandates' ids.

        A further round that is due is given up when the election ``leaves_vacant`` the seats left, and after the
        sitting, until its minutes are signed.
        """
        with self._store.write("") as unit:
            meeting, election = self._election(unit, election_id, until_signed=True)
            unit.label(N_("Election “{title}” closed"), title=election.title)
            rounds = election_reads.round_rows(unit.session, election_id)
            if not rounds or rounds[-1].state is RoundState.OPEN:
                raise WrongStep(N_("“{title}” is not decided yet: hold its rounds first."), title=election.title)
            candidates = election_reads.candidate_records(unit.session, election_id)
            is_over = leaves_vacant or meeting.state is MeetingState.CLOSED
            if not is_over and election_reads.needs_next(election, candidates, rounds):
                raise WrongStep(
                    N_("Seats of “{title}” are left for a further round: hold it, or end the election all the same."),
                    title=election.title,
                )
            return end_election(unit, meeting, election)

    def _election(self, unit: WriteUnit, election_id: int, *, until_signed: bool = False) -> tuple[Meeting, Election]:
        """An election still running, and its meeting."""
        election = unit.get(Election, election_id)
        meeting = self._locked(unit, election.meeting_id, until_signed=until_signed)
        unit.session.refresh(election)
        if election.is_closed:
            raise WrongStep(N_("The election “{title}” is closed."), title=election.title)
        return meeting, election

    def _outcome(self, unit: ReadUnit, meeting: Meeting, election: Election, round_: ElectionRound) -> RoundOutcome:
        candidates = election_reads.candidate_records(unit.session, election.id)
        statutes = meeting_reads.statutes_of(unit.session, meeting)
        outcome = round_outcome(
            election_reads.standing(candidates),
            _count(unit, round_),
            kind=election.kind,
            seats=seats_left(election.seats, candidates),
            number=round_.number,
            rounds=election.rounds,
            is_first_absolute=statutes.first_round_is_absolute,
            tie_break=election.tie_break,
        )
        is_free = election.tie_break is TieBreak.LOT and not statutes.says("tie_break")
        if outcome.tie is not None and is_free and round_.number < election.rounds:
            return replace(outcome, tie=replace(outcome.tie, may_wait=True))
        return outcome

    def _check_round(
        self,
        unit: WriteUnit,
        meeting: Meeting,
        election: Election,
        round_: ElectionRound,
        count: RoundCount,
        at: datetime,
    ) -> None:
        """Refuse figures that cannot be true: too many votes, or votes for somebody who does not stand."""
        candidates = election_reads.candidate_records(unit.session, election.id)
        contenders = election_reads.standing(candidates)
        runners = heads_of_lists(contenders) if election.kind is ElectionKind.LIST else contenders
        refuse_strangers(count, {each.id for each in runners})
        refuse_fewer(unit, round_, count)
        at = round_ended_at(unit.session, meeting, round_, count.ballot_count, at, self._today(unit))
        present = self._round_voters(unit, meeting, round_, at).votes
        check_count(count, election.kind, seats_left(election.seats, candidates), votes_present=present)


def refuse_strangers(count: RoundCount, standing: set[int]) -> None:
    """Raise ``CountsDisagree`` for votes of somebody who is not among the candidates of these ids."""
    if not {*count.votes, *count.against} <= standing:
        raise CountsDisagree(N_("Votes are counted for somebody who does not stand in this round: correct them."))


def keep_count(unit: WriteUnit, round_: ElectionRound, count: RoundCount) -> None:
    """Write what came out of the box of a round, in the place of what it held."""
    former = {row.candidate_id: row for row in election_reads.votes_records(unit.session, round_.id)}
    round_.ballot_count, round_.blank_count, round_.null_count = count.ballot_count, count.blank_count, count.null_count
    for candidate_id in {**count.votes, **count.against}:
        row = former.pop(candidate_id, None) or CandidateVotes(round_id=round_.id, candidate_id=candidate_id)
        row.votes, row.against = count.votes.get(candidate_id, 0), count.against.get(candidate_id, 0)
        unit.add(row)
    for row in former.values():
        unit.delete(row)
    unit.touch(round_)


def _count(unit: ReadUnit, round_: ElectionRound) -> RoundCount:
    counted = election_reads.votes_records(unit.session, round_.id)
    return RoundCount(
        ballot_count=round_.ballot_count,
        blank_count=round_.blank_count,
        null_count=round_.null_count,
        votes={row.candidate_id: row.votes for row in counted},
        against={row.candidate_id: row.against for row in counted if row.against},
    )


def _over(typed: RecordRound, before: RecordRound, count: RoundCount) -> RecordRound:
    """What was typed, with what another window recorded since of all that was not."""
    now = made_from(RecordRound, count, round_id=typed.round_id)
    found = joined(before.numbers(), typed.numbers(), now.numbers())
    return replace(
        typed,
        ballot_count=found["ballot_count"],
        blank_count=found["blank_count"],
        null_count=found["null_count"],
        votes={key: votes for key, votes in found.items() if isinstance(key, int) and key > 0},
        against={-key: votes for key, votes in found.items() if isinstance(key, int) and key < 0},
    )
