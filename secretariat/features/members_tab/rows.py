"""Define the rows for the members tab and exports: a member joined with its dues, events and meetings."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import KW_ONLY, dataclass
from datetime import date, datetime, time
from decimal import Decimal
from typing import Any, NamedTuple

from secretariat.core.i18n import N_, TextChoices
from secretariat.core.routes import Route
from secretariat.core.structs import Struct
from secretariat.core.tones import Tone
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rules.settlement import DuesStatus, DuesStatusResult
from secretariat.features.mail.rows import MessageRow
from secretariat.features.members.rows import ContactRow, MemberDetail
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.family_mail import FamilyContact
from secretariat.features.members.rules.field_definitions import PARTY_FACTS, RECORD_ONLY, list_fields_tagged
from secretariat.features.members.rules.members import ENDED, Channel, PartyKind, State
from secretariat.features.members.rules.required_papers import MissingPaper
from secretariat.features.members_tab.member_display_status import UNPAID_STATUSES, MemberStatus
from secretariat.features.tasks.rows import PartyFileRow, PartyNoteRow, TaskRow


class SharedDue(NamedTuple):
    """What a household's due adds to ``called`` and ``balance`` in the row of each of its members."""

    due_id: int
    called: Decimal
    balance: Decimal
    holder_id: int
    held: Decimal = Decimal(0)


class MemberRow(Struct, frozen=True, kw_only=True):
    """A row of the list of members, as of a date. ``id`` and ``version`` are those of the party.

    ``search_key`` covers all list columns, the notes and the contacts. ``sort_key`` is the name without legal form.
    ``email`` is the address used for mail, possibly a contact's or a relative's. ``called``, ``paid`` and ``balance``
    come from the dues status. ``extra`` holds the custom fields.
    ``household`` names all persons of the household. ``renewal`` is the amount expected from a member who is to
    renew, or from her household, and None for any other.
    """

    id: int
    version: int
    membership_id: int
    number: str
    kind: PartyKind
    name: str
    folded_name: str
    sort_key: str
    first_name: str
    last_name: str
    short_name: str
    legal_form: str
    representative: str
    city: str
    postcode: str
    departement: str
    headcount: int | None
    turnover: int | None = None
    state: State  # of the membership
    dues_status: DuesStatus
    status: MemberStatus  # as shown: ``dues_status`` for an active member, else ``state``
    called: Decimal
    paid: Decimal
    balance: Decimal
    held: Decimal = Decimal(0)  # cheques kept for later, which are in neither ``paid`` nor ``balance``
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
    packed_fields: tuple[Any, ...]  # read by name with ``get_field``; a tuple keeps long lists small
    extra: Mapping[str, Any]
    missing_papers: tuple[MissingPaper, ...] = ()
    accepts_image: bool | None = None  # None if the member has not answered
    household: str
    guardian_id: int | None
    guardian: str
    guardian_email: str
    guardian_phone: str
    own_email: str
    parent_phone: str
    is_unreachable: bool  # an active member whom no e-mail or letter reaches, even through a relative
    is_enrolled: bool
    is_to_renew: bool
    took_part: bool  # the listed season is over, and she was enrolled for it
    activities: Mapping[int, str]  # the names by id of the classes in which she is enrolled
    renewal_activities: Mapping[int, str]  # if she is not enrolled, those that she would renew with
    supplement_ids: frozenset[int]  # those of her enrolment, or that she would renew with
    stopped_class_ids: tuple[int, ...]  # those that she took until the whole class was stopped
    discount: Discount | None
    shared_dues: tuple[SharedDue, ...]
    renewal: Decimal | None
    coming_year: str
    search_key: str

    @property
    def has_left(self) -> bool:
        """Return whether this is a former member."""
        return self.state in ENDED

    @property
    def is_unpaid(self) -> bool:
        """Return whether a current member has dues to pay, overdue or not."""
        return not self.has_left and self.dues_status in UNPAID_STATUSES

    @property
    def is_listed(self) -> bool:
        """Return whether lists show the member without being asked for former members."""
        return self.took_part or not self.has_left

    @property
    def phone_or_mobile(self) -> str:
        """Return the number to call: for a child, the parent's if it is known."""
        return self.parent_phone or self.phone or self.get_field("mobile")

    def get_field(self, name: str) -> Any:
        """Return the value of a party field, whether it is an attribute or one of ``OTHER_FIELDS``."""
        if name in OTHER_FIELDS:
            return self.packed_fields[OTHER_FIELDS.index(name)]
        return getattr(self, name)

    @property
    def household_balance(self) -> Decimal:
        """Return the part of ``balance`` that the member shares with the household."""
        return sum((due.balance for due in self.shared_dues), Decimal(0))

    @property
    def own_called(self) -> Decimal:
        """Return ``called`` without the dues that another member holds, so that a column adds up."""
        return self.called - sum(due.called for due in self.shared_dues if due.holder_id != self.id)

    @property
    def own_paid(self) -> Decimal:
        """Return ``paid`` without the dues that another member holds."""
        others = (due for due in self.shared_dues if due.holder_id != self.id and due.called)
        return self.paid - sum(due.called - due.balance - due.held for due in others)

    @property
    def own_balance(self) -> Decimal:
        """Return ``balance`` without the dues that another member holds."""
        return self.balance - sum(due.balance for due in self.shared_dues if due.holder_id != self.id)

    @property
    def owes_other_years(self) -> bool:
        """Return whether the balance exceeds the unpaid part of the current year's dues."""
        return self.balance > 0 and self.balance + self.held > self.called - self.paid

    @property
    def is_undated(self) -> bool:
        """Return whether the member is an organisation with an unknown founding date."""
        return self.kind is PartyKind.ORGANISATION and not self.get_field("founded_on")

    @property
    def is_up_to_date(self) -> bool:
        """Return whether the member is active and has no overdue dues."""
        return self.state is State.ACTIVE and self.dues_status.is_up_to_date


