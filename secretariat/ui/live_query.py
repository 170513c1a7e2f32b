"""Load a view's data in a worker thread, and reload it when the tables that it reads change."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any, TypeVar

from PySide6.QtCore import QEvent, QObject, QTimer
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import UserError
from secretariat.core.progress import Progress
from secretariat.db.change_feed import Changes
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.ui.background_jobs import Job, Lane

T = TypeVar("T")


class LiveQuery(QObject):
    """Run a view's query, show the result, and rerun it when a table that it read changes.

    A hidden view reloads when it is next shown. The result of a superseded query is discarded.
    """

    # Class defaults, because Qt still sends Hide events while Python is collecting a window.
    _job: Job | None = None
    _is_stale = False

    def __init__(
        self,
        view: QWidget,
        context: UiContext,
        read: Callable[[Application], T] | None = None,
        show: Callable[[T], object] | None = None,
        *,
        lane: Lane = "database",
    ) -> None:
        """Run ``read(app)`` when the view is first shown. Use ``set_query`` if it depends on a selection."""
        super().__init__(view)
        self._view = view
        self._context = context
        self._lane = lane
        self._read: Callable[[Application], Any] | None = read
        self._show: Callable[[Any], object] | None = show
        self._on_refused: Callable[[UserError], object] | None = None

        self._defer_timer: QTimer | None = None
        self._generation = 0  # only the result of the latest query is shown
        self._tables: frozenset[str] = frozenset()
        self._pending_callback: Callable[[], object] | None = None
        self._missed_changes: list[Changes] = []  # committed while the query was running
        self._is_stale = read is not None

        # Returns True for a change that the view has already displayed, and that needs no reload.
        self.is_already_shown: Callable[[Changes], bool] = lambda _changes: False
        # Set after such a change: the view may then depend on tables that the query did not read.
        self._is_ahead = False
        # Returns a cheaper query that updates the view after a change, or None.
        self.find_incremental_query: Callable[[Changes], Callable[[Application], Any] | None] = lambda _changes: None
        # False if the result holds no record's version: a change of versions alone then causes no reload.
        self.holds_versions = True
        # False if the query reads the journal only to date rows of its own tables: other actions then cause no reload.
        self.follows_journal = True
        self.is_shown: Callable[[], bool] = view.isVisible

        context.feed.changed.connect(self._on_changed)
        view.installEventFilter(self)

    def set_query(
        self,
        read: Callable[[Application], T],
        show: Callable[[T], object],
        *,
        on_refused: Callable[[UserError], object] | None = None,
    ) -> None:
        """Replace the query and run it: ``read(app)`` runs in a worker thread, ``show`` gets each result."""
        self._read = read
        self._show = show
        self._on_refused = on_refused
        self.reload()

    @property
    def is_loading(self) -> bool:
        """Return whether the query is queued or running."""
        return self._job is not None

    def clear(self) -> None:
        """Remove the query and discard any pending result."""
        self._read = None
        self._is_stale = False
        self._cancel_job()

    def reload_if_stale(self) -> None:
        """Rerun the query if the displayed result is out of date."""
        if self._is_stale:
            self.reload()

    def call_when_loaded(self, call: Callable[[], object]) -> None:
        """Call a function once the current result is displayed.

        It is dropped if another one is registered first or the view is hidden.
        """
        if self._job is None and not self._is_stale:
            call()
        else:
            self._pending_callback = call

    def refresh(self) -> None:
        """Mark the result as out of date, and reload it if the view is visible."""
        if self._read is not None:
            self._invalidate()

    def reload(self, incremental_query: Callable[[Application], Any] | None = None) -> None:
        """Rerun the query unconditionally, or run a cheaper ``incremental_query`` with the same result."""
        app = self._context.app
        read = incremental_query or self._read
        if app is None or read is None:
            return

        self._cancel_job()
        self._is_stale = False
        self._is_ahead = False
        generation = self._generation
        tables = set(self._tables if incremental_query else ())

        def work(progress: Progress) -> Any:
            with app.store.readings.track(progress, tables):
                return read(app)

        def deliver(show: Callable[[Any], object] | None, result: Any) -> None:
            # A result may already be on its way when the association is closed.
            if generation != self._generation or app is not self._context.app:
                return
            self._job = None
            self._tables = frozenset(tables)
            self._is_stale = False
            self._show_result(show, result)

        def on_ended() -> None:
            # If the job is still set, no result was delivered: it was cancelled, or it failed.
            if generation == self._generation and self._job is not None:
                self._job = None
                self._tables = frozenset(tables)
                self._is_stale = True

        self._job = act(
            self._context,
            work,
            lane=self._lane,
            owner=self,
            on_done=lambda result: deliver(self._show, result),
            on_refused=lambda error: deliver(self._on_refused or self._show_error, error),
        )
        self._job.ended.connect(on_ended)

    def set_low_priority(self) -> None:
        """Reload after the other views on each change, for secondary data such as a count in a tab."""
        self._defer_timer = make_debounce_timer(self, 0, self.reload_if_stale)

    def _show_result(self, show: Callable[[Any], object] | None, result: Any) -> None:
        """Show a result or a ``UserError``, then handle what was waiting for the query to end."""
        if show is not None:
            show(result)

        callback = self._pending_callback
        self._pending_callback = None
        if callback is not None and not isinstance(result, UserError):
            callback()

        self._handle_missed_changes()

    def _show_error(self, error: UserError) -> None:
        self._context.notify(str(error), kind="refused")

    def _cancel_job(self) -> None:
        self._generation += 1
        self._missed_changes.clear()
        job = self._job
        self._job = None
        if job is not None:
            job.cancel()

    def _on_changed(self, changes: Changes) -> None:
        if self._read is None:
            return
        if self.is_already_shown(changes):
            self._is_ahead = True
        elif self._job is not None:
            self._missed_changes.append(changes)
        elif self._is_outdated_by(changes):
            if self._is_stale or self._is_ahead:
                self._invalidate()
            else:
                self._invalidate(self.find_incremental_query(changes))

    def _is_outdated_by(self, changes: Changes) -> bool:
        tables = self._tables if self.holds_versions else self._tables - changes.version_only_tables
        if not self.follows_journal:
            tables -= {"journal_entry"}
        return self._is_ahead or changes.invalidates(tables)

    def _handle_missed_changes(self) -> None:
        missed = self._missed_changes
        self._missed_changes = []
        if any(map(self._is_outdated_by, missed)):
            self._invalidate()

    def _invalidate(self, incremental_query: Callable[[Application], Any] | None = None) -> None:
        self._is_stale = True
        if not self.is_shown():
            return
        if self._defer_timer is None:
            self.reload(incremental_query)
        else:
            self._defer_timer.start()

    def eventFilter(self, _watched: QObject, event: QEvent) -> bool:
        """Reload stale data when the view is shown, and cancel the running load when it is hidden."""
        if event.type() == QEvent.Type.Show:
            self.reload_if_stale()
        elif event.type() == QEvent.Type.Hide and self._job is not None and not self.is_shown():
            # The view is hidden, so free the database thread for the next query.
            self._cancel_job()
            self._is_stale = True
            self._pending_callback = None
        return False
