"""What was done, in this window and in others: said once, taken back, done again."""

from __future__ import annotations

from datetime import date
from functools import partial
from typing import TYPE_CHECKING, Any

from secretariat.base.errors import Refusal
from secretariat.base.i18n import _
from secretariat.books.rules import Locked
from secretariat.directory.places import Payments
from secretariat.store.changes import Changes
from secretariat.ui.act import act

if TYPE_CHECKING:
    from PySide6.QtCore import QTimer

    from secretariat.ui.context import Notice, NoticeKind, UiContext
    from secretariat.ui.jobs import Job
    from secretariat.ui.menus import Menus
    from secretariat.ui.opening import Opening
    from secretariat.ui.overlay import Overlay
    from secretariat.ui.taking_back import LastTyped


class WindowChanges:
    """Mixed into the main window, which holds what is named here."""

    context: UiContext
    opening: Opening
    overlay: Overlay
    menus: Menus
    _day: date | None
    _last_typed: LastTyped
    _watch: QTimer

    _step: Job | None = None  # an undo or a redo under way

    def undo(self, entry_id: int | None = None) -> None:
        """Take back one action, the last of this seat by default; asked again before it is said which, it is the same
        wish."""
        app = self.context.app
        if entry_id is None and self.overlay.notice.hold_back():
            return
        if app is not None and self._step is None:
            self._take_step(
                act(self.context, lambda _progress: app.undo(entry_id), title=_("Undoing"), on_refused=self._say_kept)
            )

    def _say_kept(self, refusal: Refusal) -> None:
        """What a lock keeps is corrected today instead."""
        if isinstance(refusal, Locked) and refusal.payment_id is not None:
            correct = partial(self.context.go_to, Payments(refusal.payment_id))
            self.context.notify(str(refusal), kind="warning", action=_("Correct it today"), on_action=correct)
        else:
            self.context.notify(str(refusal), kind="refused")

    def redo(self) -> None:
        app = self.context.app
        if app is not None and self._step is None:
            self._take_step(act(self.context, lambda _progress: app.redo(), title=_("Doing again")))

    def _take_step(self, job: Job) -> None:
        def ended() -> None:
            self._step = None

        self._step = job
        job.ended.connect(ended)

    def _changed(self, changes: Any) -> None:
        app = self.context.app
        if app is not None and "association" in changes.tables:
            self.opening.read_header_again()
        if app is None or changes.seat != app.store.seat:
            return
        self._last_typed.forget()
        self.context.notices.has_entailed = bool(changes.entailed)
        if changes.kind == "undo":
            self.context.notify(_("Undone: {label}", label=changes.label))
        elif changes.operation in self.context.notices.quiet and not changes.entailed:
            self._lend_undo()
        elif changes.label and not changes.is_typing:
            label = _("Done again: {label}", label=changes.label) if changes.kind == "redo" else changes.label
            # What follows for others stays in sight until it was read.
            text = " ".join((f"{label}.", *changes.entailed)) if changes.entailed else label
            kind: NoticeKind = "warning" if changes.entailed else "done"
            take_back = partial(self.undo, changes.entry_id)
            self.context.notify(text, undo=changes.is_undoable, kind=kind, on_action=take_back)

    def _notice(self, notice: Notice) -> None:
        self.overlay.say(notice)
        if notice.is_undoable:
            self._lend_undo()

    def _lend_undo(self) -> None:
        """What is done in a dialog is taken back from the keyboard too, while it stays open."""
        if (dialog := self.overlay.dialog()) is not None:
            dialog.addActions([self.menus.actions["undo"], self.menus.actions["redo"]])

    def _look_around(self) -> None:
        """Hear what other seats changed, and follow the day."""
        app = self.context.app
        if app is None or self.context.runner.pending():
            return

        def look(_progress: object) -> date:
            app.store.poll()
            return app.clock.today(str(app.zone))

        self._watch.stop()  # a file that is out of reach is said once, not every three seconds
        act(self.context, look, on_done=self._follow_day)

    def _follow_day(self, today: date) -> None:
        self._watch.start()
        before, self._day = self._day, today
        if before not in (None, today):
            # Nothing was recorded, and all that is computed from the day is another.
            self.context.feed.changed.emit(Changes(entry_id=0, message="", tables={}))
            self.opening.read_header_again()
