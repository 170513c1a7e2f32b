"""Define the dashboard's data, which is drawn from meetings, dues, events, members and backups."""

from __future__ import annotations

import enum
from dataclasses import dataclass, field
from datetime import date, datetime

from secretariat.core.routes import Route
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.charters.rows import LobbyingSummary
from secretariat.features.dues.rows import CampaignDetail
from secretariat.features.dues.rows.debt_collection import DebtsDetail
from secretariat.features.dues.rows.declared_headcounts import HeadcountTally
from secretariat.features.dues.rows.deposit_slips_and_batches import UndepositedCheques
from secretariat.features.events.rows import EventRow
from secretariat.features.events.rows.registration_balances import RegistrationBalanceRow
from secretariat.features.events.rules import EventStatus
from secretariat.features.grants.rows import GrantDeadline
from secretariat.features.mail.rows import MailingRow
from secretariat.features.meetings.decisions.rows import DecisionRow
from secretariat.features.meetings.planning.rows import MeetingPlan
from secretariat.features.meetings.rows import MeetingDetail, MeetingRow
from secretariat.features.members.rows import DuplicatePairRow
from secretariat.features.newsletter.rows import IssueDetail
from secretariat.features.privacy import rows as privacy_rows
from secretariat.features.projects.rows import ProjectRow

IGNORED_EVENT_STATUSES = frozenset({EventStatus.CANCELLED, EventStatus.POSTPONED, EventStatus.DRAFT})


class Urgency(enum.StrEnum):
    """List the groups of the to-do list, in display order."""

    URGENT = "urgent"
    TODAY = "today"
    WEEK = "week"


class TodoOwner(enum.StrEnum):
    """Name the officer responsible for a to-do item."""

    SECRETARY = "secretary"
    TREASURER = "treasurer"


@dataclass(frozen=True, slots=True, kw_only=True)
class TodoItem:
    """Hold one dashboard to-do item; ``verb`` labels the button that opens ``route``."""

    key: str
    urgency: Urgency
    owner: TodoOwner = TodoOwner.SECRETARY
    icon: str
    tone: str
    title: str
    detail: str = ""
    when: str = ""
    is_late: bool = False
    verb: str
    route: Route


@dataclass(frozen=True, slots=True, kw_only=True)
class UpcomingDate:
    """Hold an upcoming meeting or event; ``tone`` is the colour of its marker."""

    on: date
    title: str
    detail: str
    tone: str
    route: Route


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberFigures:
    """Hold the active member count, arrivals and departures since 1 January, and the monthly trend."""

    count: int = 0
    joined_count: int = 0
    left_count: int = 0
    candidates: tuple[str, ...] = ()
    unreachable_count: int = 0
    is_year_covered: bool = False
    trend: tuple[int, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class EventFigures:
    """Hold a calendar year's event counts (total, held, per month) and attendance."""

    year: int
    total: int = 0
    held: int = 0
    attendance_count: int = 0
    months: tuple[int, ...] = (0,) * 12


@dataclass(frozen=True, slots=True, kw_only=True)
class AssemblyFigures:
    """Hold the next general assembly's countdown, expected attendance, proxies and quorum.

    ``proxy_weight`` is the weight of the valid proxies in the quorum, in votes if the quorum counts votes. After the
    first check-in, ``counted`` is the live quorum count and the other counts give actual attendance.
    """

    meeting_id: int
    held_on: date
    days_left: int
    voter_count: int
    present_count: int
    proxy_count: int
    proxy_weight: int
    threshold: int | None
    counted: int | None = None
    non_voter_count: int = 0  # members who count for the quorum without voting


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingDeclaration:
    """Hold a change not yet declared to the prefecture, and its deadline."""

    changed_on: date
    due_on: date
    is_late: bool
    has_officers: bool
    has_statutes: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class DashboardContext:
    """Hold the data from which the dashboard is computed.

    Attributes:
        now: Aware time in the association's zone.
        drafts: Upcoming meetings with people still to convene.
        plans: Preparation deadlines of upcoming meetings.
        late_decisions: Open decisions that are overdue.
        letter: This week's newsletter, if it is waiting to be sent.
        copied_on: Date of the last external backup.
        first_used_on: Date from which the lack of a backup is counted.
    """

    now: datetime
    period: MembershipPeriod
    members: MemberFigures
    duplicates: tuple[DuplicatePairRow, ...] = ()
    meetings: tuple[MeetingRow, ...] = ()
    drafts: tuple[MeetingDetail, ...] = ()
    plans: tuple[MeetingPlan, ...] = ()
    projects: tuple[ProjectRow, ...] = ()
    late_decisions: tuple[DecisionRow, ...] = ()
    to_declare: PendingDeclaration | None = None
    recipient_counts: dict[int, int]
    campaign: CampaignDetail | None = None
    debts: DebtsDetail | None = None
    headcounts: HeadcountTally = field(default_factory=HeadcountTally)
    cheques: UndepositedCheques | None = None
    bank_days: tuple[date, ...] = ()  # dates of the unmatched bank lines, oldest first
    events: tuple[EventRow, ...] = ()
    refunds_due: tuple[RegistrationBalanceRow, ...] = ()
    mailings: tuple[MailingRow, ...] = ()
    letter: IssueDetail | None = None
    grants: tuple[GrantDeadline, ...] = ()
    privacy: privacy_rows.PrivacyReminders = field(default_factory=privacy_rows.PrivacyReminders)
    lobbying: LobbyingSummary | None = None
    copied_on: date | None = None
    first_used_on: date | None = None
    is_file: bool = True
    open_questions: int = 0  # about the statutes

    @property
    def today(self) -> date:
        return self.now.date()


@dataclass(frozen=True, slots=True, kw_only=True)
class DashboardDetail:
    """Hold everything that the dashboard shows."""

    today: date
    lines: tuple[TodoItem, ...]
    members: MemberFigures
    events: EventFigures
    campaign: CampaignDetail | None
    assembly: AssemblyFigures | None
    dates: tuple[UpcomingDate, ...]
