"""List the messages that were not delivered, and let the user correct their address."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QSizePolicy, QWidget

from secretariat.application import Application
from secretariat.core.email_validation import check_email
from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_shortened_names
from secretariat.core.roles import Permission
from secretariat.core.routes import MemberRoute
from secretariat.features.mail.rows import MessageRow
from secretariat.features.mail.rules.message_states import (
    IN_PROGRESS_STATES,
    MessageState,
)
from secretariat.features.mail.ui.outbox_actions import MailingActions
from secretariat.features.mail.ui.shared import delivery_status_text
from secretariat.features.members.commands import EditContact, EditMember
from secretariat.features.members.rows import MemberDetail
from secretariat.features.members.rules.members import Channel
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import (
    ThemedIcon,
    button,
    clear_layout,
    column,
    label,
    row,
    set_shown,
    wrap_layout,
)
from secretariat.ui.widgets.draft_autosave_badge import FormDraft
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.form_footer import FormFooter
from secretariat.ui.widgets.form_to_command import build_command_from_form, show_field_errors
from secretariat.ui.widgets.inspector_panel import SidePanelSection
from secretariat.ui.widgets.layout_containers import SectionTitle
from secretariat.ui.widgets.validated_form_grid import FormWidget, make_field_validator

_MAX_FAILURES_LISTED = 12

_MAX_READY_NAMES = 8


def _open_uncertain_menu(anchor: QWidget, actions: MailingActions, messages: Sequence[MessageRow]) -> None:
    """Ask whether the uncertain messages of one mailing arrived or should be resent."""
    menu = PlainMenu(anchor)
    ids = [message.id for message in messages]
    menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
    again = ngettext("Not received: send it again", "Not received: send them again", len(ids))
    menu.addAction(again, lambda: actions.resend(messages), needs=Permission.COMMON)
    arrived = ngettext("It arrived", "They arrived", len(ids))
    menu.addAction(arrived, lambda: actions.mark_arrived(messages[0].mailing_id, ids), needs=Permission.COMMON)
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
            reason = delivery_status_text.format_delivery_status(message, context.to_local_time, context.today())
        else:
            reason = delivery_status_text.format_failure_reason(message)
        reason_label = label(delivery_status_text.format_corrected_address(message) or reason, "small", wrap=True)
        sign = ThemedIcon(delivery_status_text.get_channel_icon(message), "warn" if is_deferred else "bad")
        self._create_buttons()

        self.reply = label(delivery_status_text.format_server_reply(message), "small", wrap=True)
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
        self._form_box: QWidget | None = None

    def _create_buttons(self) -> None:
        message = self.message
        self.fix_button = button("", "link", on=self._on_fix_clicked, compact=True)
        verbs = {MessageState.UNCERTAIN: _("Received or not?"), MessageState.LATER: _("Stop trying")}
        self.fix_button.setText(verbs.get(message.state, _("Correct")))
        set_shown(self.fix_button, message.has_record and message.state not in delivery_status_text.OUTGOING_STATES)

        self.by_post = button(
            _("Send it by post"),
            "link",
            icon="printer",
            compact=True,
            on=lambda: self._actions.send_by_post(message),
            needs=Permission.COMMON,
        )
        can_post = message.is_resendable_refusal and message.has_record
        set_shown(self.by_post, can_post and not delivery_status_text.format_corrected_address(message))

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

        self._form_box = wrap_layout(column(form, footer, margins=(26, 0, 0, 6)))
        self._main_layout.addWidget(self._form_box)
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
        if self._form_box is not None:
            self._main_layout.removeWidget(self._form_box)
            self._form_box.hide()
            self._form_box.deleteLater()
        self._form_box = None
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
        self._ready_names.setText(format_shortened_names(ready, _MAX_READY_NAMES))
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
