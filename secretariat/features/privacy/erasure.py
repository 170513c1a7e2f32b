"""Anonymise people in tables, files, stored mail and the journal, without leaving an undo copy."""

from __future__ import annotations

import json
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Collection, Mapping
from contextlib import suppress
from datetime import date
from typing import Any

from sqlalchemy import delete, select, update
from sqlalchemy.orm import Session

from secretariat.core.errors import StaleRecordError, UserError
from secretariat.core.i18n import N_, _
from secretariat.core.name_comparison import is_same_name
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import name_key, normalize
from secretariat.db.attachment_chunk_deduplication import (
    BlobPacker,
    assemble_blobs,
    delete_unused_blob_pieces,
    store_blob_pieces,
)
from secretariat.db.attachments import attachment
from secretariat.db.change_journal import RowChange, journal_change, journal_entry, pack_row_values, unpack_row_values
from secretariat.db.id_chunks import chunk_ids
from secretariat.db.journal_reading import Values, unpack_block_rows
from secretariat.db.model_base import Base
from secretariat.db.personal_data import ErasurePolicy, PersonalDataSpec, get_erased_value
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.closing.models import AccountantExport
from secretariat.features.ledger.bank_models import BankStatement
from secretariat.features.ledger.models import Invoice, Transaction
from secretariat.features.mail.models import Message, MessageFile
from secretariat.features.meetings.models.voting import OnlineVote
from secretariat.features.members.models import Contact, Erasure, Household, HouseholdMember, Membership, Party
from secretariat.features.members.rules.members import State, format_pseudonym
from secretariat.features.privacy.models import DataRequest
from secretariat.features.privacy.queries.data_subjects import load_selected_subjects
from secretariat.features.privacy.queries.erasure_plan import (
    build_erasure_plan,
    iter_erasure_obstacles,
    iter_people_obstacles,
)
from secretariat.features.privacy.queries.files_mentioning_people import (
    FileMentions,
    find_file_mentions,
    get_file_digest,
    is_saved_email,
    iter_voucher_files,
    load_digests_in_use,
    load_online_statements_with_files,
    load_retained_invoice_copies,
)
from secretariat.features.privacy.queries.rows_mentioning_people import (
    PERSONAL_DATA_SPECS,
    SPECS_BY_TABLE,
    PersonalDataScan,
    contains_trace,
    get_data_spec,
    load_rows_by_column,
)
from secretariat.features.privacy.rows import STILL_A_CONTACT, DataSubjectRow, ErasurePlan
from secretariat.features.privacy.rules.personal_traces import TraceMatcher, collect_strings
from secretariat.formats.table_types import UnreadableFileError
from secretariat.formats.text_extraction import FileText, extract_all_text, extract_text_and_stamps

_NAME_COLUMNS = (Party.civility.key, Party.first_name.key, Party.folded_name.key)
_BATCH_SIZE = 2_000  # journal changes read at a time
_MIN_QUOTE_LENGTH = 4  # characters from which a message value counts as quoting erased text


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
            if row["state"] is not State.PROSPECT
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

        # This is the version check that the ORM would make.
        statement = update(spec.table).filter_by(id=row["id"], version=row["version"])
        result: Any = self.unit.session.execute(statement.values(changes | {"version": row["version"] + 1}))
        if result.rowcount != 1:
            raise StaleRecordError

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
        self._payers: dict[int | None, DataSubjectRow] = {
            person.id: person for person in eraser.scan.people if person.other_rows and not person.party_ids
        }

        # Collected while the row changes are rewritten; the three mappings are by journal entry id.
        self._irreversible_entry_ids: set[int] = set()
        self._owners: defaultdict[int, set[int | None]] = defaultdict(set)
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
            for row in rows:
                if row.table_name not in SPECS_BY_TABLE:
                    continue
                if self._covers_changed_row(row):
                    self._irreversible_entry_ids.add(row.entry_id)
                self._rewrite_change(SPECS_BY_TABLE[row.table_name], row)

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

    def _covers_changed_row(self, change: Any) -> bool:
        """Return whether a journal change's range of ids includes a row that the erasure affects."""
        ids = self._changed_ids.get(change.table_name, [])
        return bisect_left(ids, change.first_id) < bisect_left(ids, change.last_id + 1)

    def _anonymize_entry(self, row: Any) -> dict[str, Any]:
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

    def _rewrite_change(self, spec: PersonalDataSpec, row: Any) -> None:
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

        if snapshots:
            self._irreversible_entry_ids.add(row.entry_id)
            self._session.execute(update(journal_change).where(journal_change.c.id == row.id).values(snapshots))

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

    def _anonymize_message_values(self, entry_id: int, owner: int | None, original: dict[str, Any]) -> dict[str, Any]:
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


