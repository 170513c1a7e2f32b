"""Decide a resolution from the figures of the room, the online votes and its voters (AG-22 to AG-28)."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_, _, screen_language
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules import ASSEMBLIES, MajorityBase
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Resolution, VoteCount
from secretariat.features.meetings.queries.meetings import load_meeting_statutes
from secretariat.features.meetings.rules.vote_enums import BallotChoice, ResolutionState, VoteProcedure
from secretariat.features.meetings.voting.commands import RecordVote
from secretariat.features.meetings.voting.errors import TooManyVotesError, VoteStateError
from secretariat.features.meetings.voting.queries.resolutions import (
    find_roll_shortfall,
    get_resolution_rule,
    load_count_records,
    load_counting_rules,
    load_recusal_rows,
    load_room_counts,
    sum_by_channel,
)
from secretariat.features.meetings.voting.queries.voters import VoteVoters, load_rule_for_voters, load_vote_voters
from secretariat.features.meetings.voting.rules.excess_votes import find_excess_votes
from secretariat.features.meetings.voting.rules.for_against_majority import (
    HALF,
    Verdict,
    VoteTally,
    compute_votes_needed,
    serialize_fraction,
)
from secretariat.features.meetings.voting.rules.imported_ballots import AWAITS_ROOM_MESSAGE, AWAITS_TOTALS_MESSAGE
from secretariat.features.meetings.voting.rules.resolution_outcome import TIED_VOTE, decide_resolution
from secretariat.features.meetings.voting.rules.result_snapshots import (
    GroupTally,
    RecusalSnapshot,
    VoteFigures,
    compute_turnout_by_channel,
)
from secretariat.features.meetings.voting.rules.stated_result import StatedResult

_DECIDED = (ResolutionState.ADOPTED, ResolutionState.REJECTED)
_NOT_UNANIMOUS = N_("These figures are not unanimous. Correct them, or untick “Unanimously”.")


def save_vote_result(unit: WriteUnit, meeting: Meeting, resolution: Resolution, command: RecordVote) -> None:
    """Store the result of a vote, or clear it if the command has none. A missing quorum does not prevent it.

    Raises ``UserError`` if the figures are impossible, contradict the outcome, or leave a tie unsettled.
    """
    outcome = command.outcome or (ResolutionState.ADOPTED if command.is_unanimous else None)
    _check_outcome(command, outcome)
    voters = load_vote_voters(unit.session, meeting, resolution)
    is_voted = command.has_result and outcome in (None, *_DECIDED)
    if is_voted and voters.online.awaits_totals:
        raise VoteStateError(AWAITS_TOTALS_MESSAGE)

    # A secret ballot that was planned stays one, whereas a show of hands is only the column's default.
    planned_method = VoteProcedure.SECRET if resolution.method is VoteProcedure.SECRET else None
    stated = StatedResult(
        is_unanimous=command.is_unanimous, method=command.method or planned_method, empty_boxes=command.empty_boxes
    )
    counts = (*command.counts, *voters.online.tallies) if is_voted else ()
    resolution.figures = None
    resolution.state = outcome or ResolutionState.PENDING

    if any(count.tally.total for count in counts):
        if voters.online.counts and not command.has_figures and voters.online.count_room_votes(voters.electorate):
            raise VoteStateError(AWAITS_ROOM_MESSAGE)
        if command.is_unanimous and not _is_unopposed(voters.online.tally, outcome):
            raise VoteStateError(_NOT_UNANIMOUS)
        stated = replace(stated, exceeds_attendance=_confirm_excess(unit, meeting, resolution, counts, voters))
        figures, awaits_casting = _compute_figures(unit, meeting, resolution, counts, voters, command.casting)
        if awaits_casting:
            raise ValidationError({"casting": UserError(TIED_VOTE)})
        _set_result(resolution, _apply_stated_outcome(figures, stated, outcome))
    elif is_voted and outcome is None:
        raise VoteStateError(N_("Type the votes, tick “Unanimously”, or choose the result."))
    elif outcome is ResolutionState.ADOPTED and (shortfall := find_roll_shortfall(resolution, voters.electorate)):
        message, values = shortfall
        raise VoteStateError(message, **values)

    _replace_counts(unit, resolution, counts)
    resolution.stated = stated.to_json() if command.has_result else None


def decide_resolution_again(unit: WriteUnit, meeting: Meeting, resolution: Resolution) -> list[str]:
    """Apply the current voters, online votes and majority to a counted vote; return a notice if its result changes.

    A list is corrected one tick at a time, so an excess of votes is left to the checks of the minutes.
    """
    if resolution.figures is None:
        return []

    stored = VoteFigures.from_json(resolution.figures)
    voters = load_vote_voters(unit.session, meeting, resolution)
    counts = (*load_room_counts(unit.session, resolution.id), *voters.online.tallies)
    figures, _awaits_casting = _compute_figures(unit, meeting, resolution, counts, voters, stored.casting)

    stated = StatedResult.from_json(resolution.stated) or StatedResult()
    if stated.is_unanimous and not _is_unopposed(figures.tally, resolution.state):
        stated = replace(stated, is_unanimous=False)
        resolution.stated = stated.to_json()
    outcome = resolution.state if _leaves_result_open(figures, stated) else None
    figures = _apply_stated_outcome(figures, stated, outcome)
    quorum = replace(figures.quorum, reason=stored.quorum.reason)

    _replace_counts(unit, resolution, counts)
    _set_result(resolution, replace(figures, quorum=quorum, explanation=stored.explanation))
    if figures.is_adopted == stored.is_adopted:
        return []
    with screen_language():  # a word put in lower case cannot be translated afterwards
        result = _(resolution.state.label).lower()
        return [_("Resolution {number} is now {result}.", number=resolution.number, result=result)]


def _replace_counts(unit: WriteUnit, resolution: Resolution, counts: Iterable[GroupTally]) -> None:
    former = {(row.college, row.counted_as): row for row in load_count_records(unit.session, resolution.id)}
    for count in counts:
        row = former.pop((count.college, count.counted_as), None)
        row = row or VoteCount(resolution_id=resolution.id, college=count.college, counted_as=count.counted_as)
        row.for_count = count.tally.for_count
        row.against_count = count.tally.against_count
        row.abstention_count = count.tally.abstention_count
        row.blank_count = count.tally.blank_count
        row.null_count = count.tally.null_count
        unit.add(row)

    for row in former.values():
        unit.delete(row)


def _check_outcome(command: RecordVote, outcome: ResolutionState | None) -> None:
    """Reject figures that contradict the outcome or the unanimity that the user stated."""
    if outcome not in (None, *_DECIDED) and (command.tally.total or command.is_unanimous):
        raise VoteStateError(
            N_("A vote that did not take place cannot have figures. Clear the boxes, or change the result.")
        )
    if command.is_unanimous and not _is_unopposed(command.tally, outcome):
        raise VoteStateError(_NOT_UNANIMOUS)


def _is_unopposed(tally: VoteTally, outcome: ResolutionState | None) -> bool:
    return not (tally.for_count if outcome is ResolutionState.REJECTED else tally.against_count)


def _confirm_excess(
    unit: WriteUnit, meeting: Meeting, resolution: Resolution, counts: tuple[GroupTally, ...], voters: VoteVoters
) -> bool:
    """Return whether the user keeps more votes than the attendance gives. Raises ``TooManyVotesError`` otherwise.

    Only an assembly is asked, and only if the figures alone decide the result.
    """
    votes = voters.electorate.votes
    total = sum(count.tally.total for count in counts)
    has_colleges = load_meeting_statutes(unit.session, meeting).votes_by_college
    if not votes:
        raise TooManyVotesError(N_("No voter is counted as present. Enter the attendance before the figures."))

    may_ask = meeting.kind in ASSEMBLIES and resolution.base is MajorityBase.EXPRESSED and not has_colleges
    if total > votes and may_ask:
        question = ActionQuestion(
            title=_("More votes than voters"),
            text=_(
                "You typed {count} votes, but those present or represented have {votes}. Keep these figures only if "
                "more votes could be cast on this resolution.",
                count=total,
                votes=votes,
            ),
            proposed=_("Correct the figures"),
            alternative=_("Keep these figures"),
        )
        if chooses_alternative(question):
            return True

    if excess := find_excess_votes(voters.electorate, counts, has_colleges=has_colleges):
        raise excess
    return False


def _compute_figures(
    unit: WriteUnit,
    meeting: Meeting,
    resolution: Resolution,
    counts: tuple[GroupTally, ...],
    voters: VoteVoters,
    casting: BallotChoice | None,
) -> tuple[VoteFigures, bool]:
    """Return the figures of a vote, and whether the chair's vote, still unknown, would decide it."""
    session = unit.session
    rule = load_rule_for_voters(session, meeting, get_resolution_rule(resolution), voters.electorate)
    decision = decide_resolution(counts, load_counting_rules(session, meeting, rule, voters.electorate), casting)

    figures = VoteFigures(
        ways=compute_turnout_by_channel(voters.electorate),
        votes_present=voters.electorate.votes,
        quorum=voters.quorum,
        tally=sum((count.tally for count in counts), VoteTally()),
        by_way=sum_by_channel(counts),
        by_college=decision.by_college,
        rule=rule,
        base_count=decision.base_count,
        needed=decision.needed,
        score=serialize_fraction(decision.score),
        verdict=decision.verdict,
        is_adopted=decision.is_adopted,
        is_tie=decision.is_tie,
        is_unanimous=decision.is_unanimous,
        explanation="",
        casting=casting if decision.is_tie and rule.has_casting_vote else None,
        recused=tuple(copy_fields(RecusalSnapshot, row) for row in load_recusal_rows(session, resolution.id)),
    )
    return figures, decision.awaits_casting


