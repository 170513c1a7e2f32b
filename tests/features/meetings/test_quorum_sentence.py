"""Test that the dashboard's quorum sentence agrees with both of its numbers."""

from __future__ import annotations

import pytest

from secretariat.features.meetings.dashboard import format_counted_quorum, format_expected_quorum


@pytest.mark.parametrize(
    ("count", "needed", "before", "during"),
    [
        pytest.param(1, 5, "1 voix annoncée, 5 voix requises", "1 compté, 5 requis", id="one counted"),
        pytest.param(2, 1, "2 voix annoncées, 1 voix requise", "2 comptés, 1 requis", id="one needed"),
    ],
)
def test_one_vote_is_singular(count: int, needed: int, before: str, during: str) -> None:
    assert format_expected_quorum(count, needed) == f"Quorum\u00a0: {before}"
    assert format_counted_quorum(count, needed) == f"Quorum\u00a0: {during}"
