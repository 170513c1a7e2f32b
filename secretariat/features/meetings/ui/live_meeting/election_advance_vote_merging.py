"""Convert between the room counts typed for an election round and totals with advance votes."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.features.meetings.voting.commands import RecordRound
from secretariat.features.meetings.voting.rows import RoundRow
from secretariat.features.meetings.voting.rules.enums import RoundState
from secretariat.ui.widgets.azerty_digit_input import VoteCountField


def add_advance_votes(room: RecordRound, round_: RoundRow, candidate_ids: set[int]) -> RecordRound:
    """Add an open round's advance votes to the room counts, dropping those for other candidates."""
    if round_.state is not RoundState.OPEN:
        return room
    online = round_.online

    def merge(room_votes: Mapping[int, int], advance_votes: Mapping[int, int]) -> dict[int, int]:
        totals = Counter(room_votes)
        totals.update({id_: votes for id_, votes in advance_votes.items() if id_ in candidate_ids})
        return dict(totals)

    return replace(
        room,
        ballot_count=room.ballot_count + online.ballot_count,
        blank_count=room.blank_count + online.blank_count,
        null_count=room.null_count + online.null_count,
        votes=merge(room.votes, online.votes),
        against=merge(room.against, online.against),
    )


def fill_round_fields(fields: Mapping[Any, VoteCountField], saved: RoundRow, typed: RecordRound) -> None:
    """Fill the count fields of a round from its saved counts, except fields with unsaved edits."""
    is_open, now = saved.state is RoundState.OPEN, typed.flatten_counts()
    numbers = copy_fields(RecordRound, saved, round_id=saved.id).flatten_counts()
    online = copy_fields(RecordRound, saved.online, round_id=saved.id).flatten_counts() if is_open else {}
    before = typed.before.flatten_counts() if typed.before is not None and is_open else now
    valid = saved.ballot_count - saved.blank_count - saved.null_count
    for key, field in fields.items():
        total, is_candidate = numbers.get(key), isinstance(key, int) and key > 0
        room = max((total or 0) - online.get(key, 0), 0)
        if now.get(key) != before.get(key):
            continue
        if is_candidate and not (is_open and saved.online_ballots):
            field.setText("" if total is None else str(total))
        elif not is_open:
            field.setText(str(total or 0) if isinstance(key, str) or -key in saved.votes else "")
        elif typed.before is None or field.number != room:  # Keep a typed zero.
            has_every_yes = isinstance(key, int) and 0 < valid == saved.votes.get(-key)
            field.setText(str(room) if room or has_every_yes else "")
