"""Files kept inside the association's file, addressed by the digest of their content."""

import hashlib
from contextlib import suppress
from importlib import import_module
from pathlib import Path

from sqlalchemy import BigInteger, Column, ForeignKey, LargeBinary, String, Table, insert, literal, select
from sqlalchemy.orm import Session

from secretariat.base.databases import read_chosen
from secretariat.base.errors import EnvironmentFault, NotFound, Refusal
from secretariat.base.formats import file_size
from secretariat.base.i18n import N_
from secretariat.base.progress import Progress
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


def refuse_large(path: Path) -> None:
    """Raise ``AttachmentTooLarge``, with its size, for a file that could not be kept; not a byte of it is read."""
    with suppress(OSError):
        if (size := path.stat().st_size) > LARGEST:
            said = N_("“{name}” weighs {size}: 25 MB at most are kept. Reduce it, or note in which folder it is.")
            raise AttachmentTooLarge(said, name=path.name, size=file_size(size))


def read_attached(path: Path, progress: Progress | None = None) -> bytes:
    """The content of a chosen file that may be kept. Raises ``Refusal``, ``EnvironmentFault``, ``Cancelled``."""
    if path.is_dir():
        raise Refusal(N_("“{name}” is a folder: open it, and take the files in it."), name=path.name)
    refuse_large(path)
    try:
        content = read_chosen(path, LARGEST, progress)
    except OSError as error:
        raise EnvironmentFault(
            N_("“{name}” cannot be read. Check that it is still there and not open elsewhere."), name=path.name
        ) from error
    refuse_useless(content, path.name)
    return content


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
