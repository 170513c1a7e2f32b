"""Show one mailing in a side panel: counts, failed deliveries and recipients."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QSizePolicy, QWidget

from secretariat.application import Application
from secretariat.core import locale_formatting
from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext
from secretariat.core.identifier_validation import check_email
from secretariat.core.locale_formatting import join_details
from secretariat.core.roles import Permission
from secretariat.core.routes import MemberRoute
from secretariat.core.text_normalization import matches_search_key
from secretariat.core.tones import OptionalTone
from secretariat.features.mail.rows import MailingRow, MessageRow, format_shortened_names
from secretariat.features.mail.rules.message_states import (
    IN_PROGRESS_STATES,
    NEEDS_REVIEW_STATES,
    SENT_STATES,
    MessageState,
)
from secretariat.features.mail.ui.outbox_actions import (
    MailingActions,
    build_address_correction,
    open_mark_sent_dialog,
    open_returned_letter_dialog,
    save_address_correction,
)
from secretariat.features.mail.ui.sending_progress_card import MarkSentButton
from secretariat.features.mail.ui.shared import delivery_status_text as mailing_text
from secretariat.features.mail.ui.shared.background_sender import BackgroundMailSender
from secretariat.features.mail.ui.shared.message_dialogs import open_mailing_recipients, open_sent_message
from secretariat.features.mail.ui.table_columns import build_message_search_key
from secretariat.features.members.rows import MemberDetail
from secretariat.features.members.rules.members import Channel
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.indicator_painting import BarPart
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import (
    Pill,
    ThemedIcon,
    button,
    clear_layout,
    column,
    divider_line,
    icon_button,
    label,
    row,
    set_shown,
    wrap_layout,
)
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.draft_autosave_badge import FormDraft
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.form_footer import FormFooter
from secretariat.ui.widgets.form_to_command import build_command_from_form, show_field_errors
from secretariat.ui.widgets.inspector_items import EntryList, ListEntry
from secretariat.ui.widgets.layout_containers import Panel, SectionTitle, SidePanel, SidePanelSection
from secretariat.ui.widgets.validated_form_grid import FormWidget, make_field_validator

_MAX_FAILURES_LISTED = 12
WIDTH = 392
_MAX_LISTED = 8


class MailingPanelData(NamedTuple):
    """Hold a mailing, its messages, and the ids of its unposted letters that are out of date."""

    mailing: MailingRow
    messages: tuple[MessageRow, ...]
    stale_letter_ids: tuple[int, ...]


def _open_uncertain_menu(anchor: QWidget, actions: MailingActions, messages: Sequence[MessageRow]) -> None:
    """Ask whether the uncertain messages of one mailing arrived or should be resent."""
    menu = PlainMenu(anchor)
    ids = [message.id for message in messages]
    menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
    again = ngettext("Not received: send it again", "Not received: send them again", len(ids))
    menu.addAction(again, lambda: actions.resend(messages), needs=Permission.COMMON)
    arrived = ngettext("It arrived", "They arrived", len(ids))
    menu.addAction(arrived, lambda: actions.mark_sent(messages[0].mailing_id, message_ids=ids), needs=Permission.COMMON)
    menu.popup(anchor.mapToGlobal(QPoint(0, anchor.height())))


class FailedDeliveryRow(QWidget):
    """Show one undelivered message; « Corriger » opens an inline address form."""

    def __init__(self, context: UiContext, actions: MailingActions, message: MessageRow) -> None:
        super().__init__()
        self._context = context
        self._actions = actions
        self.message = message
        self._draft_name = f"address:{message.id}"

        name = ElidedLabel(message.name, "medium")
        is_deferred = message.state in IN_PROGRESS_STATES
        if is_deferred:
            reason = mailing_text.format_delivery_status(message, context.to_local_time, context.today())
        else:
            reason = mailing_text.format_failure_reason(message)
        reason_label = label(mailing_text.format_corrected_address(message) or reason, "small", wrap=True)
        sign = ThemedIcon(mailing_text.get_channel_icon(message), "warn" if is_deferred else "bad")
        self._create_buttons()

        self.reply = label(mailing_text.format_server_reply(message), "small", wrap=True)
        self.reply.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)  # replies hold long links
        set_shown(self.reply, bool(self.reply.text()))

        links = column(row(self.resend_button, None), row(self.by_post, None), spacing=0)
        details = column(name, reason_label, self.reply, links, spacing=0)
        line = row(
            (sign, Qt.AlignmentFlag.AlignTop), (details, 1), (self.fix_button, Qt.AlignmentFlag.AlignTop), spacing=10
        )
        self._main_layout = column(line, spacing=6)
        self.setLayout(self._main_layout)
        self.form: FormWidget | None = None

    def _create_buttons(self) -> None:
        message = self.message
        self.fix_button = button("", "link", on=self._on_fix_clicked, compact=True)
        verbs = {MessageState.UNCERTAIN: _("Received or not?"), MessageState.LATER: _("Stop trying")}
        self.fix_button.setText(verbs.get(message.state, _("Correct")))
        set_shown(self.fix_button, message.has_record and message.state not in mailing_text.OUTGOING_STATES)

        self.by_post = button(
            _("Send it by post"),
            "link",
            icon="printer",
            compact=True,
            on=lambda: self._actions.send_by_post(message),
            needs=Permission.COMMON,
        )
        can_post = message.is_resendable_refusal and message.has_record
        set_shown(self.by_post, can_post and not mailing_text.format_corrected_address(message))

        self.resend_button = button(
            _("Send again"), "link", compact=True, on=lambda: self._actions.resend([message]), needs=Permission.COMMON
        )
        set_shown(self.resend_button, message.is_resendable_refusal or message.is_ready)

        for action_button in (self.fix_button, self.by_post, self.resend_button):
            action_button.setAccessibleDescription(message.name)

    @needs(Permission.COMMON)
    def _on_fix_clicked(self) -> None:
        if self.message.state is MessageState.UNCERTAIN:
            self._ask_if_arrived()
        elif self.message.state is MessageState.LATER:
            self._actions.stop_retrying(self.message.id)
        elif self.form is not None:
            self._close_form()
        else:
            party_id = self.message.party_id
            act(self._context, lambda _progress: self._context.opened.members.member(party_id), on_done=self._open_form)

    def _ask_if_arrived(self) -> None:
        """Ask the user whether the uncertain message arrived."""
        _open_uncertain_menu(self.fix_button, self._actions, [self.message])

    def _open_form(self, detail: MemberDetail) -> None:
        if self.message.channel is not Channel.EMAIL and detail.addresses:
            # several addresses can only be edited in the member's record
            self._context.go_to(MemberRoute(detail.id))
            return

        form = self.form = FormWidget()
        if self.message.channel is Channel.EMAIL:
            address = self.message.present_address or self.message.address
            form.add_text("email", _("E-mail"), address, required=True, check=make_field_validator(check_email))
        else:
            form.add_text("building", _("Building, floor"), detail.building)
            form.add_text("street", _("Street"), detail.street, required=True)
            form.add_text("postcode", _("Postcode"), detail.postcode, span=4, required=True)
            form.add_text("city", _("Town"), detail.city, span=8, required=True)
        form.set_values({})  # treat the prefilled values as unmodified
        form.submitted.connect(lambda: self._save_address(form, detail))

        footer = FormFooter()
        footer.add_form_buttons(_("Save"), on=form.submitted.emit, on_close=self._close_form)
        draft = FormDraft(self._context.drafts, form)
        footer.follow_draft(draft, self._close_form)
        draft.begin(self._draft_name)

        self._main_layout.addWidget(wrap_layout(column(form, footer, margins=(26, 0, 0, 6))))
        self.fix_button.hide()
        form.focus("email" if self.message.channel is Channel.EMAIL else "street")

    def _save_address(self, form: FormWidget, detail: MemberDetail) -> None:
        def on_error(error: UserError) -> None:
            if not show_field_errors(form, error):
                self._context.notify(str(error), kind="refused")

        command = build_command_from_form(
            form, lambda values: build_address_correction(self.message, detail, values), on_refused=on_error
        )
        if command is None:
            return

        app = self._context.opened
        drafts = self._context.drafts
        submit_form_command(
            self._context,
            form,
            command,
            partial(save_address_correction, app),
            on_done=lambda _none: drafts.discard(self._draft_name),
            on_refused=on_error,
            owner=self,
        )

    def _close_form(self) -> None:
        item = self._main_layout.takeAt(1)
        form_box = item.widget() if item is not None else None
        if form_box is not None:
            form_box.hide()
            form_box.deleteLater()
        self.form = None
        self.fix_button.show()
        self.fix_button.setFocus()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Close the address correction form on Escape."""
        if event.key() == Qt.Key.Key_Escape and self.form is not None:
            self._close_form()
        else:
            super().keyPressEvent(event)


