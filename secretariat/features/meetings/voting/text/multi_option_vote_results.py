"""Format the results of votes between several versions and of majority judgment votes."""

from __future__ import annotations

from collections.abc import Iterable
from fractions import Fraction

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_list, format_percent
from secretariat.features.meetings.text import format_vote_count, join_clauses
from secretariat.features.meetings.voting.rules.enums import VotingMethod
from secretariat.features.meetings.voting.rules.for_against_majority import Verdict, VoteTally
from secretariat.features.meetings.voting.rules.majority_judgment import (
    compute_majority_grade,
    find_grade_difference,
    rank_by_majority_judgment,
)
from secretariat.features.meetings.voting.rules.resolution_question_types import VoteStage
from secretariat.features.meetings.voting.rules.result_snapshots import ProposalRanking, VoteDecision, VoteFigures

VoteResult = VoteDecision | VoteFigures
"""A provisional or proclaimed result."""


def format_proposal_name(voting_method: VotingMethod, letter: str) -> str:
    """Format a proposal's name from its letter, e.g. « Version B » or « Proposition A »."""
    return (
        _("Proposal {letter}", letter=letter)
        if voting_method is VotingMethod.MENTIONS
        else _("Version {letter}", letter=letter)
    )


def format_proposal_letters(letters: Iterable[str]) -> str:
    """Join the letters of proposals into a phrase, e.g. « B, C et D »."""
    return format_list(list(letters))


def format_voting_method(stage: VoteStage) -> str:
    """Format a round's voting method, e.g. « Pour ou contre » or « Entre 3 versions »."""
    if stage.voting_method is VotingMethod.VERSIONS:
        return _("Between {count} versions", count=len(stage.letters))
    if stage.is_final:
        return _("For or against version {letter}", letter=stage.letters)
    return _(stage.voting_method.label)


def format_majority_grade(stage: VoteStage, ranking: ProposalRanking, letter: str) -> str:
    """Return the label of a proposal's median grade in a majority judgment; empty without votes."""
    profile = ranking.profiles[letter]
    return stage.question.mentions[compute_majority_grade(profile)] if any(profile) else ""


def format_outcome_title(stage: VoteStage, result: VoteResult) -> str:
    """Format the headline of a vote's result, e.g. « Version B retenue »."""
    ranking = result.ranking
    if ranking is None:
        return _("Resolution adopted") if result.is_adopted else _("Resolution rejected")
    if ranking.retained:
        return _("{proposal} retained", proposal=format_proposal_name(stage.voting_method, ranking.retained))
    if stage.voting_method is VotingMethod.MENTIONS:
        if ranking.level:
            return _("{letters} are perfectly equal", letters=format_proposal_letters(ranking.level))
        return _("No proposal is retained")
    if ranking.level and not ranking.staying:
        return _("{letters} have as many votes", letters=format_proposal_letters(ranking.level))
    if result.needed and result.verdict is not Verdict.NOBODY:
        return _("No version has {votes}", votes=format_vote_count(result.needed))
    return _("No version has the majority")


def format_unexpressed_votes(tally: VoteTally) -> str:
    """Format the abstentions, blank and null votes, e.g. « 4 abstentions, 1 blanc »; empty if none."""
    parts = (
        (ngettext("{count} abstention", "{count} abstentions", tally.abstention_count), tally.abstention_count),
        (ngettext("{count} blank", "{count} blank", tally.blank_count), tally.blank_count),
        (ngettext("{count} null", "{count} null", tally.null_count), tally.null_count),
    )
    return ", ".join(text for text, count in parts if count)


def format_votes_by_version(tally: VoteTally, letters: Iterable[str]) -> str:
    """Format the votes for each version of a text, e.g. « 9 pour A et 5 pour C »."""
    return format_list([_("{count} for {letter}", count=tally.get_votes(letter), letter=letter) for letter in letters])


