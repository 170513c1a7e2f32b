"""Load the stored text and attachments of messages."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from hashlib import sha256
from itertools import groupby
from operator import attrgetter
from typing import Any

from sqlalchemy import Row, bindparam, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.db.attachment_chunk_deduplication import assemble_blobs, prefetch_small_blob_pieces
from secretariat.features.mail.models import Message, MessageFile
from secretariat.features.mail.rows import MailAttachment, OutgoingMessage
from secretariat.features.mail.rules.recipient_ids import to_recipient_id

TEXT_MEDIA_TYPE = "text/plain"

HTML_MEDIA_TYPE = "text/html"

_PartRow = Row[*tuple[Any, ...]]
"""A row with the columns of ``MessageFile``."""
_FILE = MessageFile.__table__.c

_PARTS = (
    select(*_FILE)
    .where(_FILE.message_id.between(bindparam("first"), bindparam("last")))
    .order_by(_FILE.message_id, _FILE.position)
)


def is_body(name: str, media_type: str) -> bool:
    """Return whether a stored part is the text or the HTML of its message."""
    return not name and media_type in (TEXT_MEDIA_TYPE, HTML_MEDIA_TYPE)


def is_picture(name: str, media_type: str) -> bool:
    """Return whether a stored part is a picture that the HTML shows. Only attachments have a name."""
    return not name and media_type.startswith("image/")


def load_message_files(session: Session, message: Message) -> Sequence[_PartRow]:
    """Load the stored parts of a message."""
    return session.execute(_PARTS, {"first": message.id, "last": message.id}).all()


class MessagePartsCache:
    """Prefetch the parts of consecutive messages, which is safe because stored parts never change."""

    def __init__(self, count: int) -> None:
        self._count = count
        self._rows: dict[int, list[_PartRow]] = {}
        self._pieces: dict[str, bytes] = {}

    def load_parts(self, session: Session, message: Message) -> list[tuple[_PartRow, bytes]]:
        """Return (part row, content) for each part of a message, prefetching the next messages."""
        if message.id not in self._rows:
            prefetched = session.execute(_PARTS, {"first": message.id, "last": message.id + self._count - 1}).all()
            self._rows = {message_id: list(rows) for message_id, rows in groupby(prefetched, attrgetter("message_id"))}
            self._pieces = prefetch_small_blob_pieces(session, [part.pieces for part in prefetched])
        rows = self._rows.get(message.id, [])
        return list(zip(rows, assemble_blobs(session, [part.pieces for part in rows], self._pieces), strict=True))


def load_message_content(
    session: Session, message: Message, others: Iterable[Message] = (), parts_cache: MessagePartsCache | None = None
) -> OutgoingMessage:
    """Rebuild a message from its stored copy, adding the attachments of ``others``.

    Old messages without a stored copy have no text or files.
    """
    parts = (parts_cache or MessagePartsCache(1)).load_parts(session, message)
    bodies = {part.media_type: data.decode() for part, data in parts if is_body(part.name, part.media_type)}
    files = tuple(
        MailAttachment(name=part.name, content=data, media_type=part.media_type) for part, data in parts if part.name
    )

    prepared = copy_fields(
        OutgoingMessage,
        message,
        party_id=to_recipient_id(message.party_id),
        text=bodies.get(TEXT_MEDIA_TYPE, ""),
        page=bodies.get(HTML_MEDIA_TYPE, ""),
        pictures=tuple(data for part, data in parts if is_picture(part.name, part.media_type)),
        files=files,
        also_for=tuple(load_message_content(session, sibling) for sibling in others),
    )
    return replace(prepared, files=prepared.all_files, also_for=()) if prepared.also_for else prepared


def load_personal_document(session: Session, message_id: int) -> MailAttachment | None:
    """Load the document generated for a message's recipient, or None if no copy is stored."""
    message = session.get_one(Message, message_id)
    files = load_message_content(session, message).files
    return next((file for file in files if sha256(file.content).hexdigest() == message.digest), None)
