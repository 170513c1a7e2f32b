"""Provide shortcuts for tests that hold a vote or read minutes."""

from __future__ import annotations

from collections import Counter

from secretariat.application import Application
from secretariat.features.meetings.minutes.queries.minutes import load_rendered_minutes
from secretariat.features.meetings.minutes.rules.fact_placeholders import expand_fact_references
from secretariat.features.meetings.minutes.rules.meeting_facts import MeetingFacts
from secretariat.features.meetings.minutes.rules.minutes_generator import build_minutes_entries
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries.minutes_data import load_minutes_draft
from secretariat.features.meetings.rows import MinutesDraft
from secretariat.features.meetings.rules.vote_enums import BallotChoice, VoteChannel, VoteProcedure
from secretariat.features.meetings.voting.commands import RecordCounts, RecordNamedVotes
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally


def vote_all_for(app: Application, resolution_id: int) -> None:
    """Record a vote in favour for everyone present or represented; votes cast in advance stay as they are."""
    detail = app.voting.vote_detail(resolution_id)
    voters = [
        voter for voter in detail.voters if voter.way in (VoteChannel.ROOM, VoteChannel.REMOTE, VoteChannel.PROXY)
    ]

    if detail.resolution.method is VoteProcedure.ROLL_CALL:
        choices = {voter.party_id: BallotChoice.FOR for voter in voters}
        app.voting.record_named_votes(RecordNamedVotes(resolution_id=resolution_id, choices=choices))
        return

    totals: Counter[tuple[str, VoteChannel]] = Counter()
    for voter in voters:
        totals[voter.college if detail.colleges else "", voter.way] += voter.votes
    counts = tuple(
        GroupTally(college=college, counted_as=way, tally=VoteTally(for_count=votes))
        for (college, way), votes in totals.items()
    )
    app.voting.record_counts(RecordCounts(resolution_id=resolution_id, counts=counts))


def minutes_text(facts: MeetingFacts) -> str:
    """Return the Markdown of minutes in which nothing was typed."""
    return expand_fact_references("", build_minutes_entries(facts))


def generate_minutes(app: Application, meeting_id: int) -> str:
    """Return the minutes made from the recorded facts alone, ignoring any typed text."""
    return minutes_text(app.minutes.facts(meeting_id))


def read_rendered_minutes(app: Application, meeting_id: int) -> str:
    """Return a meeting's minutes as they would be signed now, with the facts written out."""
    today = app.today
    with app.store.read() as unit:
        return load_rendered_minutes(unit.session, unit.get(Meeting, meeting_id), now=app.clock.now(), today=today)


def read_minutes_draft(app: Application, meeting_id: int) -> MinutesDraft:
    """Return the data from which the PDF of a meeting's minutes is built."""
    today = app.today
    with app.store.read() as unit:
        return load_minutes_draft(unit.session, unit.get(Meeting, meeting_id), today)
