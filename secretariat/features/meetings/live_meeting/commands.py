"""Define the validated commands for a meeting in progress."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.features.meetings.rules.presence import ParticipationMode


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenLiveMeeting:
    """Open a meeting at ``at`` (default now); ``chair_id`` is set if the chair is a voter.

    ``reason`` says why it opens although its quorum is missing or in doubt.
    """

    meeting_id: int
    chair_id: int | None = None
    chaired_by: str = ""
    secretary: str = ""
    tellers: str = ""
    reason: str = ""
    at: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingCheckIn:
    """Record an arrival at ``at`` (default now).

    ``person`` attends for an organisation; it defaults to the holder of card number ``card``, else to the
    representative.
    """

    meeting_id: int
    party_id: int
    mode: ParticipationMode = ParticipationMode.ROOM
    person: str = ""
    card: str = ""
    at: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingCheckOut:
    """Record a departure, optionally with a proxy given to ``holder_id``."""

    meeting_id: int
    party_id: int
    holder_id: int | None = None
    at: datetime | None = None

    def __post_init__(self) -> None:
        if self.holder_id == self.party_id:
            raise ValidationError(
                {"holder_id": UserError(N_("A member cannot give a proxy to themselves. Choose another holder."))}
            )


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectRoll:
    """Grant or remove a member's right to vote on the frozen roll, with a reason."""

    meeting_id: int
    party_id: int
    may_vote: bool
    reason: str
    votes: int | None = None  # by default, those of the member's rate

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        if not self.reason.strip():
            check.add_error("reason", N_("Enter the reason for correcting the roll."))
        if self.may_vote and self.votes is not None and self.votes < 1:
            check.add_error("votes", N_("A voter must have at least one vote."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class TakeNote:
    """Save a note for the minutes, about an agenda item or the whole meeting."""

    meeting_id: int
    text: str
    agenda_item_id: int | None = None
    note_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        if not self.text.strip():
            raise ValidationError({"text": UserError(N_("Enter the text of the note."))})
