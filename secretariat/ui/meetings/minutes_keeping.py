"""What is typed into minutes is kept at each pause; what another seat types comes in, paragraph by paragraph."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import QObject, Signal

from secretariat.base.errors import Refusal
from secretariat.meetings.writing.rules.joining import Joined, joined
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.jobs import Job
from secretariat.ui.pause import pause
from secretariat.ui.widgets.form import BEFORE

PAUSE_MS = 500


class MinutesKeeper(QObject):
    """The text of one meeting between the page and the file; what cannot be kept there stays on this computer.

    ``changed`` when ``text`` is another than the page shows, or was kept; ``clashed`` gives a paragraph that both
    changed.
    """

    changed = Signal()
    clashed = Signal(object)

    def __init__(self, context: UiContext, meeting_id: int, typed: Callable[[], str], parent: QObject) -> None:
        super().__init__(parent)
        self._context, self._app, self._meeting_id = context, context.opened, meeting_id
        self._typed = typed
        self._name = f"minutes:{meeting_id}"
        self.kept: str | None = None  # what the file held when it was last heard of
        self._text = self._shown = ""
        self._is_edited = self.is_waiting = self.has_failed = False
        self._job: Job | None = None
        self._asked = 0
        self._pause = pause(self, PAUSE_MS, self.keep)

    @property
    def text(self) -> str:
        """All that is kept, with all that was typed since."""
        if self._is_edited:
            typed, self._is_edited = self._typed(), False
            if typed != self._shown:
                self._text, self._shown, self.is_waiting = typed, typed, True
        return self._text

    @property
    def is_busy(self) -> bool:
        """Whether something that was typed is not in the file yet."""
        return self._is_edited or self.is_waiting or self._job is not None

    def shown_as(self, text: str) -> None:
        """The page shows the text so, with the facts of now: that is nothing to keep."""
        self._shown = text

    def edited(self) -> None:
        """A key was typed."""
        self._is_edited = True
        self._pause.start()

    def replace(self, text: str) -> None:
        """Another text is wanted than the page shows."""
        self._text, self._is_edited, self.is_waiting = text, False, True
        self.changed.emit()
        self.keep()

    def hear(self, kept: str) -> None:
        """The file holds this text. While one's own is on its way, its answer tells."""
        if self.kept is None:
            self.kept = self._text = kept
            if (draft := self._context.drafts.get(self._name)) is not None:
                self._take(joined(draft.get(BEFORE, {}).get("body", kept), draft.get("body", ""), kept))
                self.is_waiting = True
                self._pause.start()
        elif self._job is None and kept != self.kept:
            mine = self.text
            self._take(joined(self.kept, mine, kept) if self.is_waiting else Joined(text=kept))
            self.kept = kept
        self.changed.emit()

    def keep(self) -> None:
        """Keep what was typed, now."""
        self._pause.stop()
        sent, before = self.text, self.kept
        if before is None or self._job is not None:
            return
        if not self.is_waiting:
            self.changed.emit()
            return
        self.is_waiting, self._asked = False, self._asked + 1
        asked, writing = self._asked, self._app.writing

        def work(_progress: object) -> Joined | None:
            # « Try again » on an older text would bring it back.
            return writing.keep_text(self._meeting_id, before, sent) if asked == self._asked else None

        self._job = act(self._context, work, on_done=partial(self._done, sent), on_refused=self._refused, owner=self)
        self._job.ended.connect(self._ended)

    def leave(self) -> None:
        """The page is left, maybe with the program: what is not kept yet survives whatever happens to it."""
        self._keep_here()
        self.keep()

    def _keep_here(self) -> None:
        text = self.text
        if self.kept is not None and self.is_busy:
            self._context.drafts.keep(self._name, {"body": text, BEFORE: {"body": self.kept}})

    def _take(self, both: Joined) -> None:
        self._text = both.text
        for clash in both.clashes:
            self.clashed.emit(clash)

    def _done(self, sent: str, kept: Joined | None) -> None:
        if kept is None:
            return
        self._job, self.has_failed = None, False
        both = joined(sent, self.text, kept.text)
        self.kept, self.is_waiting = kept.text, both.text != kept.text
        self._take(Joined(text=both.text, clashes=(*kept.clashes, *both.clashes)))
        if not self.is_waiting:
            self._context.drafts.forget(self._name)
        elif self._context.drafts.get(self._name) is not None:
            self._keep_here()
        self.changed.emit()
        if self.is_waiting and not self._pause.isActive():
            self.keep()

    def _refused(self, refusal: Refusal) -> None:
        self._context.notify(str(refusal), kind="warning")

    def _ended(self) -> None:
        if self._job is not None and self._job is self.sender():  # without an answer
            self._job, self.is_waiting, self.has_failed = None, True, True
            self._keep_here()
            self.changed.emit()
