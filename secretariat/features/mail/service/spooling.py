"""Pack the messages of a new mailing in a temporary file, then insert them."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

from secretariat.core.email_validation import check_email
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.identifier_validation import InvalidIdentifierError
from secretariat.core.progress import Progress
from secretariat.core.text_pictures import get_picture_extension
from secretariat.db.attachment_chunk_deduplication import BlobPacker, store_blob_pieces
from secretariat.db.attachments import MAX_ATTACHMENT_SIZE
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.mail.commands import QueueMailing
from secretariat.features.mail.email_weight import EmailWeight
from secretariat.features.mail.message_spool import MessageSpool
from secretariat.features.mail.models import Message, MessageFile
from secretariat.features.mail.queries.contents import (
    HTML_MEDIA_TYPE,
    TEXT_MEDIA_TYPE,
)
from secretariat.features.mail.rows import MailAttachment, OutgoingMessage
from secretariat.features.mail.rules.message_states import (
    MessageState,
)
from secretariat.features.mail.service.outbox_service_base import (
    build_message_columns,
)
from secretariat.features.members.rules.members import Channel
from secretariat.net.smtp_replies import BAD_ADDRESS_REPLY, TOO_LARGE_REPLY, classify_reply


class _PackedMessage(NamedTuple):
    """Hold what one e-mail or letter adds to the database, with an entry in both lists for each member it serves."""

    message_rows: list[dict[str, Any]]
    part_rows: list[list[dict[str, Any]]]
    new_pieces: dict[str, tuple[int, bytes]]


class NothingToSendError(UserError):
    """Raised when a mailing has no message that can be sent."""


def spool_messages(command: QueueMailing, progress: Progress | None, *, by_microsoft: bool) -> MessageSpool:
    """Write the packed messages to a temporary file.

    Raises ``NothingToSendError`` if there is none or all would be refused, and ``UserError`` if one is too large for
    Microsoft.
    """
    packer = BlobPacker()
    spool = MessageSpool()
    reply = ""
    can_send = False
    for message in command.messages:
        is_by_microsoft = by_microsoft and message.channel is Channel.EMAIL
        if is_by_microsoft and (refusal := EmailWeight.from_message(message).find_refusal(by_microsoft=True)):
            raise refusal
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


def _predict_rejection(message: OutgoingMessage) -> str:
    """Return a simulated SMTP error for an invalid address or oversized files, else an empty string."""
    if message.channel is not Channel.EMAIL:
        return ""
    try:
        check_email(message.address)
    except InvalidIdentifierError:
        return BAD_ADDRESS_REPLY
    return TOO_LARGE_REPLY if EmailWeight.from_message(message).size > MAX_ATTACHMENT_SIZE else ""


def _pack_parts(
    message: OutgoingMessage, packer: BlobPacker, new_pieces: dict[str, tuple[int, bytes]], *, with_files: bool
) -> list[dict[str, Any]]:
    """Return the rows of a message's parts, adding the chunks not yet packed to ``new_pieces``."""
    bodies = ((message.text, TEXT_MEDIA_TYPE), (message.page, HTML_MEDIA_TYPE))
    parts = [MailAttachment(name="", content=text.encode(), media_type=kind) for text, kind in bodies if text]
    if with_files:
        parts += (
            MailAttachment(name="", content=picture, media_type=f"image/{get_picture_extension(picture)}")
            for picture in message.pictures
        )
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


def insert_messages(unit: WriteUnit, mailing_id: int, block: Sequence[_PackedMessage]) -> None:
    """Insert a batch of spooled messages, with their parts."""
    common = {"mailing_id": mailing_id, "state_at": unit.now, "workstation": unit.workstation}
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
