"""Load who voted online or by post, and the imported files that say so."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.statement_cache import load_records_by
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import (
    BallotMark,
    Election,
    ElectionRound,
    NamedVote,
    OnlineBox,
    OnlineVote,
    Resolution,
)
from secretariat.features.meetings.queries.meetings import load_meeting_statutes
from secretariat.features.meetings.rows import LiveMeetingDetail
from secretariat.features.meetings.rules.vote_enums import ADVANCE_CHANNELS


def add_advance_voters(session: Session, detail: LiveMeetingDetail) -> LiveMeetingDetail:
    """Return the meeting detail with its advance voters, if the statutes count them for the quorum."""
    if not detail.statutes.quorum_counts_advance:
        return detail
    return replace(detail, advance=load_advance_voter_ids(session, detail.meeting.id))


def load_advance_voter_ids(session: Session, meeting_id: int) -> frozenset[int]:
    """Load the ids of parties that voted online or by post in at least one vote of a meeting.

    Proxy givers are included only if represented members count for the quorum.
    """
    resolution_ids = select(Resolution.id).where(Resolution.meeting_id == meeting_id)
    rounds = select(ElectionRound.id).join(Election, Election.id == ElectionRound.election_id)
    named = select(NamedVote.party_id).where(
        NamedVote.resolution_id.in_(resolution_ids), NamedVote.counted_as.in_(ADVANCE_CHANNELS)
    )
    marked = select(BallotMark.party_id).where(
        BallotMark.resolution_id.in_(resolution_ids)
        | BallotMark.round_id.in_(rounds.where(Election.meeting_id == meeting_id)),
        BallotMark.counted_as.in_(ADVANCE_CHANNELS),
    )
    voter_ids = {*session.scalars(named), *session.scalars(marked)}

    imported = load_imported_voters(session, meeting_id)
    caster_ids = {caster_id for _party_id, caster_id in imported}
    giver_ids = {party_id for party_id, caster_id in imported if party_id != caster_id}
    if giver_ids and load_meeting_statutes(session, session.get_one(Meeting, meeting_id)).quorum_counts_represented:
        return frozenset(voter_ids | giver_ids | caster_ids)
    return frozenset((voter_ids - giver_ids) | caster_ids)


def load_imported_voters(session: Session, meeting_id: int) -> set[tuple[int, int]]:
    """Load a meeting's imported voters as (party id, id of the party that cast the votes) pairs."""
    boxes = select(OnlineBox.voters).join(OnlineVote, OnlineVote.id == OnlineBox.online_vote_id)
    lists = session.scalars(boxes.where(OnlineVote.meeting_id == meeting_id))
    return {(party_id, caster_id) for voters in lists for party_id, _votes, caster_id in voters}


def load_vote_imports(session: Session, meeting_id: int) -> list[OnlineVote]:
    """Load the vote files imported for a meeting, oldest first."""
    return load_records_by(session, OnlineVote.meeting_id, meeting_id, OnlineVote.id)


def load_voters_imported_after(session: Session, meeting_id: int, at: datetime | None) -> frozenset[int]:
    """Load the ids of the parties whose first vote was imported after an instant; empty for None."""
    if at is None:
        return frozenset()

    later = set[int]()
    sooner = set[int]()
    for file in load_vote_imports(session, meeting_id):
        target = later if file.taken_at > at else sooner
        for box in load_imported_boxes(session, file.id):
            target.update(party_id for party_id, _votes, _caster_id in box.voters)
    return frozenset(later - sooner)


def load_imported_boxes(session: Session, online_vote_id: int) -> list[OnlineBox]:
    """Load the ballot boxes, one per poll, of an imported vote file."""
    return load_records_by(session, OnlineBox.online_vote_id, online_vote_id, OnlineBox.id)
