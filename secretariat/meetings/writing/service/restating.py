"""The figures of votes after their sitting was corrected: who could vote and the quorum follow, a result never does."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from secretariat.base.errors import Refusal
from secretariat.base.fields import made_from
from secretariat.base.i18n import N_
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.reads.electors import roll_sheet
from secretariat.meetings.reads.ruling import statutes_of_part
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import Part, Presence
from secretariat.meetings.sitting import reads as sitting_reads
from secretariat.meetings.voting import reads
from secretariat.meetings.voting.reads import elections as election_reads
from secretariat.meetings.voting.reads.sheets import undecided
from secretariat.meetings.voting.records import Election, Resolution
from secretariat.meetings.voting.rules.deciding import uneven
from secretariat.meetings.voting.rules.electorate import Electorate
from secretariat.meetings.voting.rules.figures import Counted, Figures, QuorumThen, RecusedThen, ways_of
from secretariat.meetings.voting.rules.majority import Tally, fraction_text
from secretariat.meetings.voting.rules.questions import Stage
from secretariat.meetings.voting.rules.words import Choice, CountedAs, ResolutionState
from secretariat.meetings.voting.service.votes import ChairUndecided, CountsDiffer, TooManyVotes, label_result
from secretariat.meetings.writing.reads import count_quorum
from secretariat.store.statements import records_with
from secretariat.store.units import WriteUnit

_WAYS = {Presence.PRESENT: CountedAs.ROOM, Presence.REMOTE: CountedAs.REMOTE, Presence.REPRESENTED: CountedAs.PROXY}
OTHERS_ELECTED = N_(
    "With these figures, those elected would not be those who were proclaimed: check them, or write the correction"
    " below the election."
)
OTHER_ROUND = N_(
    "With these figures, the rounds would not be those that were held: check them, or write the correction below the"
    " vote."
)


class ResultStays(Refusal):
    """A correction would make another result of one that was proclaimed."""


def restate(unit: WriteUnit, meeting: Meeting, since: datetime) -> None:
    """Give the votes from an instant on the voters and the quorum of the sitting as it is recorded now.

    Raises ``TooManyVotes`` where more were counted than could be cast, and :class:`ResultStays`.
    """
    session = unit.session
    for resolution in reads.resolution_records(session, meeting.id):
        if resolution.figures is None or (kept := Figures.from_json(resolution.figures)).at < since:
            continue
        found = figures_at(unit, meeting, resolution, kept.at, kept.casting)
        if (found.is_adopted, found.ranking) != (kept.is_adopted, kept.ranking):
            raise ResultStays(
                N_(
                    "With this, resolution {number} would have another result than was proclaimed: correct"
                    " its vote first."
                ),
                number=resolution.number,
            )
        figures = replace(found, opened_at=kept.opened_at, explanation=kept.explanation, recused=kept.recused)
        if figures != kept:
            resolution.figures = figures.to_json()
    for election in records_with(session, Election.meeting_id, meeting.id):
        for round_ in election_reads.round_records(session, election.id):
            if round_.closed_at is not None and round_.closed_at >= since:
                moment = reads.moment_of_part(session, meeting, Part.ORDINARY, round_.closed_at, meeting.held_on)
                votes = reads.electorate(session, meeting, moment, round_id=round_.id).votes
                if round_.ballot_count > votes:
                    raise TooManyVotes(
                        N_(
                            "“{title}” counts {count} ballots, and only {votes} could then have been cast:"
                            " check the hour."
                        ),
                        title=election.title,
                        count=round_.ballot_count,
                        votes=votes,
                    )


def figures_at(
    unit: WriteUnit, meeting: Meeting, resolution: Resolution, at: datetime, casting: Choice | None
) -> Figures:
    """What the counts decide with the voters of an instant; raises ``TooManyVotes`` and ``ChairUndecided``."""
    session = unit.session
    voters, quorum = _voters(unit, meeting, resolution, at)
    counted = reads.counts(session, resolution.id)
    tally = sum((each.tally for each in counted), Tally())
    refuse_excess(resolution, tally, voters.votes)
    rule = reads.rule_then(session, resolution, voters, at)
    decision = reads.decision(session, meeting, resolution, rule, counted, voters, casting)
    if decision.awaits_casting:
        said, values = undecided(decision)
        raise ChairUndecided(said, **values)
    return made_from(
        Figures,
        decision,
        at=at,
        opened_at=at,
        ways=ways_of(voters),
        votes_present=voters.votes,
        quorum=quorum,
        tally=tally,
        by_way=reads.by_way(counted),
        rule=rule,
        score=fraction_text(decision.score),
        explanation="",
        casting=casting if decision.is_tie and rule.has_casting_vote else None,
        recused=tuple(made_from(RecusedThen, row) for row in reads.recusal_rows(session, resolution.id)),
    )


def keep_result(unit: WriteUnit, resolution: Resolution, figures: Figures) -> None:
    """Give a resolution corrected figures and their result; raises :class:`ResultStays` for what that cannot undo."""
    was_adopted = resolution.state is ResolutionState.ADOPTED
    if resolution.election_id is not None and figures.is_adopted != was_adopted:
        raise ResultStays(OTHERS_ELECTED)
    if figures.ranking is not None and figures.ranking.staying:
        raise ResultStays(OTHER_ROUND)
    if resolution.state in (ResolutionState.NOT_PUT, ResolutionState.WITHDRAWN):
        resolution.explanation = ""  # why it was not voted
    label_result(unit, resolution, figures)
    resolution.state = ResolutionState.ADOPTED if figures.is_adopted else ResolutionState.REJECTED
    resolution.closed_at, resolution.figures = figures.at, figures.to_json()


def refuse_excess(resolution: Resolution, tally: Tally, votes: int) -> None:
    """Raise ``TooManyVotes`` for a tally above the votes that could be cast."""
    if tally.total > votes:
        raise TooManyVotes(
            N_(
                "Resolution {number} counts {count} votes, and only {votes} could then be cast: correct the count, or"
                " who was there."
            ),
            number=resolution.number,
            count=tally.total,
            votes=votes,
        )


def refuse_uneven(stage: Stage, counts: tuple[Counted, ...]) -> None:
    """Raise ``NotOnBallot`` or ``CountsDiffer`` for counts that the ballots of a stage cannot give."""
    for each in counts:
        stage.check(each.tally)
    if (short := uneven(stage, counts)) is not None:
        raise CountsDiffer(short[0], **short[1])


def _voters(unit: WriteUnit, meeting: Meeting, resolution: Resolution, at: datetime) -> tuple[Electorate, QuorumThen]:
    """Those of an instant; where no sitting was recorded, those of the attendance list."""
    session = unit.session
    moment = reads.moment_of_part(session, meeting, resolution.part, at, meeting.held_on, resolution.agenda_item_id)
    sitting = sitting_reads.sitting_record(session, meeting.id)
    if sitting is not None and sitting.closed_at is not None and at > sitting.closed_at:
        moment = replace(moment, present={}, represented={})  # held online afterwards: the room never had this vote
    voters = reads.electorate(session, meeting, moment, resolution_id=resolution.id)
    quorum = made_from(QuorumThen, moment.quorum)
    if sitting is not None and sitting.opened_at is not None:
        return voters, quorum
    ways = {
        row.party_id: _WAYS[row.presence]
        for row in meeting_reads.attendance_records(session, meeting.id)
        if row.party_id is not None and row.party_id in voters.electors and row.presence in _WAYS
    }
    # The vote may have another base than the opening, so the list is counted by the vote's own rules.
    statutes = statutes_of_part(session, meeting, resolution.part, resolution.agenda_item_id)
    figures = roll_sheet(session, meeting, statutes, meeting.held_on).quorum
    typed = count_quorum(figures, statutes, None, meeting_reads.attendance_records(session, meeting.id))
    return replace(voters, ways={**ways, **voters.ways}), replace(quorum, counted=typed.counted if typed else 0)
