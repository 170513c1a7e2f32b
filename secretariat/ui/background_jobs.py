"""Run database and file jobs in separate thread pools, with progress and cancellation."""

from __future__ import annotations

import logging
from collections.abc import Callable
from functools import cache
from typing import Any, Literal

from PySide6.QtCore import QCoreApplication, QEvent, QEventLoop, QObject, Qt, QThreadPool, QTimer, Signal, Slot
from shiboken6 import isValid

from secretariat.core.errors import InfrastructureError, OperationCancelledError
from secretariat.core.progress import Progress
from secretariat.core.questions import ActionQuestion, ChoiceQuestion, UnansweredQuestionError

logger = logging.getLogger(__name__)


Lane = Literal["database", "background", "files"]
Work = Callable[[Progress], Any]

SLOW_MS = 600


class _GuiDispatcher(QObject):
    """Deliver calls from any thread to the GUI thread, in order.

    A job cannot use its own signal, because the GUI thread may connect to it or delete it during the emission.
    """

    sent = Signal(object, object)

    def __init__(self) -> None:
        super().__init__()
        self.sent.connect(self._deliver, Qt.ConnectionType.QueuedConnection)

    @Slot(object, object)
    def _deliver(self, method: Any, args: tuple[object, ...]) -> None:
        if isValid(method.__self__):
            method(*args)


_get_dispatcher = cache(_GuiDispatcher)


class Job(QObject):
    """Run one background task. All signals are emitted in the GUI thread; ``slow`` after 600 ms."""

    finished = Signal(object)
    failed = Signal(object)
    cancelled = Signal()
    progressed = Signal(int, int, str)
    slow = Signal()
    paused = Signal()  # it waits for the answer to a question
    ended = Signal()

    def __init__(self, work: Work, *, lane: Lane = "database", title: str = "", parent: QObject | None = None) -> None:
        super().__init__(parent)
        self.title = title
        self.lane = lane
        self.is_awaited = True  # False once its progress is hidden
        self.closing_warning = ""  # if set, the window shows it and asks before it closes and stops this job
        # Gets the answer to a question that stopped the work, and returns False if the user gives up instead.
        self.obtain_answer: Callable[[ActionQuestion | ChoiceQuestion], bool] | None = None
        self._work: Work | None = work
        self._listeners: tuple[object, ...] = ()
        self._send = _get_dispatcher().sent.emit
        self._progress = Progress(lambda *args: self._send(self._report, args))

        self._slow_timer = QTimer(self)
        self._slow_timer.setSingleShot(True)
        self._slow_timer.setInterval(SLOW_MS)
        self._slow_timer.timeout.connect(self.slow)

    def cancel(self) -> None:
        """Request cancellation. The job emits ``cancelled`` at its next progress report."""
        self._progress.cancel()

    def hide_progress(self) -> None:
        """Suppress the ``slow`` signal, for a job that the user is not waiting for."""
        self.is_awaited = False
        self._slow_timer.stop()

    def retain_listeners(self, *listeners: object) -> None:
        """Keep references to callbacks, because Qt does not keep receivers that are not QObjects alive."""
        self._listeners = listeners

    def start(self, pool: QThreadPool) -> None:
        """Queue the job in a thread pool. Called by the runner."""
        self._pool = pool
        self._slow_timer.start()
        pool.start(self._run)

    def _run(self) -> None:
        work = self._work
        assert work is not None
        try:
            if self._progress.is_cancelled:
                raise OperationCancelledError
            result: object = work(self._progress)
        except BaseException as error:
            # Drop this frame from the traceback, so that a stored error does not keep the deleted job alive.
            trace = error.__traceback__
            self._send(self._end, (None, error.with_traceback(trace.tb_next if trace is not None else None)))
        else:
            self._send(self._end, (result, None))

    def _report(self, done: int, total: int, text: str) -> None:
        self.progressed.emit(done, total, text)

    def _end(self, result: object, error: BaseException | None) -> None:
        self._slow_timer.stop()
        if isinstance(error, UnansweredQuestionError) and self.obtain_answer is not None:
            self.paused.emit()
            # The same job runs again, so that the forms and buttons that wait for it see only one end.
            if not self._progress.is_cancelled and self.obtain_answer(error.question):
                self.start(self._pool)
                return
            error = OperationCancelledError()

        self._work = None
        try:
            if error is None:
                self.finished.emit(result)
            elif isinstance(error, OperationCancelledError):
                self.cancelled.emit()
            else:
                if isinstance(error, InfrastructureError):
                    logger.warning("a job met a system failure", exc_info=error)
                else:
                    logger.info("a job failed", exc_info=error)
                self.failed.emit(error)
        finally:
            self.ended.emit()