def remove_rows_and_files(eraser: RowAnonymizer, affected_files: FileMentions, *, with_documents: bool) -> None:
    """Delete the anonymised people's removable rows and files, and clean the files naming them.

    Other parties' saved e-mails that name them are deleted too; other documents only ``with_documents``.
    """
    scan = eraser.scan
    session = eraser.unit.session
    deleted_if_unused = set(affected_files.removed)  # these two sets hold file digests
    deleted_anyway = {
        _detach_file(eraser, get_data_spec(BankStatement), row)
        for row in load_online_statements_with_files(scan).values()
    }
    _anonymize_message_bodies(eraser, affected_files)

    documents = list(affected_files.saved_emails)
    if with_documents:
        documents += affected_files.documents
    for spec, row in documents:
        digest = _detach_file(eraser, spec, row)
        if spec.kind is OnlineVote:  # a vote import still refers to its deleted file
            deleted_anyway.add(digest)
        else:
            deleted_if_unused.add(digest)

    for spec, row in (*iter_voucher_files(scan), *affected_files.outdated):
        if scan.is_file_retained(spec, row):
            continue
        digest = _detach_file(eraser, spec, row)
        if spec.kind is Transaction:  # another transaction may have the same receipt
            deleted_if_unused.add(digest)
        else:
            deleted_anyway.add(digest)
    deleted_anyway -= {get_file_digest(spec, row) for spec, row in affected_files.kept}

    deleted_if_unused |= _remove_owned_rows(eraser)
    if with_documents:
        eraser.remove(get_data_spec(MessageFile), [id_ for ids in affected_files.enclosures.values() for id_ in ids])

    for chunk in chunk_ids((deleted_if_unused - load_digests_in_use(session)) | deleted_anyway):
        session.execute(delete(attachment).where(attachment.c.digest.in_(chunk)))
    delete_unused_blob_pieces(session, session.scalars(select(MessageFile.pieces)))
    _anonymize_file_names(eraser)


def _remove_owned_rows(eraser: RowAnonymizer) -> set[str]:
    """Delete the people's rows that are declared ``delete_on_erasure``; return the digests of all their files."""
    scan = eraser.scan
    invoice_copy_ids = set(load_retained_invoice_copies(scan))
    digests = set()
    for spec in reversed(PERSONAL_DATA_SPECS):
        owned_rows = scan.rows[spec.name]
        if spec.file is not None:
            digests |= {get_file_digest(spec, row) for row in (owned_rows | scan.deleted_rows[spec.name]).values()}
        if spec.delete_on_erasure:
            ids = set(owned_rows)
            if spec.kind is MessageFile:
                ids -= invoice_copy_ids
            eraser.remove(spec, ids)
    return digests


def _detach_file(eraser: RowAnonymizer, spec: PersonalDataSpec, row: Values) -> str:
    """Clear a row's file, or delete the row if it requires one; return the file's digest."""
    assert spec.file is not None
    name = spec.file.key
    if spec.table.c[name].nullable:
        current_row = load_rows_by_column(eraser.unit.session, spec.table, [row["id"]])[row["id"]]
        eraser.write(spec, current_row, {name: None})
    elif spec.kind not in (AccountantExport, OnlineVote):  # the accounts and the seals need these rows unchanged
        eraser.remove(spec, [row["id"]])
    return str(row[name])


def _anonymize_message_bodies(eraser: RowAnonymizer, affected_files: FileMentions) -> None:
    """Replace the people's names by their pseudonyms in messages sent to others."""
    session = eraser.unit.session
    spec = get_data_spec(MessageFile)
    packer = BlobPacker()
    for row in load_rows_by_column(session, spec.table, affected_files.messages, "message_id").values():
        is_attachment = bool(row["name"])
        if is_attachment:
            continue

        (content,) = assemble_blobs(session, [row["pieces"]], {})
        text = eraser.scan.traces.redact(content.decode(), eraser.pseudonyms)
        pieces, new_pieces = packer.pack(text.encode(), similarity_key=row["media_type"])
        store_blob_pieces(session, new_pieces)
        eraser.write(spec, row, {"pieces": pieces})


def _anonymize_file_names(eraser: RowAnonymizer) -> None:
    """Remove the people's names from the names of the remaining files."""
    session = eraser.unit.session
    traces = eraser.scan.traces
    named = select(attachment.c.digest, attachment.c.file_name).where(attachment.c.file_name != "")
    for digest, name in session.execute(named).all():
        new_name = traces.redact(name, eraser.pseudonyms) or digest
        if new_name != name:
            session.execute(update(attachment).where(attachment.c.digest == digest).values(file_name=new_name))


