"""Define the commands that correct a meeting's records while its minutes are written."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date, datetime, time
from fractions import Fraction

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.features.meetings.rules.convocation import ManualSending, PostponementRow
from secretariat.features.meetings.rules.minutes_structure import MinutesPosition
from secretariat.features.meetings.rules.presence import MovementKind, ParticipationMode
from secretariat.features.meetings.rules.vote_enums import BallotChoice, ResolutionState
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.meetings.voting.rules.stated_result import StatedResult
from secretariat.features.members.rules.members import Channel

TITLE_OR_PLACE = {"title_or_place": True}
"""Marks a field that corrects the meeting's column of the same name."""


@dataclass(frozen=True, slots=True, kw_only=True)
class WriteResolution:
    """Set a resolution's voted text and, if it was amended, the original text and the proposer."""

    resolution_id: int
    text: str
    presented_text: str = ""
    amended_by: str = ""
    # ``text``, ``presented_text`` and ``amended_by`` as displayed, to detect concurrent edits.
    over: tuple[str, str, str] | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        if not self.text.strip():
            check.add_error("text", N_("Enter the text that was put to the vote."))
        elif self.text.split() == self.presented_text.split():
            check.add_error("text", N_("Both texts are the same. Edit this one, or clear the text presented."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectMovement:
    """Add a forgotten arrival or departure, or correct the one with ``movement_id``."""

    meeting_id: int
    party_id: int
    kind: MovementKind
    at: datetime
    mode: ParticipationMode = ParticipationMode.ROOM
    movement_id: int | None = None
    spot: MinutesPosition | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectPause:
    """Add a forgotten suspension of the meeting, or correct the one with ``pause_id``."""

    meeting_id: int
    from_at: datetime
    to_at: datetime
    pause_id: int | None = None
    spot: MinutesPosition | None = None

    def __post_init__(self) -> None:
        if self.to_at <= self.from_at:
            raise ValidationError({"to_at": UserError(N_("The meeting must resume after it was suspended."))})


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectVote:
    """Correct the vote on ``resolution_id``, or add a forgotten for-or-against vote to an agenda item.

    ``counts`` covers only the votes cast at the meeting; advance votes are kept. ``casting`` is the chair's choice in a
    tie.

    Without a ``title``, the vote is the item's own, which is recorded once. Without ``text``, it keeps its text.

    A result typed up afterwards has ``stated``. It needs no counts if it is unanimous or has an ``outcome``, and ``at``
    then only orders it.
    """

    meeting_id: int
    at: datetime
    counts: tuple[GroupTally, ...]
    resolution_id: int | None = None
    agenda_item_id: int | None = None
    title: str = ""
    text: str | None = None
    casting: BallotChoice | None = None
    stated: StatedResult | None = None
    outcome: ResolutionState | None = None
    majority: tuple[Fraction, bool] | None = None  # (share, whether it must be exceeded); None keeps the rule
    spot: MinutesPosition | None = None

    def __post_init__(self) -> None:
        if self.resolution_id is None and self.agenda_item_id is None and not self.title.strip():
            raise ValidationError({"title": UserError(N_("Give the resolution a title."))})


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectRollCall:
    """Correct a voter's choice in a roll call, whether cast in person or by proxy."""

    resolution_id: int
    party_id: int
    choice: BallotChoice


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordExternalConvocation:
    """Record the date and channel of a convocation made outside the program."""

    meeting_id: int
    sent_on: date | None  # None: unknown
    channel: Channel | None  # None: verbally
    postponements: tuple[PostponementRow, ...] | None = None  # oldest first; None keeps those recorded


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectSendingDates:
    """Correct the days on which the convocations of the outbox were sent."""

    meeting_id: int
    days: Mapping[ManualSending, date]
    postponements: tuple[PostponementRow, ...]  # oldest first


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectOpening:
    """Correct a meeting's opening officers, date, title, place, and opening and closing times; None keeps a value.

    A meeting that was not run live stores only ``hours``, its optional start and end.
    """

    meeting_id: int
    chaired_by: str
    secretary: str
    tellers: str = ""
    held_on: date | None = None
    title: str | None = field(default=None, metadata=TITLE_OR_PLACE)
    room: str | None = field(default=None, metadata=TITLE_OR_PLACE)
    street: str | None = field(default=None, metadata=TITLE_OR_PLACE)
    postcode: str | None = field(default=None, metadata=TITLE_OR_PLACE)
    city: str | None = field(default=None, metadata=TITLE_OR_PLACE)
    opened_at: datetime | None = None
    closed_at: datetime | None = None
    hours: tuple[time | None, time | None] | None = None
    # ``get_opening_values`` as displayed, to detect concurrent edits.
    over: Mapping[str, object] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class AddAnnex:
    """Attach a file (25 MB at most) to the minutes and mention it in the text at ``spot``."""

    meeting_id: int
    title: str
    file_name: str
    content: bytes
    spot: MinutesPosition | None = None

    def __post_init__(self) -> None:
        if not self.title.strip():
            raise ValidationError({"title": UserError(N_("Give the document a title."))})
