"""Recover the mail that was sent from a version of the file that was set aside (docs/design/mail.md#outbox)."""

from __future__ import annotations

import logging
import sqlite3
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path

from sqlalchemy import func, select
from sqlalchemy.exc import DBAPIError
from sqlalchemy.orm import Session

from secretariat.core.errors import SecretariatError
from secretariat.core.tempfiles import make_temp_folder
from secretariat.db.attachment_chunk_deduplication import BlobPacker, store_blob_pieces
from secretariat.db.backups.verified_copy import copy_database
from secretariat.db.change_journal import counter, journal_change
from secretariat.db.engines import create_sqlite_engine
from secretariat.db.file_checks import check_database_file
from secretariat.db.file_lineage_check import hash_name
from secretariat.db.journal_actions import JournalAction
from secretariat.db.migrate import list_revisions, migrate, read_current_revision
from secretariat.db.raw_sqlite import raw_connection
from secretariat.db.sharing.missing_actions import read_lacking_actions
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.mail.models import Mailing, Message, MessageFile
from secretariat.features.mail.queries.contents import MessagePartsCache
from secretariat.features.mail.rules.message_states import (
    IN_PROGRESS_STATES,
    SENT_STATES,
    UNDELIVERED_STATES,
    MessageState,
)
from secretariat.features.mail.service.outbox_service_base import OutboxBase
from secretariat.features.members.models import Contact, Erasure, Party

logger = logging.getLogger(__name__)

_SETTLED_STATES = SENT_STATES | UNDELIVERED_STATES
_POSSIBLY_SENT_STATES = SENT_STATES | {MessageState.SENDING, MessageState.UNCERTAIN}


class RecoveryActions(OutboxBase):
    """Keep the record of sent mail through a collision: unlike other lost work, it cannot be done again."""

    def recover_sent_mail(self, version: Path) -> None:
        """Record as sent, once, the mail that was sent from a kept version. An unreadable version is skipped."""
        # The mark is in the file, so that recovery runs again if this version is set aside in its turn.
        mark = f"recovered-{hash_name(version.name)}"
        with self._store.read() as reader:
            if reader.session.scalar(select(counter.c.next).where(counter.c.series == mark)):
                return

        try:
            check_database_file(version)
            with raw_connection(Path(self._store.target)) as current:
                actions = read_lacking_actions(version, current)
            if not actions or not _has_messages(version):
                return

            with _read_in_current_format(version) as source, self._store.write_upkeep("") as unit:
                self._mark_automatic(unit)
                unit.take_number(mark)
                for mailing_id in _MailCopier(source, unit, actions).copy_mailings():
                    self._notify_if_fully_sent(unit, mailing_id)
                unit.label("")  # a labelled entry would count as somebody's work in the next collision
        except (sqlite3.Error, DBAPIError, OSError, SecretariatError) as error:
            logger.warning("the mail of a kept version was not recovered", exc_info=error)


def _has_messages(version: Path) -> bool:
    with raw_connection(version) as connection:
        return connection.execute("SELECT 1 FROM message LIMIT 1").fetchone() is not None


@contextmanager
def _read_in_current_format(version: Path) -> Iterator[Session]:
    """Yield a session on a version or, if its format is older, on an upgraded temporary copy with the same key."""
    with ExitStack() as stack:
        engine = create_sqlite_engine(version, read_only=True)
        stack.callback(engine.dispose)

        is_older_format = read_current_revision(engine) in list_revisions()[:-1]
        if is_older_format:
            copy = stack.enter_context(make_temp_folder()) / version.name
            copy_database(version, copy, is_checked=False)
            engine = create_sqlite_engine(copy)
            stack.callback(engine.dispose)
            migrate(engine)

        yield stack.enter_context(Session(engine))