# Party fields that have no attribute of their own in MemberRow.
OTHER_FIELDS = tuple(
    name for name in PARTY_FACTS if name not in (*MemberRow.__dataclass_fields__, *list_fields_tagged(RECORD_ONLY))
)


class GatheringKind(enum.StrEnum):
    EVENT = "event"
    MEETING = "meeting"


class AttendedRow(Struct, frozen=True, kw_only=True):
    """A member's participation in an event or a meeting; ``presence`` is a translated label."""

    occasion: GatheringKind
    id: int
    title: str
    held_on: date
    person: str
    presence: str
    registered_at: datetime | None = None
    arrived_at: datetime | None = None
    has_minutes: bool = False


class MemberHistoryEntry(Struct, frozen=True, kw_only=True):
    """One action of a member's history and its changes (« Ville : Niort → Poitiers »)."""

    entry_id: int
    at: datetime
    actor: str
    label: str
    details: tuple[str, ...]
    is_creation: bool = False
    is_merge: bool = False


class NextEnrolment(Struct, frozen=True, kw_only=True):
    """What a member takes in the season after the one on screen, and what is left to pay for it."""

    season: str
    rate: str
    activities: tuple[str, ...]
    unpaid: Decimal


class MemberOverview(Struct, frozen=True, kw_only=True):
    """Everything that the inspector shows of one member. Her rate, activities and discount are a season's."""

    detail: MemberDetail
    rate: str
    activities: tuple[str, ...]
    discount: Discount | None
    family_reduction: Decimal  # that of her enrolment, before late joining
    is_enrolled: bool
    next_enrolment: NextEnrolment | None
    family_contact: FamilyContact
    missing_papers: tuple[MissingPaper, ...]
    dues_status: DuesStatusResult
    status: MemberStatus | None
    headcount: int | None
    headcount_on: date | None
    dues: tuple[DueRow, ...]
    attended: tuple[AttendedRow, ...]
    messages: tuple[MessageRow, ...]
    history: tuple[MemberHistoryEntry, ...]


class MemberTimelineTopic(TextChoices):
    """The topic of a line of a member's journal."""

    EXCHANGES = "exchanges", N_("Correspondence")
    MONEY = "money", N_("Money")
    GATHERINGS = "gatherings", N_("Gatherings")
    FILES = "files", N_("Files")


RECORD_NOTES_KEY = "record"
"""Key of the undated journal line that shows the record's own notes, which come from imports."""


@dataclass(frozen=True, slots=True)
class MemberTimelineEntry:
    """One item of a member's journal. ``key`` is stable across loads and ``hour`` is local time.

    A line without a topic appears only in the unfiltered journal. ``text`` is the full text; the fields after it are
    the objects that the line opens. For an e-mail, the first of ``files`` is the message.
    """

    key: str
    topic: MemberTimelineTopic | None
    icon: str
    tone: Tone
    title: str
    detail: str
    on: date | None = None
    hour: time | None = None
    _: KW_ONLY
    text: str = ""
    route: Route | None = None
    note: PartyNoteRow | None = None
    files: tuple[PartyFileRow, ...] = ()
    task: TaskRow | None = None
    message: MessageRow | None = None

    @property
    def main_file(self) -> PartyFileRow | None:
        """Return the file that the line stands for, if any. For an e-mail, it is the message."""
        return self.files[0] if self.files else None


class PhoneSuggestion(Struct, frozen=True, kw_only=True):
    """A number (E.164) from a contact's e-mail signature that the record lacks."""

    contact: ContactRow
    number: str
    is_mobile: bool

    @property
    def replaced_number(self) -> str:
        """Return the contact's number that the suggestion would replace, if any."""
        return self.contact.mobile if self.is_mobile else self.contact.phone


class FullMemberRecord(Struct, frozen=True, kw_only=True):
    """A member's overview, open tasks and journal (newest line first)."""

    overview: MemberOverview
    tasks: tuple[TaskRow, ...]
    journal: tuple[MemberTimelineEntry, ...]
    new_phone: PhoneSuggestion | None
    photo: bytes | None

    @property
    def pinned_line(self) -> MemberTimelineEntry | None:
        """Return the latest pinned note, else the record's own notes, else None."""
        lines = (line for line in self.journal if line.key == RECORD_NOTES_KEY or (line.note and line.note.is_pinned))
        return next(lines, None)


class MembershipCounts(Struct, frozen=True, kw_only=True):
    """The key figures of the members who are active on a date."""

    members: int
    jobs_represented: int
    up_to_date: int
    late: int
    departement_count: int


class MemberSummary(Struct, frozen=True, kw_only=True):
    """The fields of a ``MemberRow`` that the home page counts."""

    name: str
    state: State
    joined_on: date | None
    left_on: date | None
    is_enrolled: bool
    is_to_renew: bool
    is_unreachable: bool
    missing_papers: tuple[MissingPaper, ...]
