"""Load the ballots cast online or by post, and describe them for the minutes."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from datetime import datetime
from zoneinfo import ZoneInfo

from sqlalchemy import func, select
from sqlalchemy.orm import InstrumentedAttribute, Session

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.db.statement_cache import load_records_by
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.voting.models import Election, ElectionRound, OnlineBox, OnlineVote, Resolution
from secretariat.features.meetings.voting.rules.enums import (
    VoteChannel,
)
from secretariat.features.meetings.voting.rules.imported_ballots import VoteImportSummary, build_poll_key
from secretariat.features.meetings.voting.text.imported_ballots import (
    format_advance_ballot_count,
    format_late_count_note,
    format_vote_import_summary,
)

RULING_KEY_PREFIX = "ruled|"  # Marks the ``meanings`` keys that hold rulings rather than column mappings.


def load_vote_imports(session: Session, meeting_id: int) -> list[OnlineVote]:
    """Load the vote files imported for a meeting, oldest first."""
    return load_records_by(session, OnlineVote.meeting_id, meeting_id, OnlineVote.id)


def describe_vote_imports(session: Session, meeting: Meeting, closed_at: datetime | None) -> tuple[str, ...]:
    """Describe each imported vote file that has voters, for the minutes of a meeting."""
    zone = ZoneInfo(meeting.time_zone)
    files = [file for file in load_vote_imports(session, meeting.id) if file.voter_count]
    poll_titles = [
        tuple(_load_poll_title(session, box) for box in load_imported_boxes(session, file.id)) for file in files
    ]
    are_alike = len(set(poll_titles)) < 2
    return tuple(
        format_vote_import_summary(
            copy_fields(VoteImportSummary, file, polls=frozenset(), waiting={}),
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
    ballots, last = Counter[VoteChannel](), None
    for box, channel in load_round_ballot_boxes(session, round_.election_id, round_.number):
        if box.voters:  # A file without voters holds the count made in the room.
            ballots[channel] += sum(votes for _party_id, votes, _by in box.voters)
            last = session.get_one(OnlineVote, box.online_vote_id).taken_at
    sentences = [format_advance_ballot_count(count, channel) for channel, count in ballots.items()]
    if last is not None and closed_at is not None and last >= closed_at:
        sentences.append(format_late_count_note(last, ZoneInfo(meeting.time_zone)))
    return tuple(sentences)


def load_voters_imported_after(session: Session, meeting_id: int, at: datetime | None) -> frozenset[int]:
    """Load the ids of the parties whose first vote was imported after an instant; empty for None."""
    later, sooner = set[int](), set[int]()
    for file in load_vote_imports(session, meeting_id) if at is not None else ():
        target = later if at is not None and file.taken_at > at else sooner
        target.update(voter[0] for box in load_imported_boxes(session, file.id) for voter in box.voters)
    return frozenset(later - sooner)


def load_round_ballot_boxes(session: Session, election_id: int, number: int) -> list[tuple[OnlineBox, VoteChannel]]:
    """Load the imported ballot boxes of an election round, each with its voting channel."""
    query = select(OnlineBox, OnlineVote.counted_as).join(OnlineVote, OnlineVote.id == OnlineBox.online_vote_id)
    query = query.where(OnlineBox.election_id == election_id, OnlineBox.number == number)
    return [(box, channel) for box, channel in session.execute(query.order_by(OnlineBox.id))]


def has_imported_ballots(session: Session, owner: InstrumentedAttribute[int | None], id_: int) -> bool:
    """Return whether voters and counts were imported for a resolution or an election.

    ``owner`` is the resolution or election column that ``id_`` refers to.
    """
    return any(box.counts and box.voters for box in load_records_by(session, owner, id_, OnlineBox.id))


def count_imported_votes_before(session: Session, resolution_id: int, number: int, at: datetime) -> int:
    """Count the votes of a resolution's round from files whose last response precedes an instant."""
    query = select(OnlineBox.voters).join(OnlineVote, OnlineVote.id == OnlineBox.online_vote_id)
    query = query.where(OnlineBox.resolution_id == resolution_id, OnlineBox.number == number)
    lists = session.scalars(query.where(func.coalesce(OnlineVote.last_at, OnlineVote.taken_at) < at))
    return sum(votes for voters in lists for _party_id, votes, _by in voters)


def map_givers_to_holders(boxes: Iterable[OnlineBox]) -> dict[int, int]:
    """Map each proxy giver's id to the id of the holder that cast the giver's imported votes."""
    return {party_id: by for box in boxes for party_id, _votes, by in box.voters if party_id != by}


def get_box_poll_key(box: OnlineBox) -> str:
    """Return the key of the resolution or election that an imported ballot box belongs to."""
    return build_poll_key(box.election_id or box.resolution_id or 0, is_election=box.election_id is not None)


def load_imported_boxes(session: Session, online_vote_id: int) -> list[OnlineBox]:
    """Load the ballot boxes, one per poll, of an imported vote file."""
    return load_records_by(session, OnlineBox.online_vote_id, online_vote_id, OnlineBox.id)