class _MailCopier:
    """Copy mail from another version, in which the rows added since the fork have ids that mean something else here."""

    def __init__(self, source: Session, unit: WriteUnit, lost_actions: Sequence[JournalAction]) -> None:
        self._source = source
        self._unit = unit
        self._packer = BlobPacker()
        self._lost_numbers = {record.number for action in lost_actions for record in action.records}

        self._lost_ids: dict[str, set[int]] = defaultdict(set)
        change = journal_change.c
        insertions = select(change.table_name, change.first_id, change.last_id).where(
            change.entry_id >= lost_actions[0].id, change.operation.in_(("insert", "block"))
        )
        for table, first_id, last_id in source.execute(insertions):
            self._lost_ids[table].update(range(first_id, last_id + 1))

        erasures = select(Erasure.id, Erasure.party_id)
        later_erasures = set(unit.session.execute(erasures)) - set(source.execute(erasures))
        self._erased_ids = {row.party_id for row in later_erasures}

    def copy_mailings(self) -> Iterator[int]:
        """Copy the mailings of which something may have been sent; yield this file's ids of those that changed."""
        started = select(Message.mailing_id).where(Message.state.in_(_POSSIBLY_SENT_STATES))
        for original in self._source.scalars(select(Mailing).where(Mailing.id.in_(started)).order_by(Mailing.id)).all():
            change_count = len(self._unit.row_changes)
            mailing = self._find_mailing(original) or self._add_mailing(original)
            self._copy_messages(original, mailing)
            self._unit.session.flush()
            if len(self._unit.row_changes) > change_count:
                yield mailing.id

    def _is_common(self, table_name: str, row_id: int | None) -> bool:
        """Return whether an id names the same row in both versions."""
        if row_id is None or row_id in self._lost_ids[table_name]:
            return False
        table = Mailing.metadata.tables[table_name]
        return bool(self._unit.session.scalar(select(func.count()).where(table.c.id == row_id)))

    def _find_mailing(self, original: Mailing) -> Mailing | None:
        same = select(Mailing).where(
            Mailing.created_at == original.created_at, Mailing.workstation == original.workstation
        )
        return self._unit.session.scalar(same.order_by(Mailing.id != original.id).limit(1))

    def _add_mailing(self, original: Mailing) -> Mailing:
        values = Mailing.column_values(original)
        is_about_record = original.about_id is not None and original.about_table in Mailing.metadata.tables
        if is_about_record and not self._is_common(original.about_table, original.about_id):
            values |= {"kind": "", "about_table": "", "about_id": None}
        return self._unit.add(Mailing(**values))

    def _copy_messages(self, original_mailing: Mailing, mailing: Mailing) -> None:
        query = select(Message).order_by(Message.id)
        unmatched = {row.id: row for row in self._unit.session.scalars(query.filter_by(mailing_id=mailing.id))}
        new_ids: dict[int | None, int] = {}  # this file's message ids, by those of the other version

        for original in self._source.scalars(query.filter_by(mailing_id=original_mailing.id)).all():
            if original.id not in self._lost_ids[Message.__tablename__]:
                message = unmatched.get(original.id)
            else:  # another computer may have recovered it already
                message = next((row for row in unmatched.values() if _is_same_message(row, original)), None)
                message = message or self._add_message(original, mailing, new_ids.get(original.replaces_id))
            if message is not None:
                unmatched.pop(message.id, None)
                new_ids[original.id] = message.id
                self._copy_outcome(original, message)

    def _copy_outcome(self, original: Message, message: Message) -> None:
        if original.state in _SETTLED_STATES and message.state not in _SETTLED_STATES:
            message.state = original.state
            message.state_at = original.state_at
            message.attempts = original.attempts
            message.next_at = original.next_at
            message.sent_on = original.sent_on
            message.returned_on = original.returned_on
            message.return_reason = original.return_reason
            message.reply = original.reply if message.address else ""  # a reply may quote an erased address
        elif original.state in _POSSIBLY_SENT_STATES and message.state in IN_PROGRESS_STATES:
            message.state = MessageState.UNCERTAIN

    def _add_message(self, original: Message, mailing: Mailing, replaces_id: int | None) -> Message | None:
        """Add a message that this file lacks; return None if its recipient was erased since."""
        if original.party_id in self._erased_ids:
            return None

        values = Message.column_values(original) | {"mailing_id": mailing.id, "replaces_id": replaces_id}
        for name, model in (("party_id", Party), ("contact_id", Contact)):
            if not self._is_common(model.__tablename__, values[name]):
                values[name] = None
        relative_ids = [
            party_id for party_id in original.relative_ids or () if self._is_common(Party.__tablename__, party_id)
        ]
        values["relative_ids"] = relative_ids or None
        values["receivable_ids"] = [
            id_ for id_ in original.receivable_ids or () if self._is_common("receivable", id_)
        ] or None

        if original.paper in self._lost_numbers:
            values["paper"] = ""
        if original.state in IN_PROGRESS_STATES:  # its computer may have gone on sending
            values["state"] = MessageState.UNCERTAIN

        if self._erased_ids:
            # Any text or address may be that of the erased person, so only the proof of sending comes back.
            values |= {"address": "", "subject": "", "reply": "", "addressed_to": "", "relative_ids": None}
            return self._unit.add(Message(**values)) if original.state in SENT_STATES else None

        message = self._unit.add(Message(**values))
        self._copy_parts(original, message)
        return message

    def _copy_parts(self, original: Message, message: Message) -> None:
        for part, content in MessagePartsCache(1).load_parts(self._source, original):
            pieces, new_pieces = self._packer.pack(content, similarity_key=part.media_type)
            store_blob_pieces(self._unit.session, new_pieces)
            values = MessageFile.column_values(part) | {"message_id": message.id, "pieces": pieces}
            self._unit.add(MessageFile(**values))


def _is_same_message(first: Message, second: Message) -> bool:
    return (first.number, first.channel, first.name) == (second.number, second.channel, second.name)
