"""List failed deliveries (« À reprendre ») with their reasons, and correct addresses inline."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtWidgets import QApplication, QLineEdit, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext
from secretariat.core.identifier_validation import check_email
from secretariat.core.routes import MemberRoute
from secretariat.features.mail.rows import MessageRow
from secretariat.features.mail.rules import MessageState
from secretariat.features.mail.rules.smtp_reply_classification import TOO_LARGE_REPLY
from secretariat.features.mail.ui.outbox_actions import (
    MailingActions,
    build_address_correction,
    save_address_correction,
)
from secretariat.features.mail.ui.shared import delivery_status_text as mailing_text
from secretariat.features.members.rows import MemberDetail
from secretariat.features.members.rules import Channel
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import (
    Pill,
    ThemedIcon,
    button,
    clear_layout,
    column,
    label,
    row,
    set_shown,
    wrap_layout,
)
from secretariat.ui.widgets.draft_autosave_badge import DraftAutosavePill
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.form_to_command import build_command_from_form, show_field_errors
from secretariat.ui.widgets.layout_containers import SectionTitle, SidePanelSection
from secretariat.ui.widgets.validated_form_grid import FormWidget, make_field_validator

_MAX_LISTED = 12


def _open_uncertain_menu(anchor: QWidget, actions: MailingActions, messages: Sequence[MessageRow]) -> None:
    """Ask whether the uncertain messages of one mailing arrived or should be resent."""
    menu, ids = PlainMenu(anchor), [message.id for message in messages]
    menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
    again = ngettext("It did not arrive: send it again", "They did not arrive: send them again", len(ids))
    menu.addAction(again, lambda: actions.resend(messages))
    arrived = ngettext("It arrived", "They arrived", len(ids))
    menu.addAction(arrived, lambda: actions.mark_sent(messages[0].mailing_id, message_ids=ids))
    menu.popup(anchor.mapToGlobal(QPoint(0, anchor.height())))


class FailedDeliveryRow(QWidget):
    """Show one undelivered message; « Corriger » opens an inline address form."""

    def __init__(self, context: UiContext, actions: MailingActions, message: MessageRow) -> None:
        super().__init__()
        self._context, self._actions, self.message = context, actions, message
        name = ElidedLabel(message.name, "medium")
        is_deferred = message.state is MessageState.LATER
        reason = (
            mailing_text.format_delivery_status(message, context.to_local_time, context.today())
            if is_deferred
            else mailing_text.format_failure_reason(message)
        )
        reason_label = label(mailing_text.format_corrected_address(message) or reason, "small", wrap=True)
        self.fix_button = button("", "link", on=self._on_fix_clicked, compact=True)
        self.fix_button.setAccessibleDescription(message.name)
        self.ready = Pill(_("Ready") if message.is_ready else "", "ok", "done", small=True)
        set_shown(self.fix_button, message.party_id > 0)
        verbs = {MessageState.UNCERTAIN: _("Decide"), MessageState.LATER: _("Stop trying")}
        self.fix_button.setText(verbs.get(message.state, _("Correct")))
        sign = ThemedIcon(mailing_text.get_channel_icon(message), "warn" if is_deferred else "bad")
        self.by_post = button(
            _("Send it by post"), "link", icon="printer", compact=True, on=lambda: actions.send_by_post(message)
        )
        self.by_post.setAccessibleDescription(message.name)
        can_post = message.state is MessageState.REFUSED and message.party_id > 0 and message.reply != TOO_LARGE_REPLY
        set_shown(self.by_post, can_post and not mailing_text.format_corrected_address(message))
        details = column(name, reason_label, row(self.by_post, None), spacing=0)
        line = row((sign, Qt.AlignmentFlag.AlignTop), (details, 1), self.fix_button, self.ready, spacing=10)
        self._main_layout = column(line, spacing=6)
        self.setLayout(self._main_layout)
        self.form: FormWidget | None = None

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
            form.add("email", _("E-mail"), QLineEdit(address), required=True, check=make_field_validator(check_email))
        else:
            form.add("building", _("Building, floor"), QLineEdit(detail.building))
            form.add("street", _("Street"), QLineEdit(detail.street), required=True)
            form.add("postcode", _("Postcode"), QLineEdit(detail.postcode), 4, required=True)
            form.add("city", _("City"), QLineEdit(detail.city), 8, required=True)
        form.set_values({})  # treat the prefilled values as unmodified
        form.submitted.connect(lambda: self._save_address(form, detail))
        draft = DraftAutosavePill(self._context.drafts, f"address:{self.message.id}", form)

        def cancel() -> None:
            draft.discard()
            self._close_form()

        buttons = row(
            button(_("Save"), "primary", on=lambda: self._save_address(form, detail), compact=True),
            button(_("Cancel"), "quiet", on=cancel, compact=True),
            None,
            draft,
            spacing=4,
        )
        self._main_layout.addWidget(wrap_layout(column(form, buttons, margins=(26, 0, 0, 6))))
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

        def perform(correction: Any) -> None:
            save_address_correction(app, correction)

        drafts, name = self._context.drafts, f"address:{self.message.id}"
        submit_form_command(
            self._context,
            form,
            command,
            perform,
            on_done=lambda _none: drafts.discard(name),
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

    def keyPressEvent(self, event: Any) -> None:
        """Close the address correction form on Escape."""
        if event.key() == Qt.Key.Key_Escape and self.form is not None:
            self._close_form()
        else:
            super().keyPressEvent(event)


class FailedDeliveriesSection(SidePanelSection):
    """List the messages that need a decision; « Renvoyer » resends those with a corrected address."""

    record_return_requested = Signal()

    def __init__(self, context: UiContext, actions: MailingActions, parent: QWidget | None = None) -> None:
        super().__init__(parent=parent)
        self._title = SectionTitle(_("To redo"))
        self._context, self._actions = context, actions
        self._messages: tuple[MessageRow, ...] = ()
        self._lines = column(spacing=8)
        self.resend_button = button("", "primary", icon="send", on=self._resend_ready)
        self.returned = button(_("Letter returned"), icon="undo", on=self.record_return_requested.emit)
        self.decide = button("", on=lambda: _open_uncertain_menu(self.decide, actions, self._list_uncertain()))
        self.decide.hide()
        self.add(
            self._title, self._lines, row(self.resend_button, None), row(self.decide, None), row(self.returned, None)
        )

    def show_messages(self, messages: Sequence[MessageRow], *, has_letters: bool) -> None:
        """Show the failed messages; ``has_letters`` adds the button that records a returned letter."""
        ready = sum(message.is_ready for message in messages)
        self.resend_button.setText(ngettext("Send again to the one ready", "Send again to the {count} ready", ready))
        self.resend_button.setVisible(bool(ready))
        self.returned.setVisible(has_letters)
        self.returned.setText(_("Letter returned") if messages else _("Note a letter that came back…"))
        self._title.setVisible(bool(messages))  # the title alone would suggest a failure
        if tuple(messages) == self._messages:
            return
        self._messages = tuple(messages)
        self.decide.setText(_("Decide of the {count} uncertain ones", count=len(self._list_uncertain())))
        self.decide.setVisible(len(self._list_uncertain()) > 1)
        had_focus = (focus := QApplication.focusWidget()) is not None and self.isAncestorOf(focus)
        clear_layout(self._lines)
        if had_focus and ready:  # resending is the next step after a correction
            self.resend_button.setFocus()
        for message in messages[:_MAX_LISTED]:
            self._lines.addWidget(FailedDeliveryRow(self._context, self._actions, message))
        if len(messages) > _MAX_LISTED:
            rest = len(messages) - _MAX_LISTED
            self._lines.addWidget(ElidedLabel(ngettext("and {count} more", "and {count} more", rest), "small"))

    def _list_uncertain(self) -> list[MessageRow]:
        return [message for message in self._messages if message.state is MessageState.UNCERTAIN]

    def _resend_ready(self) -> None:
        self._actions.resend([message for message in self._messages if message.is_ready])
