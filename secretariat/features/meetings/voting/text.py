"""Describe votes and their results, including votes between proposals and ballots cast online or by post."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, tzinfo
from fractions import Fraction

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_day_month, format_list, format_percent, format_time
from secretariat.features.association.rules import TieBreak
from secretariat.features.meetings.text import format_vote_count, join_clauses
from secretariat.features.meetings.voting.rows import AdvanceVoteIssue, ElectionRow, RoundRow
from secretariat.features.meetings.voting.rules.election_winners import find_tie_break_used
from secretariat.features.meetings.voting.rules.enums import ElectionKind, VoteChannel, VotingMethod
from secretariat.features.meetings.voting.rules.for_against_majority import Verdict, VoteTally
from secretariat.features.meetings.voting.rules.imported_ballots import VoteImportSummary
from secretariat.features.meetings.voting.rules.majority_judgment import (
    compute_majority_grade,
    find_grade_difference,
    rank_by_majority_judgment,
)
from secretariat.features.meetings.voting.rules.resolution_question_types import VoteStage
from secretariat.features.meetings.voting.rules.result_snapshots import ProposalRanking, VoteDecision, VoteFigures

TIE_BREAK_LABELS: Mapping[TieBreak, str] = {
    TieBreak.OLDEST: N_("the eldest"),
    TieBreak.LONGEST_MEMBER: N_("the longest-standing member"),
    TieBreak.LOT: N_("the one drawn by lot"),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class RoundSummary:
    """Hold the figures that explain the result of an election round.

    ``needed`` votes apply if ``is_absolute``; an approval election (``is_approved``) has no threshold. ``filled`` of
    the open ``seats`` were filled. ``preferred`` names the winners of the tie-break.
    """

    is_absolute: bool
    needed: int
    filled: int
    seats: int
    needs_next: bool
    preferred: tuple[str, ...] = ()
    tie_break: TieBreak = TieBreak.OLDEST
    is_approved: bool = False


def format_round_majority(summary: RoundSummary) -> str:
    """Format the majority required in an election round, e.g. « Majorité absolue : 8 voix. »."""
    if summary.is_approved:
        return _("Candidates with more yes than no votes are elected, up to the number of seats.")
    if summary.is_absolute:
        return _("Absolute majority: {votes}.", votes=format_vote_count(summary.needed))
    return _("Relative majority: the most votes win.")


def format_seats_filled(summary: RoundSummary) -> str:
    """Format how many seats an election round filled and whether another round is needed."""
    if summary.needs_next:
        return _(
            "Seats filled in this round: {filled} of {seats}; another round is needed.",
            filled=summary.filled,
            seats=summary.seats,
        )
    return _("Seats filled in this round: {filled} of {seats}.", filled=summary.filled, seats=summary.seats)


def format_tie_break(summary: RoundSummary) -> str:
    """Format which tied candidates won and by which rule; empty if there was no tie."""
    if not summary.preferred:
        return ""
    return _(
        "In a tie, {rule} is elected: {names}.",
        rule=_(TIE_BREAK_LABELS[summary.tie_break]),
        names=format_list(summary.preferred),
    )


def format_round_explanation(row: RoundRow, election: ElectionRow) -> tuple[str, ...]:
    """Explain a closed election round in sentences: votes cast, majority, seats and tie-break.

    Returns an empty tuple while the round is open.
    """
    figures = row.figures
    if figures is None:
        return ()
    blank = ngettext("{count} blank", "{count} blank", row.blank_count)
    null = ngettext("{count} spoilt", "{count} spoilt", row.null_count)
    ballots = ngettext("{count} ballot", "{count} ballots", row.ballot_count)
    cast = ngettext("{count} vote cast", "{count} votes cast", figures.expressed)
    summary = copy_fields(
        RoundSummary,
        figures,
        filled=len(figures.elected),
        needs_next=figures.needs_next and not (election.is_closed and row == election.round_rows[-1]),
        is_approved=election.kind is ElectionKind.APPROVAL,
        preferred=tuple(candidate.name for candidate in election.candidates if candidate.id in figures.by_tie_break),
        tie_break=find_tie_break_used(election.candidates, row.votes, figures.by_tie_break, election.tie_break),
    )
    base = _("{cast}: {ballots} less {blank} and {null}.", cast=cast, ballots=ballots, blank=blank, null=null)
    return tuple(
        sentence
        for sentence in (base, format_round_majority(summary), format_seats_filled(summary), format_tie_break(summary))
        if sentence
    )


def format_advance_vote_issue(issue: AdvanceVoteIssue) -> str:
    """Describe the text change or lapsed proxy that calls advance votes into question."""
    votes = ngettext("one vote cast in advance", "{count} votes cast in advance", issue.votes)
    if issue.giver_id is None:
        return _("The text of “{title}” was changed after {votes}.", title=issue.title, votes=votes)
    return _(
        "On “{title}”, the proxy given by {name} ended after being used for {votes}.",
        title=issue.title,
        name=issue.giver,
        votes=votes,
    )


def format_chair_ruling(issue: AdvanceVoteIssue, *, are_counted: bool) -> str:
    """Format, for the minutes, an issue with advance votes and the chair's decision on counting them."""
    if are_counted:
        ruling = ngettext(
            "The chair decides that this vote counts.", "The chair decides that these votes count.", issue.votes
        )
    elif issue.set_aside == issue.votes:
        ruling = ngettext("The chair sets this vote aside.", "The chair sets these votes aside.", issue.votes)
    else:
        ruling = _(
            "This vote cannot be removed on its own, so the chair sets aside all {count} votes cast in advance.",
            count=issue.set_aside,
        )
    return f"{format_advance_vote_issue(issue)} {ruling}"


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
        return _("{proposal} selected", proposal=format_proposal_name(stage.voting_method, ranking.retained))
    if stage.voting_method is VotingMethod.MENTIONS:
        if ranking.level:
            return _("{letters} are exactly tied", letters=format_proposal_letters(ranking.level))
        return _("No proposal is selected")
    if ranking.level and not ranking.staying:
        return _("{letters} are tied", letters=format_proposal_letters(ranking.level))
    if result.needed and result.verdict is not Verdict.NOBODY:
        return _("No version has {votes}", votes=format_vote_count(result.needed))
    return _("No version has the majority")