def _leaves_result_open(figures: VoteFigures, stated: StatedResult) -> bool:
    """Return whether the votes of the boxes left empty could reverse a result."""
    if not figures.difference or (stated.exceeds_attendance and figures.difference < 0):
        return False
    if not figures.is_adopted:
        return BallotChoice.FOR in stated.empty_boxes

    rule = figures.rule
    needed = compute_votes_needed(figures.votes_present, rule.fraction or HALF, rule.is_strict or rule.fraction is None)
    return BallotChoice.AGAINST in stated.empty_boxes and figures.tally.for_count < needed


def _apply_stated_outcome(figures: VoteFigures, stated: StatedResult, outcome: ResolutionState | None) -> VoteFigures:
    """Let the stated outcome decide where empty boxes leave it open.

    Raises ``VoteStateError`` if the figures contradict the outcome, or if neither of them tells the result.
    """
    if stated.exceeds_attendance:
        figures = replace(figures, votes_present=max(figures.votes_present, figures.tally.total))

    is_open = _leaves_result_open(figures, stated)
    is_partial = bool(figures.difference and stated.empty_boxes)
    if outcome is None and is_open:
        raise VoteStateError(
            N_("These figures are not enough to determine the result. Complete them, or choose the result.")
        )

    is_adopted = figures.is_adopted if outcome is None else outcome is ResolutionState.ADOPTED
    if is_adopted != figures.is_adopted and not is_open:
        raise VoteStateError(N_("The figures give the opposite result. Correct the figures or the result."))

    if is_open:
        verdict = Verdict.REACHED if is_adopted else Verdict.NOT_REACHED
        figures = replace(figures, is_adopted=is_adopted, verdict=verdict, needed=0)
    return replace(figures, is_unanimous=stated.is_unanimous or (figures.is_unanimous and not is_partial))


def _set_result(resolution: Resolution, figures: VoteFigures) -> None:
    resolution.state = ResolutionState.ADOPTED if figures.is_adopted else ResolutionState.REJECTED
    resolution.figures = figures.to_json()
