"""Define the commands that correct a meeting's records while its minutes are written."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, datetime, time

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_copying_and_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.features.meetings.live_meeting.rules import MovementKind, ParticipationMode
from secretariat.features.meetings.minutes.rules.fact_placeholders import MinutesPosition
from secretariat.features.meetings.voting.rules.enums import BallotChoice
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.members.rules import Channel


@dataclass(frozen=True, slots=True, kw_only=True)
class WriteResolution:
    """Set a resolution's voted text and, if it was amended, the original text and the proposer."""

    resolution_id: int
    text: str
    presented_text: str = ""
    amended_by: str = ""
    over: tuple[str, str, str] | None = None  # The three values as displayed, to detect concurrent edits.

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        if not self.text.strip():
            check.add_error("text", N_("Write the text that was put to the vote."))
        elif self.text.split() == self.presented_text.split():
            check.add_error("text", N_("Both texts are the same: change this one, or empty the text presented."))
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
            raise ValidationError(
                {"to_at": UserError(N_("The sitting resumes after it was suspended: give a later hour."))}
            )


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectVote:
    """Correct the vote on ``resolution_id``, or add a forgotten for-or-against vote to an agenda item.

    ``counts`` covers only the votes cast at the meeting; advance votes are kept. ``casting`` is the chair's choice in a
    tie.
    """

    meeting_id: int
    at: datetime
    counts: tuple[GroupTally, ...]
    resolution_id: int | None = None
    agenda_item_id: int | None = None
    title: str = ""
    text: str = ""
    casting: BallotChoice | None = None
    spot: MinutesPosition | None = None

    def __post_init__(self) -> None:
        if self.resolution_id is None and not self.title.strip():
            raise ValidationError({"title": UserError(N_("Give the resolution a title."))})


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectEarlierRound:
    """Correct the counts, advance votes included, of an earlier round between versions (from 1)."""

    resolution_id: int
    number: int
    counts: tuple[GroupTally, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectRollCall:
    """Correct a voter's choice in a roll call, whether cast in person or by proxy."""

    resolution_id: int
    party_id: int
    choice: BallotChoice


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordExternalConvocation:
    """Record the date and channel of a convocation made outside the program; None means verbally."""

    meeting_id: int
    sent_on: date
    channel: Channel | None


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectOpening:
    """Correct a meeting's opening officers, room, and opening and closing times; None keeps a value.

    For a meeting that was not run live, ``ends`` is the only time stored.
    """

    meeting_id: int
    chaired_by: str
    secretary: str
    tellers: str = ""
    room: str | None = None
    opened_at: datetime | None = None
    closed_at: datetime | None = None
    ends: time | None = None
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
