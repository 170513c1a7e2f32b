"""Rewrite and delete the rows of people who are anonymised, without leaving a copy in the journal."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from typing import Any

from sqlalchemy import delete

from secretariat.core.text_normalization import name_key, normalize
from secretariat.db.bulk_update import RowUpdate, update_rows
from secretariat.db.change_journal import RowChange
from secretariat.db.id_chunks import chunk_ids
from secretariat.db.journal_reading import Values
from secretariat.db.personal_data import ErasurePolicy, PersonalDataSpec, get_erased_value
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.ledger.models import Invoice
from secretariat.features.mail.models import Message
from secretariat.features.members.models import Membership, Party
from secretariat.features.members.rules.members import State
from secretariat.features.privacy.queries.rows_mentioning_people import (
    PERSONAL_DATA_SPECS,
    PersonalDataScan,
    get_data_spec,
    load_rows_by_column,
)

_NAME_COLUMNS = (Party.civility.key, Party.first_name.key, Party.folded_name.key)


class RowAnonymizer:
    """Rewrite rows, bypassing the journal, whose snapshots would keep the erased data.

    ``changed`` holds the changed ids by table; ``pseudonyms`` maps person ids to their new names.
    """

    def __init__(self, unit: WriteUnit, scan: PersonalDataScan, pseudonyms: Mapping[int, str]) -> None:
        self.unit = unit
        self.scan = scan
        self.pseudonyms = pseudonyms
        self.changed: defaultdict[str, set[int]] = defaultdict(set)

    def anonymize_values(self, spec: PersonalDataSpec, row_id: int, values: Values) -> dict[str, Any]:
        """Return the anonymised column values of a current row or of a journal snapshot."""
        owner = self.scan.owners[spec.name].get(row_id)
        related = self.scan.related_people[spec.name].get(row_id, ())
        cleaned = {name: self._anonymize_value(spec, name, value, owner, related) for name, value in values.items()}

        if spec.kind is Message and row_id in self.scan.relatives_message_ids and "name" in values:
            cleaned["name"] = values["name"]  # a relative keeps the family name that they share
        if owner is None and cleaned.get("folded_name") and cleaned.get("name") != values.get("name"):
            # A folded name has no word boundaries, so the search cannot find a name in it.
            cleaned["folded_name"] = name_key(cleaned["name"])
        return cleaned

    def rewrite_rows(self) -> None:
        """Anonymise all rows of or about the people, except those retained by law or to be deleted."""
        member_ids = {
            row["party_id"]
            for row in self.scan.rows[Membership.__tablename__].values()
            if row["state"] not in (State.PROSPECT, State.WAITING)
        }

        for spec in PERSONAL_DATA_SPECS:
            for row_id, row in self.scan.get_affected_rows(spec).items():
                is_owned = row_id in self.scan.rows[spec.name]
                if self.scan.is_retained_by_law(spec, row) or (is_owned and spec.delete_on_erasure):
                    continue

                values = self.anonymize_values(spec, row_id, row)
                # Members are not archived, because they still count.
                if spec.kind is Party and is_owned and row_id not in member_ids:
                    values["is_archived"] = True
                self.write(spec, row, values)

    def write(self, spec: PersonalDataSpec, row: Values, values: Values) -> None:
        """Update a row without journaling. Raises ``StaleRecordError`` if it was changed meanwhile."""
        changes = {name: value for name, value in values.items() if value != row[name]}
        if not changes:
            return

        self.unit.defer(_update_rows, (spec.name, row["id"]), RowUpdate(spec.table, row["id"], row["version"], changes))
        self.changed[spec.name].add(row["id"])
        self.unit.row_changes.append(RowChange(spec.name, row["id"], row["id"], "update", {}, {}))

    def remove(self, spec: PersonalDataSpec, ids: Collection[int]) -> None:
        """Delete rows, first setting the foreign keys that refer to them to NULL."""
        if ids:
            self._clear_references(spec, ids)
        for chunk in chunk_ids(ids):
            self.unit.session.execute(delete(spec.table).where(spec.table.c.id.in_(chunk)))
            self.unit.mark_table_changed(spec.kind)
        self.changed[spec.name].update(ids)

    def _clear_references(self, spec: PersonalDataSpec, ids: Collection[int]) -> None:
        for other in PERSONAL_DATA_SPECS:
            columns = [key.parent for key in other.table.foreign_keys if key.column.table is spec.table]
            for column in columns:
                for row in load_rows_by_column(self.unit.session, other.table, ids, column.name).values():
                    self.write(other, row, {column.name: None})

    def _anonymize_value(
        self, spec: PersonalDataSpec, name: str, value: Any, owner: int | None, related: Collection[int]
    ) -> Any:
        """Apply a column's erasure policy in an owned row; elsewhere, only replace the people's traces."""
        fact = spec.column_specs.get(name)
        if fact is None or owner is None or fact.policy is ErasurePolicy.STAYS or not value:
            is_searchable = name in spec.text_columns and not name.endswith("digest")
            return self.scan.traces.redact(value, self.pseudonyms, owner, related) if is_searchable else value

        is_name = fact.policy is ErasurePolicy.NAMED or (spec is get_data_spec(Party) and name in _NAME_COLUMNS)
        if is_name and owner in self.scan.ids_keeping_name and spec.kind is not Invoice:
            return self.scan.traces.redact(value, self.pseudonyms, owner)
        if fact.policy is ErasurePolicy.ERASED:
            return get_erased_value(fact.column)

        pseudonym = self.pseudonyms[owner]
        if spec.kind is Invoice:
            lines = [[self.scan.traces.redact(text, self.pseudonyms, owner), net] for text, net in value["lines"]]
            return {"name": pseudonym, "parties": [], "lines": lines}
        return normalize(pseudonym) if name == Party.sort_key.key else pseudonym


def _update_rows(unit: WriteUnit, updates: Mapping[tuple[str, int], RowUpdate]) -> None:
    unit.session.flush()
    update_rows(unit.session, updates.values())
