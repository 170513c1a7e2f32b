"""What is put right in a sitting while its minutes are written."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, datetime, time

from secretariat.base.errors import Invalid, Refusal
from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_
from secretariat.meetings.sitting.rules import Mode, MovementKind
from secretariat.meetings.voting.rules.figures import Counted
from secretariat.meetings.voting.rules.words import Choice
from secretariat.meetings.writing.rules.entries import Spot
from secretariat.members.rules import Channel


@dataclass(frozen=True, slots=True, kw_only=True)
class WriteResolution:
    """The text that was voted and, where it was changed in the sitting, the one presented and who proposed it."""

    resolution_id: int
    text: str
    presented_text: str = ""
    amended_by: str = ""
    over: tuple[str, str, str] | None = None  # the three, as they were shown

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        if not self.text.strip():
            check.refuse("text", N_("Write the text that was put to the vote."))
        elif self.text.split() == self.presented_text.split():
            check.refuse("text", N_("Both texts are the same: change this one, or empty the text presented."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectMovement:
    """An arrival or a departure that was forgotten, or the one with ``movement_id`` as it really was."""

    meeting_id: int
    party_id: int
    kind: MovementKind
    at: datetime
    mode: Mode = Mode.ROOM
    movement_id: int | None = None
    spot: Spot | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectPause:
    """A suspension that was forgotten, or the one with ``pause_id`` as it really was."""

    meeting_id: int
    from_at: datetime
    to_at: datetime
    pause_id: int | None = None
    spot: Spot | None = None

    def __post_init__(self) -> None:
        if self.to_at <= self.from_at:
            raise Invalid({"to_at": Refusal(N_("The sitting resumes after it was suspended: give a later hour."))})


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectVote:
    """A vote as it really was: on ``resolution_id``, else for or against a new text with this title on an item.

    ``counts`` are those of the sitting: what was cast in advance stays. ``casting`` is the chair's choice in a tie.
    """

    meeting_id: int
    at: datetime
    counts: tuple[Counted, ...]
    resolution_id: int | None = None
    agenda_item_id: int | None = None
    title: str = ""
    text: str = ""
    casting: Choice | None = None
    spot: Spot | None = None

    def __post_init__(self) -> None:
        if self.resolution_id is None and not self.title.strip():
            raise Invalid({"title": Refusal(N_("Give the resolution a title."))})


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectEarlierRound:
    """What was really cast, in advance too, in a round between versions that another followed; ``number`` from 1."""

    resolution_id: int
    number: int
    counts: tuple[Counted, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectCall:
    """What a voter really answered in a roll call, for themselves or through who held their pouvoir."""

    resolution_id: int
    party_id: int
    choice: Choice


@dataclass(frozen=True, slots=True, kw_only=True)
class TellConvocation:
    """The day and the way of a convocation that was not made here; a ``channel`` of None is by word of mouth."""

    meeting_id: int
    sent_on: date
    channel: Channel | None


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectOpening:
    """Who chaired, kept the minutes and counted at the opening, where it was, and when it began and ended.

    Without a sitting only ``ends`` is kept of the hours; what is None stays.
    """

    meeting_id: int
    chaired_by: str
    secretary: str
    tellers: str = ""
    room: str | None = None
    opened_at: datetime | None = None
    closed_at: datetime | None = None
    ends: time | None = None
    over: Mapping[str, object] | None = None  # ``rows.opening_of``, as it was shown


@dataclass(frozen=True, slots=True, kw_only=True)
class AddAnnex:
    """A file that goes with the minutes (25 MB at most); it is named in the text at ``spot``."""

    meeting_id: int
    title: str
    file_name: str
    content: bytes
    spot: Spot | None = None

    def __post_init__(self) -> None:
        if not self.title.strip():
            raise Invalid({"title": Refusal(N_("Give the document a title."))})
