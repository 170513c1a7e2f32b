"""Find the stored files and sent messages that mention given people."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.db.attachment_chunk_deduplication import assemble_blobs
from secretariat.db.attachments import attachment, load_attachment_content
from secretariat.db.journal_reading import CHUNK_SIZE, Values
from secretariat.db.model_base import Base
from secretariat.db.personal_data import PersonalDataSpec
from secretariat.features.accounting.models import AccountantExport, BankStatement
from secretariat.features.mail.models import Mailing, Message, MessageFile
from secretariat.features.mail.queries import HTML_MEDIA_TYPE, TEXT_MEDIA_TYPE
from secretariat.features.privacy.queries.rows_mentioning_people import (
    PERSONAL_DATA_SPECS,
    PersonalDataScan,
    contains_trace,
)
from secretariat.features.privacy.queries.subject_access_export import find_row_label

TextExtractor = Callable[[bytes, str], str]
"""Callable returning the text of (content, file name); empty if it cannot be read."""
_IS_WHOLE = attachment.c.file_name != ""  # excludes the deduplicated chunks of sent messages


@dataclass(slots=True, kw_only=True)
class FileMentions:
    """Hold the files that mention the people, grouped by how erasure treats them.

    ``saved_emails`` are deleted. ``documents`` and ``enclosures`` (ids of message parts by title) are deleted on
    request. ``kept`` are retained by law; ``outdated`` are accountant's files past their retention. ``messages`` were
    sent to others and are rewritten.
    """

    saved_emails: list[tuple[PersonalDataSpec, Values]] = field(default_factory=list)
    documents: list[tuple[PersonalDataSpec, Values]] = field(default_factory=list)
    kept: list[tuple[PersonalDataSpec, Values]] = field(default_factory=list)
    outdated: list[tuple[PersonalDataSpec, Values]] = field(default_factory=list)
    enclosures: dict[str, list[int]] = field(default_factory=dict)
    messages: set[int] = field(default_factory=set)
    removed: set[str] = field(default_factory=set)  # digests of attachments that are kept only for undo

    def list_optional_titles(self, session: Session) -> tuple[str, ...]:
        """Return the titles of the documents that are deleted only on request."""
        document_titles = (
            " · ".join(dict.fromkeys((_get_file_name(row), find_row_label(session, spec.table, row) or _(spec.title))))
            for spec, row in self.documents
        )
        return (*document_titles, *self.enclosures)


def find_file_mentions(scan: PersonalDataScan, extract_text: TextExtractor, progress: Progress) -> FileMentions:
    """Search stored files and sent messages for mentions of the scanned people.

    Skips their own files, and bank statements, whose lines already show whom they name.
    """
    session, mentions = scan.session, FileMentions()
    names = dict(session.execute(select(attachment.c.digest, attachment.c.file_name).where(_IS_WHOLE)).all())

    def mentions_people(digest: str | None) -> bool:
        progress.update(0, 0, _("Looking through the documents"))
        return digest in names and contains_trace(
            scan.traces, extract_text(load_attachment_content(session, str(digest)), names[digest])
        )

    for spec in (
        candidate
        for candidate in PERSONAL_DATA_SPECS
        if candidate.file is not None and candidate.kind is not BankStatement
    ):
        for row in map(dict, session.execute(select(spec.table)).mappings().all()):
            if row["id"] not in scan.owners[spec.name] and spec.file and mentions_people(row[spec.file.key]):
                group = mentions.saved_emails if is_saved_email(_get_file_name(row)) else mentions.documents
                group = mentions.outdated if spec.kind is AccountantExport else group
                (mentions.kept if scan.is_retained_by_law(spec, row) else group).append((spec, row))
    mentions.removed = {digest for digest in names.keys() - load_digests_in_use(session) if mentions_people(digest)}
    _search_sent_messages(scan, mentions, extract_text, progress)
    return mentions


def is_saved_email(name: str) -> bool:
    """Return whether a file name is that of a saved e-mail (.eml or .msg)."""
    return name.lower().endswith((".eml", ".msg"))


def load_digests_in_use(session: Session) -> set[str]:
    """Load the attachment digests referenced by any column whose name ends in ``digest``."""
    columns = (column for table in Base.metadata.tables.values() if "id" in table.c for column in table.columns)
    return {
        digest for column in columns if column.name.endswith("digest") for digest in session.scalars(select(column))
    }


def _get_file_name(row: Values) -> str:
    return str(row.get("file_name") or row.get("name") or row.get("title"))


def _search_sent_messages(
    scan: PersonalDataScan, mentions: FileMentions, extract_text: TextExtractor, progress: Progress
) -> None:
    """Search the body of every message sent to others, and a sample of the attachments.

    The first and last attachments stand for a whole mailing; others are read only if their message mentions the people.
    """
    session, own_messages = scan.session, scan.owners[Message.__tablename__]
    query = select(MessageFile.__table__, Message.mailing_id).join(Message, Message.id == MessageFile.message_id)
    parts = [row for row in session.execute(query.order_by(MessageFile.id)) if row.message_id not in own_messages]
    texts = [row for row in parts if not row.name and row.media_type == TEXT_MEDIA_TYPE]
    for start in range(0, len(texts), CHUNK_SIZE):
        progress.update(start, len(texts), _("Looking through what was sent"))
        batch = texts[start : start + CHUNK_SIZE]
        for part, content in zip(batch, _load_contents(session, [row.pieces for row in batch]), strict=True):
            mentions.messages |= {part.message_id} if contains_trace(scan.traces, content.decode()) else set()
    parts_by_slot = defaultdict(list)
    for part in (row for row in parts if row.name or row.media_type not in (TEXT_MEDIA_TYPE, HTML_MEDIA_TYPE)):
        parts_by_slot[part.mailing_id, part.position, part.media_type].append(part)
    mentioning_ids = mentions.messages | scan.mentions[Message.__tablename__].keys()

    def mentions_people(part: Any) -> bool:
        progress.update(0, 0, _("Looking through what was sent"))
        return contains_trace(
            scan.traces, [part.name, extract_text(next(_load_contents(session, [part.pieces])), part.name)]
        )

    for (mailing_id, _position, _kind), slot_parts in parts_by_slot.items():
        is_all = mentions_people(slot_parts[0]) and mentions_people(slot_parts[-1])
        if ids := [
            row.id for row in slot_parts if is_all or (row.message_id in mentioning_ids and mentions_people(row))
        ]:
            title = _("What was enclosed with “{title}”", title=session.get_one(Mailing, mailing_id).title)
            mentions.enclosures.setdefault(title, []).extend(ids)


def _load_contents(session: Session, pieces: list[list[object]]) -> Iterator[bytes]:
    try:
        return iter(assemble_blobs(session, pieces, {}))
    except NotFoundError:  # a repaired database may lack some chunks
        return (
            (next(_load_contents(session, [part_pieces])) for part_pieces in pieces) if len(pieces) > 1 else iter([b""])
        )
