"""Arrange the agenda items and votes of a live meeting into the points that it goes through."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from secretariat.features.meetings.rows import AgendaRow
from secretariat.features.meetings.rules.states import Ballot
from secretariat.features.meetings.rules.vote_enums import ElectionKind, ResolutionState
from secretariat.features.meetings.voting.rows import (
    ElectionRow,
    ResolutionRow,
)
from secretariat.features.meetings.voting.rules.imported_ballots import build_poll_key

END_POINT_KEY = "end"  # stands for the screen that follows the last point


def build_resolution_key(resolution_id: int) -> str:
    """Return the key of the agenda point of a resolution."""
    return f"resolution:{resolution_id}"


def build_election_key(election_id: int) -> str:
    """Return the key of the agenda point of an election."""
    return f"election:{election_id}"


@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaPoint:
    """Describe one point of the meeting: a resolution, an election, or an item without a vote.

    ``slate`` is the election that the resolution decides by a single vote on all candidates.
    """

    number: int
    item: AgendaRow | None = None
    resolution: ResolutionRow | None = None
    election: ElectionRow | None = None
    slate: ElectionRow | None = None

    @property
    def key(self) -> str:
        """Return an identifier such as `resolution:12`, `election:3` or `item:7`."""
        if self.slate is not None:
            return build_election_key(self.slate.id)
        if self.resolution is not None:
            return build_resolution_key(self.resolution.id)
        if self.election is not None:
            return build_election_key(self.election.id)
        assert self.item is not None  # a point without a vote is always an agenda item
        return f"item:{self.item.id}"

    @property
    def poll(self) -> str:
        """Return the key of this vote in imported vote files; empty if there is no vote."""
        vote = self.resolution or self.election
        return build_poll_key(vote.id, is_election=self.resolution is None) if vote is not None else ""

    @property
    def title(self) -> str:
        source = self.resolution or self.election or self.item
        return source.title if source is not None else ""

    @property
    def item_id(self) -> int | None:
        """Return the id of the agenda item that this point belongs to, if any."""
        source = self.resolution or self.election
        if source is not None:
            return source.agenda_item_id
        return self.item.id if self.item is not None else None

    @property
    def is_done(self) -> bool:
        """Return whether the resolution or election is over; always false for a discussion item."""
        if self.resolution is not None:
            return self.resolution.state not in (ResolutionState.PENDING, ResolutionState.OPEN)
        return self.election is not None and self.election.is_closed

    @property
    def is_discussion(self) -> bool:
        """Return whether the point has no vote."""
        return self.resolution is None and self.election is None

    @property
    def is_running(self) -> bool:
        """Return whether the vote is open, or the election has started and is not closed."""
        if self.resolution is not None:
            return self.resolution.state is ResolutionState.OPEN
        return self.election is not None and bool(self.election.round_rows) and not self.election.is_closed

    @property
    def has_vote(self) -> bool:
        return self.resolution is not None or self.election is not None

    @property
    def lacks_vote(self) -> bool:
        """Return whether the agenda announces a vote that has no resolution or election yet."""
        return not self.has_vote and self.item is not None and self.item.ballot is not Ballot.NONE


def build_agenda_points(
    agenda: Sequence[AgendaRow],
    resolutions: Sequence[ResolutionRow],
    elections: Sequence[ElectionRow],
) -> tuple[AgendaPoint, ...]:
    """Build the points of a meeting in agenda order, followed by the votes without an agenda item."""
    # An election by a single vote on all candidates is shown as its latest resolution, not as a point of its own.
    slates = {election.id: election for election in elections if election.kind is ElectionKind.TOGETHER}
    latest_resolution_ids = {vote.election_id: vote.id for vote in sorted(resolutions, key=lambda vote: vote.id)}
    slate_by_resolution = {
        latest_resolution_ids[election_id]: slate
        for election_id, slate in slates.items()
        if election_id in latest_resolution_ids
    }
    elections = [election for election in elections if election not in slate_by_resolution.values()]
    points: list[AgendaPoint] = []

    def add(
        item: AgendaRow | None, item_resolutions: Sequence[ResolutionRow], item_elections: Sequence[ElectionRow]
    ) -> None:
        for resolution in item_resolutions:
            slate = slate_by_resolution.get(resolution.id)
            points.append(AgendaPoint(number=len(points) + 1, item=item, resolution=resolution, slate=slate))
        for election in item_elections:
            points.append(AgendaPoint(number=len(points) + 1, item=item, election=election))

    item_ids = {item.id for item in agenda}
    for item in agenda:
        item_resolutions = [vote for vote in resolutions if vote.agenda_item_id == item.id]
        item_elections = [vote for vote in elections if vote.agenda_item_id == item.id]
        if item_resolutions or item_elections:
            add(item, item_resolutions, item_elections)
        else:
            points.append(AgendaPoint(number=len(points) + 1, item=item))

    add(
        None,
        [vote for vote in resolutions if vote.agenda_item_id not in item_ids],
        [vote for vote in elections if vote.agenda_item_id not in item_ids],
    )
    return tuple(points)
