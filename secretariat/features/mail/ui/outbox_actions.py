"""Act on mailings: resend, pause, withdraw or print them, and record posted or returned letters."""

from __future__ import annotations

from collections.abc import Callable, Collection
from datetime import date
from functools import partial
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject, QSize
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.roles import Permission
from secretariat.features.mail.letter_reprinting import print_letters, print_resent_letters
from secretariat.features.mail.rows import MailingRow, MessageRow
from secretariat.features.mail.rules.message_states import SEND_DELAY_S, MessageState, ReturnReason
from secretariat.features.mail.ui.shared import delivery_status_text as mailing_text
from secretariat.features.mail.ui.shared.background_sender import BackgroundMailSender
from secretariat.features.mail.ui.shared.delivery_status_text import format_queued_notice
from secretariat.features.mail.ui.table_columns import build_delivery_columns, build_message_search_key
from secretariat.features.members.commands import EditContact, EditMember
from secretariat.features.members.rows import MemberDetail
from secretariat.features.members.rules.members import Channel
from secretariat.ui.actions import act
from secretariat.ui.barcode_scanner import ScanHandler
from secretariat.ui.context import Notice, UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.pdf_output import PdfWriteFunction, preview_print
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import label, row
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.filter_chips import SegmentedControl
from secretariat.ui.widgets.labelled_search_combo_fields import FieldRow, SearchField
from secretariat.ui.widgets.layout_containers import wrap_in_card
from secretariat.ui.widgets.table_column import TableColumn, checkbox_column
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

if TYPE_CHECKING:
    from secretariat.ui.background_jobs import Job

_MARK_SENT_SIZE = QSize(640, 600)
_RETURNED_LETTER_SIZE = QSize(600, 560)
_SEARCH_DELAY_MS = 150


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
        """Cancel a mailing's unsent messages, asking first if letters may already have been posted."""
        letters = mailing.letters.get(MessageState.PRINTED, 0)
        warning = ngettext(
            "{count} letter to post will also be cancelled. If you have already posted it, click “Mark as posted” "
            "first.",
            "{count} letters to post will also be cancelled. If you have already posted them, click “Mark as posted” "
            "first.",
            letters,
        )
        title = _("Do not send the rest of “{title}”?", title=mailing.title)
        if not letters or self._context.ask(self._page, title, warning, verb=_("Do not send the rest")):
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
    def mark_sent(
        self, mailing_id: int, state: MessageState | None = None, message_ids: Collection[int] | None = None
    ) -> None:
        """Record as sent today a mailing's messages that are in ``state``, or those of ``message_ids``.

        Asks for the day instead if the messages in ``state`` were prepared before today.
        """

        def record_or_ask(messages: tuple[MessageRow, ...]) -> None:
            today = self._context.today()
            days = [
                self._context.to_local_time(message.state_at).date() for message in messages if message.state is state
            ]
            prepared_on = max(days, default=today)
            if state is not None and prepared_on < today:
                MarkSentDialog(self._page, self._context, mailing_id, state, prepared_on).open()
            else:
                self._run(lambda app: app.outbox.mark_sent(mailing_id, message_ids=message_ids, state=state))

        outbox = self._context.opened.outbox
        act(self._context, lambda _progress: outbox.messages(mailing_id), on_done=record_or_ask, owner=self)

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
        """Reopen the print preview of a mailing's unposted letters."""
        app = self._context.opened
        self._preview(mailing.title, lambda target, progress: print_letters(app, mailing.id, target, progress))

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


class MarkSentDialog(ModalDialog):
    """Ask which letters or drafts, according to ``state``, were sent, and when; all are ticked initially."""

    def __init__(
        self, parent: QWidget, context: UiContext, mailing_id: int, state: MessageState, proposed_on: date | None = None
    ) -> None:
        super().__init__(
            parent,
            _("When did you send these messages?") if proposed_on else _("Which messages have you sent?"),
            _("Untick those that are not sent or posted yet."),
            size=_MARK_SENT_SIZE,
        )
        self._context = context
        self._mailing_id = mailing_id
        self._message_state = state

        self.day = DateEdit(DateTense.PAST, proposed_on or context.today(), today=context.today)
        self.search = SearchField(_("Name"), widths=(200, 280))
        self.model = RowTableModel(
            (checkbox_column(), *build_delivery_columns(context.to_local_time, context.today)),
            search=build_message_search_key,
        )
        self.table = RowTableView(self.model, row_height=44, lead=0, name=_("Letters and drafts"), keeps_ticks=True)
        self.search.connect_table(self.table)

        self._date_row = FieldRow(pgettext("date field", "Sent on"), self.day)
        self.body.addLayout(row((self._date_row, 1), (FieldRow(_("Find"), self.search), 1), spacing=16))
        self.body.addWidget(wrap_in_card(self.table), 1)
        self.record = self.add_form_buttons("", on=self._record, is_default=True)
        self.table.selection_count.connect(self._update_button)

        if proposed_on:
            self.day.setFocus()
        else:
            self.table.setFocus()
        self._live = LiveQuery(self, context, lambda app: app.outbox.messages(mailing_id), self._show)

    def _show(self, messages: tuple[MessageRow, ...]) -> None:
        is_first = not self.model.rows
        self.model.replace([message for message in messages if message.state is self._message_state])
        if is_first:
            self.table.selectRow(0)  # Space needs a current row to untick
            self.table.selectAll()
        self._update_button(len(self.table.selected_rows()))

    def _update_button(self, count: int) -> None:
        self.record.setText(ngettext("Mark {count} message as sent", "Mark {count} messages as sent", count))
        self.record.setEnabled(bool(count))

    def _record(self) -> None:
        try:
            day = self.day.checked_value()
        except UserError as error:
            self._date_row.set_state("error", str(error))
            self.day.setFocus()
            return

        app = self._context.opened
        message_ids = [message.id for message in self.table.selected_rows()]
        act(
            self._context,
            lambda _progress: app.outbox.mark_sent(self._mailing_id, on=day, message_ids=message_ids),
            on_done=lambda _none: self.accept(),
            on_refused=self._show_error,
            owner=self,
        )

    def _show_error(self, error: UserError) -> None:
        self._date_row.set_state("error", str(error))


