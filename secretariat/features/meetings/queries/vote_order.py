"""Load the order in which a meeting took its votes."""

from __future__ import annotations

from datetime import date

from sqlalchemy.orm import Session

from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Election, Resolution
from secretariat.features.meetings.queries.meetings import (
    load_agenda_records,
    load_elections,
    load_minutes_record,
    load_resolutions,
)
from secretariat.features.meetings.rules.minutes_text import list_block_keys
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.rules.vote_keys import build_election_key, build_vote_key


def load_vote_order(session: Session, meeting_id: int) -> tuple[str, ...]:
    """Return the keys of the votes: those with a block, as the minutes order them, then the others by agenda item."""
    item_ids = {get_vote_key(vote): vote.agenda_item_id for vote in _list_votes(session, meeting_id)}

    ranks: dict[int | None, int] = {item.id: rank for rank, item in enumerate(load_agenda_records(session, meeting_id))}
    by_agenda = sorted(item_ids, key=lambda key: ranks.get(item_ids[key], len(ranks)))

    minutes = load_minutes_record(session, meeting_id)
    placed = [key for key in list_block_keys(minutes.body if minutes else "") if key in item_ids]
    return tuple(dict.fromkeys([*placed, *by_agenda]))


def load_vote_titles(session: Session, meeting_id: int) -> dict[str, str]:
    """Return the title of each vote by key, in the order of the votes."""
    titles = {get_vote_key(vote): vote.title for vote in _list_votes(session, meeting_id)}
    return {key: titles[key] for key in load_vote_order(session, meeting_id)}


def _list_votes(session: Session, meeting_id: int) -> list[Resolution | Election]:
    return [*load_resolutions(session, meeting_id), *load_elections(session, meeting_id)]


def get_vote_key(vote: Resolution | Election) -> str:
    return build_election_key(vote.id) if isinstance(vote, Election) else build_vote_key(vote.id)


def find_last_decided_vote(session: Session, meeting: Meeting, today: date) -> str | None:
    """On the day of a meeting, return the key of the last vote that has a result; else None."""
    keys = load_decided_keys(session, meeting.id) if meeting.held_on == today else []
    return keys[-1] if keys else None


def load_decided_keys(session: Session, meeting_id: int) -> list[str]:
    """Return the keys of the votes that have a result, in order."""
    decided_keys = {
        get_vote_key(resolution)
        for resolution in load_resolutions(session, meeting_id)
        if resolution.state in (ResolutionState.ADOPTED, ResolutionState.REJECTED)
    }
    decided_keys |= {get_vote_key(election) for election in load_elections(session, meeting_id) if election.is_closed}
    return [key for key in load_vote_order(session, meeting_id) if key in decided_keys]
