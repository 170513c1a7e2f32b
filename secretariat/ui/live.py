"""What a view shows of the association: read away from the window, and read again whenever it has become old."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any, TypeVar

from PySide6.QtCore import QEvent, QObject, QTimer
from PySide6.QtWidgets import QWidget

from secretariat.base.errors import Refusal
from secretariat.base.progress import Progress
from secretariat.store.changes import Changes
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.pause import pause

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.ui.jobs import Job

T = TypeVar("T")


class Live(QObject):
    """Shows the answer to one question of a view. A change of a table that the answer came from asks it again.

    A view that is hidden asks when it is shown. An answer that comes after another question is dropped.
    """

    # While Python collects a window, Qt still tells what is left of it that it is hidden.
    _job: Job | None = None
    _is_old = False

    def __init__(
        self,
        view: QWidget,
        context: UiContext,
        read: Callable[[Application], T] | None = None,
        show: Callable[[T], object] | None = None,
    ) -> None:
        """``read(app)`` is asked when the view is first shown; where it depends on a choice, it is given to ask()."""
        super().__init__(view)
        self._view, self._context = view, context
        self._read: Callable[[Application], Any] | None = read
        self._show: Callable[[Any], object] | None = show
        self._on_refused: Callable[[Refusal], object] | None = None
        self._later: QTimer | None = None
        self._asked = 0  # counts the questions: only the answer to the last one is shown
        self._tables: frozenset[str] = frozenset()
        self._wish: Callable[[], object] | None = None
        self._meanwhile: list[Changes] = []  # what was changed while the answer was on its way
        self._is_old = read is not None
        # What an action has shown already, faster than by asking: such a change asks nothing.
        self.is_known: Callable[[Changes], bool] = lambda _changes: False
        self._is_ahead = False  # after such a change, the answer may come from tables that were not read for it
        # A smaller question that brings what is shown up to date after a change, where there is one.
        self.shorter: Callable[[Changes], Callable[[Application], Any] | None] = lambda _changes: None
        self.is_shown: Callable[[], bool] = view.isVisible
        context.feed.changed.connect(self._hear)
        view.installEventFilter(self)

    def ask(
        self,
        read: Callable[[Application], T],
        show: Callable[[T], object],
        *,
        on_refused: Callable[[Refusal], object] | None = None,
    ) -> None:
        """Ask another question: ``read(app)`` in the database lane; each answer goes to ``show``."""
        self._read, self._show, self._on_refused = read, show, on_refused
        self.again()

    def forget(self) -> None:
        """Nothing is shown any more: ask nothing, and drop the answer that is on its way."""
        self._read, self._is_old = None, False
        self._drop()

    def freshen(self) -> None:
        """Ask once more, if what is shown is old."""
        if self._is_old:
            self.again()

    def when_shown(self, call: Callable[[], object]) -> None:
        """Call once the answer is shown, unless something else is wished for meanwhile, or the page is left."""
        if self._job is None and not self._is_old:
            call()
        else:
            self._wish = call

    def refresh(self) -> None:
        """Take what is shown for old."""
        if self._read is not None:
            self._become_old()

    def again(self, shorter: Callable[[Application], Any] | None = None) -> None:
        """Ask once more, whether anything changed or not; a ``shorter`` question may give the same answer."""
        app, read = self._context.app, shorter or self._read
        if app is None or read is None:
            return
        self._drop()
        self._is_old = self._is_ahead = False
        asked, tables = self._asked, set(self._tables if shorter else ())

        def work(progress: Progress) -> Any:
            with app.store.readings.noted(progress, tables):
                return read(app)

        def answer(show: Callable[[Any], object] | None, found: Any) -> None:
            if asked == self._asked:
                self._job, self._tables, self._is_old = None, frozenset(tables), False
                if show is not None:
                    show(found)
                wish, self._wish = self._wish, None
                if wish is not None and not isinstance(found, Refusal):
                    wish()
                self._catch_up()

        def fail() -> None:
            if asked == self._asked and self._job is not None:
                self._job, self._tables, self._is_old = None, frozenset(tables), True

        self._job = act(
            self._context,
            work,
            owner=self,
            on_done=lambda found: answer(self._show, found),
            on_refused=lambda refusal: answer(self._on_refused or self._say, refusal),
        )
        self._job.ended.connect(fail)

    def come_last(self) -> None:
        """After a change, ask behind the other views: nobody waits for a count in a tab or on a card."""
        self._later = pause(self, 0, self.freshen)

    def _say(self, refusal: Refusal) -> None:
        self._context.notify(str(refusal), kind="refused")

    def _drop(self) -> None:
        self._asked += 1
        self._meanwhile.clear()
        job, self._job = self._job, None
        if job is not None:
            job.cancel()

    def _hear(self, changes: Changes) -> None:
        if self._read is None:
            return
        if self.is_known(changes):
            self._is_ahead = True
        elif self._job is not None:
            self._meanwhile.append(changes)
        elif self._is_outdated_by(changes):
            self._become_old(None if self._is_old or self._is_ahead else self.shorter(changes))

    def _is_outdated_by(self, changes: Changes) -> bool:
        return self._is_ahead or changes.outdates(self._tables)

    def _catch_up(self) -> None:
        meanwhile, self._meanwhile = self._meanwhile, []
        if any(map(self._is_outdated_by, meanwhile)):
            self._become_old()

    def _become_old(self, shorter: Callable[[Application], Any] | None = None) -> None:
        self._is_old = True
        if not self.is_shown():
            return
        if self._later is None:
            self.again(shorter)
        else:
            self._later.start()

    def eventFilter(self, _watched: QObject, event: QEvent) -> bool:
        if event.type() == QEvent.Type.Show:
            self.freshen()
        elif event.type() == QEvent.Type.Hide and self._job is not None and not self.is_shown():
            # Nobody waits for the answer: what is asked next comes first.
            self._drop()
            self._is_old, self._wish = True, None
        return False
