"""What screens and papers receive about meetings."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time
from typing import Any

from secretariat.association.rows import AssociationSheet, SignatoryRow
from secretariat.association.rules import MeetingKind, Statutes
from secretariat.base.addresses import PostalAddress
from secretariat.base.formats import enumeration, short_date
from secretariat.base.i18n import N_
from secretariat.mailing.rows import Addressee
from secretariat.mailing.rules import BY_A_PERSON, MessageState
from secretariat.meetings.rules import (
    Ballot,
    DocumentState,
    MeetingState,
    MinutesState,
    Part,
    Presence,
    QuorumFigures,
    Reason,
    RollEntry,
    SendingLimit,
)
from secretariat.meetings.rules.subjects import Subject
from secretariat.members.rules import Channel


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingRow:
    """One line of the list of meetings; ``last_sending_on`` is set for drafts to come.

    ``unconvened_count`` are those who came after a coming meeting was convened, and were not convened themselves.
    """

    id: int
    version: int
    reference: str
    kind: MeetingKind
    title: str
    held_on: date
    starts: time
    ends: time | None
    place: str
    has_video: bool
    body_id: int
    body: str
    state: MeetingState
    minutes_state: MinutesState
    agenda_count: int
    last_sending_on: date | None
    is_past: bool
    search_key: str
    to_send_count: int = 0
    is_sending: bool = False
    unconvened_count: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class AbsenceRow:
    """A seat whose holder missed ``missed_on`` of ``held_count`` meetings without excuse: the ``limit`` or more."""

    body_id: int
    mandate_id: int
    person: str
    missed_on: tuple[date, ...]
    held_count: int
    limit: int
    article: str

    @property
    def reason(self) -> Reason:
        """The computation: how often, of how many, on which days, and what the statutes say (CA-6)."""
        return (
            N_(
                "Absences of {name} without excuse: {count} of {held} ({days});"
                " the statutes take the seat from {limit} on{article}."
            ),
            {
                "name": self.person,
                "count": len(self.missed_on),
                "held": self.held_count,
                "days": enumeration([short_date(day) for day in self.missed_on]),
                "limit": self.limit,
                "article": f" ({self.article})" if self.article else "",
            },
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaRow:
    """One item; ``is_late`` tells that it was added after the convocations had left, and not announced in time since.

    ``told_on`` is the day on which corrected convocations had told everybody of an item added since (AG-10).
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
    part: Part = Part.ORDINARY
    subject: Subject = Subject.OTHER
    carried_from_id: int | None = None
    told_on: date | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class DocumentRow:
    id: int
    version: int
    position: int
    title: str
    state: DocumentState
    file_name: str
    digest: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class RollSheet:
    """The roll: frozen when ``frozen_at`` is set, else the forecast of this moment.

    ``quorum`` is that of the opening. ``non_voter_ids`` have no vote but count in at least one quorum of the meeting;
    ``non_voting_giver_ids`` are those of them who also count when represented.
    """

    meeting_id: int
    reference_on: date
    frozen_at: datetime | None
    entries: tuple[RollEntry, ...]
    quorum: QuorumFigures
    non_voter_ids: frozenset[int] = frozenset()
    non_voting_giver_ids: frozenset[int] = frozenset()


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesRow:
    """The minutes; ``version`` is None until something was saved."""

    version: int | None
    body: str
    chaired_by: str
    secretary: str
    saved_at: datetime | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Leaving:
    """Convocations on their way: how many e-mails there are and how many of them left, and the letters still here.

    A person says of ``to_note`` that they left; of the others a server does. The e-mails of the mailing
    ``sending_id`` are leaving by themselves.
    """

    emails: int
    emails_left: int
    letters_here: int
    to_note: int
    sending_id: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingSheet:
    """Everything about one meeting; ``statutes`` are those of its date, or its own copy once convened.

    ``presences`` are what each way of attending weighs in the quorum. ``issued_count`` members have a convocation,
    ``to_send_count`` of them one that is ``leaving``: nobody said that it was sent; ``last_sent_on`` is the day of the
    last first one, those of members who joined too late for it left out. ``unconvened`` names whom a convened meeting
    still convenes.
    """

    id: int
    version: int
    reference: str
    kind: MeetingKind
    title: str
    held_on: date
    starts: time
    ends: time | None
    time_zone: str
    today: date
    body_id: int
    body: str
    room: str
    street: str
    postcode: str
    city: str
    video_link: str
    video_opens: time | None
    rank: int
    convened_by: str
    candidacy_text: str
    proxies_due_on: date | None
    proxies_due_at: time | None
    roll_on: date | None
    state: MeetingState
    minutes_state: MinutesState
    convened_on: date | None
    statutes: Statutes
    agenda: tuple[AgendaRow, ...]
    documents: tuple[DocumentRow, ...]
    minutes: MinutesRow
    issued_count: int
    sending: SendingLimit
    roll_frozen_at: datetime | None
    presences: Mapping[Presence, int]
    gaps: tuple[Reason, ...]
    latest_on: date | None = None  # the last day on which the statutes want it held
    candidacies_due_on: date | None = None
    first_meeting_id: int | None = None
    to_send_count: int = 0
    leaving: Leaving | None = None
    last_sent_on: date | None = None
    unconvened: tuple[str, ...] = ()

    @property
    def sending_id(self) -> int | None:
        """The mailing whose convocations are leaving by themselves, if there is one."""
        return self.leaving.sending_id if self.leaving is not None else None

    @property
    def provided(self) -> tuple[str, ...]:
        """The titles of the documents that are there, those still expected left out."""
        return tuple(each.title for each in self.documents if each.state is DocumentState.ATTACHED)

    @property
    def place(self) -> str:
        """« Amphi Cassin, 2 allée des Tilleuls, Clairvent »."""
        return ", ".join(part for part in (self.room, self.street, self.city) if part)


