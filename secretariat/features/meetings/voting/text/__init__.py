"""Format the explanation of an election round (AG-27) and the chair's rulings on advance votes."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_list
from secretariat.features.association.rules import TieBreak
from secretariat.features.meetings.text import format_vote_count
from secretariat.features.meetings.voting.rows import AdvanceVoteIssue, ElectionRow, RoundRow
from secretariat.features.meetings.voting.rules.election_winners import find_tie_break_used
from secretariat.features.meetings.voting.rules.enums import ElectionKind

TIE_BREAK_LABELS: Mapping[TieBreak, str] = {
    TieBreak.OLDEST: N_("the eldest"),
    TieBreak.LONGEST_MEMBER: N_("the one who has been a member longest"),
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
        return _("Those who have more yes than no are elected, up to the number of seats.")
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
        "Several candidates having as many votes, {rule} is preferred: {names}.",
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
    null = ngettext("{count} null", "{count} null", row.null_count)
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
        "On “{title}”, the proxy given by {name} fell after {votes} with it.",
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
            "As this choice cannot be told from the others, the chair sets aside all {count} votes cast in advance.",
            count=issue.set_aside,
        )
    return f"{format_advance_vote_issue(issue)} {ruling}"
