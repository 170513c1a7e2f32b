"""What is asked of the outbox from the screens of Courrier."""

from __future__ import annotations

from collections.abc import Callable, Collection
from datetime import date
from functools import partial
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.base.i18n import _, ngettext
from secretariat.mailing.rows import MailingRow, MessageRow
from secretariat.mailing.rules import HELD_S, MessageState
from secretariat.members.commands import EditContact, EditMember
from secretariat.members.rows import MemberDetail
from secretariat.members.rules import Channel
from secretariat.ui.act import act
from secretariat.ui.context import Notice, UiContext
from secretariat.ui.mailing.desk_words import left_text
from secretariat.ui.printing import Writer, preview_print

if TYPE_CHECKING:
    from secretariat.ui.jobs import Job


class MailingActions(QObject):
    """Each is one call of a service; what it did is said by the notice bar."""

    def __init__(self, context: UiContext, page: QWidget) -> None:
        super().__init__(page)
        self._context, self._page = context, page

    def _ask(self, work: Callable[[Application], Any]) -> Job:
        app = self._context.opened
        return act(self._context, lambda _progress: work(app), owner=self)

    def pause(self, mailing_id: int) -> None:
        """« Suspendre »: the message under way is finished."""
        self._ask(lambda app: app.outbox.pause(mailing_id))

    def go_on(self, mailing_id: int) -> None:
        """« Reprendre »."""
        self._ask(lambda app: app.outbox.go_on(mailing_id))

    def give_up(self, mailing: MailingRow) -> None:
        """What was suspended never leaves; letters may lie in the letter box already, which is asked."""
        letters = mailing.letters.get(MessageState.PRINTED, 0)
        said = ngettext(
            "{count} letter is not noted as posted: it is given up too. If it is in the letter box, note that first.",
            "{count} letters are not noted as posted: they are given up too. If they are in the letter box, note that"
            " first.",
            letters,
        )
        title = _("Do not send the rest of “{title}”?", title=mailing.title)
        if not letters or self._context.ask(self._page, title, said, verb=_("Do not send the rest")):
            self._ask(lambda app: app.outbox.give_up(mailing.id))

    def stop_trying(self, message_id: int) -> None:
        """What a full mailbox puts off is not tried again."""
        self._ask(lambda app: app.outbox.stop_trying(message_id))

    def keep_letters(self, message_ids: Collection[int]) -> None:
        """« Ne pas poster »."""
        self._ask(lambda app: app.outbox.keep_letters(message_ids))

    def take_back(self, mailing_id: int) -> None:
        """What has not left stays here."""
        self._ask(lambda app: app.outbox.take_back(mailing_id))

    def record_left(self, mailing_id: int, on: date | None = None, message_ids: Collection[int] | None = None) -> None:
        """« C’est posté », « Tout est parti »: all of them today, unless told."""
        self._ask(lambda app: app.outbox.record_left(mailing_id, on=on, message_ids=message_ids))

    def send_again(self, messages: Collection[MessageRow]) -> None:
        """The same text and files, to the address of today, after a moment; letters are shown, to be printed."""
        job = self._ask(lambda app: _send_again(app, messages))
        job.finished.connect(self._say_held)
        letters = [each for each in messages if each.channel.is_posted]
        if letters:
            job.finished.connect(partial(self._print_again, letters[0]))

    def send_by_post(self, message: MessageRow) -> None:
        """What an e-mail could not bring is shown, to be printed."""
        job = self._ask(lambda app: app.outbox.send_again([message.id], by_post=True))
        job.finished.connect(partial(self._print_again, message))

    def _say_held(self, made: tuple[int, int | None]) -> None:
        emails, entry_id = made
        if emails:
            text_at = partial(left_text, emails, 0)
            self._context.notices.posted.emit(
                Notice(
                    text=text_at(HELD_S),
                    is_undoable=True,
                    action=_("Hold back"),
                    seconds=HELD_S,
                    text_at=text_at,
                    on_action=lambda: self._ask(lambda app: app.undo(entry_id)),
                )
            )

    def _print_again(self, letter: MessageRow, _made: object) -> None:
        app = self._context.opened
        self._preview(letter.title, lambda target, progress: app.print_again(letter.mailing_id, target, progress))

    def print_letters(self, mailing: MailingRow) -> None:
        """What is to be posted, once more: its window was closed, or the printer had no paper."""
        app = self._context.opened
        self._preview(mailing.title, lambda target, progress: app.print_letters(mailing.id, target, progress))

    def _preview(self, title: str, work: Writer) -> None:
        waiting = _("Writing the letters")
        preview_print(self._context, self, work, title=title, file_name=f"{title}.pdf", waiting=waiting)


def _send_again(app: Application, messages: Collection[MessageRow]) -> tuple[int, int | None]:
    """Give them to the outbox once more; how many e-mails leave by themselves, and the action to hold them back."""
    ids = {each.id for each in messages}
    app.outbox.send_again(ids)
    entry_id = app.undo_log.next_undo()
    written = [row for each in {each.mailing_id for each in messages} for row in app.outbox.messages(each)]
    return sum(row.replaces_id in ids and row.state is MessageState.WAITING for row in written), entry_id


def correcting(message: MessageRow, detail: MemberDetail, typed: dict[str, str]) -> EditMember | EditContact:
    """The change of the record, or of the contact there, to whose address a message goes again. Raises ``Invalid``."""
    if message.channel is not Channel.EMAIL:
        return EditMember(party_id=detail.id, version=detail.version, **typed)
    for contact in detail.contacts:
        if contact.email == (message.present_address or message.address):
            return EditContact(contact_id=contact.id, version=contact.version, **typed)
    return EditMember(party_id=detail.id, version=detail.version, **typed)


def correct(app: Application, command: EditMember | EditContact) -> None:
    """Record a corrected address (database lane)."""
    if isinstance(command, EditContact):
        app.members.edit_contact(command)
    else:
        app.members.edit_member(command)
