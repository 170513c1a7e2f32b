"""Show the dashboard: today's to-do list, four key figures, upcoming dates and latest changes."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date
from typing import TYPE_CHECKING, Any
from zoneinfo import ZoneInfo

from PySide6.QtCore import QCoreApplication, QEvent, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QWidget

from secretariat.application import Application
from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.core.routes import (
    AllTasksRoute,
    EventsRoute,
    HistoryRoute,
    MyTasksRoute,
    NewEventRoute,
    NewMemberRoute,
    NewPaymentRoute,
    NewTaskRoute,
    Route,
)
from secretariat.core.workstation_settings import Settings
from secretariat.features.bank.service import BankService
from secretariat.features.dashboard.todos import AssemblyFigures, DashboardContext, DashboardDetail
from secretariat.features.dashboard.todos.key_figures import compute_member_figures, find_next_assembly
from secretariat.features.dashboard.todos.prefecture_declaration_todos import find_pending_declaration
from secretariat.features.dashboard.todos.todo_list import build_dashboard
from secretariat.features.dashboard.ui.cards import KeyFiguresPanel, RecentChangesCard, UpcomingDatesCard
from secretariat.features.dashboard.ui.todo_card import TodoCard
from secretariat.features.grants.service import GrantsService
from secretariat.features.meetings.proxies.rules import VALID_PROXY_STATUSES
from secretariat.features.meetings.rows import MeetingRow
from secretariat.features.meetings.rules import AttendanceStatus, MeetingState
from secretariat.features.tasks.ui.shared.task_list import edit_focused_task, open_task_editor
from secretariat.features.tasks.ui.shared.tasks_card import TasksCard
from secretariat.ui.actions import act
from secretariat.ui.backup_status_text import format_backup_status, format_last_backup
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.basic_controls import button, column, fill_layout, set_layout_spacing, wrap_layout
from secretariat.ui.widgets.layout_containers import PageHeader, ScrollColumn

if TYPE_CHECKING:
    from secretariat.application.backup_manager import BackupStatus


_MAX_MEETINGS_TO_CONVENE = 6


class DashboardLoader:
    """Load the dashboard's data from each service. Leaving the page stops the load between two reads."""

    def __init__(self, app: Application, settings: Settings) -> None:
        self._app, self._settings = app, settings
        self._context_fields: dict[str, Any] = {}
        self._assembly: AssemblyFigures | None = None
        self.backups: BackupStatus | None = None

    def load(self) -> DashboardDetail:
        """Load all the data and build the dashboard's content."""
        self._load_association()
        self._load_meetings()
        self._context_fields |= {
            "projects": self._app.projects.projects(),
        }
        self._load_members()
        self._load_dues()
        self._load_events()
        self._context_fields |= {
            "mailings": self._app.outbox.mailings(),
            "letter": self._app.newsletter.find_unsent_issue(),
        }
        self._context_fields["lobbying"] = self._app.charters.lobbying()
        self._context_fields["grants"] = self._app.service(GrantsService).deadlines()
        self._context_fields["privacy"] = self._app.privacy.reminders()
        return build_dashboard(DashboardContext(**self._context_fields), self._assembly)

    def _load_association(self) -> None:
        app = self._app
        self._zone = ZoneInfo(app.association.detail().time_zone)
        now = app.clock.now().astimezone(self._zone)
        self._today = now.date()
        ui, target = self._settings.ui, app.store.target
        self.backups = app.backup_manager.status()
        backups = self.backups
        mirrored_on = (
            backups.mirrored_at.date() if backups and backups.mirrored_at and not backups.is_on_same_disk else None
        )
        self._context_fields |= {
            "now": now,
            "period": app.association.period(),
            "copied_on": max(
                filter(None, (_parse_iso_date(ui.get("copies", {}).get(target)), mirrored_on)), default=None
            ),
            "first_used_on": _parse_iso_date(ui.get("first_used", {}).get(target)),
            "is_file": not app.store.is_server,
        }

    def _load_meetings(self) -> None:
        meetings = self._app.meetings.meetings()
        drafts = list_meetings_to_convene(meetings, self._today)
        self._context_fields |= {
            "meetings": meetings,
            "drafts": tuple(self._app.meetings.detail(meeting.id) for meeting in drafts),
            "recipient_counts": {
                meeting.id: meeting.unconvened_count or self._app.meetings.recipient_count(meeting.id)
                for meeting in drafts
            },
        }
        self._context_fields |= {
            "plans": self._app.planning.plans(),
            "late_decisions": self._app.decisions.overdue_decisions(self._today),
        }
        interview, territory = self._app.statutes.interview(), self._app.association.detail().territory
        amended = (adoption.held_on for adoption in interview.adoptions if adoption.number is not None)
        self._context_fields["open_questions"] = len(interview.unanswered_keys())
        self._context_fields["to_declare"] = find_pending_declaration(
            self._app.committees.declarations(), amended, territory, self._today
        )
        self._assembly = _load_assembly_figures(self._app, meetings, self._today)

    def _load_members(self) -> None:
        self._context_fields["members"] = compute_member_figures(
            self._app.overview.rows(self._today), self._today, self._app.members.coverage()
        )
        self._context_fields["duplicates"] = self._app.members.duplicates()

    def _load_dues(self) -> None:
        self._context_fields["campaign"] = self._app.dues.campaign_detail(None, self._today)
        self._context_fields["debts"] = self._app.dues.debts_detail(self._today)
        self._context_fields["headcounts"] = self._app.dues.headcount_tally()
        self._context_fields["cheques"] = self._app.dues.undeposited_cheques()
        self._context_fields["bank_days"] = self._app.service(BankService).unmatched_dates()

    def _load_events(self) -> None:
        today, events = self._today, self._app.events
        self._context_fields["refunds_due"] = self._app.tickets.refunds_due()
        self._context_fields["events"] = events.year_rows(today.year) + (
            events.year_rows(today.year + 1) if today.month == 12 else ()
        )


