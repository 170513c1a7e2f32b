"""What every screen is given: the application, the runner of jobs, the feed, the theme and the notices."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, tzinfo
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any, Literal

from PySide6.QtCore import QObject, Qt, Signal

from secretariat.directory.places import Place
from secretariat.ui.drafts import Drafts
from secretariat.ui.jobs import JobRunner
from secretariat.ui.theme import Theme

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.ui.mailing.postman import Postman


class Feed(QObject):
    """``changed`` gives each ``Changes`` (``.tables``: name → ids, ``.label``) in the GUI thread."""

    changed = Signal(object)
    _posted = Signal(object)

    def __init__(self, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self._posted.connect(self.changed, Qt.ConnectionType.QueuedConnection)

    def post(self, changes: object) -> None:
        """Announce a change; may be called from any thread, so it can be given to the application as listener."""
        self._posted.emit(changes)


NoticeKind = Literal["done", "refused", "warning"]


@dataclass(frozen=True, slots=True, kw_only=True)
class Notice:
    """One sentence for the notice bar; warnings stay until closed, the others leave after ten seconds.

    ``refused`` is what was asked for and cannot be: there is nothing to answer.

    ``written`` is the file that it speaks of: its folder can be opened.

    One that counts down ``seconds`` says each time ``text_at`` them; until then Ctrl+Z, too, does its action.
    """

    text: str
    kind: NoticeKind = "done"
    is_undoable: bool = False
    action: str = ""
    on_action: Callable[[], Any] | None = None
    written: Path | None = None
    seconds: int = 0
    text_at: Callable[[int], str] | None = None


class NoticeBoard(QObject):
    """Where screens pin notices; the window listens to ``posted``."""

    posted = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self.quiet: set[str] = set()  # the operations of which nothing is said
        self.has_entailed = False  # the notice of the last action told what follows from it: no other replaces it


def _ask_open(*arguments: Any, **options: Any) -> Path | None:
    # The dialogs are loaded at the first question: the window does not wait for them.
    from secretariat.ui.dialogs.files import ask_open_file

    return ask_open_file(*arguments, **options)


def _ask_save(*arguments: Any, **options: Any) -> Path | None:
    from secretariat.ui.dialogs.files import ask_save_file

    return ask_save_file(*arguments, **options)


def _ask(*arguments: Any, **options: Any) -> bool:
    from secretariat.ui.dialogs.question import ask_question

    return ask_question(*arguments, **options)


@dataclass(kw_only=True)
class UiContext:
    """Shared by all screens of one window; ``app`` is ``None`` on the welcome page."""

    app: Application | None = None
    runner: JobRunner
    feed: Feed
    theme: Theme
    settings: Any = None
    zone: tzinfo | None = None  # the association's, in which every hour is said
    drafts: Drafts = field(default_factory=Drafts)
    notices: NoticeBoard = field(default_factory=NoticeBoard)
    ask_open: Callable[..., Path | None] = _ask_open
    ask_save: Callable[..., Path | None] = _ask_save
    ask: Callable[..., bool] = _ask
    go_to: Callable[[Place], None] = lambda _place: None

    @property
    def opened(self) -> Application:
        """The association that is open, for what is only shown on one."""
        assert self.app is not None
        return self.app

    @cached_property
    def postman(self) -> Postman:
        """What sends e-mails while the window is open."""
        from secretariat.ui.mailing.postman import Postman

        return Postman(self, self.runner)

    def local(self, at: datetime) -> datetime:
        """An instant as the clocks of the association show it, whatever those of this computer do."""
        return at.astimezone(self.zone)

    def today(self) -> date:
        """The day of the association, whatever the clock of this computer says."""
        return self.local(self.app.clock.now() if self.app is not None else datetime.now(UTC)).date()

    def notify(
        self,
        text: str,
        *,
        undo: bool = False,
        kind: NoticeKind = "done",
        action: str = "",
        on_action: Callable[[], Any] | None = None,
        written: Path | None = None,
    ) -> None:
        """Say what was done (with « Annuler » if ``undo``), or warn; ``action`` names one thing to do about it.

        « Ouvrir le dossier » is offered for a file that was ``written``.
        """
        self.notices.posted.emit(
            Notice(text=text, kind=kind, is_undoable=undo, action=action, on_action=on_action, written=written)
        )


def make_context(parent: QObject, theme: Theme, app: Application | None = None, settings: Any = None) -> UiContext:
    """A context whose parts live as long as ``parent``."""
    return UiContext(app=app, runner=JobRunner(parent), feed=Feed(parent), theme=theme, settings=settings)
