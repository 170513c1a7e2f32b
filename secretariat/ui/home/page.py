"""The first page: what is to be done today, four key figures, the next dates and the last changes."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date
from typing import TYPE_CHECKING, Any
from zoneinfo import ZoneInfo

from PySide6.QtCore import QCoreApplication, QEvent, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QWidget

from secretariat.application import Application
from secretariat.base import formats
from secretariat.base.i18n import _
from secretariat.base.settings import Settings
from secretariat.directory.agenda import AssemblyFigures, Facts, TodaySheet
from secretariat.directory.agenda.figures import member_figures, next_assembly
from secretariat.directory.agenda.lines import today_sheet
from secretariat.directory.agenda.prefecture import to_declare
from secretariat.directory.places import Events, History, MyTasks, NewEvent, NewMember, NewPayment, NewTask, Place
from secretariat.meetings.proxies.rules import ANNOUNCED_STANDINGS
from secretariat.meetings.rows import MeetingRow
from secretariat.meetings.rules import MeetingState, Presence
from secretariat.notes.rows import TaskRow
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.home.cards import ChangesCard, DatesCard, Figures
from secretariat.ui.home.safety import copies_text, last_copy
from secretariat.ui.home.today import TodayCard
from secretariat.ui.live import Live
from secretariat.ui.notes.tasks import TasksCard, ask_task, edit_task_in_hand
from secretariat.ui.page import Page
from secretariat.ui.widgets.basics import boxed, button, column, fill, spaced
from secretariat.ui.widgets.panels import PageHeader, ScrollColumn

if TYPE_CHECKING:
    from secretariat.application.copies import CopiesStanding


_DRAFTS_READ = 6


class Gathering:
    """The first page's facts from every service; where the page is left meanwhile, the reading ends in between."""

    def __init__(self, app: Application, settings: Settings) -> None:
        self._app, self._settings = app, settings
        self._facts: dict[str, Any] = {}
        self._assembly: AssemblyFigures | None = None
        self.copies: CopiesStanding | None = None

    def sheet(self) -> TodaySheet:
        """Read what is to be shown."""
        self._read_association()
        self._read_meetings()
        self._facts |= {"projects": self._app.projects.projects(), "late_actions": self._app.objectives.late()}
        self._read_members()
        self._read_dues()
        self._read_events()
        self._facts |= {"mailings": self._app.outbox.mailings(), "letter": self._app.newsletter.waiting()}
        self._facts["lobbying"] = self._app.pledges.lobbying()
        self._facts["subsidies"] = self._app.subsidies.deadlines()
        self._facts["privacy"] = self._app.privacy.waiting()
        return today_sheet(Facts(**self._facts), self._assembly)

    def _read_association(self) -> None:
        app = self._app
        self._zone = ZoneInfo(app.association.sheet().time_zone)
        now = app.clock.now().astimezone(self._zone)
        self._today = now.date()
        ui, target = self._settings.ui, app.store.target
        self.copies = app.copies.standing()
        copies = self.copies
        served = copies.served_at.date() if copies and copies.served_at and not copies.is_on_same_disk else None
        self._facts |= {
            "now": now,
            "period": app.association.period(),
            "copied_on": max(filter(None, (_day(ui.get("copies", {}).get(target)), served)), default=None),
            "first_used_on": _day(ui.get("first_used", {}).get(target)),
            "is_file": not app.store.is_server,
        }

    def _read_meetings(self) -> None:
        meetings = self._app.meetings.meetings()
        drafts = to_convene(meetings, self._today)
        self._facts |= {
            "meetings": meetings,
            "drafts": tuple(self._app.meetings.sheet(meeting.id) for meeting in drafts),
            "recipient_counts": {
                meeting.id: meeting.unconvened_count or self._app.meetings.recipient_count(meeting.id)
                for meeting in drafts
            },
        }
        self._facts |= {"plans": self._app.preparing.plans(), "late_decisions": self._app.decisions.late(self._today)}
        interview, territory = self._app.statutes.interview(), self._app.association.sheet().territory
        amended = (each.held_on for each in interview.adoptions if each.number is not None)
        self._facts["open_questions"] = len(interview.open_keys())
        self._facts["to_declare"] = to_declare(self._app.bodies.declarations(), amended, territory, self._today)
        self._assembly = _assembly(self._app, meetings, self._today)

    def _read_members(self) -> None:
        self._facts["members"] = member_figures(
            self._app.directory.rows(self._today), self._today, self._app.members.coverage()
        )
        self._facts["twins"] = self._app.members.twins()

    def _read_dues(self) -> None:
        self._facts["campaign"] = self._app.dues.campaign_sheet(None, self._today)
        self._facts["debts"] = self._app.dues.debts_sheet(self._today)
        self._facts["headcounts"] = self._app.dues.headcount_tally()
        self._facts["cheques"] = self._app.dues.waiting_cheques()
        self._facts["bank_days"] = self._app.bank.waiting_days()

    def _read_events(self) -> None:
        today, events = self._today, self._app.events
        self._facts["to_give_back"] = self._app.tickets.to_give_back()
        self._facts["events"] = events.year_rows(today.year) + (
            events.year_rows(today.year + 1) if today.month == 12 else ()
        )


