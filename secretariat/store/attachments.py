"""Files kept inside the association's file, addressed by the digest of their content."""

import hashlib
from importlib import import_module

from sqlalchemy import BigInteger, Column, ForeignKey, LargeBinary, String, Table, insert, literal, select
from sqlalchemy.orm import Session

from secretariat.base.errors import NotFound, Refusal
from secretariat.base.i18n import N_
from secretariat.store.base import Base
from secretariat.store.types import Json

LARGEST = 25 * 1024 * 1024

attachment = Table(
    "attachment",
    Base.metadata,
    Column("digest", String(64), primary_key=True),
    Column("file_name", String, nullable=False),
    Column("media_type", String, nullable=False),
    Column("size", BigInteger, nullable=False),
    Column("content", LargeBinary, nullable=False),
)
# What a document says, page by page: worked out from its bytes, so in no journal, and gone with them.
attachment_text = Table(
    "attachment_text",
    Base.metadata,
    Column("digest", String(64), ForeignKey("attachment.digest", ondelete="CASCADE"), primary_key=True),
    Column("pages", Json, nullable=False),
)


class AttachmentTooLarge(Refusal):
    """A file passes 25 MB."""


class EmptyAttachment(Refusal):
    """There is nothing in a file."""


def refuse_useless(content: bytes, file_name: str) -> None:
    """Raise for a file that is empty, or too large to be kept or sent."""
    if not content:
        raise EmptyAttachment(N_("“{name}” is empty: choose another file, or save it again first."), name=file_name)
    if len(content) > LARGEST:
        raise AttachmentTooLarge(
            N_("“{name}” is larger than 25 MB. Reduce it, or keep it in a folder and quote its name."), name=file_name
        )


def keep(session: Session, content: bytes, *, file_name: str, media_type: str) -> str:
    """Store a content once and return its SHA-256 digest (64 hexadecimal digits)."""
    refuse_useless(content, file_name)
    digest = hashlib.sha256(content).hexdigest()
    if session.scalar(select(attachment.c.digest).where(attachment.c.digest == digest)) is None:
        session.execute(
            insert(attachment).values(
                digest=digest, file_name=file_name, media_type=media_type, size=len(content), content=content
            )
        )
    return digest


def keep_text(session: Session, digest: str, pages: list[str]) -> None:
    """Store the text of each page of a content, unless that is gone, or another seat was quicker."""
    dialect = import_module(f"sqlalchemy.dialects.{session.get_bind().dialect.name}")
    still_there = select(attachment.c.digest, literal(pages, Json)).where(attachment.c.digest == digest)
    adding = dialect.insert(attachment_text).from_select(attachment_text.c, still_there)
    session.execute(adding.on_conflict_do_nothing())


def content_of(session: Session, digest: str) -> bytes:
    """The bytes behind a digest."""
    content = session.scalar(select(attachment.c.content).where(attachment.c.digest == digest))
    if content is None:
        raise NotFound(N_("This document is no longer in the file. Add it again."))
    return bytes(content)
