"""Remove anonymised people from all row snapshots and messages of the journal."""

from __future__ import annotations

import json
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Collection
from typing import Any

from sqlalchemy import select, update

from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.db.change_journal import journal_change, journal_entry, pack_row_values, unpack_row_values
from secretariat.db.journal_reading import chunk_ids, unpack_block_rows
from secretariat.db.personal_data import PersonalDataSpec
from secretariat.features.privacy.mutations.anonymize_rows import RowAnonymizer
from secretariat.features.privacy.queries.rows_mentioning_people import SPECS_BY_TABLE, contains_trace
from secretariat.features.privacy.rules.pii_matching_and_redaction import collect_strings

_BATCH_SIZE = 2_000
_MIN_QUOTE_LENGTH = 4  # characters from which a message value counts as quoting erased text


def anonymize_history(eraser: RowAnonymizer, progress: Progress) -> None:
    """Anonymise the journal; the affected entries stay listed but can no longer be undone."""
    history = _JournalAnonymizer(eraser)
    history.rewrite_row_changes(progress)
    history.rewrite_messages()


class _JournalAnonymizer:
    def __init__(self, eraser: RowAnonymizer) -> None:
        self._eraser, self._session, self._scan = eraser, eraser.unit.session, eraser.scan
        self._changed = {name: sorted(ids | eraser.scan.owners[name].keys()) for name, ids in eraser.changed.items()}
        self._irreversible_entry_ids: set[int] = set()
        self._owners: defaultdict[int, set[int | None]] = defaultdict(set)  # by journal entry id
        self._related_people: defaultdict[int, set[int]] = defaultdict(set)
        self._erased: defaultdict[int, set[str]] = defaultdict(set)

    def rewrite_row_changes(self, progress: Progress) -> None:
        change, last = journal_change.c, 0
        query = select(journal_change).order_by(change.id).limit(_BATCH_SIZE)
        while rows := self._session.execute(query.where(change.id > last)).all():
            progress.update(0, 0, _("Erasing in the history"))
            last = rows[-1].id
            for row in (candidate for candidate in rows if candidate.table_name in SPECS_BY_TABLE):
                changed = self._changed.get(row.table_name, [])
                if bisect_left(changed, row.first_id) < bisect_left(changed, row.last_id + 1):
                    self._irreversible_entry_ids.add(row.entry_id)
                self._rewrite_change(SPECS_BY_TABLE[row.table_name], row)

    def rewrite_messages(self) -> None:
        entry = journal_entry.c
        rows = self._session.execute(select(entry.id, entry.actor, entry.message_values, entry.counter, entry.undoes))
        # The first entry's message must not change: it identifies the association's backups.
        first = self._session.scalar(select(entry.id).order_by(entry.id).limit(1))
        for row in rows.all():
            original = {
                "actor": row.actor,
                "message_values": json.loads(row.message_values),
                "counter": json.loads(row.counter or "null"),
            }
            related, cleaned = self._related_people.get(row.undoes or row.id, ()), original
            if contains_trace(self._scan.traces, original, related):
                cleaned = {name: self._replace_traces(value, related=related) for name, value in original.items()}
            cleaned = cleaned | {
                "message_values": self._anonymize_message_values(
                    row.undoes or row.id, original["message_values"], cleaned
                )
            }
            changes = {name: value for name, value in cleaned.items() if value != original[name]}
            if row.id == first:
                changes.pop("message_values", None)
            if changes:
                plain = {name: value if name == "actor" else _to_json(value) for name, value in changes.items()}
                self._session.execute(update(journal_entry).where(entry.id == row.id).values(plain))
            if row.id in self._irreversible_entry_ids and row.undoes:
                self._irreversible_entry_ids.add(row.undoes)
        for chunk in chunk_ids(self._irreversible_entry_ids):
            self._session.execute(update(journal_entry).where(entry.id.in_(chunk)).values(is_undoable=False))

    def _rewrite_change(self, spec: PersonalDataSpec, row: Any) -> None:
        owner = self._scan.owners[spec.name].get(row.first_id) if row.first_id == row.last_id else None
        if owner is not None:
            self._owners[row.entry_id].add(owner)
        images: dict[str, bytes | None] = {}
        for side, packed in (("before", row.before), ("after", row.after)):
            if original := unpack_row_values(packed):
                if row.operation == "block":
                    lines = [
                        self._anonymize_snapshot(spec, values["id"], values, row.entry_id)
                        for values in unpack_block_rows(original)
                    ]
                    cleaned = original | {"rows": [list(values.values()) for values in lines]}
                else:
                    cleaned = self._anonymize_snapshot(spec, row.first_id, original, row.entry_id)
                images |= {side: pack_row_values(cleaned)} if cleaned != original else {}
        if images:
            self._irreversible_entry_ids.add(row.entry_id)
            self._session.execute(update(journal_change).where(journal_change.c.id == row.id).values(images))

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
        cleaned |= {
            name: None if is_own else self._replace_traces(cleaned[name])
            for name in cleaned
            if name not in spec.table.c
        }
        self._erased[entry_id].update(collect_strings([value for name, value in values.items() if not cleaned[name]]))
        return cleaned

    def _replace_traces(self, value: Any, own: int | None = None, related: Collection[int] = ()) -> Any:
        return self._scan.traces.redact(value, self._eraser.pseudonyms, own, related)

    def _anonymize_message_values(
        self, entry_id: int, original: dict[str, Any], cleaned: dict[str, Any]
    ) -> dict[str, Any]:
        """Anonymise the message of an action on one person, erasing quotations of erased data."""
        owners = self._owners.get(entry_id, set())
        if len(owners) != 1:
            return dict(cleaned["message_values"])
        values, erased = self._replace_traces(original, next(iter(owners))), self._erased[entry_id]
        for name, value in original.items():
            quoted = value.strip("… ") if isinstance(value, str) and values[name] == value else ""
            if len(quoted) >= _MIN_QUOTE_LENGTH and any(quoted in text for text in erased):
                values[name] = _("[erased]")
        return dict(values)


def _to_json(value: Any) -> str:
    return json.dumps(value, ensure_ascii=False)
