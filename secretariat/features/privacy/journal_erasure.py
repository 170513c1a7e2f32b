"""Erase anonymised people from the snapshots and messages of the journal."""

from __future__ import annotations

import json
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Collection
from typing import Any

from sqlalchemy import Row, bindparam, select, update

from secretariat.core.i18n import _
from secretariat.core.name_comparison import is_same_name
from secretariat.core.progress import Progress
from secretariat.db.change_journal import journal_change, journal_entry, pack_row_values, unpack_row_values
from secretariat.db.id_chunks import chunk_ids
from secretariat.db.journal_reading import unpack_block_rows
from secretariat.db.model_base import Base
from secretariat.db.personal_data import PersonalDataSpec
from secretariat.features.mail.models import Message
from secretariat.features.privacy.queries.rows_mentioning_people import (
    SPECS_BY_TABLE,
    contains_trace,
)
from secretariat.features.privacy.row_anonymizer import RowAnonymizer
from secretariat.features.privacy.rows import DataSubjectRow
from secretariat.features.privacy.rules.personal_traces import collect_strings

_BATCH_SIZE = 2_000  # journal changes read at a time

_MIN_QUOTE_LENGTH = 4  # characters from which a message value counts as quoting erased text

_ChangeRow = Row[*tuple[Any, ...]]  # of ``journal_change``

_EntryRow = Row[*tuple[Any, ...]]  # of ``journal_entry``


def anonymize_history(eraser: RowAnonymizer, progress: Progress) -> None:
    """Anonymise the journal; the affected entries stay listed but can no longer be undone."""
    history = _JournalAnonymizer(eraser)
    history.rewrite_row_changes(progress)
    history.rewrite_messages()


