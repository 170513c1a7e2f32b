"""Merge vote counts entered at the same time on several workstations."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import TypeVar

from secretariat.features.meetings.rules.vote_enums import VoteChannel
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally

K = TypeVar("K")


def merge_edited_numbers(before: Mapping[K, int], edited: Mapping[K, int], current: Mapping[K, int]) -> dict[K, int]:
    """Merge counts three ways: keep edited values that differ from ``before``, else the current ones."""
    merged = {
        key: (current if edited.get(key) == before.get(key) else edited).get(key) for key in {**current, **edited}
    }
    return {key: votes for key, votes in merged.items() if votes is not None}


def merge_edited_counts(
    before: Iterable[GroupTally], edited: Iterable[GroupTally], current: Iterable[GroupTally]
) -> tuple[GroupTally, ...]:
    """Merge a user's edited tallies with concurrent changes, number by number.

    If the result would mix overall and per-channel counts, the edited tallies win.
    """
    edited = tuple(edited)
    tallies: dict[tuple[str, VoteChannel], dict[str, int]] = {}
    for (college, channel, name), votes in merge_edited_numbers(
        *map(_flatten_counts, (before, edited, current))
    ).items():
        tallies.setdefault((college, channel), {})[name] = votes
    channels = {channel for _college, channel in tallies}
    if VoteChannel.ALL in channels and len(channels) > 1:
        return edited
    return tuple(
        GroupTally(college=college, counted_as=channel, tally=VoteTally.from_json(tally))
        for (college, channel), tally in tallies.items()
    )


def _flatten_counts(counts: Iterable[GroupTally]) -> dict[tuple[str, VoteChannel, str], int]:
    return {
        (count.college, count.counted_as, name): votes
        for count in counts
        for name, votes in count.tally.to_json().items()
        if votes
    }
