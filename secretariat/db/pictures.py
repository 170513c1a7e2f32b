"""Load the pictures that formatted texts show. They are attachments, named after their digest."""

from __future__ import annotations

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.text_pictures import PICTURE_PREFIX, list_picture_names
from secretariat.db.attachments import attachment

SHOWS_PICTURES = {"shows_pictures": True}
"""The ``info`` of a column whose text may show pictures, so that erasure knows that they are in use."""


def list_picture_digests(markdown: str) -> list[str]:
    """List the attachment digests of a text's pictures, each once."""
    return [name.removeprefix(PICTURE_PREFIX) for name in list_picture_names(markdown)]


def load_pictures(session: Session, markdown: str) -> dict[str, bytes]:
    """Load the pictures of a text by name. Those that are no longer in the file are left out."""
    digests = list_picture_digests(markdown)
    if not digests:
        return {}
    query = select(attachment.c.digest, attachment.c.content).where(attachment.c.digest.in_(digests))
    return {PICTURE_PREFIX + digest: bytes(content) for digest, content in session.execute(query)}
