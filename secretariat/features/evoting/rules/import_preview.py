"""Hold the user's choices for an import of votes, and the preview of what it would record."""

from __future__ import annotations

import enum
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from secretariat.core.i18n import Reason
from secretariat.features.evoting.rules.ballot_boxes import BallotBox
from secretariat.features.evoting.rules.ballot_lines import (
    UNRESOLVED_BALLOT_STATUSES,
    BallotLine,
    BallotStatus,
)
from secretariat.features.evoting.rules.column_meanings import VoteColumnMapping
from secretariat.features.evoting.rules.polls import Poll
from secretariat.features.evoting.rules.value_matching import (
    MappingPrompt,
)
from secretariat.features.meetings.rules.presence import QuorumCount
from secretariat.features.meetings.rules.vote_enums import ADVANCE_CHANNELS, VoteChannel
from secretariat.features.meetings.voting.rules.imported_ballots import (
    VoteImportSummary,
)
from secretariat.formats.table_types import VoteFile


@dataclass(frozen=True, slots=True, kw_only=True)
class VoteImportOptions:
    """Hold the user's choices for an import of vote files.

    Attributes:
        meanings: The answer to each prompt, by key.
        people: A party id or ``SET_ASIDE``, by line number.
        totals: The totals typed, by poll key, college and answer key.
        replaces: Discards the earlier imports for the same channel and polls.
        forgets: Ignores the mappings remembered from earlier imports.
        is_confirmed: Accepts a file that seems to belong to another meeting.
    """

    meanings: Mapping[str, str] = field(default_factory=dict)
    people: Mapping[int, int] = field(default_factory=dict)
    totals: Mapping[str, Mapping[str, Mapping[str, int]]] = field(default_factory=dict)
    counted_as: VoteChannel = VoteChannel.ELECTRONIC
    current_poll_key: str = ""
    replaces: bool = False
    forgets: bool = False
    is_confirmed: bool = False

    def __post_init__(self) -> None:
        if self.counted_as not in ADVANCE_CHANNELS:
            raise ValueError("only votes cast in advance come from a file")


class VoteImportBlocker(enum.Enum):
    """Classify the problems that block an import by where the user fixes them."""

    STATUTES = enum.auto()
    FILE = enum.auto()
    COLUMNS = enum.auto()
    ASKS = enum.auto()
    ELSEWHERE = enum.auto()
    ROUND = enum.auto()
    ROOM = enum.auto()
    ROLL = enum.auto()
    LINES = enum.auto()
    TOTALS = enum.auto()


@dataclass(slots=True, kw_only=True)
class VoteImportPreview:
    """Hold the analysis of vote files: ``table`` is the file of voters, ``result`` the file of totals.

    ``boxes`` covers the open polls concerned and ``barred`` the others. Unresolved lines could change the
    ``uncertain_polls``. ``overridden_proxy_givers`` voted themselves despite giving a proxy. ``earlier`` lists previous
    imports for the same polls, ``translated`` the values resolved by the user's mapping. ``obstacle`` is the message of
    the ``blocker``.
    """

    table: VoteFile | None = None
    result: VoteFile | None = None
    layout: str = ""
    meanings: Mapping[str, str] = field(default_factory=dict)
    columns: VoteColumnMapping = field(default_factory=lambda: VoteColumnMapping(meanings=()))
    lines: Sequence[BallotLine] = ()
    prompts: Sequence[MappingPrompt] = ()
    translated: Mapping[str, str] = field(default_factory=dict)
    boxes: Sequence[BallotBox] = ()
    barred: Sequence[Poll] = ()
    uncertain_polls: Sequence[Poll] = ()
    overridden_proxy_givers: Sequence[int] = ()
    earlier: Sequence[VoteImportSummary] = ()
    replaces: bool = False
    voter_count: int = 0
    votes: int = 0
    quorum: QuorumCount | None = None
    blocker: VoteImportBlocker | None = None
    obstacle: Reason | None = None

    @property
    def has_voter_list(self) -> bool:
        return self.table is not None

    def is_room_count(self, box: BallotBox) -> bool:
        """Return whether a box holds totals that no list of voters comes with, now or from an earlier import."""
        return not self.has_voter_list and not box.voters

    @property
    def needs_totals(self) -> bool:
        """Return whether totals are needed because the file holds no individual choices."""
        return not self.columns.has_choices and not self.columns.prompts

    @property
    def unresolved_lines(self) -> list[BallotLine]:
        return [line for line in self.lines if line.status in UNRESOLVED_BALLOT_STATUSES]

    @property
    def boxes_to_record(self) -> list[BallotBox]:
        """Return the ballot boxes that have counts or, if none has, those that have voters."""
        return [box for box in self.boxes if box.total_counts] or [box for box in self.boxes if box.voters]

    @property
    def replacing_boxes(self) -> list[BallotBox]:
        """Return the ballot boxes that replace an earlier import for their poll.

        Totals imported after their voter list replace that list in every poll.
        """
        if not self.replaces:
            return []
        recorded = self.boxes_to_record
        return [box for box in self.boxes if box in recorded or (not self.has_voter_list and not box.poll.counted)]

    @property
    def aside_count(self) -> int:
        """Return the number of responses that are not counted."""
        return sum(line.status not in (BallotStatus.COUNTED, BallotStatus.ABSENT) for line in self.lines)

    @property
    def time_range(self) -> tuple[datetime | None, datetime | None]:
        """Return the times of the first and last response, or (None, None)."""
        timestamps = [line.at for line in self.lines if line.at and line.status is not BallotStatus.ABSENT]
        return min(timestamps, default=None), max(timestamps, default=None)

    def build_summary(self, counted_as: VoteChannel, now: datetime) -> VoteImportSummary:
        """Summarise the import, which has no id or file name yet.

        Totals that follow a voter list reuse its times and uncounted responses.
        """
        first_at, last_at = self.time_range
        before = self.earlier[-1] if not self.has_voter_list and self.voter_count else None
        return VoteImportSummary(
            id=0,
            taken_at=now,
            counted_as=counted_as,
            file_name="",
            voter_count=self.voter_count,
            votes=self.votes,
            first_at=before.first_at if before else first_at,
            last_at=before.last_at if before else last_at,
            aside_count=before.aside_count if before else self.aside_count,
            polls=frozenset(),
            waiting={},
        )

    def block_import(self, blocker: VoteImportBlocker, message: str, **values: object) -> None:
        """Record a problem that blocks the import, unless one is already recorded."""
        if self.blocker is None:
            self.blocker = blocker
            self.obstacle = (message, values)