class FailedDeliveriesSection(SidePanelSection):
    """List undelivered messages; the main button resends those that may now get through."""

    record_return_requested = Signal()

    def __init__(self, context: UiContext, actions: MailingActions, title: str) -> None:
        super().__init__()
        self._title = SectionTitle(title)
        self._ready_names = label("", "small", wrap=True)
        self._context = context
        self._actions = actions
        self._messages: tuple[MessageRow, ...] = ()
        self._lines = column(spacing=8)

        self.resend_button = button("", "primary", icon="send", on=self._resend_ready)
        self.returned = button(
            _("Letter returned"), icon="undo", on=self.record_return_requested.emit, needs=Permission.COMMON
        )
        self.decide = button(
            "", on=lambda: _open_uncertain_menu(self.decide, actions, self._list_uncertain()), needs=Permission.COMMON
        )
        self.decide.hide()
        self.forget_button = button(_("Dismiss these bounces"), "link", on=self._forget_refusals, compact=True)
        self.forget_button.setToolTip(_("These addresses will get your next e-mails again."))

        buttons = (row(action_button, None) for action_button in (self.forget_button, self.decide, self.returned))
        self.add(self._title, row(self.resend_button, None), self._ready_names, self._lines, *buttons)

    def show_messages(self, messages: Sequence[MessageRow], *, has_letters: bool) -> None:
        """Show the failed messages; ``has_letters`` adds the button that records a returned letter."""
        ready = [message.name for message in messages if message.is_ready]
        self.resend_button.setText(ngettext("Send again to {count} person", "Send again to {count} people", len(ready)))
        self._ready_names.setText(format_shortened_names(ready, _MAX_LISTED))
        self._ready_names.setVisible(0 < len(ready) < len(messages))
        self.resend_button.setVisible(bool(ready))

        self.forget_button.setVisible(any(message.is_resendable_refusal and message.reply for message in messages))
        self.returned.setVisible(has_letters)
        self.returned.setText(_("Letter returned") if messages else _("Record a returned letter…"))
        self._title.setVisible(bool(messages))  # the title alone would suggest a failure

        if tuple(messages) == self._messages:
            return
        self._messages = tuple(messages)
        self.decide.setText(_("Resolve the {count} uncertain messages", count=len(self._list_uncertain())))
        self.decide.setVisible(len(self._list_uncertain()) > 1)

        focus = QApplication.focusWidget()
        had_focus = focus is not None and self.isAncestorOf(focus)
        clear_layout(self._lines)
        if had_focus and ready:  # resending is the next step after a correction
            self.resend_button.setFocus()

        for message in messages[:_MAX_FAILURES_LISTED]:
            self._lines.addWidget(FailedDeliveryRow(self._context, self._actions, message))
        if len(messages) > _MAX_FAILURES_LISTED:
            rest = len(messages) - _MAX_FAILURES_LISTED
            self._lines.addWidget(ElidedLabel(ngettext("and {count} more", "and {count} more", rest), "small"))

    def _list_uncertain(self) -> list[MessageRow]:
        return [message for message in self._messages if message.state is MessageState.UNCERTAIN]

    @needs(Permission.COMMON)
    def _forget_refusals(self) -> None:
        self._actions.forget_refusals(self._messages[0].mailing_id)

    @needs(Permission.COMMON)
    def _resend_ready(self) -> None:
        self._actions.resend([message for message in self._messages if message.is_ready])


