"""Track a form's pending submission, so that it is neither sent nor recorded twice."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any, NamedTuple

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QApplication, QWidget

from secretariat.db.idempotency import RetryableOperation

if TYPE_CHECKING:
    from secretariat.ui.background_jobs import Job


class _SentCommand(NamedTuple):
    command: Any
    operation: RetryableOperation


class FormSubmission(QObject):
    """Track the submission of a form. ``job`` is the pending job, if any."""

    def __init__(self, form: QWidget) -> None:
        super().__init__(form)
        self._form = form
        self._sent: _SentCommand | None = None
        self._focused: QWidget | None = None
        self.job: Job | None = None
        # Deletes the draft if the command succeeds after the form was closed.
        self.forget_draft: Callable[[], object] = lambda: None

    def get_operation(self, command: Any) -> RetryableOperation:
        """Return the operation for a command, reusing the previous one if the same command got no result."""
        if self._sent is None or self._sent.command != command:
            self._sent = _SentCommand(command, RetryableOperation())
        return self._sent.operation

    def finish(self) -> None:
        """End the submission, so that the form can be submitted again as a new operation."""
        self._sent = None
        self._enable_form()

    def track(self, job: Job) -> None:
        """Track the job of a submitted form, and disable the form if the job is slow."""
        self.job = job
        job.slow.connect(self._disable_form)
        job.ended.connect(self._on_job_ended)

    def _disable_form(self) -> None:
        focused = QApplication.focusWidget()
        self._focused = focused if focused is not None and self._form.isAncestorOf(focused) else None
        self._form.setEnabled(False)

    def _on_job_ended(self) -> None:
        if self.sender() is self.job:
            self._enable_form()

    def _enable_form(self) -> None:
        self.job = None
        if not self._form.isEnabled():
            self._form.setEnabled(True)
            if self._focused is not None and QApplication.focusWidget() is None:
                self._focused.setFocus()
