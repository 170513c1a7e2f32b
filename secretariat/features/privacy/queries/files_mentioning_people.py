"""Find the stored files and sent messages that mention given people."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import suppress
from itertools import groupby
from operator import attrgetter
from typing import Any

import msgspec
from sqlalchemy import Row, select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.core.structs import Struct
from secretariat.db.attachment_chunk_deduplication import assemble_blobs
from secretariat.db.attachments import attachment, load_attachment_content
from secretariat.db.journal_reading import load_deleted_rows
from secretariat.features.closing.models import AccountantExport
from secretariat.features.committees.models import Signature
from secretariat.features.ledger.bank_models import BankStatement
from secretariat.features.mail.models import Mailing, Message, MessageFile
from secretariat.features.mail.queries.contents import TEXT_MEDIA_TYPE, is_body, is_picture, load_message_content
from secretariat.features.members.models import MemberPhoto
from secretariat.features.privacy.queries.rows_mentioning_people import (
    PERSONAL_DATA_SPECS,
    PersonalDataScan,
    contains_trace,
    get_data_spec,
)
from secretariat.features.privacy.queries.stored_files import (
    TableRow,
    get_file_digest,
    get_row_file_name,
    is_saved_email,
    list_file_titles,
    load_digests_in_use,
    load_online_statements_with_files,
)
from secretariat.features.privacy.queries.text_pictures import SentPicture, load_picture_places, load_sent_pictures
from secretariat.formats.text_extraction import FileText
from secretariat.pdf.rich_text_to_email import find_picture_description

TextExtractor = Callable[[bytes, str], FileText]
"""Callable returning the text of (content, file name)."""

_FILE_SPECS = tuple(spec for spec in PERSONAL_DATA_SPECS if spec.file is not None)
_MESSAGES_PER_STEP = 500  # bodies read between two updates of the progress
_IS_WHOLE = attachment.c.file_name != ""  # excludes the deduplicated chunks of sent messages

_PartRow = Row[*tuple[Any, ...]]  # the columns of ``MessageFile``, and its message's ``mailing_id``


class FileMentions(Struct, kw_only=True):
    """Hold the files that mention the people, grouped by how erasure treats them.

    ``saved_emails`` are deleted. ``documents`` and ``enclosures`` (ids of message parts by title) are deleted on
    request. ``kept`` are retained by law; ``outdated`` are statements and accountant's files past their retention.
    ``messages`` were sent to others and are rewritten. ``unread`` are the titles of the files that could not be read
    in full, and showed no mention; they stay.
    """

    saved_emails: list[TableRow] = msgspec.field(default_factory=list)
    documents: list[TableRow] = msgspec.field(default_factory=list)
    kept: list[TableRow] = msgspec.field(default_factory=list)
    outdated: list[TableRow] = msgspec.field(default_factory=list)
    enclosures: dict[str, list[int]] = msgspec.field(default_factory=dict)
    messages: set[int] = msgspec.field(default_factory=set)
    removed: set[str] = msgspec.field(default_factory=set)  # digests of attachments that are kept only for undo
    pictures: set[str] = msgspec.field(default_factory=set)  # digests of those that e-mails show
    unread: list[str] = msgspec.field(default_factory=list)


def find_file_mentions(scan: PersonalDataScan, extract_text: TextExtractor, progress: Progress) -> FileMentions:
    """Search stored files and sent messages for mentions of the scanned people, skipping their own files."""
    finder = _MentionFinder(scan, extract_text, progress)
    finder.search_files_of_others()
    finder.search_pictures()
    finder.search_files_kept_for_undo()
    finder.search_sent_messages()
    return finder.mentions


class _MentionFinder:
    """Fill ``mentions``, reading each stored file once at most."""

    def __init__(self, scan: PersonalDataScan, extract_text: TextExtractor, progress: Progress) -> None:
        self.mentions = FileMentions()
        self._scan = scan
        self._session = scan.session
        self._extract_text = extract_text
        self._progress = progress

        stored_files = select(attachment.c.digest, attachment.c.file_name).where(_IS_WHOLE)
        self._names_by_digest = dict(self._session.execute(stored_files).all())
        self._has_mention_by_digest: dict[str, bool] = {}
        self._unread_digests: set[str] = set()
        self._unread_part_ids: set[int] = set()

    def search_files_of_others(self) -> None:
        """Sort the files of other people's rows that mention the people by what erasure does with them."""
        files = [file for file in _iter_files_of_others(self._scan) if get_file_digest(*file) in self._names_by_digest]
        # One stored file may serve twice, such as a votes file that is also an annex of the minutes.
        retained_digests = {get_file_digest(*file) for file in files if self._scan.is_file_retained(*file)}

        for spec, row in files:
            digest = get_file_digest(spec, row)
            if not self._search_file(digest):
                if digest in self._unread_digests:
                    self.mentions.unread += list_file_titles(self._session, [(spec, row)])
            elif digest in retained_digests:
                self.mentions.kept.append((spec, row))
            elif spec.kind in (AccountantExport, BankStatement):
                self.mentions.outdated.append((spec, row))
            elif is_saved_email(get_row_file_name(spec, row)):
                self.mentions.saved_emails.append((spec, row))
            else:
                self.mentions.documents.append((spec, row))

    def search_pictures(self) -> None:
        """List the pictures of texts and of others' e-mails, and offer to delete the latter if they bear a name."""
        places = load_picture_places(self._session)
        stored_digests = places.keys() & self._names_by_digest
        self.mentions.unread += sorted(f"{self._names_by_digest[key]} · {places[key]}" for key in stored_digests)

        own_message_ids = self._scan.owners[Message.__tablename__]
        logo_digests = load_digests_in_use(self._session) - places.keys()
        for digest, all_parts in load_sent_pictures(self._session).items():
            if digest in logo_digests or digest not in self._names_by_digest:  # a reduced logo is not stored
                continue
            self.mentions.pictures.add(digest)
            parts = (part for part in all_parts if part.message_id not in own_message_ids)
            for title, group in groupby(parts, key=attrgetter("mailing_title")):
                self._search_sent_picture(digest, title, list(group))

    def _search_sent_picture(self, digest: str, mailing_title: str, parts: list[SentPicture]) -> None:
        name = self._names_by_digest[digest]
        description = ""
        with suppress(NotFoundError):
            page = load_message_content(self._session, self._session.get_one(Message, parts[0].message_id)).page
            description = find_picture_description(page, load_attachment_content(self._session, digest))

        title = f"{name} · {mailing_title}"
        if contains_trace(self._scan.traces, [name, description]):
            self.mentions.enclosures.setdefault(title, []).extend(part.part_id for part in parts)
        else:
            self.mentions.unread.append(title)

    def search_files_kept_for_undo(self) -> None:
        """Search the stored files to which no row refers any more."""
        own_digests = {
            get_file_digest(spec, row) for spec in _FILE_SPECS for row in self._scan.deleted_rows[spec.name].values()
        }
        # A portrait shows only its owner, so those of other members need no search and no warning.
        deleted_photos = load_deleted_rows(self._session, get_data_spec(MemberPhoto).table)
        photo_digests = {row["digest"] for row, _deleted_at in deleted_photos.values()}
        unused_digests = self._names_by_digest.keys() - load_digests_in_use(self._session)

        for digest in sorted(unused_digests - own_digests - photo_digests - self.mentions.pictures):
            if self._search_file(digest):
                self.mentions.removed.add(digest)
            elif digest in self._unread_digests:
                self.mentions.unread.append(" · ".join((self._names_by_digest[digest], _("History"))))

    def search_sent_messages(self) -> None:
        """Search the body of every message sent to others, and a sample of the attachments."""
        own_message_ids = self._scan.owners[Message.__tablename__]
        query = select(MessageFile.__table__, Message.mailing_id).join(Message, Message.id == MessageFile.message_id)
        all_parts = self._session.execute(query.order_by(MessageFile.id))
        parts = [part for part in all_parts if part.message_id not in own_message_ids]

        self._search_bodies([part for part in parts if not part.name and part.media_type == TEXT_MEDIA_TYPE])
        others = (part for part in parts if not is_body(part.name, part.media_type))
        self._search_attachments([part for part in others if not is_picture(part.name, part.media_type)])

    def _search_bodies(self, parts: list[_PartRow]) -> None:
        for start in range(0, len(parts), _MESSAGES_PER_STEP):
            self._progress.update(start, len(parts), _("Looking through what was sent"))
            batch = parts[start : start + _MESSAGES_PER_STEP]
            contents = _load_contents(self._session, [part.pieces for part in batch])
            for part, content in zip(batch, contents, strict=True):
                if contains_trace(self._scan.traces, content.decode()):
                    self.mentions.messages.add(part.message_id)

    def _search_attachments(self, parts: list[_PartRow]) -> None:
        """Search the attachments, grouped by their mailing and their place in its messages."""
        groups = defaultdict(list)
        for part in parts:
            groups[part.mailing_id, part.position, part.media_type].append(part)
        mentioning_message_ids = self.mentions.messages | self._scan.mentions[Message.__tablename__].keys()

        for group in groups.values():
            first = group[0]
            # The first and last stand for the whole group. Otherwise, only those of messages with a mention are read.
            if self._search_part(first) and self._search_part(group[-1]):
                part_ids = [part.id for part in group]
            else:
                candidates = [part for part in group if part.message_id in mentioning_message_ids]
                part_ids = [part.id for part in candidates if self._search_part(part)]

            if part_ids:
                title = _("Attachments of “{title}”", title=self._session.get_one(Mailing, first.mailing_id).title)
                self.mentions.enclosures.setdefault(title, []).extend(part_ids)
            elif first.id in self._unread_part_ids:
                self.mentions.unread.append(f"{first.name} · {self._session.get_one(Mailing, first.mailing_id).title}")

    def _search_file(self, digest: str) -> bool:
        """Return whether a stored file mentions the people, and note it if it cannot be read in full."""
        if digest not in self._has_mention_by_digest:
            self._progress.update(0, 0, _("Looking through the documents"))
            name = self._names_by_digest[digest]
            text, is_complete = self._extract_text(load_attachment_content(self._session, digest), name)
            if not is_complete:
                self._unread_digests.add(digest)
            self._has_mention_by_digest[digest] = contains_trace(self._scan.traces, [name, text])
        return self._has_mention_by_digest[digest]

    def _search_part(self, part: _PartRow) -> bool:
        """Return whether a message's attachment mentions the people, and note it if it cannot be read in full."""
        self._progress.update(0, 0, _("Looking through what was sent"))
        (content,) = _load_contents(self._session, [part.pieces])
        text, is_complete = self._extract_text(content, part.name)
        if part.name and not is_complete:
            self._unread_part_ids.add(part.id)
        return contains_trace(self._scan.traces, [part.name, text])


def _load_contents(session: Session, pieces_of_parts: list[list[object]]) -> list[bytes]:
    """Assemble message parts. A part that lacks a chunk, as it may in a repaired database, is empty."""
    try:
        return list(assemble_blobs(session, pieces_of_parts, {}))
    except NotFoundError:
        if len(pieces_of_parts) <= 1:
            return [b""]
        return [content for pieces in pieces_of_parts for content in _load_contents(session, [pieces])]


def _iter_files_of_others(scan: PersonalDataScan) -> Iterator[TableRow]:
    """Yield the rows whose file may mention the people without being theirs."""
    for spec in _FILE_SPECS:
        if spec.kind in (Signature, MemberPhoto):  # somebody else's signature or face
            continue

        skipped_ids = load_online_statements_with_files(scan) if spec.kind is BankStatement else scan.owners[spec.name]
        for mapping in scan.session.execute(select(spec.table).order_by(spec.table.c.id)).mappings().all():
            row = dict(mapping)
            if row["id"] not in skipped_ids and get_file_digest(spec, row):
                yield spec, row
