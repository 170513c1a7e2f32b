"""Merge vote counts entered at the same time on several workstations."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NamedTuple, TypeVar

from secretariat.features.meetings.rules.vote_enums import VoteChannel
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally

K = TypeVar("K")


class _CountKey(NamedTuple):
    college: str
    channel: VoteChannel
    count_name: str


def merge_edited_numbers(before: Mapping[K, int], edited: Mapping[K, int], current: Mapping[K, int]) -> dict[K, int]:
    """Merge counts three ways: keep edited values that differ from ``before``, else the current ones."""
    merged = {}
    for key in {**current, **edited}:
        is_edited = edited.get(key) != before.get(key)
        votes = edited.get(key) if is_edited else current.get(key)
        if votes is not None:
            merged[key] = votes
    return merged


def merge_edited_counts(
    before: Iterable[GroupTally], edited: Iterable[GroupTally], current: Iterable[GroupTally]
) -> tuple[GroupTally, ...]:
    """Merge a user's edited tallies with concurrent changes, number by number.

    If the result would mix overall and per-channel counts, the edited tallies win.
    """
    edited = tuple(edited)
    merged = merge_edited_numbers(_flatten_counts(before), _flatten_counts(edited), _flatten_counts(current))

    tallies: dict[tuple[str, VoteChannel], dict[str, int]] = {}
    for key, votes in merged.items():
        tallies.setdefault((key.college, key.channel), {})[key.count_name] = votes

    channels = {channel for _college, channel in tallies}
    if VoteChannel.ALL in channels and len(channels) > 1:
        return edited
    return tuple(
        GroupTally(college=college, counted_as=channel, tally=VoteTally.from_json(tally))
        for (college, channel), tally in tallies.items()
    )


def _flatten_counts(counts: Iterable[GroupTally]) -> dict[_CountKey, int]:
    numbers = {}
    for count in counts:
        for count_name, votes in count.tally.to_json().items():
            if votes:
                numbers[_CountKey(count.college, count.counted_as, count_name)] = votes
    return numbers