@dataclass(frozen=True, slots=True, kw_only=True)
class RecipientRow:
    """Who receives a convocation, how, and with how many votes.

    ``address_problem`` says why the chosen channel cannot reach the member; ``made_on`` when the last convocation was
    made, ``sent_on`` when one was sent.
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
    made_on: date | None
    sent_on: date | None
    organisation_id: int | None = None
    organisation: str = ""
    counts_without_vote: bool = False
    facts: tuple[Any, ...] = ()  # the values of ``SAID_FACTS``, for letters that name them


def in_envelopes(rows: Sequence[RecipientRow]) -> tuple[tuple[RecipientRow, ...], ...]:
    """The letters of each envelope, in the order of envelopes: one for an organisation, whoever it is addressed to.

    An envelope stands where the first of its letters would.
    """
    envelopes: dict[tuple[str, int], list[RecipientRow]] = {}
    for row in rows:
        key = ("organisation", row.organisation_id) if row.organisation_id is not None else ("party", row.id)
        envelopes.setdefault(key, []).append(row)
    return tuple(tuple(envelope) for envelope in envelopes.values())


@dataclass(frozen=True, slots=True, kw_only=True)
class ElectionAnnounced:
    """Seats to fill, and the names of those who stand so far."""

    title: str
    seats: int
    candidates: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class ConvocationDraft:
    """All that convocations are made from, frozen at one moment; ``stamp`` changes with the meeting or its agenda.

    ``extraordinary`` are the rules of the second part of a mixed assembly; ``leaving`` are the members of today who
    are not convened, having left by then, with the reason.
    """

    meeting: MeetingSheet
    association: AssociationSheet
    logo: bytes | None
    signatories: tuple[SignatoryRow, ...]
    quorum: QuorumFigures
    reference_on: date
    recipients: tuple[RecipientRow, ...]
    wordings: Mapping[str, str]
    issued_on: date
    actor: str
    stamp: str
    extraordinary: Statutes | None = None
    failed_on: date | None = None  # the day of the first meeting, of which this is the second
    leaving: tuple[Addressee, ...] = ()
    mark: str = ""  # quotes the last fingerprint of the register
    elections: tuple[ElectionAnnounced, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class IssuedRow:
    """One line of the register of convocations: the proof of sending (AG-9), once it has its day of sending."""

    id: int
    mailing_id: int
    party_id: int
    number: str
    name: str
    channel: Channel
    address: str
    issued_at: datetime
    digest: str
    state: MessageState
    returned_on: date | None
    return_reason: str
    is_erratum: bool = False
    sent_on: date | None = None

    @property
    def waits(self) -> bool:
        """Whether it was made for a person to send, and nobody said that it was sent."""
        return self.state in BY_A_PERSON


@dataclass(frozen=True, slots=True, kw_only=True)
class AttendanceRow:
    """One line of the attendance list; ``presence`` is None while nothing was recorded."""

    key: str
    attendance_id: int | None
    party_id: int | None
    number: str
    name: str
    organisation: str
    title: str
    sort_key: str
    presence: Presence | None
    represented_by: str
    votes: int


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesDraft:
    """All that the minutes' PDF is made from."""

    meeting: MeetingSheet
    association: AssociationSheet
    logo: bytes | None
    signatories: tuple[SignatoryRow, ...]
    attendance: tuple[AttendanceRow, ...]
    quorum: QuorumFigures | None
    is_by_email: bool
