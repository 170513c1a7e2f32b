"""Define the content of short minutes, and what their page shows around it."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, time

from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.rules import MandateFunction
from secretariat.features.meetings.finished_minutes.rows import SignedDocumentRow
from secretariat.features.meetings.rules.proxies import VOID_STATUSES, EvaluatedProxy
from secretariat.features.meetings.rules.states import AttendanceStatus


@dataclass(frozen=True, slots=True)
class MinutesBody:
    """Identify the committee that meets; ``id`` is None for a bureau or board that is not created yet."""

    kind: MeetingKind
    id: int | None


@dataclass(frozen=True, slots=True, kw_only=True)
class ListedPerson:
    """Describe a member of the committee or a guest, who may be known only by name."""

    name: str
    party_id: int | None = None
    title: str = ""
    is_guest: bool = False
    presence: AttendanceStatus = AttendanceStatus.PRESENT
    represented_by: str = ""

    @property
    def key(self) -> int | str:
        """Return what identifies the person in a list: her party id, or else her name."""
        return self.party_id or self.name

    @property
    def is_present(self) -> bool:
        return self.presence in (AttendanceStatus.PRESENT, AttendanceStatus.REMOTE)


@dataclass(frozen=True, slots=True, kw_only=True)
class FollowedTask:
    """Describe a to-do of the earlier meeting of ``since``."""

    id: int
    text: str
    since: date
    is_done: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class ShortMinutes:
    """Hold all that the user enters; ``text`` is Markdown."""

    body: MinutesBody
    held_on: date
    starts: time | None = None
    place: str = ""
    people: tuple[ListedPerson, ...] = ()
    followed: tuple[FollowedTask, ...] = ()
    text: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ShortMinutesPage:
    """Hold stored or proposed short minutes; ``meeting_id`` is None until a new meeting is first saved.

    ``bodies`` pairs each committee with the title of its meetings. ``offices`` gives the sitting members' functions by
    party id. ``quorum`` is a sentence, empty unless the statutes set one. ``previous_text`` is the last meeting's.
    """

    meeting_id: int | None
    content: ShortMinutes
    bodies: tuple[tuple[MinutesBody, str], ...]
    title: str
    offices: dict[int, MandateFunction]
    quorum: str
    allows_proxies: bool
    is_started: bool
    is_planned: bool
    is_finished: bool
    versions: tuple[SignedDocumentRow, ...]
    previous_text: str
    elections: tuple[str, ...] = ()  # a sentence for each election
    has_former_identity: bool = False  # The association’s name or address changed since the last version.
    lists_only_officers: bool = False  # The other members of the board were never entered.
    election_id: int | None = None  # of the first one
    proxies: tuple[tuple[str, EvaluatedProxy], ...] = ()  # with the giver's name

    @property
    def void_proxies(self) -> list[tuple[str, EvaluatedProxy]]:
        return [(name, proxy) for name, proxy in self.proxies if proxy.standing in VOID_STATUSES]
