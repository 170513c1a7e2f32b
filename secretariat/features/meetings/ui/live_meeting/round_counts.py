"""Convert between the saved counts of a round and its fields, which leave out the advance votes while it is open."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import replace

from secretariat.features.meetings.rules.vote_enums import (
    RoundState,
)
from secretariat.features.meetings.voting.commands import RecordRound, RoundCountKey, RoundCountKind
from secretariat.features.meetings.voting.rows import RoundRow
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


def fill_round_fields(fields: Mapping[RoundCountKey, VoteCountField], saved: RoundRow, typed: RecordRound) -> None:
    """Fill the count fields of a round from its saved counts, except fields with unsaved edits."""
    is_open = saved.state is RoundState.OPEN
    typed_counts = typed.flatten_counts()
    saved_counts = RecordRound.from_row(saved).flatten_counts()
    online_counts = RecordRound.from_count(saved.id, saved.online).flatten_counts() if is_open else {}
    baseline_counts = typed.before.flatten_counts() if typed.before is not None and is_open else typed_counts
    valid_ballots = saved.ballot_count - saved.blank_count - saved.null_count

    for key, field in fields.items():
        is_edited = typed_counts.get(key) != baseline_counts.get(key)
        if is_edited:
            continue

        total = saved_counts.get(key)
        is_against = key.kind is RoundCountKind.AGAINST
        # While the round is open, the fields hold only the votes of the room.
        room_count = max((total or 0) - online_counts.get(key, 0), 0)
        if key.kind is RoundCountKind.FOR and not (is_open and saved.online_ballots):
            field.setText("" if total is None else str(total))
        elif not is_open:
            is_uncounted = is_against and key.candidate_id not in saved.votes
            field.setText("" if is_uncounted else str(total or 0))
        elif typed.before is None or field.number != room_count:  # Keep a typed zero.
            has_every_yes = is_against and valid_ballots > 0 and saved.votes.get(key.candidate_id) == valid_ballots
            field.setText(str(room_count) if room_count or has_every_yes else "")