def list_meetings_to_convene(meetings: tuple[MeetingRow, ...], today: date) -> list[MeetingRow]:
    """Return the nearest meetings (six at most) for which somebody is still to be convened."""
    waiting = [
        meeting
        for meeting in meetings
        if meeting.unconvened_count or (meeting.state is MeetingState.DRAFT and meeting.held_on >= today)
    ]
    return sorted(waiting, key=lambda meeting: meeting.held_on)[:_MAX_MEETINGS_TO_CONVENE]


def _load_assembly_figures(app: Application, meetings: tuple[MeetingRow, ...], today: date) -> AssemblyFigures | None:
    assembly = find_next_assembly(meetings, today)
    if assembly is None:
        return None
    live_meeting = app.live_meeting.detail(assembly.id)
    presences, votes = (
        live_meeting.meeting.presences,
        {elector.party_id: elector.votes for elector in live_meeting.electors},
    )
    moment = live_meeting.snapshot()
    givers = [proxy.giver_id for proxy in moment.evaluated_proxies if proxy.standing in VALID_PROXY_STATUSES]
    figures = AssemblyFigures(
        meeting_id=assembly.id,
        held_on=assembly.held_on,
        days_left=(assembly.held_on - today).days,
        voter_count=live_meeting.figures.voter_count,
        non_voter_count=len(live_meeting.figures.non_voter_ids),
        present_count=presences.get(AttendanceStatus.PRESENT, 0) + presences.get(AttendanceStatus.REMOTE, 0),
        proxy_count=len(givers),
        proxy_weight=sum(live_meeting.figures.weigh(giver, votes.get(giver, 0)) for giver in givers),
        threshold=live_meeting.figures.threshold,
    )
    if not live_meeting.movements:
        return figures
    quorum = moment.quorum
    return replace(
        figures,
        present_count=quorum.room + quorum.remote,
        proxy_count=len(moment.all_represented),
        proxy_weight=quorum.represented,
        threshold=quorum.threshold,
        counted=quorum.counted,
    )


def _parse_iso_date(text: Any) -> date | None:
    try:
        return date.fromisoformat(str(text)) if text else None
    except ValueError:
        return None


_RIGHT_COLUMN_WIDTH = 560
_NARROW_WIDTH = 1120
_CHANGE_COUNT = 3


@dataclass(frozen=True, slots=True, kw_only=True)
class _HomePageData:
    """Hold the result of one refresh: the dashboard, latest history entries and backup status."""

    dashboard: DashboardDetail
    changes: tuple[Any, ...]
    zone: ZoneInfo
    backups: BackupStatus | None


