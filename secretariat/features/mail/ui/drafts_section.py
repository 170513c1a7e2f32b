"""Open, copy and confirm the drafts of the selected mailing."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import TypeVar

from PySide6.QtCore import QMimeData, Qt, QUrl
from PySide6.QtGui import QGuiApplication

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import join_details
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.core.text_pictures import embed_pictures
from secretariat.features.mail.outbox_email import list_batch_addresses
from secretariat.features.mail.rows import EmailDraft, OutgoingMessage
from secretariat.features.mail.rules.message_states import MessageState
from secretariat.features.mail.ui.mark_sent_dialog import open_mark_sent_dialog
from secretariat.features.mail.ui.outdated_mailing import show_refusal
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.open_external import copy_addresses, open_external_url
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, label, row, with_accessible_name
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.inspector_panel import SidePanelSection

T = TypeVar("T")


class DraftsSection(SidePanelSection):
    """The drafts of a mailing, one at a time, with the buttons that act on the chosen one."""

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self._context = context
        self._drafts: Sequence[EmailDraft] = ()
        self._opened_ids: set[int] = set()  # the messages opened or copied since the program started

        self.heading = label("", "strong", wrap=True)
        self.choice = with_accessible_name(ComboField(), _("Draft"))
        self.subject = with_accessible_name(label("", "small", wrap=True), _("Subject"))
        self.subject.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
        self.subject_button = button(_("Copy the subject"), "link", on=self._copy_subject, compact=True)
        self.open_button = button(_("Open the draft"), "primary", icon="mail", on=self._open)
        self.next_button = button(_("Open the next one"), on=self._open_next)
        self.addresses_button = button("", "link", on=self._copy_addresses, compact=True)
        self.text_button = button(_("Copy the text"), "link", on=self._copy_text, compact=True)
        self.files_button = button(_("Open the folder of attachments"), "link", on=self._open_files, compact=True)
        self.confirm_button = button("", icon="check", on=self._confirm)

        self.add(self.heading, self.choice, self.subject, row(self.open_button, self.next_button, None))
        self.add(row(self.addresses_button, self.subject_button, None))
        self.add(row(self.text_button, None), row(self.files_button, None), 4)
        self.add(label(_("Nothing counts as sent until you confirm it."), "small", wrap=True))
        self.add(row(self.confirm_button, None))
        self.choice.currentIndexChanged.connect(self._show_chosen)

    def show_drafts(self, drafts: Sequence[EmailDraft]) -> None:
        """Show a mailing's drafts, keeping the chosen one or else choosing the first that was not opened."""
        self._drafts = drafts
        self.choice.set_options([(draft.id, _describe_draft(draft)) for draft in drafts])
        if drafts and self.choice.currentIndex() < 0:
            self.choice.set_value(next((draft.id for draft in drafts if draft.id not in self._opened_ids), None))

        self.heading.setText(
            ngettext(
                "{count} message to send with your mail program",
                "{count} messages to send with your mail program",
                len(drafts),
            )
        )
        self._show_chosen()

    @property
    def _chosen(self) -> EmailDraft:
        return self._drafts[self.choice.currentIndex()]

    def _show_chosen(self) -> None:
        if not self._drafts:
            return
        draft = self._chosen
        self.subject.setText(_("Subject: {subject}", subject=draft.messages[0].subject))
        self.next_button.setVisible(draft is not self._drafts[-1])
        self.addresses_button.setText(_("Copy the addresses") if draft.batch else _("Copy the address"))
        self.files_button.setVisible(draft.has_files)
        self.confirm_button.setText(
            ngettext("I have sent this message…", "I have sent these messages…", len(self._list_confirmed_together()))
        )

    def _list_confirmed_together(self) -> list[EmailDraft]:
        """List the chosen draft and those that were opened. Personal drafts, which have no batch, go together."""
        opened_batches = {draft.batch for draft in self._drafts if draft.message_ids & self._opened_ids}
        return [draft for draft in self._drafts if draft.batch in {self._chosen.batch, *opened_batches}]

    def _use_chosen(self, prepare: Callable[[EmailDraft], T], use: Callable[[T], object]) -> None:
        """Withdraw the stale recipients of the chosen draft; if any remain, prepare it in the background and use it."""
        outbox = self._context.opened.outbox
        chosen = self._chosen

        def work(_progress: Progress) -> T | None:
            draft = outbox.withdraw_stale_recipients(chosen)
            return prepare(draft) if draft is not None else None

        def on_done(prepared: T | None) -> None:
            if prepared is not None:
                self._opened_ids |= chosen.message_ids
                self._show_chosen()
                use(prepared)

        on_refused = partial(show_refusal, self, self._context, chosen.mailing_id, MessageState.DRAFTED)
        act(self._context, work, on_done=on_done, on_refused=on_refused, owner=self)

    def _open_path(self, path: Path, failure: str) -> None:
        open_external_url(QUrl.fromLocalFile(str(path)), lambda: self._context.notify(failure, kind="warning"))

    @needs(Permission.COMMON)
    def _open(self) -> None:
        advice = _("Copy the addresses, the subject and the text into a new e-mail.")
        if self._chosen.has_files:
            advice = _("Copy the addresses, the subject and the text into a new e-mail, then add the attachments.")
        failure = _("No mail program on this computer can open the draft.") + " " + advice

        write = self._context.opened.draft_files.write_temporary_draft
        self._use_chosen(write, lambda file: self._open_path(file, failure))

    @needs(Permission.COMMON)
    def _open_next(self) -> None:
        self.choice.setCurrentIndex(self.choice.currentIndex() + 1)
        self._open()

    @needs(Permission.COMMON)
    def _copy_addresses(self) -> None:
        self._use_chosen(
            lambda draft: list_batch_addresses(draft.messages),
            lambda addresses: copy_addresses(self._context, addresses),
        )

    def _copy_subject(self) -> None:
        subject = self._chosen.messages[0].subject
        QGuiApplication.clipboard().setText(subject)
        self._context.notify(_("Copied: {text}", text=subject))

    @needs(Permission.COMMON)
    def _copy_text(self) -> None:
        def copy(message: OutgoingMessage) -> None:
            data = QMimeData()
            # In a stored e-mail, a line that ends with a space continues on the next one.
            data.setText(message.text.replace(" \n", " "))
            if message.page:
                data.setHtml(embed_pictures(message.page, message.pictures))
            QGuiApplication.clipboard().setMimeData(data)
            self._context.notify(_("Text copied. Paste it into your e-mail."))

        self._use_chosen(self._context.opened.outbox.draft_content, copy)

    @needs(Permission.COMMON)
    def _open_files(self) -> None:
        def open_folder(folder: Path) -> None:
            self._open_path(folder, _("The attachments are in the folder “{folder}”.", folder=folder))

        self._use_chosen(self._context.opened.draft_files.write_temporary_attachments, open_folder)

    @needs(Permission.COMMON)
    def _confirm(self) -> None:
        messages = [message for draft in self._list_confirmed_together() for message in draft.messages]
        opened_ids = self._opened_ids & {message.id for message in messages}
        open_mark_sent_dialog(self, self._context, messages, opened_ids)


def _describe_draft(draft: EmailDraft) -> str:
    if draft.batch is None:
        return draft.name
    count = len(list_batch_addresses(draft.messages))
    return join_details(draft.name, ngettext("{count} address in Bcc", "{count} addresses in Bcc", count))