class MailingCountLabel(QWidget):
    """Show a count with its caption."""

    def __init__(self, tone: OptionalTone = "") -> None:
        super().__init__()
        self._number = label("", "fig", tone=tone)
        self._text = label("", "small")
        self.setLayout(column(self._number, self._text, spacing=0))

    def set_count(self, number: int, text: str) -> None:
        """Set the count and its caption; hide the widget for zero."""
        self._number.setText(locale_formatting.format_number(number))
        self._text.setText(text)
        set_shown(self, bool(number))


class MailingPanel(SidePanel):
    """Show the selected mailing and keep it up to date."""

    def __init__(self, context: UiContext, actions: MailingActions, parent: QWidget | None = None) -> None:
        super().__init__(WIDTH, parent=parent)
        self._context = context
        self._actions = actions
        self._row: MailingRow | None = None
        self._messages: tuple[MessageRow, ...] = ()
        self._listed: tuple[MessageRow, ...] = ()
        self._stale_ids: tuple[int, ...] = ()
        self.search = ""

        self.family = Pill()
        self.state = Pill()
        self.more = icon_button("more", _("More actions"), on=self._open_more)
        self.set_head(4, self.family, self.state, None, self.more)
        self._build_figures()

        self.failed_deliveries = FailedDeliveriesSection(context, actions, _("Needs checking"))
        self.failed_deliveries.record_return_requested.connect(lambda: open_returned_letter_dialog(self, context))
        self._failed_section = self._add_part(self.failed_deliveries)
        self.waiting_emails = FailedDeliveriesSection(context, actions, _("Waiting"))
        self._waiting_section = self._add_part(self.waiting_emails)
        self._mail_sender = context.shared(BackgroundMailSender)
        self._mail_sender.changed.connect(self._show_recipients)

        self._build_letters()
        self._build_recipients()
        self.body.add(None)
        self._live = LiveQuery(self, context)

    def _add_part(self, section: QWidget) -> QWidget:
        """Add a section and its separator as one widget, so that they are hidden together."""
        part = wrap_layout(column(divider_line(), section, spacing=0))
        self.add_section(part, rule=False)
        return part

    def _build_figures(self) -> None:
        self.title = label("", "title", wrap=True)
        self.detail = label("", "small", wrap=True)
        self.delivered = MailingCountLabel("ok")
        self.posted = MailingCountLabel()
        self.waiting = MailingCountLabel()
        self.failed = MailingCountLabel("bad")
        self.bar = StackBar(thickness=8)
        part = Panel("surface", margins=(16, 4, 16, 12), spacing=10)
        part.add(
            column(self.title, self.detail, spacing=1),
            row((self.delivered, 1), (self.posted, 1), (self.waiting, 1), (self.failed, 1)),
            self.bar,
        )
        self.add_section(part, rule=False)

    def _build_letters(self) -> None:
        self._printed = label("", "medium")
        self._drafted = label("", "medium")
        self.posted_all = MarkSentButton(_("Mark as posted"))
        self.sent_all = MarkSentButton(_("Mark all as sent"))
        self.print_all = button(_("Print…"), "link", on=self._print_letters, compact=True)
        self.moved = label("", "small", tone="warn", wrap=True)
        self.stale_warning = label("", "small", tone="warn", wrap=True)
        self.withdraw_button = button(
            "",
            "link",
            compact=True,
            on=lambda: self._actions.withdraw_letters(self._stale_ids),
            needs=Permission.COMMON,
        )

        letters = SidePanelSection()
        letters.add(row(self._printed, None, self.print_all, self.posted_all))
        letters.add(self.moved, self.stale_warning, row(self.withdraw_button, None))
        self._to_post = self._add_part(letters)

        drafts = SidePanelSection()
        drafts.add(row(self._drafted, None, self.sent_all))
        self._to_send = self._add_part(drafts)

        for sent_button, state in ((self.posted_all, MessageState.PRINTED), (self.sent_all, MessageState.DRAFTED)):
            sent_button.all_requested.connect(partial(self._mark_sent, state))
            sent_button.some_requested.connect(partial(self._open_mark_sent_dialog, state))

    def _build_recipients(self) -> None:
        self.recipients = EntryList(8)
        self.all_recipients = button("", "link", on=self.open_recipients, compact=True)
        section = SidePanelSection()
        section.add(row(label(_("Recipients"), "strong"), None, self.all_recipients), self.recipients)
        self.add_section(section)

    def take_focus(self) -> None:
        """Focus the first listed recipient."""
        lines = self.recipients.lines()
        if lines:
            lines[0].setFocus(Qt.FocusReason.OtherFocusReason)

    # Display

    def show_mailing(self, mailing_id: int, search: str = "") -> None:
        """Load and show a mailing; recipients who match ``search`` are listed in preference."""
        self.search = search

        def read(app: Application) -> MailingPanelData:
            outbox = app.outbox
            return MailingPanelData(
                outbox.mailing(mailing_id), outbox.messages(mailing_id), outbox.find_stale_letters(mailing_id)
            )

        self._live.set_query(read, self._show, on_refused=lambda _error: self.closed.emit())

    def _show(self, data: MailingPanelData) -> None:
        self._row, self._messages, self._stale_ids = data
        mailing = self._row

        topic = mailing_text.find_topic(mailing, self._context.features)
        self.family.set_state(_(topic.label) if topic and topic.label else _("Mail"))
        state = mailing_text.build_mailing_status_pill(mailing)
        self.state.set_state(state.text, state.tone, state.sign)
        self.title.setText(mailing.title)

        created_at = self._context.to_local_time(mailing.created_at)
        day = (
            f"{locale_formatting.format_weekday(created_at.date())} "
            f"{mailing_text.format_day_and_month(created_at.date(), self._context.today())}"
        )
        when = _(
            "{date} at {time}", date=day[:1].upper() + day[1:], time=locale_formatting.format_time(created_at.time())
        )
        self.detail.setText(join_details(when, mailing.created_by))

        self._show_figures(mailing)
        self._show_messages_to_send(mailing)
        self._show_recipients()

    def _show_figures(self, mailing: MailingRow) -> None:
        emails = sum(mailing.emails.get(state, 0) for state in SENT_STATES)
        letters = sum(mailing.letters.get(state, 0) for state in SENT_STATES)
        waiting = mailing.count((*IN_PROGRESS_STATES, MessageState.DRAFTED, MessageState.PRINTED))
        failed = mailing.count(NEEDS_REVIEW_STATES)
        figures = (
            (self.delivered, emails, "ok_fill", ngettext("e-mail sent", "e-mails sent", emails)),
            (self.posted, letters, "plum_fill", ngettext("letter posted", "letters posted", letters)),
            (self.waiting, waiting, "neutral_fill", _("to be sent")),
            (self.failed, failed, "bad_fill", _("to be checked")),
        )

        parts = []
        for figure, number, token, text in figures:
            figure.set_count(number, text)
            if number:
                parts.append(BarPart(value=number, token=token, text=text))
        self.bar.set_parts(parts, sentence=", ".join(f"{part.value:.0f} {part.text}" for part in parts))

    def _show_messages_to_send(self, mailing: MailingRow) -> None:
        """Show the letters and drafts that wait for the user, and warn about letters that are out of date."""
        printed = mailing.letters.get(MessageState.PRINTED, 0)
        drafted = mailing.emails.get(MessageState.DRAFTED, 0)
        self._printed.setText(ngettext("{count} letter to post", "{count} letters to post", printed))
        self._drafted.setText(ngettext("{count} draft to send", "{count} drafts to send", drafted))

        moved = [message.name for message in self._messages if mailing_text.has_outdated_address(message)]
        self.moved.setText(
            _("Correct the envelope for {names}: the address has changed since printing.", names=", ".join(moved))
        )
        self.moved.setVisible(bool(moved))

        stale_names = [message.name for message in self._messages if message.id in self._stale_ids]
        names = format_shortened_names(stale_names, _MAX_LISTED)
        self.stale_warning.setText(_("The letter is out of date for {names}.", names=names))
        self.stale_warning.setVisible(bool(stale_names))
        self.withdraw_button.setText(
            ngettext("Do not post this letter", "Do not post these {count} letters", len(stale_names))
        )
        self.withdraw_button.setVisible(bool(stale_names))

        self._to_post.setVisible(bool(printed))
        self._to_send.setVisible(bool(drafted))

    def _list_waiting(self) -> list[MessageRow]:
        """List the queued e-mails of a mailing that is held up, without repeating or contradicting the card."""
        sender = self._mail_sender
        if sender.halt is None and not any(message.state is MessageState.LATER for message in self._messages):
            return []

        is_halted = sender.halt is not None
        resumes_at = sender.until if is_halted and sender.until is not None else sender.now()
        waiting = []
        for message in sorted(self._messages, key=lambda message: message.state is not MessageState.LATER):
            if message.state in IN_PROGRESS_STATES:
                next_at = message.next_at if message.next_at and message.next_at > resumes_at else None
                is_reply_on_card = is_halted and message.reply in sender.halt_detail
                waiting.append(replace(message, next_at=next_at, reply="" if is_reply_on_card else message.reply))
        return waiting

    def _show_recipients(self) -> None:
        if self._row is None or self._context.app is None:
            return

        replaced = {message.replaces_id for message in self._messages}
        to_redo = [
            message for message in self._messages if message.state in NEEDS_REVIEW_STATES and message.id not in replaced
        ]

        waiting = self._list_waiting()
        self.waiting_emails.show_messages(waiting, has_letters=False)
        self._waiting_section.setVisible(bool(waiting))

        has_letters = any(message.state is MessageState.POSTED for message in self._messages)
        self.failed_deliveries.show_messages(to_redo, has_letters=has_letters)
        self._failed_section.setVisible(bool(to_redo) or has_letters)

        self._show_recipient_list(to_redo, waiting)

    def _show_recipient_list(self, to_redo: Sequence[MessageRow], waiting: Sequence[MessageRow]) -> None:
        """List a few recipients: those who match the search, or else those whom the sections above do not show."""
        matches = [
            message
            for message in self._messages
            if self.search and matches_search_key(self.search, build_message_search_key(message))
        ]
        listed_above = {message.id for message in (*to_redo, *waiting)}
        others = [message for message in self._messages if message.id not in listed_above]
        others.sort(key=lambda message: not mailing_text.has_outdated_address(message))
        self._listed = tuple((matches or others or self._messages)[:_MAX_LISTED])

        as_waiting = {message.id: message for message in waiting}
        self.recipients.set_entries(
            [self._build_entry(as_waiting.get(message.id, message)) for message in self._listed]
        )
        for index, entry in enumerate(self.recipients.lines()):  # a line that is reused is connected only once
            if not entry.property("is_connected"):
                entry.setProperty("is_connected", True)
                entry.clicked.connect(partial(self._open_message, index))

        total = len(self._messages)
        self.all_recipients.setText(_("See all {count}", count=locale_formatting.format_number(total)))
        self.all_recipients.setVisible(total > len(self._listed))

    def _build_entry(self, message: MessageRow) -> ListEntry:
        tone = "bad" if message.state in NEEDS_REVIEW_STATES else "text2"
        # The mailing's date is shown above, so times on that day need no date.
        if self._row is not None:
            sent_on = self._context.to_local_time(self._row.created_at).date()
        else:
            sent_on = self._context.today()
        status = mailing_text.format_delivery_status(message, self._context.to_local_time, sent_on)
        return ListEntry(
            title=message.name,
            detail=status,
            icon=mailing_text.get_channel_icon(message),
            icon_tone=tone,
            tip=_("See what was sent"),
        )

    # Actions

    def _open_message(self, index: int, _is_checked: bool = False) -> None:
        if index < len(self._listed):
            open_sent_message(self, self._context, self._listed[index])

    def open_recipients(self) -> None:
        """Open the searchable list of all the mailing's recipients."""
        if self._row is not None:
            open_mailing_recipients(self, self._context, self._row)

    def _mark_sent(self, state: MessageState) -> None:
        if self._row is not None:
            self._actions.mark_sent(self._row.id, state)

    def _print_letters(self) -> None:
        if self._row is not None:
            self._actions.print_letters(self._row)

    def _open_mark_sent_dialog(self, state: MessageState) -> None:
        if self._row is not None:
            open_mark_sent_dialog(self, self._context, self._row.id, state)

    def _open_more(self) -> None:
        if self._row is not None:
            menu = PlainMenu(self)
            menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
            self.fill_menu(menu, self._row)
            menu.popup(self.more.mapToGlobal(QPoint(0, self.more.height() + 4)))

    def fill_menu(self, menu: PlainMenu, mailing: MailingRow) -> None:
        """Add to a menu the actions available for a mailing in its current state."""
        topic = mailing_text.find_topic(mailing, self._context.features)
        actions = self._actions
        if topic is not None and (route := topic.find_route(mailing)) is not None:
            menu.addAction(_(topic.link_label), lambda: self._context.go_to(route))
        menu.addAction(_("All recipients…"), lambda: open_mailing_recipients(self, self._context, mailing))
        if any(state in mailing.letters for state in (MessageState.POSTED, MessageState.RETURNED)):
            menu.addAction(
                _("Record a returned letter…"),
                lambda: open_returned_letter_dialog(self, self._context),
                needs=Permission.COMMON,
            )

        if mailing.count(IN_PROGRESS_STATES):  # the card shows one mailing only
            menu.addSeparator()
            if mailing.hold is not None:
                menu.addAction(_("Send from this computer…"), lambda: actions.release(mailing), needs=Permission.COMMON)
            elif not mailing.is_paused:
                menu.addAction(_("Try again now"), lambda: actions.retry_now(mailing.id), needs=Permission.COMMON)
            if mailing.is_paused:
                menu.addAction(_("Resume"), lambda: actions.resume(mailing.id), needs=Permission.COMMON)
            else:
                menu.addAction(_("Suspend"), lambda: actions.pause(mailing.id), needs=Permission.COMMON)

        if mailing.count(mailing_text.OUTGOING_STATES) and not mailing.count(SENT_STATES):
            menu.addAction(_("Cancel sending"), lambda: self._actions.withdraw(mailing.id), needs=Permission.COMMON)
