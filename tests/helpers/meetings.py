"""Shortcuts for tests that hold a vote or read minutes."""

from __future__ import annotations

from collections import Counter

from secretariat.application import Application
from secretariat.meetings.voting.commands import RecordCounts, RecordNamedVotes
from secretariat.meetings.voting.rules.figures import Counted
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.words import Choice, CountedAs, VoteMethod
from secretariat.meetings.writing.rules.entries import spelled_out
from secretariat.meetings.writing.rules.facts import MeetingFacts
from secretariat.meetings.writing.rules.minutes import minutes_entries


def vote_all_for(app: Application, resolution_id: int) -> None:
    """Record a vote in favour for everyone present or represented; votes cast in advance stay as they are."""
    sheet = app.voting.vote_sheet(resolution_id)
    voters = [voter for voter in sheet.voters if voter.way in (CountedAs.ROOM, CountedAs.REMOTE, CountedAs.PROXY)]
    if sheet.resolution.method is VoteMethod.ROLL_CALL:
        choices = {voter.party_id: Choice.FOR for voter in voters}
        app.voting.record_named_votes(RecordNamedVotes(resolution_id=resolution_id, choices=choices))
        return
    totals: Counter[tuple[str, CountedAs]] = Counter()
    for voter in voters:
        totals[voter.college if sheet.colleges else "", voter.way] += voter.votes
    counts = tuple(
        Counted(college=college, counted_as=way, tally=Tally(for_count=votes))
        for (college, way), votes in totals.items()
    )
    app.voting.record_counts(RecordCounts(resolution_id=resolution_id, counts=counts))


def minutes_text(facts: MeetingFacts) -> str:
    """Return the Markdown of minutes in which nothing was typed."""
    return spelled_out("", minutes_entries(facts))


def generate_minutes(app: Application, meeting_id: int) -> str:
    """Return the minutes made from the recorded facts alone, ignoring any typed text."""
    return minutes_text(app.writing.facts(meeting_id))
