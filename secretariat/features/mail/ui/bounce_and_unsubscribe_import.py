"""Import an e-mail file dropped on the window: a bounce report or an unsubscribe reply."""

from __future__ import annotations

from pathlib import Path

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.lock_preserving_file_reads import read_user_file
from secretariat.core.progress import Progress
from secretariat.core.routes import MailingRoute
from secretariat.features.mail.rows import MessageRow
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext

_MAX_FILE_BYTES = 64 * 1024 * 1024


def import_dropped_email(context: UiContext, file: Path) -> None:
    """Record the bounce or opt-out in an ``.eml`` file, in the background.

    A bounce opens its mailing; an opt-out is reported by the notice of the action.
    """
    app = context.opened

    def read(_progress: Progress) -> MessageRow | str:
        if file.suffix.casefold() != ".eml":
            raise UserError(
                N_(
                    "Outlook kept this message in a form of its own: forward it to yourself as an attachment, "
                    "then drop the attachment here."
                )
            )
        try:
            content = read_user_file(file, _MAX_FILE_BYTES)
        except OSError as error:
            raise UserError(N_("“{name}” is no longer there: it was moved or deleted."), name=file.name) from error
        if len(content) > _MAX_FILE_BYTES:
            return ""
        return app.outbox.import_bounce_report(content) or app.outbox.import_unsubscribe_reply(content)

    def on_done(result: MessageRow | str) -> None:
        if isinstance(result, MessageRow):
            context.go_to(MailingRoute(result.mailing_id))
        elif not result:
            message = _("“{name}” tells of no message that was sent from here.", name=file.name)
            context.notify(message, kind="refused")

    act(context, read, on_done=on_done)
