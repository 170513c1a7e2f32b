"""Test merging the counts of one vote that two users type in separate windows."""

from __future__ import annotations

import pytest

from secretariat.features.meetings.rules.vote_enums import VoteChannel
from secretariat.features.meetings.voting.rules.concurrent_count_merge import merge_edited_counts
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally

pytestmark = pytest.mark.quick


def build_counts(*, way: VoteChannel = VoteChannel.ALL, **votes: int) -> tuple[GroupTally, ...]:
    return (GroupTally(tally=VoteTally(**votes), counted_as=way),)


def test_merge_changes_only_the_count_that_was_edited() -> None:
    typed = build_counts(for_count=45)
    stored = build_counts(for_count=30, against_count=5)
    assert merge_edited_counts(build_counts(for_count=30), typed, stored) == build_counts(for_count=45, against_count=5)


def test_merge_removes_a_count_that_was_cleared() -> None:
    before = build_counts(for_count=30, against_count=5)
    assert merge_edited_counts(before, build_counts(for_count=30), before) == build_counts(for_count=30)


def test_counts_by_channel_replace_the_overall_counts() -> None:
    typed = build_counts(way=VoteChannel.ROOM, for_count=9)
    assert merge_edited_counts(build_counts(for_count=30), typed, build_counts(for_count=30)) == typed
    assert merge_edited_counts((), typed, build_counts(for_count=30)) == typed
