"""Describe the votes cast online or by post, and the chair's rulings on them."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime, time, tzinfo

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_day_month, format_list, format_time
from secretariat.features.meetings.rules.vote_enums import VoteChannel
from secretariat.features.meetings.voting.rows import AdvanceVoteIssue
from secretariat.features.meetings.voting.rules.imported_ballots import VoteImportSummary
from secretariat.features.meetings.voting.text import format_turnout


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
