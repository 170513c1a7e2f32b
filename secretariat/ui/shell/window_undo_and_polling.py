"""Handle database changes in the main window: notices, undo, redo and polling for other users."""

from __future__ import annotations

from datetime import date
from functools import partial
from typing import TYPE_CHECKING, Any

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.routes import PaymentsRoute
from secretariat.db.change_feed import Changes
from secretariat.features.accounting.rules import PeriodLockedError
from secretariat.ui.actions import act

if TYPE_CHECKING:
    from PySide6.QtCore import QTimer

    from secretariat.ui.background_jobs import Job
    from secretariat.ui.context import Notice, NoticeKind, UiContext
    from secretariat.ui.field_undo import UndoKeyRouter
    from secretariat.ui.notice_and_progress_overlay import NoticeOverlay
    from secretariat.ui.shell.association_opener import AssociationOpener
    from secretariat.ui.shell.main_window_menus import Menus


class WindowChangesMixin:
    """Add change handling to the main window, which provides the attributes declared here."""

    context: UiContext
    opening: AssociationOpener
    overlay: NoticeOverlay
    menus: Menus
    _day: date | None
    _last_typed: UndoKeyRouter
    _watch: QTimer

    _undo_job: Job | None = None  # an undo or a redo under way

    def undo(self, entry_id: int | None = None) -> None:
        """Undo an action, by default this workstation's last. Ignored while an undo or redo is running."""
        app = self.context.app
        if entry_id is None and self.overlay.notice.trigger_countdown_action():
            return
        if app is not None and self._undo_job is None:
            self._track_undo_job(
                act(
                    self.context,
                    lambda _progress: app.undo(entry_id),
                    title=_("Undoing"),
                    on_refused=self._show_undo_error,
                )
            )

    def _show_undo_error(self, error: UserError) -> None:
        """Show why undo failed. For a payment in a locked period, offer to correct it today instead."""
        if isinstance(error, PeriodLockedError) and error.payment_id is not None:
            correct = partial(self.context.go_to, PaymentsRoute(error.payment_id))
            self.context.notify(str(error), kind="warning", action=_("Correct it today"), on_action=correct)
        else:
            self.context.notify(str(error), kind="refused")

    def redo(self) -> None:
        """Redo the last undone action, unless an undo or redo is already running."""
        app = self.context.app
        if app is not None and self._undo_job is None:
            self._track_undo_job(act(self.context, lambda _progress: app.redo(), title=_("Doing again")))

    def _track_undo_job(self, job: Job) -> None:
        def ended() -> None:
            self._undo_job = None

        self._undo_job = job
        job.ended.connect(ended)

    def _on_changed(self, changes: Any) -> None:
        app = self.context.app
        if app is not None and "association" in changes.tables:
            self.opening.refresh_header()
        if app is None or changes.workstation != app.store.workstation:
            return
        self._last_typed.reset()
        self.context.notices.has_side_effect_notice = bool(changes.notices)
        if changes.kind == "undo":
            self.context.notify(_("Undone: {label}", label=changes.label))
        elif changes.operation in self.context.notices.quiet_operations and not changes.notices:
            self._enable_undo_in_dialog()
        elif changes.label and not changes.is_typing:
            label = _("Done again: {label}", label=changes.label) if changes.kind == "redo" else changes.label
            # A notice about side effects stays until it is dismissed.
            text = " ".join((f"{label}.", *changes.notices)) if changes.notices else label
            kind: NoticeKind = "warning" if changes.notices else "done"
            undo_action = partial(self.undo, changes.entry_id)
            self.context.notify(text, undo=changes.is_undoable, kind=kind, on_action=undo_action)

    def _on_notice(self, notice: Notice) -> None:
        self.overlay.show_notice(notice)
        if notice.is_undoable:
            self._enable_undo_in_dialog()

    def _enable_undo_in_dialog(self) -> None:
        """Make the undo and redo shortcuts work in the open modal dialog."""
        if (dialog := self.overlay.active_dialog()) is not None:
            dialog.addActions([self.menus.actions["undo"], self.menus.actions["redo"]])

    def _poll_changes(self) -> None:
        """Poll for changes by other workstations and for a change of date."""
        app = self.context.app
        if app is None or self.context.runner.pending():
            return

        def poll(_progress: object) -> date:
            app.store.poll()
            return app.clock.today(str(app.zone))

        self._watch.stop()  # so that an unreachable file is reported once, not every three seconds
        act(self.context, poll, on_done=self._on_polled)

    def _on_polled(self, today: date) -> None:
        self._watch.start()
        before, self._day = self._day, today
        if before not in (None, today):
            # No data changed, but everything computed from today's date must be reloaded.
            self.context.feed.changed.emit(Changes(entry_id=0, message="", tables={}))
            self.opening.refresh_header()