def to_convene(meetings: tuple[MeetingRow, ...], today: date) -> list[MeetingRow]:
    """The next meetings to which somebody is still to be convened."""
    waiting = [
        each
        for each in meetings
        if each.unconvened_count or (each.state is MeetingState.DRAFT and each.held_on >= today)
    ]
    return sorted(waiting, key=lambda each: each.held_on)[:_DRAFTS_READ]


def _assembly(app: Application, meetings: tuple[MeetingRow, ...], today: date) -> AssemblyFigures | None:
    found = next_assembly(meetings, today)
    if found is None:
        return None
    sitting = app.sitting.sheet(found.id)
    presences, votes = sitting.meeting.presences, {each.party_id: each.votes for each in sitting.electors}
    moment = sitting.moment()
    givers = [each.giver_id for each in moment.judged if each.standing in ANNOUNCED_STANDINGS]
    figures = AssemblyFigures(
        meeting_id=found.id,
        held_on=found.held_on,
        days_left=(found.held_on - today).days,
        voter_count=sitting.figures.voter_count,
        non_voter_count=len(sitting.figures.non_voter_ids),
        present_count=presences.get(Presence.PRESENT, 0) + presences.get(Presence.REMOTE, 0),
        proxy_count=len(givers),
        proxy_weight=sum(sitting.figures.weigh(giver, votes.get(giver, 0)) for giver in givers),
        threshold=sitting.figures.threshold,
    )
    if not sitting.movements:
        return figures
    now = moment.quorum
    return replace(
        figures,
        present_count=now.room + now.remote,
        proxy_count=len(moment.all_represented),
        proxy_weight=now.represented,
        threshold=now.threshold,
        counted=now.counted,
    )


def _day(text: Any) -> date | None:
    try:
        return date.fromisoformat(str(text)) if text else None
    except ValueError:
        return None


_RIGHT = 560
_NARROW = 1120
_CHANGES = 3


@dataclass(frozen=True, slots=True, kw_only=True)
class _Shown:
    """What one refresh reads: the sheet of today and the latest entries of the history."""

    sheet: TodaySheet
    changes: tuple[Any, ...]
    tasks: tuple[TaskRow, ...]
    zone: ZoneInfo
    copies: CopiesStanding | None


