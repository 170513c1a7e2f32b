"""Find the advance votes on which the chair must rule, because their text or their proxy changed."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator

from sqlalchemy.orm import Session

from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Election, OnlineBox, OnlineVote, Resolution
from secretariat.features.meetings.queries.proxies import load_proxy_holders, load_received_proxies
from secretariat.features.meetings.voting.queries.imported_ballots import (
    load_pending_ballot_boxes,
    map_givers_to_holders,
)
from secretariat.features.meetings.voting.queries.resolutions import load_named_votes
from secretariat.features.meetings.voting.rows import AdvanceVoteIssue
from secretariat.features.members.models import Party

RULING_KEY_PREFIX = "ruled|"  # Marks the ``meanings`` keys that hold rulings rather than column mappings.


def build_ruling_key(poll: str, giver_id: int | None = None) -> str:
    """Build the ``OnlineVote.meanings`` key that records a ruling on a poll's advance votes.

    With ``giver_id`` the entry accepts that giver's lapsed proxy; without, it holds the digest of the text for which
    the votes count.
    """
    return f"{RULING_KEY_PREFIX}{poll}|{giver_id or 'text'}"


def compute_text_digest(text: str) -> str:
    """Hash a text with its whitespace normalised; empty for a blank text."""
    return hashlib.sha256(" ".join(text.split()).encode()).hexdigest()[:16] if text.strip() else ""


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
