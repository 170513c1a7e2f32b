"""Provide the preview and sending logic shared by the composer and the weekly newsletter."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Mapping
from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.ui.composer.dry_run_validation import (
    LetterPageCounter,
    MailValidationResult,
    MailValidator,
)
from secretariat.features.mail.ui.composer.footer_text import build_send_summary, format_send_label
from secretariat.features.mail.ui.composer.header_footer import ComposerFooter
from secretariat.features.mail.ui.composer.preview_pane import MailPreviewPane
from secretariat.features.mail.ui.composer.preview_rendering import MailPreviewRequest
from secretariat.features.mail.ui.composer.recipient_selection import ComposerRecipient, RecipientSelection
from secretariat.features.mail.ui.composer.sender_selection import SenderSettings
from secretariat.features.mail.ui.composer.sending import ComposerSendActions
from secretariat.ui.context import UiContext
from secretariat.ui.page_base import Page

NARROW_COMPOSER_WIDTH = 1100


class BaseComposerPage(Page):
    """Preview one recipient's message and send all of them. Subclasses choose the previewed recipient."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context = context
        self.correspondence: Correspondence | None = None
        self.validation: MailValidationResult | None = None
        self.recipients, self.senders = RecipientSelection(), SenderSettings(context.settings)
        self.message, self.foot = MailPreviewPane(context), ComposerFooter()
        self.validator, self.page_counter = (
            MailValidator(context, self._on_validated, self),
            LetterPageCounter(context, self),
        )
        self.sending = ComposerSendActions(self)
        self.message.stepped.connect(self.step)
        self.message.versions.chosen.connect(self._show_version)
        self.page_counter.counted.connect(self._update_footer)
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

    # Hooks for subclasses

    def current_recipient(self) -> ComposerRecipient | None:
        """Return the recipient being previewed, or None."""
        raise NotImplementedError

    def preview_recipient(self, party_id: int) -> None:
        """Preview the message of the recipient with this party id."""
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
        self.message.set_empty_state(_("Nobody is chosen"), "")

    def show_test_sent(self, position: str) -> None:
        """Show the time at which a test e-mail was sent."""

    def list_proof_recipients(self) -> list[ComposerRecipient]:
        """Return the recipients for a printed proof: those who get paper, or else all selected ones."""
        selected = self.recipients.selected()
        return list(filter(self.recipients.gets_letter, selected)) or selected

    def order_variants(self, versions: Mapping[str, int]) -> Mapping[str, int]:
        """Return the recipient counts by text variant, in display order."""
        return versions

    # Keys and buttons

    def send_test(self) -> None:
        """Send the previewed message to the sender's own address."""
        self.sending.send_test()

    def send(self) -> None:
        """Queue the mailing in the outbox."""
        self.sending.send()

    def run_default_action(self) -> None:
        """Handle Ctrl+Enter by sending the mailing."""
        self.send()

    def print_rows(self) -> None:
        """Handle Ctrl+P by previewing a proof of the letters."""
        self.sending.preview_proof()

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

    def count_messages(self) -> tuple[int, int]:
        """Return the numbers of (e-mails, letters) to send."""
        selected = self.recipients.selected()
        return sum(map(self.recipients.gets_email, selected)), sum(map(self.recipients.gets_letter, selected))

    def refresh_summary(self) -> None:
        """Update the variants, counts and preview after the recipients or options changed."""
        text, selected = self.correspondence, self.recipients.selected()
        if text is None:
            return
        versions = self.validation.versions if self.validation is not None else {}
        counts = Counter(versions[recipient.id] for recipient in selected if recipient.id in versions)
        self.message.versions.show_variants(self.order_variants(counts), text.versions_title)
        postal_addressees = [recipient.addressee for recipient in selected if self.recipients.gets_letter(recipient)]
        self.page_counter.schedule(
            text, postal_addressees if self.validation is not None else (), self.enclosure_keys()
        )
        self._update_footer()
        self.refresh_preview()

    def _update_footer(self) -> None:
        emails, letters = self.count_messages()
        if self.correspondence is not None and self.correspondence.obstacle and self.recipients.selected():
            self.message.show_obstacle(self.correspondence.obstacle, self.correspondence.remedy)
        else:
            self.message.show_obstacle(self._find_obstacle() if self.recipients.selected() else "")
        send_label = format_send_label(emails, letters, are_drafts=self.senders.prefers_drafts)
        duration_text = self.senders.format_sending_time(
            emails, self.context.to_local_time(self.context.opened.clock.now())
        )
        parts = build_send_summary(emails, letters, duration_text=duration_text, pages=self.page_counter.pages)
        self.foot.show_counts(
            parts, send_label, self._find_obstacle() or ("" if self.validation else _("Reading every text"))
        )

    def _find_obstacle(self) -> str:
        """Return why sending is blocked, or an empty string."""
        assert self.correspondence is not None
        if not self.recipients.selected():
            return _("Choose at least one person")
        return self.correspondence.obstacle or (self.validation.fault if self.validation is not None else "")

    def refresh_preview(self) -> None:
        """Preview the current recipient's message."""
        reader, text = self.current_recipient(), self.correspondence
        selected = self.recipients.selected()
        if text is None or reader is None or not selected:
            self.message.show_position("", 0, 0)
            self.show_empty_state(reader)
            self.message.show_preview(None)
            return
        position = next(
            (position for position, recipient in enumerate(selected, start=1) if recipient.id == reader.id), 0
        )
        self.message.show_position(reader.addressee.name, position, len(selected))
        if self.validation is not None:
            self.message.versions.set_current(self.validation.versions.get(reader.id, ""))
        self.message.show_preview(self.build_preview_request(text, reader))

    def build_preview_request(self, text: Correspondence, reader: ComposerRecipient) -> MailPreviewRequest:
        """Build the request to preview a recipient's message with the selected channels and enclosures."""
        return MailPreviewRequest(
            text=text,
            addressee=self.recipients.build_addressee(reader),
            by_email=self.recipients.gets_email(reader),
            on_paper=self.recipients.gets_letter(reader),
            keys=self.enclosure_keys(),
        )

    def _show_version(self, name: str) -> None:
        assert self.validation is not None
        readers = [
            recipient for recipient in self.recipients.selected() if self.validation.versions.get(recipient.id) == name
        ]
        if readers:
            self.preview_recipient(self.pick_sample_recipient(readers).id)

    def pick_sample_recipient(self, readers: list[ComposerRecipient]) -> ComposerRecipient:
        """Choose which recipient of a text variant to preview."""
        return readers[0]

    def show_senders(self) -> None:
        """Show the sender in the preview, and the test button if a test can be sent."""
        sender = self.senders.sender()
        self.message.mail.show_sender(sender.name, sender.address)
        self.foot.test_button.setVisible(self.can_send_test)

    @property
    def can_send_test(self) -> bool:
        """Return whether a test e-mail can be sent: not with drafts or a read-only database."""
        return not self.senders.prefers_drafts and not self.context.opened.store.is_read_only
