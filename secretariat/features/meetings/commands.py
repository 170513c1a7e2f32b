"""Define the validated commands of the meetings service."""

from __future__ import annotations

from datetime import date, datetime, time, timedelta

from secretariat.core.date_arithmetic import compute_end_datetime
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.core.structs import Struct
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.states import (
    FIRST_CONVOCATION,
    SECOND_CONVOCATION,
    AssemblyPart,
    AttendanceStatus,
    Ballot,
)
from secretariat.features.members.rules.field_definitions import LOCATION_FACTS

VENUE_FIELDS = ("starts", "room", *LOCATION_FACTS)
"""The fields that a new meeting takes from the last one of its kind."""

_MAX_DURATION = timedelta(hours=14)


class SaveMeeting(Struct, frozen=True, kw_only=True):
    """Add a meeting, or change the one with ``meeting_id``. Times are local to the association.

    Without ``committee_id`` the committee for this kind of meeting is used, and created if needed. Without ``title``
    the default title is used. With ``with_typical_agenda``, a new meeting starts from the last one of its kind.
    """

    kind: MeetingKind
    held_on: date | None
    starts: time | None = None
    title: str = ""
    ends: time | None = None
    committee_id: int | None = None
    room: str = ""
    street: str = ""
    postcode: str = ""
    city: str = ""
    video_link: str = ""
    video_opens: time | None = None
    rank: int = FIRST_CONVOCATION
    convened_by: str = ""
    candidacy_text: str = ""
    voting_link: str = ""
    voting_instructions: str = ""
    prints_standard_texts: bool = False
    candidacies_due_on: date | None = None
    proxies_due_on: date | None = None
    proxies_due_at: time | None = None
    roll_on: date | None = None
    with_typical_agenda: bool = False
    meeting_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        if self.held_on is None:
            check.add_error("held_on", N_("Enter the date of the meeting."))
        else:
            self._check_duration(check, self.held_on)
            self._check_deadlines(check, self.held_on)
        if self.rank not in (FIRST_CONVOCATION, SECOND_CONVOCATION):
            check.add_error("rank", N_("Specify whether this is the first or the second convocation."))
        check.check_years()
        check.finish()

    def adds_held_meeting(self, today: date) -> bool:
        """Return whether a new meeting is entered to write its minutes. An assembly of today is still to prepare."""
        if self.meeting_id is not None or self.held_on is None:
            return False
        return self.held_on < today or (self.held_on == today and self.kind not in ASSEMBLIES)

    def _check_duration(self, check: FieldValidator, held_on: date) -> None:
        if self.starts is None or self.ends is None:
            return
        length = compute_end_datetime(held_on, self.starts, self.ends) - datetime.combine(held_on, self.starts)
        if length > _MAX_DURATION:
            hours = round(length / timedelta(hours=1))
            check.add_error(
                "ends", N_("The meeting would last {hours} hours. Check the start and end times."), hours=hours
            )

    def _check_deadlines(self, check: FieldValidator, held_on: date) -> None:
        if self.proxies_due_on is not None and self.proxies_due_on > held_on:
            check.add_error(
                "proxies_due_on", N_("Proxies must be received before the meeting. Choose an earlier date.")
            )
        if self.candidacies_due_on is not None and self.candidacies_due_on > held_on:
            check.add_error(
                "candidacies_due_on",
                N_("The deadline for candidacies cannot be after the meeting. Choose an earlier date."),
            )
        if self.roll_on is not None and self.roll_on > held_on:
            check.add_error(
                "roll_on", N_("The electoral roll must be drawn up before the meeting. Choose an earlier date.")
            )


class SaveAgendaItem(Struct, frozen=True, kw_only=True):
    """Add an agenda item, or change the one with ``item_id``.

    A new item goes before ``position`` (from 1), by default before the closing items. Its ``part`` defaults to the
    ordinary part and its ``subject`` is inferred from the title. An existing item keeps its part and subject unless
    they are given.
    """

    meeting_id: int
    title: str
    details: str = ""
    presenter: str = ""
    ballot: Ballot = Ballot.OPEN
    majority: str = ""
    part: AssemblyPart | None = None
    subject: AgendaSubject | None = None
    position: int | None = None
    item_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        if not self.title.strip():
            raise ValidationError({"title": UserError(N_("Give the item a title."))})


class SaveDocument(Struct, frozen=True, kw_only=True):
    """Add a meeting document, or change the one with ``document_id``; ``content`` attaches its file."""

    meeting_id: int
    title: str
    content: bytes | None = None
    file_name: str = ""
    media_type: str = "application/pdf"
    document_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        if not self.title.strip():
            raise ValidationError({"title": UserError(N_("Give the document a title."))})


class RecordPresence(Struct, frozen=True, kw_only=True):
    """Record the attendance of a party or, without ``party_id``, of a guest known only by name.

    Marking a party as represented records a proxy to ``holder_id``, which counts only if it is valid.
    ``organisation`` is a guest's or, for a company or a child, the name of who came.
    """

    meeting_id: int
    presence: AttendanceStatus
    party_id: int | None = None
    name: str = ""
    organisation: str = ""
    title: str = ""
    holder_id: int | None = None
    holder_attendance_id: int | None = None  # instead of ``holder_id``, for a guest known only by name
    attendance_id: int | None = None
    arrived_after: str | None = None  # the key of a vote; it applies to those who were not ticked yet

    def __post_init__(self) -> None:
        if self.party_id is None and not self.name.strip():
            raise ValidationError({"name": UserError(N_("Enter the name of the person who attended."))})
        has_holder = (self.holder_id or self.holder_attendance_id) is not None
        if self.presence is AttendanceStatus.REPRESENTED and (self.party_id is None or not has_holder):
            raise ValidationError({"holder_id": UserError(N_("Specify who represents this member."))})


class RecordStay(Struct, frozen=True, kw_only=True):
    """Say after which votes a ticked person arrived and left, and to whom she gave a proxy on leaving.

    Someone who arrived after leaving stepped out for the votes in between.
    """

    attendance_id: int
    arrived_after: str | None = None
    left_after: str | None = None
    holder_id: int | None = None

    def __post_init__(self) -> None:
        if self.holder_id is not None and self.left_after is None:
            raise ValidationError({"left_after": UserError(N_("Choose the vote after which this person left."))})
        if self.left_after is not None and self.left_after == self.arrived_after:
            raise ValidationError({"left_after": UserError(N_("Choose two different votes, or clear one of them."))})
