"""Define the tables of meetings: agenda, documents, roll, attendance and minutes."""

from dataclasses import asdict
from datetime import date, datetime, time
from typing import Any

from sqlalchemy import ForeignKey, Text, UniqueConstraint, false
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.core.roles import Permission
from secretariat.db.column_types import EnumType, Identifier, Json, NormalizedString, UtcDateTime
from secretariat.db.model_base import ANNOUNCED, DERIVED, Record
from secretariat.db.pictures import SHOWS_PICTURES
from secretariat.features.association.rules import BlankProxyPolicy, MeetingKind
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.attendance_totals import AttendanceTotals
from secretariat.features.meetings.rules.states import (
    FIRST_CONVOCATION,
    AssemblyPart,
    AttendanceStatus,
    Ballot,
    DocumentState,
    MeetingState,
    MinutesKind,
    MinutesState,
)
from secretariat.features.members.models import MERGED_BY_OWN_RULE


class Meeting(Record):
    """Store a meeting with its local date and time. Convening it stores a snapshot of the statutes."""

    __tablename__ = "meeting"
    __serial_number__ = "'meeting-' || reference"
    __label__ = N_("Meetings")
    __extra__ = (UniqueConstraint("reference"),)

    reference: Mapped[str] = mapped_column(info=DERIVED)
    committee_id: Mapped[int] = mapped_column(ForeignKey("committee.id"), index=True)
    kind: Mapped[MeetingKind] = mapped_column(EnumType(MeetingKind))
    title: Mapped[str]
    held_on: Mapped[date] = mapped_column(index=True, info=ANNOUNCED)
    starts: Mapped[time | None] = mapped_column(default=None, info=ANNOUNCED)  # None: nobody entered the hour
    ends: Mapped[time | None] = mapped_column(default=None)
    time_zone: Mapped[str] = mapped_column(default="Europe/Paris")
    room: Mapped[str] = mapped_column(default="", info=ANNOUNCED)
    street: Mapped[str] = mapped_column(default="", info=ANNOUNCED)
    postcode: Mapped[str] = mapped_column(default="", info=ANNOUNCED)
    city: Mapped[str] = mapped_column(default="", info=ANNOUNCED)
    video_link: Mapped[str] = mapped_column(default="", info=ANNOUNCED)
    video_opens: Mapped[time | None] = mapped_column(default=None, info=ANNOUNCED)
    rank: Mapped[int] = mapped_column(default=FIRST_CONVOCATION)  # or ``SECOND_CONVOCATION``
    convened_by: Mapped[str] = mapped_column(default="")
    candidacy_text: Mapped[str] = mapped_column(Text, default="")
    voting_link: Mapped[str] = mapped_column(default="", server_default="", info=ANNOUNCED)
    voting_instructions: Mapped[str] = mapped_column(Text, default="", server_default="", info=ANNOUNCED)
    prints_standard_texts: Mapped[bool] = mapped_column(default=False, server_default=false(), info=ANNOUNCED)
    proxies_due_on: Mapped[date | None] = mapped_column(default=None)
    proxies_due_at: Mapped[time | None] = mapped_column(default=None)
    roll_on: Mapped[date | None] = mapped_column(default=None)  # when the reference day is a fixed one
    state: Mapped[MeetingState] = mapped_column(EnumType(MeetingState), default=MeetingState.DRAFT)
    minutes_state: Mapped[MinutesState] = mapped_column(EnumType(MinutesState), default=MinutesState.NONE)
    statutes: Mapped[dict[str, Any] | None] = mapped_column(Json, default=None)
    convened_on: Mapped[date | None] = mapped_column(default=None)
    # Outside the program: a ``Channel`` value, or "mouth".
    convocation_channel: Mapped[str] = mapped_column(default="", server_default="")
    first_meeting_id: Mapped[int | None] = mapped_column(ForeignKey("meeting.id"), default=None, index=True)
    candidacies_due_on: Mapped[date | None] = mapped_column(default=None)
    counts_video: Mapped[bool | None] = mapped_column(default=None)  # the chair's decision, under silent statutes
    # Stated afterwards, about a missed quorum.
    went_ahead: Mapped[bool] = mapped_column(default=False, server_default=false())
    # The association's practice, asked at the first blank proxy. It applies only under silent statutes.
    blank_proxies: Mapped[BlankProxyPolicy | None] = mapped_column(EnumType(BlankProxyPolicy), default=None)
    attendance_totals: Mapped[dict[str, Any] | None] = mapped_column(Json, default=None)  # see ``totals``
    # An assembly's minutes end with the names.
    lists_attendees: Mapped[bool] = mapped_column(default=False, server_default=false())

    @property
    def totals(self) -> AttendanceTotals | None:
        """Return the totals of the signed attendance sheet, if they were entered instead of names."""
        return AttendanceTotals(**self.attendance_totals) if self.attendance_totals else None

    @totals.setter
    def totals(self, totals: AttendanceTotals | None) -> None:
        self.attendance_totals = None if totals is None else asdict(totals)

    def is_past_on(self, today: date) -> bool:
        """Return whether the meeting's day is over, or its totals show that it was held earlier that day."""
        return self.held_on < today or (self.held_on == today and self.totals is not None)


