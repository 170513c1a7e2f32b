"""Decide a resolution from its counts, for any voting method, with or without college weights."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from fractions import Fraction
from math import lcm

from secretariat.core.i18n import N_
from secretariat.features.association.rules import EmptyCollegePolicy
from secretariat.features.meetings.rules import Reason
from secretariat.features.meetings.voting.rules.college_weighting import decide_by_college
from secretariat.features.meetings.voting.rules.enums import BallotChoice, VotingMethod
from secretariat.features.meetings.voting.rules.for_against_majority import (
    MajorityBaseTotals,
    MajorityRule,
    Verdict,
    VoteTally,
    decide_by_majority,
)
from secretariat.features.meetings.voting.rules.majority_judgment import rank_by_majority_judgment
from secretariat.features.meetings.voting.rules.resolution_question_types import VoteStage
from secretariat.features.meetings.voting.rules.result_snapshots import (
    GroupTally,
    ProposalRanking,
    VoteDecision,
    build_college_decision,
    build_majority_decision,
)

TOO_MANY_IN_FILE = N_(
    "The imported file has {counted} votes, but only {present} are still valid. Import it again to replace it."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class CountingRules:
    """Hold a majority rule with its bases, and the college ``weights`` if votes are weighted."""

    rule: MajorityRule
    bases: MajorityBaseTotals = field(default_factory=MajorityBaseTotals)
    weights: Mapping[str, Fraction] | None = None
    empty: EmptyCollegePolicy = EmptyCollegePolicy.LOST


def sum_by_college(counted: Iterable[GroupTally]) -> dict[str, VoteTally]:
    tallies: dict[str, VoteTally] = {}
    for count in counted:
        tallies[count.college] = tallies.get(count.college, VoteTally()) + count.tally
    return tallies


def decide_stage(
    stage: VoteStage,
    counted: Iterable[GroupTally],
    counting_rules: CountingRules,
    casting: BallotChoice | None = None,
    settled: str = "",
) -> VoteDecision:
    """Compute the result of one round of a resolution from its counts.

    Raises ``CollegeWeightsError`` if the college weights are invalid.

    Args:
        casting: The chair's choice in a tie between for and against.
        settled: Letter chosen by the chair or by lot among tied proposals; ignored if not one of them.
    """
    tallies = sum_by_college(counted)
    if stage.voting_method is VotingMethod.FOR_AGAINST:
        return _decide_for_or_against(tallies, counting_rules, casting)
    profiles = _compute_profiles(stage, tallies, counting_rules.weights)
    if stage.voting_method is VotingMethod.VERSIONS:
        return _decide_between_versions(stage, tallies, profiles, counting_rules, settled)
    return _decide_by_majority_judgment(tallies, profiles, counting_rules, settled)


def find_missing_grades(stage: VoteStage, counted: Iterable[GroupTally]) -> Reason | None:
    """Return a message if a proposal in a majority judgment has fewer votes than the others.

    Every ballot grades every proposal, so the totals must be equal.
    """
    for count in counted if stage.voting_method is VotingMethod.MENTIONS else ():
        for letter in stage.letters:
            missing = count.tally.expressed - sum(stage.get_profile(count.tally, letter))
            if missing == 1:
                return N_("Proposal {letter}: one vote is missing."), {"letter": letter}
            if missing:
                return N_("Proposal {letter}: {missing} votes are missing."), {"letter": letter, "missing": missing}
    return None


def _decide_for_or_against(
    tallies: Mapping[str, VoteTally], counting_rules: CountingRules, casting: BallotChoice | None
) -> VoteDecision:
    if counting_rules.weights is not None:
        return build_college_decision(
            decide_by_college(tallies, counting_rules.weights, counting_rules.rule, counting_rules.empty, casting)
        )
    return build_majority_decision(
        decide_by_majority(sum(tallies.values(), VoteTally()), counting_rules.rule, counting_rules.bases, casting)
    )


def _compute_profiles(
    stage: VoteStage, tallies: Mapping[str, VoteTally], weights: Mapping[str, Fraction] | None
) -> dict[str, tuple[int, ...]]:
    """Compute each proposal's votes; with colleges, weighted and scaled to integers."""
    total = sum(tallies.values(), VoteTally())
    if weights is not None:
        vote_weights = {
            name: Fraction(weights.get(name, 0), tally.expressed) for name, tally in tallies.items() if tally.boxes
        }
        common_denominator = lcm(*(weight.denominator for weight in vote_weights.values()))
        total = VoteTally(
            boxes={
                box: sum(
                    int(weight * common_denominator) * tallies[name].boxes.get(box, 0)
                    for name, weight in vote_weights.items()
                )
                for box in stage.tally_keys
            }
        )
    return {letter: stage.get_profile(total, letter) for letter in stage.letters}


