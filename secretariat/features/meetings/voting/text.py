"""Describe votes and their results, including ballots cast online or by post."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, tzinfo

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_day_month, format_list, format_time
from secretariat.features.association.rules import TieBreak
from secretariat.features.meetings.rules.vote_enums import ElectionKind, VoteChannel
from secretariat.features.meetings.text.meeting_phrases import format_vote_count
from secretariat.features.meetings.voting.rows import AdvanceVoteIssue, ElectionRow, RoundRow
from secretariat.features.meetings.voting.rules.election_winners import find_tie_break_used
from secretariat.features.meetings.voting.rules.imported_ballots import VoteImportSummary
from secretariat.features.meetings.voting.rules.result_snapshots import VoteDecision, VoteFigures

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

    summary = RoundSummary(
        is_absolute=figures.is_absolute,
        needed=figures.needed,
        filled=len(figures.elected),
        seats=figures.seats,
        needs_next=figures.needs_next and not (election.is_closed and row == election.round_rows[-1]),
        is_approved=election.kind is ElectionKind.APPROVAL,
        preferred=tuple(candidate.name for candidate in election.candidates if candidate.id in figures.by_tie_break),
        tie_break=find_tie_break_used(election.candidates, row.votes, figures.by_tie_break, election.tie_break),
    )

    base = _("{cast}: {ballots} less {blank} and {null}.", cast=cast, ballots=ballots, blank=blank, null=null)
    sentences = (base, format_round_majority(summary), format_seats_filled(summary), format_tie_break(summary))
    return tuple(sentence for sentence in sentences if sentence)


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


def format_outcome_title(result: VoteResult) -> str:
    return _("Resolution adopted") if result.is_adopted else _("Resolution rejected")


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
        period = _format_period(summary.first_at.astimezone(zone), summary.last_at.astimezone(zone), held_on)
        heading = f"{heading} {period}"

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
    since = format_time(first.time())
    until = format_time(last.time())
    hours = _("at {time}", time=since) if since == until else _("from {since} to {until}", since=since, until=until)
    return hours if first.date() == held_on else f"{day} {hours}"