def format_proposal_counts(stage: VoteStage, tally: VoteTally) -> str:
    """Format a tally on one line, e.g. « 9 pour A et 38 pour B ; 4 abstentions ».

    For a majority judgment, the number of votes cast replaces the counts per version.
    """
    if stage.voting_method is VotingMethod.MENTIONS:
        return join_clauses(
            (ngettext("{count} vote cast", "{count} votes cast", tally.expressed), format_unexpressed_votes(tally))
        )
    return join_clauses((format_votes_by_version(tally, stage.letters), format_unexpressed_votes(tally)))


def format_version_share(ranking: ProposalRanking, letter: str) -> str:
    """Format a version's percentage of the college-weighted votes, e.g. « 62,5 % »."""
    return format_percent(Fraction(sum(ranking.profiles[letter]), max(1, sum(map(sum, ranking.profiles.values())))))


def explain_majority_judgment(stage: VoteStage, result: VoteResult) -> tuple[str, ...]:
    """Explain how majority judgment selected the best proposal, one sentence per step.

    Returns an empty tuple until all proposals have the same number of votes.
    """
    ranking = result.ranking
    if ranking is None or result.verdict is Verdict.NOBODY:
        return ()
    profiles, grade_labels = ranking.profiles, stage.question.mentions
    first, second = ranking.order[0], ranking.order[1]
    best, total = compute_majority_grade(profiles[first]), sum(profiles[first])
    ahead = [letter for letter in ranking.order if compute_majority_grade(profiles[letter]) == best]

    def format_amount(votes: int) -> str:
        return format_percent(Fraction(votes, total)) if result.by_college else str(votes)

    reached = format_list([format_amount(sum(profiles[letter][: best + 1])) for letter in ahead])
    base = _("of the votes weighed by college") if result.by_college else _("out of {count}", count=total)
    judged = (
        _("“{mention}” or better", mention=grade_labels[best]) if best else _("“{mention}”", mention=grade_labels[best])
    )
    steps = [
        _(
            "More than half of the votes judge {letters} {judged}: {reached} {base}.",
            letters=format_proposal_letters(ahead),
            judged=judged,
            reached=reached,
            base=base,
        )
    ]
    difference = find_grade_difference(profiles[first], profiles[second])
    if difference is None:
        return (
            *steps,
            _("{letters} have the same votes for each mention.", letters=format_proposal_letters(ranking.level)),
        )
    if len(ahead) == 1:
        return (*steps, _("No other proposal reaches this mention."))
    if difference.is_below:
        mention = difference.first
        message = _(
            "Between equals the least criticised wins. Votes below “{mention}”: {own} for {first}, {other} for"
            " {second}."
        )
        own, other = (sum(profiles[letter][mention + 1 :]) for letter in (first, second))
    else:
        mention = difference.second
        message = _(
            "Between equals the best supported wins. Votes above “{mention}”: {own} for {first}, {other} for {second}."
        )
        own, other = (sum(profiles[letter][:mention]) for letter in (first, second))
    values = {
        "mention": grade_labels[mention],
        "own": format_amount(own),
        "other": format_amount(other),
        "first": first,
        "second": second,
    }
    return (*steps, message.format(**values))


def format_belenios_ranking(result: VoteResult) -> str:
    """Describe how the Belenios voting tool would rank the proposals; empty if the order is the same."""
    if result.ranking is None or result.verdict is Verdict.NOBODY:
        return ""
    belenios_order = rank_by_majority_judgment(result.ranking.profiles, takes_higher=True)
    if belenios_order == rank_by_majority_judgment(result.ranking.profiles):
        return ""
    return _(
        "Belenios, which takes the higher of the two mentions in the middle, ranks them {letters}.",
        letters=", ".join(belenios_order),
    )


def format_short_outcome(stage: VoteStage, result: VoteResult) -> str:
    """Format a vote's result for a list or table, e.g. « version B retenue »."""
    title = format_outcome_title(stage, result)
    is_decided = result.ranking is None or bool(result.ranking.retained)
    return title[:1].lower() + title[1:] if is_decided else _("no text retained")
