"""Save short minutes at each typing pause."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any

from PySide6.QtCore import QObject, Signal

from secretariat.core.errors import StaleRecordError, UserError
from secretariat.core.i18n import _
from secretariat.features.meetings.short_minutes.comparison import find_edits
from secretariat.features.meetings.short_minutes.rows import ShortMinutes, ShortMinutesPage
from secretariat.features.meetings.ui.minutes.autosave import PAUSE_MS
from secretariat.ui.actions import act
from secretariat.ui.background_jobs import Job
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.widgets.validated_form_grid import ORIGINAL_VALUES_KEY


class ShortMinutesAutosaver(QObject):
    """Hold the stored ``page`` of one meeting and its edited ``content``, and save the difference.

    Text that cannot be saved is kept as a local draft. ``problem`` is a warning to show, or empty.
    ``has_conflict`` is true while a colleague's change prevents saving.
    """

    changed = Signal()

    def __init__(self, context: UiContext, page: ShortMinutesPage, parent: QObject) -> None:
        super().__init__(parent)
        self._context = context
        self._service = context.opened.short_minutes
        self.page = page
        self.content = page.content
        self.is_correcting = False
        self.problem = ""
        self.has_conflict = False
        self._base = page.content  # the stored values from which ``content`` was edited
        self._job: Job | None = None
        self._request_id = 0
        self._when_saved: Callable[[int], object] | None = None
        self._timer = make_debounce_timer(self, PAUSE_MS, self.save_now)
        self._restore_draft()

    @property
    def is_busy(self) -> bool:
        """Return whether something entered is not saved yet."""
        return self._job is not None or self.content != self.page.content

    @property
    def _draft_name(self) -> str:
        return f"notes:{self.page.meeting_id or 'unsaved'}"

    def edit(self, **values: Any) -> None:
        """Replace the named fields of ``content``, and restart the autosave timer if that changes anything."""
        if (content := replace(self.content, **values)) != self.content:
            self.content = content
            self._timer.start()
            self.changed.emit()

    def receive(self, page: ShortMinutesPage) -> None:
        """Take what was read, except for edited fields. It is ignored during a save, whose result is newer."""
        if self._job is not None:
            return

        self.content = replace(page.content, **find_edits(self._base, self.content))
        unsaved = find_edits(page.content, self.content) if page.is_started else {}
        self._base = replace(page.content, **{name: getattr(self._base, name) for name in unsaved})
        self.page = page
        self.changed.emit()

    def resolve_conflict(self, keeps_mine: bool) -> None:
        """Read the colleague's version, then overwrite it or give up the unsaved edits."""
        meeting_id = self.page.meeting_id
        assert meeting_id is not None

        def resolve(page: ShortMinutesPage) -> None:
            self.receive(page)
            self._base = self.page.content
            self.has_conflict = False
            if not keeps_mine:
                self.forget_edits()
            self.changed.emit()
            self.save_now()

        act(self._context, lambda _progress: self._service.page(meeting_id), on_done=resolve, owner=self)

    def save_then(self, call: Callable[[int], object]) -> None:
        """Save even what was only proposed, then call a function with the meeting's id."""
        self._when_saved = call
        self.save_now()

    def save_now(self) -> None:
        """Start saving the edits in the background, unless a save is already running."""
        self._timer.stop()
        if self._job is not None:
            return

        if not self._needs_saving():
            call = self._when_saved
            self._when_saved = None
            if call is not None and self.page.meeting_id is not None:
                call(self.page.meeting_id)
            return

        page = self.page
        before = self._base
        sent = self.content
        is_correction = self.is_correcting
        self._request_id += 1
        request_id = self._request_id

        def work(_progress: object) -> ShortMinutesPage | None:
            if request_id != self._request_id:  # « Try again » on an older request would restore an older text
                return None
            return self._service.save(page.meeting_id, before, sent, is_correction=is_correction)

        self._job = act(
            self._context, work, on_done=partial(self._on_saved, sent), on_refused=self._on_refused, owner=self
        )
        self._job.ended.connect(self._on_job_ended)

    def _needs_saving(self) -> bool:
        if self._when_saved is not None and not self.page.is_started:
            return True

        # Changing only the committee, date, hour or place does not create a meeting.
        content = self.content
        stored = self.page.content
        is_written = (
            bool(content.text.strip()) or content.followed != stored.followed or content.people != stored.people
        )
        return self.is_busy and (bool(self.page.meeting_id) or is_written)

    def keep_draft(self) -> None:
        """Store unsaved text locally, so that it survives an exit, and start saving it."""
        self._store_draft()
        self.save_now()

    def forget_edits(self) -> None:
        self._timer.stop()
        self.content = self.page.content
        self._base = self.page.content
        self.is_correcting = False
        self.problem = ""
        self.has_conflict = False
        self._context.drafts.discard(self._draft_name)

    def _store_draft(self) -> None:
        if self.content.text != self.page.content.text:
            draft = {"text": self.content.text, ORIGINAL_VALUES_KEY: {"text": self._base.text}}
            self._context.drafts.save(self._draft_name, draft)

    def _restore_draft(self) -> None:
        if (draft := self._context.drafts.get(self._draft_name)) is None:
            return
        text = draft["text"]
        # A new meeting may have been saved after all while the program was closing.
        if text == self.content.text or (self.page.meeting_id is None and text == self.page.previous_text):
            self._context.drafts.discard(self._draft_name)
        else:
            self._base = replace(self._base, text=draft[ORIGINAL_VALUES_KEY]["text"])
            self.edit(text=text)

    def _on_saved(self, sent: ShortMinutes, saved: ShortMinutesPage | None) -> None:
        if saved is None:
            return
        self._job = None
        self.problem = ""
        self.has_conflict = False

        self._context.drafts.discard(self._draft_name)
        self.content = replace(saved.content, **find_edits(sent, self.content))
        self._base = saved.content
        self.page = saved

        self.changed.emit()
        if self._when_saved or not self._timer.isActive():
            self.save_now()

    def _on_refused(self, error: UserError) -> None:
        if isinstance(error, StaleRecordError):
            self.has_conflict = True
        else:
            self.problem = str(error)

    def _on_job_ended(self) -> None:
        if self._job is not None and self._job is self.sender():  # the job ended without a result
            self._job = None
            self._when_saved = None
            if not (self.problem or self.has_conflict):
                self.problem = _("These notes could not be saved. Your text is kept on this computer.")
            self._store_draft()
            self.changed.emit()
