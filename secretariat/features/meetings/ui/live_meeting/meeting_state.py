"""Hold a live meeting in memory, with its attendees, proxies and quorum."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime
from zoneinfo import ZoneInfo

from secretariat.core.locale_formatting import format_time
from secretariat.features.meetings.live_meeting.rows import MeetingCheckInResult
from secretariat.features.meetings.rows import LiveMeetingDetail, MovementRow
from secretariat.features.meetings.rules.presence import Elector, MovementKind, PresenceSnapshot, QuorumCount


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