class JobRunner(QObject):
    """Run jobs in two thread pools: one thread for the ``database`` lane, two for ``files``.

    Jobs of the ``background`` lane join the database queue one at a time, so that other jobs wait for one at most.
    """

    submitted = Signal(object)
    idle = Signal()

    def __init__(self, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self._jobs: list[Job] = []
        self._background_job: Job | None = None
        self._pools: dict[str, QThreadPool] = {}
        for lane, threads in (("database", 1), ("files", 2)):
            pool = QThreadPool(self)
            pool.setMaxThreadCount(threads)
            self._pools[lane] = pool

    def submit(
        self,
        work: Work,
        *,
        lane: Lane = "database",
        title: str = "",
        on_done: Callable[[Any], Any] | None = None,
        on_failed: Callable[[Any], Any] | None = None,
        on_cancelled: Callable[[], Any] | None = None,
    ) -> Job:
        """Run ``work(progress)`` in ``lane`` and return its job.

        The callbacks run in the GUI thread; pass bound methods of QObjects.
        """
        job = Job(work, lane=lane, title=title, parent=self)
        job.retain_listeners(on_done, on_failed, on_cancelled)

        if on_done is not None:
            job.finished.connect(on_done)
        if on_failed is not None:
            job.failed.connect(on_failed)
        if on_cancelled is not None:
            job.cancelled.connect(on_cancelled)
        job.ended.connect(self._on_job_ended)

        self._jobs.append(job)
        self.submitted.emit(job)
        if lane != "background":
            job.start(self._pools[lane])
        elif self._background_job is None:
            self._start_next_background_job()
        return job

    def pending(self) -> int:
        """Return the number of queued and running jobs."""
        return len(self._jobs)

    def call_when_database_idle(self, callback: Callable[[], Any]) -> None:
        """Call ``callback`` once all database jobs have ended, including those that they trigger."""
        waiting = [job for job in self._jobs if job.lane != "files"]
        if waiting:
            waiting[-1].ended.connect(lambda: self.call_when_database_idle(callback))
        else:
            callback()

    def jobs(self) -> tuple[Job, ...]:
        """Return the queued and running jobs."""
        return tuple(self._jobs)

    def wait_idle(self, timeout_ms: int = 30_000) -> bool:
        """Process events until all jobs have ended; return False on timeout."""
        if not self._jobs:
            return True

        loop = QEventLoop()
        self.idle.connect(loop.quit)
        limit = QTimer()
        limit.setSingleShot(True)
        limit.timeout.connect(loop.quit)
        limit.start(timeout_ms)
        loop.exec()
        return not self._jobs

    def cancel_all(self) -> None:
        """Ask every job to stop."""
        for job in self._jobs:
            job.cancel()

    def close(self) -> bool:
        """Cancel all jobs and wait for them to end; return False on timeout."""
        self.cancel_all()
        done = self.wait_idle()
        for pool in self._pools.values():
            pool.waitForDone(1000)
        QCoreApplication.sendPostedEvents()
        return done

    def finish_unattended(self, timeout_ms: int = 30_000) -> None:
        """Finish the jobs, and those that they trigger, without the event loop. A question cancels its job."""
        waited: tuple[Job, ...] = ()
        while waited != self.jobs():  # a job that is already waiting in a dialog never ends
            waited = self.jobs()
            for job in waited:
                job.obtain_answer = lambda _question: False
            for pool in self._pools.values():
                pool.waitForDone(timeout_ms)
            QCoreApplication.sendPostedEvents(_get_dispatcher(), QEvent.Type.MetaCall)

    def _start_next_background_job(self) -> None:
        self._background_job = next((job for job in self._jobs if job.lane == "background"), None)
        if self._background_job is not None:
            self._background_job.start(self._pools["database"])

    def _on_job_ended(self) -> None:
        job = self.sender()
        if isinstance(job, Job) and job in self._jobs:
            self._jobs.remove(job)
            job.deleteLater()
            if job is self._background_job:
                self._start_next_background_job()
        if not self._jobs:
            self.idle.emit()
