"""Read journal entries with the payments and numbered documents that they created, so that they can be typed again.

Files of any schema are read, with the SQL that models give in ``__details__``; a missing table is skipped.
"""

from __future__ import annotations

import json
import sqlite3
from collections.abc import Callable
from contextlib import suppress
from dataclasses import astuple
from datetime import UTC, date, datetime
from decimal import Decimal
from typing import Any

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money, format_short_date, join_details
from secretariat.core.structs import Struct
from secretariat.db.change_journal import unpack_row_values
from secretariat.db.file_lineage_check import JournalEntryKey
from secretariat.db.former_names import build_table_subquery, get_current_table_name
from secretariat.db.history_row import HistoryRow
from secretariat.db.model_base import Record
from secretariat.db.sharing.typed_values import TypedValue

# Copies of a file recognise these entries by their stored English: it is a file format, and only translations change.
PROTECTED_MESSAGE = N_("File protected by a password")
KEY_CHANGED_MESSAGE = N_("Key of the file changed")
UNPROTECTED_MESSAGE = N_("Password protection removed")
RESTORED_MESSAGE = N_("Backup restored")
REENTERED_MESSAGE = N_("Missing actions entered again")  # its value « entries » lists their hashed keys
ERASED_MESSAGE = N_("Personal data erased: {name}")
MANY_ERASED_MESSAGE = N_("Personal data of {count} people erased")
EXPORTED_MESSAGE = N_("All the data exported")
FULLY_SENT_MESSAGE = N_("“{title}” has been sent in full")

_NO_LIMIT = -1  # as in SQLite's ``LIMIT``
_ENTRIES = "SELECT id, at, seat, actor, kind, message, message_values FROM journal_entry ORDER BY id DESC"
_CHANGES = "SELECT table_name, first_id, last_id, operation, after FROM journal_change WHERE entry_id = ?"
_SENT_MAIL = (
    "SELECT m.channel = 'email', count(DISTINCT coalesce(nullif(m.number, ''), m.id)) FROM journal_change c"
    " JOIN message m ON m.id BETWEEN c.first_id AND c.last_id"
    " WHERE c.entry_id = ? AND c.table_name = 'message' AND c.operation != 'update'"
    " AND m.state IN ('accepted', 'posted', 'handed') GROUP BY 1"
)
_METHOD_LABELS = {
    "transfer": N_("Transfer"),
    "cheque": N_("Cheque"),
    "card": N_("Card payment"),
    "debit": N_("Direct debit"),
    "cash": N_("Cash"),
}


class RecordDetail(Struct, frozen=True):
    """Describe a transaction, invoice, tax receipt or membership with plain values; ``day`` is in ISO format."""

    table: str
    currency: str
    kind: str
    number: str | None
    name: str | None
    cents: int | None = None
    day: str = ""
    text: str = ""
    method: str = ""
    cheque_number: str = ""

    @property
    def title(self) -> str:
        """Return the kind and the number, such as « Facture F-2026-0012 »; empty without a number."""
        model = _list_detailed_models().get(self.table)
        if not self.number or model is None:
            return self.number or ""
        model = next((subclass for subclass in model.__subclasses__() if subclass.__identity__ == self.kind), model)
        return _(model.__number_label__, number=self.number)

    @property
    def description(self) -> str:
        method = _(_METHOD_LABELS.get(self.method, ""))
        return join_details(
            self.name,
            self.text,
            None if self.cents is None else format_money(Decimal(self.cents).scaleb(-2), self.currency),
            f"{method} {self.cheque_number}".strip(),
            format_short_date(date.fromisoformat(self.day)) if self.day else None,
        )


class JournalAction(HistoryRow, frozen=True, kw_only=True):
    """Hold a journal entry, its key, and the details of the records that it created or numbered."""

    key: JournalEntryKey
    records: tuple[RecordDetail, ...]
    typed_values: tuple[TypedValue, ...] = ()  # only in the report on a kept version
    sent_emails: int = 0  # likewise: of the mail that it queued, what has left
    sent_letters: int = 0

    @classmethod
    def from_values(cls, values: list[Any]) -> JournalAction:
        """Build an action from an item of :func:`read_action_values`."""
        entry_id, at, seat, actor, kind, message, message_values, records = values
        return cls(
            id=entry_id,
            at=datetime.fromisoformat(at).replace(tzinfo=UTC),
            actor=actor,
            workstation=seat,
            kind=kind,
            message=message,
            values=json.loads(message_values),
            is_undone=False,
            is_undoable=False,
            key=JournalEntryKey(entry_id, at, seat),
            records=tuple(RecordDetail(get_current_table_name(table), *details) for table, *details in records),
        )