def _tally_against_others(letter: str, tallies: Mapping[str, VoteTally]) -> dict[str, VoteTally]:
    """Recast tallies as one proposal against all others, so that a majority rule can be applied."""
    recast = {}
    for college, tally in tallies.items():
        votes_for = tally.boxes.get(letter, 0)
        recast[college] = replace(tally, boxes={}, for_count=votes_for, against_count=tally.expressed - votes_for)
    return recast


def _restore_college_tallies(decision: VoteDecision, tallies: Mapping[str, VoteTally]) -> VoteDecision:
    """Put the colleges' original tallies back into a decision."""
    colleges = tuple(
        replace(college, tally=tallies.get(college.college, VoteTally())) for college in decision.by_college
    )
    return replace(decision, by_college=colleges)


def _decide_between_versions(
    stage: VoteStage,
    tallies: Mapping[str, VoteTally],
    profiles: Mapping[str, tuple[int, ...]],
    counting_rules: CountingRules,
    settled: str,
) -> VoteDecision:
    """Select the version that reaches the majority, else send the top two to another round.

    Versions tied with the second also go on. If no further round can narrow the choice, nothing is retained, unless a
    final vote follows: the leading version then goes to that vote, which requires the majority.
    """
    order = "".join(sorted(profiles, key=profiles.__getitem__, reverse=True))
    tied = "".join(letter for letter in order if profiles[letter] == profiles[order[0]])
    staying = "".join(letter for letter in stage.letters if profiles[letter] >= profiles[order[1]])
    is_last = len(order) == 2 or (stage.number > 1 and staying == stage.letters)
    rule = replace(
        counting_rules.rule, has_casting_vote=counting_rules.rule.has_casting_vote and is_last and len(tied) > 1
    )
    if is_last and stage.question.has_final_vote:
        rule = replace(rule, fraction=None)
    is_settled = rule.has_casting_vote and settled in tuple(tied)
    first = settled if is_settled else order[0]
    decision = _decide_for_or_against(
        _tally_against_others(first, tallies),
        replace(counting_rules, rule=rule),
        BallotChoice.FOR if is_settled else None,
    )
    retained = first if decision.is_adopted else ""
    if retained:
        staying = retained if stage.question.has_final_vote else ""
    elif is_last or decision.verdict is Verdict.NOBODY:
        staying = ""
    ranking = ProposalRanking(
        profiles=profiles,
        order=first + order.replace(first, ""),
        retained=retained,
        level=tied if len(tied) > 1 and any(profiles[first]) else "",
        staying=staying,
    )
    return replace(_restore_college_tallies(decision, tallies), ranking=ranking, is_tie=bool(ranking.level))


def _decide_by_majority_judgment(
    tallies: Mapping[str, VoteTally],
    profiles: Mapping[str, tuple[int, ...]],
    counting_rules: CountingRules,
    settled: str,
) -> VoteDecision:
    """Select the proposal with the best median grade; a casting vote or a lot breaks a perfect tie."""
    colleges = _restore_college_tallies(
        _decide_for_or_against(_tally_against_others("", tallies), counting_rules, None), tallies
    ).by_college
    sums = {sum(profile) for profile in profiles.values()}
    is_complete = len(sums) == 1 and 0 not in sums
    order = rank_by_majority_judgment(profiles) if is_complete else "".join(profiles)
    tied = "".join(letter for letter in order if is_complete and profiles[letter] == profiles[order[0]])
    retained = tied if len(tied) == 1 else settled if settled in tuple(tied) else ""
    verdict = Verdict.REACHED if retained else Verdict.TIE if tied else Verdict.NOBODY
    if retained and len(tied) > 1 and counting_rules.rule.has_casting_vote:
        verdict = Verdict.CASTING_FOR
    return VoteDecision(
        is_adopted=bool(retained),
        verdict=verdict,
        base_count=sum(tallies.values(), VoteTally()).expressed,
        needed=0,
        score=None,
        is_tie=len(tied) > 1,
        is_unanimous=False,
        awaits_casting=bool(tied) and not retained,
        by_college=tuple(replace(college, share="") for college in colleges),
        ranking=ProposalRanking(
            profiles=profiles,
            order=retained + "".join(letter for letter in order if letter != retained),
            retained=retained,
            level=tied if len(tied) > 1 else "",
        ),
    )
