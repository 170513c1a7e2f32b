"""Hold what the user stated about a vote or an election, beside its figures."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import msgspec

from secretariat.core.structs import Struct, to_json_values
from secretariat.features.meetings.rules.vote_enums import BallotChoice, VoteProcedure


class StatedResult(Struct, frozen=True, kw_only=True):
    """Hold the optional details of a result; None means that nobody entered the value.

    It is stored in the ``stated`` column of a resolution or an election. ``empty_boxes`` are the counts left
    empty: they are unknown, although the tally holds zero. ``exceeds_attendance`` if the user confirmed more votes
    than the attendance gives.
    """

    is_unanimous: bool = False
    method: VoteProcedure | None = None
    empty_boxes: tuple[BallotChoice, ...] = ()
    exceeds_attendance: bool = False

    @property
    def is_secret(self) -> bool | None:
        """Return whether the vote was secret; None if unknown, as for a paper or electronic vote."""
        if self.method in (None, VoteProcedure.PAPER, VoteProcedure.ELECTRONIC):
            return None
        return self.method is VoteProcedure.SECRET

    def to_json(self) -> dict[str, Any]:
        return to_json_values(self)

    @classmethod
    def from_json(cls, data: Mapping[str, Any] | None) -> StatedResult | None:
        """Rebuild a stored statement; None without a result, or for one that an earlier version counted."""
        return None if data is None else msgspec.convert(data, cls)
