"""Provide the page that checks, previews and sends a mailing."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Collection
from contextlib import suppress
from dataclasses import replace
from functools import partial
from math import ceil
from pathlib import Path
from typing import NamedTuple

from PySide6.QtCore import QObject, Qt, Signal
from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QWidget
from shiboken6 import isValid

from secretariat.application import Application
from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import _, for_document, ngettext
from secretariat.core.locale_formatting import format_time
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.core.tempfiles import ensure_private_temp_folder, register_temp_path
from secretariat.features.association.rows import SignerQuestion
from secretariat.features.mail.accounts import MailAccount
from secretariat.features.mail.common_message import MAX_BCC_ADDRESSES, can_use_bcc
from secretariat.features.mail.correspondence import Correspondence, ObstacleSource
from secretariat.features.mail.email_weight import EmailWeight
from secretariat.features.mail.family_letters import group_addressees
from secretariat.features.mail.mail_merge import queue_mailing, send_test_email
from secretariat.features.mail.routes import MailingRoute
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.rules.message_states import SEND_DELAY_S
from secretariat.features.mail.sender_details import SenderDetail, format_missing_sender_details
from secretariat.features.mail.ui.account_dialog import open_account_dialog
from secretariat.features.mail.ui.composer.footer import ComposerFooter
from secretariat.features.mail.ui.composer.page_counter import LetterPageCounter
from secretariat.features.mail.ui.composer.preview import MailPreviewPane
from secretariat.features.mail.ui.composer.recipients import ComposerRecipient, RecipientSelection
from secretariat.features.mail.ui.composer.rendering import MailPreviewRequest
from secretariat.features.mail.ui.composer.sender_dialog import ask_missing_sender
from secretariat.features.mail.ui.composer.sender_selection import SenderSettings
from secretariat.features.mail.ui.composer.validation import MailValidationResult, MailValidator
from secretariat.features.mail.ui.send_summary_text import build_send_summary, format_queued_notice, format_send_label
from secretariat.ui.actions import act
from secretariat.ui.background_jobs import Job
from secretariat.ui.context import Notice, UiContext
from secretariat.ui.page_base import Page
from secretariat.ui.pdf_output import PrintPreview, preview_print, show_pdf

NARROW_COMPOSER_WIDTH = 1100


class BaseComposerPage(Page):
    """Preview one recipient's message and send all of them. ``MailComposerPage`` adds the panels and editing."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context = context
        self.correspondence: Correspondence | None = None
        self.validation: MailValidationResult | None = None
        self.recipients = RecipientSelection()
        self.senders = SenderSettings(context)

        self.message = MailPreviewPane(context)
        self.foot = ComposerFooter()
        self.validator = MailValidator(context, self._on_validated, self)
        self.page_counter = LetterPageCounter(context, self)
        self.sending = ComposerSendActions(self)

        self.message.stepped.connect(self.step)
        self.message.sender_details_requested.connect(self.ask_sender_details)
        self.message.versions.chosen.connect(self._show_version)
        self.page_counter.counted.connect(self._update_footer)
        self.foot.account_requested.connect(self.sending.set_up_account)
        self.foot.test_requested.connect(self.send_test)
        self.foot.send_requested.connect(self.send)

        for keys, call in (
            ("Alt+Left", partial(self.step, -1)),
            ("Alt+Right", partial(self.step, 1)),
            ("Ctrl+T", self.send_test),
            ("Ctrl+Return", self.run_default_action),
        ):
            key = QShortcut(QKeySequence(keys), self, context=Qt.ShortcutContext.WidgetWithChildrenShortcut)
            key.setAutoRepeat(keys.startswith("Alt"))
            key.activated.connect(call)

    # To implement

    def current_recipient(self) -> ComposerRecipient | None:
        """Return the recipient being previewed, or None."""
        raise NotImplementedError

    def preview_recipient(self, party_id: int) -> None:
        """Preview the message of the recipient with this party id."""
        raise NotImplementedError

    def reload(self) -> None:
        """Load the text and the recipients again."""
        raise NotImplementedError

    def step(self, by: int) -> None:
        """Preview the next (1) or previous (-1) recipient."""
        raise NotImplementedError

    def enclosure_keys(self) -> Collection[str]:
        """Return the keys of the selected enclosures."""
        raise NotImplementedError

    def leave_after_sending(self, mailing_id: int) -> Callable[[], object]:
        """Leave the page after queueing a mailing; return a callback that restores it on withdrawal."""
        raise NotImplementedError

    def show_empty_state(self, reader: ComposerRecipient | None) -> None:
        """Explain why there is no message to preview."""
        raise NotImplementedError

    def show_test_sent(self, sent_at: str) -> None:
        """Show the time at which a test e-mail was sent."""
        raise NotImplementedError

    def list_proof_recipients(self) -> list[ComposerRecipient]:
        """Return the recipients for a printed proof."""
        raise NotImplementedError

    def pick_sample_recipient(self, readers: list[ComposerRecipient]) -> ComposerRecipient:
        """Choose which recipient of a text variant to preview."""
        raise NotImplementedError

    def wants_parent_copies(self) -> bool:
        """Return whether second parents get their copy of news."""
        raise NotImplementedError

    def wants_bcc(self) -> bool:
        """Return whether the user accepts one message with everybody in Bcc, where that is offered."""
        raise NotImplementedError

    def run_default_action(self) -> None:
        """Handle Ctrl+Enter."""
        raise NotImplementedError

    # Keys and buttons

    def send_test(self) -> None:
        """Send the previewed message to the sender's own address."""
        self.sending.send_test()

    def send(self) -> None:
        """Queue the mailing in the outbox."""
        self.sending.send()

    def print_rows(self) -> None:
        """Handle Ctrl+P by previewing a proof of the letters."""
        self.sending.preview_proof()

    # The association's address, e-mail, IBAN and signer

    message_signer = ""  # the choice of signers that holds for this message only

    def list_sender_questions(self) -> list[SenderDetail]:
        """List the details that these letters lack, apart from those that the user chose to leave out."""
        text = self.correspondence
        app = self.context.opened
        if text is None or app.store.is_read_only:
            return []

        missing = text.list_missing_sender_details()
        if not missing or text.remedy is ObstacleSource.SENDER:
            return missing
        if text.is_informal and not any(map(self.recipients.gets_letter, self.recipients.selected())):
            return []

        # Who signs cannot be left out, although version 1.2.0 may have stored that it was.
        asked = app.mail_accounts.asked_sender_details - {SenderDetail.SIGNER}
        if self.context.find_refusal(Permission.MONEY):
            asked |= {SenderDetail.IBAN}
        return [detail for detail in missing if detail not in asked]

    def ask_sender_details(self, *, send_anyway: Callable[[], object] | None = None) -> None:
        """Ask for the details that these letters lack, if any. Saving them reloads the letters."""
        missing = self.list_sender_questions()

        if not missing:
            return
        if SenderDetail.SIGNER in missing:
            send_anyway = None

        def on_answered(signer: str | None) -> None:
            asked = [detail.value for detail in missing if detail is not SenderDetail.SIGNER]
            self.context.opened.mail_accounts.mark_sender_details_asked(asked)
            self._update_footer()
            if signer:
                self.message_signer = signer
                self.reload()

        def ask(question: SignerQuestion | None) -> None:
            ask_missing_sender(self, self.senders, missing, question, on_answered=on_answered, send_anyway=send_anyway)

        if SenderDetail.SIGNER in missing:
            association = self.context.opened.association
            act(self.context, lambda _progress: association.signer_question(), on_done=ask, owner=self)
        else:
            ask(None)

    # Validation

    def start_validation(self) -> None:
        """Render every recipient's message in the background to find errors."""
        if self.correspondence is None:
            return
        self.validation = None
        self.validator.start(self.correspondence, self.recipients.eligible_addressees())
        self.refresh_summary()

    def _on_validated(self, checked: MailValidationResult) -> None:
        self.validation = checked
        self.recipients.set_errors(checked.errors)
        self.refresh_summary()

    # Selected recipients and preview

    def group_deliveries(self) -> tuple[list[list[Addressee]], list[list[Addressee]]]:
        """Return the addressees of each e-mail and of each envelope, as ``MailMerge`` will group them."""
        groups, envelopes = self.recipients.group_deliveries()
        emails = []
        by_address: defaultdict[str, list[Addressee]] = defaultdict(list)
        for group in groups:
            first = group[0]
            if first.family is not None:
                emails.append(group)
            else:
                by_address[first.email.casefold()].append(first)

        # Organisations at one address share an e-mail only if their texts are identical.
        hashes = self.validation.text_hashes if self.validation is not None else {}
        for addressees in by_address.values():
            is_one_text = len({hashes.get(addressee.party_id) for addressee in addressees}) == 1
            emails += [addressees] if is_one_text else [[addressee] for addressee in addressees]
        return emails, envelopes

    @property
    def offers_bcc(self) -> bool:
        """Return whether the drafts of this mailing can be one message with everybody in Bcc."""
        if self.correspondence is None or not self.senders.prefers_drafts:
            return False
        return can_use_bcc(self.correspondence, self.recipients.list_emailed(), self.enclosure_keys())

    @property
    def uses_bcc(self) -> bool:
        return self.wants_bcc() and self.offers_bcc

    def list_personal_addressees(self) -> list[Addressee]:
        """List the recipients of an e-mail whose text is too personal for Bcc."""
        personal_ids = self.validation.personal_ids if self.validation is not None else ()
        return [addressee for addressee in self.recipients.list_emailed() if addressee.party_id in personal_ids]

    def _count_bcc_emails(self) -> int:
        """Count the e-mails in Bcc: one for each version of the text, or more if it has too many readers."""
        if not self.uses_bcc:
            return 0

        versions = self.validation.versions if self.validation is not None else {}
        personal_ids = {addressee.party_id for addressee in self.list_personal_addressees()}
        readers = {
            (versions.get(addressee.party_id, ""), addressee.email.casefold())
            for addressee in self.recipients.list_emailed()
            if addressee.party_id not in personal_ids
        }
        counts = Counter(version for version, _address in readers)
        return sum(ceil(count / MAX_BCC_ADDRESSES) for count in counts.values())

    def count_messages(self) -> tuple[int, int]:
        """Return the numbers of (e-mails, envelopes) to send."""
        emails, envelopes = self.group_deliveries()
        if self.correspondence is not None and self.wants_parent_copies():
            emails += self.correspondence.list_parent_copies([addressee for group in emails for addressee in group])
        return len(emails), len(envelopes)

    def refresh_summary(self) -> None:
        """Update the variants, counts and preview after the recipients or options changed."""
        text = self.correspondence
        selected = self.recipients.selected()
        if text is None:
            return

        versions = self.validation.versions if self.validation is not None else {}
        counts = Counter(versions[recipient.id] for recipient in selected if recipient.id in versions)
        self.message.versions.show_variants(counts, text.versions_title)

        _emails, envelopes = self.recipients.group_deliveries()
        postal_addressees = [addressee for group in envelopes for addressee in group]
        self.page_counter.schedule(
            text, postal_addressees if self.validation is not None else (), self.enclosure_keys()
        )

        self._update_footer()
        self.refresh_preview()

    def _update_footer(self) -> None:
        if self.correspondence is None:  # the page count of the previous letters may arrive during a load
            return

        emails, letters = self.count_messages()
        if self.correspondence.obstacle and self.recipients.selected():
            self.message.show_obstacle(self.correspondence.obstacle, self.correspondence.remedy)
        elif (missing := self.list_sender_questions()) and not self._find_obstacle():
            self.message.show_obstacle(format_missing_sender_details(missing), ObstacleSource.SENDER)
        else:
            self.message.show_obstacle(self._find_obstacle() if self.recipients.selected() else "")

        bcc_count = self._count_bcc_emails()
        send_label = format_send_label(emails, letters, are_drafts=self.senders.prefers_drafts, bcc_count=bcc_count)
        duration_text = self.senders.format_sending_time(
            emails, self.context.to_local_time(self.context.opened.clock.now())
        )
        parts = build_send_summary(
            emails, letters, duration_text=duration_text, pages=self.page_counter.pages, is_common=bcc_count > 0
        )
        hint = self._find_obstacle()
        if not hint and self.validation is None:
            hint = _("Checking the texts")
        self.foot.show_counts(parts, send_label, hint)

    def _find_obstacle(self) -> str:
        """Return why sending is blocked, or an empty string."""
        assert self.correspondence is not None
        if not self.recipients.selected():
            return _("Choose at least one person")
        if self.correspondence.obstacle:
            return self.correspondence.obstacle
        if self.validation is not None and self.validation.fault:
            return self.validation.fault

        keys = self.enclosure_keys()
        files = tuple(file for file in self.correspondence.attached_files if file.name in keys)
        if files and any(map(self.recipients.gets_email, self.recipients.selected())):
            return str(EmailWeight(files=files).find_refusal(by_microsoft=self.senders.uses_microsoft) or "")
        return ""

    def refresh_preview(self) -> None:
        """Preview the current recipient's message."""
        reader = self.current_recipient()
        text = self.correspondence
        selected = self.recipients.selected()
        if text is None or reader is None or not selected:
            self.message.show_position("", 0, 0)
            self.show_empty_state(reader)
            self.message.show_preview(None)
            return

        ranks = {recipient.id: rank for rank, recipient in enumerate(selected, start=1)}
        position = ranks.get(reader.id, 0)  # 0 hides the position of a recipient who is not ticked
        self.message.show_position(reader.addressee.name, position, len(selected))
        if self.validation is not None:
            self.message.versions.set_current(self.validation.versions.get(reader.id, ""))
        self.message.show_preview(self.build_preview_request(text, reader))

    def build_preview_request(self, text: Correspondence, reader: ComposerRecipient) -> MailPreviewRequest:
        """Build the request to preview a recipient's message with the selected channels and enclosures."""
        by_email = self.recipients.gets_email(reader)
        return MailPreviewRequest(
            by_microsoft=self.senders.uses_microsoft,
            text=text.with_enclosures(self.enclosure_keys()),
            addressee=self.recipients.build_addressee(reader),
            group=self.recipients.list_sharing(reader, by_email=by_email),
            by_email=by_email,
            keys=self.enclosure_keys(),
            prefers_bcc=self.uses_bcc,
        )

    def _show_version(self, name: str) -> None:
        assert self.validation is not None
        readers = [
            recipient for recipient in self.recipients.selected() if self.validation.versions.get(recipient.id) == name
        ]
        if readers:
            self.preview_recipient(self.pick_sample_recipient(readers).id)

    def show_senders(self) -> None:
        """Show the sender in the preview, and the button that sends a test or sets up the first account."""
        sender = self.senders.sender()
        self.message.mail.show_sender(sender.name, sender.address)
        self.foot.test_button.setVisible(self.can_send_test)
        app = self.context.opened
        self.foot.account_button.setVisible(not app.mail_accounts.list_all() and not app.store.is_read_only)

    @property
    def can_send_test(self) -> bool:
        """Return whether a test e-mail can be sent: not with drafts or a read-only database."""
        return not self.senders.prefers_drafts and not self.context.opened.store.is_read_only


