"""Define the read-only data of meetings, planned or in progress, used by screens and documents."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date, datetime, time
from typing import Any

from msgspec import field

from secretariat.core.i18n import N_, Reason
from secretariat.core.locale_formatting import format_list, format_short_date
from secretariat.core.postal_addresses import PostalAddress
from secretariat.core.structs import Struct
from secretariat.features.association.rows import AssociationDetail, SignerRow
from secretariat.features.association.rules import ASSEMBLIES, BlankProxyPolicy, MeetingKind, Statutes
from secretariat.features.association.signers import USUAL_SIGNERS
from secretariat.features.mail.rows import Addressee
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.attendance_list import AttendanceList
from secretariat.features.meetings.rules.attendance_totals import AttendanceTotals, TotalsRequirements
from secretariat.features.meetings.rules.convocation import ConvocationDeadline, ManualSending, PostponementRow
from secretariat.features.meetings.rules.electoral_roll import RollEntry
from secretariat.features.meetings.rules.proxies import EvaluatedProxy
from secretariat.features.meetings.rules.quorum import QuorumFigures
from secretariat.features.meetings.rules.states import (
    ATTENDING_STATUSES,
    AssemblyPart,
    AttendanceStatus,
    Ballot,
    DocumentState,
    MeetingState,
    MinutesKind,
    MinutesState,
)
from secretariat.features.members.rules.family_mail import FamilyMail, HomeKey
from secretariat.features.members.rules.members import Channel


class MeetingRow(Struct, frozen=True, kw_only=True):
    """Describe a meeting in the list; ``last_sending_on`` is set for upcoming drafts.

    ``unconvened_count`` counts the members left out of the convocation of an upcoming meeting.
    """

    id: int
    version: int
    reference: str
    kind: MeetingKind
    title: str
    held_on: date
    starts: time | None
    ends: time | None
    place: str
    has_video: bool
    committee_id: int
    committee: str
    state: MeetingState
    minutes_state: MinutesState
    agenda_count: int
    last_sending_on: date | None
    is_past: bool
    search_key: str
    to_send_count: int = 0
    is_sending: bool = False
    unconvened_count: int = 0
    is_postponed: bool = False
    shows_deadline: bool = True
    is_informal: bool = False
    minutes_kind: MinutesKind = MinutesKind.MINUTES

    @property
    def sort_key(self) -> tuple[date, time]:
        """Return the key of chronological order; a meeting without an hour comes first in its day."""
        return self.held_on, self.starts or time.min


class AbsenceRow(Struct, frozen=True, kw_only=True):
    """Describe a committee member who missed at least ``limit`` meetings without excuse."""

    committee_id: int
    mandate_id: int
    person: str
    missed_on: tuple[date, ...]
    held_count: int
    limit: int
    article: str

    @property
    def reason(self) -> Reason:
        """Return the warning with the number and dates of the absences and the statutory limit (CA-6)."""
        return (
            N_(
                "Absences of {name} without excuse: {count} of {held} ({days});"
                " the statutes take the seat from {limit} on{article}."
            ),
            {
                "name": self.person,
                "count": len(self.missed_on),
                "held": self.held_count,
                "days": format_list([format_short_date(day) for day in self.missed_on]),
                "limit": self.limit,
                "article": f" ({self.article})" if self.article else "",
            },
        )


class AgendaRow(Struct, frozen=True, kw_only=True):
    """Describe an agenda item; ``is_late`` if added after convening and not announced in time.

    ``announced_on`` is the date by which corrected convocations had announced it to everyone (AG-10).
    """

    id: int
    version: int
    position: int
    title: str
    details: str
    presenter: str
    ballot: Ballot
    majority: str
    is_late: bool
    part: AssemblyPart = AssemblyPart.ORDINARY
    subject: AgendaSubject = AgendaSubject.OTHER
    announced_on: date | None = None


class DocumentRow(Struct, frozen=True, kw_only=True):
    id: int
    version: int
    position: int
    title: str
    state: DocumentState
    file_name: str
    digest: str | None


class RollDetail(Struct, frozen=True, kw_only=True):
    """Hold the electoral roll: frozen if ``frozen_at`` is set, else a forecast.

    ``quorum`` follows the opening's rule. ``non_voter_ids`` have no vote but count in some quorum of the meeting;
    ``non_voting_giver_ids`` are those of them who also count when represented.
    """

    meeting_id: int
    reference_on: date
    frozen_at: datetime | None
    entries: tuple[RollEntry, ...]
    quorum: QuorumFigures
    non_voter_ids: frozenset[int] = frozenset()
    non_voting_giver_ids: frozenset[int] = frozenset()
    can_be_updated: bool = False


class MinutesRow(Struct, frozen=True, kw_only=True):
    """Hold the text of the minutes; ``version`` is None until the first save."""

    version: int | None
    body: str
    chaired_by: str
    secretary: str
    scrutineers: str = ""
    closes: time | None = None


class ConvocationProgress(Struct, frozen=True, kw_only=True):
    """Count the sent and unsent convocations of the mailings in progress.

    ``to_note`` counts those that a user must mark as sent. ``sending_id`` is the mailing whose e-mails are being sent
    automatically.
    """

    emails: int
    emails_sent: int
    letters_unsent: int
    to_note: int
    sending_id: int | None = None


class ConvocationMailing(Struct, frozen=True, kw_only=True):
    """Identify a mailing of convocations in the outbox, which keeps the proof of sending (AG-9)."""

    id: int
    created_at: datetime
    is_erratum: bool
    has_unsent: bool


class MeetingDetail(Struct, frozen=True, kw_only=True):
    """Hold the full detail of a meeting; ``statutes`` is its own snapshot once convened.

    ``presences`` counts the listed voters by attendance status. ``issued_count`` members have a convocation, still
    unsent for ``to_send_count`` of them. ``last_sent_on`` ignores corrections and members who joined after the
    deadline. ``unconvened`` names the members left out of the convocation.
    """

    id: int
    version: int
    reference: str
    kind: MeetingKind
    title: str
    held_on: date
    starts: time | None
    ends: time | None
    time_zone: str
    today: date
    committee_id: int
    committee: str
    room: str
    street: str
    postcode: str
    city: str
    video_link: str
    video_opens: time | None
    rank: int
    convened_by: str
    candidacy_text: str
    voting_link: str = ""
    voting_instructions: str = ""
    prints_standard_texts: bool = False
    proxies_due_on: date | None
    proxies_due_at: time | None
    roll_on: date | None
    state: MeetingState
    minutes_state: MinutesState
    convened_on: date | None
    convocation_channel: str = ""
    postponements: tuple[PostponementRow, ...] = ()  # oldest first; the other fields are about the final date
    statutes: Statutes
    agenda: tuple[AgendaRow, ...]
    documents: tuple[DocumentRow, ...]
    minutes: MinutesRow
    issued_count: int
    sending: ConvocationDeadline
    roll_frozen_at: datetime | None
    presences: Mapping[AttendanceStatus, int]
    gaps: tuple[Reason, ...]
    is_past: bool = False  # see ``Meeting.is_past_on``
    totals: AttendanceTotals | None = None
    lists_attendees: bool = False
    blank_proxies: BlankProxyPolicy | None = None  # the association's practice, under silent statutes
    latest_on: date | None = None  # last meeting date that the statutes allow
    candidacies_due_on: date | None = None
    first_meeting_id: int | None = None
    to_send_count: int = 0
    sending_progress: ConvocationProgress | None = None
    mailings: tuple[ConvocationMailing, ...] = ()  # oldest first, with those sent for a former date
    manual_sendings: tuple[ManualSending, ...] = ()  # oldest mailing first
    last_sent_on: date | None = None
    unconvened: tuple[str, ...] = ()
    minutes_kind: MinutesKind = MinutesKind.MINUTES
    has_results: bool = False  # of a vote or an election

    @property
    def has_attendance(self) -> bool:
        """Return whether totals are entered, or somebody is marked as attending."""
        return self.totals is not None or any(self.presences.get(status) for status in ATTENDING_STATUSES)

    @property
    def is_typed_up(self) -> bool:
        """Return whether the meeting is past and was neither convened nor opened in the program."""
        return self.state is MeetingState.DRAFT and self.is_past

    @property
    def has_unannounced_date(self) -> bool:
        """Return whether the meeting was moved to a coming date for which it is not convened yet."""
        return bool(self.postponements) and self.state is MeetingState.DRAFT and not self.is_past

    @property
    def shows_quorum(self) -> bool:
        """Return whether a quorum is shown: at an assembly, or if the statutes set one for this committee."""
        return self.kind in ASSEMBLIES or self.statutes.sets_quorum

    @property
    def shows_remote(self) -> bool:
        """Return whether remote attendance is shown: with a video link, a rule for it, or such an attendee."""
        return bool(self.video_link or self.statutes.remote_allowed or self.presences.get(AttendanceStatus.REMOTE))

    @property
    def shows_proxies(self) -> bool:
        """Return whether proxies are shown: if allowed at an assembly, or provided for this committee."""
        return self.statutes.proxies_allowed if self.kind in ASSEMBLIES else self.statutes.sets_proxies

    @property
    def shows_deadline(self) -> bool:
        """Return whether the sending deadline is shown: for an assembly, or if the statutes set a notice period."""
        return self.kind in ASSEMBLIES or self.statutes.sets_notice

    @property
    def is_informal(self) -> bool:
        """Return whether this is a bureau, board or commission for which the statutes set none of these rules."""
        return self.statutes.leaves_informal(self.kind)

    @property
    def sending_id(self) -> int | None:
        """Return the id of the mailing whose convocations are being sent automatically, or None."""
        return self.sending_progress.sending_id if self.sending_progress is not None else None

    @property
    def attached_titles(self) -> tuple[str, ...]:
        """Return the titles of the meeting documents whose file is attached."""
        return tuple(document.title for document in self.documents if document.state is DocumentState.ATTACHED)

    @property
    def place(self) -> str:
        """Return the venue on one line: room, street and city."""
        return ", ".join(part for part in (self.room, self.street, self.city) if part)


class RecipientRow(Struct, frozen=True, kw_only=True):
    """Describe the recipient of a convocation, with channel, address and votes.

    ``address_problem`` explains why the channel cannot reach the member. ``issued_on`` and ``sent_on`` are the dates on
    which the last convocation was created and sent.
    """

    id: int  # of the party
    number: str
    name: str
    sort_key: str
    civility: str
    first_name: str
    last_name: str
    is_organisation: bool
    function: str
    representative: str
    channel: Channel
    email: str
    address: PostalAddress
    address_lines: tuple[str, ...]
    address_problem: Reason | None
    votes: int
    may_vote: bool
    reasons: tuple[Reason, ...]
    is_candidate: bool
    issued_on: date | None
    sent_on: date | None
    organisation_id: int | None = None
    organisation: str = ""
    counts_without_vote: bool = False
    is_signer: bool = True  # False if an organisation's mail goes to somebody other than its representative
    facts: tuple[Any, ...] = ()  # values of the optional member merge fields
    family: FamilyMail | None = None
    departure: Reason | None = None  # how a committee member has left by the meeting, although her mandate runs


def group_by_envelope(rows: Sequence[RecipientRow]) -> tuple[tuple[RecipientRow, ...], ...]:
    """Group recipients into one envelope per organisation or household, in order of first appearance."""
    envelopes: dict[tuple[str, int | HomeKey], list[RecipientRow]] = {}
    for row in rows:
        key: tuple[str, int | HomeKey]
        if row.family is not None:
            key = ("home", row.family.home_key)
        elif row.organisation_id is not None:
            key = ("organisation", row.organisation_id)
        else:
            key = ("party", row.id)
        envelopes.setdefault(key, []).append(row)
    return tuple(tuple(envelope) for envelope in envelopes.values())


class AnnouncedElection(Struct, frozen=True, kw_only=True):
    """Describe an election in a convocation: seats to fill and candidates so far."""

    title: str
    seats: int
    candidates: tuple[str, ...]


class ConvocationDraft(Struct, frozen=True, kw_only=True):
    """Hold the data for building convocations; ``stamp`` changes with the meeting or its agenda.

    ``extraordinary`` holds the rules of the second part of a mixed assembly. ``departing`` lists the members not
    convened because they will have left by then.
    """

    meeting: MeetingDetail
    association: AssociationDetail
    logo: bytes | None
    signers: tuple[SignerRow, ...]
    signer_choice: str = USUAL_SIGNERS
    quorum: QuorumFigures
    reference_on: date
    recipients: tuple[RecipientRow, ...]
    templates: Mapping[str, str]
    issued_on: date
    actor: str
    stamp: str
    extraordinary: Statutes | None = None
    failed_on: date | None = None  # for a second meeting, the date of the first
    departing: tuple[Addressee, ...] = ()
    pictures: Mapping[str, bytes] = field(default_factory=dict)  # those of the templates, by name
    elections: tuple[AnnouncedElection, ...] = ()


class MeetingAttendanceRow(Struct, frozen=True, kw_only=True):
    """Describe a line of the attendance list; ``presence`` is None until recorded."""

    key: str
    attendance_id: int | None
    party_id: int | None
    number: str
    name: str
    organisation: str
    title: str
    sort_key: str
    presence: AttendanceStatus | None
    represented_by: str
    votes: int
    is_on_roll: bool = False
    no_vote_reason: str = ""  # Empty for a voter or a guest.
    proxy: EvaluatedProxy | None = None  # the one given by a member who did not come
    arrived_after: str | None = None
    left_after: str | None = None
    departure_holder_id: int | None = None  # who holds the proxy given on leaving


class AttendanceDetail(Struct, frozen=True, kw_only=True):
    """Hold the attendance list of a meeting: its ``rows`` to show, and what counts its voters at each vote.

    ``vote_titles`` is in the order of the votes. ``last_vote`` is the key of the last one decided, on the night only.
    ``possible_delegates`` has the known people who may come, by id of company or child.
    """

    meeting: MeetingDetail
    rows: tuple[MeetingAttendanceRow, ...]
    counting: AttendanceList
    vote_titles: Mapping[str, str]
    last_vote: str | None
    possible_delegates: Mapping[int, Sequence[str]]


class ScannedVoter(Struct, frozen=True, kw_only=True):
    """Say whom a code stands for. ``bearer`` is the person who comes for an organisation, ``note`` a remark to show."""

    party_id: int
    bearer: str
    note: str
    is_proxy_form: bool


class MinutesDraft(Struct, frozen=True, kw_only=True):
    """Hold what heads the papers of a meeting: the meeting, and the association as its minutes name it."""

    meeting: MeetingDetail
    association: AssociationDetail
    logo: bytes | None


class LastMeeting(Struct, frozen=True, kw_only=True):
    """Describe the meeting from which a new one starts. ``venue`` holds its hour and place by field name."""

    kind: MeetingKind
    committee_id: int
    held_on: date
    venue: Mapping[str, object]


class TotalsFormData(Struct, frozen=True, kw_only=True):
    """Hold an assembly's ``saved`` totals, if any, and the number of members who are ticked as present."""

    saved: AttendanceTotals | None
    ticked_count: int
    shows_remote: bool
    required: TotalsRequirements

    @property
    def is_offered(self) -> bool:
        """Return whether the attendance opens on the totals: they are allowed, and nobody is ticked."""
        return not (self.required.obstacle or self.ticked_count)
