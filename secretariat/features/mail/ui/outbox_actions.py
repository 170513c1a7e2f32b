"""Act on mailings: resend, pause, withdraw or print them."""

from __future__ import annotations

from collections.abc import Callable, Collection
from functools import partial
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.features.mail.letter_reprinting import print_letters, print_resent_letters
from secretariat.features.mail.rows import MailingRow, MessageRow
from secretariat.features.mail.rules.message_states import SEND_DELAY_S, MessageState
from secretariat.features.mail.ui.outdated_mailing import show_refusal
from secretariat.features.mail.ui.send_summary_text import format_queued_notice
from secretariat.features.mail.ui.shared.background_sender import BackgroundMailSender
from secretariat.ui.actions import act
from secretariat.ui.context import Notice, UiContext
from secretariat.ui.pdf_output import PdfWriteFunction, preview_print
from secretariat.ui.permissions import needs

if TYPE_CHECKING:
    from secretariat.ui.background_jobs import Job


class MailingActions(QObject):
    """Call the outbox service in the background; the notice bar reports the results."""

    def __init__(self, context: UiContext, page: QWidget) -> None:
        super().__init__(page)
        self._context = context
        self._page = page

    def _run(self, work: Callable[[Application], Any]) -> Job:
        app = self._context.opened
        return act(self._context, lambda _progress: work(app), owner=self)

    @needs(Permission.COMMON)
    def pause(self, mailing_id: int) -> None:
        """Pause a mailing; the e-mail in transmission is completed."""
        self._run(lambda app: app.outbox.pause(mailing_id))

    @needs(Permission.COMMON)
    def resume(self, mailing_id: int) -> None:
        """Resume sending a paused mailing."""
        self._run(lambda app: app.outbox.resume(mailing_id))

    @needs(Permission.COMMON)
    def release(self, mailing: MailingRow) -> None:
        """Warn of the risk, then let this computer send a mailing's held e-mails."""
        if mailing.hold is None:
            return
        risk = mailing.hold.format_risk(self._context.today())
        if self._context.ask(self._page, _(mailing.hold.label), risk, verb=_("Send from this computer")):
            self._run(lambda app: app.outbox.release(mailing.id))

    @needs(Permission.COMMON)
    def cancel_remaining(self, mailing: MailingRow) -> None:
        """Cancel a mailing's unsent messages, asking first if the user may already have sent some herself."""
        letters = mailing.letters.get(MessageState.PRINTED, 0)
        warning = ngettext(
            "{count} letter to post will also be cancelled. If you have already posted it, click “Mark as posted” "
            "first.",
            "{count} letters to post will also be cancelled. If you have already posted them, click “Mark as posted” "
            "first.",
            letters,
        )
        has_drafts = MessageState.DRAFTED in mailing.emails
        if has_drafts:
            warning = _("All that you have not confirmed as sent will be cancelled, letters included.")

        title = _("Do not send the rest of “{title}”?", title=mailing.title)
        if not (letters or has_drafts) or self._context.ask(self._page, title, warning, verb=_("Do not send the rest")):
            self._run(lambda app: app.outbox.cancel_remaining(mailing.id))

    @needs(Permission.COMMON)
    def retry_now(self, mailing_id: int) -> None:
        """Try a mailing's waiting e-mails at once."""

        def make_due(app: Application) -> None:
            if ids := [row.id for row in app.outbox.messages(mailing_id) if row.state is MessageState.LATER]:
                app.outbox.resend(ids, held_s=0)

        app = self._context.opened
        mail_sender = self._context.shared(BackgroundMailSender)
        act(
            self._context,
            lambda _progress: make_due(app),
            owner=self,
            on_done=lambda _none: mail_sender.deliver(),
            is_quiet=True,
        )
        self._context.notify(_("Trying again…"))

    @needs(Permission.COMMON)
    def stop_retrying(self, message_id: int) -> None:
        """Stop retrying an e-mail that was deferred, for example by a full mailbox."""
        self._run(lambda app: app.outbox.stop_retrying(message_id))

    @needs(Permission.COMMON)
    def forget_refusals(self, mailing_id: int) -> None:
        """Forget the refusals of a mailing, so that their addresses are used again."""
        self._run(lambda app: app.outbox.forget_refusals(mailing_id))

    @needs(Permission.COMMON)
    def withdraw_letters(self, message_ids: Collection[int]) -> None:
        """Mark printed letters as not to be posted."""
        self._run(lambda app: app.outbox.withdraw_letters(message_ids))

    @needs(Permission.COMMON)
    def withdraw(self, mailing_id: int) -> None:
        """Withdraw a mailing of which nothing was sent yet."""
        self._run(lambda app: app.outbox.withdraw(mailing_id))

    @needs(Permission.COMMON)
    def mark_arrived(self, mailing_id: int, message_ids: Collection[int]) -> None:
        """Record that uncertain e-mails did arrive."""
        self._run(lambda app: app.outbox.mark_sent(mailing_id, message_ids=message_ids))

    @needs(Permission.COMMON)
    def resend(self, messages: Collection[MessageRow]) -> None:
        """Resend messages to the current addresses after a short delay, and preview any letters for printing."""
        job = self._run(lambda app: _resend(app, messages))
        job.finished.connect(self._show_countdown)
        letters = [message for message in messages if message.channel.is_posted]
        if letters:
            job.finished.connect(partial(self._preview_resent_letters, letters[0]))

    @needs(Permission.COMMON)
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
                    action=_("Cancel sending"),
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
        """Reopen the print preview of a mailing's unposted letters, without those that are out of date."""
        app = self._context.opened

        def find_stale_ids(_progress: Progress) -> tuple[int, ...]:
            app.outbox.check_not_outdated(mailing.id)
            stale_ids = app.outbox.find_stale_letters(mailing.id, checks_all=True)
            letter_ids = {row.id for row in app.outbox.messages(mailing.id) if row.state is MessageState.PRINTED}
            if stale_ids and letter_ids.issubset(stale_ids):
                raise UserError(N_("These letters are out of date, so they are not printed. Write them again."))
            return stale_ids

        def preview(stale_ids: tuple[int, ...]) -> None:
            if stale_ids:
                text = ngettext(
                    "{count} letter is out of date, and is not printed.",
                    "{count} letters are out of date, and are not printed.",
                    len(stale_ids),
                )
                self._context.notify(text, kind="warning")
            self._preview(
                mailing.title, lambda target, progress: print_letters(app, mailing.id, target, progress, stale_ids)
            )

        on_refused = partial(show_refusal, self._page, self._context, mailing.id, MessageState.PRINTED)
        act(self._context, find_stale_ids, on_done=preview, on_refused=on_refused, owner=self)

    def _preview(self, title: str, work: PdfWriteFunction) -> None:
        waiting = _("Preparing the letters")
        preview_print(self._context, self, work, title=title, file_name=f"{title}.pdf", progress_title=waiting)


def _resend(app: Application, messages: Collection[MessageRow]) -> tuple[int, int | None]:
    """Requeue messages and return (number of queued e-mails, id of the journal entry to undo)."""
    ids = {message.id for message in messages}
    app.outbox.resend(ids)
    entry_id = app.undo_log.next_undo()

    queued_count = 0
    for mailing_id in {message.mailing_id for message in messages}:
        rows = app.outbox.messages(mailing_id)
        queued_count += sum(row.replaces_id in ids and row.state is MessageState.WAITING for row in rows)
    return queued_count, entry_id
