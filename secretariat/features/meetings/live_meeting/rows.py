"""Define the read-only data shown in the live meeting window."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime

from secretariat.core.signed_qr_codes import ScannedCodeVerifier
from secretariat.features.association.rules import Statutes
from secretariat.features.meetings.live_meeting.rules import (
    Elector,
    MeetingOfficers,
    MovementEvent,
    MovementKind,
    ParticipationMode,
    PresenceSnapshot,
    compute_presence_snapshot,
    find_officers_at,
)
from secretariat.features.meetings.proxies.rules import ReceivedProxy
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules.quorum import QuorumFigures


@dataclass(frozen=True, slots=True, kw_only=True)
class MovementRow:
    """Describe an arrival or departure; ``holder`` names the holder of a proxy given on leaving."""

    id: int
    party_id: int
    name: str
    person: str
    kind: MovementKind
    mode: ParticipationMode
    at: datetime
    holder: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingNoteRow:
    id: int
    version: int
    agenda_item_id: int | None
    at: datetime
    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class PauseRow:
    id: int
    from_at: datetime
    to_at: datetime | None


@dataclass(frozen=True, slots=True, kw_only=True)
class VotingProgress:
    """Hold the times at which the last vote was opened and decided, and whether one is open.

    ``in_advance`` lazily loads the ids of the members who voted in advance.
    """

    opened_at: datetime | None = None
    decided_at: datetime | None = None
    is_open: bool = False
    in_advance: Callable[[], frozenset[int]] = frozenset


@dataclass(frozen=True, slots=True, kw_only=True)
class FormerRoll:
    """Hold the roll as it stood until a correction made during the meeting."""

    until: datetime
    electors: tuple[Elector, ...]
    figures: QuorumFigures
    non_voter_ids: frozenset[int]
    non_voting_giver_ids: frozenset[int]


@dataclass(frozen=True, slots=True, kw_only=True)
class LiveMeetingDetail:
    """Hold all data of a meeting in progress; :meth:`snapshot` derives its state at a given time.

    ``opened_at`` is None during check-in. ``president_id`` receives the blank proxies. ``officers`` is in time order.
    Before the opening, ``premarked`` holds ``(party id, mode, person)`` for those marked present on the attendance list
    but not checked in.
    """

    meeting: MeetingDetail
    version: int | None
    opened_at: datetime | None
    closed_at: datetime | None
    officers: tuple[MeetingOfficers, ...]
    tellers: str
    statutes: Statutes
    figures: QuorumFigures
    electors: tuple[Elector, ...]
    movements: tuple[MovementRow, ...]
    proxies: tuple[ReceivedProxy, ...]
    pauses: tuple[PauseRow, ...]
    notes: tuple[MeetingNoteRow, ...]
    president_id: int | None
    proxies_due_at: datetime | None
    now: datetime
    codes: ScannedCodeVerifier
    premarked: tuple[tuple[int, ParticipationMode, str], ...] = ()
    advance: frozenset[int] = frozenset()
    non_voter_ids: frozenset[int] = frozenset()
    non_voting_giver_ids: frozenset[int] = frozenset()
    former_rolls: tuple[FormerRoll, ...] = ()
    opening_reason: str = ""
    no_quorum_reason: str = ""

    @property
    def has_check_ins(self) -> bool:
        """Return whether the attendance is that of the sitting, rather than a list of ticks."""
        return self.opened_at is not None and bool(self.movements)

    def with_roll_at(self, at: datetime) -> LiveMeetingDetail:
        """Return the detail with the roll fixed as it stood at a given time."""
        roll = next((roll for roll in self.former_rolls if at < roll.until), self)
        return replace(
            self,
            electors=roll.electors,
            figures=roll.figures,
            non_voter_ids=roll.non_voter_ids,
            non_voting_giver_ids=roll.non_voting_giver_ids,
            former_rolls=(),
        )

    def is_counted(self, elector: Elector) -> bool:
        """Return whether a member votes, or counts for a quorum of the meeting without voting."""
        return elector.may_vote or elector.party_id in self.non_voter_ids

    def officers_at(self, at: datetime) -> MeetingOfficers:
        """Return the chair and the secretary of the meeting at a given time."""
        return find_officers_at(self.officers, at)

    @property
    def chair_id(self) -> int | None:
        """Return the party id of the current chair, or None if the chair is not a voter."""
        return self.officers[-1].chair_id

    @property
    def chaired_by(self) -> str:
        return self.officers[-1].chaired_by

    @property
    def secretary(self) -> str:
        return self.officers[-1].secretary

    def snapshot(self, at: datetime | None = None, *, is_over: bool = False) -> PresenceSnapshot:
        """Compute the attendees, proxies and quorum at ``at`` (default ``now``), capped at the closing."""
        when = at or self.now
        if self.closed_at is not None:
            when = min(when, self.closed_at)
        roll = self.with_roll_at(when)
        snapshot = compute_presence_snapshot(
            at=when,
            electors=roll.electors,
            movements=tuple(
                MovementEvent(party_id=row.party_id, kind=row.kind, mode=row.mode, at=row.at) for row in self.movements
            ),
            proxies=self.proxies,
            statutes=self.statutes,
            figures=roll.figures,
            president_id=self.president_id,
            proxies_due_at=self.proxies_due_at,
            opened_at=self.opened_at,
            advance=self.advance,
            non_voter_ids=roll.non_voter_ids,
            non_voting_giver_ids=roll.non_voting_giver_ids,
            is_over=is_over,
        )
        if snapshot.quorum.is_reached:
            return snapshot
        return replace(snapshot, quorum=replace(snapshot.quorum, reason=self.no_quorum_reason))


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingCheckInResult:
    """Describe the arrival that was just recorded."""

    party_id: int
    name: str
    person: str
    mode: ParticipationMode
    at: datetime
    movement_id: int
    has_children: bool = False  # They were checked in too.
