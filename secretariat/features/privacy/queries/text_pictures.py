"""Find where the pictures of formatted texts are shown."""

from __future__ import annotations

from collections import defaultdict
from contextlib import suppress
from hashlib import sha256
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import _
from secretariat.core.text_pictures import PICTURE_PREFIX
from secretariat.db.attachment_chunk_deduplication import assemble_blobs
from secretariat.db.pictures import SHOWS_PICTURES, list_picture_digests
from secretariat.features.mail.models import Mailing, Message, MessageFile
from secretariat.features.privacy.queries.rows_mentioning_people import PERSONAL_DATA_SPECS


class SentPicture(NamedTuple):
    """One message's part that shows a picture."""

    part_id: int
    message_id: int
    mailing_title: str


def load_picture_places(session: Session) -> dict[str, str]:
    """Map the digest of each picture that a stored text shows to the name of that kind of text."""
    places: dict[str, str] = {}
    for spec in PERSONAL_DATA_SPECS:
        for column in spec.table.columns:
            if SHOWS_PICTURES.items() <= column.info.items():
                texts = session.scalars(select(column).where(column.contains(PICTURE_PREFIX)))
                places |= dict.fromkeys(list_picture_digests("\n".join(texts)), _(spec.title))
    return places


def load_sent_pictures(session: Session) -> dict[str, list[SentPicture]]:
    """Load the parts of e-mails that are pictures, by the digest of their content."""
    query = (
        select(MessageFile.pieces, MessageFile.id, MessageFile.message_id, Mailing.title)
        .join(Message, Message.id == MessageFile.message_id)
        .join(Mailing, Mailing.id == Message.mailing_id)
        .where(MessageFile.name == "", MessageFile.media_type.startswith("image/"))
        .order_by(MessageFile.id)
    )
    by_pieces = defaultdict(list)
    for pieces, part_id, message_id, title in session.execute(query):
        by_pieces[tuple(pieces)].append(SentPicture(part_id, message_id, title))

    by_digest = {}
    for pieces, parts in by_pieces.items():
        with suppress(NotFoundError):  # a repaired database may lack it
            (content,) = assemble_blobs(session, [pieces], {})
            by_digest[sha256(content).hexdigest()] = parts
    return by_digest