class ErasureBlockedError(UserError):
    """Raised when the association still has dealings with a person to be anonymised."""


def _list_blocking_contacts(scan: PersonalDataScan, obstacles: Collection[str]) -> tuple[int, ...]:
    """List the ids of the people's current contacts, or none if there are other obstacles too."""
    contact_obstacles = {
        _(message, **values) for message, values in iter_people_obstacles(scan) if message == STILL_A_CONTACT
    }
    if set(obstacles) != contact_obstacles:
        return ()

    contacts = scan.rows[Contact.__tablename__]
    return tuple(id_ for id_, contact in contacts.items() if (contact["until"] or date.max) >= scan.today)


def preview_erasure(session: Session, person_ids: Collection[int], today: date, progress: Progress) -> ErasurePlan:
    """Build the erasure plan; if there are obstacles, return only those, without searching files."""
    scan = PersonalDataScan(
        session, load_selected_subjects(session, person_ids, today), today, progress, keeping_names=True
    )
    if blockers := tuple(iter_erasure_obstacles(scan)):
        return ErasurePlan(
            people=tuple(scan.people), obstacles=blockers, contact_ids=_list_blocking_contacts(scan, blockers)
        )
    return build_erasure_plan(scan, find_file_mentions(scan, _extract_text, progress))


def anonymise(
    unit: WriteUnit,
    person_ids: Collection[int],
    today: date,
    with_documents: bool,
    progress: Progress,
    *,
    with_firm_details: bool,
) -> tuple[tuple[str, ...], TraceMatcher]:
    """Anonymise people in tables, files and history; return their pseudonyms and former traces.

    Raises ``ErasureBlockedError`` with the first obstacle, if there is one.
    """
    scan = PersonalDataScan(
        unit.session,
        load_selected_subjects(unit.session, person_ids, today),
        today,
        progress,
        keeping_names=True,
        with_firm_details=with_firm_details,
    )
    obstacle = next(iter_erasure_obstacles(scan), None)
    if obstacle is not None:
        raise ErasureBlockedError(N_("Nobody was anonymised. {reason}"), reason=obstacle)
    file_mentions = find_file_mentions(scan, _extract_text, progress)

    pseudonyms = {}
    for person in scan.people:
        erasure = unit.add(
            Erasure(party_id=person.id if person.has_record else None, erased_on=today, erased_by=unit.actor)
        )
        pseudonyms[person.id] = format_pseudonym(erasure.id)

    eraser = RowAnonymizer(unit, scan, pseudonyms)
    eraser.rewrite_rows()
    _close_requests(eraser, today)
    remove_rows_and_files(eraser, file_mentions, with_documents=with_documents)
    _dissolve_households_of_one(eraser)
    anonymize_history(eraser, progress)

    unit.is_undoable = unit.merges_with_open_editors = False
    if len(pseudonyms) == 1:
        unit.label(N_("Personal data erased: {name}"), name=next(iter(pseudonyms.values())))
    else:
        unit.label(N_("Personal data of {count} people erased"), count=len(pseudonyms))
    return tuple(pseudonyms.values()), scan.traces


def _dissolve_households_of_one(eraser: RowAnonymizer) -> None:
    session = eraser.unit.session
    memberships = eraser.scan.rows[HouseholdMember.__tablename__].values()
    for household_id in {row["household_id"] for row in memberships}:
        link_ids = session.scalars(select(HouseholdMember.id).filter_by(household_id=household_id)).all()
        if len(link_ids) <= 1:
            eraser.remove(get_data_spec(HouseholdMember), link_ids)
            eraser.remove(get_data_spec(Household), [household_id])


def _close_requests(eraser: RowAnonymizer, today: date) -> None:
    """Mark the open requests of the anonymised people as answered today."""
    spec = get_data_spec(DataRequest)
    for row in load_rows_by_column(eraser.unit.session, spec.table, eraser.scan.rows[spec.name]).values():
        if row["answered_on"] is None:
            eraser.write(spec, row, {"answered_on": today, "answer": row["answer"] or _("Data erased")})


def _extract_text(content: bytes, name: str) -> FileText:
    """Extract a file's text; for a saved e-mail, also its headers and Outlook's UTF-16 strings."""
    extracted = extract_all_text(content)
    if not is_saved_email(name):
        return extracted

    texts = [extracted.text, *(content.decode(encoding, "ignore") for encoding in ("utf-8", "utf-16-le"))]
    with suppress(UnreadableFileError):
        texts += extract_text_and_stamps(content).pages
    return extracted._replace(text="\n".join(texts))
