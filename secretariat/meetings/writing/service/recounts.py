"""Figures that were proclaimed and mistyped, put right from the minutes: rounds, and the answers of a roll call."""

from __future__ import annotations

from dataclasses import replace

from secretariat.base.fields import made_from
from secretariat.base.i18n import N_
from secretariat.meetings.rules import Part
from secretariat.meetings.voting import reads
from secretariat.meetings.voting.commands import RecordRound
from secretariat.meetings.voting.reads import elections as election_reads
from secretariat.meetings.voting.records import Election, ElectionRound, Resolution
from secretariat.meetings.voting.rules.deciding import decided
from secretariat.meetings.voting.rules.elections import (
    Contender,
    RoundCount,
    check_count,
    round_outcome,
)
from secretariat.meetings.voting.rules.electorate import ADVANCE
from secretariat.meetings.voting.rules.figures import Figures
from secretariat.meetings.voting.rules.majority import Bases, Tally, fraction_text
from secretariat.meetings.voting.rules.round_figures import RoundFigures
from secretariat.meetings.voting.rules.words import CountedAs
from secretariat.meetings.voting.service.base import WrongStep, no_voter
from secretariat.meetings.voting.service.counts import recount
from secretariat.meetings.voting.service.rounds import keep_count, refuse_strangers
from secretariat.meetings.writing.commands import CorrectCall, CorrectEarlierRound
from secretariat.meetings.writing.service import restating
from secretariat.meetings.writing.service.restating import OTHER_ROUND, OTHERS_ELECTED, ResultStays
from secretariat.meetings.writing.service.text import TextActions, draft_of

_NOT_HELD = N_("This vote is not over: count it in the sitting.")


class RecountActions(TextActions):
    """Each raises ``MinutesLocked`` once the minutes are signed, and ``WrongStep`` for a vote that is not over."""

    def correct_round(self, command: RecordRound) -> None:
        """Give a closed round of an election the figures that really came out of the box.

        Raises ``CountsDisagree``, and ``ResultStays`` where they would elect others: mandates were given since.
        """
        with self._store.write("") as unit:
            round_ = unit.get(ElectionRound, command.round_id)
            election = unit.get(Election, round_.election_id)
            meeting = draft_of(unit, election.meeting_id)
            unit.label(N_("Round {number} of “{title}” counted"), number=round_.number, title=election.title)
            if round_.figures is None:
                raise WrongStep(_NOT_HELD)
            kept, count = RoundFigures.from_json(round_.figures), made_from(RoundCount, command)
            ids = {*kept.elected, *kept.staying}
            refuse_strangers(count, ids)
            moment = reads.moment_of_part(unit.session, meeting, Part.ORDINARY, kept.at, meeting.held_on)
            votes = reads.electorate(unit.session, meeting, moment, round_id=round_.id).votes
            check_count(count, election.kind, kept.seats, votes_present=votes)
            stood = (each for each in election_reads.candidate_records(unit.session, election.id) if each.id in ids)
            undrawn = {"drawn_rank": None} if kept.level else {}  # a lot was of a later round
            outcome = round_outcome(
                (made_from(Contender, each, **undrawn) for each in stood),
                count,
                kind=election.kind,
                seats=kept.seats,
                number=round_.number,
                rounds=election.rounds,
                is_first_absolute=kept.is_absolute,
                tie_break=election.tie_break,
            )
            level = outcome.tie.contender_ids if outcome.tie is not None else ()
            if level != kept.level or set(outcome.elected) != set(kept.elected):
                raise ResultStays(OTHERS_ELECTED)
            keep_count(unit, round_, count)
            round_.figures = replace(
                kept,
                expressed=count.expressed,
                needed=outcome.needed,
                elected=outcome.elected,
                by_tie_break=outcome.by_tie_break,
            ).to_json()
            self._told(unit, meeting)

    def correct_earlier_round(self, command: CorrectEarlierRound) -> None:
        """Give other counts to a round between versions; raises ``ResultStays`` where others would have gone on."""
        with self._store.write("") as unit:
            resolution = unit.get(Resolution, command.resolution_id)
            meeting, at = draft_of(unit, resolution.meeting_id), command.number - 1
            unit.label(N_("Votes on resolution {number} counted"), number=resolution.number)
            if not 0 <= at < len(earlier := list(resolution.earlier or ())):
                raise WrongStep(_NOT_HELD)
            kept, stage = reads.earlier_of(resolution)[at], reads.stages_of(resolution)[at]
            tally = sum((each.tally for each in command.counts), Tally())
            restating.refuse_uneven(stage, command.counts)
            restating.refuse_excess(resolution, tally, kept.votes_present)
            moment = reads.moment_of_part(unit.session, meeting, resolution.part, kept.at, meeting.held_on)
            voters = reads.electorate(unit.session, meeting, moment, resolution_id=resolution.id)
            held = kept.ways[CountedAs.PROXY].votes if CountedAs.PROXY in kept.ways else 0
            bases = Bases(present=kept.votes_present - held, represented=held, roll=voters.roll_votes)
            scales = replace(reads.scales_of(unit.session, meeting, kept.rule, voters), bases=bases)
            assert kept.ranking is not None
            found = decided(stage, command.counts, scales, settled=kept.ranking.retained)
            if found.ranking is None or found.ranking.staying != kept.ranking.staying:
                raise ResultStays(OTHER_ROUND)
            figures = replace(
                kept,
                tally=tally,
                by_way=reads.by_way(command.counts),
                by_college=found.by_college,
                base_count=found.base_count,
                needed=found.needed,
                score=fraction_text(found.score),
                verdict=found.verdict,
                is_tie=found.is_tie,
                is_unanimous=found.is_unanimous,
                ranking=found.ranking,
            )
            earlier[at] = {**earlier[at], "figures": figures.to_json()}
            resolution.earlier = earlier
            self._told(unit, meeting)

    def correct_call(self, command: CorrectCall) -> None:
        """Give another answer to somebody who was called; the vote is decided again. Raises ``NotAVoter``."""
        with self._store.write("") as unit:
            resolution = unit.get(Resolution, command.resolution_id)
            meeting = draft_of(unit, resolution.meeting_id)
            if resolution.figures is None:
                raise WrongStep(_NOT_HELD)
            kept = Figures.from_json(resolution.figures)
            vote = reads.named_votes(unit.session, resolution.id).get(command.party_id)
            if vote is None or vote.counted_as in ADVANCE:
                raise no_voter(unit, command.party_id)
            vote.choice = command.choice
            moment = reads.moment_of_part(unit.session, meeting, resolution.part, kept.at, meeting.held_on)
            recount(unit, resolution.id, reads.electorate(unit.session, meeting, moment, resolution_id=resolution.id))
            casting = reads.casting_of(unit.session, meeting.id, resolution.id, kept.at) or kept.casting
            found = restating.figures_at(unit, meeting, resolution, kept.at, casting)
            figures = replace(found, opened_at=kept.opened_at, explanation=kept.explanation)
            restating.keep_result(unit, resolution, figures)
            self._told(unit, meeting)
