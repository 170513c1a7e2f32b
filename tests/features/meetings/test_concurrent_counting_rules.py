"""Two people count one vote, each in a window: no number is lost."""

from __future__ import annotations

import pytest

from secretariat.features.meetings.rules.vote_enums import VoteChannel
from secretariat.features.meetings.voting.rules.concurrent_count_merge import merge_edited_counts
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally

pytestmark = pytest.mark.quick


def counts(*, way: VoteChannel = VoteChannel.ALL, **votes: int) -> tuple[GroupTally, ...]:
    return (GroupTally(tally=VoteTally(**votes), counted_as=way),)


def test_only_the_number_that_was_typed_is_written() -> None:
    typed = counts(for_count=45)
    now = counts(for_count=30, against_count=5)
    assert merge_edited_counts(counts(for_count=30), typed, now) == counts(for_count=45, against_count=5)


def test_a_number_that_was_taken_back_is_gone() -> None:
    before = counts(for_count=30, against_count=5)
    assert merge_edited_counts(before, counts(for_count=30), before) == counts(for_count=30)


def test_counts_told_apart_take_the_place_of_those_together() -> None:
    typed = counts(way=VoteChannel.ROOM, for_count=9)
    assert merge_edited_counts(counts(for_count=30), typed, counts(for_count=30)) == typed
    assert merge_edited_counts((), typed, counts(for_count=30)) == typed