def list_accounts_without_password(app: Application) -> tuple[MailAccount, ...]:
    """Return the mail accounts whose password still has to be entered."""
    return tuple(account for account in app.list_usable_mail_accounts() if not account.has_credentials)


class _QueuedMailing(NamedTuple):
    """Hold a queued mailing's id and the PDF of its letters, which may be empty."""

    id: int
    letters_pdf: bytes


def _read_then_delete(path: Path) -> bytes:
    """Read the temporary PDF of letters and delete it: the preview works from memory, and letters carry addresses."""
    content = path.read_bytes()
    with suppress(OSError):
        path.unlink()
    return content


class ComposerSendActions(QObject):
    """Run one send action at a time, asking first for the account's password if it is missing."""

    ended = Signal()

    def __init__(self, page: BaseComposerPage) -> None:
        super().__init__(page)
        self._page = page
        self._context = page.context
        self._job: Job | None = None

    @property
    def is_running(self) -> bool:
        return self._job is not None

    def send_test(self) -> None:
        """Send the previewed message to the sender's own address."""
        page = self._page
        text = self._page.correspondence
        reader = self._page.current_recipient()
        if text is None or reader is None or self.is_running or not page.can_send_test:
            return
        if not self._check_sender_or_ask(then=self.send_test):
            return

        app = self._context.opened
        keys = page.enclosure_keys()
        sender = page.senders.sender().key
        group = page.recipients.list_sharing(reader, by_email=True)
        self._start_job(
            lambda _p: send_test_email(app, text, *group, enclosures=keys, sender=sender), self._on_test_sent
        )

    def _on_test_sent(self, address: str) -> None:
        now = self._context.to_local_time(self._context.opened.clock.now())
        self._page.show_test_sent(format_time(now.time()))
        self._context.notify(_("Test sent to {address}", address=address))

    def preview_proof(self) -> None:
        """Open a print preview of the letters without recording anything as sent."""
        page = self._page
        text = self._page.correspondence
        keys = self._page.enclosure_keys()
        addressees = [page.recipients.build_addressee(recipient) for recipient in page.list_proof_recipients()]
        if text is not None and addressees:
            preview_print(
                self._context,
                page,
                lambda target, progress: text.write_pages(target, addressees, keys, progress),
                title=ngettext(
                    "Preview of {count} letter", "Preview of {count} letters", len(group_addressees(addressees))
                ),
                file_name=for_document(_("Preview")) + f" {text.mailing_title}.pdf",
                progress_title=_("Preparing the messages"),
            )

    def send(self) -> None:
        """Queue the mailing in the outbox, then show its drafts or else the print preview of its letters."""
        page = self._page
        text = self._page.correspondence
        if text is None or not page.recipients.selected() or self.is_running or not page.foot.is_send_offered:
            return
        if not self._check_recipients(text):
            return

        if page.list_sender_questions():
            page.ask_sender_details(send_anyway=self.send)
            return

        emails, letters = page.count_messages()
        if emails and not self._check_sender_or_ask(then=self.send):
            return
        self._queue(text, emails, letters)

    def _check_recipients(self, text: Correspondence) -> bool:
        """Return whether the text has an addressee for every selected recipient; if not, show a notice."""
        party_ids = {addressee.party_id for addressee in text.addressees}
        for recipient in self._page.recipients.selected():
            if recipient.id not in party_ids:
                message = _(
                    "Nothing was sent, because this text cannot be sent to {name}. Untick them in the list.",
                    name=recipient.addressee.name,
                )
                self._context.notify(message, kind="refused")
                return False
        return True

    def _queue(self, text: Correspondence, emails: int, letters: int) -> None:
        """Queue the messages in the background."""
        page = self._page
        app = self._context.opened
        channels_by_party = {
            recipient.id: page.recipients.get_channels(recipient) for recipient in page.recipients.selected()
        }
        keys = page.enclosure_keys()
        sender = page.senders.sender().key

        letters_path = None
        has_drafts = bool(emails) and not sender
        if letters and not has_drafts:
            file_name = safe_file_name(f"{text.mailing_title}.pdf")
            letters_path = register_temp_path(ensure_private_temp_folder("letters") / file_name)
        with_copies = page.wants_parent_copies()
        prefers_bcc = page.wants_bcc()

        def work(progress: Progress) -> _QueuedMailing:
            mailing_id = queue_mailing(
                app,
                replace(text, with_parent_copies=with_copies),
                channels_by_party,
                enclosures=keys,
                sender=sender,
                prefers_bcc=prefers_bcc,
                letters_to=letters_path,
                held_s=SEND_DELAY_S,
                progress=progress,
            )
            letters_pdf = _read_then_delete(letters_path) if letters_path is not None else b""
            return _QueuedMailing(mailing_id, letters_pdf)

        on_done = partial(self._on_queued, text.mailing_title, emails, letters, has_drafts=has_drafts)
        self._start_job(work, on_done, _("Preparing the messages"))

    def _check_sender_or_ask(self, *, then: Callable[[], None]) -> bool:
        """Return whether the sender can be used; if not, ask for its password and call ``then`` afterwards."""
        account = self._page.senders.find_account_needing_password()
        if account is not None:
            self.set_up_account(account, then)
        return account is None

    def set_up_account(self, account: MailAccount | None = None, then: Callable[[], None] = lambda: None) -> None:
        """Open the account dialog, and make the account that it saves the sender."""
        page = self._page

        def on_account_chosen() -> None:
            page.senders.mark_password_entered()
            page.show_senders()
            page.refresh_summary()
            then()

        open_account_dialog(page.window(), self._context, on_account_chosen, account=account)

    def _start_job(self, work: Callable[[Progress], object], then: Callable[..., object], title: str = "") -> None:
        self._job = act(self._context, work, on_done=then, owner=self._page, lane="files", title=title)
        self._job.ended.connect(self._on_job_ended)

    def _on_job_ended(self) -> None:
        self._job = None
        self.ended.emit()

    def _on_queued(self, title: str, emails: int, letters: int, queued: _QueuedMailing, *, has_drafts: bool) -> None:
        """Leave the page for the drafts or the letters, and show a countdown notice that can withdraw the mailing."""
        context = self._context
        mailing_id, pages = queued
        reopen = self._page.leave_after_sending(mailing_id)
        preview = None
        if has_drafts:  # that page offers to print the letters
            context.go_to(MailingRoute(mailing_id))
        elif pages:
            preview = show_pdf(context, self._page.window(), title, f"{title}.pdf", pages)

        def text_at(seconds: int) -> str:
            return format_queued_notice(emails, letters, 0 if has_drafts else seconds)  # drafts have no countdown

        context.notices.posted.emit(
            Notice(
                text=text_at(SEND_DELAY_S),
                is_undoable=True,
                action=_("Cancel sending"),
                seconds=SEND_DELAY_S,
                text_at=text_at,
                has_deadline=bool(emails) and not has_drafts,
                on_action=lambda: self._withdraw(mailing_id, reopen, preview),
            )
        )

    def _withdraw(self, mailing_id: int, reopen: Callable[[], object], preview: PrintPreview | None) -> None:
        """Withdraw the mailing and reopen its draft."""
        app = self._context.opened
        context = self._context
        if preview is not None and isValid(preview):
            preview.reject()

        def on_withdrawn(_label: object) -> None:
            context.notify(_("Sending was cancelled. No message was sent."))
            reopen()

        act(
            context,
            lambda _progress: app.outbox.withdraw(mailing_id),
            on_done=on_withdrawn,
            owner=self._page,
        )
