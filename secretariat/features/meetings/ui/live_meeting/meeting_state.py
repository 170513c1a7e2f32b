"""Hold the state of a live meeting and the points of its agenda."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from zoneinfo import ZoneInfo

from secretariat.core.locale_formatting import format_time
from secretariat.features.meetings.live_meeting.rows import LiveMeetingDetail, MeetingCheckInResult, MovementRow
from secretariat.features.meetings.live_meeting.rules import Elector, MovementKind, PresenceSnapshot, QuorumCount
from secretariat.features.meetings.rows import AgendaRow
from secretariat.features.meetings.voting.rows import ElectionRow, ResolutionRow
from secretariat.features.meetings.voting.rules.enums import ElectionKind, ResolutionState
from secretariat.features.meetings.voting.rules.imported_ballots import build_poll_key


class LiveMeetingState:
    """Hold a meeting in memory; ``snapshot`` has its current attendees, proxies and quorum."""

    def __init__(self, detail: LiveMeetingDetail) -> None:
        self.detail = detail
        self.zone = ZoneInfo(detail.meeting.time_zone)
        self._electors = {elector.party_id: elector for elector in detail.electors}
        self._last: dict[int, MovementRow] = {}
        for row in detail.movements:
            self._last[row.party_id] = row
        self._newest = max((row.at for row in detail.movements), default=detail.now)
        self.snapshot: PresenceSnapshot = detail.snapshot(max(detail.now, self._newest))
        self.can_import_votes = False
        self.part_quorum: QuorumCount | None = None
        self.advance_polls: dict[int, set[str]] = {}  # party id → keys of the polls voted in advance

    @property
    def is_open(self) -> bool:
        return self.detail.opened_at is not None and self.detail.closed_at is None

    @property
    def is_paused(self) -> bool:
        return any(pause.to_at is None for pause in self.detail.pauses)

    @property
    def quorum(self) -> QuorumCount:
        """Return the quorum of the current point; an extraordinary part has its own (AG-22)."""
        return self.part_quorum or self.snapshot.quorum

    def apply_check_in(self, result: MeetingCheckInResult) -> None:
        """Add an arrival to the cached state without reloading the meeting."""
        row = MovementRow(
            id=result.movement_id,
            party_id=result.party_id,
            name=result.name,
            person=result.person,
            kind=MovementKind.ARRIVED,
            mode=result.mode,
            at=result.at,
        )
        if any(movement.id == row.id for movement in reversed(self.detail.movements)):
            return
        self._last[row.party_id] = row
        self._newest = max(self._newest, row.at)
        self.detail = replace(self.detail, movements=(*self.detail.movements, row), now=self._newest)
        self.snapshot = self.detail.snapshot(self._newest)

    def elector(self, party_id: int) -> Elector | None:
        return self._electors.get(party_id)

    def name(self, party_id: int) -> str:
        """Return a party's name from the roll, else from its last arrival or departure."""
        elector = self._electors.get(party_id)
        if elector is not None:
            return elector.name
        last = self._last.get(party_id)
        return last.name if last is not None else ""

    def is_present(self, party_id: int) -> bool:
        return party_id in self.snapshot.present or party_id in self.snapshot.guests

    def last_movement(self, party_id: int) -> MovementRow | None:
        """Return the latest arrival or departure of a party, or None."""
        return self._last.get(party_id)

    def attendee_ids(self) -> Iterable[int]:
        """Return the ids of the parties present, with or without a vote."""
        return (*self.snapshot.present, *self.snapshot.guests)

    def format_time(self, at: datetime) -> str:
        """Format a time in the meeting's time zone, e.g. « 18 h 36 »."""
        return format_time(at.astimezone(self.zone).time())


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
            return f"election:{self.slate.id}"
        if self.resolution is not None:
            return f"resolution:{self.resolution.id}"
        if self.election is not None:
            return f"election:{self.election.id}"
        return f"item:{self.item.id if self.item is not None else 0}"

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


def build_agenda_points(
    agenda: Sequence[AgendaRow], resolutions: Sequence[ResolutionRow], elections: Sequence[ElectionRow]
) -> tuple[AgendaPoint, ...]:
    """Build the points of a meeting in agenda order, followed by the votes without an agenda item."""
    points: list[AgendaPoint] = []
    slates = {vote.id: vote for vote in elections if vote.kind is ElectionKind.TOGETHER}
    last = {vote.election_id: vote.id for vote in sorted(resolutions, key=lambda vote: vote.id)}
    slate_by_resolution = {last[id_]: vote for id_, vote in slates.items() if id_ in last}
    elections = [vote for vote in elections if vote not in slate_by_resolution.values()]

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
