"""Tell who chairs a meeting and takes its minutes at a given time."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from secretariat.core.name_comparison import is_same_name


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingOfficers:
    """Hold the chair and secretary from ``since`` on; ``chair_id`` is set if the chair is a voter."""

    since: datetime | None = None
    chair_id: int | None = None
    chaired_by: str = ""
    secretary: str = ""

    def updated_with(self, other: MeetingOfficers) -> MeetingOfficers:
        """Return the officers of ``other``, with its empty fields filled from these officers."""
        is_same_chair = not self.is_chair_replaced_by(other)
        return MeetingOfficers(
            chair_id=other.chair_id or (self.chair_id if is_same_chair else None),
            chaired_by=other.chaired_by or (self.chaired_by if is_same_chair else ""),
            secretary=other.secretary or self.secretary,
        )

    def is_chair_replaced_by(self, other: MeetingOfficers) -> bool:
        """Return whether ``other`` has a different chair, ignoring spelling and unnamed chairs."""
        if self.chair_id is not None and other.chair_id is not None:
            return self.chair_id != other.chair_id
        return self._names_chair and other._names_chair and not is_same_name(self.chaired_by, other.chaired_by)

    @property
    def _names_chair(self) -> bool:
        return self.chair_id is not None or bool(self.chaired_by)

    def is_secretary_replaced_by(self, other: MeetingOfficers) -> bool:
        """Return whether ``other`` has a different secretary, ignoring spelling and empty names."""
        return bool(self.secretary and other.secretary) and not is_same_name(self.secretary, other.secretary)


def find_officers_at(officers: Sequence[MeetingOfficers], at: datetime) -> MeetingOfficers:
    """Return the officers at a given time from a chronological list, defaulting to the first."""
    return next((entry for entry in reversed(officers) if entry.since is not None and entry.since <= at), officers[0])
