"""Run outbox operations for the « Courrier » screens."""

from __future__ import annotations

from collections.abc import Callable, Collection
from datetime import date
from functools import partial
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.i18n import _, ngettext
from secretariat.features.mail.letter_reprinting import print_letters, print_resent_letters
from secretariat.features.mail.rows import MailingRow, MessageRow
from secretariat.features.mail.rules import SEND_DELAY_S, MessageState
from secretariat.features.mail.ui.composer.footer_text import format_queued_notice
from secretariat.features.members.commands import EditContact, EditMember
from secretariat.features.members.rows import MemberDetail
from secretariat.features.members.rules import Channel
from secretariat.ui.actions import act
from secretariat.ui.context import Notice, UiContext
from secretariat.ui.pdf_preview_and_printing import PdfWriteFunction, preview_print

if TYPE_CHECKING:
    from secretariat.ui.background_jobs import Job


class MailingActions(QObject):
    """Call the outbox service in the background; the notice bar reports the results."""

    def __init__(self, context: UiContext, page: QWidget) -> None:
        super().__init__(page)
        self._context, self._page = context, page

    def _run(self, work: Callable[[Application], Any]) -> Job:
        app = self._context.opened
        return act(self._context, lambda _progress: work(app), owner=self)

    def pause(self, mailing_id: int) -> None:
        """Pause a mailing; the e-mail in transmission is completed."""
        self._run(lambda app: app.outbox.pause(mailing_id))

    def resume(self, mailing_id: int) -> None:
        """Resume sending a paused mailing."""
        self._run(lambda app: app.outbox.resume(mailing_id))

    def cancel_remaining(self, mailing: MailingRow) -> None:
        """Cancel a mailing's unsent messages, asking first if letters may already have been posted."""
        letters = mailing.letters.get(MessageState.PRINTED, 0)
        warning = ngettext(
            "{count} letter is not noted as posted: it is given up too. If it is in the letter box, note that first.",
            "{count} letters are not noted as posted: they are given up too. If they are in the letter box, note that"
            " first.",
            letters,
        )
        title = _("Do not send the rest of “{title}”?", title=mailing.title)
        if not letters or self._context.ask(self._page, title, warning, verb=_("Do not send the rest")):
            self._run(lambda app: app.outbox.cancel_remaining(mailing.id))

    def stop_retrying(self, message_id: int) -> None:
        """Stop retrying an e-mail that was deferred, for example by a full mailbox."""
        self._run(lambda app: app.outbox.stop_retrying(message_id))

    def withdraw_letters(self, message_ids: Collection[int]) -> None:
        """Mark printed letters as not to be posted."""
        self._run(lambda app: app.outbox.withdraw_letters(message_ids))

    def withdraw(self, mailing_id: int) -> None:
        """Withdraw a mailing of which nothing was sent yet."""
        self._run(lambda app: app.outbox.withdraw(mailing_id))

    def mark_sent(self, mailing_id: int, on: date | None = None, message_ids: Collection[int] | None = None) -> None:
        """Record a mailing's letters and drafts as sent; by default all of them, today."""
        self._run(lambda app: app.outbox.mark_sent(mailing_id, on=on, message_ids=message_ids))

    def resend(self, messages: Collection[MessageRow]) -> None:
        """Resend messages to the current addresses after a short delay, and preview any letters for printing."""
        job = self._run(lambda app: _resend(app, messages))
        job.finished.connect(self._show_countdown)
        letters = [message for message in messages if message.channel.is_posted]
        if letters:
            job.finished.connect(partial(self._preview_resent_letters, letters[0]))

    def send_by_post(self, message: MessageRow) -> None:
        """Resend a failed e-mail as a paper letter and open its print preview."""
        job = self._run(lambda app: app.outbox.resend([message.id], by_post=True))
        job.finished.connect(partial(self._preview_resent_letters, message))

    def _show_countdown(self, result: tuple[int, int | None]) -> None:
        emails, entry_id = result
        if emails:
            text_at = partial(format_queued_notice, emails, 0)
            self._context.notices.posted.emit(
                Notice(
                    text=text_at(SEND_DELAY_S),
                    is_undoable=True,
                    action=_("Hold back"),
                    seconds=SEND_DELAY_S,
                    text_at=text_at,
                    on_action=lambda: self._run(lambda app: app.undo(entry_id)),
                )
            )

    def _preview_resent_letters(self, letter: MessageRow, _result: object) -> None:
        app = self._context.opened
        self._preview(
            letter.title, lambda target, progress: print_resent_letters(app, letter.mailing_id, target, progress)
        )

    def print_letters(self, mailing: MailingRow) -> None:
        """Reopen the print preview of a mailing's unposted letters."""
        app = self._context.opened
        self._preview(mailing.title, lambda target, progress: print_letters(app, mailing.id, target, progress))

    def _preview(self, title: str, work: PdfWriteFunction) -> None:
        waiting = _("Writing the letters")
        preview_print(self._context, self, work, title=title, file_name=f"{title}.pdf", progress_title=waiting)


def _resend(app: Application, messages: Collection[MessageRow]) -> tuple[int, int | None]:
    """Requeue messages and return (number of queued e-mails, id of the journal entry to undo)."""
    ids = {message.id for message in messages}
    app.outbox.resend(ids)
    entry_id = app.undo_log.next_undo()
    rows = [
        row for mailing_id in {message.mailing_id for message in messages} for row in app.outbox.messages(mailing_id)
    ]
    return sum(row.replaces_id in ids and row.state is MessageState.WAITING for row in rows), entry_id


def build_address_correction(
    message: MessageRow, detail: MemberDetail, values: dict[str, str]
) -> EditMember | EditContact:
    """Build the command that corrects a failed message's address on the member or contact.

    Raises ``ValidationError``.
    """
    if message.channel is not Channel.EMAIL:
        return EditMember(party_id=detail.id, version=detail.version, **values)
    for contact in detail.contacts:
        if contact.email == (message.present_address or message.address):
            return EditContact(contact_id=contact.id, version=contact.version, **values)
    return EditMember(party_id=detail.id, version=detail.version, **values)


def save_address_correction(app: Application, command: EditMember | EditContact) -> None:
    """Save the corrected address of a member or contact. Runs on the database lane."""
    if isinstance(command, EditContact):
        app.members.edit_contact(command)
    else:
        app.members.edit_member(command)
