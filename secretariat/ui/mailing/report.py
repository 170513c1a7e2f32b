"""E-mails that somebody drops on the window: a failure report, or the answer of who wants no more letters."""

from __future__ import annotations

from pathlib import Path

from secretariat.base.databases import read_chosen
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _
from secretariat.base.progress import Progress
from secretariat.directory.places import OneMailing
from secretariat.mailing.rows import MessageRow
from secretariat.newsletter.rows import EndedConsent
from secretariat.ui.act import act
from secretariat.ui.context import UiContext

_LARGEST = 64 * 1024 * 1024


def take_report(context: UiContext, file: Path) -> None:
    """Read it, and show whom a report is about; what an answer ended is told by the notice of the action."""
    app = context.opened

    def read(_progress: Progress) -> MessageRow | EndedConsent | None:
        if file.suffix.casefold() != ".eml":
            raise Refusal(
                N_(
                    "Outlook kept this message in a form of its own: forward it to yourself as an attachment, "
                    "then drop the attachment here."
                )
            )
        try:
            content = read_chosen(file, _LARGEST)
        except OSError as error:
            raise Refusal(N_("“{name}” is no longer there: it was moved or deleted."), name=file.name) from error
        if len(content) > _LARGEST:
            return None
        return app.outbox.take_report(content) or app.newsletter.take_answer(content)

    def done(found: MessageRow | EndedConsent | None) -> None:
        if isinstance(found, MessageRow):
            context.go_to(OneMailing(found.mailing_id))
        elif found is None:
            said = _("“{name}” tells of no message that was sent from here.", name=file.name)
            context.notify(said, kind="refused")

    act(context, read, on_done=done)