class HomePage(Page):
    """Show the dashboard and refresh it whenever the association changes."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "window")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.context = context
        self._backups: BackupStatus | None = None
        self._live = LiveQuery(self, context, self._load, self._show)
        # E-mails go out at one per second: refresh only once the last one is sent.
        self._live.is_already_shown = lambda changes: not changes.message and set(changes.tables) == {"message"}
        context.mail_sender.changed.connect(self._live.refresh)
        self.header = PageHeader("", "", *self._build_header_buttons())
        self.tasks, self.today = TasksCard(self), TodoCard()
        self.figures = KeyFiguresPanel()
        self.dates = UpcomingDatesCard()
        self.changes = RecentChangesCard()
        self._right = wrap_layout(column(self.figures, self.dates, self.changes, None, spacing=16))
        content = QWidget()
        self._columns = QBoxLayout(QBoxLayout.Direction.LeftToRight, content)
        set_layout_spacing(self._columns, 24, 0, 24, 16, spacing=16)
        fill_layout(self._columns, (column(self.tasks, (self.today, 1), spacing=16), 1), self._right)
        holder = column(self.header, margins=(24, 14, 24, 12))
        self._scroller = ScrollColumn(content)
        self._scroller.verticalScrollBar().rangeChanged.connect(self._align_right)
        self.setLayout(column(holder, (self._scroller, 1), spacing=0))
        self._connect_signals()
        self._show_greeting(context.today())

    def _build_header_buttons(self) -> tuple[QWidget, ...]:
        go = self.context.go_to
        self.payment_button = button(_("Payment received"), icon="euro", on=lambda: go(NewPaymentRoute()))
        self.payment_button.setEnabled(self.context.app is None or not self.context.app.store.is_read_only)
        self.event_button = button(_("Event"), icon="calendar", on=lambda: go(NewEventRoute()))
        self.member_button = button(_("New member"), "primary", icon="plus", on=self.new_record)
        return self.payment_button, self.event_button, self.member_button

    def _connect_signals(self) -> None:
        self.today.chosen.connect(lambda line: self.context.go_to(line.route))
        self.figures.opened.connect(self.context.go_to)
        self.dates.opened.connect(self.context.go_to)
        self.dates.all_requested.connect(lambda: self.context.go_to(EventsRoute()))
        self.changes.undo_requested.connect(self._undo)
        self.changes.all_requested.connect(lambda: self.context.go_to(HistoryRoute()))

    # Called by the window

    def activate(self) -> None:
        """Check whether a backup was made meanwhile, since that causes no database change."""
        app = self.context.app
        if app is not None:
            act(self.context, lambda _progress: app.backup_manager.status(), on_done=self._on_backup_status, owner=self)

    def _on_backup_status(self, status: BackupStatus | None) -> None:
        if status != self._backups:
            self._live.refresh()

    def new_record(self) -> None:
        """Open the form for a new member (Ctrl+N)."""
        self.context.go_to(NewMemberRoute())

    def edit_record(self) -> None:
        edit_focused_task(self.focusWidget())

    def go_to(self, route: Route) -> None:
        """Show all the user's tasks or open the new task editor, depending on the route."""
        match route:
            case MyTasksRoute():
                self.tasks.expand("mine")
            case AllTasksRoute():
                self.tasks.expand("all", "objective")
            case NewTaskRoute(text):
                open_task_editor(self, text=text)

    def focus_areas(self) -> list[QWidget]:
        """Return the widgets that F6 cycles through."""
        return [self.header, self.tasks, self.today, self._right]

    # Loading and display

    def _load(self, app: Application) -> _HomePageData:
        settings = self.context.settings
        settings.ui.setdefault("first_used", {}).setdefault(app.store.target, self.context.today().isoformat())
        loader = DashboardLoader(app, settings)
        dashboard = loader.load()
        changes = tuple(app.history(limit=_CHANGE_COUNT))
        return _HomePageData(dashboard=dashboard, changes=changes, zone=app.zone, backups=loader.backups)

    def _show(self, data: _HomePageData) -> None:
        dashboard, self._backups = data.dashboard, data.backups
        self._show_greeting(dashboard.today)
        self.today.show_items(dashboard.lines)
        self.figures.show_detail(dashboard)
        self.dates.show_dates(dashboard.dates)
        self.changes.show_changes(data.changes, data.zone, dashboard.today)
        self._show_backup_status(data.backups, dashboard.today)
        # otherwise the cards are first painted clipped
        QCoreApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)

    def _show_greeting(self, today: date) -> None:
        actor = getattr(self.context.settings, "actor", "")
        first = actor.split()[0] if actor.split() else ""
        hello = _("Good day, {name}", name=first) if first else _("Good day")
        week = _("week {number}", number=today.isocalendar().week)
        self.header.set_texts(hello, f"{locale_formatting.format_long_date(today)} · {week}")

    def _show_backup_status(self, backups: BackupStatus | None, today: date) -> None:
        if backups is not None:
            self.header.subtitle.setText(f"{self.header.subtitle.text()} · {format_last_backup(backups, today)}")
            self.header.subtitle.setToolTip(format_backup_status(backups))

    def _undo(self, entry_id: int) -> None:
        app = self.context.app
        if app is not None:
            act(self.context, lambda _progress: app.undo(entry_id), owner=self)

    def _align_right(self, _low: int, high: int) -> None:
        """Take the scroll bar's width from the margin, so that the cards stay aligned with the header buttons."""
        bar = self._scroller.verticalScrollBar().sizeHint().width() if high else 0
        self._columns.setContentsMargins(24, 0, 24 - bar, 16)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Stack the two columns when the page is narrow."""
        super().resizeEvent(event)
        is_narrow = self.width() < _NARROW_WIDTH
        self._columns.setDirection(QBoxLayout.Direction.TopToBottom if is_narrow else QBoxLayout.Direction.LeftToRight)
        self._right.setMinimumWidth(0 if is_narrow else min(_RIGHT_COLUMN_WIDTH, self.width() * 41 // 100))
        self._right.setMaximumWidth(16_777_215 if is_narrow else _RIGHT_COLUMN_WIDTH)