@needs(Permission.COMMON)
def open_mark_sent_dialog(parent: QWidget, context: UiContext, mailing_id: int, state: MessageState) -> MarkSentDialog:
    """Open the dialog that marks some of a mailing's letters or drafts as sent."""
    dialog = MarkSentDialog(parent, context, mailing_id, state)
    dialog.open()
    return dialog


class ReturnedLetterDialog(ModalDialog, ScanHandler):
    """Record returned letters. The dialog stays open because several usually arrive together."""

    def __init__(self, parent: QWidget, context: UiContext) -> None:
        hint = _("Type the recipient’s name, or scan the code on a document in the envelope.")
        super().__init__(parent, _("Letter returned"), hint, size=_RETURNED_LETTER_SIZE)
        self._context = context

        self.search = SearchField(_("Name or code"), delay=_SEARCH_DELAY_MS)
        self.model = RowTableModel(self._build_columns(), search=lambda _row: "")
        self.table = RowTableView(self.model, row_height=44, lead=12, name=_("Letters posted"))
        self.table.setSelectionMode(RowTableView.SelectionMode.SingleSelection)
        self.reason = SegmentedControl(
            [(reason.value, _(reason.label)) for reason in ReturnReason], name=_("Reason"), stretch=True
        )
        self.status_label = label("", "small", wrap=True)

        self._field = FieldRow(_("Letter"), self.search)
        self.body.addWidget(self._field)
        self.body.addWidget(wrap_in_card(self.table), 1)
        self.body.addWidget(FieldRow(_("Reason for the return"), self.reason))
        self.body.addWidget(self.status_label)
        self.record_button = self.add_form_buttons(_("Record the return"), on=self._record_return, is_default=True)

        self._live = LiveQuery(self, context, self._load_letters, self._show_letters)
        self.search.searched.connect(lambda _text: self._live.reload())
        self.search.list_focus_requested.connect(self.table.setFocus)
        self.table.current_changed.connect(lambda letter: self.record_button.setEnabled(letter is not None))
        self.record_button.setEnabled(False)
        self.search.setFocus()

    def handle_scan(self, code: str) -> bool:
        """Search for the letters posted to the party with the scanned code."""
        self.search.setText(code)
        return True

    def _build_columns(self) -> tuple[TableColumn, ...]:
        context = self._context
        return (
            TableColumn(
                key="name",
                title=lambda: _("Recipient"),
                kind="two_lines",
                width=240,
                stretch=1,
                second=lambda row: (
                    f"{row.title} · {mailing_text.format_delivery_status(row, context.to_local_time, context.today())}"
                ),
            ),
        )

    def _load_letters(self, app: Application) -> tuple[MessageRow, ...] | UserError:
        try:
            return app.outbox.search_posted_letters(self.search.text().strip())
        except UserError as error:
            return error

    def _show_letters(self, result: tuple[MessageRow, ...] | UserError) -> None:
        if isinstance(result, UserError):
            self._field.set_state("error", str(result))
            result = ()
        else:
            self._field.set_state("")
        self.model.replace(result)
        if len(result) == 1:
            self.table.selectRow(0)

    def _record_return(self) -> None:
        letter: MessageRow | None = self.table.current_row()
        if letter is None:
            return
        app = self._context.opened
        reason = ReturnReason(self.reason.current())

        def on_done(_none: object) -> None:
            self.status_label.setText(
                _("The return from {name} is recorded. You can enter the next one.", name=letter.name)
            )
            self.search.clear()
            self.search.setFocus()

        act(
            self._context,
            lambda _progress: app.outbox.record_return(letter.id, reason),
            on_done=on_done,
            on_refused=lambda error: self._field.set_state("error", str(error)),
            owner=self,
        )


@needs(Permission.COMMON)
def open_returned_letter_dialog(parent: QWidget, context: UiContext) -> ReturnedLetterDialog:
    """Open the window-modal dialog that records letters returned by the post."""
    dialog = ReturnedLetterDialog(parent, context)
    dialog.open()
    return dialog
