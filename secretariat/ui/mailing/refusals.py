"""Looks for refusals in the mailboxes that may be read: soon after e-mails left, and now and then."""

from __future__ import annotations

import sys
from collections.abc import Mapping
from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, Signal

from secretariat.base.errors import EnvironmentFault, Refusal
from secretariat.base.formats import enumeration
from secretariat.base.i18n import _, ngettext
from secretariat.directory.places import OneMailing
from secretariat.newsletter.phrases import ENDED
from secretariat.ui.jobs import Job, JobRunner
from secretariat.ui.pause import pause

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.application.refusals import CameBack
    from secretariat.ui.context import UiContext

_SOON_MS, _OFTEN_MS = 60_000, 900_000


class RefusalsWatch(QObject):
    """``troubles`` tells why an address cannot be read; ``changed`` when that is no longer the same."""

    changed = Signal()

    def __init__(self, context: UiContext, runner: JobRunner) -> None:
        super().__init__(runner)
        self._context, self._runner = context, runner
        self._job: Job | None = None
        self._clock = pause(self, _OFTEN_MS, self.look)
        self.troubles: Mapping[str, str] = {}

    def look_soon(self) -> None:
        """E-mails have left: most refusals come within a minute."""
        self._clock.start(_SOON_MS)

    @property
    def is_soon(self) -> bool:
        return self._clock.isActive() and self._clock.interval() == _SOON_MS

    def look(self) -> None:
        """Look now, unless nobody allows it, then again in a quarter of an hour."""
        app = self._context.app
        if app is None or app.store.is_read_only or not any(account.incoming for account in app.accounts()):
            return
        self._clock.start(_OFTEN_MS)
        if self._job is None:
            self._job = self._runner.submit(
                app.mail_reader.read, lane="files", on_done=partial(self._say, app), on_failed=self._fail
            )
            self._job.ended.connect(self._end)

    def stop(self) -> None:
        """The association is being closed."""
        self._clock.stop()
        self.troubles = {}

    def _say(self, app: Application, found: CameBack) -> None:
        if app is not self._context.app:
            return  # it was closed meanwhile
        for ended in found.ended:
            self._context.notify(_(ENDED[ended.purpose], name=enumeration(ended.names)))
        if found.messages:
            first, *others = found.messages
            said = ngettext(
                "The e-mail to {name} came back",
                "{count} e-mails came back, the first from {name}",
                1 + len(others),
                name=first.name,
            )
            see = partial(self._context.go_to, OneMailing(first.mailing_id))
            self._context.notify(said, kind="warning", action=_("See"), on_action=see)
        if found.troubles != self.troubles:
            self.troubles = found.troubles
            self.changed.emit()

    def _fail(self, error: BaseException) -> None:
        if not isinstance(error, (EnvironmentFault, Refusal)):  # the next look may go better
            sys.excepthook(type(error), error, error.__traceback__)

    def _end(self) -> None:
        self._job = None
