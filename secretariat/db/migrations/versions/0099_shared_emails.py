"""Give each member their own parts of a shared e-mail. Early versions stored them all with the first member."""

from __future__ import annotations

import json
from collections.abc import Sequence
from hashlib import sha256
from typing import Any

import sqlalchemy as sa
from alembic import op
from sqlalchemy.orm import Session

from secretariat.db.attachment_chunk_deduplication import assemble_blobs
from secretariat.db.migration_keeping import read_rows

revision = "0099"
down_revision = "0098"

# An erased message is blank, and must stay so.
_SELECT_EMPTY_MESSAGES = """
    SELECT message.id, message.digest, holder.id AS holder_id FROM message JOIN (
        SELECT number, min(id) AS id FROM message
        WHERE number != '' AND id IN (SELECT message_id FROM message_file) GROUP BY number
    ) AS holder ON holder.number = message.number
    WHERE address != '' AND subject != '' AND message.id NOT IN (SELECT message_id FROM message_file)
    ORDER BY message.id
"""
_COPY_TEXTS = sa.text(
    "INSERT INTO message_file (version, message_id, position, name, media_type, pieces)"
    " SELECT 1, :id, position, name, media_type, pieces FROM message_file WHERE message_id = :holder_id AND name = ''"
)
_MOVE_FILE = sa.text("UPDATE message_file SET message_id = :message_id WHERE id = :id")


def upgrade() -> None:
    by_holder: dict[int, list[Any]] = {}
    for message in read_rows(_SELECT_EMPTY_MESSAGES):
        by_holder.setdefault(message.holder_id, []).append(message)

    for holder_id, messages in by_holder.items():
        _move_documents(holder_id, messages)
        op.get_bind().execute(_COPY_TEXTS, [{"id": message.id, "holder_id": holder_id} for message in messages])


def _move_documents(holder_id: int, messages: Sequence[Any]) -> None:
    """Move the others' files, so that a copy sent to the first member's new address shows none of them.

    The files were stored member after member, each member's own document first.
    """
    files = read_rows(
        "SELECT id, pieces FROM message_file WHERE message_id = :id AND name != '' ORDER BY position", id=holder_id
    )
    contents = assemble_blobs(Session(op.get_bind()), [json.loads(file.pieces) for file in files], {})

    (holder,) = read_rows("SELECT digest FROM message WHERE id = :id", id=holder_id)
    owners = {message.digest: message.id for message in messages} | {holder.digest: holder_id}
    owner_id = holder_id
    for file, content in zip(files, contents, strict=True):
        owner_id = owners.get(sha256(content).hexdigest(), owner_id)
        if owner_id != holder_id:
            op.get_bind().execute(_MOVE_FILE, {"message_id": owner_id, "id": file.id})
