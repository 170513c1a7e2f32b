"""Hold the figures of a closed election round, stored as they were (AG-27)."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict, dataclass, fields
from datetime import datetime
from typing import Any

from secretariat.features.meetings.voting.rules.enums import VoteChannel
from secretariat.features.meetings.voting.rules.result_snapshots import ChannelTurnout, QuorumSnapshot


@dataclass(frozen=True, slots=True, kw_only=True)
class RoundFigures:
    """Hold the snapshot taken when a round was closed. Candidates are ids, ``elected`` ordered by votes.

    ``expressed`` excludes blank and null votes; ``needed`` is the threshold. ``by_tie_break`` won a tie-break.
    ``level`` are tied for the ``vacant`` seats and deferred to the next round.
    """

    at: datetime
    opened_at: datetime
    ways: Mapping[VoteChannel, ChannelTurnout]
    votes_present: int
    quorum: QuorumSnapshot
    expressed: int
    needed: int
    is_absolute: bool
    seats: int
    elected: tuple[int, ...]
    by_tie_break: tuple[int, ...]
    staying: tuple[int, ...]
    vacant: int
    needs_next: bool
    level: tuple[int, ...] = ()

    def to_json(self) -> dict[str, Any]:
        """Serialise the figures, with instants in ISO format."""
        data = {field.name: getattr(self, field.name) for field in fields(RoundFigures)}
        return data | {
            "at": self.at.isoformat(),
            "opened_at": self.opened_at.isoformat(),
            "ways": {channel.value: asdict(figures) for channel, figures in self.ways.items()},
            "quorum": asdict(self.quorum),
            "elected": list(self.elected),
            "by_tie_break": list(self.by_tie_break),
            "staying": list(self.staying),
            "level": list(self.level),
        }

    @classmethod
    def from_json(cls, data: Mapping[str, Any]) -> RoundFigures:
        return cls(
            **{
                **data,
                "at": datetime.fromisoformat(data["at"]),
                "opened_at": datetime.fromisoformat(data["opened_at"]),
                "ways": {VoteChannel(channel): ChannelTurnout(**figures) for channel, figures in data["ways"].items()},
                "quorum": QuorumSnapshot(**data["quorum"]),
                "elected": tuple(data["elected"]),
                "by_tie_break": tuple(data["by_tie_break"]),
                "staying": tuple(data["staying"]),
                "level": tuple(data.get("level", ())),
            }
        )