def format_unexpressed_votes(tally: VoteTally) -> str:
    """Format the abstentions, blank and null votes, e.g. « 4 abstentions, 1 blanc »; empty if none."""
    parts = (
        (ngettext("{count} abstention", "{count} abstentions", tally.abstention_count), tally.abstention_count),
        (ngettext("{count} blank", "{count} blank", tally.blank_count), tally.blank_count),
        (ngettext("{count} spoilt", "{count} spoilt", tally.null_count), tally.null_count),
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
    base = _("of the votes weighted by college") if result.by_college else _("out of {count}", count=total)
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
            _("{letters} have the same votes for each grade.", letters=format_proposal_letters(ranking.level)),
        )
    if len(ahead) == 1:
        return (*steps, _("No other proposal reaches this grade."))
    if difference.is_below:
        mention = difference.first
        message = _(
            "In a tie, the proposal with fewer low grades wins. Votes below “{mention}”: {own} for {first}, {other} "
            "for {second}."
        )
        own, other = (sum(profiles[letter][mention + 1 :]) for letter in (first, second))
    else:
        mention = difference.second
        message = _(
            "In a tie, the proposal with more high grades wins. Votes above “{mention}”: {own} for {first}, {other} "
            "for {second}."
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
        "Belenios calculates the majority grade differently and ranks them {letters}.",
        letters=", ".join(belenios_order),
    )


def format_short_outcome(stage: VoteStage, result: VoteResult) -> str:
    """Format a vote's result for a list or table, e.g. « version B retenue »."""
    title = format_outcome_title(stage, result)
    is_decided = result.ranking is None or bool(result.ranking.retained)
    return title[:1].lower() + title[1:] if is_decided else _("no text selected")


def format_turnout(voter_count: int, votes: int) -> str:
    """Format the numbers of voters and votes, e.g. « 69 votants, 78 voix »."""
    people = ngettext("{count} voter", "{count} voters", voter_count)
    return _("{people}, {votes}", people=people, votes=format_vote_count(votes))


def format_vote_import_summary(
    summary: VoteImportSummary, held_on: date, zone: tzinfo, closed_at: datetime | None, titles: Sequence[str] = ()
) -> str:
    """Describe an online or postal vote for the minutes: period, turnout and uncounted responses.

    The period runs from the first to the last response; its date is omitted if it is the meeting's. ``titles`` names
    the polls, to distinguish files that cover different ones.
    """
    heading = _("Vote by post") if summary.counted_as is VoteChannel.POSTAL else _("Online vote")
    if summary.first_at is not None and summary.last_at is not None:
        heading = (
            f"{heading} {_format_period(summary.first_at.astimezone(zone), summary.last_at.astimezone(zone), held_on)}"
        )
    sentences = [_("{vote}: {turnout}.", vote=heading, turnout=format_turnout(summary.voter_count, summary.votes))]
    if summary.aside_count:
        sentences.append(
            ngettext("One answer was not counted.", "{count} answers were not counted.", summary.aside_count)
        )
    if titles:
        quoted = format_list([_("“{title}”", title=title) for title in titles])
        sentences.append(_("This vote is about {titles}.", titles=quoted))
    if closed_at is not None and summary.taken_at >= closed_at:
        sentences.append(format_late_count_note(summary.taken_at, zone))
    return " ".join(sentences)


def format_advance_ballot_count(count: int, channel: VoteChannel) -> str:
    """Format how many ballots of an election were cast online or by post."""
    if channel is VoteChannel.POSTAL:
        return ngettext("One ballot came by post.", "{count} ballots came by post.", count)
    return ngettext("One ballot was cast online.", "{count} ballots were cast online.", count)


def format_late_count_note(at: datetime, zone: tzinfo) -> str:
    """Format the note that votes were counted after the meeting closed."""
    return _("These votes were counted after the meeting, on {day}.", day=format_day_month(at.astimezone(zone)))


def _format_period(first: datetime, last: datetime, held_on: date) -> str:
    if first.date() != last.date():
        return _("from {first_day} to {last_day}", first_day=format_day_month(first), last_day=format_day_month(last))
    day = _("on {day}", day=format_day_month(first))
    if last.time() == time():
        return day
    since, until = format_time(first.time()), format_time(last.time())
    hours = _("at {time}", time=since) if since == until else _("from {since} to {until}", since=since, until=until)
    return hours if first.date() == held_on else f"{day} {hours}"
