"""Find advance votes that need the chair's ruling because a text or proxy changed (decision 047)."""

from __future__ import annotations

import hashlib

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.proxies.queries import load_proxy_holders, load_received_proxies
from secretariat.features.meetings.voting import queries
from secretariat.features.meetings.voting.models import Election, OnlineBox, OnlineVote, Resolution
from secretariat.features.meetings.voting.queries.elections import load_rounds
from secretariat.features.meetings.voting.queries.imported_ballots import (
    RULING_KEY_PREFIX,
    get_box_poll_key,
    map_givers_to_holders,
)
from secretariat.features.meetings.voting.rows import AdvanceVoteIssue
from secretariat.features.meetings.voting.rules.enums import ResolutionState
from secretariat.features.members.models import Party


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
        for party_id, _votes, _by in (voter for box in boxes for voter in box.voters):
            polls_by_party.setdefault(party_id, set()).add(poll)
    return polls_by_party


def find_advance_vote_issues(session: Session, meeting_id: int) -> tuple[AdvanceVoteIssue, ...]:
    """Find the changed texts and lapsed proxies that affect the advance votes of unopened polls."""
    waiting = load_pending_ballot_boxes(session, meeting_id)
    holder_by_giver = load_proxy_holders(session, meeting_id) if waiting else {}
    proxy_forms = (
        load_received_proxies(session, meeting_id, session.get_one(Meeting, meeting_id).time_zone) if waiting else ()
    )
    blank = {form.giver_id for form in proxy_forms if form.withdrawn_at is None and form.holders[-1] is None}
    issues = []
    for poll, boxes in waiting.items():
        file_rulings = [session.get_one(OnlineVote, box.online_vote_id).meanings for box in boxes]
        cast = {party_id: votes for box in boxes for party_id, votes, _by in box.voters}
        id_ = boxes[0].resolution_id
        subject = session.get_one(Election, boxes[0].election_id) if id_ is None else session.get_one(Resolution, id_)
        texts = {rulings.get(build_ruling_key(poll)) for rulings in file_rulings} - {None, ""}
        if isinstance(subject, Resolution) and texts - {compute_text_digest(subject.text)}:
            issues.append(
                AdvanceVoteIssue(poll=poll, title=subject.title, votes=sum(cast.values()), set_aside=sum(cast.values()))
            )
        for giver, holder in map_givers_to_holders(boxes).items():
            is_valid = holder_by_giver[giver] == holder if giver in holder_by_giver else giver in blank
            if not is_valid and not any(build_ruling_key(poll, giver) in rulings for rulings in file_rulings):
                has_named_vote = id_ is not None and giver in queries.load_named_votes(session, id_)
                issues.append(
                    AdvanceVoteIssue(
                        poll=poll,
                        title=subject.title,
                        giver_id=giver,
                        giver=session.get_one(Party, giver).name,
                        votes=cast[giver],
                        set_aside=cast[giver] if has_named_vote else sum(cast.values()),
                    )
                )
    return tuple(issues)
