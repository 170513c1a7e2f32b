"""Describe the imported ballots of a meeting, for its minutes."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from datetime import datetime
from zoneinfo import ZoneInfo

from sqlalchemy.orm import Session

from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Election, ElectionRound, OnlineBox, OnlineVote, Resolution
from secretariat.features.meetings.queries.advance_voters import load_imported_boxes, load_vote_imports
from secretariat.features.meetings.rules.vote_enums import VoteChannel
from secretariat.features.meetings.voting.advance_vote_text import (
    format_advance_ballot_count,
    format_late_count_note,
    format_vote_import_summary,
)
from secretariat.features.meetings.voting.queries.imported_ballots import load_round_ballot_boxes
from secretariat.features.meetings.voting.rules.imported_ballots import VoteImportSummary


def build_import_summary(file: OnlineVote, *, polls: frozenset[str], waiting: Mapping[int, int]) -> VoteImportSummary:
    return VoteImportSummary(
        id=file.id,
        taken_at=file.taken_at,
        counted_as=file.counted_as,
        file_name=file.file_name,
        first_at=file.first_at,
        last_at=file.last_at,
        voter_count=file.voter_count,
        votes=file.votes,
        aside_count=file.aside_count,
        polls=polls,
        waiting=waiting,
    )


def describe_vote_imports(session: Session, meeting: Meeting, closed_at: datetime | None) -> tuple[str, ...]:
    """Describe each imported vote file that has voters, for the minutes of a meeting."""
    zone = ZoneInfo(meeting.time_zone)
    files = [file for file in load_vote_imports(session, meeting.id) if file.voter_count]
    poll_titles = [
        tuple(_load_poll_title(session, box) for box in load_imported_boxes(session, file.id)) for file in files
    ]

    # The polls are named only if the files do not all cover the same ones.
    are_alike = len(set(poll_titles)) < 2
    return tuple(
        format_vote_import_summary(
            build_import_summary(file, polls=frozenset(), waiting={}),
            meeting.held_on,
            zone,
            closed_at,
            () if are_alike else titles,
        )
        for file, titles in zip(files, poll_titles, strict=True)
    )


def _load_poll_title(session: Session, box: OnlineBox) -> str:
    if box.election_id is not None:
        return session.get_one(Election, box.election_id).title
    return session.get_one(Resolution, box.resolution_id).title


def describe_imported_round_ballots(
    session: Session, meeting: Meeting, round_: ElectionRound, closed_at: datetime | None
) -> tuple[str, ...]:
    """Describe an election round's imported ballots for the minutes, noting an import after closing."""
    ballots = Counter[VoteChannel]()
    last_import_at = None
    for box, channel in load_round_ballot_boxes(session, round_.election_id, round_.number):
        if box.voters:  # A file without voters holds the count made in the room.
            ballots[channel] += sum(votes for _party_id, votes, _caster_id in box.voters)
            last_import_at = session.get_one(OnlineVote, box.online_vote_id).taken_at

    sentences = [format_advance_ballot_count(count, channel) for channel, count in ballots.items()]
    if last_import_at is not None and closed_at is not None and last_import_at >= closed_at:
        sentences.append(format_late_count_note(last_import_at, ZoneInfo(meeting.time_zone)))
    return tuple(sentences)
