"""Load and hold the state of a live meeting and the points of its agenda."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from zoneinfo import ZoneInfo

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.locale_formatting import format_time
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import GOVERNING_KINDS
from secretariat.features.meetings.live_meeting.rows import MeetingCheckInResult
from secretariat.features.meetings.rows import AgendaRow, LiveMeetingDetail, MovementRow
from secretariat.features.meetings.rules.presence import Elector, MovementKind, PresenceSnapshot, QuorumCount
from secretariat.features.meetings.rules.states import Ballot
from secretariat.features.meetings.rules.vote_enums import ElectionKind, ResolutionState, RoundState
from secretariat.features.meetings.voting.rows import AdvanceVoteIssue, ElectionRow, ResolutionRow, VoteDetail, VoterRow
from secretariat.features.meetings.voting.rules.election_winners import RoundOutcome
from secretariat.features.meetings.voting.rules.electorate import get_allowed_advance_channels
from secretariat.features.meetings.voting.rules.imported_ballots import build_poll_key

END_POINT_KEY = "end"  # stands for the screen that follows the last point


def build_resolution_key(resolution_id: int) -> str:
    """Return the key of the agenda point of a resolution."""
    return f"resolution:{resolution_id}"


def build_election_key(election_id: int) -> str:
    """Return the key of the agenda point of an election."""
    return f"election:{election_id}"


class LiveMeetingState:
    """Hold a meeting in memory; ``snapshot`` has its current attendees, proxies and quorum."""

    def __init__(self, detail: LiveMeetingDetail) -> None:
        self.detail = detail
        self.zone = ZoneInfo(detail.meeting.time_zone)
        self._electors = {elector.party_id: elector for elector in detail.electors}
        self._last_movements = {row.party_id: row for row in detail.movements}
        self._newest_movement_at = max((row.at for row in detail.movements), default=detail.now)
        self.snapshot: PresenceSnapshot = detail.snapshot(max(detail.now, self._newest_movement_at))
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

        self._last_movements[row.party_id] = row
        self._newest_movement_at = max(self._newest_movement_at, row.at)
        self.detail = replace(self.detail, movements=(*self.detail.movements, row), now=self._newest_movement_at)
        self.snapshot = self.detail.snapshot(self._newest_movement_at)

    def elector(self, party_id: int) -> Elector | None:
        return self._electors.get(party_id)

    def name(self, party_id: int) -> str:
        """Return a party's name from the roll, else from its last arrival or departure."""
        elector = self._electors.get(party_id)
        if elector is not None:
            return elector.name
        last = self._last_movements.get(party_id)
        return last.name if last is not None else ""

    def is_present(self, party_id: int) -> bool:
        return party_id in self.snapshot.present or party_id in self.snapshot.guests

    def last_movement(self, party_id: int) -> MovementRow | None:
        """Return the latest arrival or departure of a party, or None."""
        return self._last_movements.get(party_id)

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
            return build_election_key(self.slate.id)
        if self.resolution is not None:
            return build_resolution_key(self.resolution.id)
        if self.election is not None:
            return build_election_key(self.election.id)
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


@dataclass(frozen=True, slots=True, kw_only=True)
class ElectionRoundPreview:
    """Hold the projected outcome of an open round, or the reason why its counts are invalid."""

    outcome: RoundOutcome | None
    obstacle: str


@dataclass(frozen=True, slots=True, kw_only=True)
class LiveMeetingData:
    """Hold a meeting and its votes; ``current`` is the key of the point to show."""

    association: str
    detail: LiveMeetingDetail
    resolutions: tuple[ResolutionRow, ...]
    elections: tuple[ElectionRow, ...]
    current: str
    vote: VoteDetail | None
    preview: ElectionRoundPreview | None
    round_voters: tuple[VoterRow, ...] = ()
    in_office: tuple[MandateRow, ...] = ()  # until the opening
    advance_polls: dict[int, set[str]] = field(default_factory=dict)
    doubt: AdvanceVoteIssue | None = None  # first doubt about the current vote


def load_live_meeting_data(app: Application, meeting_id: int, point_key: str) -> LiveMeetingData:
    """Load a meeting and select the requested point, else the running or first unfinished vote."""
    detail = app.live_meeting.detail(meeting_id)
    resolutions = app.voting.resolutions(meeting_id)
    elections = app.voting.elections(meeting_id)

    points = build_agenda_points(detail.meeting.agenda, resolutions, elections)
    current = _choose_point_key(points, point_key, has_opened=detail.opened_at is not None)
    point = next((candidate for candidate in points if candidate.key == current), None)

    vote = app.voting.vote_detail(point.resolution.id) if point is not None and point.resolution is not None else None
    allows_advance = bool(get_allowed_advance_channels(detail.statutes)) and detail.closed_at is None
    doubts = app.voting.advance_vote_issues(meeting_id) if allows_advance and point is not None else ()
    election = point.election if point is not None else None

    return LiveMeetingData(
        advance_polls=app.voting.advance_polls_by_party(meeting_id) if allows_advance else {},
        doubt=next((doubt for doubt in doubts if point is not None and doubt.poll == point.poll), None),
        association=app.association.detail().name,
        detail=detail,
        in_office=() if detail.opened_at is not None else _load_current_mandates(app, detail),
        resolutions=resolutions,
        elections=elections,
        current=current,
        vote=vote,
        preview=_load_round_preview(app, election) if election is not None else None,
        round_voters=_load_round_voters(app, election) if election is not None else (),
    )


def _choose_point_key(points: Sequence[AgendaPoint], requested_key: str, *, has_opened: bool) -> str:
    if any(point.key == requested_key for point in points):
        return requested_key

    # This also applies when the end was requested: a vote may have been reopened or added.
    if running := [point for point in points if point.is_running]:
        return running[0].key

    # The opening creates the resolutions that were not prepared.
    votes = [point for point in points if point.has_vote or (point.lacks_vote and not has_opened)]
    if waiting := [point for point in votes if not point.is_done]:
        return waiting[0].key

    if votes or requested_key == END_POINT_KEY:
        return END_POINT_KEY
    return points[0].key if points else ""


def _load_current_mandates(app: Application, detail: LiveMeetingDetail) -> tuple[MandateRow, ...]:
    mandates = app.committees.mandates(on=detail.meeting.held_on)
    return tuple(mandate for mandate in mandates if mandate.is_sitting and mandate.body_kind in GOVERNING_KINDS)


def _load_round_voters(app: Application, election: ElectionRow) -> tuple[VoterRow, ...]:
    rounds = election.round_rows
    is_open = bool(rounds) and rounds[-1].state is RoundState.OPEN
    return app.voting.round_voters(rounds[-1].id) if is_open else ()


def _load_round_preview(app: Application, election: ElectionRow) -> ElectionRoundPreview | None:
    rounds = election.round_rows
    if not rounds or rounds[-1].state is not RoundState.OPEN or not rounds[-1].ballot_count:
        return None
    try:
        return ElectionRoundPreview(outcome=app.voting.preview_round(rounds[-1].id), obstacle="")
    except UserError as error:
        return ElectionRoundPreview(outcome=None, obstacle=str(error))
