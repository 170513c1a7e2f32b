"""What is said of votes cast online, in the window and in the minutes."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime, time, tzinfo

from secretariat.base.formats import enumeration, full_day_month, time_text
from secretariat.base.i18n import N_, _, ngettext
from secretariat.meetings.phrases import reasons_text, votes_text
from secretariat.meetings.voting.rules.online.lines import Line, Standing
from secretariat.meetings.voting.rules.online.polls import Taken
from secretariat.meetings.voting.rules.words import CountedAs

_HEADINGS = {
    Standing.UNKNOWN: N_("To be named: not recognised"),
    Standing.WEIGHT: N_("To be checked: other votes than on the roll"),
    Standing.UNCLEAR: N_("Waiting: answers that are not understood"),
    Standing.REPLACED: N_("Replaced by a later vote of the same person"),
    Standing.COUNTED: N_("Counted"),
    Standing.ABSENT: N_("Did not vote"),
}


def standing_text(line: Line) -> str:
    """What becomes of a line, and why."""
    if line.standing in _HEADINGS:
        return _(_HEADINGS[line.standing])
    return _("Not counted: {reason}", reason=reasons_text(line.reasons) or _("without a vote on the roll"))


def turnout_text(voter_count: int, votes: int) -> str:
    """« 69 votants, 78 voix »."""
    people = ngettext("{count} voter", "{count} voters", voter_count)
    return _("{people}, {votes}", people=people, votes=votes_text(votes))


def online_sentence(
    taken: Taken, held_on: date, zone: tzinfo, closed_at: datetime | None, titles: Sequence[str] = ()
) -> str:
    """« Vote en ligne de 18 h 40 à 19 h 05 : 69 votants, 78 voix. 5 réponses n’ont pas été comptées. »

    The hours are those of the first answer and of the last; days are told unless they are that of the meeting.
    The ``titles`` of its votes tell it from files that count for others.
    """
    what = _("Vote by post") if taken.counted_as is CountedAs.POSTAL else _("Online vote")
    if taken.first_at is not None and taken.last_at is not None:
        what = f"{what} {_span(taken.first_at.astimezone(zone), taken.last_at.astimezone(zone), held_on)}"
    said = [_("{vote}: {turnout}.", vote=what, turnout=turnout_text(taken.voter_count, taken.votes))]
    if taken.aside_count:
        said.append(ngettext("One answer was not counted.", "{count} answers were not counted.", taken.aside_count))
    if titles:
        quoted = enumeration([_("“{title}”", title=each) for each in titles])
        said.append(_("This vote is about {titles}.", titles=quoted))
    if closed_at is not None and taken.taken_at >= closed_at:
        said.append(late_sentence(taken.taken_at, zone))
    return " ".join(said)


def ballots_sentence(count: int, way: CountedAs) -> str:
    """Of the ballots of an election, those that came by one channel."""
    if way is CountedAs.POSTAL:
        return ngettext("One ballot came by post.", "{count} ballots came by post.", count)
    return ngettext("One ballot was cast online.", "{count} ballots were cast online.", count)


def late_sentence(at: datetime, zone: tzinfo) -> str:
    """Of votes that were taken in once the sitting was closed."""
    return _("These votes were counted after the sitting, on {day}.", day=full_day_month(at.astimezone(zone)))


def _span(first: datetime, last: datetime, held_on: date) -> str:
    if first.date() != last.date():
        return _("from {first_day} to {last_day}", first_day=full_day_month(first), last_day=full_day_month(last))
    day = _("on {day}", day=full_day_month(first))
    if last.time() == time():
        return day
    since, until = time_text(first.time()), time_text(last.time())
    hours = _("at {time}", time=since) if since == until else _("from {since} to {until}", since=since, until=until)
    return hours if first.date() == held_on else f"{day} {hours}"