class Postponement(Record):
    """Store a date that was announced for a meeting and then given up, with the convocation that announced it."""

    __tablename__ = "postponement"

    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"), index=True)
    planned_on: Mapped[date]
    convened_on: Mapped[date | None] = mapped_column(default=None)
    convocation_channel: Mapped[str] = mapped_column(default="")
    # The meeting's convocations up to this mailing no longer count. Not a foreign key: mail can be deleted.
    last_mailing_id: Mapped[int | None] = mapped_column(default=None)


class MeetingAgendaItem(Record):
    __tablename__ = "meeting_agenda_item"

    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"), index=True)
    position: Mapped[int]
    title: Mapped[str]
    details: Mapped[str] = mapped_column(Text, default="")
    presenter: Mapped[str] = mapped_column(default="")
    ballot: Mapped[Ballot] = mapped_column(EnumType(Ballot), default=Ballot.NONE)
    majority: Mapped[str] = mapped_column(default="")
    is_late: Mapped[bool] = mapped_column(default=False)  # added after the convocations were sent (AG-10)
    part: Mapped[AssemblyPart] = mapped_column(
        EnumType(AssemblyPart), default=AssemblyPart.ORDINARY, server_default="ordinary"
    )
    subject: Mapped[AgendaSubject] = mapped_column(
        EnumType(AgendaSubject), default=AgendaSubject.OTHER, server_default="other"
    )
    about: Mapped[str] = mapped_column(default="", server_default="")  # key of the accepted agenda suggestion, if any
    # Its text was announced, but not voted or dealt with.
    is_dropped: Mapped[bool] = mapped_column(default=False, server_default=false())


class MeetingDocument(Record):
    """Store a document announced with the meeting, attached or still expected."""

    __tablename__ = "meeting_document"
    __permission__ = Permission.COMMON  # the treasurer brings the financial report

    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"), index=True)
    position: Mapped[int] = mapped_column(default=0)
    title: Mapped[str]
    state: Mapped[DocumentState] = mapped_column(EnumType(DocumentState), default=DocumentState.EXPECTED)
    file_name: Mapped[str] = mapped_column(default="")
    digest: Mapped[str | None] = mapped_column(default=None)


class Roll(Record):
    """Store the frozen electoral roll of an assembly (AG-14), or the member list of a committee."""

    __tablename__ = "roll"
    __is_derived__ = True
    __extra__ = (UniqueConstraint("meeting_id"),)

    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"))
    reference_on: Mapped[date]
    frozen_at: Mapped[datetime] = mapped_column(UtcDateTime)
    # Exact fractions, « 3/5 ».
    college_weights: Mapped[dict[str, Any]] = mapped_column(Json, default=dict, server_default="{}")