class _JournalAnonymizer:
    """Rewrite the journal's row snapshots, then its messages, which need what the first pass collects."""

    def __init__(self, eraser: RowAnonymizer) -> None:
        self._eraser = eraser
        self._session = eraser.unit.session
        self._scan = eraser.scan
        self._changed_ids = {
            table_name: sorted(ids | eraser.scan.owners[table_name].keys())
            for table_name, ids in eraser.changed.items()
        }

        # A payer without a record leaves no trace to search for, yet the message of the payment names them.
        self._payers: dict[int, DataSubjectRow] = {
            person.id: person for person in eraser.scan.people if person.other_rows and not person.party_ids
        }

        # Collected while the row changes are rewritten; the three mappings are by journal entry id.
        self._irreversible_entry_ids: set[int] = set()
        self._owners: defaultdict[int, set[int]] = defaultdict(set)
        self._related_people: defaultdict[int, set[int]] = defaultdict(set)
        self._erased_texts: defaultdict[int, set[str]] = defaultdict(set)

    def rewrite_row_changes(self, progress: Progress) -> None:
        """Anonymise the snapshots that the journal took before and after each change."""
        change = journal_change.c
        last_id = 0
        query = select(journal_change).order_by(change.id).limit(_BATCH_SIZE)
        while rows := self._session.execute(query.where(change.id > last_id)).all():
            progress.update(0, 0, _("Erasing in the history"))
            last_id = rows[-1].id
            rewritten = []
            for row in rows:
                if row.table_name not in SPECS_BY_TABLE:
                    continue
                if self._covers_changed_row(row):
                    self._irreversible_entry_ids.add(row.entry_id)
                if snapshots := self._anonymize_change(SPECS_BY_TABLE[row.table_name], row):
                    self._irreversible_entry_ids.add(row.entry_id)
                    rewritten.append({"row_id": row.id, "before": row.before, "after": row.after, **snapshots})
            if rewritten:
                self._session.execute(update(journal_change).where(change.id == bindparam("row_id")), rewritten)

        # The owners of the rows of a table that an upgrade dropped are unknown, and no undo can use these rows.
        is_dropped = change.table_name.not_in(list(Base.metadata.tables))
        self._session.execute(update(journal_change).where(is_dropped).values(before=None, after=None))

    def rewrite_messages(self) -> None:
        """Anonymise the actor and message of each entry, and forbid undoing the affected entries."""
        entry = journal_entry.c
        rows = self._session.execute(select(entry.id, entry.actor, entry.message_values, entry.counter, entry.undoes))
        first_id = self._session.scalar(select(entry.id).order_by(entry.id).limit(1))

        for row in rows.all():
            changes = self._anonymize_entry(row)
            if row.id == first_id:
                # The first entry's message must not change: it identifies the association's backups.
                changes.pop("message_values", None)
            if changes:
                stored = {name: value if name == "actor" else _to_json(value) for name, value in changes.items()}
                self._session.execute(update(journal_entry).where(entry.id == row.id).values(stored))
            if row.id in self._irreversible_entry_ids and row.undoes:
                self._irreversible_entry_ids.add(row.undoes)

        for chunk in chunk_ids(self._irreversible_entry_ids):
            self._session.execute(update(journal_entry).where(entry.id.in_(chunk)).values(is_undoable=False))

    def _covers_changed_row(self, change: _ChangeRow) -> bool:
        """Return whether a journal change's range of ids includes a row that the erasure affects."""
        ids = self._changed_ids.get(change.table_name, [])
        return bisect_left(ids, change.first_id) < bisect_left(ids, change.last_id + 1)

    def _anonymize_entry(self, row: _EntryRow) -> dict[str, Any]:
        """Return the new, decoded values of those columns of a journal entry that must change."""
        original = {
            "actor": row.actor,
            "message_values": json.loads(row.message_values),
            "counter": json.loads(row.counter or "null"),
        }
        action_id = row.undoes or row.id
        related = self._related_people.get(action_id, ())

        cleaned = dict(original)
        if contains_trace(self._scan.traces, original, related):
            cleaned = {name: self._replace_traces(value, related=related) for name, value in original.items()}

        owners = self._owners.get(action_id, set())
        if len(owners) == 1:
            (owner,) = owners
            cleaned["message_values"] = self._anonymize_message_values(action_id, owner, original["message_values"])
        return {name: value for name, value in cleaned.items() if value != original[name]}

    def _anonymize_change(self, spec: PersonalDataSpec, row: _ChangeRow) -> dict[str, bytes | None]:
        """Return by column name the new, packed snapshots of those sides of a row change that must change."""
        owner = self._scan.owners[spec.name].get(row.first_id) if row.first_id == row.last_id else None
        if owner is not None and not (spec.kind is Message and row.first_id in self._scan.relatives_message_ids):
            self._owners[row.entry_id].add(owner)

        snapshots: dict[str, bytes | None] = {}
        for side, packed in (("before", row.before), ("after", row.after)):
            original = unpack_row_values(packed)
            if not original:
                continue
            if row.operation == "block":
                lines = [
                    self._anonymize_snapshot(spec, values["id"], values, row.entry_id)
                    for values in unpack_block_rows(original)
                ]
                cleaned = original | {"rows": [list(values.values()) for values in lines]}
            else:
                cleaned = self._anonymize_snapshot(spec, row.first_id, original, row.entry_id)
            if cleaned != original:
                snapshots[side] = pack_row_values(cleaned)
        return snapshots

    def _anonymize_snapshot(
        self, spec: PersonalDataSpec, row_id: int, values: dict[str, Any], entry_id: int
    ) -> dict[str, Any]:
        """Anonymise a row snapshot; dropped columns are erased in owned rows, searched in others."""
        is_own = row_id in self._scan.owners[spec.name]
        if related := self._scan.related_people[spec.name].get(row_id, set()):
            self._related_people[entry_id] |= related
        if not is_own and not contains_trace(self._scan.traces, values, related):
            return values

        cleaned = self._eraser.anonymize_values(spec, row_id, values)
        dropped_columns = [name for name in cleaned if name not in spec.table.c]
        for name in dropped_columns:
            cleaned[name] = None if is_own else self._replace_traces(cleaned[name])

        erased_values = [value for name, value in values.items() if not cleaned[name]]
        self._erased_texts[entry_id].update(collect_strings(erased_values))
        return cleaned

    def _replace_traces(self, value: Any, owner: int | None = None, related: Collection[int] = ()) -> Any:
        return self._scan.traces.redact(value, self._eraser.pseudonyms, owner, related)

    def _anonymize_message_values(self, entry_id: int, owner: int, original: dict[str, Any]) -> dict[str, Any]:
        """Anonymise the message of an action on one person, erasing quotations of erased data."""
        values = self._replace_traces(original, owner)
        erased_texts = self._erased_texts[entry_id]
        payer = self._payers.get(owner)

        for name, value in original.items():
            if not isinstance(value, str) or values[name] != value:
                continue
            quoted = value.strip("… ")
            if quoted and payer is not None and is_same_name(quoted, payer.name):
                values[name] = self._eraser.pseudonyms[payer.id]
            elif len(quoted) >= _MIN_QUOTE_LENGTH and any(quoted in text for text in erased_texts):
                values[name] = _("[erased]")
        return dict(values)


def _to_json(value: Any) -> str:
    return json.dumps(value, ensure_ascii=False)