class HomePage(Page):
    """Says what is to be done, and follows every change of the association."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "window")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.context = context
        self._copies: CopiesStanding | None = None
        self._live = Live(self, context, self._gather, self._show)
        # While e-mails leave, one each second, the page is read again when the last one has left.
        self._live.is_known = lambda changes: not changes.message and set(changes.tables) == {"message"}
        context.postman.changed.connect(self._live.refresh)
        self.header = PageHeader("", "", *self._actions())
        self.tasks, self.today = TasksCard(self), TodayCard()
        self.figures = Figures()
        self.dates = DatesCard()
        self.changes = ChangesCard()
        self._right = boxed(column(self.figures, self.dates, self.changes, None, spacing=16))
        content = QWidget()
        self._sides = QBoxLayout(QBoxLayout.Direction.LeftToRight, content)
        spaced(self._sides, 24, 0, 24, 16, spacing=16)
        fill(self._sides, (column(self.tasks, (self.today, 1), spacing=16), 1), self._right)
        holder = column(self.header, margins=(24, 14, 24, 12))
        self._scroller = ScrollColumn(content)
        self._scroller.verticalScrollBar().rangeChanged.connect(self._align_right)
        self.setLayout(column(holder, (self._scroller, 1), spacing=0))
        self._connect()
        self._greet(context.today())

    def _actions(self) -> tuple[QWidget, ...]:
        go = self.context.go_to
        self.payment_button = button(_("Payment received"), icon="euro", on=lambda: go(NewPayment()))
        self.payment_button.setEnabled(self.context.app is None or not self.context.app.store.is_read_only)
        self.event_button = button(_("Event"), icon="calendar", on=lambda: go(NewEvent()))
        self.member_button = button(_("New member"), "primary", icon="plus", on=self.new_record)
        return self.payment_button, self.event_button, self.member_button

    def _connect(self) -> None:
        self.today.chosen.connect(lambda line: self.context.go_to(line.place))
        self.figures.opened.connect(self.context.go_to)
        self.dates.opened.connect(self.context.go_to)
        self.dates.all_asked.connect(lambda: self.context.go_to(Events()))
        self.changes.undo_asked.connect(self._undo)
        self.changes.all_asked.connect(lambda: self.context.go_to(History()))

    # What the window asks for

    def activate(self) -> None:
        """Look whether a copy was made meanwhile: the file does not tell."""
        app = self.context.app
        if app is not None:
            act(self.context, lambda _progress: app.copies.standing(), on_done=self._compare_copies, owner=self)

    def _compare_copies(self, standing: CopiesStanding | None) -> None:
        if standing != self._copies:
            self._live.refresh()

    def new_record(self) -> None:
        """Ctrl+N: what the primary button creates."""
        self.context.go_to(NewMember())

    def edit_record(self) -> None:
        edit_task_in_hand(self.focusWidget())

    def go_to(self, place: Place) -> None:
        match place:
            case MyTasks():
                self.tasks.new.setFocus()
                self._live.when_shown(lambda: self.tasks.list.show_all(first=0))
            case NewTask(text):
                ask_task(self, text=text)

    def areas(self) -> list[QWidget]:
        """The areas among which F6 goes."""
        return [self.header, self.tasks, self.today, self._right]

    # Inside

    def _gather(self, app: Application) -> _Shown:
        settings = self.context.settings
        settings.ui.setdefault("first_used", {}).setdefault(app.store.target, self.context.today().isoformat())
        gathering = Gathering(app, settings)
        sheet = gathering.sheet()
        changes = tuple(app.history(limit=_CHANGES))
        return _Shown(sheet=sheet, changes=changes, tasks=app.notes.tasks(), zone=app.zone, copies=gathering.copies)

    def _show(self, shown: _Shown) -> None:
        sheet, self._copies = shown.sheet, shown.copies
        self._greet(sheet.today)
        self.tasks.show_tasks(shown.tasks)
        self.today.show_lines(sheet.lines)
        self.figures.show_sheet(sheet)
        self.dates.show_dates(sheet.dates)
        self.changes.show_changes(shown.changes, shown.zone, sheet.today)
        self._say_copies(shown.copies, sheet.today)
        QCoreApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)  # else the cards are painted cut at first

    def _greet(self, today: date) -> None:
        actor = getattr(self.context.settings, "actor", "")
        first = actor.split()[0] if actor.split() else ""
        hello = _("Good day, {name}", name=first) if first else _("Good day")
        week = _("week {number}", number=today.isocalendar().week)
        self.header.set_texts(hello, f"{formats.long_date(today)} · {week}")

    def _say_copies(self, copies: CopiesStanding | None, today: date) -> None:
        if copies is not None:
            self.header.subtitle.setText(f"{self.header.subtitle.text()} · {last_copy(copies, today)}")
            self.header.subtitle.setToolTip(copies_text(copies))

    def _undo(self, entry_id: int) -> None:
        app = self.context.app
        if app is not None:
            act(self.context, lambda _progress: app.undo(entry_id), owner=self)

    def _align_right(self, _low: int, high: int) -> None:
        """The scroll bar takes its room from the margin, so that the cards stay below the buttons."""
        bar = self._scroller.verticalScrollBar().sizeHint().width() if high else 0
        self._sides.setContentsMargins(24, 0, 24 - bar, 16)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        is_narrow = self.width() < _NARROW
        self._sides.setDirection(QBoxLayout.Direction.TopToBottom if is_narrow else QBoxLayout.Direction.LeftToRight)
        self._right.setMinimumWidth(0 if is_narrow else min(_RIGHT, self.width() * 41 // 100))
        self._right.setMaximumWidth(16_777_215 if is_narrow else _RIGHT)
