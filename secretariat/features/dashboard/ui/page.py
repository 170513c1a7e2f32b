"""Show the dashboard: the to-do list, key figures, upcoming dates and latest changes."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from datetime import date, datetime
from itertools import chain
from typing import TYPE_CHECKING, Generic, TypeVar

from PySide6.QtCore import QCoreApplication, QEvent, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QWidget

from secretariat.application import Application
from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.core.routes import (
    AllTasksRoute,
    HistoryRoute,
    MyTasksRoute,
    NewEventRoute,
    NewMemberRoute,
    NewPaymentRoute,
    NewTaskRoute,
    OtherDemonstrationRoute,
    Route,
)
from secretariat.db.change_feed import Changes
from secretariat.features.dashboard.backup_dates import find_last_copy_date, record_first_use
from secretariat.features.dashboard.todos import (
    build_backup_step,
    build_only_copy_todo,
    iter_backup_todos,
    select_nearest_dates,
    sort_todos,
)
from secretariat.features.dashboard.ui.first_steps import FirstStepsCard
from secretariat.features.dashboard.ui.key_figures import KeyFigureCard, build_figure_grid
from secretariat.features.dashboard.ui.recent_changes import RecentChangesCard
from secretariat.features.dashboard.ui.todo_list import TodoList
from secretariat.features.dashboard.ui.upcoming_dates import UpcomingDatesCard
from secretariat.features.tasks.ui.shared.task_list import edit_focused_task, open_task_editor
from secretariat.features.tasks.ui.shared.tasks_card import BY_OBJECTIVE, EVERYBODYS, MINE, TasksCard
from secretariat.hookspecs.dashboard import (
    FIRST_STEPS,
    KEY_FIGURES,
    TODO_ITEMS,
    UPCOMING_DATES,
    DateSource,
    FirstStep,
    KeyFigure,
    KeyFigureSource,
    TodoItem,
    TodoSource,
    UpcomingDate,
)
from secretariat.ui.actions import act
from secretariat.ui.backup_status_text import format_backup_status, format_last_backup
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, column, fill_layout, set_layout_spacing, wrap_layout
from secretariat.ui.widgets.layout_containers import ScrollColumn
from secretariat.ui.widgets.page_header import PageHeader

if TYPE_CHECKING:
    from secretariat.application.backup_manager import BackupStatus
    from secretariat.core.workstation_settings import Settings
    from secretariat.db.history_row import HistoryRow


_RIGHT_COLUMN_WIDTH = 560
_RIGHT_COLUMN_PERCENT = 41  # of the page's width, as long as that is less than the width above
_UNLIMITED_WIDTH = 16_777_215  # Qt's QWIDGETSIZE_MAX
_NARROW_WIDTH = 1120
_CHANGE_COUNT = 3
_STEPS_HIDDEN_KEY = "first_steps_hidden"
_SENDING_PAUSE_MS = 2000  # e-mails go out at one per second

T = TypeVar("T")


class _Collector(Generic[T]):
    """The items of several sources, shown when no source is being read, so that a card is built once."""

    def __init__(self, show: Callable[[list[T]], object]) -> None:
        self._show = show
        self._items: dict[LiveQuery, tuple[T, ...]] = {}

    def add_source(self, query: LiveQuery, items: tuple[T, ...] = ()) -> None:
        self._items[query] = items

    def has_source(self, query: LiveQuery) -> bool:
        return query in self._items

    def set_items(self, query: LiveQuery, items: tuple[T, ...]) -> None:
        self._items[query] = items
        if not any(source.is_loading for source in self._items):
            self._show(list(chain.from_iterable(self._items.values())))


class HomePage(Page):
    """The dashboard. Each source of a card is read by itself, and again only when its own tables change."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "window")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.context = context

        self.header = self._build_header()
        self.first_steps = FirstStepsCard()
        self.today = TodoList()
        self.tasks = TasksCard(self, self.today)

        self._figure_sources = [
            source
            for source in KEY_FIGURES.enabled(context.features)
            if context.member_kind.has_organisations or not source.needs_organisations
        ]
        self.figures = {source.key: KeyFigureCard() for source in self._figure_sources}
        self.dates = UpcomingDatesCard()
        self.changes = RecentChangesCard()
        self._right = wrap_layout(
            column(build_figure_grid(self.figures.values()), self.dates, self.changes, None, spacing=16)
        )

        content = QWidget()
        self._columns = QBoxLayout(QBoxLayout.Direction.LeftToRight, content)
        set_layout_spacing(self._columns, 16, 12, 16, 16, spacing=16)
        fill_layout(self._columns, (column(self.first_steps, (self.tasks, 1), spacing=16), 1), self._right)
        self._scroller = ScrollColumn(content)
        self._scroller.verticalScrollBar().rangeChanged.connect(self._align_right)
        self.setLayout(column(self.header, (self._scroller, 1), spacing=0))

        self._connect_signals()
        self._show_greeting(context.today())
        self._create_queries()

    def _build_header(self) -> PageHeader:
        go = self.context.go_to
        self.payment_button = button(
            _("Record a payment"), icon="euro", on=lambda: go(NewPaymentRoute()), needs=Permission.MONEY
        )
        self.event_button = button(
            _("Event"), icon="calendar", on=lambda: go(NewEventRoute()), needs=NewEventRoute.permission
        )
        self.member_button = button(_("New member"), "primary", icon="plus", on=self.new_record)
        header = PageHeader("")

        if self.context.is_demonstration:
            is_cluster = self.context.member_kind.has_organisations
            text = _("Try with a club") if is_cluster else _("Try with a business network")
            header.add_filters(button(text, "link", compact=True, on=lambda: go(OtherDemonstrationRoute())))

        header.add_actions(self.payment_button, self.event_button)
        header.add_main_action(self.member_button)
        return header

    def _connect_signals(self) -> None:
        self.today.chosen.connect(lambda line: self.context.go_to(line.route))
        for card in self.figures.values():
            card.opened.connect(self.context.go_to)
        self.first_steps.opened.connect(self.context.go_to)
        self.first_steps.dismissed.connect(self._hide_first_steps)
        self.dates.opened.connect(self.context.go_to)
        self.changes.undo_requested.connect(self._undo)
        self.changes.all_requested.connect(lambda: self.context.go_to(HistoryRoute()))

    # Called by the window

    def activate(self) -> None:
        """Check for a new backup or mail account, since those cause no database change."""
        for query in (self._backup_query, self._steps_query):
            if query is not None and not query.is_loading:
                query.refresh()

    def event(self, event: QEvent) -> bool:
        """Tick the first steps that were done in a dialog which has just closed."""
        if event.type() == QEvent.Type.WindowUnblocked and self.isVisible() and self.first_steps.steps:
            self.activate()
        return super().event(event)

    @needs(Permission.COMMON)
    def new_record(self) -> None:
        """Open the form for a new member (Ctrl+N)."""
        self.context.go_to(NewMemberRoute())

    def edit_record(self) -> None:
        edit_focused_task(self.focusWidget())

    def go_to(self, route: Route) -> None:
        """Show all the user's tasks or open the new task editor, depending on the route."""
        match route:
            case MyTasksRoute():
                self.tasks.expand(MINE)
            case AllTasksRoute():
                self.tasks.expand(EVERYBODYS, BY_OBJECTIVE)
            case NewTaskRoute(text):
                open_task_editor(self, text=text)

    def focus_areas(self) -> list[QWidget]:
        """Return the widgets that F6 cycles through."""
        if self.first_steps.steps:
            return [self.header, self.first_steps, self.tasks, self._right]
        return [self.header, self.tasks, self._right]

    # Loading and display

    def _create_queries(self) -> None:
        features = self.context.features
        settings = self.context.settings
        self._queries: list[LiveQuery] = []
        self._is_sending = False
        self._sending_timer = make_debounce_timer(self, _SENDING_PAUSE_MS, self._reload_after_sending)
        self.context.feed.changed.connect(self._on_changed)  # before the queries, which read ``_is_sending``

        self._steps_query = None
        if self._are_first_steps_wanted():
            self._steps_query = self._add_query(
                lambda app, _now: _load_first_steps(app, settings), self._show_first_steps
            )
        self._figure_queries = {source.key: self._add_figure_query(source) for source in self._figure_sources}
        self._add_query(lambda app, _now: app.history(limit=_CHANGE_COUNT), self._show_changes)

        self._todos = _Collector[TodoItem](self._show_todos)
        self._backup_query: LiveQuery | None = None
        # Reading these hooks imports most features, which would freeze the window.
        self._sources_query = self._add_query(
            lambda _app, _now: (UPCOMING_DATES.enabled(features), TODO_ITEMS.enabled(features)),
            lambda sources: self._add_list_queries(*sources),
        )
        self._order_queries()

    def _add_list_queries(self, date_sources: Iterable[DateSource], todo_sources: Iterable[TodoSource]) -> None:
        self._sources_query.clear()
        dates = _Collector[UpcomingDate](lambda entries: self.dates.show_dates(select_nearest_dates(entries)))
        for load_dates in date_sources:
            self._add_source(dates, load_dates)
        for load_todos in todo_sources:
            self._add_todo_source(load_todos)

        self._backup_query = self._add_query(lambda app, _now: app.backup_manager.status(), self._show_backup_status)
        self._todos.add_source(self._backup_query)
        self._order_queries()
        self._reload_stale_queries()

    def _add_figure_query(self, source: KeyFigureSource) -> LiveQuery:
        def show(figure: KeyFigure) -> None:
            self.figures[source.key].show_figure(figure)
            if self._todos.has_source(query):
                self._todos.set_items(query, figure.todos)

        query = self._add_query(source.load, show)
        query.follows_journal = False
        return query

    def _add_todo_source(self, load_todos: TodoSource) -> None:
        """Add a query for a source of to-do items, unless the query of a figure already reads them."""
        key = next((source.key for source in self._figure_sources if source.todo_source is load_todos), None)
        if key is None:
            self._add_source(self._todos, load_todos)
        else:
            figure = self.figures[key].shown
            self._todos.add_source(self._figure_queries[key], figure.todos if figure else ())

    def _order_queries(self) -> None:
        """Make the queries start in order when the page is shown: Qt calls the last event filter first."""
        for query in reversed(self._queries):
            self.installEventFilter(query)

    def _add_query(self, read: Callable[[Application, datetime], T], show: Callable[[T], object]) -> LiveQuery:
        def show_whole(result: T) -> None:
            show(result)
            QCoreApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)  # or cards are first painted clipped

        context = self.context
        query = LiveQuery(
            self, context, lambda app: read(app, context.to_local_time(app.clock.now())), show_whole, lane="background"
        )
        query.holds_versions = False
        query.is_shown = lambda: self.isVisible() and not self._is_sending
        self._queries.append(query)
        return query

    def _add_source(self, collector: _Collector[T], read: Callable[[Application, datetime], Iterable[T]]) -> None:
        query: LiveQuery = self._add_query(
            lambda app, now: tuple(read(app, now)), lambda items: collector.set_items(query, items)
        )
        collector.add_source(query)

    def _on_changed(self, changes: Changes) -> None:
        """Put off the reloads that each e-mail sent would cause until the last one has left."""
        is_user_action = bool(changes.message)
        self._is_sending = not is_user_action and set(changes.tables) == {"message"}
        if self._is_sending:
            self._sending_timer.start()

    def _reload_after_sending(self) -> None:
        self._is_sending = False
        self._reload_stale_queries()

    def _reload_stale_queries(self) -> None:
        if self.isVisible():
            for query in self._queries:
                query.reload_if_stale()

    def _are_first_steps_wanted(self) -> bool:
        app = self.context.app
        hidden = self.context.settings.ui.get(_STEPS_HIDDEN_KEY, ())
        return app is not None and not app.store.is_read_only and app.store.target not in hidden

    def _show_first_steps(self, steps: Sequence[FirstStep]) -> None:
        if steps and all(step.is_done for step in steps):
            self._hide_first_steps()
        elif self._are_first_steps_wanted():
            self.first_steps.show_steps(steps)

    def _hide_first_steps(self) -> None:
        """Remove the checklist for good, for this association on this computer."""
        self.first_steps.show_steps(())
        if self._are_first_steps_wanted():
            settings = self.context.settings
            settings.ui[_STEPS_HIDDEN_KEY] = [*settings.ui.get(_STEPS_HIDDEN_KEY, ()), self.context.opened.store.target]
            settings.save()
            if self._backup_query is not None:
                self._backup_query.refresh()  # its reminder replaces the checklist's line

    def _show_todos(self, items: list[TodoItem]) -> None:
        self.today.show_items(sort_todos(items))
        self.tasks.set_reminder_count(len(self.today.visible_items()))

    def _show_changes(self, changes: Sequence[HistoryRow]) -> None:
        self.changes.show_changes(changes, self.context.zone, self.context.today())

    def _show_greeting(self, today: date) -> None:
        actor = self.context.settings.actor
        app = self.context.app
        if app is not None and app.users.users:
            actor = app.users.current.name if app.users.current else ""

        words = actor.split()
        hello = _("Hello {name}", name=words[0]) if words else _("Hello")
        week = _("week {number}", number=today.isocalendar().week)
        self.header.set_texts(hello, f"{locale_formatting.format_long_date(today)} · {week}")

    def _show_backup_status(self, backups: BackupStatus) -> None:
        """Show the date and the last backup in the header, and remind the user if no copy is kept elsewhere."""
        if self.context.app is None or self._backup_query is None:
            return

        today = self.context.today()
        store = self.context.app.store
        copied_on = find_last_copy_date(store.target, self.context.settings, backups)

        summary = format_last_backup(backups, today)
        has_other_copy = copied_on is not None or store.is_server or self.context.app.shared_folder is not None
        if backups.created_at is not None and not (has_other_copy or backups.is_damaged):
            summary = _("{backup}, on this computer only", backup=summary)
        self._show_greeting(today)
        self.header.set_subtitle(f"{self.header.subtitle.text()} · {summary}")
        self.header.subtitle.setToolTip(format_backup_status(backups))

        first_used_on = record_first_use(store.target, self.context.settings, today)
        reminders = tuple(iter_backup_todos(copied_on, first_used_on, today))
        if backups.has_members and not (has_other_copy or self.context.is_demonstration or store.is_read_only):
            reminders = (build_only_copy_todo(),)
        elif copied_on is None and self.first_steps.steps:
            reminders = ()  # the checklist, which is loaded first, already asks for the first copy
        self._todos.set_items(self._backup_query, reminders)

    @needs(Permission.COMMON)
    def _undo(self, entry_id: int) -> None:
        app = self.context.app
        if app is not None:
            act(self.context, lambda _progress: app.undo(entry_id), owner=self)

    def _align_right(self, _minimum: int, maximum: int) -> None:
        """Take the scroll bar's width from the margin, so that the cards stay aligned with the header buttons."""
        is_scrolling = maximum > 0
        bar_width = self._scroller.verticalScrollBar().sizeHint().width() if is_scrolling else 0
        self._columns.setContentsMargins(16, 12, 16 - bar_width, 16)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Stack the two columns when the page is narrow."""
        super().resizeEvent(event)
        if self.width() < _NARROW_WIDTH:
            self._columns.setDirection(QBoxLayout.Direction.TopToBottom)
            self._right.setMinimumWidth(0)
            self._right.setMaximumWidth(_UNLIMITED_WIDTH)
        else:
            self._columns.setDirection(QBoxLayout.Direction.LeftToRight)
            self._right.setMinimumWidth(min(_RIGHT_COLUMN_WIDTH, self.width() * _RIGHT_COLUMN_PERCENT // 100))
            self._right.setMaximumWidth(_RIGHT_COLUMN_WIDTH)


def _load_first_steps(app: Application, settings: Settings) -> list[FirstStep]:
    """Load the checklist. A demonstration has none."""
    if app.association.detail().is_demonstration:
        return []
    steps = [load(app, settings) for load in FIRST_STEPS.enabled(app.enabled_features)]
    steps.append(build_backup_step(find_last_copy_date(app.store.target, settings, app.backup_manager.status())))
    return steps