class RollLine(Record):
    """Store one member of a frozen roll, with their votes or the reasons for having none."""

    __tablename__ = "roll_line"
    __is_derived__ = True

    roll_id: Mapped[int] = mapped_column(ForeignKey("roll.id"), index=True)
    # None on a committee roll
    membership_id: Mapped[int | None] = mapped_column(ForeignKey("membership.id"), index=True, info=MERGED_BY_OWN_RULE)
    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=MERGED_BY_OWN_RULE)
    number: Mapped[str]
    name: Mapped[str]
    sort_key: Mapped[str] = mapped_column(NormalizedString)
    representative: Mapped[str] = mapped_column(default="")
    # The representative, the guardian or else the member. It only tells which lines share a person, so it is no
    # foreign key. None on a committee's roll, and on one whose proxies were counted by member.
    person_id: Mapped[int | None] = mapped_column(Identifier, default=None)
    college: Mapped[str] = mapped_column(default="")
    votes: Mapped[int] = mapped_column(default=1)
    may_vote: Mapped[bool] = mapped_column(default=True)
    # The votes of the member's rate, even without the right to vote.
    weight: Mapped[int] = mapped_column(default=1, server_default="1")
    # The right to vote was given by hand.
    is_admitted: Mapped[bool] = mapped_column(default=False, server_default=false())
    # It was given without stating that the dues are paid.
    is_only_allowed: Mapped[bool] = mapped_column(default=False, server_default=false())
    reasons: Mapped[list[Any]] = mapped_column(Json, default=list)
    # Why the line was changed after freezing.
    correction: Mapped[str] = mapped_column(Text, default="", server_default="")


class Attendance(Record):
    """Store how one party or guest attended a meeting. Who is represented, and by whom, follows from the proxies."""

    __tablename__ = "attendance"

    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"), index=True)
    party_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), default=None, index=True)
    name: Mapped[str]
    organisation: Mapped[str] = mapped_column(default="")  # a guest's; for a company or a child, who came
    title: Mapped[str] = mapped_column(default="")
    presence: Mapped[AttendanceStatus] = mapped_column(EnumType(AttendanceStatus))
    represented_by: Mapped[str] = mapped_column(default="")
    votes: Mapped[int] = mapped_column(default=1)
    # The key of a vote, or ``OPENING_KEY``. Someone who arrived after leaving missed the votes in between.
    arrived_after: Mapped[str | None] = mapped_column(default=None)
    left_after: Mapped[str | None] = mapped_column(default=None)


class Annex(Record):
    """Store a file annexed to the minutes. Annexes are numbered in the order they were added."""

    __tablename__ = "annex"

    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"), index=True)
    title: Mapped[str]
    file_name: Mapped[str]
    digest: Mapped[str]


class MeetingMinutes(Record):
    """Store the minutes as Markdown, with a paragraph such as ``{{vote 12}}`` for each block.

    See docs/design/meetings.md#minutes.
    """

    __tablename__ = "meeting_minutes"
    __label__ = N_("Minutes")
    __extra__ = (UniqueConstraint("meeting_id"),)

    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"))
    body: Mapped[str] = mapped_column(Text, default="", info=SHOWS_PICTURES)
    chaired_by: Mapped[str] = mapped_column(default="")
    secretary: Mapped[str] = mapped_column(default="")
    scrutineers: Mapped[str] = mapped_column(default="", server_default="")  # their names, as typed
    closes: Mapped[time | None] = mapped_column(default=None)  # ``Meeting.ends`` is only the hour that was planned
    # The agenda was asked for, in an opening that does not list it by itself.
    lists_agenda: Mapped[bool] = mapped_column(default=False, server_default=false())
    approved_on: Mapped[date | None] = mapped_column(default=None)
    approved_in_id: Mapped[int | None] = mapped_column(ForeignKey("meeting.id"), default=None, index=True)
    kind: Mapped[MinutesKind | None] = mapped_column(EnumType(MinutesKind), default=None)  # None: the usual one
    left_out: Mapped[list[str] | None] = mapped_column(Json, default=None)  # keys of sentences of the opening
    # The ids of the "decisions" and "tasks" of the marked lines, in order, and the "followed" tasks.
    links: Mapped[dict[str, Any] | None] = mapped_column(Json, default=None)
    # Only during a correction: the ``AssociationIdentity`` to print, and a hash of the records as they were before.
    correction_identity: Mapped[dict[str, Any] | None] = mapped_column(Json, default=None)
    correction_hash: Mapped[str | None] = mapped_column(default=None)
    # Signed with a version that numbered minutes only later, so verification expects no entry in the minute book.
    is_outside_book: Mapped[bool] = mapped_column(default=False, server_default=false())