def _list_detailed_models() -> dict[str, type[Record]]:
    return {model.__tablename__: model for model in Record.__subclasses__() if model.__details__}


def list_legally_numbered_tables() -> set[str]:
    return {table for table, model in _list_detailed_models().items() if model.__has_legal_number__}


def read_action_values(
    connection: sqlite3.Connection, *, until: Callable[[JournalEntryKey], bool], max_records: int = _NO_LIMIT
) -> list[list[Any]]:
    """Return the entries after the latest one that ``until`` accepts, oldest first, as values that JSON can hold.

    Each is the entry's id, time, workstation, actor, kind, message and message values, then the list of its records.
    Reading an entry's records stops once ``max_records`` are found.
    """
    entries = []
    cursor = connection.execute(_ENTRIES)
    for entry in cursor:
        entry_id, at, workstation, *_rest = entry
        if until(JournalEntryKey(entry_id, at, workstation)):
            break
        entries.append(entry)
    cursor.close()

    actions = []
    for entry_id, *columns in reversed(entries):
        records = [astuple(record) for record in _read_entry_records(connection, entry_id, max_records)]
        actions.append([entry_id, *columns, records])
    return actions


def _read_entry_records(connection: sqlite3.Connection, entry_id: int, limit: int) -> list[RecordDetail]:
    records: list[RecordDetail] = []
    models = _list_detailed_models()
    for stored_name, first_id, last_id, operation, after in connection.execute(_CHANGES, (entry_id,)).fetchall():
        if limit != _NO_LIMIT and len(records) >= limit:
            break
        table = get_current_table_name(stored_name)
        if table not in models:
            continue
        # An update counts only if it gave the record its number.
        if operation != "update" or "number" in unpack_row_values(after):
            records += _read_records(connection, table, "t.id BETWEEN ? AND ? LIMIT ?", (first_id, last_id, limit))
    return [record for record in dict.fromkeys(records) if record.number or record.cents]


def count_sent_mail(connection: sqlite3.Connection, entry_id: int) -> tuple[int, int]:
    """Count the e-mails and the letters that an entry queued and that have left."""
    by_is_email = {}
    with suppress(sqlite3.Error):  # an older schema lacks the outbox
        by_is_email = dict(connection.execute(_SENT_MAIL, (entry_id,)).fetchall())
    emails = by_is_email.get(True, 0)
    letters = by_is_email.get(False, 0)
    return emails, letters


def find_same_number(connection: sqlite3.Connection, record: RecordDetail) -> list[RecordDetail]:
    """Return the records of a database that have the number of a record from another version."""
    return _read_records(connection, record.table, "t.number = ?", (record.number,))


def find_reentered(connection: sqlite3.Connection, record: RecordDetail) -> RecordDetail | None:
    """Return a transaction that looks like one from another version typed again: same person, amount and day."""
    if record.table != "ledger_transaction":
        return None
    # An earlier number belongs to both versions, so it is another transaction.
    condition = "t.kind = ? AND t.amount = ? AND t.paid_on = ? AND coalesce(t.number, '') >= ?"
    others = _read_records(
        connection, "ledger_transaction", condition, (record.kind, record.cents, record.day, record.number or "")
    )
    return next((other for other in others if (other.name, other.text) == (record.name, record.text)), None)


def _read_records(
    connection: sqlite3.Connection, table: str, condition: str, parameters: tuple[object, ...]
) -> list[RecordDetail]:
    if (model := _list_detailed_models().get(table)) is None:
        return []
    with suppress(sqlite3.Error):  # an older schema lacks the table or a column
        query = (
            f"SELECT coalesce((SELECT currency FROM association), 'EUR'), {model.__details__}"
            f" FROM {build_table_subquery(connection, table)} t"
            f" LEFT JOIN party ON party.id = t.party_id WHERE {condition}"
        )
        return [RecordDetail(table, *row) for row in connection.execute(query, parameters).fetchall()]
    return []
