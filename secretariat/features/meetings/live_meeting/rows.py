"""Define the result of a check-in, as the live meeting window shows it."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from secretariat.features.meetings.rules.presence import ParticipationMode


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
