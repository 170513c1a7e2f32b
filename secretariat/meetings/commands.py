"""What users ask of meetings."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime, time, timedelta

from secretariat.association.rules import MeetingKind
from secretariat.base.dates import next_hour
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_
from secretariat.meetings.rules import Ballot, Part, Presence
from secretariat.meetings.rules.subjects import Subject

_LONGEST = timedelta(hours=14)


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveMeeting:
    """Add a meeting, or change the one with ``meeting_id``; hours are local to the association.

    Without ``body_id`` the body of the kind is taken (made when there is none); without ``title`` the usual one.
    """

    kind: MeetingKind
    held_on: date | None
    starts: time | None
    title: str = ""
    ends: time | None = None
    body_id: int | None = None
    room: str = ""
    street: str = ""
    postcode: str = ""
    city: str = ""
    video_link: str = ""
    video_opens: time | None = None
    rank: int = 1
    convened_by: str = ""
    candidacy_text: str = ""
    candidacies_due_on: date | None = None
    proxies_due_on: date | None = None
    proxies_due_at: time | None = None
    roll_on: date | None = None
    with_typical_agenda: bool = False
    meeting_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        if self.held_on is None:
            check.refuse("held_on", N_("Give the day of the meeting."))
        if self.starts is None:
            check.refuse("starts", N_("Give the hour at which the meeting starts."))
        elif self.held_on is not None and self.ends is not None:
            length = next_hour(self.held_on, self.starts, self.ends) - datetime.combine(self.held_on, self.starts)
            if length > _LONGEST:
                hours = round(length / timedelta(hours=1))
                check.refuse("ends", N_("The meeting would last {hours} hours: check the two hours."), hours=hours)
        if self.held_on is not None and self.proxies_due_on is not None and self.proxies_due_on > self.held_on:
            check.refuse("proxies_due_on", N_("Proxies are returned before the meeting: choose an earlier day."))
        if self.held_on is not None and self.candidacies_due_on is not None and self.candidacies_due_on > self.held_on:
            check.refuse(
                "candidacies_due_on",
                N_("Candidacies close on the day of the meeting at the latest: choose an earlier day."),
            )
        if self.held_on is not None and self.roll_on is not None and self.roll_on > self.held_on:
            check.refuse("roll_on", N_("The roll is drawn up before the meeting: choose an earlier day."))
        if self.rank not in (1, 2):
            check.refuse("rank", N_("A meeting is called once or a second time."))
        check.years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveAgendaItem:
    """Add an item before those that end the agenda (or before ``position``, from 1), or change that of ``item_id``.

    Without ``part`` a new item belongs to the ordinary part, another stays in its own. Without ``subject`` that
    of a new item is read in its title, and another keeps its own whatever its title becomes.
    """

    meeting_id: int
    title: str
    details: str = ""
    presenter: str = ""
    ballot: Ballot = Ballot.OPEN
    majority: str = ""
    part: Part | None = None
    subject: Subject | None = None
    position: int | None = None
    item_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        if not self.title.strip():
            raise Invalid({"title": Refusal(N_("Give the item a title."))})


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveDocument:
    """Announce a document, and attach its file when ``content`` is given; change the one with ``document_id``."""

    meeting_id: int
    title: str
    content: bytes | None = None
    file_name: str = ""
    media_type: str = "application/pdf"
    document_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        if not self.title.strip():
            raise Invalid({"title": Refusal(N_("Give the document a title."))})


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordPresence:
    """How one person or member attended; without ``party_id`` a guest known by name only."""

    meeting_id: int
    presence: Presence
    party_id: int | None = None
    name: str = ""
    organisation: str = ""
    title: str = ""
    represented_by: str = ""
    attendance_id: int | None = None

    def __post_init__(self) -> None:
        if self.party_id is None and not self.name.strip():
            raise Invalid({"name": Refusal(N_("Give the name of the person who attended."))})
        if self.presence is Presence.REPRESENTED and not self.represented_by.strip():
            raise Invalid({"represented_by": Refusal(N_("Say who represents this member."))})


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveMinutes:
    """The text of the minutes as Markdown, kept as typed; ``version`` of the text that was opened (None: a new one)."""

    meeting_id: int
    body: str
    chaired_by: str = ""
    secretary: str = ""
    version: int | None = None
