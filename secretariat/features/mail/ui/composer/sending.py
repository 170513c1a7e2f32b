"""Send a test e-mail, or queue the whole mailing with twenty seconds to withdraw it."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject
from shiboken6 import isValid

from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_time
from secretariat.core.progress import Progress
from secretariat.core.tempfiles import ensure_private_temp_folder, register_temp_path
from secretariat.features.mail.mail_merge import queue_mailing, send_test_email
from secretariat.features.mail.rules import SEND_DELAY_S
from secretariat.features.mail.ui.account_dialog import open_account_dialog
from secretariat.features.mail.ui.composer.footer_text import format_queued_notice
from secretariat.ui.actions import act
from secretariat.ui.background_jobs import Job
from secretariat.ui.context import Notice
from secretariat.ui.dialogs.file_chooser import ask_folder
from secretariat.ui.pdf_preview_and_printing import PrintPreview, preview_print, show_pdf

if TYPE_CHECKING:
    from secretariat.features.mail.ui.composer.page_base import BaseComposerPage


class ComposerSendActions(QObject):
    """Run one send action at a time, asking first for a sender account if there is none."""

    def __init__(self, page: BaseComposerPage) -> None:
        super().__init__(page)
        self._page, self._context = page, page.context
        self._job: Job | None = None

    @property
    def is_running(self) -> bool:
        return self._job is not None

    def send_test(self) -> None:
        """Send the previewed message to the sender's own address."""
        page, text, reader = self._page, self._page.correspondence, self._page.current_recipient()
        if text is None or reader is None or self._job is not None or not self._ensure_sender(self.send_test):
            return
        app, keys, sender = self._context.opened, page.enclosure_keys(), page.senders.sender().key
        self._start_job(
            lambda _p: send_test_email(app, text, reader.addressee, enclosures=keys, sender=sender), self._on_test_sent
        )

    def _on_test_sent(self, address: str) -> None:
        now = self._context.to_local_time(self._context.opened.clock.now())
        self._page.show_test_sent(format_time(now.time()))
        self._context.notify(_("Trial sent to {address}", address=address))

    def preview_proof(self) -> None:
        """Open a print preview of the letters without recording anything as sent."""
        page, text, keys = self._page, self._page.correspondence, self._page.enclosure_keys()
        addressees = [page.recipients.build_addressee(recipient) for recipient in page.list_proof_recipients()]
        if text is not None and addressees:
            preview_print(
                self._context,
                page,
                lambda target, progress: text.write_pages(target, addressees, keys, progress),
                title=ngettext("Proof of {count} letter", "Proof of {count} letters", len(addressees)),
                file_name=_("Proof") + f" {text.mailing_title}.pdf",
                progress_title=_("Writing the messages"),
            )

    def send(self) -> None:
        """Queue the mailing in the outbox and open its letters in the print preview."""
        page, text = self._page, self._page.correspondence
        channels_by_party = {
            recipient.id: page.recipients.get_channels(recipient) for recipient in page.recipients.selected()
        }
        may_send = page.foot.send.isVisible() and page.foot.send.isEnabled()
        if text is None or not channels_by_party or self._job is not None or not may_send:
            return
        party_ids = {addressee.party_id for addressee in text.addressees}
        missing = next((recipient for recipient in page.recipients.selected() if recipient.id not in party_ids), None)
        if missing is not None:
            message = _(
                "Nothing was sent: this text does not reach {name}, who is ticked.", name=missing.addressee.name
            )
            self._context.notify(message, kind="refused")
            return
        emails, letters = page.count_messages()
        if emails and not self._ensure_sender(self.send):
            return
        app, keys, sender = self._context.opened, page.enclosure_keys(), page.senders.sender().key
        has_drafts = bool(emails) and not sender
        folder = (page.senders.folder or ask_folder(page, _("Folder for the drafts"))) if has_drafts else None
        if has_drafts and folder is None:
            return
        pages = (
            register_temp_path(ensure_private_temp_folder("letters") / safe_file_name(f"{text.mailing_title}.pdf"))
            if letters
            else None
        )

        def work(progress: Progress) -> tuple[list[Path], int, bytes]:
            mailing_id = queue_mailing(
                app,
                text,
                channels_by_party,
                enclosures=keys,
                sender=sender,
                letters_to=pages,
                held_s=SEND_DELAY_S,
                progress=progress,
            )
            drafts = app.draft_files.write(mailing_id, folder, progress) if folder is not None else []
            return drafts, mailing_id, pages.read_bytes() if pages is not None else b""

        def on_done(result: tuple[list[Path], int, bytes]) -> None:
            self._on_queued(text.mailing_title, emails, letters, *result)

        self._start_job(work, on_done, _("Writing the messages"))

    def _ensure_sender(self, then: Callable[[], None]) -> bool:
        """Return whether sending is set up; if not, open the account dialog and call ``then`` afterwards."""
        page = self._page
        account = page.senders.find_account_needing_password()
        if page.senders.is_ready and account is None:
            return True

        def on_account_chosen() -> None:
            page.senders.mark_password_entered()
            page.show_senders()
            page.refresh_summary()
            then()

        open_account_dialog(page.window(), self._context, on_account_chosen, account=account)
        return False

    def _start_job(self, work: Callable[[Progress], object], then: Callable[..., object], title: str = "") -> None:
        self._job = act(self._context, work, on_done=then, owner=self._page, lane="files", title=title)
        self._job.ended.connect(self._on_job_ended)

    def _on_job_ended(self) -> None:
        self._job = None

    def _on_queued(
        self, title: str, emails: int, letters: int, drafts: list[Path], mailing_id: int, pages: bytes
    ) -> None:
        """Leave the page, preview the letters and show a countdown notice that can withdraw the mailing."""
        context, reopen = self._context, self._page.leave_after_sending(mailing_id)
        preview = show_pdf(context, self._page.window(), title, f"{title}.pdf", pages) if pages else None

        def text_at(seconds: int) -> str:
            return format_queued_notice(emails, letters, 0 if drafts else seconds)

        context.notices.posted.emit(
            Notice(
                text=text_at(SEND_DELAY_S),
                is_undoable=True,
                action=_("Hold back"),
                seconds=SEND_DELAY_S,
                text_at=text_at,
                written=drafts[0].with_name(safe_file_name(title)) if drafts else None,
                on_action=lambda: self._withdraw(mailing_id, reopen, preview),
            )
        )

    def _withdraw(self, mailing_id: int, reopen: Callable[[], object], preview: PrintPreview | None) -> None:
        """Withdraw the mailing and reopen its draft."""
        app, context = self._context.opened, self._context
        if preview is not None and isValid(preview):
            preview.reject()

        def on_withdrawn(_label: object) -> None:
            context.notify(_("Nothing has left: all of it is held back here."))
            reopen()

        act(
            context,
            lambda _progress: app.draft_files.withdraw_mailing(mailing_id),
            on_done=on_withdrawn,
            owner=self._page,
        )
