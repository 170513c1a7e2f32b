"""What the first page shows, drawn from meetings, dues, events, members and backups: its facts and its lines."""

from __future__ import annotations

import enum
from dataclasses import dataclass, field
from datetime import date, datetime

from secretariat.association.rules import Period
from secretariat.directory.places import Place
from secretariat.dues.rows import CampaignSheet
from secretariat.dues.rows.debts import DebtsSheet
from secretariat.dues.rows.headcounts import HeadcountTally
from secretariat.dues.rows.piles import Waiting
from secretariat.events.rows import EventRow
from secretariat.events.rows.places import PlaceRow
from secretariat.events.rules import EventStatus
from secretariat.mailing.rows import MailingRow
from secretariat.meetings.decisions.rows import DecisionRow
from secretariat.meetings.preparing.rows import MeetingPlan
from secretariat.meetings.rows import MeetingRow, MeetingSheet
from secretariat.members.rows import TwinsRow
from secretariat.newsletter.rows import IssueSheet
from secretariat.objectives.rows import ActionRow
from secretariat.pledges.rows import Lobbying
from secretariat.privacy import rows as privacy_rows
from secretariat.projects.rows import ProjectRow
from secretariat.subsidies.rows import Deadline

GONE = frozenset({EventStatus.CANCELLED, EventStatus.POSTPONED, EventStatus.DRAFT})


class Urgency(enum.StrEnum):
    """The groups of the list, in order."""

    URGENT = "urgent"
    TODAY = "today"
    WEEK = "week"


class Desk(enum.StrEnum):
    """Whose desk a line lies on."""

    SECRETARY = "secretary"
    TREASURER = "treasurer"


@dataclass(frozen=True, slots=True, kw_only=True)
class TodayLine:
    """One thing to do: what, why, until when, and the ``verb`` that leads to its ``place``."""

    key: str
    urgency: Urgency
    desk: Desk = Desk.SECRETARY
    icon: str
    tone: str
    title: str
    detail: str = ""
    when: str = ""
    is_late: bool = False
    verb: str
    place: Place


@dataclass(frozen=True, slots=True, kw_only=True)
class NextDate:
    """A coming meeting or event; ``tone`` colours its mark."""

    on: date
    title: str
    detail: str
    tone: str
    place: Place


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberFigures:
    """Active members today, those who joined or left since 1 January, and how many there were month by month."""

    count: int = 0
    joined_count: int = 0
    left_count: int = 0
    candidates: tuple[str, ...] = ()
    unreachable_count: int = 0
    is_year_covered: bool = False
    trend: tuple[int, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class EventFigures:
    """The events of the calendar year: held, planned, persons who came, and how many events in each month."""

    year: int
    total: int = 0
    held: int = 0
    attendance_count: int = 0
    months: tuple[int, ...] = (0,) * 12


@dataclass(frozen=True, slots=True, kw_only=True)
class AssemblyFigures:
    """The next general meeting: days to go, members announced present and by proxy, the quorum if there is one.

    ``proxy_weight`` is what the pouvoirs that count weigh in the quorum: votes, where votes are its base. Once somebody
    came, ``counted`` is the quorum as the sitting counts it, and the others tell who is there.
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
class ToDeclare:
    """A change of which the prefecture was not told yet, and the last day to tell it."""

    changed_on: date
    due_on: date
    is_late: bool
    has_officers: bool
    has_statutes: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Facts:
    """What the list of today is drawn from; ``now`` is aware, in the association's zone.

    ``drafts`` are the sheets of coming meetings to which somebody is to be convened yet, ``plans`` the
    retro-plannings of meetings to come, ``late_decisions`` the open ones that are overdue, ``letter`` that of the week
    if it waits to be sent; ``copied_on`` is the day of the last copy made elsewhere, and ``first_used_on`` the day from
    which its absence is counted.
    """

    now: datetime
    period: Period
    members: MemberFigures
    twins: tuple[TwinsRow, ...] = ()
    meetings: tuple[MeetingRow, ...] = ()
    drafts: tuple[MeetingSheet, ...] = ()
    plans: tuple[MeetingPlan, ...] = ()
    projects: tuple[ProjectRow, ...] = ()
    late_actions: tuple[ActionRow, ...] = ()
    late_decisions: tuple[DecisionRow, ...] = ()
    to_declare: ToDeclare | None = None
    recipient_counts: dict[int, int]
    campaign: CampaignSheet | None = None
    debts: DebtsSheet | None = None
    headcounts: HeadcountTally = field(default_factory=HeadcountTally)
    cheques: Waiting | None = None
    bank_days: tuple[date, ...] = ()  # of each line that is still to be decided, the oldest first
    events: tuple[EventRow, ...] = ()
    to_give_back: tuple[PlaceRow, ...] = ()
    mailings: tuple[MailingRow, ...] = ()
    letter: IssueSheet | None = None
    subsidies: tuple[Deadline, ...] = ()
    privacy: privacy_rows.Waiting = field(default_factory=privacy_rows.Waiting)
    lobbying: Lobbying | None = None
    copied_on: date | None = None
    first_used_on: date | None = None
    is_file: bool = True
    open_questions: int = 0  # about the statutes

    @property
    def today(self) -> date:
        return self.now.date()


@dataclass(frozen=True, slots=True, kw_only=True)
class TodaySheet:
    """Everything that the first page shows."""

    today: date
    lines: tuple[TodayLine, ...]
    members: MemberFigures
    events: EventFigures
    campaign: CampaignSheet | None
    assembly: AssemblyFigures | None
    dates: tuple[NextDate, ...]
