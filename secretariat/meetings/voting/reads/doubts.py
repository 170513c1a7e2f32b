"""Votes cast in advance on something that changed since, on which the chair has still to decide (decision 047)."""

from __future__ import annotations

import hashlib

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.meetings.proxies.reads import held_proxies, pouvoirs
from secretariat.meetings.records import Meeting
from secretariat.meetings.voting import reads
from secretariat.meetings.voting.reads.elections import round_records
from secretariat.meetings.voting.reads.online import RULED, carried_in, key_of
from secretariat.meetings.voting.records import Election, OnlineBox, OnlineVote, Resolution
from secretariat.meetings.voting.rows import Doubt
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.members.records import Party


def ruling_key(poll: str, giver_id: int | None = None) -> str:
    """Under which name a file keeps the text on which its votes count, or that those of a giver count all the same."""
    return f"{RULED}{poll}|{giver_id or 'text'}"


def text_digest(text: str) -> str:
    """Tells a text from another, whatever its spaces; empty without any word."""
    return hashlib.sha256(" ".join(text.split()).encode()).hexdigest()[:16] if text.strip() else ""


def waiting_boxes(session: Session, meeting_id: int) -> dict[str, list[OnlineBox]]:
    """By key of poll, the ballots that came in files for the votes that are not open yet."""
    query = select(OnlineBox).join(OnlineVote, OnlineVote.id == OnlineBox.online_vote_id)
    found: dict[str, list[OnlineBox]] = {}
    for box in session.scalars(query.where(OnlineVote.meeting_id == meeting_id).order_by(OnlineBox.id)):
        if box.election_id is None:
            is_waiting = session.get_one(Resolution, box.resolution_id).state is ResolutionState.PENDING
        else:
            is_waiting = box.number > len(round_records(session, box.election_id))
            is_waiting = is_waiting and not session.get_one(Election, box.election_id).is_closed
        if is_waiting and box.counts and box.voters:
            found.setdefault(key_of(box), []).append(box)
    return found


def voted_ahead(session: Session, meeting_id: int) -> dict[int, set[str]]:
    """By party, the keys of the polls for which its votes wait in a file: it casts no others in those."""
    found: dict[int, set[str]] = {}
    for poll, boxes in waiting_boxes(session, meeting_id).items():
        for party_id, _votes, _by in (each for box in boxes for each in box.voters):
            found.setdefault(party_id, set()).add(poll)
    return found


def doubts(session: Session, meeting_id: int) -> tuple[Doubt, ...]:
    """For each vote that waits, a text that changed after its file, then each pouvoir that fell after it voted."""
    waiting = waiting_boxes(session, meeting_id)
    held = held_proxies(session, meeting_id) if waiting else {}
    papers = pouvoirs(session, meeting_id, session.get_one(Meeting, meeting_id).time_zone) if waiting else ()
    blank = {each.giver_id for each in papers if each.withdrawn_at is None and each.holders[-1] is None}
    found = []
    for poll, boxes in waiting.items():
        ruled = [session.get_one(OnlineVote, box.online_vote_id).meanings for box in boxes]
        cast = {party_id: votes for box in boxes for party_id, votes, _by in box.voters}
        id_ = boxes[0].resolution_id
        about = session.get_one(Election, boxes[0].election_id) if id_ is None else session.get_one(Resolution, id_)
        texts = {each.get(ruling_key(poll)) for each in ruled} - {None, ""}
        if isinstance(about, Resolution) and texts - {text_digest(about.text)}:
            found.append(Doubt(poll=poll, title=about.title, votes=sum(cast.values()), set_aside=sum(cast.values())))
        for giver, holder in carried_in(boxes).items():
            holds = held[giver] == holder if giver in held else giver in blank
            if not holds and not any(ruling_key(poll, giver) in each for each in ruled):
                is_known = id_ is not None and giver in reads.named_votes(session, id_)
                found.append(
                    Doubt(
                        poll=poll,
                        title=about.title,
                        giver_id=giver,
                        giver=session.get_one(Party, giver).name,
                        votes=cast[giver],
                        set_aside=cast[giver] if is_known else sum(cast.values()),
                    )
                )
    return tuple(found)
