"""Record bounces and unsubscribe replies, from the mailboxes or from a file dropped on the window."""

from __future__ import annotations

import sys
from collections.abc import Mapping
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, Signal

from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.lock_preserving_file_reads import read_user_file
from secretariat.core.progress import Progress
from secretariat.features.mail.routes import MailingRoute
from secretariat.features.mail.rows import MessageRow
from secretariat.ui.actions import act
from secretariat.ui.background_jobs import Job, JobRunner
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.features.mail.mailbox_scanner import MailboxScanResult

_AFTER_SENDING_MS = 60_000
_POLL_INTERVAL_MS = 900_000
_MAX_FILE_BYTES = 64 * 1024 * 1024


class BounceWatcher(QObject):
    """Poll mailboxes in the background and notify the user of bounces and opt-outs.

    ``errors`` maps each unreadable address to the reason; ``changed`` is emitted when that mapping changes.
    """

    changed = Signal()

    def __init__(self, context: UiContext, runner: JobRunner) -> None:
        super().__init__(runner)
        self._context = context
        self._runner = runner
        self._job: Job | None = None
        self._timer = make_debounce_timer(self, _POLL_INTERVAL_MS, self.poll)
        self.errors: Mapping[str, str] = {}

    def poll_soon(self) -> None:
        """Schedule a poll in one minute, because most bounces arrive within a minute of sending."""
        self._timer.start(_AFTER_SENDING_MS)

    def poll(self) -> None:
        """Read the mailboxes now and schedule the next poll in 15 minutes.

        Does nothing if no writable file is open or no account allows reading incoming mail.
        """
        app = self._context.app
        if (
            app is None
            or app.store.is_read_only
            or not any(account.incoming for account in app.list_usable_mail_accounts())
        ):
            return
        self._timer.start(_POLL_INTERVAL_MS)
        if self._job is None and app.store.may_do_upkeep:
            self._job = self._runner.submit(
                app.mail_reader.read, lane="files", on_done=partial(self._on_polled, app), on_failed=self._on_failed
            )
            self._job.ended.connect(self._on_job_ended)

    def stop(self) -> None:
        """Stop polling and clear the errors, when the association file is closed."""
        self._timer.stop()
        self.errors = {}

    def _on_polled(self, app: Application, result: MailboxScanResult) -> None:
        if app is not self._context.app:
            return  # The association file was closed during the poll.

        for notice in result.opt_outs:
            self._context.notify(notice)
        if result.messages:
            first = result.messages[0]
            message = ngettext(
                "The e-mail to {name} bounced",
                "{count} e-mails bounced, including the one to {name}",
                len(result.messages),
                name=first.name,
            )
            open_mailing = partial(self._context.go_to, MailingRoute(first.mailing_id))
            self._context.notify(message, kind="warning", action=_("See"), on_action=open_mailing)

        if result.errors != self.errors:
            self.errors = result.errors
            self.changed.emit()

    def _on_failed(self, error: BaseException) -> None:
        if not isinstance(error, (InfrastructureError, UserError)):  # The next poll may succeed.
            sys.excepthook(type(error), error, error.__traceback__)

    def _on_job_ended(self) -> None:
        self._job = None


def import_dropped_email(context: UiContext, file: Path) -> None:
    """Record the bounce or opt-out in an ``.eml`` file, in the background.

    A bounce opens its mailing; an opt-out is reported by the notice of the action.
    """
    app = context.opened

    def read(_progress: Progress) -> MessageRow | str:
        """Return the bounced message, or the notice of an opt-out; an empty string for any other e-mail."""
        if file.suffix.casefold() != ".eml":
            raise UserError(
                N_(
                    "This Outlook format cannot be read. Forward the message to yourself as an attachment, then drop "
                    "the attachment here."
                )
            )

        try:
            content = read_user_file(file, _MAX_FILE_BYTES)
        except OSError as error:
            raise UserError(N_("“{name}” was moved or deleted."), name=file.name) from error
        if len(content) > _MAX_FILE_BYTES:
            return ""
        return app.outbox.import_bounce_report(content) or app.outbox.import_unsubscribe_reply(content)

    def on_done(result: MessageRow | str) -> None:
        if isinstance(result, MessageRow):
            context.go_to(MailingRoute(result.mailing_id))
        elif not result:
            message = _("“{name}” is not about an e-mail sent by Secrétariat.", name=file.name)
            context.notify(message, kind="refused")

    act(context, read, on_done=on_done)
