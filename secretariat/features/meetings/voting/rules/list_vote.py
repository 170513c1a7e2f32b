"""Hold how a vote on a whole list was decided."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import msgspec

from secretariat.core.structs import Struct, to_json_values
from secretariat.features.meetings.rules.vote_enums import BallotChoice
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally


class ListVote(Struct, frozen=True, kw_only=True):
    """Hold what an election's totals do not tell. It is stored in the election's ``stated`` column.

    ``rejected_ids`` are the candidates of a list that failed. ``score`` is the weighted share of the votes in favour.
    """

    rejected_ids: tuple[int, ...] = ()
    by_college: dict[str, VoteTally] = msgspec.field(default_factory=dict)
    score: str = ""
    casting: BallotChoice | None = None

    def to_json(self) -> dict[str, Any]:
        return {"list_vote": to_json_values(self)}

    @classmethod
    def from_json(cls, stated: Mapping[str, Any] | None) -> ListVote:
        """Read the vote of an election; it is empty if no list was counted."""
        return msgspec.convert((stated or {}).get("list_vote", {}), cls)
