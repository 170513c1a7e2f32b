"""« À reprendre »: who did not get it and why, with the address to correct in its place."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtWidgets import QApplication, QLineEdit, QWidget

from secretariat.base.errors import Refusal
from secretariat.base.i18n import _, ngettext
from secretariat.base.identifiers import check_email
from secretariat.directory.places import OneMember
from secretariat.mailing.rows import MessageRow
from secretariat.mailing.rules import MessageState
from secretariat.mailing.rules.replies import TOO_HEAVY
from secretariat.members.rows import MemberDetail
from secretariat.members.rules import Channel
from secretariat.ui.act import act, send
from secretariat.ui.context import UiContext
from secretariat.ui.mailing import words
from secretariat.ui.mailing.actions import MailingActions, correct, correcting
from secretariat.ui.widgets.basics import Picture, Pill, boxed, button, clear, column, label, row, set_shown
from secretariat.ui.widgets.draft_pill import DraftPill
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.form import Form, judged
from secretariat.ui.widgets.panels import Section, SectionTitle
from secretariat.ui.widgets.plain import PlainMenu
from secretariat.ui.widgets.recording import point_at, recorded_command

_SHOWN = 12


def _offer_decision(below: QWidget, actions: MailingActions, messages: Sequence[MessageRow]) -> None:
    """Ask whether uncertain messages of one mailing came through."""
    menu, ids = PlainMenu(below), [each.id for each in messages]
    menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
    again = ngettext("It did not arrive: send it again", "They did not arrive: send them again", len(ids))
    menu.addAction(again, lambda: actions.send_again(messages))
    arrived = ngettext("It arrived", "They arrived", len(ids))
    menu.addAction(arrived, lambda: actions.record_left(messages[0].mailing_id, message_ids=ids))
    menu.popup(below.mapToGlobal(QPoint(0, below.height())))


class RedoLine(QWidget):
    """One message that did not reach its reader; « Corriger » opens the address alone, in place."""

    def __init__(self, context: UiContext, actions: MailingActions, message: MessageRow) -> None:
        super().__init__()
        self._context, self._actions, self.message = context, actions, message
        name = ElidedLabel(message.name, "medium")
        is_put_off = message.state is MessageState.LATER
        said = words.what_became(message, context.local, context.today()) if is_put_off else words.why(message)
        why = label(words.mended(message) or said, "small", wrap=True)
        self.mend = button("", "link", on=self._mend, compact=True)
        self.mend.setAccessibleDescription(message.name)
        self.ready = Pill(_("Ready") if message.is_ready else "", "ok", "done", small=True)
        set_shown(self.mend, message.party_id > 0)
        verbs = {MessageState.UNCERTAIN: _("Decide"), MessageState.LATER: _("Stop trying")}
        self.mend.setText(verbs.get(message.state, _("Correct")))
        sign = Picture(words.icon(message), "warn" if is_put_off else "bad")
        self.by_post = button(
            _("Send it by post"), "link", icon="printer", compact=True, on=lambda: actions.send_by_post(message)
        )
        self.by_post.setAccessibleDescription(message.name)
        is_refused = message.state is MessageState.REFUSED and message.party_id > 0 and message.reply != TOO_HEAVY
        set_shown(self.by_post, is_refused and not words.mended(message))
        told = column(name, why, row(self.by_post, None), spacing=0)
        line = row((sign, Qt.AlignmentFlag.AlignTop), (told, 1), self.mend, self.ready, spacing=10)
        self._whole = column(line, spacing=6)
        self.setLayout(self._whole)
        self.form: Form | None = None

    def _mend(self) -> None:
        if self.message.state is MessageState.UNCERTAIN:
            self._decide()
        elif self.message.state is MessageState.LATER:
            self._actions.stop_trying(self.message.id)
        elif self.form is not None:
            self._close()
        else:
            party_id = self.message.party_id
            act(self._context, lambda _progress: self._context.opened.members.member(party_id), on_done=self._open)

    def _decide(self) -> None:
        """Only a person can tell whether the message came through."""
        _offer_decision(self.mend, self._actions, [self.message])

    def _open(self, detail: MemberDetail) -> None:
        if self.message.channel is not Channel.EMAIL and detail.addresses:
            self._context.go_to(OneMember(detail.id))  # more than one address: the record tells them apart
            return
        form = self.form = Form()
        if self.message.channel is Channel.EMAIL:
            address = self.message.present_address or self.message.address
            form.add("email", _("E-mail"), QLineEdit(address), required=True, check=judged(check_email))
        else:
            form.add("building", _("Building, floor"), QLineEdit(detail.building))
            form.add("street", _("Street"), QLineEdit(detail.street), required=True)
            form.add("postcode", _("Postcode"), QLineEdit(detail.postcode), 4, required=True)
            form.add("city", _("City"), QLineEdit(detail.city), 8, required=True)
        form.set_values({})  # what stands there is what is recorded
        form.submitted.connect(lambda: self._record(form, detail))
        draft = DraftPill(self._context.drafts, f"address:{self.message.id}", form)

        def give_up() -> None:
            draft.forget()
            self._close()

        verbs = row(
            button(_("Save"), "primary", on=lambda: self._record(form, detail), compact=True),
            button(_("Cancel"), "quiet", on=give_up, compact=True),
            None,
            draft,
            spacing=4,
        )
        self._whole.addWidget(boxed(column(form, verbs, margins=(26, 0, 0, 6))))
        self.mend.hide()
        form.focus("email" if self.message.channel is Channel.EMAIL else "street")

    def _record(self, form: Form, detail: MemberDetail) -> None:
        def refused(refusal: Refusal) -> None:
            if not point_at(form, refusal):
                self._context.notify(str(refusal), kind="refused")

        command = recorded_command(form, lambda values: correcting(self.message, detail, values), on_refused=refused)
        if command is None:
            return
        app = self._context.opened

        def perform(given: Any) -> None:
            correct(app, given)

        drafts, name = self._context.drafts, f"address:{self.message.id}"
        send(
            self._context,
            form,
            command,
            perform,
            on_done=lambda _none: drafts.forget(name),
            on_refused=refused,
            owner=self,
        )

    def _close(self) -> None:
        item = self._whole.takeAt(1)
        typed = item.widget() if item is not None else None
        if typed is not None:
            typed.hide()
            typed.deleteLater()
        self.form = None
        self.mend.show()
        self.mend.setFocus()

    def keyPressEvent(self, event: Any) -> None:
        if event.key() == Qt.Key.Key_Escape and self.form is not None:
            self._close()
        else:
            super().keyPressEvent(event)


class RedoSection(Section):
    """The messages that somebody has to decide on; « Renvoyer » sends to those whose address is mended."""

    returned_asked = Signal()

    def __init__(self, context: UiContext, actions: MailingActions, parent: QWidget | None = None) -> None:
        super().__init__(parent=parent)
        self._title = SectionTitle(_("To redo"))
        self._context, self._actions = context, actions
        self._messages: tuple[MessageRow, ...] = ()
        self._lines = column(spacing=8)
        self.again = button("", "primary", icon="send", on=self._send_again)
        self.returned = button(_("Letter returned"), icon="undo", on=self.returned_asked.emit)
        self.decide = button("", on=lambda: _offer_decision(self.decide, actions, self._uncertain()))
        self.decide.hide()
        self.add(self._title, self._lines, row(self.again, None), row(self.decide, None), row(self.returned, None))

    def show_messages(self, messages: Sequence[MessageRow], *, has_letters: bool) -> None:
        """Show other messages; a letter can come back where some were posted."""
        ready = sum(each.is_ready for each in messages)
        self.again.setText(ngettext("Send again to the one ready", "Send again to the {count} ready", ready))
        self.again.setVisible(bool(ready))
        self.returned.setVisible(has_letters)
        self.returned.setText(_("Letter returned") if messages else _("Note a letter that came back…"))
        self._title.setVisible(bool(messages))  # else it would read as if one had
        if tuple(messages) == self._messages:
            return
        self._messages = tuple(messages)
        self.decide.setText(_("Decide of the {count} uncertain ones", count=len(self._uncertain())))
        self.decide.setVisible(len(self._uncertain()) > 1)
        had_keys = (focus := QApplication.focusWidget()) is not None and self.isAncestorOf(focus)
        clear(self._lines)
        if had_keys and ready:  # the address was corrected: this comes next
            self.again.setFocus()
        for each in messages[:_SHOWN]:
            self._lines.addWidget(RedoLine(self._context, self._actions, each))
        if len(messages) > _SHOWN:
            rest = len(messages) - _SHOWN
            self._lines.addWidget(ElidedLabel(ngettext("and {count} more", "and {count} more", rest), "small"))

    def _uncertain(self) -> list[MessageRow]:
        return [each for each in self._messages if each.state is MessageState.UNCERTAIN]

    def _send_again(self) -> None:
        self._actions.send_again([each for each in self._messages if each.is_ready])
