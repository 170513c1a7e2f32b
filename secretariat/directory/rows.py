"""What the Adhérents tab, lists and exports read: a member joined with its dues, events and meetings."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import KW_ONLY, dataclass
from datetime import date, datetime, time
from decimal import Decimal
from typing import Any

from secretariat.base.i18n import N_, Labelled
from secretariat.directory.places import Place
from secretariat.directory.rules import Status
from secretariat.dues.rows import DueRow
from secretariat.dues.rules import Standing, StandingResult
from secretariat.mailing.rows import MessageRow
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.members.rows import ContactRow, MemberDetail
from secretariat.members.rules import ENDED, Channel, PartyKind, State
from secretariat.members.rules.facts import PARTY_FACTS, RECORD, telling
from secretariat.notes.rows import FileRow, NoteRow, TaskRow


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberRow:
    """One member on a day; ``id`` is the party's, ``version`` too.

    ``search_key`` holds every column that a list may show, the notes, and who may be called there; ``sort_key`` orders
    by name without legal form; ``email`` is where the member is written to, be it a contact's. ``called``, ``paid``
    and ``balance`` are those of the standing; ``others`` are the :data:`OTHER_FACTS`, ``extra`` is what the
    record keeps beside its columns.
    """

    id: int
    version: int
    membership_id: int
    number: str
    kind: PartyKind
    name: str
    sort_key: str
    short_name: str
    legal_form: str
    representative: str
    city: str
    postcode: str
    departement: str
    headcount: int | None
    state: State
    standing: Standing
    status: Status
    called: Decimal
    paid: Decimal
    balance: Decimal
    category_id: int
    category: str
    college_id: int | None
    college: str
    siret: str
    ridet: str
    email: str
    phone: str
    domains: tuple[str, ...]
    joined_on: date | None
    left_on: date | None
    channel: Channel
    others: tuple[Any, ...]
    extra: Mapping[str, Any]
    search_key: str

    @property
    def has_left(self) -> bool:
        """Whether it is a former member, whom lists show on request only."""
        return self.state in ENDED

    @property
    def owes_other_years(self) -> bool:
        """Whether its balance is more than what is left of the year that runs."""
        return self.balance > self.called - self.paid

    @property
    def is_undated(self) -> bool:
        """Whether it is an organisation whose founding day is not known."""
        return self.kind is PartyKind.ORGANISATION and not self.others[OTHER_FACTS.index("founded_on")]

    @property
    def is_up_to_date(self) -> bool:
        """Whether an active member has nothing past its due date."""
        return self.state is State.ACTIVE and self.standing.is_up_to_date


# What the record says of the party that has no place of its own in a row.
OTHER_FACTS = tuple(name for name in PARTY_FACTS if name not in (*MemberRow.__dataclass_fields__, *telling(RECORD)))


class Occasion(enum.StrEnum):
    EVENT = "event"
    MEETING = "meeting"


@dataclass(frozen=True, slots=True, kw_only=True)
class AttendedRow:
    """An event or a meeting that the member had to do with; ``presence`` is the word of that feature, shown."""

    occasion: Occasion
    id: int
    title: str
    held_on: date
    person: str
    presence: str
    registered_at: datetime | None = None
    arrived_at: datetime | None = None
    has_minutes: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class HistoryLine:
    """One sentence of a member's history, with what it changed (« Ville : Niort → Poitiers »)."""

    entry_id: int
    at: datetime
    actor: str
    label: str
    details: tuple[str, ...]
    is_creation: bool = False
    is_merge: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberSheet:
    """Everything the inspector shows of one member."""

    detail: MemberDetail
    standing: StandingResult
    status: Status | None
    headcount: int | None
    headcount_on: date | None
    dues: tuple[DueRow, ...]
    attended: tuple[AttendedRow, ...]
    written: tuple[MessageRow, ...]
    history: tuple[HistoryLine, ...]


class Topic(Labelled):
    """What a line of a journal is about."""

    EXCHANGES = "exchanges", N_("Exchanges")
    MONEY = "money", N_("Money")
    GATHERINGS = "gatherings", N_("Gatherings")
    FILES = "files", N_("Files")


NOTES_OF_RECORD = "record"
"""The key of the line for the notes that stand in the record itself: lists bring them, and they have no date."""


@dataclass(frozen=True, slots=True)
class JournalLine:
    """One thing that happened to a member; ``key`` stays the same from one reading to the next, ``hour`` is local.

    A line without a topic is seen among all only. ``text`` is all that it says; what follows is what it opens. Of an
    e-mail, the first of the ``files`` is the message itself.
    """

    key: str
    topic: Topic | None
    icon: str
    tone: str
    title: str
    detail: str
    on: date | None = None
    hour: time | None = None
    _: KW_ONLY
    text: str = ""
    place: Place | None = None
    note: NoteRow | None = None
    files: tuple[FileRow, ...] = ()
    task: TaskRow | None = None
    message: MessageRow | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class NewPhone:
    """A number (E.164) with which a contact signed an e-mail, and that the record does not have."""

    contact: ContactRow
    number: str
    is_mobile: bool

    @property
    def replaced(self) -> str:
        """The number whose place it would take, if any."""
        return self.contact.mobile if self.is_mobile else self.contact.phone


@dataclass(frozen=True, slots=True, kw_only=True)
class WholeRecord:
    """A member with the tasks that are left and its journal, the latest line first."""

    sheet: MemberSheet
    tasks: tuple[TaskRow, ...]
    journal: tuple[JournalLine, ...]
    new_phone: NewPhone | None

    @property
    def pinned(self) -> JournalLine | None:
        """What is seen at once: the latest note that is pinned, else the notes of the record itself."""
        lines = (each for each in self.journal if each.key == NOTES_OF_RECORD or (each.note and each.note.is_pinned))
        return next(lines, None)


@dataclass(frozen=True, slots=True, kw_only=True)
class DepartementCount:
    """How many active members a département (or province) has, and how many jobs they represent."""

    code: str
    members: int
    jobs: int


@dataclass(frozen=True, slots=True, kw_only=True)
class DirectoryCounts:
    """The key figures on a day. ``members`` have an active membership; ``counted`` of them have told their headcount.

    ``standings`` counts the active members by standing; ``departements`` leaves out those whose address tells none.
    """

    members: int
    jobs_represented: int
    counted: int
    up_to_date: int
    late: int
    candidates: int
    standings: Mapping[Standing, int]
    departements: tuple[DepartementCount, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class PutToVote:
    """A resolution of the general meeting of a day."""

    id: int
    number: int
    title: str
    state: ResolutionState
    held_on: date


@dataclass(frozen=True, slots=True, kw_only=True)
class AssemblyVotes:
    """What a scale may be voted by: resolutions, the latest meeting first; ``next_on`` is the next general meeting."""

    resolutions: tuple[PutToVote, ...] = ()
    next_on: date | None = None
