"""Queue prepared messages in the outbox, and pause or withdraw them before they are sent."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from itertools import islice

from sqlalchemy import select

from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.progress import Progress
from secretariat.db.change_journal import journal_change
from secretariat.db.undo import UndoLog
from secretariat.features.mail.commands import QueueMailing
from secretariat.features.mail.holds import IS_HELD, build_hold_parameters
from secretariat.features.mail.hookspecs import find_mailing_kinds
from secretariat.features.mail.models import Mailing, Message, StoredMailAccount
from secretariat.features.mail.queries.addresses import load_current_addresses
from secretariat.features.mail.queries.contents import (
    load_message_content,
)
from secretariat.features.mail.queries.pending_messages import PendingMessage
from secretariat.features.mail.rules.kinds import COPY_MAILING_KIND
from secretariat.features.mail.rules.message_states import (
    QUEUED_STATES,
    UNSENT_STATES,
    MessageState,
    StaleReason,
)
from secretariat.features.mail.rules.recipient_ids import to_recipient_id
from secretariat.features.mail.service.outbox_service_base import (
    OutboxBase,
)
from secretariat.features.mail.service.remaking import store_source
from secretariat.features.mail.service.spooling import NothingToSendError, insert_messages, spool_messages
from secretariat.features.mail.service.withdrawing import (
    WITHDRAW_ACTION,
    guard_sent_messages,
    undo_mailing,
    withdraw_superseded,
)
from secretariat.features.mail.stale_mail import has_contact_left

_INSERT_BATCH_SIZE = 250


class EnqueueActions(OutboxBase):
    """Queue, pause and withdraw mailings."""

    def enqueue(self, command: QueueMailing, progress: Progress | None = None) -> int:
        """Queue a mailing atomically and return its id. Raises ``NothingToSendError`` or ``UserError``.

        Messages are first spooled to a temporary file, so that generating them neither fills the memory nor holds the
        write lock.
        """
        with self._store.read() as reader:
            options = reader.session.scalar(
                select(StoredMailAccount.options).where(StoredMailAccount.address == command.sender).limit(1)
            )
        by_microsoft = isinstance(options, dict) and bool(options.get("client_id"))
        spool = spool_messages(command, progress, by_microsoft=by_microsoft)

        with self._store.write(N_("“{title}” added to the outbox"), title=command.title) as unit:
            held_until = unit.now + timedelta(seconds=command.held_s)
            mailing = Mailing(
                **Mailing.column_values(command, skipped=("messages", "held_s", "stamp", "signers", "recipe")),
                created_at=unit.now,
                held_until=held_until,
            )
            mailing.created_by = unit.actor
            mailing.workstation = unit.workstation
            # Tells this file from a copy of it, whose queued e-mails may have been sent since.
            mailing.written_in = self._get_file_identity()
            unit.add(mailing)

            for kind in find_mailing_kinds(mailing.kind, mailing.about_table):
                kind.on_queued(unit, mailing, command.stamp)
            messages = iter(spool)
            while block := list(islice(messages, _INSERT_BATCH_SIZE)):
                insert_messages(unit, mailing.id, block)

            store_source(unit, mailing, command)
            withdraw_superseded(unit, mailing)
            unit.set_undo_handler(WITHDRAW_ACTION, id=mailing.id)
            return mailing.id

    def withdraw(self, mailing_id: int) -> str:
        """Undo the queueing of a mailing and return the label of the undone action.

        Raises ``AlreadySentError``, or ``NotFoundError`` if the journal no longer has the action.
        """
        change = journal_change.c
        of_mailing = (change.table_name == Mailing.__tablename__, change.first_id == mailing_id)
        query = select(change.entry_id).where(*of_mailing, change.operation == "insert")
        with self._store.read() as unit:
            entry_id = unit.session.scalar(query)
        if entry_id is None:
            raise NotFoundError(N_("This record no longer exists: it was deleted elsewhere."))

        log = UndoLog(self._store)
        log.register(WITHDRAW_ACTION, undo_mailing)
        log.add_guard(guard_sent_messages)
        return log.undo(entry_id)

    def pause(self, mailing_id: int) -> None:
        """Pause a mailing (« Suspendre »); the e-mail in transmission is completed."""
        self._set_paused(mailing_id, N_("“{title}” suspended"), is_paused=True)

    def resume(self, mailing_id: int) -> None:
        """Resume sending a paused mailing (« Reprendre »)."""
        self._set_paused(mailing_id, N_("“{title}” resumed"), is_paused=False)

    def release(self, mailing_id: int) -> int:
        """Let this computer send a mailing's held e-mails, and return their count. Raises ``NothingToSendError``.

        The caller first shows the user ``HoldReason.format_risk``.
        """
        with self._store.write(N_("Mail sent")) as unit:
            mailing = unit.get(Mailing, mailing_id)
            held = select(Message).where(Message.mailing_id == mailing_id, Message.state.in_(QUEUED_STATES), IS_HELD)
            if not (messages := unit.session.scalars(held.with_for_update(), build_hold_parameters(self._store)).all()):
                raise NothingToSendError(N_("This mailing has no pending messages."))

            unit.label(N_("“{title}” resumed"), title=mailing.title)
            unit.is_undoable = False  # an undo would hand back e-mails that may have left
            mailing.held_until = unit.now
            mailing.is_paused = False

            for message in messages:
                # Through a shared folder, a computer sends only its own messages.
                message.workstation = unit.workstation
                message.state = MessageState.WAITING
                message.state_at = unit.now
                message.next_at = None
                message.reply = ""
            return len({message.number for message in messages})

    def cancel_remaining(self, mailing_id: int) -> None:
        """Permanently withdraw a mailing's unsent e-mails and letters. Raises ``NothingToSendError``."""
        with self._store.write(N_("Mailing abandoned")) as unit:
            mailing = unit.get(Mailing, mailing_id)
            waiting = select(Message).where(Message.mailing_id == mailing_id, Message.state.in_(UNSENT_STATES))
            if not (rest := unit.session.scalars(waiting.with_for_update()).all()):
                raise NothingToSendError(N_("This mailing has no pending messages."))

            unit.label(N_("The rest of “{title}” will not be sent"), title=mailing.title)
            for message in rest:
                message.state = MessageState.WITHDRAWN
                message.state_at = unit.now
                message.reply = StaleReason.GIVEN_UP
            unit.is_undoable = False  # if new messages follow, an undo would produce duplicates

    @document_language()
    def send_copy(self, message_id: int, sender: str) -> int:
        """Queue a copy of an e-mail to the recipient's current address; return the new mailing's id.

        The original remains the proof of the sending date. Raises ``UserError`` if the recipient is a contact who has
        left, and as ``enqueue`` does.
        """
        with self._store.read() as unit:
            message = unit.get(Message, message_id)
            mailing = unit.get(Mailing, message.mailing_id)
            address = load_current_addresses(unit.session, [(message, mailing.kind)], self._today(unit))[message_id]
            address = address or message.address

            now = self._store.clock.now()
            pending = PendingMessage(unit.session, mailing, [to_recipient_id(message.party_id)], address, now)
            if has_contact_left(pending):
                raise UserError(N_("This contact has left the organisation. Write a new message to another contact."))

            copy = replace(load_message_content(unit.session, message), address=address, replaces_id=None)
            title = _("Copy: {title}", title=mailing.title)
        return self.enqueue(QueueMailing(kind=COPY_MAILING_KIND, title=title, sender=sender, messages=[copy]))

    def _set_paused(self, mailing_id: int, label: str, *, is_paused: bool) -> None:
        with self._store.write(label) as unit:
            mailing = unit.get(Mailing, mailing_id)
            unit.label(label, title=mailing.title)
            mailing.is_paused = is_paused
