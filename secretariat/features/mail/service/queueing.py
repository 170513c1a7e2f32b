"""Queue prepared messages in the outbox, and pause or withdraw them before they are sent."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import timedelta
from itertools import islice
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, case, func, select, update

from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.identifier_validation import InvalidIdentifierError, check_email
from secretariat.core.locale_formatting import format_date, format_time
from secretariat.core.progress import Progress
from secretariat.db.attachment_chunk_deduplication import BlobPacker, store_blob_pieces
from secretariat.db.attachments import MAX_ATTACHMENT_SIZE
from secretariat.db.change_journal import RowChange, journal_change
from secretariat.db.undo import UndoLog
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_time_zone
from secretariat.features.mail.commands import QueueMailing
from secretariat.features.mail.holds import IS_HELD, build_hold_parameters
from secretariat.features.mail.hookspecs import find_mailing_kinds
from secretariat.features.mail.message_spool import MessageSpool
from secretariat.features.mail.models import Mailing, Message, MessageFile, StoredMailAccount
from secretariat.features.mail.queries.addresses import load_current_addresses
from secretariat.features.mail.queries.contents import (
    HTML_MEDIA_TYPE,
    TEXT_MEDIA_TYPE,
    has_combined_attachments,
    load_message_content,
)
from secretariat.features.mail.queries.pending_messages import PendingMessage
from secretariat.features.mail.rows import MailAttachment, OutgoingMessage
from secretariat.features.mail.rules.kinds import COPY_MAILING_KIND
from secretariat.features.mail.rules.message_states import (
    MANUAL_SEND_STATES,
    QUEUED_STATES,
    UNSENT_STATES,
    MessageState,
    StaleReason,
)
from secretariat.features.mail.rules.recipient_ids import to_recipient_id
from secretariat.features.mail.rules.smtp import MICROSOFT_MAX_BYTES, TOO_LARGE_FOR_MICROSOFT
from secretariat.features.mail.service.outbox_service_base import (
    OutboxBase,
    build_message_columns,
    format_recipient_names,
)
from secretariat.features.mail.stale_mail import has_contact_left
from secretariat.features.members.rules.members import Channel
from secretariat.net.smtp_replies import BAD_ADDRESS_REPLY, TOO_LARGE_REPLY, classify_reply

WITHDRAW_ACTION = "mailing.take_back"
_INSERT_BATCH_SIZE = 250


class _PackedMessage(NamedTuple):
    """Hold what one e-mail or letter adds to the database, with an entry in both lists for each member it serves."""

    message_rows: list[dict[str, Any]]
    part_rows: list[list[dict[str, Any]]]
    new_pieces: dict[str, tuple[int, bytes]]


class NothingToSendError(UserError):
    """Raised when a mailing has no message that can be sent."""


class AlreadySentError(UserError):
    """Raised when a mailing cannot be withdrawn because part of it was sent."""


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
        spool = _spool_messages(command, progress, by_microsoft=by_microsoft)

        with self._store.write(N_("“{title}” added to the outbox"), title=command.title) as unit:
            held_until = unit.now + timedelta(seconds=command.held_s)
            mailing = Mailing(**Mailing.column_values(command), created_at=unit.now, held_until=held_until)
            mailing.created_by = unit.actor
            mailing.seat = unit.workstation
            # Tells this file from a copy of it, whose queued e-mails may have been sent since.
            mailing.written_in = self._get_file_identity()
            unit.add(mailing)

            for kind in find_mailing_kinds(mailing.kind, mailing.about_table):
                kind.on_queued(unit, mailing, command.stamp)
            messages = iter(spool)
            while block := list(islice(messages, _INSERT_BATCH_SIZE)):
                _insert_messages(unit, mailing.id, block)

            _withdraw_superseded(unit, mailing)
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
                message.seat = unit.workstation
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
            # A new address must not receive the documents of the members who shared the old one.
            if not address or has_combined_attachments(unit.session, message):
                address = message.address

            now = self._store.clock.now()
            if has_contact_left(
                PendingMessage(unit.session, mailing, [to_recipient_id(message.party_id)], address, now)
            ):
                raise UserError(N_("This contact has left the organisation. Write a new message to another contact."))

            copy = replace(load_message_content(unit.session, message), address=address, replaces_id=None)
            title = _("Copy: {title}", title=mailing.title)
        return self.enqueue(QueueMailing(kind=COPY_MAILING_KIND, title=title, sender=sender, messages=[copy]))

    def _set_paused(self, mailing_id: int, label: str, *, is_paused: bool) -> None:
        with self._store.write(label) as unit:
            mailing = unit.get(Mailing, mailing_id)
            unit.label(label, title=mailing.title)
            mailing.is_paused = is_paused


def undo_mailing(unit: WriteUnit, values: Mapping[str, Any]) -> None:
    """Undo a mailing by withdrawing it. Raises ``AlreadySentError`` if any of it was sent."""
    mailing = unit.get(Mailing, int(values["id"]))
    in_mailing = Message.mailing_id == mailing.id
    is_unsent = Message.state.in_({MessageState.WAITING, MessageState.REFUSED, *MANUAL_SEND_STATES})
    unit.session.execute(
        update(Message)
        .where(in_mailing, is_unsent, Message.attempts == 0)
        .values(state=MessageState.WITHDRAWN, state_at=unit.now, version=Message.version + 1)
    )

    if unit.session.scalar(select(func.count()).where(in_mailing, Message.state != MessageState.WITHDRAWN)):
        raise AlreadySentError(
            N_("“{title}” is already being sent and cannot be undone. Click “Suspend” to stop the remaining messages."),
            title=mailing.title,
        )
    _restore_superseded(unit, mailing)


def _withdraw_superseded(unit: WriteUnit, mailing: Mailing) -> None:
    """Withdraw unsent earlier messages of the same kind, about the same record, to the same recipients."""
    if mailing.about_id is None:
        return

    party_ids = select(Message.party_id).where(Message.mailing_id == mailing.id)
    guests = select(Message.address).where(Message.mailing_id == mailing.id, Message.party_id.is_(None))
    is_reader = Message.party_id.in_(party_ids) | (Message.party_id.is_(None) & Message.address.in_(guests))
    is_unsent = Message.state.in_({MessageState.WAITING, *MANUAL_SEND_STATES}) & (Message.attempts == 0)

    # The mailing's creation time is how ``_restore_superseded`` finds these messages again.
    withdrawn = {"state": MessageState.WITHDRAWN, "state_at": mailing.created_at, "version": Message.version + 1}
    unit.session.execute(update(Message).where(_in_earlier_mailings(mailing), is_unsent, is_reader).values(withdrawn))

    # Journal an empty change, so that the record cannot be undone once mail refers to it. A season is no record.
    if mailing.about_table in Mailing.metadata.tables:
        unit.row_changes.append(RowChange(mailing.about_table, mailing.about_id, mailing.about_id, "update", {}, {}))


def _restore_superseded(unit: WriteUnit, mailing: Mailing) -> None:
    """Requeue the messages that a withdrawn mailing had superseded."""
    previous_state = case(
        (Message.channel != Channel.EMAIL, MessageState.PRINTED),
        (Message.number == "", MessageState.DRAFTED),
        else_=MessageState.WAITING,
    )
    replaced = (Message.state == MessageState.WITHDRAWN, Message.state_at == mailing.created_at)
    waiting = {"state": previous_state, "state_at": unit.now, "version": Message.version + 1}
    unit.session.execute(update(Message).where(_in_earlier_mailings(mailing), *replaced).values(waiting))
    unit.mark_table_changed(Message)


def _in_earlier_mailings(mailing: Mailing) -> ColumnElement[bool]:
    """Build the SQL condition for messages of earlier mailings of the same kind about the same record."""
    same = select(Mailing.id).where(
        Mailing.kind == mailing.kind, Mailing.about_table == mailing.about_table, Mailing.about_id == mailing.about_id
    )
    return Message.mailing_id.in_(same) & (Message.mailing_id < mailing.id)


def guard_sent_messages(unit: WriteUnit, images: Sequence[RowChange]) -> None:
    """Reject a redo that would send mail, and an undo of a sent message or of its address.

    Raises ``UserError`` for the redo, and ``AlreadySentError`` for the undo.
    """
    message_changes = [change for change in images if change.table == Message.__tablename__]
    inserted = {change.first_id for change in message_changes if change.operation == "insert"}
    corrected = {
        change.first_id
        for change in message_changes
        if change.operation == "update" and "address" in (change.after or {})
    }

    query = select(Message).where(Message.id.in_(inserted | corrected)).order_by(Message.id).with_for_update()
    messages = unit.session.scalars(query).all() if inserted or corrected else []

    has_missing_message = not inserted <= {message.id for message in messages}
    if has_missing_message or any(not change.first_id for change in message_changes):
        raise UserError(N_("A cancelled mailing cannot be redone. Open the message again, then send it."))

    if sent := [message for message in messages if message.state not in UNSENT_STATES | {MessageState.WITHDRAWN}]:
        sent_at = min(message.state_at for message in sent).astimezone(ZoneInfo(load_time_zone(unit.session)))
        raise AlreadySentError(
            N_("A message was already sent to {name} on {date} at {time}. It cannot be recalled."),
            name=format_recipient_names(sent),
            date=format_date(sent_at.date()),
            time=format_time(sent_at.time()),
        )


def _spool_messages(command: QueueMailing, progress: Progress | None, *, by_microsoft: bool) -> MessageSpool:
    """Write the packed messages to a temporary file."""
    packer = BlobPacker()
    spool = MessageSpool()
    reply = ""
    can_send = False
    for message in command.messages:
        if by_microsoft and message.channel is Channel.EMAIL and _measure_email(message) > MICROSOFT_MAX_BYTES:
            raise UserError(TOO_LARGE_FOR_MICROSOFT)
        reply = _predict_rejection(message)
        can_send = can_send or not reply

        new_pieces: dict[str, tuple[int, bytes]] = {}
        files = [
            _pack_parts(member_message, packer, new_pieces, with_files=reply != TOO_LARGE_REPLY)
            for member_message in (message, *message.also_for)
        ]
        spool.append(_PackedMessage(_build_rows(message, command.sender, reply), files, new_pieces))
        if progress is not None:
            progress.update(len(spool), 0, _("Preparing the messages"))

    if not spool:
        raise NothingToSendError(N_("Choose at least one person."))
    if not can_send:
        raise NothingToSendError(
            N_("Nothing can be sent: {reason}."), reason=_(classify_reply(reply).reason.label).lower()
        )
    return spool


def _measure_email(message: OutgoingMessage) -> int:
    return len(message.text) + len(message.page) + sum(len(file.content) for file in message.all_files)


def _predict_rejection(message: OutgoingMessage) -> str:
    """Return a simulated SMTP error for an invalid address or oversized files, else an empty string."""
    if message.channel is not Channel.EMAIL:
        return ""
    try:
        check_email(message.address)
    except InvalidIdentifierError:
        return BAD_ADDRESS_REPLY
    return TOO_LARGE_REPLY if sum(len(file.content) for file in message.all_files) > MAX_ATTACHMENT_SIZE else ""


def _pack_parts(
    message: OutgoingMessage, packer: BlobPacker, new_pieces: dict[str, tuple[int, bytes]], *, with_files: bool
) -> list[dict[str, Any]]:
    """Return the rows of a message's parts, adding the chunks not yet packed to ``new_pieces``."""
    bodies = ((message.text, TEXT_MEDIA_TYPE), (message.page, HTML_MEDIA_TYPE))
    parts = [MailAttachment(name="", content=text.encode(), media_type=kind) for text, kind in bodies if text]
    if with_files:
        parts.extend(message.files)

    rows = []
    for position, part in enumerate(parts):
        pieces, new = packer.pack(part.content, similarity_key=part.media_type)
        new_pieces |= new
        rows.append({"position": position, "name": part.name, "media_type": part.media_type, "pieces": pieces})
    return rows


def _build_rows(message: OutgoingMessage, sender: str, reply: str) -> list[dict[str, Any]]:
    """Build one row per member who shares the message, all with the same ``Message-ID``."""
    first, *others = (build_message_columns(member_message, sender) for member_message in (message, *message.also_for))
    refused = {"state": MessageState.REFUSED, "reply": reply} if reply else {}
    return [row | {"number": first["number"]} | refused for row in (first, *others)]


def _insert_messages(unit: WriteUnit, mailing_id: int, block: Sequence[_PackedMessage]) -> None:
    common = {"mailing_id": mailing_id, "state_at": unit.now, "seat": unit.workstation}
    message_rows = []
    parts_by_message = []
    new_pieces: dict[str, tuple[int, bytes]] = {}
    for packed in block:
        message_rows += [row | common for row in packed.message_rows]
        parts_by_message += packed.part_rows
        new_pieces |= packed.new_pieces

    message_ids = unit.insert_rows(Message, message_rows)
    store_blob_pieces(unit.session, new_pieces)

    file_rows = []
    for message_id, parts in zip(message_ids, parts_by_message, strict=True):
        file_rows += [{**part, "message_id": message_id} for part in parts]
    unit.insert_rows(MessageFile, file_rows)
