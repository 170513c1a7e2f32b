"""Show the progress of a slow job, with a Stop button."""

from __future__ import annotations

from PySide6.QtWidgets import QProgressBar, QWidget

from secretariat.core.i18n import _
from secretariat.ui.background_jobs import Job, JobRunner
from secretariat.ui.widgets.basic_controls import KeyCap, button, column, label, row


class JobProgressBar(QWidget):
    """Show the progress of a job and a Stop button, once the job has lasted 600 ms.

    Use :meth:`follow` for one job, or :meth:`watch` for every slow job of a runner.
    """

    def __init__(self, parent: QWidget | None = None, *, shows_key: bool = False) -> None:
        super().__init__(parent)
        self._job: Job | None = None
        self.title = label("", "medium")
        self.detail = label("", "small")
        self.bar = QProgressBar()
        self.bar.setTextVisible(False)
        self.stop = button(_("Stop"), "secondary", icon="x", on=self.cancel_job)
        left = column(row(self.title, None, self.detail), self.bar, spacing=6)
        self.key = KeyCap("Esc", parent=self)
        self.key.setVisible(shows_key)
        self.setLayout(row((left, 1), self.stop, self.key, spacing=16))
        self.hide()

    def watch(self, runner: JobRunner) -> None:
        """Show the progress of each slow job that a runner starts."""
        runner.submitted.connect(self._on_submitted)

    def follow(self, job: Job) -> None:
        """Show the progress of a job from the moment it turns out to be slow."""
        self._job = job
        self.title.setText(job.title or _("Work in progress"))
        self.bar.setAccessibleName(job.title or _("Work in progress"))
        self.detail.setText("")
        self.bar.setRange(0, 0)
        self.stop.setEnabled(True)

        job.progressed.connect(self._on_progressed)
        job.slow.connect(self._on_slow)
        job.paused.connect(self.hide)
        job.ended.connect(self._on_ended)

    def cancel_job(self) -> None:
        """Request cancellation of the job shown."""
        if self._job is not None:
            self.stop.setEnabled(False)
            self.detail.setText(_("Stopping…"))
            self._job.cancel()

    def _on_submitted(self, job: Job) -> None:
        job.slow.connect(self._on_watched_job_slow)

    def _on_watched_job_slow(self) -> None:
        job = self.sender()
        if isinstance(job, Job) and self._job is None:
            self.follow(job)
            self._on_slow()

    def _on_slow(self) -> None:
        if self._job is not None:
            self.show()

    def _on_progressed(self, done: int, total: int, text: str) -> None:
        if self.sender() is not self._job:
            return
        self.bar.setRange(0, total)
        self.bar.setValue(done)
        if self.stop.isEnabled():
            detail = text
            if not detail and total:
                detail = _("{at} of {count}", at=done, count=total)
            self.detail.setText("" if detail == self.title.text() else detail)

    def _on_ended(self) -> None:
        if self.sender() is self._job:
            self._job = None
            self.hide()
