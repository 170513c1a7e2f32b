"""Format descriptions of online and postal votes for the screen and the minutes."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime, time, tzinfo

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_day_month, format_list, format_time
from secretariat.features.meetings.text import format_vote_count
from secretariat.features.meetings.voting.rules.enums import VoteChannel
from secretariat.features.meetings.voting.rules.imported_ballots import VoteImportSummary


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
    return _("These votes were counted after the sitting, on {day}.", day=format_day_month(at.astimezone(zone)))


def _format_period(first: datetime, last: datetime, held_on: date) -> str:
    if first.date() != last.date():
        return _("from {first_day} to {last_day}", first_day=format_day_month(first), last_day=format_day_month(last))
    day = _("on {day}", day=format_day_month(first))
    if last.time() == time():
        return day
    since, until = format_time(first.time()), format_time(last.time())
    hours = _("at {time}", time=since) if since == until else _("from {since} to {until}", since=since, until=until)
    return hours if first.date() == held_on else f"{day} {hours}"
