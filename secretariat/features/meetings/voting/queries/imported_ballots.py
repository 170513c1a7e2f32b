"""Load the ballots cast online or by post, describe them for the minutes, and find those that need a ruling."""

from __future__ import annotations

import hashlib
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime
from zoneinfo import ZoneInfo

from sqlalchemy import func, select
from sqlalchemy.orm import InstrumentedAttribute, Session

from secretariat.db.statement_cache import load_records_by
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Election, ElectionRound, OnlineBox, OnlineVote, Resolution
from secretariat.features.meetings.queries.advance_voters import load_imported_boxes, load_vote_imports
from secretariat.features.meetings.queries.proxies import load_proxy_holders, load_received_proxies
from secretariat.features.meetings.rules.vote_enums import ResolutionState, VoteChannel
from secretariat.features.meetings.voting.queries.elections import load_rounds
from secretariat.features.meetings.voting.queries.resolutions import load_named_votes
from secretariat.features.meetings.voting.rows import AdvanceVoteIssue
from secretariat.features.meetings.voting.rules.imported_ballots import VoteImportSummary, build_poll_key
from secretariat.features.meetings.voting.text import (
    format_advance_ballot_count,
    format_late_count_note,
    format_vote_import_summary,
)
from secretariat.features.members.models import Party

RULING_KEY_PREFIX = "ruled|"  # Marks the ``meanings`` keys that hold rulings rather than column mappings.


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


def count_imported_votes_before(session: Session, resolution_id: int, at: datetime) -> int:
    """Count the votes of a resolution from files whose last response precedes an instant."""
    query = select(OnlineBox.voters).join(OnlineVote, OnlineVote.id == OnlineBox.online_vote_id)
    query = query.where(OnlineBox.resolution_id == resolution_id)
    lists = session.scalars(query.where(func.coalesce(OnlineVote.last_at, OnlineVote.taken_at) < at))
    return sum(votes for voters in lists for _party_id, votes, _caster_id in voters)


def map_givers_to_holders(boxes: Iterable[OnlineBox]) -> dict[int, int]:
    """Map each proxy giver's id to the id of the holder that cast the giver's imported votes."""
    holders: dict[int, int] = {}
    for box in boxes:
        holders |= {party_id: caster_id for party_id, _votes, caster_id in box.voters if party_id != caster_id}
    return holders


def get_box_poll_key(box: OnlineBox) -> str:
    """Return the key of the resolution or election that an imported ballot box belongs to."""
    if box.election_id is not None:
        return build_poll_key(box.election_id, is_election=True)
    assert box.resolution_id is not None
    return build_poll_key(box.resolution_id, is_election=False)


def build_ruling_key(poll: str, giver_id: int | None = None) -> str:
    """Build the ``OnlineVote.meanings`` key that records a ruling on a poll's advance votes.

    With ``giver_id`` the entry accepts that giver's lapsed proxy; without, it holds the digest of the text for which
    the votes count.
    """
    return f"{RULING_KEY_PREFIX}{poll}|{giver_id or 'text'}"


def compute_text_digest(text: str) -> str:
    """Hash a text with its whitespace normalised; empty for a blank text."""
    return hashlib.sha256(" ".join(text.split()).encode()).hexdigest()[:16] if text.strip() else ""


def load_pending_ballot_boxes(session: Session, meeting_id: int) -> dict[str, list[OnlineBox]]:
    """Load the imported ballots of a meeting's votes that are not open yet, by poll key."""
    query = select(OnlineBox).join(OnlineVote, OnlineVote.id == OnlineBox.online_vote_id)
    boxes_by_poll: dict[str, list[OnlineBox]] = {}
    for box in session.scalars(query.where(OnlineVote.meeting_id == meeting_id).order_by(OnlineBox.id)):
        if box.election_id is None:
            is_waiting = session.get_one(Resolution, box.resolution_id).state is ResolutionState.PENDING
        else:
            is_waiting = box.number > len(load_rounds(session, box.election_id))
            is_waiting = is_waiting and not session.get_one(Election, box.election_id).is_closed
        if is_waiting and box.counts and box.voters:
            boxes_by_poll.setdefault(get_box_poll_key(box), []).append(box)
    return boxes_by_poll


def load_advance_polls_by_party(session: Session, meeting_id: int) -> dict[int, set[str]]:
    """Map each party id to the keys of the unopened polls in which the party already voted in advance."""
    polls_by_party: dict[int, set[str]] = {}
    for poll, boxes in load_pending_ballot_boxes(session, meeting_id).items():
        for box in boxes:
            for party_id, _votes, _caster_id in box.voters:
                polls_by_party.setdefault(party_id, set()).add(poll)
    return polls_by_party


def find_advance_vote_issues(session: Session, meeting_id: int) -> tuple[AdvanceVoteIssue, ...]:
    """Find the changed texts and lapsed proxies that affect the advance votes of unopened polls."""
    waiting = load_pending_ballot_boxes(session, meeting_id)
    if not waiting:
        return ()

    holder_by_giver = load_proxy_holders(session, meeting_id)
    forms = load_received_proxies(session, meeting_id, session.get_one(Meeting, meeting_id).time_zone)
    blank_giver_ids = {form.giver_id for form in forms if form.withdrawn_at is None and form.holders[-1] is None}

    def is_proxy_valid(giver_id: int, holder_id: int) -> bool:
        if giver_id in holder_by_giver:
            return holder_by_giver[giver_id] == holder_id
        return giver_id in blank_giver_ids

    issues: list[AdvanceVoteIssue] = []
    for poll, boxes in waiting.items():
        holders = map_givers_to_holders(boxes)
        lapsed_ids = [giver_id for giver_id, holder_id in holders.items() if not is_proxy_valid(giver_id, holder_id)]
        issues += _iter_poll_issues(session, poll, boxes, lapsed_ids)
    return tuple(issues)


def _iter_poll_issues(
    session: Session, poll: str, boxes: list[OnlineBox], lapsed_giver_ids: list[int]
) -> Iterator[AdvanceVoteIssue]:
    """Yield the issues of one poll on which the chair has not ruled."""
    file_rulings = [session.get_one(OnlineVote, box.online_vote_id).meanings for box in boxes]
    votes_by_party = {party_id: votes for box in boxes for party_id, votes, _caster_id in box.voters}
    total = sum(votes_by_party.values())
    resolution_id = boxes[0].resolution_id
    if resolution_id is None:
        title = session.get_one(Election, boxes[0].election_id).title
    else:
        resolution = session.get_one(Resolution, resolution_id)
        title = resolution.title
        voted_digests = {rulings.get(build_ruling_key(poll)) for rulings in file_rulings} - {None, ""}
        if voted_digests - {compute_text_digest(resolution.text)}:
            yield AdvanceVoteIssue(poll=poll, title=title, votes=total, set_aside=total)

    for giver_id in lapsed_giver_ids:
        if any(build_ruling_key(poll, giver_id) in rulings for rulings in file_rulings):
            continue
        # Only a named vote can be told from the others; otherwise all the advance votes would be set aside.
        has_named_vote = resolution_id is not None and giver_id in load_named_votes(session, resolution_id)
        yield AdvanceVoteIssue(
            poll=poll,
            title=title,
            giver_id=giver_id,
            giver=session.get_one(Party, giver_id).name,
            votes=votes_by_party[giver_id],
            set_aside=votes_by_party[giver_id] if has_named_vote else total,
        )
