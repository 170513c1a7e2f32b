"""Store files in the database, addressed by the digest of their content."""

import hashlib
from collections.abc import Sequence
from contextlib import suppress
from importlib import import_module
from pathlib import Path

from sqlalchemy import BigInteger, Column, ForeignKey, LargeBinary, String, Table, insert, literal, select
from sqlalchemy.orm import Session

from secretariat.core.errors import InfrastructureError, NotFoundError, UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_file_size
from secretariat.core.lock_preserving_file_reads import read_user_file
from secretariat.core.progress import Progress
from secretariat.db.column_types import Json
from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.model_base import Base

MAX_ATTACHMENT_SIZE = 25 * 1024 * 1024

attachment = Table(
    "attachment",
    Base.metadata,
    Column("digest", String(64), primary_key=True),
    Column("file_name", String, nullable=False),
    Column("media_type", String, nullable=False),
    Column("size", BigInteger, nullable=False),
    Column("content", LargeBinary, nullable=False),
)
# A document's text by page. It is derived data, so it is not journaled and is deleted with the attachment.
attachment_text = Table(
    "attachment_text",
    Base.metadata,
    Column("digest", String(64), ForeignKey("attachment.digest", ondelete="CASCADE"), primary_key=True),
    Column("pages", Json, nullable=False),
)


class AttachmentTooLargeError(UserError):
    """Raised when a file exceeds 25 MB."""


class EmptyAttachmentError(UserError):
    """Raised when a file is empty."""


def check_attachment_size(content: bytes, file_name: str) -> None:
    """Raise ``EmptyAttachmentError`` or ``AttachmentTooLargeError`` if the content cannot be attached."""
    if not content:
        raise EmptyAttachmentError(
            N_("“{name}” is empty: choose another file, or save it again first."), name=file_name
        )
    if len(content) > MAX_ATTACHMENT_SIZE:
        raise AttachmentTooLargeError(N_("“{name}” is larger than 25 MB. Choose a smaller file."), name=file_name)


def check_attachment_file_size(path: Path) -> None:
    """Raise ``AttachmentTooLargeError`` if a file on disk exceeds the limit, without reading it."""
    with suppress(OSError):
        if (size := path.stat().st_size) > MAX_ATTACHMENT_SIZE:
            message = N_("“{name}” is {size}, and the limit is 25 MB. Choose a smaller file.")
            raise AttachmentTooLargeError(message, name=path.name, size=format_file_size(size))


def read_attachment_file(path: Path, progress: Progress | None = None) -> bytes:
    """Read a file to be stored as an attachment.

    Raises ``UserError`` for a folder or an empty or oversized file, ``InfrastructureError`` if it is unreadable, or
    ``OperationCancelledError``.
    """
    if path.is_dir():
        raise UserError(N_("“{name}” is a folder. Open it and choose the files to attach."), name=path.name)
    check_attachment_file_size(path)
    try:
        content = read_user_file(path, MAX_ATTACHMENT_SIZE, progress)
    except OSError as error:
        raise InfrastructureError(
            N_("“{name}” cannot be read. Check that it is still there and not open elsewhere."), name=path.name
        ) from error
    check_attachment_size(content, path.name)
    return content


def store_attachment(session: Session, content: bytes, *, file_name: str, media_type: str) -> str:
    """Store content unless it is already stored, and return its SHA-256 digest in hexadecimal.

    Raises ``EmptyAttachmentError`` or ``AttachmentTooLargeError``.
    """
    (digest,) = store_attachments(session, [content], file_name=file_name, media_type=media_type)
    return digest


def store_attachments(session: Session, contents: Sequence[bytes], *, file_name: str, media_type: str) -> list[str]:
    """Store several contents like :func:`store_attachment`, and return their digests in the same order."""
    for content in contents:
        check_attachment_size(content, file_name)
    digests = [hashlib.sha256(content).hexdigest() for content in contents]

    missing = dict(zip(digests, contents, strict=True))
    for condition in iter_id_filters(attachment.c.digest, set(digests)):
        for digest in session.scalars(select(attachment.c.digest).where(condition)):
            del missing[digest]

    if missing:
        rows = [{"digest": digest, "size": len(content), "content": content} for digest, content in missing.items()]
        session.execute(insert(attachment).values(file_name=file_name, media_type=media_type), rows)
    return digests


def store_attachment_text(session: Session, digest: str, pages: list[str]) -> None:
    """Store an attachment's page texts, unless it was deleted or another workstation already did so."""
    dialect = import_module(f"sqlalchemy.dialects.{session.get_bind().dialect.name}")
    if_exists = select(attachment.c.digest, literal(pages, Json)).where(attachment.c.digest == digest)
    statement = dialect.insert(attachment_text).from_select(attachment_text.c, if_exists)
    session.execute(statement.on_conflict_do_nothing())


def load_attachment_content(session: Session, digest: str) -> bytes:
    """Load the bytes of the attachment with this digest. Raises ``NotFoundError``."""
    content = session.scalar(select(attachment.c.content).where(attachment.c.digest == digest))
    if content is None:
        raise NotFoundError(N_("This document is no longer in the file. Add it again."))
    return bytes(content)
