"""The boxes of an open round hold what the room voted; what was cast in advance is added to them out of sight."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from secretariat.base.fields import made_from
from secretariat.meetings.voting.commands import RecordRound
from secretariat.meetings.voting.rows import RoundRow
from secretariat.meetings.voting.rules.words import RoundState
from secretariat.ui.sitting.digits import CountField


def with_online(room: RecordRound, round_: RoundRow, standing: set[int]) -> RecordRound:
    """The counts of the whole round; the votes cast online for who is not ``standing`` any more go to nobody."""
    if round_.state is not RoundState.OPEN:
        return room
    online = round_.online

    def added(own: Mapping[int, int], theirs: Mapping[int, int]) -> dict[int, int]:
        found = Counter(own)
        found.update({id_: votes for id_, votes in theirs.items() if id_ in standing})
        return dict(found)

    return replace(
        room,
        ballot_count=room.ballot_count + online.ballot_count,
        blank_count=room.blank_count + online.blank_count,
        null_count=room.null_count + online.null_count,
        votes=added(room.votes, online.votes),
        against=added(room.against, online.against),
    )


def fill_boxes(fields: Mapping[Any, CountField], shown: RoundRow, typed: RecordRound) -> None:
    """Each box, by its key in ``RecordRound.numbers``, follows the file unless it holds what is not there yet."""
    is_open, now = shown.state is RoundState.OPEN, typed.numbers()
    numbers = made_from(RecordRound, shown, round_id=shown.id).numbers()
    online = made_from(RecordRound, shown.online, round_id=shown.id).numbers() if is_open else {}
    before = typed.before.numbers() if typed.before is not None and is_open else now
    valid = shown.ballot_count - shown.blank_count - shown.null_count
    for key, field in fields.items():
        own, is_name = numbers.get(key), isinstance(key, int) and key > 0
        room = max((own or 0) - online.get(key, 0), 0)
        if now.get(key) != before.get(key):
            continue
        if is_name and not (is_open and shown.online_ballots):
            field.setText("" if own is None else str(own))
        elif not is_open:
            field.setText(str(own or 0) if isinstance(key, str) or -key in shown.votes else "")
        elif typed.before is None or field.number != room:  # a box that was given a zero keeps it
            has_every_yes = isinstance(key, int) and 0 < valid == shown.votes.get(-key)
            field.setText(str(room) if room or has_every_yes else "")
